// Fetches frames from the simulation worker and displays them.
//
// A seek asks for a position in the run, such as "after 40 events". Playback instead asks for a viewing time, such as
// "3 s into the animation". The playback schedule turns that into a position, but it can only guess about the part of
// the run that is not simulated yet. So:
// 1. Request the frame at the guessed position.
// 2. Store the records of messages and events that come with the frame. They extend the schedule.
// 3. If the schedule now gives another position, request that one. Otherwise, display the frame.

import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import type { InnerStage } from '#analysis/episodes/stages.ts'
import type { PlaybackPosition } from '#analysis/story/position.ts'
import type { Micros } from '#core/base/ids.ts'
import { type RunPosition, type StoredPosition, toRunPosition } from '#core/simulation/history/position.ts'
import type { Frame, LogWindow } from '../../protocol/protocol.ts'
import { trackWork } from '../pending-work.ts'
import { countEventsShownAt, isFrameAt, isFramePast, toSeekPosition } from '../schedule/playback-position.ts'
import type { SimulationWorkerClient } from '../workers/simulation-client.ts'
import { requestRedraw } from './frame-loop.ts'
import type { PlaybackMoment } from './moment.ts'
import { findPlaybackStop } from './playback-stop.ts'
import type { RunRecordsCache } from './record-cache.ts'
import type { RunState } from './state.ts'
import { convertViewingTime, type ViewingClock, type ViewingTime } from './viewing-clock.ts'

/** What a playhead needs to know about the playback that moves it. */
interface PlaybackPolicy {
  /** Whether this run is the second of two compared runs, and so follows the first one's clock. */
  isFollowing(): boolean
  /** Whether time may pass beyond the end of this run, because a compared run is still playing. */
  canPlayPastEnd(): boolean
  /** True after a plain press of Play. False while playback heads for a given position or follows another run. */
  stopsAtBreakpointsAndViolations(): boolean
  /** Makes playback pause once the last event of `frame` has been animated. */
  pauseAfterTransition(frame: Frame): void
  /** Called when the frame at which an edit or a scenario opens has been displayed. */
  onLoad(frame: Frame): void
}

/** A position to display, and what asked for it: a seek, an edit or a new scenario, or ongoing playback. */
interface PositionRequest {
  readonly kind: 'seek' | 'load' | 'playback'
  readonly position: RunPosition
  /** The viewing time that `position` is the schedule's best guess for, if any. */
  readonly time?: ViewingTime | undefined
  /** See `requestVia`. */
  readonly redirect?: (frame: Frame) => void
}

/** The viewing time that a request was made for, and where the schedule puts it, given the latest records. */
interface ScheduleTarget {
  readonly time: ViewingTime
  /** The position at `time`. `transition` is the progress of the last event's animation, from 0 to 1. */
  readonly position: PlaybackPosition & { readonly transition: number }
}

interface PlayheadOptions {
  readonly state: StoreApi<RunState>
  readonly records: RunRecordsCache
  readonly clock: ViewingClock
  readonly playback: PlaybackPolicy
}

/** The displayed position of a run. At most one frame request is in flight, and a newer seek replaces an older one. */
export class Playhead {
  /** The displayed time in µs. It advances continuously between events. */
  now = 0
  /** The most recent request; `null` once it is displayed. */
  private pending: PositionRequest | null = null
  client: SimulationWorkerClient | null = null
  /** The revision number of the scenario whose frames are displayed. */
  epoch = 0
  /** Whether a fetch is in flight, or is waiting for its turn to use the worker. */
  private isFetching = false
  /** Whether the displayed frame must be fetched again, to get other log entries or missing messages and facts. */
  private needsRefresh = false
  /** The range of log entries that frames include. At first, it is the newest ten. */
  window: LogWindow = { first: 'head', columns: 10 }
  /** Whether the fetch in flight belongs to a cancelled seek, so that its frame must not be displayed. */
  private discardsResponse = false
  /**
   * The worker answers a long seek in installments, with frames that have not reached the position yet. This is the
   * latest of them, whether or not it is displayed.
   */
  private seekProgressFrame: Frame | null = null
  /** The latest result of `getMoment`, and the frame that it was built from. */
  private lastDrawn: { readonly frame: Frame; readonly moment: PlaybackMoment } | null = null
  private settleCallbacks: (() => void)[] = []
  private readonly state: StoreApi<RunState>
  private readonly records: RunRecordsCache
  private readonly clock: ViewingClock
  private readonly playback: PlaybackPolicy

