import type { StoreApi } from 'zustand/vanilla'
import { MESSAGE_PROGRESS_AT_ARRIVAL } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { RunPosition, StoredPosition } from '#core/simulation/history/position.ts'
import type { Frame, LogWindow } from '../../protocol/protocol.ts'
import { isFrameAt, type PlaybackPosition, toSeekPosition } from '../schedule/playback-position.ts'
import { measureHurriedAdvance } from '../schedule/quiet-stretches.ts'
import type { Pacing, PlaybackSchedule } from '../schedule/schedule.ts'
import type { SimulationWorkerClient } from '../workers/simulation-client.ts'
import { isPageHidden, onAnimationFrame, requestRedraw } from './frame-loop.ts'
import type { PlaybackMoment } from './moment.ts'
import { Playhead } from './playhead.ts'
import type { RunRecordsCache } from './record-cache.ts'
import { reportErrorOnce } from './report-error.ts'
import { type PlayToOptions, SharedClockFollower, type SharedPlaybackClock } from './shared-clock.ts'
import type { RestKind, RunState } from './state.ts'
import { stepViewingTime, ViewingClock, type ViewingTime } from './viewing-clock.ts'

/**
 * A callback that draws one animation frame. It can return `'done'` to unsubscribe.
 * `now` is the displayed time in µs and may be fractional. `elapsedMs` is the real time since the previous
 * frame.
 * While playback is paused, the callback runs only after `requestRedraw`.
 */
export type PlaybackTickListener = (now: number, frame: Frame, elapsedMs: number) => unknown

/** The parts of a `Run` that its player uses. */
interface PlayerHost {
  readonly isRecorded: boolean
  readonly hasProgram: boolean
  afterQueuedActions(action: () => void): void
  frameAt(position: RunPosition, window: LogWindow, isCancelled: () => boolean): Promise<Frame | null>
}

/** A `playTo` call that has not resolved yet. */
interface Destination {
  readonly position: RunPosition
  /** Whether ordinary playback takes over on arrival, instead of a pause. */
  readonly playsOn: boolean
  readonly resolve: () => void
}

/** What moves a player while its run is playing. */
type PlayerMode =
  /** Ordinary playback, which stops at breakpoints, at violations and at the end of the run. */
  | { readonly kind: 'ordinary' }
  /** Playback waits until a destination has been simulated. */
  | { readonly kind: 'planning'; readonly destination: Destination }
  /** Playback heads for a destination that lies at `end`, `speedup` times as fast as usual. */
  | {
      readonly kind: 'approaching'
      readonly destination: Destination
      readonly end: Pick<Frame, 'at' | 'eventCount'>
      readonly speedup: number
      readonly hurriesWhenQuiet?: boolean
    }
  /** A step heads for its rest at `end`, at most `rate` times as fast as usual where there is something to see. */
  | {
      readonly kind: 'stepping'
      readonly end: PlaybackPosition
      readonly rate: number
    }
  /** Another run's clock sets the time, even while paused, and handles all seeks. */
  | { readonly kind: 'following'; readonly follower: SharedClockFollower }

/** The least real time that a step through a round of heartbeats takes. Auto speed rushes through them. */
const MIN_HEARTBEAT_STEP_MS = 2500
const WATCHDOG_INTERVAL_MS = 500
/** The real time that a message would take to cross its link while the user points at it. */
const POINTED_CROSSING_MS = 10_000

/**
 * The playback clock of a run. It converts real time to simulated time, moves the `Playhead` there, decides where to
 * pause, and drives the run's animations.
 */
export class Player {
  private mode: PlayerMode = { kind: 'ordinary' }
  private pointedMessage: InFlightMessage | null = null
  /** The player of a compared run, which follows this one. */
  private companion: Player | null = null
  private readonly playhead: Playhead
  private readonly clock: ViewingClock
  private readonly state: StoreApi<RunState>
  private readonly records: RunRecordsCache
  private readonly run: PlayerHost
  private readonly wholeEventConditions: (() => boolean)[] = []
  private stopLoop: (() => void) | null = null
  private readonly listeners = new Set<PlaybackTickListener>()

