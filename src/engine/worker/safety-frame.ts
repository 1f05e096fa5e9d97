import {
  type CheckerNote,
  FIGURE_3_PROPERTIES,
  type SafetyViolation,
  violatesGuarantee,
} from '../../core/check/properties.ts'
import type { SimulationHistory } from '../../core/simulation/history.ts'
import type { SafetyFrame } from '../protocol/protocol.ts'

/** A simulation history whose events are checked for safety violations as they are computed. */
export type CheckedHistory = SimulationHistory<SafetyViolation, CheckerNote>

/** Summarizes the safety checks up to the history's current position. */
export function buildSafetyFrame({ notes, end, world }: CheckedHistory): SafetyFrame {
  const past = notes.filter(({ event }) => event < world.events)
  const last = end !== null && end.event < world.events ? end.verdict : null
  const all: readonly CheckerNote[] = last === null ? past : [...past, last]
  const violations = all.filter(
    (note): note is SafetyViolation => note.kind !== 'Untold' && violatesGuarantee(note),
  )
  const broken = violations.map(({ kind }) => kind)
  const stops = violations.map(({ event }) => event)
  const held = FIGURE_3_PROPERTIES.filter((id) => !broken.includes(id)).length
  const faulty = world.hosts.filter(({ losses }) => losses > 0).map(({ id }) => id)
  return { held, notes: all, broken, stops, faulty }
}

/** Returns the most serious violation detected at event index `event`, or `null` if there is none. */
export function findViolationAtEvent({ notes, end }: CheckedHistory, event: number): SafetyViolation | null {
  if (end !== null && end.event === event && end.verdict !== null) return end.verdict
  const here = notes.flatMap((note) => (note.event === event && note.kind !== 'Untold' ? [note] : []))
  return here.find(violatesGuarantee) ?? here[0] ?? null
}
