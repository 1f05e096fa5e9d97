import type { Fact } from './facts.ts'
import type { WorldState } from './world-state.ts'

/** What a run leaves behind that has to be remembered as long as it goes on, and how many events it takes. */
export interface Length {
  readonly events: number
  /** Entries that leaders have appended. */
  readonly entries: number
  /** What clients have asked for. */
  readonly commands: number
  readonly terms: number
}

/** A run stops here. An idle cluster comes to the latest moment that a scenario can name, which takes 180 million events. */
export const LONGEST: Length = { events: 250_000_000, entries: 300_000, commands: 300_000, terms: 300_000 }

/** In what a run has become longer than `most`; `null` if in nothing. */
export function excessOf(
  { events, entries, terms, clients }: Pick<WorldState, 'events' | 'entries' | 'terms' | 'clients'>,
  most: Length,
): Fact | null {
  let commands = 0
  for (const { lastSerial } of clients) commands += lastSerial
  if (events >= most.events) return tooLong('events', most)
  if (entries >= most.entries) return tooLong('entries', most)
  if (commands >= most.commands) return tooLong('commands', most)
  return terms >= most.terms ? tooLong('terms', most) : null
}

const tooLong = (what: keyof Length, most: Length): Fact => ({ kind: 'TooLong', what, most: most[what] })
