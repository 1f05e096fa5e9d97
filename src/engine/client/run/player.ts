import type { StoreApi } from 'zustand/vanilla'
import type { Level } from '#analysis/story/beat.ts'
import type { PlaybackPosition } from '#analysis/story/position.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import {
  beforeEventsAt,
  type RunPosition,
  type StoredPosition,
  toRunPosition,
} from '#core/simulation/history/position.ts'
import type { Frame, LogWindow } from '../../protocol/protocol.ts'
import { toSeekPosition } from '../schedule/playback-position.ts'
import { AUTO_TELLING, type PlaybackSchedule, type Telling, TRANSITION_MS } from '../schedule/schedule.ts'
import { findStageRest } from '../schedule/stage-rests.ts'
import type { SimulationWorkerClient } from '../workers/simulation-client.ts'
import { PlaybackAdvancer } from './advancer.ts'
import { isPageHidden, onAnimationFrame, requestRedraw } from './frame-loop.ts'
import type { PlaybackMoment } from './moment.ts'
import type { Destination, PlayerMode } from './player-mode.ts'
import { Playhead } from './playhead.ts'
import type { RunRecordsCache } from './record-cache.ts'
import { reportErrorOnce } from './report-error.ts'
import { type PlayToOptions, SharedClockFollower, type SharedPlaybackClock } from './shared-clock.ts'
import { isAtUsersAppend, parseStageName } from './stage-names.ts'
import { findSelectedServer, type RestKind, type RunState } from './state.ts'
import { ViewingClock, type ViewingTime } from './viewing-clock.ts'

/**
 * A callback that draws one animation frame. It can return `'done'` to unsubscribe. While playback is paused, it
 * runs only after `requestRedraw`.
 * @param now The displayed time in µs, which may be fractional.
 * @param elapsedMs The real time since the previous animation frame.
 */
export type PlaybackTickListener = (now: number, frame: Frame, elapsedMs: number) => unknown

/** The parts of a `Run` that its player uses. */
interface PlayerHost {
  /** Whether the run is a trace that another Raft implementation recorded. */
  readonly isTrace: boolean
  /** Whether the servers run a learner's program. */
  readonly hasProgram: boolean
  afterQueuedActions(action: () => void): void
  frameAt(position: RunPosition, window: LogWindow, isCancelled: () => boolean): Promise<Frame | null>
}

/** The least real time in which stepping plays a round of heartbeats. Auto speed rushes through them. */
const MIN_HEARTBEAT_ROUND_MS = 2500
/**
 * A step that is still playing after `hurriesAfterMs`, as amid endless retries, fast-forwards to its last transition.
 * It covers most of what is left in each `skipMs`, so even an hour adds only about two seconds.
 */
const LONG_STEP = { hurriesAfterMs: 2500, skipMs: 200 } as const
const WATCHDOG_INTERVAL_MS = 500

/**
 * Decides where a run's playback is heading and where it pauses, and drives the run's animations. It is always in one
 * `PlayerMode`. Its `PlaybackAdvancer` works out how far each animation frame gets, and its `Playhead` displays that
 * position.
 */
export class Player {
  private mode: PlayerMode = { kind: 'ordinary' }
  /** The player of a second run that is shown beside this one for comparison. It follows this player's clock. */
  private companion: Player | null = null
  private readonly playhead: Playhead
  private readonly advancer: PlaybackAdvancer
  private readonly clock: ViewingClock
  private readonly state: StoreApi<RunState>
  private readonly run: PlayerHost
  /** Whether a lesson sets the pace at present. It shows whole events, unless its step stops at a stage. */
  isPacedByLesson = (): boolean => false
  /** The server that stepping follows wherever there is a choice. */
  private followedServer: number | null = null
  private stopLoop: (() => void) | null = null
  private readonly listeners = new Set<PlaybackTickListener>()

  constructor(state: StoreApi<RunState>, records: RunRecordsCache, run: PlayerHost) {
    this.run = run
    this.clock = new ViewingClock(state, records, () => this.chooseTelling())
    this.state = state
    this.playhead = new Playhead({
      state,
      records,
      clock: this.clock,
      playback: {
        isFollowing: () => this.isFollowing(),
        canPlayPastEnd: () => this.canPlayPastEnd(),
        stopsAtBreakpointsAndViolations: () => this.mode.kind === 'ordinary',
        pauseAfterTransition: (frame) => this.pauseAfterTransition(frame),
        onLoad: (frame) => this.pauseBetweenAppendAndSend(frame),
      },
    })
    this.advancer = new PlaybackAdvancer({ state, records, clock: this.clock, playhead: this.playhead })
    state.subscribe((current, before) => this.onStateChange(current, before))
  }

