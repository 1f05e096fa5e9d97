// Finds what to blame for a safety violation: the point at which the run left what Raft allows or assumes.

import type { ServerId } from '#core/base/ids.ts'
import { BUG_DEFINITIONS } from '#core/bugs/definitions.ts'
import type { ObservedClientOperation } from '#core/check/linearizability/client-operation.ts'
import type {
  NonFatalCheckerFinding,
  RepeatedWrite,
  SafetyPropertyId,
  SafetyViolation,
} from '#core/check/properties.ts'
import { isKeyValueCommand, isSamePayload } from '#core/raft/model/commands.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { findBrokenAssumption } from '#core/simulation/interventions/broken-assumptions.ts'
import type { EditableVariable, MessageField } from '#core/simulation/model/edit.ts'
import { type BrokenAssumption, type Fact, isLogTailLoss } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'

/** What a safety violation is blamed on. */
export type ViolationCause =
  /** A write without a session was applied twice (§8). Unless `wasRetried`, the network duplicated it. */
  | { readonly kind: 'RepeatedWrite'; readonly write: RepeatedWrite; readonly wasRetried: boolean }
  | { readonly kind: BreachKind; readonly record: FactRecord }

type BreachKind =
  | 'Bug'
  | BrokenAssumption
  /** A server that was behind answered a read without consulting a majority (Thesis §6.4). */
  | 'UnconfirmedRead'
  /** A leader relied on its lease after another had been elected (Thesis §6.4.1). */
  | 'OutlivedLease'
  /** Several voters changed at once, without joint consensus (§6). */
  | 'ConfigurationJump'
  /** A leader changed the voters before it had committed an entry from its own term. */
  | 'EarlyConfigurationChange'

/** The faults that a violation does not need, as `findHarmlessFaults` finds them. */
export interface HarmlessFaults {
  /** Bugs and unsafe settings. */
  readonly settings: readonly (keyof Settings)[]
  /** The event indexes of data losses, forced configurations and edits. */
  readonly events: readonly number[]
}

/** Rules out no fault as the cause. */
export const NO_HARMLESS_FAULTS: HarmlessFaults = { settings: [], events: [] }

type Breach = Extract<ViolationCause, { record: FactRecord }>
type Records = readonly FactRecord[]
type LinearizabilityViolation = Extract<SafetyViolation, { kind: 'Linearizability' }>

/**
 * Finds the cause of a violation, or returns `null` if the facts show none. Of several faults that can lead to it,
 * prefers the last one that concerns the same entry or property.
 * @param facts The run's facts up to and including the violation's event.
 * @param violation The violation, or `null` for a server's failed invariant.
 * @param notes The checker's findings about the run.
 * @param harmless The faults that are not to be blamed.
 */
export function findViolationCause(
  facts: Records,
  violation: SafetyViolation | null,
  notes: readonly NonFatalCheckerFinding[],
  harmless: HarmlessFaults,
): ViolationCause | null {
  // The description of this violation gives its cause.
  if (violation?.kind === 'ExactlyOnce' && !violation.promised) return null
  if (violation?.kind === 'Linearizability') return findCauseOfWrongReply(facts, violation, notes, harmless)
  const breaches = listBreaches(facts, harmless).filter(
    ({ record }) =>
      record.fact.kind !== 'BugTriggered' ||
      listViolable(record.fact).some((kind) => kind !== 'Linearizability'),
  )
  const direct = violation === null ? [] : breaches.filter((breach) => isDirectCause(breach, violation))
  const closest = violation && direct.findLast(({ record }) => !isEditElsewhere(record.fact, violation))
  // Without a direct cause, one violation has led to another.
  return closest ?? direct.at(-1) ?? breaches.at(-1) ?? null
}

