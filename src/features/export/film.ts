import type { Micros } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { arrange, Easel, type Ink, type Part } from './draw.tsx'
import { paint } from './files.ts'
import { type FilmForm, gifReel, RATES, videoReel } from './reels.ts'
import { viewBetween } from './timeline-picture.ts'

/** The time range, content and file format of a video export. */
export interface Film {
  /** Start and end in simulated µs. */
  readonly from: number
  readonly to: number
  /** Simulated time runs at 1/slowdown of real time. */
  readonly slowdown: number
  readonly parts: readonly Part[]
  readonly ink: Ink
  readonly form: FilmForm
}

/** Output width in pixels. GIFs are narrower because they compress much worse. */
const WIDTHS = { video: 1440, gif: 900 } as const
/** How long the last frame is held. */
const REST = 1

/** Returns a video's duration in seconds, including the hold on its last frame. */
export const lengthOf = ({ from, to, slowdown }: Pick<Film, 'from' | 'to' | 'slowdown'>): number =>
  ((to - from) * slowdown) / 1e6 + REST

export interface Making {
  /** The maximum number of log entries to show per server. */
  readonly columns: number
  /** Each frame is drawn here before it is encoded. */
  readonly canvas: HTMLCanvasElement
  readonly signal: AbortSignal
  /** Called after each frame with the completed fraction, from 0 to 1. */
  onProgress(done: number): void
}

/**
 * Renders and encodes a video frame by frame without moving the playhead. Resolves to `null` if aborted, and
 * rejects if the simulation or the encoder fails.
 */
export async function makeFilm(
  run: Run,
  film: Film,
  { columns, canvas, signal, onProgress }: Making,
): Promise<{ readonly blob: Blob; readonly ending: string } | null> {
  const { from, to, slowdown, parts, ink, form } = film
  const at = async (time: number): Promise<Frame> => {
    const position = { kind: 'time', at: Math.floor(time) as Micros, skip: null } as const
    const frame = await run.frameAt(position, { first: 'head', columns })
    if (frame === null) throw new Error('the simulation does not answer')
    return frame
  }
  const last = await at(to)
  const arrangement = arrange(parts, last)
  const view = viewBetween(from, to, arrangement.width)
  // Video codecs require even dimensions.
  const scale = WIDTHS[form] / arrangement.width
  canvas.width = 2 * Math.round((arrangement.width * scale) / 2)
  canvas.height = 2 * Math.round((arrangement.height * scale) / 2)
  // The GIF encoder reads back every frame's pixels.
  canvas.getContext('2d', { willReadFrequently: form === 'gif' })
  const reel = await (form === 'gif' ? gifReel : videoReel)(canvas)
  const easel = new Easel(run, ink)
  try {
    const count = Math.max(1, Math.round(lengthOf(film) * RATES[form]))
    let frame = await at(from)
    for (let i = 0; i < count; i++) {
      const now = Math.min(to, from + ((i / RATES[form]) * 1e6) / slowdown)
      if (now >= frame.until) frame = await at(now)
      await paint(canvas, easel.draw(arrangement, { frame, now, slowdown }, '', view))
      await reel.add(i)
      if (signal.aborted) return null
      onProgress((i + 1) / count)
    }
    return { blob: await reel.finish(), ending: reel.ending }
  } finally {
    if (signal.aborted) reel.cancel()
    easel.remove()
    // A long run keeps records only around the last requested position, so request the playhead's again.
    await at(run.player.now).catch(() => undefined)
  }
}
