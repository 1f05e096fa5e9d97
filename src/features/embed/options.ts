/** Appearance and behavior of an embedded player, set in the query string of its iframe. */
export interface EmbedOptions {
  /** `null` follows the system theme. */
  readonly theme: 'light' | 'dark' | null
  readonly hasControls: boolean
  readonly hasLogs: boolean
  /** Starts playback when the iframe first becomes visible. */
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
export function embedOptions(query: string): EmbedOptions {
  const asked = new URLSearchParams(query)
  const theme = asked.get('theme')
  const [from, to] = [msIn(asked, 'from'), msIn(asked, 'to')]
  return {
    theme: theme === 'light' || theme === 'dark' ? theme : null,
    hasControls: asked.get('controls') !== 'no',
    hasLogs: asked.get('logs') !== 'no',
    autoplay: asked.get('autoplay') === 'yes',
    from,
    to: to !== null && to > (from ?? 0) ? to : null,
    host: asked.get('host'),
    isOnSlide: asked.get('slide') === 'yes',
  }
}

function msIn(asked: URLSearchParams, name: string): number | null {
  const text = asked.get(name)
  const ms = text === null || text.trim() === '' ? Number.NaN : Number(text)
  return ms >= 0 && ms <= LATEST_MS ? ms : null
}

/** Upper limit for `from` and `to`: one hour of simulated time. */
const LATEST_MS = 3_600_000
