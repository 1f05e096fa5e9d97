/** How a cluster within another page looks and behaves: what the address of the frame asks for. */
export interface EmbedOptions {
  /** `null` follows the viewer's system. */
  readonly theme: 'light' | 'dark' | null
  readonly hasControls: boolean
  readonly hasLogs: boolean
  /** Plays as soon as it is seen, and goes on when it is seen again. */
  readonly autoplay: boolean
  /** The part that is played, in ms; `null` leaves it open. */
  readonly from: number | null
  readonly to: number | null
  /** The page around the frame: only it is listened to, and told anything. `null` is nobody. */
  readonly host: string | null
  /** It stands on a slide, and waits until it is told that the slide is shown. */
  readonly isOnSlide: boolean
}

/** Reads the query of an address. What makes no sense is as if it were not there. */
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

/** An hour of simulated time: nobody waits for more in a frame. */
const LATEST_MS = 3_600_000
