// Works out how far playback advances each time the screen is redrawn, and moves the playhead that far.
//
// Three kinds of time meet here:
// - Simulated time is in µs. Its names end in `At` or `Micros`.
// - Viewing time is in ms.
// - Real time is the user's clock, in ms. At 2× speed, 16 ms of real time cover 32 ms of viewing time.
//
// An *advance* is given in real time: how long ordinary playback would take to get that far. When playback hurries,
// the advance is longer than the time that has really elapsed.
//
// When two runs are compared side by side, they share one simulated time, so both advance at the pace of the
// slower one.

import type { StoreApi } from 'zustand/vanilla'
import type { PlaybackPosition } from '#analysis/story/position.ts'
import { MESSAGE_PROGRESS_AT_ARRIVAL } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { isFrameAt, toSeekPosition } from '../schedule/playback-position.ts'
import { measureHurriedAdvance } from '../schedule/quiet-stretches.ts'
import { type PlaybackSchedule, TRANSITION_MS } from '../schedule/schedule.ts'
import type { ApproachingMode } from './player-mode.ts'
import type { Playhead } from './playhead.ts'
import type { RunRecordsCache } from './record-cache.ts'
import type { RunState } from './state.ts'
import type { ViewingClock } from './viewing-clock.ts'

/** The real time that a message would take to cross its link while the user points at it. */
const POINTED_CROSSING_REAL_MS = 10_000
/** Keeps rounding from leaving the shared time just short of an event that the compared run pauses at. */
const SHARED_CLOCK_MARGIN_MICROS = 0.01
/** The smallest share of a link from which a message's speed is estimated, to avoid dividing by zero. */
const MIN_LINK_SHARE = 0.01

interface AdvancerOptions {
  readonly state: StoreApi<RunState>
  readonly records: RunRecordsCache
  readonly clock: ViewingClock
  readonly playhead: Playhead
}

/** Advances one run's playback. Its `Player` decides whether to advance, and toward what. */
export class PlaybackAdvancer {
  /** The advancer of the compared run, if there is one. */
  compared: PlaybackAdvancer | null = null
  /** The moving message that the user points at, if any. Playback slows down so that it can be clicked. */
  pointedMessage: InFlightMessage | null = null
  private readonly state: StoreApi<RunState>
  private readonly records: RunRecordsCache
  private readonly clock: ViewingClock
  private readonly playhead: Playhead

  constructor({ state, records, clock, playhead }: AdvancerOptions) {
    this.state = state
    this.records = records
    this.clock = clock
    this.playhead = playhead
  }

  /** The speed that the user has chosen, as viewing time per real time. */
  private get userSpeed(): number {
    return this.state.getState().autoRate
  }

  /** The displayed viewing time in the current schedule. */
  get currentMs(): number {
    const { frame } = this.state.getState()
    return frame === null ? 0 : this.clock.getTime(frame, this.playhead.now)
  }

  /**
   * Returns the viewing time that is left until a position of this run. If that is a stage which the schedule skips,
   * the time ends before the transition that would show more of its event.
   */
  measureTimeUntil(end: PlaybackPosition): number {
    const { schedule } = this.clock
    const endMs = schedule.viewingTimeOf(end)
    const isSkipped = end.stage !== undefined && schedule.positionAt(endMs).stage !== end.stage
    return endMs - (isSkipped ? TRANSITION_MS : 0) - this.currentMs
  }

  /** Returns the viewing time that is left until both this run and the compared one have reached `end`. */
  measureTimeUntilBothReach(end: PlaybackPosition): number {
    return Math.max(this.measureTimeUntil(end), this.compared?.measureTimeUntilBothReach({ at: end.at }) ?? 0)
  }

  /**
   * Returns the advance while playback heads for a given position, `end`. It runs `speedup` times as fast as usual.
   * With `hurriesWhenQuiet`, it also fast-forwards wherever nothing important happens. Otherwise it approaches a stage
   * as stepping does, which leaves no time to read the captions on the way.
   */
  measureApproachAdvance(
    { destination, end, speedup, hurriesWhenQuiet }: ApproachingMode,
    elapsedRealMs: number,
  ): number {
    const usualMs = elapsedRealMs * speedup
    if (!hurriesWhenQuiet)
      return destination.stage === undefined ? usualMs : this.measureSteppingAdvance(usualMs)
    const { schedule } = this.clock
    const { userSpeed } = this
    const stretch = { fromMs: this.currentMs, endMs: schedule.viewingTimeOf(end) }
    const hurriedViewingMs = measureHurriedAdvance(schedule, stretch, elapsedRealMs * userSpeed)
    const hurriedRealMs = hurriedViewingMs / userSpeed
    return hurriedRealMs * speedup
  }

