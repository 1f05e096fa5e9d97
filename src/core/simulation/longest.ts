import type { Fact } from './facts.ts'
import type { WorldState } from './world-state.ts'

/** What a run leaves behind that has to be remembered as long as it goes on, and how many events it takes. */
export interface RunLimits {
  readonly events: number
  /** Entries that leaders have appended. */
  readonly entries: number
  /** What clients have asked for. */
  readonly commands: number
  readonly terms: number
}

/** A run stops here. An idle cluster comes to the latest moment that a scenario can name, which takes 180 million events. */
export const DEFAULT_RUN_LIMITS: RunLimits = {
  events: 250_000_000,
  entries: 300_000,
  commands: 300_000,
  terms: 300_000,
}

/** In what a run has become longer than `most`; `null` if in nothing. */
export function findExceededRunLimit(
  { events, entries, terms, clients }: Pick<WorldState, 'events' | 'entries' | 'terms' | 'clients'>,
  limits: RunLimits,
): Fact | null {
  let commands = 0
  for (const { lastSerial } of clients) commands += lastSerial
  if (events >= limits.events) return tooLong('events', limits)
  if (entries >= limits.entries) return tooLong('entries', limits)
  if (commands >= limits.commands) return tooLong('commands', limits)
  return terms >= limits.terms ? tooLong('terms', limits) : null
}

const tooLong = (what: keyof RunLimits, limits: RunLimits): Fact => ({
  kind: 'TooLong',
  what,
  most: limits[what],
})
