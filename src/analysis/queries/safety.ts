import type { ServerId } from '#core/base/ids.ts'
import type { SafetyCheckedSimulationHistory } from '#core/check/checked-history.ts'
import {
  FIGURE_3_PROPERTIES,
  type NonFatalCheckerFinding,
  type SafetyPropertyId,
  type SafetyViolation,
  violatesRaftGuarantee,
} from '#core/check/properties.ts'
import { findAssumptionBrokenSoFar } from '#core/simulation/interventions/broken-assumptions.ts'
import { hasHadUnsafeSetting, hasUnsafeEdit } from '#core/simulation/interventions/intervention-traits.ts'
import type { BrokenAssumption } from '#core/simulation/model/facts.ts'

/** The results of the safety checks up to a position in a run. */
export interface SafetyCheckSummary {
  /** How many of the five safety properties in Figure 3 of the Raft paper have not been violated. */
  readonly heldPropertyCount: number
  /** The violations and inconclusive checks so far, in event order. */
  readonly findings: readonly NonFatalCheckerFinding[]
  /** The safety properties that were violated although Raft guarantees them under the cluster's settings. */
  readonly violatedProperties: readonly SafetyPropertyId[]
  /** The indexes of the events after which playback pauses: violations, and breakpoints in the user's own code. */
  readonly pauseEvents: readonly number[]
  /** Servers that have lost persistent state. */
  readonly serversWithDataLoss: readonly ServerId[]
  /** An assumption of Raft that the run has broken, if any. */
  readonly brokenAssumption: BrokenAssumption | null
  /** Whether a server's state or a message has been edited by hand in a way that Raft does not tolerate. */
  readonly hasUnsafeEdit: boolean
  /** Whether a bug or another setting has put Raft's invariants at risk, even if it is off by now. */
  readonly hasHadUnsafeSetting: boolean
}

/**
 * Summarizes the safety checks up to the history's current position. The page and the command line both use this
 * summary, so they always agree.
 */
export function summarizeSafetyChecks(history: SafetyCheckedSimulationHistory): SafetyCheckSummary {
  const { end, world } = history
  const hasHappened = ({ event }: { readonly event: number }) => event < world.eventCount
  const pastFindings = history.findings.filter(hasHappened)
  const fatalViolation = end !== null && hasHappened(end) ? end.verdict : null
  const findings: readonly NonFatalCheckerFinding[] =
    fatalViolation === null ? pastFindings : [...pastFindings, fatalViolation]
  const violations = listViolations(findings).filter(violatesRaftGuarantee)
  const violatedProperties = [...new Set(violations.map(({ kind }) => kind))]
  const pauseEvents = violations.map(({ event }) => event)
  const heldPropertyCount = FIGURE_3_PROPERTIES.filter((id) => !violatedProperties.includes(id)).length
  const serversWithDataLoss = world.hosts
    .filter(({ diskFailureCount, hasLostLogTail }) => diskFailureCount > 0 || hasLostLogTail)
    .map(({ id }) => id)
  return {
    heldPropertyCount,
    findings,
    violatedProperties,
    pauseEvents,
    serversWithDataLoss,
    brokenAssumption: findAssumptionBrokenSoFar(world.hosts),
    hasUnsafeEdit: hasUnsafeEdit(world),
    hasHadUnsafeSetting: hasHadUnsafeSetting(world),
  }
}

/** Returns the checker's findings, except those that say that a key's linearizability could not be decided. */
export const listViolations = (notes: readonly NonFatalCheckerFinding[]): SafetyViolation[] =>
  notes.filter((note) => note.kind !== 'UndecidedKey')

/** Returns the most serious violation detected at event index `event`, or `null` if there is none. */
export function findViolationAtEvent(
  { findings, end }: SafetyCheckedSimulationHistory,
  event: number,
): SafetyViolation | null {
  if (end !== null && end.event === event && end.verdict !== null) return end.verdict
  const violations = listViolations(findings).filter((note) => note.event === event)
  return violations.find(violatesRaftGuarantee) ?? violations[0] ?? null
}