  constructor({ state, records, clock, playback }: PlayheadOptions) {
    this.state = state
    this.records = records
    this.clock = clock
    this.playback = playback
  }

  /** The most recently requested position; `null` once it is displayed. */
  get seekTarget(): RunPosition | null {
    return this.pending?.position ?? null
  }

  /**
   * Connects the playhead to a worker. `epoch` is the scenario's revision number; frames of other revisions
   * are ignored.
   */
  connect(client: SimulationWorkerClient, epoch: number): void {
    // A request to a replaced worker will never complete.
    if (client !== this.client) this.isFetching = false
    this.client = client
    this.epoch = epoch
  }

  /**
   * Resolves when `position`, or a later seek's target, is displayed.
   * @param time The viewing time that `position` is the schedule's best guess for, if any.
   */
  requestPosition(position: RunPosition, time?: ViewingTime): Promise<void> {
    return this.request({ kind: 'seek', position, time })
  }

  /**
   * Starts a seek whose target depends on the records up to `position`. The frame there is not displayed, but passed
   * to `redirect`, which must request the target.
   */
  requestVia(position: RunPosition, redirect: (frame: Frame) => void): Promise<void> {
    return this.request({ kind: 'seek', position, redirect })
  }

  /** Seeks to the position that an edit or a newly loaded scenario opens at. */
  requestAfterLoad(position: RunPosition): Promise<void> {
    if (this.playback.isFollowing()) this.forgetViewingTime()
    return this.request({ kind: 'load', position })
  }

  /** Like `requestPosition`, for ongoing playback, which stops at breakpoints and violations. */
  requestForPlayback(position: RunPosition, time: ViewingTime): void {
    void this.request({ kind: 'playback', position, time })
  }

  private request(request: PositionRequest): Promise<void> {
    // Any move makes `ruleStop` obsolete.
    if (this.state.getState().ruleStop !== null) this.state.setState({ ruleStop: null })
    this.pending = request
    this.fetchIfNeeded()
    return this.settled()
  }

  /**
   * Cancels the current seek, including the request in flight, and stays at the displayed time.
   * If the displayed frame predates the last edit, it shows the seek's latest intermediate frame instead.
   */
  cancelSeek(): void {
    const frame = this.seekProgressFrame
    const isDisplayOutdated = this.state.getState().frame?.epoch !== this.epoch
    if (isDisplayOutdated && frame?.epoch === this.epoch) {
      this.now = frame.time
      this.forgetViewingTime()
      this.state.setState({ frame })
    }
    // With nothing on screen yet, even the cancelled seek's frame is worth displaying.
    const hasDisplayedFrame = this.state.getState().frame !== null
    this.discardsResponse = hasDisplayedFrame
    this.pending = null
    this.notifySettled()
    // Fetch the displayed frame again, because an intermediate frame comes without the surrounding records.
    this.needsRefresh = true
    this.fetchIfNeeded()
  }

  /** Abandons the frame that playback last requested, so that pausing stays at the displayed time. */
  cancelPlaybackRequest(): void {
    if (this.pending?.kind !== 'playback') return
    this.pending = null
    this.notifySettled()
  }

  /** Resolves when no seek is pending, or the worker has failed or was stopped. */
  settled(): Promise<void> {
    const hasFailed = this.state.getState().status.kind === 'failed'
    if (this.pending === null || hasFailed || this.client?.isStopped()) return Promise.resolve()
    return new Promise((resolve) => this.settleCallbacks.push(resolve))
  }

  /** Whether a seek is under way. Playback and following another run's clock do not count. */
  isSeeking(): boolean {
    return !this.playback.isFollowing() && this.pending !== null && this.pending.kind !== 'playback'
  }

  /** Sets the range of log entries that frames include. */
  setLogWindow(window: LogWindow): void {
    if (window.first === this.window.first && window.columns === this.window.columns) return
    this.window = window
    this.needsRefresh = true
    this.fetchIfNeeded()
  }

  /** Returns the displayed position. `frame` is the displayed frame. */
  currentPosition(frame: Frame): StoredPosition {
    const at = Math.floor(this.now) as Micros
    return { at, skip: countEventsShownAt(frame, at) }
  }

  /** Whether `frame` belongs to the current scenario, and no other has been requested. */
  isSettledAt(frame: Frame): boolean {
    return frame.epoch === this.epoch && this.pending === null
  }

