// The text about the safety properties that are checked during a run: each property's name and definition, and a
// description of each way to violate it. Violations come from deliberate bugs, unsafe settings, manual edits and faults
// that Raft does not tolerate.

import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, type NodeId, type ServerId } from '#core/base/ids.ts'
import type { ObservedClientOperation, StoredKeyValue } from '#core/check/linearizability/client-operation.ts'
import type { LinearizabilityEvidence } from '#core/check/linearizability/evidence.ts'
import type { ConflictingCommands, SafetyPropertyId, SafetyViolation } from '#core/check/properties.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { PaperSection } from '#core/raft/model/facts.ts'
import { formatCommandAsInLog, formatEntryPayload } from '#core/raft/model/format-command.ts'
import { formatCommandResult } from '#core/raft/model/format-result.ts'
import { formatNodeList } from '../node-list.ts'

/** A safety property's display name, definition and section in the Raft paper. */
export interface SafetyPropertyText {
  readonly name: string
  readonly statement: string
  readonly section: PaperSection
}

/**
 * Display text for each safety property, keyed by the checker's short ID for it. The five from Figure 3 of the Raft
 * paper come first.
 */
export const SAFETY_PROPERTY_TEXT: Readonly<Record<SafetyPropertyId, SafetyPropertyText>> = {
  ElectionSafety: {
    name: t('Election Safety'),
    statement: t('A term has at most one leader.'),
    section: 'Fig. 3',
  },
  LeaderAppendOnly: {
    name: t('Leader Append-Only'),
    statement: t('A leader only appends entries to its log. It never overwrites or deletes them.'),
    section: 'Fig. 3',
  },
  LogMatching: {
    name: t('Log Matching'),
    statement: t(
      'If two logs have an entry with the same index and term, they are identical up to that index.',
    ),
    section: 'Fig. 3',
  },
  LeaderCompleteness: {
    name: t('Leader Completeness'),
    statement: t('A committed entry is in the log of every leader of a later term.'),
    section: 'Fig. 3',
  },
  StateMachineSafety: {
    name: t('State Machine Safety'),
    statement: t('No two servers ever apply different entries at the same index.'),
    section: 'Fig. 3',
  },
  TermsRise: {
    name: t('Monotonic Terms'),
    statement: t('A server’s term never decreases, even after a crash.'),
    section: '§5.1',
  },
  OneVote: {
    name: t('One Vote per Term'),
    statement: t('A server never changes or forgets its vote in a term.'),
    section: '§5.2',
  },
  CommitRises: {
    name: t('Monotonic Commit Index'),
    statement: t('While a server is running, its commitIndex and lastApplied never decrease.'),
    section: 'Fig. 2',
  },
  IndexOrder: {
    name: t('Append-Commit-Apply Order'),
    statement: t('A server applies only committed entries, and commits only entries in its log.'),
    section: 'Fig. 2',
  },
  LogTermsRise: {
    name: t('Monotonic Log Terms'),
    statement: t('Terms in a log never decrease, and no entry’s term exceeds its server’s current term.'),
    section: '§5.3',
  },
  StoreFollowsLog: {
    name: t('State Matches Log'),
    statement: t('A server’s data is exactly the result of the commands it has applied.'),
    section: '§5.3',
  },
  CommittedStays: {
    name: t('Commit Durability'),
    statement: t('A committed entry stays on the disks of a majority of the members.'),
    section: '§5.3',
  },
  ExactlyOnce: {
    name: t('Exactly-Once Semantics'),
    statement: t('A client’s command changes the data at most once, no matter how many times it is sent.'),
    section: '§8',
  },
  Linearizability: {
    name: t('Linearizability'),
    statement: t(
      'Each command appears to take effect at a single instant between its request and its reply.',
    ),
    section: '§8',
  },
}

type ViolationText = readonly [whatHappened: string, whyItMatters: string]

type ViolationOf<Kind extends SafetyPropertyId> = SafetyViolation & { kind: Kind }

