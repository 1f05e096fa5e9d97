import { t } from '#core/i18n/translate.ts'

/**
 * Whether the page is in a sandboxed frame without an origin of its own, which is how course sites show
 * uploaded files. Such a page has no storage, and cannot find out whether it may download files.
 */
export function isSandboxed(): boolean {
  try {
    // A file opened from disk also has the origin `null`, but it has storage. In a sandbox, reading
    // `localStorage` throws.
    return globalThis.origin === 'null' && !localStorage
  } catch {
    return true
  }
}

/** Whether another page shows this one. Its frame may block forms and downloads even if the page has storage. */
export const isInFrame = (): boolean => self !== top

/** The warning to show if `isSandboxed` returns true. */
export const SANDBOX_WARNING = t(
  /* id: sandboxWarning */ 'This site does not let the page store your changes or answers, and may block saving files. To keep your work, download the page and open it from your computer.',
)
