// Works out what the Safety panel says about each safety property: whether it holds, and with which caveat. Also
// explains why a run has halted. The input comes from the checker, which tests the properties as the run goes on.

import type { Micros, ServerId } from '#core/base/ids.ts'
import {
  FIGURE_3_PROPERTIES,
  type NonFatalCheckerFinding,
  type SafetyPropertyId,
  type SafetyViolation,
  violatesRaftGuarantee,
} from '#core/check/properties.ts'
import { formatList } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { BrokenAssumption, Fact } from '#core/simulation/model/facts.ts'
import { formatNodeList } from '../node-list.ts'

/** Whether a safety property holds at some point in a run. `note` is a caveat to show with the status. */
export type SafetyPropertyStatus = { readonly note: string | null } & (
  | { readonly kind: 'holds' }
  | {
      readonly kind: 'broken'
      /** The time and the event number of the violation. */
      readonly at: Micros
      readonly event: number
      /** Whether Raft guarantees the violated property under the current settings. */
      readonly isGuaranteed: boolean
    }
  | { readonly kind: 'unknown' }
)

/** The checker's findings so far, and the servers whose disks have lost data. */
interface CheckerResults {
  /** The violations that did not stop the run, and the keys whose linearizability could not be decided. */
  readonly findings: readonly NonFatalCheckerFinding[]
  readonly serversWithDataLoss: readonly ServerId[]
  /** Whether the user has edited a server's state or a message in a way that Raft does not tolerate. */
  readonly hasUnsafeEdit?: boolean
}

/**
 * Derives a safety property's status from the checker's findings. The status is `unknown` only for
 * linearizability, when a key was incremented or had too many concurrent operations to check.
 */
export function getSafetyPropertyStatus(id: SafetyPropertyId, results: CheckerResults): SafetyPropertyStatus {
  const findings = results.findings
  const note = describeCaveat(id, results)

  // Report the first violation of a guarantee. The only violation that Raft allows is a command that is applied twice
  // without a client session (§8), so that one is reported only if there is no other.
  const violations = findings.filter((finding): finding is SafetyViolation => finding.kind === id)
  const violation = violations.find(violatesRaftGuarantee) ?? violations[0]
  if (violation !== undefined) {
    const { at, event } = violation
    const isGuaranteed = violatesRaftGuarantee(violation)
    return { kind: 'broken', at, event, isGuaranteed, note: isGuaranteed ? note : NO_SESSIONS_NOTE }
  }

  const undecidedKeys = findings.flatMap((finding) => (finding.kind === 'UndecidedKey' ? [finding.key] : []))
  if (id !== 'Linearizability' || undecidedKeys.length === 0) return { kind: 'holds', note }
  const caveat = t(
    'Undecided for {keys}: the checker cannot handle increments or too many concurrent commands. The property holds for all other keys.',
    { keys: formatList(undecidedKeys) },
  )
  return { kind: 'unknown', note: caveat }
}

const NO_SESSIONS_NOTE = t(
  /* id: sessionsOff */ 'Client sessions are off, so a command that is sent again can be applied again.',
)

/** Returns the note on an unsafe edit, or else the one on lost disk data, or `null` if neither applies. */
function describeCaveat(
  id: SafetyPropertyId,
  { serversWithDataLoss, hasUnsafeEdit }: CheckerResults,
): string | null {
  const editCaveat = hasUnsafeEdit ? describeEditCaveat(id) : null
  if (editCaveat !== null) return editCaveat
  return serversWithDataLoss.length === 0 ? null : describeDiskFaultCaveat(id, serversWithDataLoss)
}

/**
 * The properties that the checker skips at the instant of an unsafe edit. Lowering a server's term by hand, for
 * example, does not count as a violation of `TermsRise`.
 */
const PROPERTIES_EXEMPT_FROM_EDITS: readonly SafetyPropertyId[] = [
  'TermsRise',
  'OneVote',
  'CommitRises',
  'IndexOrder',
]

/** Returns a note on how an unsafe edit affects a safety property, or `null` if no note applies. */
function describeEditCaveat(id: SafetyPropertyId): string | null {
  if (FIGURE_3_PROPERTIES.includes(id))
    return t(
      'After an edit that Raft does not tolerate, this property is not guaranteed. Violations are still reported.',
    )
  return PROPERTIES_EXEMPT_FROM_EDITS.includes(id)
    ? t('An edit does not itself count as a violation. Any violations that it causes do count.')
    : null
}

/** Returns a note on how lost disk data affects a safety property, or `null` if no note applies. */
function describeDiskFaultCaveat(id: SafetyPropertyId, faulty: readonly ServerId[]): string | null {
  const servers = formatNodeList(faulty)
  switch (id) {
    case 'TermsRise':
    case 'OneVote':
    case 'LeaderAppendOnly':
    case 'CommitRises':
      return t(
        'The data loss on {servers} does not itself count as a violation, because Raft assumes that disks never lose data. Any violations that it causes do count.',
        { servers },
      )
    case 'CommittedStays':
      return t(
        'Data was lost on {servers}, so Raft does not guarantee this property. Violations are still reported.',
        { servers },
      )
    default:
      return null
  }
}

/** Returns the heading for a run that was halted by a simulator limit or a server's failed invariant. */
export function formatSimulationHaltTitle(fact: Fact | null): string {
  if (fact?.kind === 'TooManyMessages') return t('Too many messages')
  return fact?.kind === 'TooLong' ? t('Run too long') : t('Impossible state')
}

/**
 * Explains why a run cannot continue.
 * @param fact What halted the run, or `null` if a safety violation did.
 * @param brokenAssumption The assumption of Raft that the run had broken by then, if any.
 */
export function describeHaltReason(
  fact: Fact | null,
  brokenAssumption: BrokenAssumption | null = null,
): string {
  if (fact?.kind === 'TooManyMessages')
    return t('Too many messages are in flight for the simulation to continue.')
  if (fact?.kind === 'TooLong') return t('This run is too long for any more events to be recorded.')
  if (brokenAssumption === 'UnsafeEdit') return t('An edit has voided Raft’s guarantees.')
  if (brokenAssumption === 'DataLoss') return t('A disk lost data, so Raft’s guarantees no longer apply.')
  if (brokenAssumption === 'ForcedConfiguration')
    return t(
      'A configuration was forced without the old majority’s consent, so Raft’s guarantees no longer apply.',
    )
  return t('This event violated one of Raft’s guarantees, so anything after it would be meaningless.')
}
