import type { StoreApi } from 'zustand/vanilla'
import type { Micros } from '#core/base/ids.ts'
import type { InFlightMessage } from '#core/simulation/network.ts'
import type { Frame, LogWindow, Position } from '../../protocol/protocol.ts'
import type { SimulationWorkerClient } from '../workers/simulation-client.ts'
import { AutoSpeed, messageTransitTime } from './auto-speed.ts'
import { isPageHidden, onAnimationFrame, requestRedraw } from './frame-loop.ts'
import type { PlaybackMoment } from './moment.ts'
import type { RunRecordsCache } from './record-cache.ts'
import { reportErrorOnce } from './report-error.ts'
import type { RunState } from './state.ts'

/**
 * A callback that draws one animation frame. It can return `'done'` to unsubscribe.
 * `now` is the displayed time in µs and may be fractional. `elapsedMs` is the real time since the previous
 * frame.
 * While playback is paused, the callback runs only after `requestRedraw`.
 */
export type PlaybackTickListener = (now: number, frame: Frame, elapsedMs: number) => unknown

/** Playback toward a fixed position. `speed` is in simulated µs per real millisecond. */
interface AnimatedSeek {
  readonly position: Position & { readonly kind: 'time' }
  readonly speed: number
  readonly resolve: () => void
}

/** A clock that drives a `Player` from outside, to keep two side-by-side runs in sync. */
export interface SharedPlaybackClock {
  getTime(): { readonly now: number; readonly skip: number | null }
  /** Called in place of the player's own seek while the player follows this clock. */
  seek(position: Position): Promise<void>
}

const WATCHDOG_INTERVAL_MS = 500
/** The real time that a message would take to cross its link while the user points at it. */
const POINTED_CROSSING_MS = 10_000

/**
 * The playback clock of a run. It converts real time to simulated time, fetches frames from the worker and
 * drives the run's animations. At most one frame request is in flight, and a newer seek replaces an older
 * one.
 */
export class Player {
  /** The displayed time in µs. It advances continuously between events. */
  now = 0
  /** The most recently requested position; `null` once it is displayed. */
  seekTarget: Position | null = null
  private pointedMessage: InFlightMessage | null = null
  private readonly autoSpeed = new AutoSpeed()
  private externalClock: SharedPlaybackClock | null = null
  private companion: Player | null = null
  /**
   * The last position that a shared clock asked this player to show, serialized. Used to skip duplicate
   * requests.
   */
  private lastSyncKey = ''
  private readonly state: StoreApi<RunState>
  private readonly records: RunRecordsCache
  private readonly scheduleSeek: (seek: () => void) => void
  private client: SimulationWorkerClient | null = null
  private epoch = 0
  private busy = false
  /**
   * Whether the displayed frame must be fetched again, to get other log entries or missing messages and
   * facts.
   */
  private stale = false
  /** The position that ongoing playback, as opposed to a seek, last asked the worker for. */
  private playbackTarget: Position | null = null
  private animatedSeek: AnimatedSeek | null = null
  private window: LogWindow = { first: 'head', columns: 10 }
  /** Whether the pending frame request belongs to a cancelled seek, so its result must not be displayed. */
  private isCancelled = false
  private stopLoop: (() => void) | null = null
  private readonly listeners = new Set<PlaybackTickListener>()
  private settleCallbacks: (() => void)[] = []

  /** @param scheduleSeek Calls its argument once the edits that were made before the seek have been applied. */
  constructor(state: StoreApi<RunState>, records: RunRecordsCache, scheduleSeek: Player['scheduleSeek']) {
    this.scheduleSeek = scheduleSeek
    this.state = state
    this.records = records
    state.subscribe(({ playing }, before) => {
      if (before.playing && !playing && this.playbackTarget !== null) this.cancelPlaybackRequest()
      if (!playing) this.autoSpeed.reset()
      else if (state.getState().ruleStop !== null) state.setState({ ruleStop: null })
      requestRedraw()
    })
  }

  /**
   * Connects the player to a worker. `epoch` is the scenario's revision number; frames of other revisions are
   * ignored.
   */
  connect(client: SimulationWorkerClient, epoch: number): void {
    // A request to a replaced worker will never complete.
    if (client !== this.client) this.busy = false
    this.client = client
    this.epoch = epoch
  }

  /** Subscribes to animation frames and starts the timer that detects an unresponsive worker. */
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

  /**
   * Calls a listener on every animation frame, and once right away if the run has something to show.
   * Returns a function that unsubscribes.
   */
  onTick(listener: PlaybackTickListener): () => void {
    this.listeners.add(listener)
    const { frame } = this.state.getState()
    if (frame !== null) this.draw(listener, frame, 0)
    requestRedraw()
    return () => this.listeners.delete(listener)
  }

