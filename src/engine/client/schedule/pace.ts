// Chooses how fast simulated time passes at Auto speed, between holds. Playback slows down while a significant message
// is in flight, and speeds up smoothly when none is.
//
// A "rate" is in simulated µs per ms of viewing time.

import type { Settings } from '#core/simulation/model/settings.ts'

export type PaceSettings = Pick<Settings, 'latencyMin' | 'latencyMax' | 'electionTimeoutMin'>

/** The viewing time in which a significant message crosses a link of average latency. */
const CROSSING_MS = 1200
/** The viewing time in which the shortest election timeout passes while no significant message is in flight. */
const IDLE_VIEWING_MS = 1000
/** The viewing time for that timeout after a leader has crashed, when the race between the timers is worth watching. */
const LEADERLESS_VIEWING_MS = 2800
/** The viewing time for that timeout at the start of a run, long enough to read the opening caption. */
const OPENING_VIEWING_MS = 2300
/**
 * Latencies are rounded to classes that lie this factor apart, so that ordinary jitter leaves the rate steady. With an
 * average of 10 ms, the classes are 4 ms, 10 ms, 25 ms and so on.
 */
const LATENCY_CLASS_RATIO = 2.5
/** The rate rises by `factor` every `intervalMs` of viewing time. When it has to fall, it falls at once. */
const ACCELERATION = { factor: 1.25, intervalMs: 40 } as const
/**
 * When messages have been traveling for `from` ms of viewing time without a hold, they begin to speed up. At
 * `to` ms, they reach `MAX_SPEEDUP` times their normal speed.
 */
const SPEEDUP_RANGE_MS = { from: 3500, to: 6500 } as const
const MAX_SPEEDUP = 4
/** The speedup rises in quarters: 1, 1.25, 1.5 and so on. */
const SPEEDUP_DIVISIONS = 4
/** While only the outline is told, no caption is about the messages and timers, so they move this many times faster. */
const OUTLINE_SPEEDUP = 3

/** A stretch of simulated time that passes at a constant rate, from `at` until the next stretch. Times are in µs. */
export interface Stretch {
  readonly at: number
  readonly rate: number
  /** Whether there is nothing to watch: the run's slow opening is over, and no message or timer limits the rate. */
  readonly isIdle?: boolean
}

/** The simulated times from `from` up to but excluding `to`, in µs. */
interface TimeSpan {
  readonly from: number
  readonly to: number
}

/**
 * Chooses the rate throughout a run. The caller alternates between `advanceTo` and reporting what happens at that
 * time, such as a message being sent. Only the past counts, so simulating further never changes a choice.
 */
export class Pace {
  /** The run's settings at the time `at`. */
  private settings: PaceSettings
  /** The simulated times between which only the outline is told, if any. */
  private readonly outlined: TimeSpan | undefined
  /** The rate of a constant speed. If it is set, the other fields have no effect on the stretches. */
  private readonly constantRate: number | undefined
  /**
   * Maps each upper limit on the rate to the simulated time at which it expires. A significant message adds one that
   * lasts until it arrives, and so does a leader's crash, for one election timeout. `advanceTo` drops the expired ones.
   */
  private readonly rateLimits = new Map<number, number>()
  /** The simulated time at which the run's slow opening ends: the shortest election timeout, or the first hold if earlier. */
  private openingEndsAt: number
  /** The simulated time that has been reached, in µs. Only `advanceTo` changes it, and it never goes back. */
  private at = 0
  /** The current rate, which is always positive. It rises in steps, and falls at once for a limit or after a hold. */
  private rate: number
  /** The earliest simulated time at which the rate may rise again. Each change of the rate and each hold sets it. */
  private nextRiseAt = 0
  /** The viewing time spent under a rate limit since the last hold, which resets it. The more, the faster messages travel. */
  private trafficMs = 0

  constructor(settings: PaceSettings, outlined?: TimeSpan, constantRate?: number) {
    this.constantRate = constantRate
    this.settings = settings
    this.outlined = outlined
    this.openingEndsAt = settings.electionTimeoutMin
    this.rate = this.rateForTimeout(IDLE_VIEWING_MS)
  }

  changeSettings(changes: Partial<PaceSettings>): void {
    this.settings = { ...this.settings, ...changes }
  }

  /** Slows down for a message that is sent now and takes `transitTime` µs. */
  addSignificantMessage(transitTime: number): void {
    const average = getAverageLatency(this.settings)
    const latencyClass = Math.round(Math.log(transitTime / average) / Math.log(LATENCY_CLASS_RATIO))
    const normalRate = (average * LATENCY_CLASS_RATIO ** latencyClass) / CROSSING_MS
    // A message on a very slow link takes long enough to be seen even at the idle rate.
    if (normalRate > this.rateForTimeout(IDLE_VIEWING_MS)) return
    this.limitRate(normalRate * this.getTrafficSpeedup(), transitTime)
  }

  /** Lets new messages travel at their highest speed, until the next hold. */
  hurry(): void {
    this.trafficMs = SPEEDUP_RANGE_MS.to
  }