/** Describes a safety violation as a pair of strings: what happened, and why it is harmful. */
export function describeSafetyViolation(violation: SafetyViolation): ViolationText {
  const { servers } = violation
  // Throughout this file, `server` names the offender, and `other` names the server that it conflicts with, if any.
  const server = serverNameAt(servers, 0)
  const other = serverNameAt(servers, 1)
  switch (violation.kind) {
    case 'ElectionSafety':
      return [
        t(/* id: twoLeadersInTerm */ '{server} and {other} were both leaders in term {term}.', {
          server,
          other,
          term: violation.term,
        }),
        t('Two leaders in the same term can commit different entries at the same index.'),
      ]
    case 'LeaderAppendOnly':
      return [
        t(
          'While {server} was leader in term {term}, its own entry at index {index} was removed or replaced.',
          { server, term: violation.term, index: violation.index },
        ),
        t('Followers replicate the leader’s log, so they may already have committed the old entry.'),
      ]
    case 'LogMatching':
      return [
        describeLogMismatch(violation, server, other),
        t(
          'The AppendEntries consistency check compares only one entry and assumes that all earlier entries match.',
        ),
      ]
    case 'LeaderCompleteness':
      return describeIncompleteLeader(violation, server, other)
    case 'StateMachineSafety':
      return [
        describeAppliedEntries(violation, server, other),
        t('From now on, servers can return different results for the same query.'),
      ]
    case 'TermsRise':
      return [
        t('{server} went from term {oldTerm} back to term {term}.', {
          server,
          oldTerm: violation.oldTerm,
          term: violation.term,
        }),
        t('A server that returns to an earlier term could vote in that term a second time.'),
      ]
    case 'OneVote':
      return describeChangedVote(violation, server)
    case 'CommitRises':
      return describeFallenIndex(violation, server)
    case 'IndexOrder': {
      const { lastApplied, commitIndex, lastLogIndex } = violation
      return [
        t(
          '{server} has applied entries up to index {lastApplied}, and its commitIndex is {commitIndex}. Its log ends at index {lastLogIndex}.',
          { server, lastApplied, commitIndex, lastLogIndex },
        ),
        t('An entry must be in the log before it is committed, and committed before it is applied.'),
      ]
    }
    case 'LogTermsRise':
      return describeMisplacedTerm(violation, server)
    case 'StoreFollowsLog':
      return describeWrongStore(violation, server)
    case 'CommittedStays':
      return describeLostMajority(violation)
    case 'ExactlyOnce':
      return describeRepeatedCommand(violation)
    case 'Linearizability':
      return describeLinearizabilityViolation(violation.evidence, server)
    default:
      return unreachable(violation)
  }
}

/** Describes a `leader` that was elected without an entry that `committer` had marked as committed. */
function describeIncompleteLeader(
  violation: ViolationOf<'LeaderCompleteness'>,
  leader: string,
  committer: string,
): ViolationText {
  const { term, index, entryTerm, committedIn, found: foundTerm, commands } = violation
  const values = { server: leader, term, index, entryTerm }
  // `foundTerm` is the term of the entry that the leader has at that index instead, if any. If the two terms are
  // equal, only the commands tell the entries apart.
  const missingEntrySentence =
    foundTerm === null || foundTerm === entryTerm
      ? t('{server} became leader in term {term} without entry {index} from term {entryTerm}.', values)
      : t(
          '{server} became leader in term {term} without entry {index} from term {entryTerm} (its entry at that index was from term {foundTerm}).',
          { ...values, foundTerm },
        )
  const commitSentence = t('{server} marked that entry as committed in term {term}.', {
    server: committer,
    term: committedIn,
  })
  // The commands are given only if the leader has an entry with the same index and term, but another command.
  // `{otherCommand}` is the committed one, and `{command}` is the leader's.
  const conflictSentence =
    commands === undefined
      ? ''
      : t('It holds {otherCommand}, but {server}’s entry with that index and term held {command}.', {
          server: leader,
          ...nameCommands(commands),
        })
  return [
    joinSentences(missingEntrySentence, commitSentence, conflictSentence),
    t('Followers replicate the leader’s log, so they may erase the committed entry.'),
  ]
}

function describeFallenIndex(violation: ViolationOf<'CommitRises'>, server: string): ViolationText {
  const { variable, oldIndex, index } = violation
  const fall = t('{server}’s {variable} decreased from {oldIndex} to {index}.', {
    server,
    variable,
    oldIndex,
    index,
  })
  if (variable === 'lastApplied')
    return [fall, t('A server must not undo a command, because a client may already have seen its result.')]
  return [
    joinSentences(
      fall,
      t(/* id: fallIsHarmless */ 'That alone harms no client, because nothing that was applied is undone.'),
    ),
    t(
      'Most implementations prevent this, but even the formula in Figure 2 can lower a follower’s commitIndex.',
    ),
  ]
}

function describeChangedVote(violation: ViolationOf<'OneVote'>, server: string): ViolationText {
  const { term, oldVote, votedFor, servers } = violation
  const [voter] = servers
  const values = { server, term, first: formatNodeName(oldVote), isFirstSelf: oldVote === voter }
  return [
    votedFor === null
      ? t(
          '{server} voted for {isFirstSelf, select, true {itself} other {{first}}} in term {term} and then forgot that vote.',
          values,
        )
      : t(
          '{server} voted for {isFirstSelf, select, true {itself} other {{first}}} in term {term} and then for {isSecondSelf, select, true {itself} other {{second}}}.',
          { ...values, second: formatNodeName(votedFor), isSecondSelf: votedFor === voter },
        ),
    t('A server that votes twice in one term can help elect two leaders.'),
  ]
}

