// The shell around a run's `PlayerState`. It feeds commands, animation frames and the worker's frames to the pure
// functions in `../playback`, fetches what the new state asks for, and publishes what it shows in the run's store.

import type { StoreApi } from 'zustand/vanilla'
import { compareCursors } from '#analysis/story/cursor.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { type RunPosition, type StoredPosition, toRunPosition } from '#core/simulation/history/position.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import type { Frame, LogWindow } from '../../protocol/protocol.ts'
import { advance, isLagging, keepUp } from '../playback/advance.ts'
import * as commands from '../playback/commands.ts'
import {
  completeInstant,
  findFollowerPosition,
  findLeaderPosition,
  isPausedAndSettled,
} from '../playback/following.ts'
import type { PlaybackMoment } from '../playback/moment.ts'
import {
  canPlayPastEnd,
  type Destination,
  type FrameRequest,
  getRoute,
  INITIAL_PLAYER_STATE,
  isJump,
  isPlaying,
  type PlaybackContext,
  type PlayerState,
  type Route,
  type Target,
} from '../playback/player-state.ts'
import { receive, stopsAtFindings } from '../playback/receive.ts'
import type { RunRecordsCache } from '../playback/record-cache.ts'
import { resolve, resolveStage, toBookmark } from '../playback/resolve.ts'
import {
  finishTransition,
  getShownTime,
  replaceFrame,
  showCopy,
  showNothing,
  showPause,
} from '../playback/show.ts'
import { getFramePosition } from '../schedule/frame-position.ts'
import type { PlaybackSchedule } from '../schedule/schedule.ts'
import { AUTO_TELLING, getSteppingTelling, type Telling } from '../schedule/telling.ts'
import type { SimulationWorkerClient } from '../workers/simulation-client.ts'
import { AnimationListeners, type PlaybackTickListener } from './animation-listeners.ts'
import type { RunCapabilities } from './capabilities.ts'
import { FrameFetcher, type FrameOrder } from './frame-fetcher.ts'
import { isPageHidden, onAnimationFrame, prefersReducedMotion, requestRedraw } from './frame-loop.ts'
import { ScheduleCache } from './schedule-cache.ts'
import { findSelectedServer, listPlaybackChanges, type RunState } from './state.ts'

/** The parts of a `Run` that its player uses. */
interface PlayerHost {
  readonly records: RunRecordsCache
  readonly capabilities: RunCapabilities
  hasQueuedActions(): boolean
  afterQueuedActions(action: () => void): void
}

const WATCHDOG_INTERVAL_MS = 500

/** Plays a run. Other code can read what it shows and whether that moves, but can change them only with its commands. */
export class Player {
  /** Replaced, never mutated. Except in `follow`, `apply` does that, and keeps the store, the worker and a follower in step. */
  private state = INITIAL_PLAYER_STATE
  /** The revision number of the scenario, which `load` sets. Frames of any other revision are ignored. */
  private epoch = 0
  /** Whether a lesson's text explains the run at a time (µs). `paceByLesson` sets it. */
  private isPacedByLesson: PlaybackContext['isPacedByLesson'] = () => false
  /** The moving message under the pointer, if any. `slowDownFor` sets it. */
  private pointedMessage: InFlightMessage | null = null
  /** Whether a click waits for something to happen in the run, such as an election. `setClickWaiting` sets it. */
  private isClickWaiting = false
  /** The player of the other run. `follow` sets it in both players, and the end of the comparison clears the leader's. */
  private compared: Player | null = null
  /** The range of log entries that frames are to include. It stays the same object until the range changes. */
  private logWindow: LogWindow = { first: 'head', columns: 10 }
  /** The `logWindow` that the shown frame was fetched with. If the two differ, that frame is fetched again. */
  private shownLogWindow = this.logWindow
  /** The pending promises of `waitUntil`. After each change of the state, those that are done are resolved and removed. */
  private waiters: { isDone(): boolean; resolve(): void }[] = []
  /** Ends the animation frames and the watchdog. It is set from `start` until `stop`. */
  private stopLoop: (() => void) | null = null
  private readonly listeners = new AnimationListeners(() => this.state.shown)
  private readonly fetcher: FrameFetcher
  private readonly schedules: ScheduleCache
  private readonly store: StoreApi<RunState>
  private readonly run: PlayerHost

  constructor(store: StoreApi<RunState>, run: PlayerHost) {
    const { records } = run
    this.store = store
    this.run = run
    this.schedules = new ScheduleCache(records)
    this.fetcher = new FrameFetcher({
      records,
      getOrder: () => this.getOrder(),
      onFailure: () => this.resolveWaiters(),
    })
    store.subscribe(requestRedraw)
  }

  // Commands. A follower passes them on to its leader.

  play(): void {
    this.leader.apply(commands.play)
  }

