import type { StoreApi } from 'zustand/vanilla'
import type { Micros } from '../../../core/base/ids.ts'
import type { Frame, LogWindow, Position } from '../../protocol/protocol.ts'
import type { SimulationClient } from './engine.ts'
import { isPageHidden, onAnimationFrame, requestRedraw } from './frame-loop.ts'
import type { RecordCache } from './records.ts'
import { reportErrorOnce } from './report.ts'
import type { RunState } from './state.ts'

/**
 * Draws one animation frame. `now` is the displayed time in µs and may be fractional; `elapsedMs` is the real time since
 * the previous frame. While paused it runs only after `requestRedraw`. Returning `'done'` unsubscribes.
 */
export type TickListener = (now: number, frame: Frame, elapsedMs: number) => unknown

/** On the way to a moment, at so many µs a real millisecond. */
interface AnimatedSeek {
  readonly position: Position & { readonly kind: 'time' }
  readonly speed: number
  readonly resolve: () => void
}

/** Another run's clock, where two are shown side by side: it decides which moment is on the screen. */
export interface ExternalClock {
  getTime(): { readonly now: number; readonly skip: number | null }
  /** The viewer wants to see another moment. */
  seek(position: Position): Promise<void>
}

const WATCHDOG_INTERVAL_MS = 500

/**
 * Turns real time into simulated time, and pulls frames from the worker: at most one question is open, and of several
 * wishes only the last counts. All that moves in a run is drawn from the one loop here.
 */
export class Player {
  /** The time on display, in µs; between two events it moves on by itself. */
  now = 0
  /** The moment that was asked for last; `null` once it is on the screen. */
  seekTarget: Position | null = null
  private externalClock: ExternalClock | null = null
  private companion: Player | null = null
  /** What the guide has had it ask for last. */
  private lastSyncKey = ''
  private readonly state: StoreApi<RunState>
  private readonly records: RecordCache
  private client: SimulationClient | null = null
  private epoch = 0
  private busy = false
  /** The present moment has to be asked for again: with other logs in view, or for the records still missing. */
  private stale = false
  /** The moment that was asked for last because play goes on. */
  private playbackTarget: Position | null = null
  private animatedSeek: AnimatedSeek | null = null
  private window: LogWindow = { first: 'head', columns: 10 }
  /** The request in flight belongs to a seek that was cancelled. */
  private isCancelled = false
  private stopLoop: (() => void) | null = null
  private readonly listeners = new Set<TickListener>()
  private settleCallbacks: (() => void)[] = []

  constructor(state: StoreApi<RunState>, records: RecordCache) {
    this.state = state
    this.records = records
    state.subscribe(({ playing }, before) => {
      if (before.playing && !playing && this.playbackTarget !== null) this.cancelPlaybackRequest()
      requestRedraw()
    })
  }

  /** Connects a worker that has been given a scenario of this epoch. */
  connect(engine: SimulationClient, epoch: number): void {
    // A question that is still open in the same worker gets its answer; one put to another never does.
    if (engine !== this.client) this.busy = false
    this.client = engine
    this.epoch = epoch
  }

  /** Joins the frame loop and starts the worker watchdog. */
  start(): void {
    this.stopLoop?.()
    const unsubscribe = onAnimationFrame((elapsedMs) => this.tick(elapsedMs))
    // Counting intervals instead of reading a clock leaves out the time in which the machine was asleep.
    const watchdog = setInterval(() => {
      if (!isPageHidden()) this.client?.advanceWatchdog(WATCHDOG_INTERVAL_MS)
    }, WATCHDOG_INTERVAL_MS)
    this.stopLoop = () => {
      unsubscribe()
      clearInterval(watchdog)
    }
  }

  stop(): void {
    this.stopLoop?.()
    this.endAnimatedSeek()
  }

  /** Registers a drawer; returns how to take it off again. It is called at once if there is something to draw. */
  onTick(listener: TickListener): () => void {
    this.listeners.add(listener)
    const { frame } = this.state.getState()
    if (frame !== null) this.draw(listener, frame, 0)
    requestRedraw()
    return () => this.listeners.delete(listener)
  }

  /** What one drawer does wrong is no other's concern. */
  private draw(listener: TickListener, frame: Frame, elapsedMs: number): void {
    try {
      if (listener(this.now, frame, elapsedMs) === 'done') this.listeners.delete(listener)
    } catch (error) {
      reportErrorOnce(error)
    }
  }