  /** Calls one tick listener and reports any exception, so that the other listeners still run. */
  private draw(listener: PlaybackTickListener, frame: Frame, elapsedMs: number): void {
    try {
      if (listener(this.now, frame, elapsedMs) === 'done') this.listeners.delete(listener)
    } catch (error) {
      reportErrorOnce(error)
    }
  }

  /** Lets an external clock set this player's time and handle all its seeks. */
  follow(clock: SharedPlaybackClock): void {
    this.externalClock = clock
    this.now = clock.getTime().now
  }

  /**
   * Lets playback continue past the end of this run until another player's run ends too, so that two compared
   * runs stay in sync. Returns a function that cancels this.
   */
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

  /** Seeks to `position`. Resolves when it, or the target of a later seek, is displayed. */
  seek(position: Position): Promise<void> {
    return new Promise((resolve) =>
      this.scheduleSeek(() => {
        this.endAnimatedSeek()
        this.autoSpeed.reset()
        resolve(this.externalClock?.seek(position) ?? this.requestPosition(position))
      }),
    )
  }

  /** Seeks to the initial position of a newly loaded scenario, bypassing any external clock. */
  seekAfterLoad(position: Position): Promise<void> {
    this.endAnimatedSeek()
    this.autoSpeed.reset()
    return this.requestPosition(position)
  }

  /**
   * Plays forward to `position` in about `ms` real milliseconds, then pauses. Resolves on arrival, or when
   * another seek interrupts it.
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
    if (this.state.getState().ruleStop !== null) this.state.setState({ ruleStop: null })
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
    // An intermediate frame of a seek comes without the surrounding records.
    this.stale = true
    this.pump()
  }

  /** Abandons the frame that playback last requested, so that pausing stays at the displayed time. */
  private cancelPlaybackRequest(): void {
    if (this.seekTarget === this.playbackTarget) {
      this.seekTarget = null
      this.notifySettled()
    }
  }

  /** Resolves when no seek is pending, or the worker has failed. */
  settled(): Promise<void> {
    if (this.seekTarget === null || this.state.getState().status.kind === 'failed') return Promise.resolve()
    return new Promise((resolve) => this.settleCallbacks.push(resolve))
  }

  /** Whether a seek is under way. Playback and following another run's clock do not count. */
  isSeeking(): boolean {
    return this.externalClock === null && this.seekTarget !== null && this.seekTarget !== this.playbackTarget
  }

  /** Slows playback enough for the user to click a moving message. `null` restores the speed. */
  slowDownFor(message: InFlightMessage | null): void {
    this.pointedMessage = message
  }

  /** Sets the range of log entries that frames include. */
  setLogWindow(window: LogWindow): void {
    if (window.first === this.window.first && window.columns === this.window.columns) return
    this.window = window
    this.stale = true
    this.pump()
  }

  /** Returns the current playback time as a position for `seek`. `frame` is the displayed frame. */
  currentPosition(frame: Frame): Extract<Position, { kind: 'time' }> {
    const at = Math.floor(this.now) as Micros
    return { kind: 'time', at, skip: frame.at === at ? frame.eventsNow : null }
  }

  /** Returns the displayed position for drawing, or `null` before the first frame. */
  getMoment(): PlaybackMoment | null {
    const { frame } = this.state.getState()
    if (frame === null) return null
    const { now, records } = this
    const { facts, messages } = records
    const factCount = records.factsUpTo(frame.events)
    return { frame, now, transition: 1, facts, factCount, messages, ageOf: ({ at }) => (now - at) / 15 }
  }

  private tick(elapsedMs: number): void {
    const { playing, frame } = this.state.getState()
    if (frame === null) return
    if (playing && this.externalClock === null) requestRedraw()
    if (this.externalClock !== null) this.syncToClock(frame, this.externalClock)
    else if (playing && frame.epoch === this.epoch && this.seekTarget === null) {
      if (this.animatedSeek === null) this.advance(frame, this.playbackStep(frame, elapsedMs))
      else this.advanceAnimatedSeek(frame, elapsedMs, this.animatedSeek)
    }
    for (const listener of this.listeners)
      this.draw(listener, this.state.getState().frame ?? frame, elapsedMs)
  }

  /** Returns how far playback advances in one animation frame, in µs. */
  private playbackStep(frame: Frame, elapsedMs: number): number {
    const { slowdown } = this.state.getState()
    const step =
      slowdown === 'auto'
        ? this.autoSpeed.step(this.now, elapsedMs, frame, this.companion?.state.getState().frame)
        : (elapsedMs * 1000) / slowdown
    const pointed = this.pointedMessage ?? this.companion?.pointedMessage ?? null
    if (pointed === null) return step
    return Math.min(step, (elapsedMs * messageTransitTime(pointed)) / POINTED_CROSSING_MS)
  }