  private onStateChange({ playing, isFrozen }: RunState, before: RunState): void {
    const hasPaused = before.playing && !playing
    const hasResumed = !before.playing && playing
    if (hasPaused || (isFrozen && !this.isFollowing())) this.playhead.cancelPlaybackRequest()
    // Playing makes `ruleStop` obsolete.
    if (playing && this.state.getState().ruleStop !== null) this.state.setState({ ruleStop: null })
    // `state.stepping` stays set while paused at a rest, but the mode is `stepping` only on the way there.
    const isHeadingForRest = this.mode.kind === 'stepping'
    const hasInterruptedStepping = hasPaused && isHeadingForRest
    const hasStartedOtherPlayback =
      hasResumed && !isHeadingForRest && this.getDestination()?.stage === undefined
    if (hasInterruptedStepping || hasStartedOtherPlayback) this.stopStepping()
    requestRedraw()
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

  /** Sets the worker to fetch frames from. `epoch` is the scenario's revision number. */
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

  /** Undoes `start`, and abandons any `playTo` or stepping. */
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
    this.advancer.compared = companion.advancer
    return () => {
      this.companion = null
      this.advancer.compared = null
    }
  }

  /** Whether playback may continue past the end of this run. See `playUntilEndOf`. */
  canPlayPastEnd(): boolean {
    return this.companion !== null && this.companion.state.getState().frame?.end == null
  }

  /**
   * The schedule of Auto speed, as far as the run has been simulated. The seek bar and videos use it. Do not
   * store a schedule, because an edit replaces it.
   */
  get schedule(): PlaybackSchedule {
    return this.clock.getSchedule(this.getTelling('main'))
  }

  /** The schedule that the picture and the caption use now. It differs from `schedule` while stepping, for example. */
  get currentSchedule(): PlaybackSchedule {
    return this.clock.schedule
  }

  /** Returns the schedule for stepping, and makes it show the stages of the selected server from now on. */
  getSteppingSchedule(): PlaybackSchedule {
    this.followedServer = findSelectedServer(this.state.getState())
    return this.detailSchedule
  }

  private get detailSchedule(): PlaybackSchedule {
    return this.clock.getSchedule(this.getTelling('detail'))
  }

  private getTelling(level: Level): Telling {
    // The order of the rules is unknown in a trace or a learner's program. Compared runs share only the time, so they
    // would differ if one of them stopped inside an event.
    const isIndivisible =
      this.run.isTrace || this.run.hasProgram || this.companion !== null || this.isFollowing()
    return {
      level,
      unit: isIndivisible ? 'event' : 'stage',
      selected: level === 'detail' ? this.followedServer : null,
    }
  }

  /** Decides how the run is told at present. */
  private chooseTelling(): Telling {
    const { stepping, playing, frame } = this.state.getState()
    if (stepping !== null) return this.getTelling('detail')
    // A seek to an event, as when the user moves by single events, shows that event whole.
    const isPausedAtEvent = !playing && this.clock.displayed === null && this.now === frame?.lastEventAt
    if (isPausedAtEvent || this.isPacedByLesson()) return { ...AUTO_TELLING, unit: 'event' }
    return this.getTelling(this.getDestination()?.level ?? 'main')
  }

  /** Returns the displayed viewing time in milliseconds, by default in the schedule of Auto speed. */
  getViewingTime(schedule = this.schedule): number {
    const { frame } = this.state.getState()
    return frame === null ? 0 : this.clock.getTime(frame, this.now, schedule)
  }

  /** Skips to the end of the displayed event's transition. Call it when pausing to show a result. */
  finishTransition(): void {
    this.clock.displayed = null
    requestRedraw()
  }

  /**
   * Seeks to `position`, with its transition finished. Resolves when it, or a later seek's target, is displayed.
   * @param stage Pauses at this stage, if it occurs at the position: a `StepStage`, or a name from `nameShownStage`.
   */
  seek(position: RunPosition, stage?: string): Promise<void> {
    if (stage === undefined) return this.queueSeek(() => this.requestPosition(position))
    return new Promise((resolve) =>
      this.run.afterQueuedActions(() => resolve(this.pauseAtStage(position, stage))),
    )
  }

