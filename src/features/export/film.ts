import type { Micros } from '../../core/base/ids.ts'
import type { Run } from '../../engine/client/run/run.ts'
import type { Frame } from '../../engine/protocol/protocol.ts'
import { arrange, Easel, type Ink, type Part } from './draw.tsx'
import { paint } from './files.ts'
import { type FilmForm, gifReel, RATES, videoReel } from './reels.ts'
import { viewBetween } from './timeline-picture.ts'

/** A span of time as a film. */
export interface Film {
  /** In µs. */
  readonly from: number
  readonly to: number
  /** Simulated time runs at 1/slowdown of real time. */
  readonly slowdown: number
  readonly parts: readonly Part[]
  readonly ink: Ink
  readonly form: FilmForm
}

/** About as wide a film is, in pixels. A GIF grows much faster than a video. */
const WIDTHS = { video: 1440, gif: 900 } as const
/** The last frame stays so long, in real seconds: time enough to look at where it has come to. */
const REST = 1

/** How long it takes to watch, in seconds. */
export const lengthOf = ({ from, to, slowdown }: Pick<Film, 'from' | 'to' | 'slowdown'>): number =>
  ((to - from) * slowdown) / 1e6 + REST

export interface Making {
  /** As many entries as there is room for. */
  readonly columns: number
  /** Each frame is drawn on it first. */
  readonly canvas: HTMLCanvasElement
  readonly signal: AbortSignal
  /** Told which part is done, from 0 to 1. */
  onProgress(done: number): void
}

/** Draws a film frame by frame. It asks for moments that are not shown: the page stays as it is. `null` if it was cancelled. */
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
  // Videos have an even number of pixels each way.
  const scale = WIDTHS[form] / arrangement.width
  canvas.width = 2 * Math.round((arrangement.width * scale) / 2)
  canvas.height = 2 * Math.round((arrangement.height * scale) / 2)
  // Of a GIF, each pixel is read.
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
    // Of a long run, only what is around one moment is on record: that of the page is again.
    await at(run.player.now).catch(() => undefined)
  }
}
