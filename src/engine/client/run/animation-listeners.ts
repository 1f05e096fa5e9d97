import type { Frame } from '../../protocol/protocol.ts'
import type { PlaybackMoment } from '../playback/moment.ts'
import { requestRedraw } from './frame-loop.ts'
import { reportErrorOnce } from './report-error.ts'

/**
 * A callback that draws one animation frame. It can return `'done'` to unsubscribe. While playback is paused, it
 * runs only after `requestRedraw`.
 * @param now The displayed time in µs, which may be fractional.
 * @param elapsedMs The real time since the previous animation frame.
 */
export type PlaybackTickListener = (now: number, frame: Frame, elapsedMs: number) => unknown

/** The callbacks that draw a run. An exception in one is reported, and the others still run. */
export class AnimationListeners {
  private readonly listeners = new Set<PlaybackTickListener>()
  private readonly getMoment: () => PlaybackMoment | null

  constructor(getMoment: () => PlaybackMoment | null) {
    this.getMoment = getMoment
  }

  /** Adds a listener, and calls it right away if there is something to show. Returns a function that removes it. */
  add(listener: PlaybackTickListener): () => void {
    this.listeners.add(listener)
    this.call(listener, 0)
    requestRedraw()
    return () => this.listeners.delete(listener)
  }

  callAll(elapsedMs: number): void {
    for (const listener of this.listeners) this.call(listener, elapsedMs)
  }

  private call(listener: PlaybackTickListener, elapsedMs: number): void {
    const moment = this.getMoment()
    try {
      if (moment && listener(moment.now, moment.wholeFrame, elapsedMs) === 'done')
        this.listeners.delete(listener)
    } catch (error) {
      reportErrorOnce(error)
    }
  }
}