  constructor(state: StoreApi<RunState>, records: RunRecordsCache, run: PlayerHost) {
    this.run = run
    this.clock = new ViewingClock(state, records, {
      // In a trace or a learner's program, the order of the rules within an event is unknown. Two compared runs
      // share only the time, so they would differ if one of them stopped inside an event.
      hasStages: () => !run.isRecorded && !run.hasProgram && this.companion === null && !this.isFollowing(),
      choosePacing: () => this.choosePacing(),
    })
    this.state = state
    this.records = records
    this.playhead = new Playhead({
      state,
      records,
      clock: this.clock,
      playback: {
        isFollowing: () => this.isFollowing(),
        canPlayPastEnd: () => this.canPlayPastEnd(),
        isOrdinary: () => this.mode.kind === 'ordinary',
        pauseAfterTransition: (frame) => this.pauseAfterTransition(frame),
        onLoad: (frame) => this.restAfterAppend(frame),
      },
    })
    state.subscribe(({ playing }, before) => {
      if (before.playing && !playing) this.playhead.cancelPlaybackRequest()
      if (playing && state.getState().ruleStop !== null) state.setState({ ruleStop: null })
      const pausesStep = before.playing && !playing && this.mode.kind === 'stepping'
      const playsOnFromRest = !before.playing && playing && this.mode.kind !== 'stepping'
      if (pausesStep || playsOnFromRest) this.stopStepping()
      requestRedraw()
    })
  }

  /** The displayed time in µs. It advances continuously between events. */
  get now(): number {
    return this.playhead.now
  }

  set now(now: number) {
    this.playhead.now = now
  }

  /** The most recently requested position; `null` once it is displayed. */
  get seekTarget(): RunPosition | null {
    return this.playhead.seekTarget
  }

  /** See `Playhead.connect`. */
  connect(client: SimulationWorkerClient, epoch: number): void {
    this.playhead.connect(client, epoch)
  }

  /** Subscribes to animation frames and starts the timer that detects an unresponsive worker. */
  start(): void {
    this.stopLoop?.()
    const unsubscribe = onAnimationFrame((elapsedMs) => this.tick(elapsedMs))
    // Counting intervals instead of reading a clock leaves out the time in which the machine was asleep.
    const watchdog = setInterval(() => {
      if (!isPageHidden()) this.playhead.client?.advanceWatchdog(WATCHDOG_INTERVAL_MS)
    }, WATCHDOG_INTERVAL_MS)
    this.stopLoop = () => {
      unsubscribe()
      clearInterval(watchdog)
    }
  }

  stop(): void {
    this.stopLoop?.()
    this.dropDestination()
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
    this.mode = { kind: 'following', follower: new SharedClockFollower(clock) }
    this.now = clock.getTime().now
  }

