import { ellipsize } from '#core/base/ellipsize.ts'
import { t } from '#core/i18n/translate.ts'
import { PERSISTENT_DEBUGGER_TABS } from '#ui/components/hooks/debugger-state.ts'

/**
 * Appearance and behavior of an embedded player, set in the query string of its iframe, as in
 * `embed.html?theme=dark&logs=no&from=500`. docs/embed.md lists the options.
 */
export interface EmbedOptions {
  /**
   * The color theme, or `null` for the visitor's saved choice or else the system's. It is only validated here:
   * preferences.ts reads it from the query string and applies it.
   */
  readonly theme: 'light' | 'dark' | null
  readonly hasControls: boolean
  readonly hasLogs: boolean
  /** The tab of the debugger pane that is open at the start, or `null` to start with the pane closed. */
  readonly panel: (typeof PERSISTENT_DEBUGGER_TABS)[number] | null
  /** Whether playback starts when the iframe first becomes visible. */
  readonly autoplay: boolean
  /** Whether a scenario opens on its summary, or `null` to do as its link says. */
  readonly opensSummary: boolean | null
  /** Start and end of playback in simulated milliseconds. `null` means no limit. */
  readonly from: number | null
  readonly to: number | null
  /** Origin of the embedding page, the only one with which messages are exchanged. `null` disables messaging. */
  readonly host: string | null
  /** Whether the iframe is on a reveal.js slide and must wait for `slide:start`. */
  readonly isOnSlide: boolean
  /** One sentence for each option that was ignored because its value is invalid. */
  readonly problems: readonly string[]
}

/** Parses the query string of an embed URL. Missing or invalid values get their defaults. */
export function parseEmbedOptions(query: string): EmbedOptions {
  const params = new URLSearchParams(query)
  const problems: string[] = []
  /** Returns an option's value, or `null` if it is missing or invalid. `parse` returns `undefined` to reject it. */
  const read = <T>(name: string, parse: (text: string) => T | undefined): T | null => {
    const value = params.get(name)
    const parsed = value === null ? null : parse(value)
    if (parsed === undefined)
      problems.push(
        t('The embed option {name} was ignored because “{value}” is not a valid value.', {
          name,
          value: ellipsize(value ?? ''),
        }),
      )
    return parsed ?? null
  }
  const from = read('from', parseMillis)
  const summary = read('summary', yesOrNo)
  const parseEndTime = (text: string) => (Number(text) > (from ?? 0) ? parseMillis(text) : undefined)
  return {
    theme: read('theme', oneOf(['light', 'dark'])),
    hasControls: read('controls', yesOrNo) !== 'no',
    hasLogs: read('logs', yesOrNo) !== 'no',
    panel: read('panel', oneOf(PERSISTENT_DEBUGGER_TABS)),
    autoplay: read('autoplay', yesOrNo) === 'yes',
    opensSummary: summary && summary === 'yes',
    from,
    to: read('to', parseEndTime),
    host: read('host', (text) => (isOrigin(text) ? text : undefined)),
    isOnSlide: params.get('slide') === 'yes',
    problems,
  }
}

const oneOf =
  <const T extends string>(values: readonly T[]) =>
  (text: string): T | undefined =>
    values.find((value) => value === text)

const yesOrNo = oneOf(['yes', 'no'])

function parseMillis(text: string): number | undefined {
  // `Number` would read blank text as 0.
  if (text.trim() === '') return undefined
  const ms = Number(text)
  return ms >= 0 && ms <= MAX_TIME_MS ? ms : undefined
}

/** The origin of a page opened from disk. It is not a valid `postMessage` target. */
export const OPAQUE_ORIGIN = 'null'

function isOrigin(text: string): boolean {
  try {
    return text === OPAQUE_ORIGIN || new URL(text).origin === text
  } catch {
    return false
  }
}

/** Upper limit for `from` and `to`: one hour of simulated time. */
const MAX_TIME_MS = 3_600_000
