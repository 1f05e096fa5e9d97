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
import { formatNodeList } from '../sentence.ts'

/** Whether a safety property holds at some point in a run. `note` is a caveat to show with the status. */
export type SafetyPropertyStatus = { readonly note: string | null } & (
  | { readonly kind: 'holds' }
  | {
      readonly kind: 'broken'
      readonly at: Micros
      readonly event: number
      /** Whether Raft guarantees the violated property under the current settings. */
      readonly isGuaranteed: boolean
    }
  | { readonly kind: 'unknown' }
)

/** The checker's findings so far, and the servers whose disks have lost data. */
interface CheckerResults {
  readonly notes: readonly NonFatalCheckerFinding[]
  readonly serversWithDataLoss: readonly ServerId[]
  readonly hasUnsafeEdit?: boolean
}

/**
 * Derives a safety property's status from the checker's findings. The status is `unknown` only for
 * linearizability, when a key was incremented or had too many concurrent operations to check.
 */
export function getSafetyPropertyStatus(
  id: SafetyPropertyId,
  { notes, serversWithDataLoss, hasUnsafeEdit }: CheckerResults,
): SafetyPropertyStatus {
  const all = notes.filter((note): note is SafetyViolation => note.kind === id)
  const broken = all.find(violatesRaftGuarantee) ?? all[0]
  const diskNote = serversWithDataLoss.length === 0 ? null : describeDiskFaultCaveat(id, serversWithDataLoss)
  const note = (hasUnsafeEdit ? describeEditCaveat(id) : null) ?? diskNote
  if (broken !== undefined) {
    const { at, event } = broken
    const isGuaranteed = violatesRaftGuarantee(broken)
    return { kind: 'broken', at, event, isGuaranteed, note: isGuaranteed ? note : NO_SESSIONS_NOTE }
  }
  const keys = notes.flatMap((entry) => (entry.kind === 'UndecidedKey' ? [entry.key] : []))
  if (id !== 'Linearizability' || keys.length === 0) return { kind: 'holds', note }
  const caveat = t(
    'Undecided for {keys}: the checker cannot handle increments or too many concurrent commands. The property holds for all other keys.',
    {
      keys: formatList(keys),
    },
  )
  return { kind: 'unknown', note: caveat }
}

const NO_SESSIONS_NOTE = t(
  /* id: sessionsOff */ 'Client sessions are off, so a command that is sent again can be applied again.',
)

/** Returns a note on how an unsafe edit affects a safety property, or `null` if no note applies. */
function describeEditCaveat(id: SafetyPropertyId): string | null {
  if (FIGURE_3_PROPERTIES.includes(id))
    return t(
      'After an edit that Raft does not tolerate, this property is not guaranteed. Violations are still reported.',
    )
  return id === 'TermsRise' || id === 'OneVote' || id === 'CommitRises' || id === 'IndexOrder'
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
 * Explains why a run cannot continue. `fact` is the fact that halted it, or `null` for a safety violation.
 * @param broken The assumption that the run had broken by then, if any.
 */
export function describeHaltReason(fact: Fact | null, broken: BrokenAssumption | null = null): string {
  if (fact?.kind === 'TooManyMessages')
    return t('Too many messages are in flight for the simulation to continue.')
  if (fact?.kind === 'TooLong') return t('This run is too long for any more events to be recorded.')
  if (broken === 'UnsafeEdit') return t('An edit has voided Raft’s guarantees.')
  if (broken === 'DataLoss') return t('A disk lost data, so Raft’s guarantees no longer apply.')
  if (broken === 'ForcedConfiguration')
    return t(
      'A configuration was forced without the old majority’s consent, so Raft’s guarantees no longer apply.',
    )
  return t('This event violated one of Raft’s guarantees, so anything after it would be meaningless.')
}