  /** Whether an external clock sets the time. The displayed frame then lags behind a seek that has resolved. */
  isFollowing(): boolean {
    return this.mode.kind === 'following'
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

  /** The schedule of Auto speed, as far as the run has been simulated. The seek bar and videos go by it. Do not keep it. */
  get schedule(): PlaybackSchedule {
    return this.clock.getSchedule('auto')
  }

  /** The schedule that the picture and the caption go by at present. Do not keep it. */
  get currentSchedule(): PlaybackSchedule {
    return this.clock.schedule
  }

  /** Returns the schedule of the step buttons, which from now on follows the server that is selected. Do not keep it. */
  getSteppingSchedule(): PlaybackSchedule {
    const { selection } = this.state.getState()
    this.clock.followServer(selection?.kind === 'server' ? selection.server : null)
    return this.clock.getSchedule('stepping')
  }

  /** Makes playback show whole events instead of their stages while a condition holds, unless the user is stepping. */
  skipStagesWhile(condition: () => boolean): void {
    this.wholeEventConditions.push(condition)
  }

  private skipsStages(): boolean {
    return this.wholeEventConditions.some((holds) => holds())
  }

  private choosePacing(): Pacing {
    const { stepping, playing, frame } = this.state.getState()
    if (stepping !== null) return 'stepping'
    const isAtSingleEvent = !playing && this.clock.displayed === null && this.now === frame?.at
    return isAtSingleEvent || this.skipsStages() ? 'wholeEvents' : 'auto'
  }

  /** Returns the displayed viewing time in milliseconds, by default in the schedule of Auto speed. */
  getViewingTime(schedule = this.schedule): number {
    const { frame } = this.state.getState()
    return frame === null ? 0 : this.clock.getTime(frame, this.now, schedule)
  }

  /** The displayed viewing time in the current schedule. */
  private get currentMs(): number {
    return this.getViewingTime(this.currentSchedule)
  }

  /** Skips the rest of the displayed transition. Call it when pausing to show the result of an event. */
  finishTransition(): void {
    this.clock.displayed = null
    requestRedraw()
  }

  /** Seeks to `position`, with its transition finished. Resolves when it, or a later seek's target, is displayed. */
  seek(position: RunPosition): Promise<void> {
    return this.queueSeek(() => this.requestPosition(position))
  }

  /** Like `seek`, but to a viewing time in milliseconds. Inside a hold, it shows the partial transition. */
  seekToViewingTime(viewingMs: number, pacing: Pacing = 'auto'): Promise<void> {
    return this.queueSeek(() => {
      const ms = Math.max(0, viewingMs)
      const schedule = this.clock.getSchedule(pacing)
      return this.requestPosition(toSeekPosition(schedule.positionAt(ms)), { schedule, ms })
    })
  }

  private queueSeek(seek: () => Promise<void>): Promise<void> {
    return new Promise((resolve) =>
      this.run.afterQueuedActions(() => {
        this.dropDestination()
        this.companion?.finishTransition()
        resolve(seek())
      }),
    )
  }

  private requestPosition(position: RunPosition, time?: ViewingTime): Promise<void> {
    if (this.mode.kind === 'following') return this.mode.follower.clock.seek(position)
    return this.playhead.requestPosition(position, time)
  }

  /** Seeks to the initial position of a newly loaded scenario, bypassing any external clock. */
  seekAfterLoad(position: RunPosition): Promise<void> {
    this.dropDestination()
    return this.playhead.requestAfterLoad(position)
  }

  /**
   * Plays forward and pauses at `position` once its transition has run.
   * Resolves on arrival, or when a seek or an edit interrupts it. It passes breakpoints and violations.
   */
  playTo(position: RunPosition, options: PlayToOptions = {}): Promise<void> {
    if (this.mode.kind === 'following') return this.mode.follower.clock.playTo(position, options)
    const { playsOn = false } = options
    this.dropDestination()
    return new Promise((resolve) => {
      const destination = { position, playsOn, resolve }
      this.mode = { kind: 'planning', destination }
      this.state.setState({ playing: true })
      void this.planApproach(destination, options)
    })
  }

  /**
   * Plays one step, and pauses at `end`, up to which the run must have been simulated. A pause, a seek or an edit on
   * the way ends the step, and leaves the run paused.
   */
  playToRest(kind: RestKind, end: PlaybackPosition): void {
    this.dropPlayTo()
    const schedule = this.clock.getSchedule('stepping')
    const durationMs = schedule.viewingTimeOf(end) - this.getViewingTime(schedule)
    const rate = kind === 'heartbeats' ? Math.min(1, durationMs / MIN_HEARTBEAT_STEP_MS) : 1
    this.mode = { kind: 'stepping', end, rate }
    this.state.setState({ playing: true, stepping: kind })
  }

  /** Pauses at the rest of a step without playing it. Resolves when that is displayed. */
  jumpToRest(kind: RestKind, rest: PlaybackPosition): Promise<void> {
    return new Promise((resolve) => this.run.afterQueuedActions(() => resolve(this.restAt(kind, rest))))
  }

  private restAt(kind: RestKind, rest: PlaybackPosition): Promise<void> {
    this.dropPlayTo()
    if (this.mode.kind === 'stepping') this.mode = { kind: 'ordinary' }
    this.companion?.finishTransition()
    this.state.setState({ playing: false, stepping: kind })
    // The frame alone tells neither a stage nor a time between two events, but the viewing time does.
    const schedule = this.currentSchedule
    const ms = schedule.viewingTimeOf(rest)
    const isScheduled =
      rest.eventCount !== undefined && schedule.positionAt(ms).eventCount === rest.eventCount
    return this.requestPosition(toSeekPosition(rest), isScheduled ? { schedule, ms } : undefined)
  }

  /** A paused user who hands a command to a leader gets to act after it has appended the entry, and before it sends it. */
  private restAfterAppend(frame: Frame): void {
    const { at, eventCount, lastEvent } = frame
    const isHandedOver =
      lastEvent?.what?.kind === 'Act' && lastEvent.facts.some(({ kind }) => kind === 'CommandAppended')
    if (
      !isHandedOver ||
      this.now !== at ||
      this.state.getState().playing ||
      this.isFollowing() ||
      this.skipsStages()
    )
      return
    const schedule = this.getSteppingSchedule()
    this.clock.displayed = { schedule, ms: schedule.viewingTimeOf({ at, eventCount, stage: 'append' }) }
    this.state.setState({ stepping: 'keyEvents' })
    this.playhead.publishStage()
  }

  private stopStepping(): void {
    if (this.isFollowing() || this.state.getState().stepping === null) return
    const wasOnItsWay = this.mode.kind === 'stepping'
    if (wasOnItsWay) this.mode = { kind: 'ordinary' }
    this.state.setState({ stepping: null, ...(wasOnItsWay && { playing: false }) })
  }

  private async planApproach(destination: Destination, options: PlayToOptions): Promise<void> {
    const { maxMs = Infinity, maxSpeedup = Infinity, hurriesWhenQuiet = false } = options
    const { position } = destination
    const isDropped = () => this.getDestination() !== destination
    await this.settled()
    const frame = await this.run.frameAt(position, this.playhead.window, isDropped)
    if (isDropped()) return
    if (frame === null) return this.jumpToDestination()
    const end = { at: position.kind === 'time' ? position.at : frame.at, eventCount: frame.eventCount }
    const endMs = this.currentSchedule.viewingTimeOf(end)
    if (endMs - this.currentMs > maxMs * maxSpeedup) {
      await this.playhead.requestPosition(this.findLateStart(endMs - maxMs * maxSpeedup, endMs - maxMs / 2))
      if (isDropped()) return
    }
    const speedup = Math.max(1, (endMs - this.currentMs) / maxMs)
    this.mode = { kind: 'approaching', destination, end, speedup, hurriesWhenQuiet }
  }

  /** Returns where to start between two viewing times: just before an intervention if there is one, or else at the first. */
  private findLateStart(earliestMs: number, latestMs: number): RunPosition {
    const earliest = this.currentSchedule.positionAt(earliestMs)
    const latest = this.currentSchedule.positionAt(latestMs)
    const item = this.state.getState().scenario.script.find(({ at }) => at > earliest.at && at <= latest.at)
    return item === undefined ? toSeekPosition(earliest) : { kind: 'time', at: item.at, eventCountAtTime: 0 }
  }

  private pauseAfterTransition({ at, eventCount }: Frame): void {
    const position = { kind: 'events', eventCount } as const
    const destination = { position, playsOn: false, resolve: () => undefined }
    this.mode = { kind: 'approaching', destination, end: { at, eventCount }, speedup: 1 }
  }

  /** Whether a `playTo` is under way, even if it is paused. */
  hasDestination(): boolean {
    return this.getDestination() !== null
  }

  private getDestination(): Destination | null {
    return 'destination' in this.mode ? this.mode.destination : null
  }

  /** Ends `playTo` or a step now, if one is under way: pauses at its position or, with `playsOn`, plays on from here. */
  jumpToDestination(): void {
    const { stepping } = this.state.getState()
    if (this.mode.kind === 'stepping' && stepping !== null) return void this.restAt(stepping, this.mode.end)
    const destination = this.getDestination()
    if (destination === null) return
    if (destination.playsOn) return this.dropDestination()
    this.mode = { kind: 'ordinary' }
    this.state.setState({ playing: false })
    this.companion?.finishTransition()
    void this.playhead.requestPosition(destination.position).then(destination.resolve)
  }

  /** Ends `playTo` or a step, if one is under way, without moving. */
  private dropDestination(): void {
    this.stopStepping()
    this.dropPlayTo()
  }

  private dropPlayTo(): void {
    const destination = this.getDestination()
    if (destination === null) return
    this.mode = { kind: 'ordinary' }
    destination.resolve()
  }

  /** Cancels the current seek or `playTo`. See `Playhead.cancelSeek`. */
  cancelSeek(): void {
    this.dropDestination()
    this.playhead.cancelSeek()
  }

  /** Resolves when no seek is pending, or the worker has failed. */
  settled(): Promise<void> {
    return this.playhead.settled()
  }

  /** Whether a seek is under way. Playback and following another run's clock do not count. */
  isSeeking(): boolean {
    return this.playhead.isSeeking()
  }

  /** Sets the range of log entries that frames include. */
  setLogWindow(window: LogWindow): void {
    this.playhead.setLogWindow(window)
  }

  /** Returns the displayed position. `frame` is the displayed frame. */
  currentPosition(frame: Frame): StoredPosition {
    return this.playhead.currentPosition(frame)
  }

  /** Returns the displayed position for drawing, or `null` before the first frame. */
  getMoment(): PlaybackMoment | null {
    return this.playhead.getMoment()
  }

  /** Slows playback enough for the user to click a moving message. `null` restores the speed. */
  slowDownFor(message: InFlightMessage | null): void {
    this.pointedMessage = message
  }

  private tick(elapsedMs: number): void {
    const { playing, frame } = this.state.getState()
    if (frame === null) return
    if (this.mode.kind === 'following') this.syncToClock(frame, this.mode.follower)
    else if (playing) {
      requestRedraw()
      if (this.playhead.isSettledAt(frame)) this.advance(frame, elapsedMs)
    }
    this.playhead.publishStage()
    for (const listener of this.listeners)
      this.draw(listener, this.state.getState().frame ?? frame, elapsedMs)
  }

  private advance(frame: Frame, elapsedMs: number): void {
    const { mode } = this
    if (mode.kind === 'ordinary') {
      if (this.hasFinished(frame)) this.state.setState({ playing: false })
      else this.advanceBySchedule(frame, elapsedMs)
    } else if (mode.kind === 'approaching') {
      const way = { fromMs: this.currentMs, endMs: this.currentSchedule.viewingTimeOf(mode.end) }
      const { autoRate } = this.state.getState()
      const stepMs = mode.hurriesWhenQuiet
        ? measureHurriedAdvance(this.currentSchedule, way, elapsedMs * autoRate) / autoRate
        : elapsedMs
      this.approach(frame, stepMs * mode.speedup, way.endMs - way.fromMs)
    } else if (mode.kind === 'stepping')
      this.approach(frame, this.measureStepAdvance(elapsedMs * mode.rate), this.measureTimeUntil(mode.end))
  }

  /** Advances by `stepMs` toward a destination that is `remainingMs` of viewing time away, or arrives there. */
  private approach(frame: Frame, stepMs: number, remainingMs: number): void {
    const isArriving = remainingMs <= stepMs * this.state.getState().autoRate
    if (isArriving || this.hasFinished(frame)) this.jumpToDestination()
    else this.advanceBySchedule(frame, stepMs)
  }

  /** Returns the viewing time that a step covers in `elapsedMs`. It hurries only where a compared run can too. */
  private measureStepAdvance(elapsedMs: number): number {
    const { stepping, autoRate } = this.state.getState()
    const viewingMs = this.currentMs
    if (stepping === 'heartbeats' && this.currentSchedule.positionAt(viewingMs).eventCount === undefined)
      return elapsedMs
    const ownMs = this.currentSchedule.measureStepAdvance(viewingMs, elapsedMs * autoRate) / autoRate
    return Math.min(ownMs, this.companion?.measureStepAdvance(elapsedMs) ?? Infinity)
  }

  /** Returns the viewing time that is left until `end`, in this run or a compared one, whichever is longer. */
  private measureTimeUntil(end: PlaybackPosition): number {
    const ownMs = this.currentSchedule.viewingTimeOf(end) - this.currentMs
    return Math.max(ownMs, this.companion?.measureTimeUntil({ at: end.at }) ?? 0)
  }

  /** Whether the run has ended and its last transition has been shown. */
  private hasFinished(frame: Frame): boolean {
    if (frame.end === null || this.canPlayPastEnd()) return false
    const { transition, position } = this.clock.getMoment(frame, this.now)
    return transition === 1 && position.stage === undefined
  }

  /** Returns how far playback may advance in one animation frame while the user points at a message, in µs. */
  private maxStep(elapsedMs: number): number {
    const pointed = this.pointedMessage ?? this.companion?.pointedMessage ?? null
    return pointed === null ? Infinity : (elapsedMs * messageTransitTime(pointed)) / POINTED_CROSSING_MS
  }

  private syncToClock(frame: Frame, follower: SharedClockFollower): void {
    const { playhead } = this
    const step = follower.sync(
      playhead.isSettledAt(frame) ? frame : null,
      playhead.epoch,
      this.clock.getPosition()?.eventCount,
    )
    if (step === null) return
    if ('now' in step) this.now = step.now
    else void this.playhead.requestPosition(step.position)
  }

  private advanceBySchedule(frame: Frame, elapsedMs: number): void {
    // The schedule cannot know what to hold at until the records have arrived.
    if (this.lacksRecords() || this.companion?.lacksRecords()) return
    const { currentSchedule: schedule, companion } = this
    const from = this.currentMs
    const viewingMs = stepViewingTime(
      { schedule, from },
      {
        stepMs: elapsedMs * this.state.getState().autoRate,
        limit: this.now + this.maxStep(elapsedMs),
        compared: companion && { clock: companion.clock, from: companion.currentMs },
      },
    )
    const point = schedule.positionAt(viewingMs)
    if (isFrameAt(frame, point)) return this.playhead.showTime(frame, { schedule, ms: viewingMs })
    // Keep moving up to the next event while its frame is on the way.
    const edgeMs = schedule.viewingTimeOf({ at: frame.until - 1, eventCount: frame.eventCount })
    if (edgeMs > from && edgeMs < viewingMs) this.playhead.showTime(frame, { schedule, ms: edgeMs })
    this.playhead.requestForPlayback(toSeekPosition(point), { schedule, ms: viewingMs })
  }

  /** Whether the records up to the displayed position are still to come from a working worker. */
  private lacksRecords(): boolean {
    const { frame, status } = this.state.getState()
    return status.kind !== 'failed' && (frame === null || this.records.lacksFactsUpTo(frame.eventCount))
  }
}

/** Returns how long a message would take to cross its whole link at its current speed, in µs. */
const messageTransitTime = ({ legAt, legFrom, arrivesAt }: InFlightMessage): number =>
  Math.max(1, arrivesAt - legAt) / Math.max(0.01, 1 - legFrom / MESSAGE_PROGRESS_AT_ARRIVAL)