  private pauseAtStage(position: RunPosition, name: string): Promise<void> {
    const { stage, level } = parseStageName(name)
    this.dropPlayTo()
    this.state.setState({ playing: false })
    return this.playhead.requestVia(position, (frame) => {
      const reached = { at: frame.time, eventCount: frame.eventCount }
      const rest = this.followStage(frame, reached, name)
      if (rest !== null && level === 'main') {
        this.state.setState({ stepping: null })
        const { schedule } = this
        return void this.requestPosition(toSeekPosition(rest), { schedule, ms: schedule.viewingTimeOf(rest) })
      }
      const kind = stage === 'stuck' || stage === 'heartbeats' ? stage : 'beat'
      // Playback may have started in the meantime, and then continues from the stage.
      if (!this.state.getState().playing) this.state.setState({ stepping: rest && kind })
      void (rest === null || rest === reached ? this.requestPosition(position) : this.requestRest(rest))
    })
  }

  /** Returns the rest of a stage at a position that has been simulated, or `null` if the stage does not occur there. */
  findStageRest(position: PlaybackPosition, name: string): PlaybackPosition | null {
    const { stage, level } = parseStageName(name)
    return findStageRest(this.clock.getSchedule(this.getTelling(level)), position, stage)
  }

  /** Like `findStageRest`, but makes stepping follow a server that has the stage, the named or selected one if possible. */
  private followStage(
    { servers }: Frame,
    position: PlaybackPosition,
    stage: string,
  ): PlaybackPosition | null {
    const { followed = findSelectedServer(this.state.getState()) } = parseStageName(stage)
    for (const server of new Set([followed, null, ...servers.map(({ id }) => id)])) {
      this.followedServer = server
      const rest = this.findStageRest(position, stage)
      if (rest !== null) return rest
    }
    return null
  }

  /** Takes over the displayed time of another player, whose frame and records this run has copied. */
  copyTimeFrom({ now, clock, followedServer }: Player): void {
    this.now = now
    this.clock.displayed = clock.displayed
    this.followedServer = followedServer
  }

  /** Like `seek`, but to a viewing time in milliseconds. It can stop in the middle of a transition. */
  seekToViewingTime(viewingMs: number, telling = this.getTelling('main')): Promise<void> {
    return this.queueSeek(() => {
      const ms = Math.max(0, viewingMs)
      const schedule = this.clock.getSchedule(telling)
      return this.requestPosition(toSeekPosition(schedule.positionAt(ms)), { schedule, ms })
    })
  }

  /** Runs a seek after the user's earlier edits, and abandons any `playTo` or stepping. */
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
  seekAfterLoad(position: RunPosition, stage?: string): Promise<void> {
    this.dropDestination()
    const loaded = this.playhead.requestAfterLoad(position)
    return stage === undefined ? loaded : this.pauseAtStage(position, stage)
  }

  /**
   * Plays forward, past any breakpoints and violations, and pauses at `position` once its transition has run.
   * Resolves on arrival, or when a seek or an edit interrupts it. With `options.playsOn`, it keeps playing on arrival.
   */
  playTo(position: RunPosition, options: PlayToOptions = {}): Promise<void> {
    if (this.mode.kind === 'following') return this.mode.follower.clock.playTo(position, options)
    const { playsOn = false, stage, level } = options
    const isStepping = stage !== undefined && level !== 'main'
    // Leaving a stage for the next must not show the whole event in between.
    if (!isStepping) this.stopStepping()
    this.dropPlayTo()
    return new Promise((resolve) => {
      const destination = { position, stage, level, playsOn, resolve }
      this.mode = { kind: 'planning', destination }
      this.state.setState({ playing: true, stepping: isStepping ? 'beat' : null })
      void this.planApproach(destination, options)
    })
  }

  /**
   * Plays to the rest at `end`, and pauses there. The run must have been simulated that far. A pause, a seek
   * or an edit before then ends the stepping, and leaves the run paused.
   */
  playToRest(kind: RestKind, end: PlaybackPosition): void {
    this.dropPlayTo()
    const schedule = this.detailSchedule
    const durationMs = schedule.viewingTimeOf(end) - this.getViewingTime(schedule)
    const rate = kind === 'heartbeats' ? Math.min(1, durationMs / MIN_HEARTBEAT_ROUND_MS) : 1
    this.mode = { kind: 'stepping', end, rate, playedMs: 0 }
    this.state.setState({ playing: true, stepping: kind })
  }

  /** Pauses at a rest without playing up to it. Resolves when the rest is displayed. */
  jumpToRest(kind: RestKind, rest: PlaybackPosition): Promise<void> {
    return new Promise((resolve) => this.run.afterQueuedActions(() => resolve(this.pauseAtRest(kind, rest))))
  }

