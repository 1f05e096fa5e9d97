// Works out how far playback advances in one animation frame, and moves the playhead that far.
//
// Distances are in viewing time: the milliseconds that playback takes at the default speed, including its
// pauses at important events. A schedule maps viewing time to positions in the run. The speed that the user
// chose, `autoRate`, multiplies each advance.
//
// When two runs are compared side by side, they share one simulated time, so both advance at the pace of the
// slower one.

import type { StoreApi } from 'zustand/vanilla'
import { MESSAGE_PROGRESS_AT_ARRIVAL } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { isFrameAt, type PlaybackPosition, toSeekPosition } from '../schedule/playback-position.ts'
import { measureHurriedAdvance } from '../schedule/quiet-stretches.ts'
import type { PlaybackSchedule } from '../schedule/schedule.ts'
import type { ApproachingMode } from './player-mode.ts'
import type { Playhead } from './playhead.ts'
import type { RunRecordsCache } from './record-cache.ts'
import type { RunState } from './state.ts'
import type { ViewingClock } from './viewing-clock.ts'

/** The real time that a message would take to cross its link while the user points at it. */
const POINTED_CROSSING_MS = 10_000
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

  /** The displayed viewing time in the current schedule. */
  get currentMs(): number {
    const { frame } = this.state.getState()
    return frame === null ? 0 : this.clock.getTime(frame, this.playhead.now)
  }

  /** Returns the viewing time that is left until a position of this run. */
  measureTimeUntil(end: PlaybackPosition): number {
    return this.clock.schedule.viewingTimeOf(end) - this.currentMs
  }

  /** Returns the viewing time that is left until `end`, in this run or the compared one, whichever is longer. */
  measureLongerTimeUntil(end: PlaybackPosition): number {
    return Math.max(this.measureTimeUntil(end), this.compared?.measureLongerTimeUntil({ at: end.at }) ?? 0)
  }

  /** Returns the advance toward a `playTo` destination in `elapsedMs` of real time, not yet scaled by `autoRate`. */
  measureApproachAdvance({ end, speedup, hurriesWhenQuiet }: ApproachingMode, elapsedMs: number): number {
    if (!hurriesWhenQuiet) return elapsedMs * speedup
    const { schedule } = this.clock
    const { autoRate } = this.state.getState()
    const stretch = { fromMs: this.currentMs, endMs: schedule.viewingTimeOf(end) }
    return (measureHurriedAdvance(schedule, stretch, elapsedMs * autoRate) / autoRate) * speedup
  }

  /**
   * Returns the advance in `elapsedMs` of real time after a press of the › button, not yet scaled by `autoRate`.
   * Playback then hurries through idle time, but only where the compared run can hurry too.
   */
  measureSteppingAdvance(elapsedMs: number): number {
    const { stepping, autoRate } = this.state.getState()
    const { schedule } = this.clock
    const viewingMs = this.currentMs
    // Do not hurry through a round of heartbeats, except where playback pauses at an event. Only there does a
    // position have an event count.
    if (stepping === 'heartbeats' && schedule.positionAt(viewingMs).eventCount === undefined) return elapsedMs
    const advanceMs = schedule.measureSteppingAdvance(viewingMs, elapsedMs * autoRate) / autoRate
    return Math.min(advanceMs, this.compared?.measureSteppingAdvance(elapsedMs) ?? Infinity)
  }

  /**
   * Moves the playhead forward by up to `advanceMs` times `autoRate`. If that leads past `frame`, the
   * displayed state of the cluster, it requests the next one from the worker.
   */
  advance(frame: Frame, advanceMs: number): void {
    // Wait for the worker's records, because the schedule needs them to know at which events to pause.
    if (this.lacksRecords() || this.compared?.lacksRecords()) return
    const { playhead } = this
    const { schedule } = this.clock
    const fromMs = this.currentMs
    const toMs = this.advanceViewingTime(schedule, fromMs, advanceMs)
    const position = schedule.positionAt(toMs)
    if (isFrameAt(frame, position)) return playhead.showTime(frame, { schedule, ms: toMs })
    // While the next frame is being fetched, move on to the last microsecond of the displayed one.
    const frameEndMs = schedule.viewingTimeOf({ at: frame.until - 1, eventCount: frame.eventCount })
    if (frameEndMs > fromMs && frameEndMs < toMs) playhead.showTime(frame, { schedule, ms: frameEndMs })
    playhead.requestForPlayback(toSeekPosition(position), { schedule, ms: toMs })
  }

  /** Returns the viewing time that an advance leads to, and moves the compared run's clock along with it. */
  private advanceViewingTime(schedule: PlaybackSchedule, fromMs: number, advanceMs: number): number {
    const { compared } = this
    const distanceMs = advanceMs * this.state.getState().autoRate
    const limitAt = this.playhead.now + this.measureMaxAdvanceMicros(advanceMs)
    if (compared === null) return advanceUpTo(schedule, fromMs, distanceMs, limitAt)

    // This run goes no further than the compared run could, which then goes no further than this run did.
    const comparedSchedule = compared.clock.schedule
    const comparedFromMs = compared.currentMs
    const comparedLimitAt =
      comparedSchedule.positionAt(comparedFromMs + distanceMs).at + SHARED_CLOCK_MARGIN_MICROS
    const toMs = advanceUpTo(schedule, fromMs, distanceMs, Math.min(limitAt, comparedLimitAt))
    compared.clock.displayed = {
      schedule: comparedSchedule,
      ms: advanceUpTo(comparedSchedule, comparedFromMs, distanceMs, schedule.positionAt(toMs).at),
    }
    return toMs
  }

  /** Returns the most simulated time that an advance may cover. It is unlimited unless the user points at a message. */
  private measureMaxAdvanceMicros(advanceMs: number): number {
    const pointed = this.pointedMessage ?? this.compared?.pointedMessage ?? null
    return pointed === null ? Infinity : (advanceMs * measureCrossingMicros(pointed)) / POINTED_CROSSING_MS
  }

  /** Whether records up to the displayed position are still to come. A worker that has failed will send none. */
  private lacksRecords(): boolean {
    const { frame, status } = this.state.getState()
    return status.kind !== 'failed' && (frame === null || this.records.lacksFactsUpTo(frame.eventCount))
  }
}

/** Returns the viewing time `distanceMs` after `fromMs`, but stops at the simulated time `limitAt` (µs). */
function advanceUpTo(
  schedule: PlaybackSchedule,
  fromMs: number,
  distanceMs: number,
  limitAt: number,
): number {
  if (schedule.positionAt(fromMs + distanceMs).at <= limitAt) return fromMs + distanceMs
  return Math.max(fromMs, schedule.viewingTimeOf({ at: limitAt }))
}

/**
 * Returns how long a message would take to cross its whole link at its current speed. It has had that speed
 * since the time `legAt`, when its progress along the link was `legFrom`.
 */
function measureCrossingMicros({ legAt, legFrom, arrivesAt }: InFlightMessage): number {
  const legMicros = Math.max(1, arrivesAt - legAt)
  const legShareOfLink = Math.max(MIN_LINK_SHARE, 1 - legFrom / MESSAGE_PROGRESS_AT_ARRIVAL)
  return legMicros / legShareOfLink
}