  /** Slows down for the shortest election timeout, so that the followers' timers are seen running out. */
  slowDownForElectionTimers(): void {
    this.limitRate(this.rateForTimeout(LEADERLESS_VIEWING_MS), this.settings.electionTimeoutMin)
  }

  /** Keeps the rate at or below `rate` for the next `duration` µs. */
  private limitRate(rate: number, duration: number): void {
    this.rateLimits.set(rate, Math.max(this.at + duration, this.rateLimits.get(rate) ?? 0))
  }

  /** Slows down to the rate for an average message, so that playback eases out of a hold. */
  restartAfterHold(): void {
    this.openingEndsAt = Math.min(this.openingEndsAt, this.at)
    this.trafficMs = 0
    const slowRate = getAverageLatency(this.settings) / CROSSING_MS
    this.rate = Math.min(this.rate, slowRate)
    this.nextRiseAt = this.at + this.rate * ACCELERATION.intervalMs
  }

  /** Moves on to the simulated time `to`, and returns the stretches on the way. */
  advanceTo(to: number): Stretch[] {
    if (this.constantRate !== undefined) return [{ at: 0, rate: this.constantRate }]
    const stretches: Stretch[] = []
    while (this.at < to) {
      this.dropExpiredLimits()
      const targetRate = this.findTargetRate()
      this.moveRateToward(targetRate)
      const until = Math.min(to, this.findNextChangeAt(targetRate))
      const { at, rate } = this
      stretches.push({ at, rate, isIdle: this.rateLimits.size === 0 && at >= this.openingEndsAt })
      const ms = (until - at) / rate
      if (this.rateLimits.size > 0) this.trafficMs += ms
      this.at = until
    }
    return stretches
  }

  /** Returns the viewing time that it takes to reach the simulated time `to` at the present rate. */
  estimateMsUntil(to: number): number {
    return (to - this.at) / this.rate
  }

  /** Returns the stretches that follow if nothing more happens. The last one never ends. */
  forecast(): Stretch[] {
    return this.copy().advanceTo(Infinity)
  }

  copy(): Pace {
    return Object.assign(new Pace(this.settings), this, { rateLimits: new Map(this.rateLimits) })
  }

  private dropExpiredLimits(): void {
    for (const [rate, expiresAt] of this.rateLimits) if (expiresAt <= this.at) this.rateLimits.delete(rate)
  }

  /** Returns the highest rate that is allowed now. */
  private findTargetRate(): number {
    const { at, outlined } = this
    const isOutlined = outlined !== undefined && outlined.from <= at && at < outlined.to
    const lowestLimit = Math.min(...this.rateLimits.keys()) * (isOutlined ? OUTLINE_SPEEDUP : 1)
    const idleRate = this.rateForTimeout(at < this.openingEndsAt ? OPENING_VIEWING_MS : IDLE_VIEWING_MS)
    return Math.min(idleRate, lowestLimit)
  }

  /** Lowers the rate to a target at once, or raises it by one step if one is due. */
  private moveRateToward(targetRate: number): void {
    const mustFall = targetRate < this.rate
    const mayRise = targetRate > this.rate && this.at >= this.nextRiseAt
    if (!mustFall && !mayRise) return
    this.rate = mustFall ? targetRate : Math.min(targetRate, this.rate * ACCELERATION.factor)
    this.nextRiseAt = this.at + this.rate * ACCELERATION.intervalMs
  }

  /** Returns the next simulated time at which the rate may change, or `Infinity` if there is none. */
  private findNextChangeAt(targetRate: number): number {
    const times = [this.openingEndsAt, ...this.rateLimits.values()]
    if (this.outlined !== undefined) times.push(this.outlined.from, this.outlined.to)
    const targetChangesAt = Math.min(...times.filter((at) => at > this.at))
    return this.rate < targetRate ? Math.min(targetChangesAt, this.nextRiseAt) : targetChangesAt
  }

  /** Returns how many times faster than normal a new message travels, from 1 to `MAX_SPEEDUP`. */
  private getTrafficSpeedup(): number {
    const { from, to } = SPEEDUP_RANGE_MS
    if (this.trafficMs <= from) return 1
    const progress = Math.min(1, (this.trafficMs - from) / (to - from))
    const maxIncrements = SPEEDUP_DIVISIONS * (MAX_SPEEDUP - 1)
    const increments = Math.floor(maxIncrements * progress)
    return 1 + increments / SPEEDUP_DIVISIONS
  }

  /**
   * Returns the rate at which the shortest election timeout takes `viewingMs` of viewing time, or the rate
   * for an average message if that is higher.
   */
  private rateForTimeout(viewingMs: number): number {
    const { settings } = this
    return Math.max(settings.electionTimeoutMin / viewingMs, getAverageLatency(settings) / CROSSING_MS)
  }
}

/** Returns the average latency of a link in µs, at least 1. */
const getAverageLatency = ({ latencyMin, latencyMax }: PaceSettings): number =>
  Math.max(1, (latencyMin + latencyMax) / 2)
