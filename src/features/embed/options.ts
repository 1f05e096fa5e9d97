import { PERSISTENT_DEBUGGER_TABS } from '#ui/debugger/debugger-state.ts'

/** Appearance and behavior of an embedded player, set in the query string of its iframe. */
export interface EmbedOptions {
  /** The color theme, or `null` to follow the system's. */
  readonly theme: 'light' | 'dark' | null
  readonly hasControls: boolean
  readonly hasLogs: boolean
  /** The tab of the debugger pane that is open at the start, or `null` to start with the pane closed. */
  readonly panel: (typeof PERSISTENT_DEBUGGER_TABS)[number] | null
  /** Whether playback starts when the iframe first becomes visible. */
  readonly autoplay: boolean
  /** Start and end of playback in simulated milliseconds. `null` means no limit. */
  readonly from: number | null
  readonly to: number | null
  /**
   * Origin of the embedding page, the only one with which messages are exchanged. `null` disables messaging.
   */
  readonly host: string | null
  /** Whether the iframe is on a reveal.js slide and must wait for `slide:start`. */
  readonly isOnSlide: boolean
}

/** Parses the query string of an embed URL. Missing or invalid values get their defaults. */
export function parseEmbedOptions(query: string): EmbedOptions {
  const params = new URLSearchParams(query)
  const theme = params.get('theme')
  const [from, to] = [parseMillis(params, 'from'), parseMillis(params, 'to')]
  return {
    theme: theme === 'light' || theme === 'dark' ? theme : null,
    hasControls: params.get('controls') !== 'no',
    hasLogs: params.get('logs') !== 'no',
    panel: PERSISTENT_DEBUGGER_TABS.find((tab) => tab === params.get('panel')) ?? null,
    autoplay: params.get('autoplay') === 'yes',
    from,
    to: to !== null && to > (from ?? 0) ? to : null,
    host: params.get('host'),
    isOnSlide: params.get('slide') === 'yes',
  }
}

function parseMillis(params: URLSearchParams, name: string): number | null {
  const text = params.get(name)
  const ms = text === null || text.trim() === '' ? Number.NaN : Number(text)
  return ms >= 0 && ms <= MAX_TIME_MS ? ms : null
}

/** Upper limit for `from` and `to`: one hour of simulated time. */
const MAX_TIME_MS = 3_600_000