  private pauseAtRest(kind: RestKind, rest: PlaybackPosition): Promise<void> {
    this.dropPlayTo()
    if (this.mode.kind === 'stepping') this.mode = { kind: 'ordinary' }
    this.companion?.finishTransition()
    this.state.setState({ playing: false, stepping: kind })
    return this.requestRest(rest)
  }

  private requestRest(rest: PlaybackPosition): Promise<void> {
    // A seek shows a whole event. To stop at a stage inside it, or some time after it, pass the viewing time too.
    // That works only where the schedule pauses. Elsewhere, the viewing time could stand for another event.
    const schedule = this.currentSchedule
    const ms = schedule.viewingTimeOf(rest)
    const doesSchedulePauseThere =
      rest.eventCount !== undefined && schedule.positionAt(ms).eventCount === rest.eventCount
    return this.requestPosition(toSeekPosition(rest), doesSchedulePauseThere ? { schedule, ms } : undefined)
  }

  /**
   * If the user has just given a leader a command while paused, shows only the first stage of that event. The
   * user can then act after the leader has appended the entry, and before it sends it.
   */
  private pauseBetweenAppendAndSend(frame: Frame): void {
    const { lastEventAt, eventCount } = frame
    if (!isAtUsersAppend(frame, this.now) || this.state.getState().playing) return
    if (this.isFollowing() || this.isPacedByLesson()) return
    const schedule = this.getSteppingSchedule()
    this.clock.displayed = {
      schedule,
      ms: schedule.viewingTimeOf({ at: lastEventAt, eventCount, stage: 'append' }),
    }
    this.state.setState({ stepping: 'beat' })
    this.playhead.publishStage()
  }

  /** Leaves stepping. If playback was still heading for a rest, it pauses where it is. */
  private stopStepping(): void {
    if (this.isFollowing() || this.state.getState().stepping === null) return
    const wasHeadingForRest = this.mode.kind === 'stepping'
    if (wasHeadingForRest) this.mode = { kind: 'ordinary' }
    this.state.setState({ stepping: null, ...(wasHeadingForRest && { playing: false }) })
  }

  /**
   * Simulates the run up to a destination, and then starts to approach it, fast enough to arrive within
   * `maxMs`. If even `maxSpeedup` is too slow for that, it skips the beginning. With `hurriesWhenQuiet`, it also
   * fast-forwards wherever nothing important happens.
   */
  private async planApproach(destination: Destination, options: PlayToOptions): Promise<void> {
    const { maxMs = Infinity, maxSpeedup = Infinity, hurriesWhenQuiet = false } = options
    const { position, stage } = destination
    const isDropped = () => this.getDestination() !== destination
    await this.settled()
    const frame = await this.run.frameAt(position, this.playhead.window, isDropped)
    if (isDropped()) return
    if (frame === null) return this.jumpToDestination()
    const afterEvent = {
      at: position.kind === 'time' ? position.at : frame.lastEventAt,
      eventCount: frame.eventCount,
    }
    const end = (stage && this.followStage(frame, afterEvent, stage)) || afterEvent
    const endMs = this.currentSchedule.viewingTimeOf(end)
    const maxDistanceMs = maxMs * maxSpeedup
    if (endMs - this.advancer.currentMs > maxDistanceMs) {
      // Skip ahead, but leave at least half of `maxMs` to play.
      await this.playhead.requestPosition(this.findLateStart(endMs - maxDistanceMs, endMs - maxMs / 2))
      if (isDropped()) return
    }
    const speedup = Math.max(1, (endMs - this.advancer.currentMs) / maxMs)
    this.mode = { kind: 'approaching', destination, end, speedup, hurriesWhenQuiet }
  }

  /**
   * Returns a position between two viewing times to start playing from: just before the first intervention there, or
   * else at `earliestMs`.
   */
  private findLateStart(earliestMs: number, latestMs: number): RunPosition {
    const earliest = this.currentSchedule.positionAt(earliestMs)
    const latest = this.currentSchedule.positionAt(latestMs)
    const { script } = this.state.getState().scenario
    const intervention = script.find(({ at }) => at > earliest.at && at <= latest.at)
    if (intervention === undefined) return toSeekPosition(earliest)
    return toRunPosition(beforeEventsAt(intervention.at))
  }

  /** Makes a frame the destination, so that playback pauses once the transition into it has run. */
  private pauseAfterTransition({ lastEventAt, eventCount }: Frame): void {
    const position = { kind: 'events', eventCount } as const
    const destination = { position, playsOn: false, resolve: () => undefined }
    this.mode = { kind: 'approaching', destination, end: { at: lastEventAt, eventCount }, speedup: 1 }
  }