  pause(): void {
    const { leader } = this
    if (leader.state.intent.kind === 'paused') return
    leader.apply((state, context) => showPause(commands.pause(state, context), context))
  }

  /** Jumps to a target, after the user's earlier edits. Resolves when it, or a later seek's target, is shown. */
  seek(target: Target): Promise<void> {
    if (this.isFollowing()) return this.leader.seek(findLeaderPosition(target, this.context))
    return new Promise((done) =>
      this.run.afterQueuedActions(() => {
        this.apply((state) => commands.seek(state, target))
        done(this.settled())
      }),
    )
  }

  /** Plays to a rest and pauses there. `findAdjacentRest` finds one. */
  stepTo(destination: Destination): void {
    this.leader.apply((state, context) => commands.stepTo(state, destination, context))
  }

  /** Plays to a place and pauses there. Resolves on arrival, or when a seek or an edit calls that off. */
  playTo(to: Route['to'], options: Omit<Route, 'to'> = {}): Promise<void> {
    if (this.isFollowing()) return this.leader.playTo(findLeaderPosition(to, this.context), options)
    const route = { ...options, to }
    this.apply((state) => commands.playTo(state, route))
    return this.waitUntil(() => getRoute(this.state) !== route)
  }

  /** Finishes any `stepTo` or `playTo` at once. */
  skipToDestination(): void {
    this.leader.apply(commands.skipToDestination)
  }

  /** Shows the rest of the last event at once. Call it when pausing to show a result. */
  finishTransition(): void {
    this.apply(finishTransition)
  }

  /** Gives up a long seek, and stays where it has got to. */
  cancelSeek(): void {
    this.leader.apply(commands.cancelSeek)
  }

  /** Sets the place that playing and stepping do not pass, or lifts it with `null`. See `Limit`. */
  setLimit(bookmark: Bookmark | null, { hurries = false } = {}): void {
    this.leader.apply((state) => commands.setLimit(state, bookmark, hurries))
  }

  /** Makes this run keep up with another, to compare the two. Returns a function that ends that. */
  follow(leader: Player): () => void {
    this.compared = leader
    leader.compared = this
    this.state = commands.follow(this.state)
    // Compared runs show only whole events, and a limit of one run means nothing in the other.
    leader.apply((state, context) => finishTransition(commands.setLimit(state, null), context))
    return () => {
      leader.compared = null
    }
  }

  /** Shows what another player shows. `frame` is that player's frame, or a fresher copy of it. */
  showCopyOf(other: Player, frame: Frame): void {
    this.apply((state, context) => showCopy(state, other.state.shown, frame, context))
  }

  /** Sets the range of log entries that frames include. */
  setLogWindow(window: LogWindow): void {
    const { first, columns } = this.logWindow
    if (window.first !== first || window.columns !== columns) this.logWindow = window
    this.fetcher.fetchIfNeeded()
  }

  /** Shows whole events instead of stages at the times (µs) that pass a test, because a lesson's text explains those. */
  paceByLesson(isPaced: (at: number) => boolean): void {
    this.isPacedByLesson = isPaced
  }

  /** Slows down for the message that the user points at, so that it can be clicked. `null` ends that. */
  slowDownFor(message: InFlightMessage | null): void {
    this.pointedMessage = message
  }

  /** While a click of the user's waits for something to happen in the run, tells only the outline and plays on after `playTo`. */
  setClickWaiting(isWaiting: boolean): void {
    this.isClickWaiting = isWaiting
  }

  // Queries.

  /** Returns what is shown, or `null` before the first frame. */
  getMoment(): PlaybackMoment | null {
    return this.state.shown
  }

  /** The displayed time in µs. It advances continuously between events. */
  get now(): number {
    return this.state.shown?.now ?? 0
  }

  /** Returns the displayed position, with its last event complete. `frame` is the displayed frame. */
  currentPosition(frame: Frame): StoredPosition {
    return getFramePosition(frame, this.now)
  }

  /** Returns the bookmark that shows the same position and caption again, or `null` before the first frame. */
  getBookmark(): Bookmark | null {
    const { shown } = this.state
    return shown && toBookmark(shown, this.context)
  }

  /** Returns a negative number if what is shown comes before a bookmark, 0 if it is there, and else a positive one. */
  compareTo(bookmark: Bookmark): number {
    const { shown } = this.state
    // Before the first frame, every bookmark is still ahead.
    if (shown === null) return -1
    return compareCursors(shown.position, resolve(bookmark, shown.wholeFrame, this.context).cursor)
  }

  /** Whether a bookmark has a stage that occurs at its position. The run must have been simulated that far. */
  hasStage(bookmark: Bookmark): boolean {
    const { shown } = this.state
    return shown !== null && resolveStage(bookmark, shown.wholeFrame, this.context) !== null
  }