  /**
   * Returns the advance after the user has pressed Step forward (›), which plays up to the next beat. Playback
   * hurries through the idle time before that event, but only where the compared run can hurry too.
   */
  measureSteppingAdvance(elapsedRealMs: number): number {
    const { schedule } = this.clock
    const { currentMs, userSpeed } = this
    // If no beat is coming, the button shows a round of heartbeats instead. Do not rush those messages.
    const isShowingHeartbeats = this.state.getState().stepping === 'heartbeats'
    if (isShowingHeartbeats && !isPausedAtEvent(schedule, currentMs)) return elapsedRealMs
    const hurriedViewingMs = schedule.measureSteppingAdvance(currentMs, elapsedRealMs * userSpeed)
    const hurriedRealMs = hurriedViewingMs / userSpeed
    return Math.min(hurriedRealMs, this.compared?.measureSteppingAdvance(elapsedRealMs) ?? Infinity)
  }

  /**
   * Moves the playhead forward by at most the given advance. `frame` is the displayed frame. If the playhead leaves the
   * time that it covers, this requests the next frame from the simulation worker.
   */
  advance(frame: Frame, advanceRealMs: number): void {
    // The schedule learns where to pause from the worker's records. Wait for them.
    if (this.lacksRecords() || this.compared?.lacksRecords()) return
    const { playhead } = this
    const { schedule } = this.clock
    const fromMs = this.currentMs
    const toMs = this.advanceViewingTime(schedule, fromMs, advanceRealMs)
    const position = schedule.positionAt(toMs)
    if (isFrameAt(frame, position)) return playhead.showTime(frame, { schedule, ms: toMs })
    // While the next frame is being fetched, move on to the end of the displayed one. `nextEventAt` is exclusive.
    const frameLastAt = frame.nextEventAt - 1
    const frameEndMs = schedule.viewingTimeOf({ at: frameLastAt, eventCount: frame.eventCount })
    if (frameEndMs > fromMs && frameEndMs < toMs) playhead.showTime(frame, { schedule, ms: frameEndMs })
    playhead.requestForPlayback(toSeekPosition(position), { schedule, ms: toMs })
  }

  /** Returns the viewing time that an advance leads to, and moves the compared run's clock along with it. */
  private advanceViewingTime(schedule: PlaybackSchedule, fromMs: number, advanceRealMs: number): number {
    const { compared } = this
    const viewingDistanceMs = advanceRealMs * this.userSpeed
    const limitAt = this.playhead.now + this.measureMaxAdvanceMicros(advanceRealMs)
    if (compared === null) return advanceUpTo(schedule, fromMs, viewingDistanceMs, limitAt)

    // Keep both runs at the same simulated time. First, limit this run to the time that the compared run can reach.
    const comparedSchedule = compared.clock.schedule
    const comparedFromMs = compared.currentMs
    const comparedLimitAt =
      comparedSchedule.positionAt(comparedFromMs + viewingDistanceMs).at + SHARED_CLOCK_MARGIN_MICROS
    const toMs = advanceUpTo(schedule, fromMs, viewingDistanceMs, Math.min(limitAt, comparedLimitAt))
    // Then advance the compared run, but only up to the time that this run has reached.
    compared.clock.displayed = {
      schedule: comparedSchedule,
      ms: advanceUpTo(comparedSchedule, comparedFromMs, viewingDistanceMs, schedule.positionAt(toMs).at),
    }
    return toMs
  }

  /** Returns the most simulated time that an advance may cover. It is unlimited unless the user points at a message. */
  private measureMaxAdvanceMicros(advanceRealMs: number): number {
    const pointed = this.pointedMessage ?? this.compared?.pointedMessage ?? null
    return pointed === null
      ? Infinity
      : (advanceRealMs * measureCrossingMicros(pointed)) / POINTED_CROSSING_REAL_MS
  }

  /** Whether records up to the displayed position are still to come. A worker that has failed will send none. */
  private lacksRecords(): boolean {
    const { frame, status } = this.state.getState()
    return status.kind !== 'failed' && (frame === null || this.records.lacksFactsUpTo(frame.eventCount))
  }
}

/** Whether the schedule pauses at an event at this viewing time. Positions between events have no event count. */
const isPausedAtEvent = (schedule: PlaybackSchedule, viewingMs: number): boolean =>
  schedule.positionAt(viewingMs).eventCount !== undefined

/** Returns the viewing time `viewingDistanceMs` after `fromMs`, but stops at the simulated time `limitAt` (µs). */
function advanceUpTo(
  schedule: PlaybackSchedule,
  fromMs: number,
  viewingDistanceMs: number,
  limitAt: number,
): number {
  if (schedule.positionAt(fromMs + viewingDistanceMs).at <= limitAt) return fromMs + viewingDistanceMs
  return Math.max(fromMs, schedule.viewingTimeOf({ at: limitAt }))
}

/**
 * Returns how long a message would take to cross its whole link at its current speed. The speed changes when the
 * user delays the message, so it is measured only over the last leg of the trip: the part since the latest change.
 */
function measureCrossingMicros(message: InFlightMessage): number {
  const { legStartsAt, legStartProgress, arrivesAt } = message
  const legMicros = Math.max(1, arrivesAt - legStartsAt)
  const shareBeforeLeg = legStartProgress / MESSAGE_PROGRESS_AT_ARRIVAL
  const shareOfLeg = Math.max(MIN_LINK_SHARE, 1 - shareBeforeLeg)
  return legMicros / shareOfLeg
}