  /** Returns the displayed position for drawing, or `null` before the first frame. */
  getMoment(): PlaybackMoment | null {
    const { frame } = this.state.getState()
    if (frame === null) return null
    // After an edit, the records no longer match the displayed frame, so reuse its last picture.
    if (frame.epoch === this.epoch || this.lastDrawn?.frame !== frame)
      this.lastDrawn = { frame, moment: this.clock.getMoment(frame, this.now) }
    return this.lastDrawn.moment
  }

  /** Moves the displayed time to a viewing time that lies within the displayed frame. */
  showTime(frame: Frame, time: ViewingTime): void {
    this.setTime(frame, time)
    this.publishStage()
  }

  /** Updates `RunState.stage`. */
  publishStage(): void {
    const { frame, stage: published } = this.state.getState()
    const stage = frame === null ? undefined : this.findStage(frame)
    if (stage !== published) this.state.setState({ stage })
  }

  private findStage(frame: Frame): InnerStage | undefined {
    const position = this.clock.getPosition()
    return position?.eventCount === frame.eventCount ? position.stage : undefined
  }

  /** Displays a viewing time. Simulated time stops at the run's end, unless a compared run is still playing. */
  private setTime({ end }: Frame, time: ViewingTime): void {
    const isStoppedAtEnd = end !== null && !this.playback.canPlayPastEnd()
    this.now = isStoppedAtEnd ? end.at : time.schedule.positionAt(time.ms).at
    this.clock.displayed = time
  }

  /** Makes the clock derive the viewing time from the displayed frame, whose last event then appears complete. */
  private forgetViewingTime(): void {
    this.clock.displayed = null
  }

  /** Starts to fetch a frame if one is wanted, unless a fetch is already in flight. */
  private fetchIfNeeded(): void {
    const { client } = this
    if (client === null || this.isFetching || this.findPositionToFetch() === null) return
    this.isFetching = true
    const fetched = client.withFrameLock(async () => {
      if (this.client === client) await this.fetchFrame(client)
    })
    // Browser tests wait for pending work, which must not include playback, since that never finishes.
    if (this.isSeeking() || !this.state.getState().playing) void trackWork(fetched)
  }

  /** Returns the requested position, or else the displayed one if it needs a refresh, or else `null`. */
  private findPositionToFetch(): RunPosition | null {
    if (this.pending !== null) return this.pending.position
    const { frame } = this.state.getState()
    return this.needsRefresh && frame !== null ? toRunPosition(this.currentPosition(frame)) : null
  }

  /** Requests and displays the frame that is wanted now, which may have changed during the wait for the lock. */
  private async fetchFrame(client: SimulationWorkerClient): Promise<void> {
    const { pending, window } = this
    const { frame, breakpoints: rules } = this.state.getState()
    const position = this.findPositionToFetch()
    if (position === null) {
      this.isFetching = false
      return
    }
    this.isFetching = true
    this.discardsResponse = false
    this.needsRefresh = false
    const stopsAtBreakpoints = pending?.kind === 'playback' && this.playback.stopsAtBreakpointsAndViolations()
    const breakpoints =
      stopsAtBreakpoints && frame !== null && rules.length > 0 ? { rules, from: frame.eventCount } : undefined
    const onResponse = (response: Frame) => {
      if (this.client !== client) return
      // This form of the check also rejects `NaN` and a missing time. The `catch` below completes the message.
      if (!(response.time >= 0)) throw new Error('it has no time')
      this.isFetching = false
      // Records are sent only once, so apply them even if the frame is obsolete.
      this.records.applyDelta(response.recordDelta)
      requestRedraw()
      if (response.epoch === this.epoch && !this.discardsResponse) this.applyFrame(response, pending)
      if (this.pending === null) this.notifySettled()
      this.fetchIfNeeded()
    }
    const onFailure = () => {
      // `Run` reports the failure to the user.
      if (this.client === client) this.notifySettled()
    }
    await client
      .request({ kind: 'frame', position, window, lastDelta: this.records.lastDeltaNumber(), breakpoints })
      .then(onResponse, onFailure)
      .catch((error) => {
        // A malformed frame would silently stall playback, so treat it as a worker failure.
        client.fail(`a moment cannot be shown (${error})`)
        this.notifySettled()
      })
  }