  /** The schedule of Auto speed, as far as the run has been simulated. Do not keep it, because an edit replaces it. */
  get schedule(): PlaybackSchedule {
    return this.getSchedule(AUTO_TELLING)
  }

  /** Like `schedule`, but for stepping and replays, which follow the selected server. */
  get steppingSchedule(): PlaybackSchedule {
    return this.getSchedule(getSteppingTelling(findSelectedServer(this.store.getState())))
  }

  /** Returns the displayed viewing time in milliseconds, by default in the schedule of Auto speed. */
  getViewingTime(schedule = this.schedule): number {
    const { shown } = this.state
    return shown === null ? 0 : getShownTime(shown, schedule).viewingMs
  }

  /** The position that playback is jumping to, if any. */
  get seekTarget(): RunPosition | null {
    const { request } = this.state
    return isJump(request) ? commands.createRequest('seek', request.target).position : null
  }

  /** Whether a jump is under way. A follower's do not count, because it only ever catches up with its leader. */
  isSeeking(): boolean {
    return isJump(this.state.request) && !this.isFollowing()
  }

  /** Whether edits have held up a constant speed for so long that the next must wait for time to move on. */
  isLagging(): boolean {
    return isLagging(this.state, this.context)
  }

  /** Whether this run follows another. Its frame then lags behind a seek that has resolved. */
  isFollowing(): boolean {
    return this.state.intent.kind === 'following'
  }

  /** The player that follows this one, if any. */
  get follower(): Player | null {
    return this.isFollowing() ? null : this.compared
  }

  /** Whether playback may continue past the end of this run, because it is compared with one that goes on. */
  canPlayPastEnd(): boolean {
    return canPlayPastEnd(this.context)
  }

  /** Resolves when the player waits for no frame. */
  settled(): Promise<void> {
    return this.waitUntil(() => this.state.request === null)
  }

  // Animation frames.

  /** Subscribes to animation frames, and starts the timer that detects an unresponsive worker. */
  start(): void {
    this.stopLoop?.()
    const unsubscribe = onAnimationFrame((elapsedMs) => this.tick(elapsedMs))
    // Counting intervals instead of reading a clock leaves out the time in which the machine was asleep.
    const watchdog = setInterval(() => {
      if (!isPageHidden()) this.fetcher.client?.advanceWatchdog(WATCHDOG_INTERVAL_MS)
    }, WATCHDOG_INTERVAL_MS)
    this.stopLoop = () => {
      unsubscribe()
      clearInterval(watchdog)
    }
  }

  /** Undoes `start`, and forgets where playback was heading. */
  stop(): void {
    this.stopLoop?.()
    this.stopLoop = null
    this.apply(commands.stopHeading)
  }

  /** Calls a listener now, and on every animation frame. Returns a function that unsubscribes. */
  onTick(listener: PlaybackTickListener): () => void {
    return this.listeners.add(listener)
  }

  /** Handles one animation frame, `elapsedMs` of real time after the last: advances playback, and then draws it. */
  tick(elapsedMs: number): void {
    const { context } = this
    const advanced = advance(this.state, elapsedMs, context)
    this.apply(() => advanced.state)
    this.follower?.apply((state, ownContext) => keepUp(state, advanced, ownContext))
    const isMoving = isPlaying(this.state, context) && !context.isFrozen
    if (isMoving || this.state.intent.kind === 'finishing') requestRedraw()
    this.listeners.callAll(elapsedMs)
  }

  // The worker. Only `Run` calls these.

  /**
   * Jumps to where a scenario opens.
   * @param scenario The worker that has been sent the scenario, if any yet, and the scenario's revision number.
   */
  load(
    target: Bookmark | RunPosition,
    purpose: 'load' | 'edit',
    scenario: { client: SimulationWorkerClient | null; epoch: number; script: readonly ScriptItem[] },
  ): Promise<void> {
    this.fetcher.client = scenario.client
    this.epoch = scenario.epoch
    const leaderPosition = this.isFollowing() ? findFollowerPosition(this.context, scenario.script) : null
    this.apply((state) => commands.load(state, leaderPosition ?? target, purpose))
    return this.settled()
  }

  /** Pauses, and shows nothing until the next `load`. */
  clear(): void {
    this.pause()
    this.apply(showNothing)
  }

  /** Returns the frame to fetch next: the requested one, or else the shown one with another range of log entries. */
  private getOrder(): FrameOrder | null {
    const { request, intent } = this.state
    // The frame of an edit waits until the shown event has been told to its end.
    if (intent.kind === 'finishing') return null
    return request === null ? this.getLogWindowOrder() : this.getRequestOrder(request)
  }

