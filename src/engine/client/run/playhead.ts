import { dequal } from 'dequal'
import type { StoreApi } from 'zustand/vanilla'
import type { Micros } from '#core/base/ids.ts'
import { type RunPosition, type StoredPosition, toRunPosition } from '#core/simulation/history/position.ts'
import type { Frame, LogWindow } from '../../protocol/protocol.ts'
import { trackWork } from '../pending-work.ts'
import {
  countEventsShownAt,
  isFrameAt,
  isFramePast,
  type PlaybackPosition,
  toSeekPosition,
} from '../schedule/playback-position.ts'
import type { InnerStage } from '../schedule/stages.ts'
import type { SimulationWorkerClient } from '../workers/simulation-client.ts'
import { requestRedraw } from './frame-loop.ts'
import type { PlaybackMoment } from './moment.ts'
import { findPlaybackStop } from './playback-stop.ts'
import type { RunRecordsCache } from './record-cache.ts'
import type { RunState } from './state.ts'
import type { ViewingClock } from './viewing-clock.ts'
import { convertViewingTime, type ViewingTime } from './viewing-clock.ts'

/** What a playhead needs to know about the playback that moves it. */
interface PlaybackPolicy {
  isFollowing(): boolean
  canPlayPastEnd(): boolean
  /** Whether playback has no destination, and so stops at breakpoints and violations. */
  isOrdinary(): boolean
  /** Makes playback pause once the transition into `frame` has run. */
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
}

/** The viewing time that a request was made for, and where the schedule puts it, given the latest records. */
interface ScheduleTarget {
  readonly time: ViewingTime
  readonly point: PlaybackPosition & { readonly transition: number }
}

interface PlayheadOptions {
  readonly state: StoreApi<RunState>
  readonly records: RunRecordsCache
  readonly clock: ViewingClock
  readonly playback: PlaybackPolicy
}

/**
 * The displayed position of a run. It fetches the frames of requested positions from the worker and displays them.
 * At most one frame request is in flight, and a newer seek replaces an older one.
 */