  /**
   * Displays a frame received from the worker. `request` is what it answers, or `null` if the current
   * position was refreshed.
   */
  private applyFrame(frame: Frame, request: PositionRequest | null): void {
    if (request === null) return this.applyRefresh(frame)
    if (!frame.isSeekDone && this.isSeeking()) this.setSeekProgressFrame(frame)
    // Until a seek has been redirected, any frame could lie past its target.
    if (request.redirect !== undefined || this.pending?.redirect !== undefined) {
      if (request === this.pending && frame.isSeekDone && !frame.recordDelta.unfinished)
        request.redirect?.(frame)
      return
    }
    if (!this.isWorthDisplaying(frame, request)) return

    const target = this.findScheduleTarget(request)
    const correction = this.findCorrectedPosition(frame, request, target)
    if (correction !== null) {
      this.pending = { ...request, position: correction }
      return
    }

    const stop = request.kind === 'playback' ? this.findStop(frame, target) : null
    if (stop?.kind === 'atEvent') return this.pauseAt(stop.eventCount, frame)
    if (stop?.kind === 'afterTransition') this.playback.pauseAfterTransition(frame)

    this.moveClock(frame, request, target)
    this.display(frame)
    // A long seek takes several responses, so its request stays pending until a frame has reached the position.
    if (request !== this.pending || !frame.isSeekDone) return
    this.pending = null
    if (request.kind === 'load') this.playback.onLoad(frame)
  }

  /**
   * Displays a new copy of the displayed frame. It leaves the clock alone, which may have advanced since the
   * request. After a cancelled seek, the worker may need several responses to return to the displayed time.
   */
  private applyRefresh(frame: Frame): void {
    if (frame.isSeekDone) this.display(frame)
    else this.needsRefresh = true
  }

  /** Whether a frame is still wanted, and is either the requested one or progress toward it. */
  private isWorthDisplaying(frame: Frame, request: PositionRequest): boolean {
    if (request.kind === 'playback' && request !== this.pending) return false
    if (frame.isSeekDone) return !this.awaitsLookAhead(frame)
    // Skip intermediate frames while catching up with the other run's clock.
    if (this.playback.isFollowing()) return false
    // Show only forward progress, because the worker resumes from a saved state that can lie well before the
    // displayed position.
    return this.isAheadOfDisplay(frame)
  }

  /** Whether only the look ahead is missing, which takes no time worth showing a frame without its beat for. */
  private awaitsLookAhead({ eventCount, recordDelta }: Frame): boolean {
    const { records } = this
    return recordDelta.unfinished && records.endEvent >= eventCount && records.lacksFactsUpTo(eventCount)
  }

  /**
   * Looks up a request's viewing time in the latest schedule. Returns `null` if the request has no viewing
   * time, or is no longer pending.
   */
  private findScheduleTarget(request: PositionRequest): ScheduleTarget | null {
    if (request !== this.pending || request.time === undefined) return null
    // The clock may have built a new schedule since the request, because a long run keeps only some of its records.
    // The same position can have another viewing time in the new schedule, so convert the time.
    const schedule = this.clock.getSchedule(request.time.schedule.telling)
    const ms = convertViewingTime(request.time, schedule)
    return { time: { schedule, ms }, position: schedule.positionAt(ms) }
  }

  /** Returns the position to fetch instead, if the records that came with `frame` show that it is the wrong one. */
  private findCorrectedPosition(
    frame: Frame,
    request: PositionRequest,
    target: ScheduleTarget | null,
  ): RunPosition | null {
    // After a long jump, the first frame comes with the records of the old position, which cannot place a rest.
    if (target?.time.schedule.telling.level === 'detail' && frame.recordDelta.unfinished)
      return request.position
    if (target !== null && this.isWrongFrame(frame, target.position, request.position))
      return toSeekPosition(target.position)
    if (!this.playback.isFollowing() || request !== this.pending) return null
    // The other run's clock can pass an event before this run's records show that its schedule pauses there. Go
    // back to where the schedule is, so that this run catches up at its own pace.
    const scheduledPosition = this.clock.getPosition()
    return scheduledPosition !== null && isFramePast(frame, scheduledPosition)
      ? toSeekPosition(scheduledPosition)
      : null
  }