  private getLogWindowOrder(): FrameOrder | null {
    const { logWindow: window } = this
    const { shown } = this.state
    if (shown === null || window === this.shownLogWindow) return null
    return {
      position: toRunPosition(getFramePosition(shown.wholeFrame, shown.now)),
      window,
      isPlayback: this.store.getState().playing,
      onFrame: (frame) => this.applyFrame(frame, window, (state) => replaceFrame(state, frame)),
    }
  }

  private getRequestOrder(request: FrameRequest): FrameOrder {
    const { logWindow: window } = this
    const { breakpoints: rules, playing } = this.store.getState()
    const watchesRules = request.purpose === 'playback' && rules.length > 0 && stopsAtFindings(this.state)
    return {
      position: request.position,
      window,
      breakpoints: watchesRules ? { rules, from: this.state.shown?.frame.eventCount ?? 0 } : undefined,
      isLookingAhead: request.purpose === 'lookup',
      isPlayback: playing && !isJump(request),
      onFrame: (frame) =>
        this.applyFrame(frame, window, (state, context) => receive(state, frame, request, context)),
    }
  }

  // Changing the state.

  /** Applies the update for a frame that was fetched with `window`, and remembers that window if the frame is then shown. */
  private applyFrame(frame: Frame, window: LogWindow, update: StateUpdate): void {
    this.apply((state, context) => {
      const next = update(state, context)
      if (next.shown?.wholeFrame === frame) this.shownLogWindow = window
      return next
    })
  }

  /** Updates the state, and carries out what follows from that. The store's subscribers may give further commands. */
  private apply(update: StateUpdate): void {
    const { state: before, follower } = this
    this.state = update(before, this.context)
    // When compared runs pause, both show all the events of that instant.
    const hasLeaderPaused = follower !== null && isPausedAndSettled(this.state) && !isPausedAndSettled(before)
    if (hasLeaderPaused) this.state = completeInstant(this.state)
    if (hasLeaderPaused || hasJumped(before, this.state)) follower?.alignWithLeader()
    if (this.state !== before) requestRedraw()
    this.publish(before)
    follower?.publish(follower.state)
    this.fetcher.fetchIfNeeded()
    this.resolveWaiters()
  }

  private alignWithLeader(): void {
    const position = findFollowerPosition(this.context)
    if (position !== null) this.apply((state) => commands.seek(state, position))
  }

  private publish(before: PlayerState): void {
    const changes = listPlaybackChanges(this.store.getState(), before, this.state, this.context)
    if (changes !== null) this.store.setState(changes)
  }

  /** Resolves once a condition holds, or the worker has failed or was stopped. */
  private waitUntil(isDone: () => boolean): Promise<void> {
    return new Promise((resolve) => {
      this.waiters.push({ isDone, resolve })
      this.resolveWaiters()
    })
  }

  private resolveWaiters(): void {
    const isOver = this.store.getState().status.kind === 'failed' || this.fetcher.client?.isStopped() === true
    const done = this.waiters.filter((waiter) => isOver || waiter.isDone())
    this.waiters = this.waiters.filter((waiter) => !done.includes(waiter))
    for (const waiter of done) waiter.resolve()
  }

  /** The player that takes this one's commands: the one that it follows, or else itself. */
  private get leader(): Player {
    return this.isFollowing() && this.compared !== null ? this.compared : this
  }

  private get context(): PlaybackContext {
    const { run, compared } = this
    const stored = this.store.getState()
    return {
      records: run.records,
      getSchedule: (telling) => this.getSchedule(telling),
      epoch: this.epoch,
      script: stored.scenario.script,
      selectedServer: findSelectedServer(stored),
      autoRate: stored.autoRate,
      constantRate: stored.constantRate,
      isFrozen: stored.isFrozen || !!compared?.store.getState().isFrozen,
      isClickWaiting: this.isClickWaiting,
      hasFailed: stored.status.kind === 'failed',
      pointedMessage: this.pointedMessage,
      canDelayEdit: () =>
        this.stopLoop !== null && !isPageHidden() && !prefersReducedMotion() && !run.hasQueuedActions(),
      isPacedByLesson: this.isPacedByLesson,
      // Each of two compared players refers to the other, so this is built only when it is read.
      get compared() {
        return compared && { state: compared.state, context: compared.context }
      },
    }
  }

  private getSchedule(telling: Telling): PlaybackSchedule {
    // Compared runs share only the time, so they would differ if one of them stopped inside an event.
    const hasStages = this.run.capabilities.areRulesKnown && this.compared === null
    const { settings } = this.store.getState().scenario
    return this.schedules.get(hasStages ? telling : { ...telling, unit: 'event' }, settings)
  }
}

type StateUpdate = (state: PlayerState, context: PlaybackContext) => PlayerState

/** Whether an update has shown the target of a jump, or a frame on the way there. */
const hasJumped = (before: PlayerState, after: PlayerState): boolean =>
  isJump(before.request) && after.shown !== before.shown
