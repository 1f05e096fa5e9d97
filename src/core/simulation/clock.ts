import type { Micros } from '../base/ids.ts'
import { NEVER } from '../base/ids.ts'

/**
 * A server's local clock. It read `local` at simulation time `global` and has run at `rate`/1000 speed since.
 */
export interface HostClock {
  readonly local: Micros
  readonly global: Micros
  readonly rate: number
}

export const ACCURATE_CLOCK: HostClock = { local: 0 as Micros, global: 0 as Micros, rate: 1000 }

/** Converts a simulation time to the reading of a server's local clock. */
export function toLocalTime(clock: HostClock, now: Micros): Micros {
  if (clock.rate === 1000) return (clock.local + now - clock.global) as Micros
  return (clock.local + Math.floor(((now - clock.global) * clock.rate) / 1000)) as Micros
}

/** Returns the earliest simulation time at which the clock reads at least `local`. `NEVER` maps to `NEVER`. */
export function toGlobalTime(clock: HostClock, local: Micros): Micros {
  if (local === NEVER) return NEVER
  if (clock.rate === 1000) return (clock.global + local - clock.local) as Micros
  return (clock.global + Math.ceil(((local - clock.local) * 1000) / clock.rate)) as Micros
}

/** Returns a clock that continues from its reading at `now` at a new rate (1000 is normal speed). */
export function withClockRate(clock: HostClock, now: Micros, rate: number): HostClock {
  return { local: toLocalTime(clock, now), global: now, rate }
}