function describeMisplacedTerm(violation: ViolationOf<'LogTermsRise'>, server: string): ViolationText {
  const { index, term, before: previousTerm, currentTerm } = violation
  return [
    term < previousTerm
      ? t(
          '{server}’s entry at index {index} is from term {term}, but follows one from term {previousTerm}.',
          { server, index, term, previousTerm },
        )
      : t('{server} is in term {currentTerm}, but its entry at index {index} is from term {term}.', {
          server,
          currentTerm,
          index,
          term,
        }),
    t('Leaders append entries only in their own term, and terms only increase.'),
  ]
}

/** A `null` key means that the server's key-value store has the wrong number of keys. */
function describeWrongStore(violation: ViolationOf<'StoreFollowsLog'>, server: string): ViolationText {
  const { index, key, expected, found } = violation
  return [
    key === null
      ? t('After applying entry {index}, {server} has keys that do not come from its log.', {
          index,
          server,
        })
      : t('After applying entry {index}, {server} has {found}, but its log implies {expected}.', {
          index,
          server,
          found: formatKeyValue(key, found),
          expected: formatKeyValue(key, expected),
        }),
    t('Servers stay consistent only if their data comes solely from their logs.'),
  ]
}

function describeLostMajority(violation: ViolationOf<'CommittedStays'>): ViolationText {
  // `command` is given only if it is needed to tell the entry apart from another with the same index and term.
  const { command, isDataLoss } = violation
  return [
    joinSentences(
      describeHolders(violation),
      command === undefined
        ? ''
        : t('The entry holds {command}. A different entry with the same index and term does not count.', {
            command: formatEntryPayload(command),
          }),
    ),
    isDataLoss
      ? t(
          'A disk lost data, which Raft assumes never happens. Now a server without the entry can be elected.',
        )
      : t('A server without the entry can be elected, and the others would then erase the entry.'),
  ]
}

function describeRepeatedCommand(violation: ViolationOf<'ExactlyOnce'>): ViolationText {
  // Exactly-once semantics are promised only to a client that has a session (Thesis §6.3).
  const { client, command, first, index, isGuaranteed } = violation
  return [
    t('{client}’s {command} was applied at index {firstIndex} and again at index {index}.', {
      client: formatNodeName(client),
      command: formatCommandAsInLog(command),
      firstIndex: first,
      index,
    }),
    isGuaranteed
      ? t('The client has a session, so servers must recognize the repeated command and not apply it again.')
      : t(
          /* id: appliedTwiceWithoutSession */ 'The command was sent or delivered twice. Without a session, no server can tell that it is the same command.',
        ),
  ]
}

/** Says how two logs differ. If `isPast`, `other` no longer has its entry, and may be the same server as `server`. */
function describeLogMismatch(
  { term, index, differs, commands, isPast }: ViolationOf<'LogMatching'>,
  server: string,
  other: string,
): string {
  const values = { server, other, index, term, ...nameCommands(commands) }
  if (isPast)
    return differs === 'Command'
      ? t(
          '{server} has {command} from term {term} at index {index}. Earlier, {other} had {otherCommand} with the same index and term.',
          values,
        )
      : t(
          '{server} has an entry from term {term} at index {index}. Earlier, {other} had one too, but after different entries.',
          values,
        )
  return differs === 'Command'
    ? t(
        '{server} and {other} both have an entry from term {term} at index {index}, but {server} has {command} and {other} has {otherCommand}.',
        values,
      )
    : t(
        '{server} and {other} both have an entry from term {term} at index {index}, but the entries before it differ.',
        values,
      )
}

/** Contrasts two entries applied at one index: by their commands if their terms are equal, or else by their terms. */
function describeAppliedEntries(
  { index, ownTerm: term, otherTerm, commands }: ViolationOf<'StateMachineSafety'>,
  server: string,
  other: string,
): string {
  const differOnlyInCommand = commands !== undefined
  if (differOnlyInCommand) {
    const values = { index, server, other, ...nameCommands(commands) }
    return server === other
      ? t('At index {index}, {server} applied {command}, but had earlier applied {otherCommand}.', values)
      : t('At index {index}, {server} applied {command}, but {other} applied {otherCommand}.', values)
  }
  const values = { index, server, other, term, otherTerm }
  return server === other
    ? t(
        'At index {index}, {server} applied an entry from term {term}, but had earlier applied one from term {otherTerm}.',
        values,
      )
    : t(
        'At index {index}, {server} applied an entry from term {term}, but {other} applied one from term {otherTerm}.',
        values,
      )
}