function findCauseOfWrongReply(
  facts: Records,
  { evidence, repeated, event }: LinearizabilityViolation,
  notes: readonly NonFatalCheckerFinding[],
  harmless: HarmlessFaults,
): ViolationCause | null {
  const read = evidence.operations.flatMap((operation) => findLaggingRead(facts, operation) ?? []).at(-1)
  if (repeated !== undefined && (read === undefined || read.fact.index >= repeated.index))
    return { kind: 'RepeatedWrite', write: repeated, wasRetried: wasRetried(facts, repeated) }
  const breaches = listBreaches(facts, harmless)
  if (read !== undefined) {
    const { server, way } = read.fact
    const shortcut = breaches.findLast(
      ({ record: { event, fact } }) => event === read.event && canViolate(fact, 'Linearizability', server),
    )
    if (shortcut !== undefined) return shortcut
    const setting = way.kind === 'local' ? 'reads' : way.kind === 'stale' ? 'followerReads' : null
    if (setting !== null && !harmless.settings.includes(setting))
      return { kind: 'UnconfirmedRead', record: read }
    const leader = way.kind === 'follower' ? way.leader : server
    const bug = breaches.findLast(
      ({ record: { event, fact } }) => event <= read.event && canViolate(fact, 'Linearizability', leader),
    )
    if (bug !== undefined) return bug
  }
  if (evidence.source === null && evidence.found !== null) {
    // A value that no client wrote comes from an edited entry.
    const forgery = breaches.findLast(
      ({ record: { fact } }) =>
        (fact.kind === 'LogEdited' && fact.lastIndex >= fact.first) ||
        (fact.kind === 'MessageEdited' && fact.field === 'entries'),
    )
    if (forgery !== undefined) return forgery
  }
  const earlier = notes.findLast((note) => note.event <= event && ENTRY_LOSSES.includes(note.kind))
  if (earlier !== undefined && earlier.kind !== 'UndecidedKey')
    return findViolationCause(
      facts.filter((record) => record.event <= earlier.event),
      earlier,
      notes,
      harmless,
    )
  const edit = breaches.findLast(({ kind }) => kind === 'UnsafeEdit')
  if (edit !== undefined) return edit
  if (read?.fact.way.kind === 'lease') return blameLease(breaches, read)
  if (read?.fact.way.kind === 'follower') {
    const { leader } = read.fact.way
    const grant = facts.findLast(
      ({ event, fact }) => event <= read.event && fact.kind === 'ReadIndexGranted' && fact.server === leader,
    )
    if (grant?.fact.kind === 'ReadIndexGranted' && grant.fact.byLease) return blameLease(breaches, grant)
  }
  return breaches.at(-1) ?? null
}

/** Blames a lease that outlived its leader on any server's bug in a rule that leases depend on, or else on the clocks. */
const blameLease = (breaches: readonly Breach[], use: FactRecord): Breach =>
  breaches.findLast(
    ({ record: { event, fact } }) =>
      event <= use.event && fact.kind === 'BugTriggered' && BUG_DEFINITIONS[fact.bug].needs === 'lease',
  ) ?? { kind: 'OutlivedLease', record: use }

const ENTRY_LOSSES: readonly NonFatalCheckerFinding['kind'][] = ['LeaderCompleteness', 'StateMachineSafety']

type ReadRecord = FactRecord & { readonly fact: Extract<Fact, { kind: 'ReadAnswered' }> }

/** Finds the answer to a read that bypassed the log, if it lacked entries that had been committed by then. */
function findLaggingRead(
  facts: Records,
  { client, command, invoked, answered }: ObservedClientOperation,
): ReadRecord | null {
  if (answered?.result.kind !== 'Found') return null
  const { value } = answered.result
  const read = facts.findLast(
    (record): record is ReadRecord =>
      record.event > invoked.event &&
      record.event < answered.event &&
      record.fact.kind === 'ReadAnswered' &&
      record.fact.client === client &&
      record.fact.key === command.key &&
      record.fact.value === value,
  )
  if (read === undefined) return null
  // A data loss can undo commits, so the earlier ones count only if nothing has been committed since.
  const commits = facts.filter(({ event, fact }) => event <= read.event && fact.kind === 'Committed')
  const loss = facts.findLast(
    ({ event, fact }) => event < (commits.at(-1)?.event ?? 0) && isLogTailLoss(fact),
  )
  const isBehind = commits.some(
    ({ event, fact }) =>
      event > (loss?.event ?? -1) && fact.kind === 'Committed' && fact.last > read.fact.index,
  )
  return isBehind ? read : null
}