  private syncToClock({ epoch, at, until, end }: Frame, clock: SharedPlaybackClock): void {
    const { now, skip } = clock.getTime()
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
    elapsedMs: number,
    { position, speed, resolve }: AnimatedSeek,
  ): void {
    const deltaMicros = elapsedMs * speed
    if (this.now + deltaMicros < position.at && (frame.end === null || this.canPlayPastEnd()))
      return this.advance(frame, deltaMicros)
    this.animatedSeek = null
    this.state.setState({ playing: false })
    void this.requestPosition(position).then(resolve)
  }

  private advance(frame: Frame, deltaMicros: number): void {
    const goal = this.now + deltaMicros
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
    const { frame, breakpoints: rules } = this.state.getState()
    const position = seekTarget ?? (stale && frame !== null ? this.currentPosition(frame) : null)
    if (client === null || position === null || busy) return
    this.busy = true
    this.isCancelled = false
    this.stale = false
    // Only ordinary playback stops at breakpoints. Seeks, including animated ones, pass them.
    const isPlayback = position === this.playbackTarget && this.animatedSeek === null
    const breakpoints =
      isPlayback && frame !== null && rules.length > 0 ? { rules, from: frame.events } : undefined
    const onResponse = (response: Frame) => {
      if (this.client !== client) return
      if (!(response.time >= 0)) throw new Error('it has no time')
      this.busy = false
      // Records are sent only once, so apply them even if the frame is obsolete.
      this.records.applyDelta(response.recordDelta)
      requestRedraw()
      if (response.epoch === this.epoch && !this.isCancelled) this.applyFrame(response, seekTarget)
      if (this.seekTarget === null) this.notifySettled()
      this.pump()
    }
    const onFailure = () => {
      // `Run` reports the failure to the user.
      if (this.client === client) this.notifySettled()
    }
    client
      .request({ kind: 'frame', position, window, lastDelta: this.records.lastDeltaNumber(), breakpoints })
      .then(onResponse, onFailure)
      .catch((error) => {
        // A malformed frame would silently stall playback, so treat it as a worker failure.
        client.fail(`a moment cannot be shown (${error})`)
        this.notifySettled()
      })
  }

  /**
   * Displays a frame received from the worker. `requested` is the position that was asked for, or `null` if
   * the current one was refreshed.
   */
  private applyFrame(frame: Frame, requested: Position | null): void {
    // After a cancelled seek, the worker may need several replies to return to the displayed time.
    if (requested === null && !frame.reached) {
      this.stale = true
      return
    }
    // Skip intermediate frames while catching up with the external clock.
    if (this.externalClock !== null && !frame.reached) return
    if (requested !== null && requested === this.playbackTarget && requested !== this.seekTarget) return
    const pauseAt =
      requested === this.playbackTarget && requested === this.seekTarget && requested !== null
        ? (this.findViolationStop(frame) ?? (frame.breakpoint ? frame.events : null))
        : null
    if (pauseAt !== null) {
      this.playbackTarget = null
      this.state.setState({ playing: false })
      if (pauseAt < frame.events || frame.time > frame.at) {
        this.seekTarget = { kind: 'events', events: pauseAt }
        return
      }
    }
    // A refresh must not reset the clock, which may have advanced since the request.
    if (requested !== null) this.now = pauseAt === null ? this.timeAt(frame, requested) : frame.at
    const stop = frame.breakpoint && {
      ruleStop: { rule: frame.breakpoint, event: frame.events - 1, isBreakpoint: true },
    }
    this.state.setState({ frame, status: { kind: 'ready' }, ...stop })
    // Long seeks and large record sets take several responses. Partial results are shown meanwhile.
    if (requested === this.seekTarget && (frame.reached || pauseAt !== null)) this.seekTarget = null
    if (frame.recordDelta.unfinished) this.stale = true
  }

  /**
   * Returns the time to display for a frame, in µs. It can lie past the run's end while a compared run still
   * plays.
   */
  private timeAt({ time, end }: Frame, requested: Position): number {
    return end !== null && requested.kind === 'time' && this.canPlayPastEnd()
      ? Math.max(time, requested.at)
      : time
  }

  /**
   * Finds the first safety violation that playback would pass on its way to a new frame.
   * Returns the event count at which to pause, or `null` if there is no violation.
   */
  private findViolationStop({ events, safety }: Frame): number | null {
    // An animated seek does not stop for violations.
    if (this.animatedSeek !== null) return null
    const from = this.state.getState().frame?.events ?? events
    const first = safety.pauseEvents.find((event) => event >= from && event < events)
    return first === undefined ? null : first + 1
  }

  private notifySettled(): void {
    const waiting = this.settleCallbacks
    this.settleCallbacks = []
    for (const resolve of waiting) resolve()
  }
}