/** Names two conflicting commands, the offender's first. Two with the same text came from different requests. */
function nameCommands([payload, otherPayload]: ConflictingCommands) {
  const command = formatEntryPayload(payload)
  const otherCommand = formatEntryPayload(otherPayload)
  return {
    command,
    otherCommand:
      command === otherCommand ? t('{command} (from a different request)', { command }) : otherCommand,
  }
}

/** Says which of the voters still have a committed entry on disk. */
function describeHolders({ index, term, voters, holders }: ViolationOf<'CommittedStays'>): string {
  const values = { index, term, members: formatNodeList(voters) }
  if (voters.length === 1)
    return t(
      '{members}, the only member, no longer stores committed entry {index} from term {term} on disk.',
      values,
    )
  if (holders.length === 0)
    return t('None of {members} stores committed entry {index} from term {term} on disk.', values)
  return t(
    'Of {members}, only {holders} {count, plural, one {stores} other {store}} committed entry {index} from term {term} on disk. That is not a majority.',
    { ...values, holders: formatNodeList(holders), count: holders.length },
  )
}

const serverNameAt = (servers: readonly ServerId[], i: number): string => {
  const server = servers[i]
  return server === undefined ? t('another server') : formatNodeName(server)
}

const formatKeyValue = (key: string, value: string | null): string =>
  value === null ? t('no value for {key}', { key }) : `${key} = ${value}`

/** Describes a reply that is not linearizable. `server` is the server that sent it. */
function describeLinearizabilityViolation(
  { key, operation, found: returnedValue, possible, source: sourceWrite }: LinearizabilityEvidence,
  server: string,
): ViolationText {
  const { command, answered } = operation
  const values = { server, operation: identifyOperation(operation) }
  const reply =
    answered === null
      ? t('{server} replied to {operation}.', values)
      : t(/* id: repliedWith */ '{server} replied to {operation} with “{result}”.', {
          ...values,
          result: formatCommandResult(command, answered.result),
        })
  const wasNeverWritten = sourceWrite === null && returnedValue !== null
  const objection = wasNeverWritten
    ? t('But no client wrote that value.')
    : describePossibleValues(key, possible)
  return [
    joinSentences(reply, objection),
    t('A single server that handles one command at a time could never give this reply.'),
  ]
}

const MAX_LISTED_VALUES = 3

/** Says which values a linearizable reply could have reported for `key`. */
function describePossibleValues(key: string, possible: readonly StoredKeyValue[]): string {
  if (possible.length === 0) return t('But no sequence of client commands could produce this value.')
  const listed = possible
    .slice(0, MAX_LISTED_VALUES)
    .map((value) => value ?? tInContext('value of a key', 'unset'))
  const values = { key, count: possible.length, values: formatList(listed, 'disjunction') }
  return possible.length > listed.length
    ? t(
        /* id: manyPossibleValues */ 'But at that time, {key} can only have had one of {count} other values, such as {values}.',
        values,
      )
    : t(/* id: onlyPossibleValues */ 'But {key} can only have been {values} at that time.', values)
}

/** Names a client operation for use in a sentence, such as `C1’s get x`. One from the initial logs has no client. */
function identifyOperation({ client, command }: ObservedClientOperation): string {
  const commandText = formatCommandAsInLog(command)
  return client === null
    ? t('{command} (part of the initial state)', { command: commandText })
    : t('{client}’s {command}', { client: formatNodeName(client as NodeId), command: commandText })
}

/** Describes a client operation on one line: `C1’s x←2: sent at 600.0 ms, returned “done” at 640.0 ms`. */
export function describeClientOperation(operation: ObservedClientOperation): string {
  const { command, invoked, answered, client } = operation
  const request = { operation: identifyOperation(operation), sentAt: formatTimestamp(invoked.at) }
  if (answered === null)
    return client === null ? request.operation : t('{operation}: sent at {sentAt}, no reply', request)
  const values = {
    ...request,
    result: formatCommandResult(command, answered.result),
    answeredAt: formatTimestamp(answered.at),
  }
  return client === null
    ? t('{operation}: returned “{result}” at {answeredAt}', values)
    : t('{operation}: sent at {sentAt}, returned “{result}” at {answeredAt}', values)
}

/** Formats microseconds as milliseconds, rounding down to match other timestamps in the UI. */
const formatTimestamp = (at: number): string => `${(Math.floor(at / 100) / 10).toFixed(1)} ms`