const wasRetried = (facts: Records, { client, command }: RepeatedWrite): boolean =>
  facts.some(
    ({ fact }) =>
      fact.kind === 'ClientSent' &&
      fact.attempt > 1 &&
      fact.client === client &&
      isKeyValueCommand(fact.command) &&
      isSamePayload(fact.command, command),
  )

/** Whether a fact reports the effect of a fault that a violation does not need. */
export function isHarmless({ event, fact }: FactRecord, { settings, events }: HarmlessFaults): boolean {
  if (fact.kind === 'BugTriggered') return settings.includes(fact.bug)
  if (findBrokenAssumption(fact) === null) return false
  return fact.kind === 'ServerCrashed' ? settings.includes('replyBeforeFsync') : events.includes(event)
}

/** Lists the events at which the run broke one of Raft's rules or assumptions, oldest first, except harmless ones. */
function listBreaches(facts: Records, harmless: HarmlessFaults): Breach[] {
  const breaches: Breach[] = []
  const leadersWithoutCommit = new Set<ServerId>()
  for (const record of facts) {
    const { fact } = record
    const assumption = findBrokenAssumption(fact)
    if (assumption !== null) breaches.push({ kind: assumption, record })
    else if (fact.kind === 'BecameLeader') leadersWithoutCommit.add(fact.server)
    else if (fact.kind === 'Committed') leadersWithoutCommit.delete(fact.server)
    else if (listViolable(fact).length > 0) breaches.push({ kind: 'Bug', record })
    else if (fact.kind === 'ConfigurationAppended' && breaches.at(-1)?.record.event !== record.event) {
      const { was, configuration: now } = fact
      if (was.next !== null || now.next !== null) continue
      const changed = [...was.voters, ...now.voters].filter(
        (id) => was.voters.includes(id) !== now.voters.includes(id),
      )
      if (changed.length > 1) breaches.push({ kind: 'ConfigurationJump', record })
      else if (changed.length === 1 && leadersWithoutCommit.has(fact.server))
        breaches.push({ kind: 'EarlyConfigurationChange', record })
    }
  }
  return breaches.filter(({ kind, record }) => {
    if (kind === 'ConfigurationJump') return !harmless.settings.includes('membership')
    if (kind === 'EarlyConfigurationChange') return !harmless.settings.includes('changeAfterOwnEntry')
    return !isHarmless(record, harmless)
  })
}

/** Whether a breach can produce this violation by itself, rather than by way of another violation. */
function isDirectCause({ kind, record: { fact } }: Breach, violation: SafetyViolation): boolean {
  const [offender] = violation.servers
  if (kind === 'UnsafeEdit') return listViolableByEdit(fact).includes(violation.kind)
  const changesVoters = CHANGES_VOTERS[kind]
  const byRule = canViolate(fact, violation.kind)
  switch (violation.kind) {
    case 'OneVote':
    case 'TermsRise':
    case 'CommitRises':
      return canViolate(fact, violation.kind, offender)
    case 'ElectionSafety':
      return changesVoters || fact.kind === 'StorageLost' || byRule
    case 'IndexOrder': {
      const appliesEarly = fact.kind === 'BugTriggered' && fact.bug === 'applyUncommitted'
      const isAppliedEarly = violation.lastApplied > violation.commitIndex
      return canViolate(fact, violation.kind, offender) && appliesEarly === isAppliedEarly
    }
    case 'CommittedStays':
      return losesEntry(fact, violation.index) || (!violation.outside && (changesVoters || byRule))
    case 'LeaderCompleteness':
    case 'StateMachineSafety':
      return changesVoters || losesEntry(fact, violation.index) || byRule
    default:
      return byRule
  }
}

