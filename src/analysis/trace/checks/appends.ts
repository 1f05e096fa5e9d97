import { logIndex, term } from '../../../core/base/ids.ts'
import type { Log, LogEntry } from '../../../core/raft/model/log.ts'
import type { TraceServerState } from '../event.ts'
import type { TraceMessage } from '../parsed-line.ts'
import type { AcknowledgedEntryTracker } from './acknowledged.ts'
import { createMessageEnvelope, createServerFromTraceState, type TraceCheckContext } from './context.ts'
import type { TraceRuleViolation } from './problem.ts'
import { logMatchesAt, nodeIndexToServerId } from './recorded-cluster.ts'
import { findReferenceFact, type ReferenceStepResult, stepReferenceRaft } from './reference-raft.ts'

type Append = TraceMessage & { kind: 'AppendEntries' }

/**
 * Checks a successful AppendEntries reply (Raft §5.3): the request must be acceptable in one of the server's
 * possible `states`, and its entries must be in the log afterward. Returns the violation, or `null`.
 */
export function checkAcceptedAppend(
  moment: TraceCheckContext,
  request: Append,
  states: readonly TraceServerState[],
): TraceRuleViolation | null {
  const { prev } = request
  const { log } = moment.event.after
  if (prev === null) return null
  const agrees = logMatchesAt(log, prev.index, prev.term)
  let finding: TraceRuleViolation | null = null
  for (const state of states) {
    if (agrees && state.term <= request.term) return missingEntry(moment, request, log)
    const reaction = reactionTo(moment, request, state)
    const fact = reaction === null ? undefined : findReferenceFact(reaction, 'AppendRefused')
    if (fact === undefined) return missingEntry(moment, request, log)
    finding = { kind: 'AcceptedAgainstRule', fact }
  }
  return finding
}

/**
 * Checks that AppendEntries truncates the log if and only if an entry conflicts (Raft Figure 2, AppendEntries
 * rule 3). Returns the violation, or `null`.
 */
export function checkLogTruncation(
  moment: TraceCheckContext,
  request: Append,
  acknowledged: AcknowledgedEntryTracker,
  hasGaps: boolean,
): TraceRuleViolation | null {
  const { before, after, peer } = moment.event
  if (before.log === after.log || request.prev === null) return null
  // Logs that share a buffer differ only in length.
  if (after.log.buffer === before.log.buffer && after.log.length >= before.log.length) return null
  const reaction = reactionTo(moment, request, before)
  if (reaction === null || findReferenceFact(reaction, 'AppendRefused') !== undefined) return null
  const vouched = request.prev.index + request.entries.length
  const fact = findReferenceFact(reaction, 'EntriesErased')
  const next = entryAt(after.log, vouched + 1)
  if (fact !== undefined && next !== undefined && next === entryAt(before.log, vouched + 1))
    return { kind: 'ConflictKept', fact }
  const { length } = after.log
  const { length: expected } = reaction.server.log
  if (length >= expected || length < vouched || !isStartOf(after.log, before.log)) return null
  const kept = acknowledged.upTo(moment.event.node, before.log)
  // An unlogged crash may lose unacknowledged entries, and an unlogged leader may replace older ones.
  if (kept === null || kept.index <= length || (hasGaps && kept.in !== request.term)) return null
  const [first, last] = [logIndex(length + 1), logIndex(expected)]
  return { kind: 'ErasedWithoutConflict', leader: nodeIndexToServerId(peer), first, last }
}

/** Runs the built-in Raft on the request, starting from the given state. */
function reactionTo(
  moment: TraceCheckContext,
  request: Append,
  before: TraceServerState,
): ReferenceStepResult | null {
  const leaderId = nodeIndexToServerId(moment.event.peer)
  const prev = request.prev ?? { index: 0, term: 0 }
  return stepReferenceRaft(createServerFromTraceState(moment, before), {
    kind: 'Message',
    message: {
      ...createMessageEnvelope(moment, moment.event.peer, request.term),
      kind: 'AppendEntries',
      leaderId,
      prevLogIndex: logIndex(prev.index),
      prevLogTerm: term(prev.term),
      entries: request.entries.map((entry, i) => moment.logs.entry(prev.index + 1 + i, entry)),
      leaderCommit: logIndex(request.leaderCommit),
      rpcId: 0,
    },
  })
}

function missingEntry(
  { event }: TraceCheckContext,
  { prev, entries }: Append,
  log: Log,
): TraceRuleViolation | null {
  const first = (prev?.index ?? 0) + 1
  const missing = entries.findIndex((entry, i) => !logMatchesAt(log, first + i, entry.term))
  if (missing < 0) return null
  const leader = nodeIndexToServerId(event.peer)
  const index = logIndex(first + missing)
  return { kind: 'EntryMissing', leader, index, term: term(entries[missing]?.term ?? 0) }
}

const entryAt = (log: Log, index: number): LogEntry | undefined =>
  index > log.base && index <= log.length ? log.buffer[index - 1 - log.base] : undefined

/** Whether one log is a prefix of another. By Log Matching, comparing its last entry is enough. */
const isStartOf = (log: Log, longer: Log): boolean =>
  log.length <= longer.base ||
  log.length === log.base ||
  entryAt(log, log.length) === entryAt(longer, log.length)