  /** Whether a `playTo` is under way, even if it is paused. */
  hasDestination(): boolean {
    return this.getDestination() !== null
  }

  private getDestination(): Destination | null {
    return 'destination' in this.mode ? this.mode.destination : null
  }

  /**
   * Finishes any `playTo` or stepping at once, by pausing at its destination. A `playTo` with `playsOn`
   * instead continues as ordinary playback from the displayed position.
   */
  jumpToDestination(): void {
    const { stepping } = this.state.getState()
    if (this.mode.kind === 'stepping' && stepping !== null)
      return void this.pauseAtRest(stepping, this.mode.end)
    const destination = this.getDestination()
    if (destination === null) return
    if (destination.playsOn) return this.dropDestination()
    this.mode = { kind: 'ordinary' }
    this.state.setState({ playing: false })
    this.companion?.finishTransition()
    const { position, stage, resolve } = destination
    const arrival =
      stage === undefined ? this.playhead.requestPosition(position) : this.pauseAtStage(position, stage)
    void arrival.then(resolve)
  }

  /** Abandons any `playTo` or stepping, without moving. */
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
    this.advancer.pointedMessage = message
  }

  /** Handles one animation frame: advances playback, and then calls the listeners that draw it. */
  private tick(elapsedMs: number): void {
    const { playing, isFrozen, frame } = this.state.getState()
    if (frame === null) return
    if (this.mode.kind === 'following') this.syncToClock(frame, this.mode.follower)
    else if (playing && !isFrozen) {
      requestRedraw()
      if (this.playhead.isSettledAt(frame)) this.advance(frame, elapsedMs)
    }
    this.playhead.publishStage()
    for (const listener of this.listeners)
      this.draw(listener, this.state.getState().frame ?? frame, elapsedMs)
  }

  private advance(frame: Frame, elapsedMs: number): void {
    const { mode, advancer } = this
    if (mode.kind === 'ordinary') {
      if (this.hasFinished(frame)) this.state.setState({ playing: false })
      else advancer.advance(frame, elapsedMs)
    } else if (mode.kind === 'approaching') {
      const advanceMs = advancer.measureApproachAdvance(mode, elapsedMs)
      this.approach(frame, advanceMs, advancer.measureTimeUntil(mode.end))
    } else if (mode.kind === 'stepping') {
      mode.playedMs += elapsedMs * this.state.getState().autoRate
      const remainingMs = advancer.measureTimeUntilBothReach(mode.end)
      const excessMs = mode.playedMs > LONG_STEP.hurriesAfterMs ? remainingMs - TRANSITION_MS : 0
      const hurriedMs = (excessMs * elapsedMs) / LONG_STEP.skipMs
      const usualMs = advancer.measureSteppingAdvance(elapsedMs * mode.rate)
      this.approach(frame, Math.max(usualMs, hurriedMs), remainingMs)
    }
  }

  /** Advances toward a destination that is `remainingMs` of viewing time away, or arrives there. */
  private approach(frame: Frame, advanceMs: number, remainingMs: number): void {
    // `advanceMs` is real time. Convert it to viewing time for the comparison, as the advancer does for itself.
    const { autoRate } = this.state.getState()
    const isArriving = remainingMs <= advanceMs * autoRate
    if (isArriving || this.hasFinished(frame)) this.jumpToDestination()
    else this.advancer.advance(frame, advanceMs)
  }

  /** Whether the run has ended and its last transition has been shown. */
  private hasFinished(frame: Frame): boolean {
    if (frame.end === null || this.canPlayPastEnd()) return false
    const { transition, position } = this.clock.getMoment(frame, this.now)
    return transition === 1 && position.stage === undefined
  }

  /** Shows the time of the external clock, and requests another frame if the displayed one does not cover it. */
  private syncToClock(frame: Frame, follower: SharedClockFollower): void {
    const { playhead } = this
    const position = this.clock.getPosition()
    // This run may be done with an event while the other still waits before one of the same instant.
    const isAhead =
      position !== null &&
      position.at >= frame.lastEventAt &&
      follower.clock.getTime().now <= frame.lastEventAt
    const update = follower.sync(
      playhead.isSettledAt(frame) ? frame : null,
      playhead.epoch,
      position?.eventCount ?? (isAhead ? frame.eventCount : undefined),
    )
    if (update === null) return
    if ('now' in update) this.now = update.now
    else void playhead.requestPosition(update.position)
  }
}