  /** Finds where playback has to pause on its way from the displayed frame to `frame`, if anywhere. */
  private findStop(frame: Frame, target: ScheduleTarget | null) {
    return findPlaybackStop(frame, {
      fromEventCount: (this.state.getState().frame ?? frame).eventCount,
      isInTransition: target !== null && target.position.transition < 1,
      stopsAtViolations: this.playback.stopsAtBreakpointsAndViolations(),
    })
  }

  /** Sets the displayed time and the viewing time for a frame that is about to be displayed. */
  private moveClock(frame: Frame, request: PositionRequest, target: ScheduleTarget | null): void {
    if (target !== null) return this.setTime(frame, target.time)
    this.now = this.timeAt(frame, request.position)
    this.resetViewingTime(frame, request)
  }

  /**
   * Pauses playback just after a number of events. It displays `frame` if that is exactly there, and otherwise
   * leaves a seek pending, which fetches the right frame.
   */
  private pauseAt(eventCount: number, frame: Frame): void {
    const request: PositionRequest = { kind: 'seek', position: { kind: 'events', eventCount } }
    this.pending = request
    this.state.setState({ playing: false })
    const { lastEventAt, time: shownTime } = frame
    const isFrameBeyondStop = eventCount < frame.eventCount || shownTime > lastEventAt
    if (isFrameBeyondStop) return
    this.now = lastEventAt
    this.forgetViewingTime()
    this.display(frame)
    if (request === this.pending) this.pending = null
  }

  private display(frame: Frame): void {
    const breakpointState = frame.breakpoint && {
      ruleStop: { rule: frame.breakpoint, event: frame.eventCount - 1, isBreakpoint: true },
    }
    this.state.setState({
      frame,
      stage: this.findStage(frame),
      status: { kind: 'ready' },
      ...breakpointState,
    })
    const hasMoreRecordsToFetch = frame.recordDelta.unfinished
    if (hasMoreRecordsToFetch) this.needsRefresh = true
  }

  private isAheadOfDisplay({ epoch, eventCount }: Frame): boolean {
    const displayed = this.state.getState().frame
    return displayed?.epoch === epoch && displayed.eventCount <= eventCount
  }

  private setSeekProgressFrame(frame: Frame | null): void {
    if (frame === this.seekProgressFrame) return
    this.seekProgressFrame = frame
    this.state.setState({ seekProgress: frame && { time: frame.time, eventCount: frame.eventCount } })
  }

  /**
   * Whether another frame must be fetched to show `wanted`, after `frame` was fetched for `requested`. The
   * records that came with it can move a viewing time to another position, such as a pause at an earlier event.
   */
  private isWrongFrame(frame: Frame, wanted: PlaybackPosition, requested: RunPosition): boolean {
    if (!frame.isSeekDone || this.records.lacksFactsUpTo(frame.eventCount)) return true
    // A frame that stopped at a breakpoint is meant to fall short, so it is wrong only if it went too far.
    if (frame.breakpoint) return isFramePast(frame, wanted)
    // Repeating the same request would only return the same frame.
    return !isFrameAt(frame, wanted) && !dequal(toSeekPosition(wanted), requested)
  }

  /** Sets the viewing time for a frame that was requested by position, just before it is displayed. */
  private resetViewingTime(frame: Frame, { kind }: PositionRequest): void {
    const { playing, frame: previous } = this.state.getState()
    const hasLoadChangedEventCount = kind === 'load' && frame.eventCount !== previous?.eventCount
    // An edit during playback, such as a crash, adds an event. Go to the start of that event, to animate it next.
    if (playing && hasLoadChangedEventCount) {
      const { schedule } = this.clock
      this.clock.displayed = {
        schedule,
        ms: schedule.viewingTimeOfEvent({ event: frame.eventCount - 1, at: frame.time }),
      }
      return
    }
    // A run that follows another's clock requests frames as it plays. Those must not cut its animations short.
    const isKeepingUpWithOtherRun = this.playback.isFollowing() && kind !== 'load'
    if (!isKeepingUpWithOtherRun) this.forgetViewingTime()
  }

  /** Returns the time to display for a frame, in µs. It can lie past the run's end while a compared run still plays. */
  private timeAt({ time, end }: Frame, requested: RunPosition): number {
    return end !== null && requested.kind === 'time' && this.playback.canPlayPastEnd()
      ? Math.max(time, requested.at)
      : time
  }

  private notifySettled(): void {
    this.setSeekProgressFrame(null)
    const waiting = this.settleCallbacks
    this.settleCallbacks = []
    for (const resolve of waiting) resolve()
  }
}