  /** Hands this player's clock to `guide`, which from now on sets the time and receives all seeks. */
  follow(guide: ExternalClock): void {
    this.externalClock = guide
    this.now = guide.getTime().now
  }

  /** Lets playback continue past the end of this run until `companion` ends too. Returns a function that undoes this. */
  playUntilEndOf(companion: Player): () => void {
    this.companion = companion
    return () => {
      this.companion = null
    }
  }

  /** Whether playback may continue past the end of this run. See `playUntilEndOf`. */
  canPlayPastEnd(): boolean {
    return this.companion !== null && this.companion.state.getState().frame?.end == null
  }

  /** Shows another moment. Resolves when it, or a later wish, is on the screen. */
  seek(position: Position): Promise<void> {
    this.endAnimatedSeek()
    return this.externalClock?.seek(position) ?? this.requestPosition(position)
  }

  /** Shows the first moment of what has just been loaded. */
  seekAfterLoad(position: Position): Promise<void> {
    this.endAnimatedSeek()
    return this.requestPosition(position)
  }

  /**
   * Plays up to a later moment in about so many real milliseconds, and rests there. Resolves when it does, or when the
   * viewer goes elsewhere.
   */
  playTo(position: Position & { kind: 'time' }, ms: number): Promise<void> {
    const speed = (position.at - this.now) / ms
    if (!(speed > 0 && speed < Infinity)) return this.seek(position)
    this.endAnimatedSeek()
    return new Promise((resolve) => {
      this.animatedSeek = { position, speed, resolve }
      this.state.setState({ playing: true })
    })
  }

  private endAnimatedSeek(): void {
    const { animatedSeek } = this
    this.animatedSeek = null
    animatedSeek?.resolve()
  }

  private requestPosition(position: Position): Promise<void> {
    this.seekTarget = position
    this.pump()
    return this.settled()
  }

  /** Cancels the current seek, including the request in flight, and stays at the displayed time. */
  cancelSeek(): void {
    this.isCancelled = this.state.getState().frame !== null
    this.endAnimatedSeek()
    this.seekTarget = null
    this.notifySettled()
    // It was only on the way to another moment, and has no records around it yet.
    this.stale = true
    this.pump()
  }

  /** Whoever pauses means what is on the screen, not what play has asked for since. */
  private cancelPlaybackRequest(): void {
    if (this.seekTarget === this.playbackTarget) {
      this.seekTarget = null
      this.notifySettled()
    }
  }

  /** Resolves when the moment that was asked for last is on the screen, or never will be since the worker failed. */
  settled(): Promise<void> {
    if (this.seekTarget === null || this.state.getState().status.kind === 'failed') return Promise.resolve()
    return new Promise((resolve) => this.settleCallbacks.push(resolve))
  }

  /** The part of the logs that the page has room for. */
  setLogWindow(window: LogWindow): void {
    if (window.first === this.window.first && window.columns === this.window.columns) return
    this.window = window
    this.stale = true
    this.pump()
  }

  /** The present moment as a position. */
  currentPosition(frame: Frame): Extract<Position, { kind: 'time' }> {
    const at = Math.floor(this.now) as Micros
    return { kind: 'time', at, skip: frame.at === at ? frame.eventsNow : null }
  }

  private tick(elapsed: number): void {
    const { playing, slowdown, frame } = this.state.getState()
    if (frame === null) return
    if (playing && this.externalClock === null) requestRedraw()
    if (this.externalClock !== null) this.syncToClock(frame, this.externalClock)
    else if (playing && frame.epoch === this.epoch && this.seekTarget === null) {
      if (this.animatedSeek === null) this.advance(frame, (elapsed * 1000) / slowdown)
      else this.advanceAnimatedSeek(frame, elapsed, this.animatedSeek)
    }
    for (const listener of this.listeners) this.draw(listener, this.state.getState().frame ?? frame, elapsed)
  }

  private syncToClock({ epoch, at, until, end }: Frame, guide: ExternalClock): void {
    const { now, skip } = guide.getTime()
    const time = Math.floor(now) as Micros
    const requested = `${this.epoch} ${time} ${skip}`
    const isWithinFrame = at < time && (time < until || end !== null)
    if (epoch === this.epoch && this.seekTarget === null && (isWithinFrame || requested === this.lastSyncKey))
      this.now = now
    else if (requested !== this.lastSyncKey) {
      this.lastSyncKey = requested
      void this.requestPosition({ kind: 'time', at: time, skip })
    }
  }

