import { t } from '#core/i18n/translate.ts'

/**
 * Whether the page is in a sandbox without an origin of its own, as course sites show uploaded files. It then has no
 * storage, and cannot find out whether it may download files. A file on disk has no origin either, but it has storage.
 */
export function isSandboxed(): boolean {
  try {
    return globalThis.origin === 'null' && !localStorage
  } catch {
    return true
  }
}

/** Whether another page shows this one. Its frame may block forms and downloads even if the page has storage. */
export const isInFrame = (): boolean => self !== top

/** What to say if `isSandboxed`. */
export const SANDBOX_WARNING = t(
  /* id: sandboxWarning */ 'This site does not let the page store your changes or answers, and may block saving files. To keep your work, download the page and open it from your computer.',
)