const CHANGES_VOTERS: Readonly<Record<BreachKind, boolean>> = {
  Bug: false,
  DataLoss: false,
  UnsafeEdit: false,
  UnconfirmedRead: false,
  OutlivedLease: false,
  ForcedConfiguration: true,
  ConfigurationJump: true,
  EarlyConfigurationChange: true,
}

const ELECTION_PROPERTIES: readonly SafetyPropertyId[] = ['ElectionSafety', 'OneVote', 'TermsRise']
const COMMIT_PROPERTIES: readonly SafetyPropertyId[] = [
  'CommittedStays',
  'LeaderCompleteness',
  'StateMachineSafety',
]
const LOG_PROPERTIES: readonly SafetyPropertyId[] = [
  ...COMMIT_PROPERTIES,
  'LogMatching',
  'LogTermsRise',
  'LeaderAppendOnly',
]

/** For each part of the state, the properties that an unsafe edit of it can violate by itself. */
const VIOLABLE_BY_EDIT: Readonly<
  Record<EditableVariable | MessageField | 'entries', readonly SafetyPropertyId[]>
> = {
  currentTerm: ELECTION_PROPERTIES,
  votedFor: ELECTION_PROPERTIES,
  term: ELECTION_PROPERTIES,
  voteGranted: ELECTION_PROPERTIES,
  commitIndex: COMMIT_PROPERTIES,
  matchIndex: COMMIT_PROPERTIES,
  lastLogIndex: COMMIT_PROPERTIES,
  lastLogTerm: COMMIT_PROPERTIES,
  leaderCommit: COMMIT_PROPERTIES,
  success: COMMIT_PROPERTIES,
  lastVouchedIndex: COMMIT_PROPERTIES,
  prevLogIndex: LOG_PROPERTIES,
  prevLogTerm: LOG_PROPERTIES,
  entries: LOG_PROPERTIES,
  lastApplied: ['StoreFollowsLog', 'IndexOrder', 'ExactlyOnce', 'Linearizability'],
  nextIndex: [],
}

function listViolableByEdit(fact: Fact): readonly SafetyPropertyId[] {
  if (fact.kind === 'VariableEdited') return VIOLABLE_BY_EDIT[fact.name]
  if (fact.kind === 'MessageEdited') return VIOLABLE_BY_EDIT[fact.field]
  return fact.kind === 'LogEdited' ? LOG_PROPERTIES : []
}

/** Whether a fact reports an edit of other servers, or of later entries, than a violation is about. */
function isEditElsewhere(fact: Fact, violation: SafetyViolation): boolean {
  const { servers } = violation
  if (fact.kind === 'LogEdited') return 'index' in violation && fact.first > violation.index
  if (fact.kind === 'MessageEdited') return !servers.some((id) => id === fact.to || id === fact.from)
  return (fact.kind === 'VariableEdited' || fact.kind === 'TimerEdited') && !servers.includes(fact.server)
}

/** Returns the properties that the bug in a fact can violate by itself. Other facts have none. */
const listViolable = (fact: Fact): readonly SafetyPropertyId[] =>
  (fact.kind === 'BugTriggered' && BUG_DEFINITIONS[fact.bug].violates) || []

const canViolate = (fact: Fact, property: SafetyPropertyId, server?: ServerId): boolean =>
  fact.kind === 'BugTriggered' &&
  listViolable(fact).includes(property) &&
  fact.server === (server ?? fact.server)

/** Whether a data loss covered the log index. */
function losesEntry(fact: Fact, index: number): boolean {
  if (fact.kind === 'StorageLost') return fact.what === 'disk'
  if (fact.kind === 'LogTailLost') return fact.first <= index && index <= fact.last
  return (
    fact.kind === 'ServerCrashed' && fact.lastIndex < index && index <= fact.lastIndex + (fact.unwritten ?? 0)
  )
}