  private advanceAnimatedSeek(
    frame: Frame,
    elapsed: number,
    { position, speed, resolve }: AnimatedSeek,
  ): void {
    const by = elapsed * speed
    if (this.now + by < position.at && (frame.end === null || this.canPlayPastEnd()))
      return this.advance(frame, by)
    this.animatedSeek = null
    this.state.setState({ playing: false })
    void this.requestPosition(position).then(resolve)
  }

  private advance(frame: Frame, by: number): void {
    const goal = this.now + by
    if (frame.end !== null && !this.canPlayPastEnd()) {
      this.state.setState({ playing: false })
    } else if (goal < frame.until) {
      this.now = goal
    } else {
      this.now = Math.max(this.now, frame.until - 1)
      this.playbackTarget = { kind: 'time', at: Math.floor(goal) as Micros, skip: null }
      void this.requestPosition(this.playbackTarget)
    }
  }

  private pump(): void {
    const { client, seekTarget, stale, busy, window } = this
    const { frame } = this.state.getState()
    const position = seekTarget ?? (stale && frame !== null ? this.currentPosition(frame) : null)
    if (client === null || position === null || busy) return
    this.busy = true
    this.isCancelled = false
    this.stale = false
    const onResponse = (answer: Frame) => {
      if (this.client !== client) return
      if (!(answer.time >= 0)) throw new Error('it has no time')
      this.busy = false
      // Records are told once, so they are taken even where the moment is no longer wanted.
      this.records.applyDelta(answer.recordDelta)
      requestRedraw()
      if (answer.epoch === this.epoch && !this.isCancelled) this.applyFrame(answer, seekTarget)
      if (this.seekTarget === null) this.notifySettled()
      this.pump()
    }
    const onFailure = () => {
      // The run tells the viewer about the failed worker.
      if (this.client === client) this.notifySettled()
    }
    client
      .request({ kind: 'frame', position, window, have: this.records.lastDeltaNumber() })
      .then(onResponse, onFailure)
      .catch((error) => {
        // A moment that makes no sense: the next would hardly be better, and none would be asked for.
        client.fail(`a moment cannot be shown (${error})`)
        this.notifySettled()
      })
  }

  /** Takes what was asked for: the moment `wish`, or the present one once more. */
  private applyFrame(frame: Frame, requested: Position | null): void {
    // After a cancelled seek, the worker may need several replies to return to the displayed time.
    if (requested === null && !frame.reached) {
      this.stale = true
      return
    }
    // The way to where the guide is already is not worth a look.
    if (this.externalClock !== null && !frame.reached) return
    if (requested !== null && requested === this.playbackTarget && requested !== this.seekTarget) return
    const stop =
      requested === this.playbackTarget && requested === this.seekTarget && requested !== null
        ? this.findViolationStop(frame)
        : null
    if (stop !== null) {
      this.playbackTarget = null
      this.state.setState({ playing: false })
      if (stop < frame.events || frame.time > frame.at) {
        this.seekTarget = { kind: 'events', events: stop }
        return
      }
    }
    // Time may have gone on since the present was asked for, though not past its next event.
    if (requested !== null) this.now = stop === null ? this.timeAt(frame, requested) : frame.at
    this.state.setState({ frame, status: { kind: 'ready' } })
    // A far moment takes more than one answer, and so do many records: what is there is shown meanwhile.
    if (requested === this.seekTarget && (frame.reached || stop !== null)) this.seekTarget = null
    if (frame.recordDelta.unfinished) this.stale = true
  }

  /** When a run has ended, the moment on the screen is that of its end, unless the clock goes on. */
  private timeAt({ time, end }: Frame, requested: Position): number {
    return end !== null && requested.kind === 'time' && this.canPlayPastEnd()
      ? Math.max(time, requested.at)
      : time
  }

  /** Behind which event play has to stop, since a promise is first broken there. */
  private findViolationStop({ events, safety }: Frame): number | null {
    // Where a trip leads is decided already.
    if (this.animatedSeek !== null) return null
    const from = this.state.getState().frame?.events ?? events
    const first = safety.stops.find((event) => event >= from && event < events)
    return first === undefined ? null : first + 1
  }

  private notifySettled(): void {
    const waiting = this.settleCallbacks
    this.settleCallbacks = []
    for (const resolve of waiting) resolve()
  }
}