export class Playhead {
  /** The displayed time in µs. It advances continuously between events. */
  now = 0
  /** The most recent request; `null` once it is displayed. */
  private pending: PositionRequest | null = null
  client: SimulationWorkerClient | null = null
  /** The revision number of the scenario whose frames are displayed. */
  epoch = 0
  private busy = false
  /**
   * Whether the displayed frame must be fetched again, to get other log entries or missing messages and
   * facts.
   */
  private stale = false
  window: LogWindow = { first: 'head', columns: 10 }
  /** Whether the pending frame request belongs to a cancelled seek, so its result must not be displayed. */
  private isCancelled = false
  /** The latest state that the current seek has passed on its way, whether or not it is displayed. */
  private unfinishedFrame: Frame | null = null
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
   * Connects the player to a worker. `epoch` is the scenario's revision number; frames of other revisions are
   * ignored.
   */
  connect(client: SimulationWorkerClient, epoch: number): void {
    // A request to a replaced worker will never complete.
    if (client !== this.client) this.busy = false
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

  /** Seeks to the position that an edit or a newly loaded scenario opens at. */
  requestAfterLoad(position: RunPosition): Promise<void> {
    if (this.playback.isFollowing()) this.clock.displayed = null
    return this.request({ kind: 'load', position })
  }

  /** Like `requestPosition`, for ongoing playback, which stops at breakpoints and violations. */
  requestForPlayback(position: RunPosition, time: ViewingTime): void {
    void this.request({ kind: 'playback', position, time })
  }

  private request(request: PositionRequest): Promise<void> {
    if (this.state.getState().ruleStop !== null) this.state.setState({ ruleStop: null })
    this.pending = request
    this.pump()
    return this.settled()
  }

  /**
   * Cancels the current seek, including the request in flight, and stays at the displayed time.
   * If that belongs to an earlier version of the scenario, it shows how far the seek has come instead.
   */
  cancelSeek(): void {
    const frame = this.unfinishedFrame
    if (frame?.epoch === this.epoch && this.state.getState().frame?.epoch !== this.epoch) {
      this.now = frame.time
      this.clock.displayed = null
      this.state.setState({ frame })
    }
    this.isCancelled = this.state.getState().frame !== null
    this.pending = null
    this.notifySettled()
    // An intermediate frame of a seek comes without the surrounding records.
    this.stale = true
    this.pump()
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
    this.stale = true
    this.pump()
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
    // After an edit, the records no longer belong to the displayed frame, so its picture stands still.
    if (frame.epoch === this.epoch || this.lastDrawn?.frame !== frame)
      this.lastDrawn = { frame, moment: this.clock.getMoment(frame, this.now) }
    return this.lastDrawn.moment
  }

  /** Moves the displayed time to a viewing time that lies within the displayed frame. */
  showTime(frame: Frame, time: ViewingTime): void {
    this.setTime(frame, time)
    this.publishStage()
  }

  /** Tells the views if playback has entered or left a stage of the displayed frame's last event. */
  publishStage(): void {
    const { frame, stage: published } = this.state.getState()
    const stage = frame === null ? undefined : this.findStage(frame)
    if (stage !== published) this.state.setState({ stage })
  }

  private findStage(frame: Frame): InnerStage | undefined {
    const position = this.clock.getPosition()
    return position?.eventCount === frame.eventCount ? position.stage : undefined
  }

  private setTime({ end }: Frame, time: ViewingTime): void {
    this.now = end === null || this.playback.canPlayPastEnd() ? time.schedule.positionAt(time.ms).at : end.at
    this.clock.displayed = time
  }

  private pump(): void {
    const { client } = this
    if (client === null || this.busy || this.findPositionToFetch() === null) return
    this.busy = true
    const fetched = client.withFrameLock(async () => {
      if (this.client === client) await this.fetchFrame(client)
    })
    if (this.isSeeking() || !this.state.getState().playing) void trackWork(fetched)
  }

  private findPositionToFetch(): RunPosition | null {
    const { frame } = this.state.getState()
    return (
      this.seekTarget ?? (this.stale && frame !== null ? toRunPosition(this.currentPosition(frame)) : null)
    )
  }

  /** Requests and displays the frame that is wanted now, which may have changed during the wait for the lock. */
  private async fetchFrame(client: SimulationWorkerClient): Promise<void> {
    const { pending, window } = this
    const { frame, breakpoints: rules } = this.state.getState()
    const position = this.findPositionToFetch()
    this.busy = position !== null
    if (position === null) return
    this.isCancelled = false
    this.stale = false
    const stopsAtBreakpoints = pending?.kind === 'playback' && this.playback.isOrdinary()
    const breakpoints =
      stopsAtBreakpoints && frame !== null && rules.length > 0 ? { rules, from: frame.eventCount } : undefined
    const onResponse = (response: Frame) => {
      if (this.client !== client) return
      if (!(response.time >= 0)) throw new Error('it has no time')
      this.busy = false
      // Records are sent only once, so apply them even if the frame is obsolete.
      this.records.applyDelta(response.recordDelta)
      requestRedraw()
      if (response.epoch === this.epoch && !this.isCancelled) this.applyFrame(response, pending)
      if (this.pending === null) this.notifySettled()
      this.pump()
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
    if (!frame.reached && this.isSeeking()) this.setUnfinishedFrame(frame)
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
    // Long seeks and large record sets take several responses. A seek forward shows its progress.
    if (request !== this.pending || !frame.reached) return
    this.pending = null
    if (request.kind === 'load') this.playback.onLoad(frame)
  }

  /**
   * A refresh must not reset the clock, which may have advanced since the request. After a cancelled seek, the worker
   * may need several replies to return to the displayed time.
   */
  private applyRefresh(frame: Frame): void {
    if (frame.reached) this.display(frame)
    else this.stale = true
  }

  /** Whether a frame is still wanted, and is either the requested one or progress toward it. */
  private isWorthDisplaying(frame: Frame, request: PositionRequest): boolean {
    if (request.kind === 'playback' && request !== this.pending) return false
    if (frame.reached) return true
    // Skip intermediate frames while catching up with the external clock.
    if (this.playback.isFollowing()) return false
    // The worker simulates forward from a saved state, which can lie well before the displayed one.
    return this.isAheadOfDisplay(frame)
  }

  /** Returns `null` if the request was made without a viewing time, or is no longer pending. */
  private findScheduleTarget(request: PositionRequest): ScheduleTarget | null {
    if (request !== this.pending || request.time === undefined) return null
    // In a long run, the new records may cover another part of it, which replaces the schedule and shifts its times.
    const schedule = this.clock.getSchedule(request.time.schedule.pacing)
    const ms = convertViewingTime(request.time, schedule)
    return { time: { schedule, ms }, point: schedule.positionAt(ms) }
  }

  /** Returns the position to fetch instead, if the records that came with `frame` show that it is the wrong one. */
  private findCorrectedPosition(
    frame: Frame,
    request: PositionRequest,
    target: ScheduleTarget | null,
  ): RunPosition | null {
    if (target !== null && this.isMissed(frame, target.point, request.position))
      return toSeekPosition(target.point)
    if (!this.playback.isFollowing() || request !== this.pending) return null
    // The shared clock moved before this run's records showed a hold on the way, so it must catch up at its own pace.
    const ownPoint = this.clock.getPosition()
    return ownPoint !== null && isFramePast(frame, ownPoint) ? toSeekPosition(ownPoint) : null
  }

  /** Finds where playback has to pause on its way from the displayed frame to `frame`, if anywhere. */
  private findStop(frame: Frame, target: ScheduleTarget | null) {
    return findPlaybackStop(frame, {
      fromEventCount: (this.state.getState().frame ?? frame).eventCount,
      isInTransition: target !== null && target.point.transition < 1,
      stopsAtViolations: this.playback.isOrdinary(),
    })
  }

  /** Sets the displayed time and the viewing time for a frame that is about to be displayed. */
  private moveClock(frame: Frame, request: PositionRequest, target: ScheduleTarget | null): void {
    if (target !== null) return this.setTime(frame, target.time)
    this.now = this.timeAt(frame, request.position)
    this.resetViewingTime(frame, request)
  }

  /** Pauses playback just after a number of events. `frame` is displayed unless it lies beyond that. */
  private pauseAt(eventCount: number, frame: Frame): void {
    const request: PositionRequest = { kind: 'seek', position: { kind: 'events', eventCount } }
    this.pending = request
    this.state.setState({ playing: false })
    if (eventCount < frame.eventCount || frame.time > frame.at) return
    this.now = frame.at
    this.clock.displayed = null
    this.display(frame)
    if (request === this.pending) this.pending = null
  }

  private display(frame: Frame): void {
    const stop = frame.breakpoint && {
      ruleStop: { rule: frame.breakpoint, event: frame.eventCount - 1, isBreakpoint: true },
    }
    this.state.setState({ frame, stage: this.findStage(frame), status: { kind: 'ready' }, ...stop })
    if (frame.recordDelta.unfinished) this.stale = true
  }

  private isAheadOfDisplay({ epoch, eventCount }: Frame): boolean {
    const displayed = this.state.getState().frame
    return displayed?.epoch === epoch && displayed.eventCount <= eventCount
  }

  private setUnfinishedFrame(frame: Frame | null): void {
    if (frame === this.unfinishedFrame) return
    this.unfinishedFrame = frame
    this.state.setState({ seekProgress: frame && { time: frame.time, eventCount: frame.eventCount } })
  }

  /**
   * Whether the frame that was fetched for `requested` is not the one at `point`. The records that came with it can
   * put a viewing time elsewhere, such as in the hold of an event on the way.
   */
  private isMissed(frame: Frame, point: PlaybackPosition, requested: RunPosition): boolean {
    if (!frame.reached || this.records.lacksFactsUpTo(frame.eventCount)) return true
    if (frame.breakpoint) return isFramePast(frame, point)
    return !isFrameAt(frame, point) && !dequal(toSeekPosition(point), requested)
  }

  /** Sets the viewing time for a frame that was requested by position, just before it is displayed. */
  private resetViewingTime(frame: Frame, { kind }: PositionRequest): void {
    const { playing, frame: previous } = this.state.getState()
    const isEdit = kind === 'load' && frame.eventCount !== previous?.eventCount
    // What the user has just done skips the rest of any hold, but gets its own transition.
    if (playing && isEdit) {
      const { schedule } = this.clock
      this.clock.displayed = {
        schedule,
        ms: schedule.viewingTimeOfEvent({ event: frame.eventCount - 1, at: frame.time }),
      }
    } else if (!this.playback.isFollowing() || kind === 'load') this.clock.displayed = null
  }

  /**
   * Returns the time to display for a frame, in µs. It can lie past the run's end while a compared run still
   * plays.
   */
  private timeAt({ time, end }: Frame, requested: RunPosition): number {
    return end !== null && requested.kind === 'time' && this.playback.canPlayPastEnd()
      ? Math.max(time, requested.at)
      : time
  }

  private notifySettled(): void {
    this.setUnfinishedFrame(null)
    const waiting = this.settleCallbacks
    this.settleCallbacks = []
    for (const resolve of waiting) resolve()
  }
}
