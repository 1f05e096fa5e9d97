// How fast simulated time passes between holds. A "rate" is in simulated µs per millisecond of viewing time.

import type { Settings } from '#core/simulation/model/settings.ts'

export type PaceSettings = Pick<Settings, 'latencyMin' | 'latencyMax' | 'electionTimeoutMin'>

/** The viewing time in which a message with news crosses a link of average latency. */
const CROSSING_MS = 1200
/** The viewing time in which the shortest election timeout passes while no news is in flight. */
const IDLE_TIMEOUT_MS = 1000
/** The same after a leader has crashed, when the race between the timers decides who takes over. */
const RACE_TIMEOUT_MS = 2800
/** The same at the start of a run, so that the opening caption can be read before the first election. */
const OPENING_TIMEOUT_MS = 2300
/** Latencies are rounded to the average times a power of this, so that ordinary jitter leaves the rate steady. */
const LATENCY_CLASS_RATIO = 2.5
/** The rate rises by this factor in each step of this much viewing time. It falls at once. */
const ACCELERATION = { factor: 1.25, stepMs: 40 } as const
/** Traffic without a key event speeds up over this range of viewing time, up to `MAX_SPEEDUP` times. */
const SPEEDUP_RANGE_MS = { from: 3500, to: 6500 } as const
const MAX_SPEEDUP = 4

/** A stretch of simulated time that passes at a constant rate, from `at` until the next stretch. Times are in µs. */
export interface Stretch {
  readonly at: number
  readonly rate: number
  /** Set if there is nothing to watch: no news is in flight, and no timers are racing. */
  readonly isIdle?: boolean
}

/** Chooses the rate from the news in flight. It knows only the past, so more simulation never changes its choices. */
export class Pace {
  private settings: PaceSettings
  /** For each rate that some news needs, when the last such message arrives. */
  private readonly limits = new Map<number, number>()
  /** The simulated time at which the opening ends: at the first hold, or after the shortest election timeout. */
  private openingEndsAt: number
  private at = 0
  private rate: number
  /** The earliest simulated time at which the rate may rise again. */
  private nextRiseAt = 0
  /** The viewing time spent on news since the last key event. */
  private trafficMs = 0
  /** The viewing time since news was last in flight. */
  idleMs = 0

  constructor(settings: PaceSettings) {
    this.settings = settings
    this.openingEndsAt = settings.electionTimeoutMin
    this.rate = this.idleRate()
  }

  changeSettings(changes: Partial<PaceSettings>): void {
    this.settings = { ...this.settings, ...changes }
  }

  /** Slows down for a message that is sent now and takes `transitTime` µs. */
  addSignificantMessage(transitTime: number): void {
    const average = getAverageLatency(this.settings)
    const latencyClass = Math.round(Math.log(transitTime / average) / Math.log(LATENCY_CLASS_RATIO))
    const normalRate = (average * LATENCY_CLASS_RATIO ** latencyClass) / CROSSING_MS
    // A message on a very slow link does not count as traffic.
    if (normalRate > this.idleRate()) return
    const rate = normalRate * this.speedup()
    this.limits.set(rate, Math.max(this.at + transitTime, this.limits.get(rate) ?? 0))
  }

  /** Slows down for the shortest election timeout, so that the followers' timers are seen running out. */
  addTimerRace(): void {
    const { electionTimeoutMin } = this.settings
    const rate = this.idleRate(RACE_TIMEOUT_MS)
    this.limits.set(rate, Math.max(this.at + electionTimeoutMin, this.limits.get(rate) ?? 0))
  }

  /** Returns to the slow rate for a key event, so that playback eases out of its hold. */
  restartAfterHold(): void {
    this.openingEndsAt = 0
    this.trafficMs = 0
    this.idleMs = 0
    const slowRate = getAverageLatency(this.settings) / CROSSING_MS
    this.rate = Math.min(this.rate, slowRate)
    this.nextRiseAt = this.at + this.rate * ACCELERATION.stepMs
  }

  /** Moves on to the simulated time `to`, and returns the stretches on the way. */
  advanceTo(to: number): Stretch[] {
    const stretches: Stretch[] = []
    while (this.at < to) {
      const until = Math.min(to, this.chooseRate())
      const { at, rate } = this
      stretches.push({ at, rate, isIdle: this.limits.size === 0 && at >= this.openingEndsAt })
      const ms = (until - at) / rate
      this.idleMs = this.limits.size === 0 ? this.idleMs + ms : 0

      if (this.limits.size > 0) this.trafficMs += ms
      this.at = until
    }
    return stretches
  }

  /** Returns the stretches that follow if nothing more happens. The last one never ends. */
  forecast(): Stretch[] {
    const copy = new Pace(this.settings)
    for (const [rate, until] of this.limits) copy.limits.set(rate, until)
    copy.openingEndsAt = this.openingEndsAt
    copy.at = this.at
    copy.rate = this.rate
    copy.nextRiseAt = this.nextRiseAt
    return copy.advanceTo(Infinity)
  }

  /** Sets the rate for the current time, and returns the simulated time until which it applies. */
  private chooseRate(): number {
    const isOpening = this.at < this.openingEndsAt
    let wanted = this.idleRate(isOpening ? OPENING_TIMEOUT_MS : IDLE_TIMEOUT_MS)
    let until = isOpening ? this.openingEndsAt : Infinity
    for (const [rate, arrivesAt] of this.limits) {
      if (arrivesAt <= this.at) this.limits.delete(rate)
      else {
        wanted = Math.min(wanted, rate)
        until = Math.min(until, arrivesAt)
      }
    }
    if (wanted < this.rate || (wanted > this.rate && this.at >= this.nextRiseAt)) {
      this.rate = Math.min(wanted, this.rate * ACCELERATION.factor)
      this.nextRiseAt = this.at + this.rate * ACCELERATION.stepMs
    }
    return this.rate < wanted ? Math.min(until, this.nextRiseAt) : until
  }

  /** Returns how much faster than normal news travels, in steps of a quarter. */
  private speedup(): number {
    const { from, to } = SPEEDUP_RANGE_MS
    const share = Math.max(0, Math.min(1, (this.trafficMs - from) / (to - from)))
    return 1 + Math.floor(4 * (MAX_SPEEDUP - 1) * share) / 4
  }

  /** Returns the rate at which the shortest election timeout takes `timeoutMs`, unless news would travel faster. */
  private idleRate(timeoutMs = IDLE_TIMEOUT_MS): number {
    const { settings } = this
    return Math.max(settings.electionTimeoutMin / timeoutMs, getAverageLatency(settings) / CROSSING_MS)
  }
}

/** Returns the average latency of a link in µs, at least 1. */
const getAverageLatency = ({ latencyMin, latencyMax }: PaceSettings): number =>
  Math.max(1, (latencyMin + latencyMax) / 2)
