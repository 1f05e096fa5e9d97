import { logIndex, term } from '../../../core/base/ids.ts'
import { lastTerm } from '../../../core/raft/model/log.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { RecordedEntryId, TraceMessage } from '../parsed-line.ts'
import type { TraceProblem, TraceRuleViolation } from './problem.ts'
import { logMatchesAt, nodeIndexToServerId } from './recorded-cluster.ts'

/**
 * Checks that RequestVote and AppendEntries arguments match the sender's log and commitIndex (Raft Figure 2).
 */
export class RpcArgumentChecker {
  /** Mismatches to confirm against each server's next line, since few implementations log every append. */
  private readonly suspected: ({ readonly problem: TraceProblem; readonly message: TraceMessage } | null)[] =
    []

  judge({ kind, node, peer, message, after, early, line }: TraceEvent): TraceProblem | null {
    const suspected = this.suspected[node] ?? null
    this.suspected[node] = null
    if (kind === 'send' && message !== null && peer >= 0 && !early && message.term === after.term) {
      const what = claimIn(message, after, peer)
      const problem = what === null ? null : { line, server: nodeIndexToServerId(node), what }
      if (message.kind === 'RequestVote') return problem
      if (problem !== null) this.suspected[node] = { problem, message }
    }
    if (suspected === null || kind === 'start' || kind === 'crash') return null
    const isStill = suspected.message.term === after.term && claimIn(suspected.message, after, 0) !== null
    return isStill ? suspected.problem : null
  }
}

/** Returns the mismatch between a request's arguments and its sender's state, or `null`. */
function claimIn(message: TraceMessage, state: TraceServerState, to: number): TraceRuleViolation | null {
  if (message.kind === 'RequestVote' && state.role === 'candidate') return claimOfLog(message.last, state, to)
  if (message.kind === 'AppendEntries' && state.role === 'leader') return claimOfEntries(message, state, to)
  return null
}

function claimOfLog(
  last: RecordedEntryId | null,
  { log }: TraceServerState,
  to: number,
): TraceRuleViolation | null {
  const isUnknown = log.length > 0 && log.length === log.base && log.baseTerm === 0
  if (last === null || isUnknown) return null
  const mine = { index: logIndex(log.length), term: lastTerm(log) }
  if (last.index === mine.index && last.term === mine.term) return null
  const claimed = { index: logIndex(last.index), term: term(last.term) }
  return { kind: 'ClaimedOtherLog', to: nodeIndexToServerId(to), claimed, mine }
}

function claimOfEntries(
  { prev, entries, leaderCommit }: TraceMessage & { kind: 'AppendEntries' },
  { log, commit: commitIndex }: TraceServerState,
  to: number,
): TraceRuleViolation | null {
  if (leaderCommit > commitIndex)
    return {
      kind: 'AnnouncedTooMuch',
      to: nodeIndexToServerId(to),
      leaderCommit: logIndex(leaderCommit),
      commitIndex,
    }
  if (prev === null) return null
  const first = prev.index + 1
  const places = [prev, ...entries.map((entry, i) => ({ index: first + i, term: entry.term }))]
  const wrong = places.find((place) => !logMatchesAt(log, place.index, place.term))
  if (wrong === undefined) return null
  const mine = log.buffer[wrong.index - 1 - log.base]?.term ?? null
  return {
    kind: 'SentOtherEntry',
    to: nodeIndexToServerId(to),
    index: logIndex(wrong.index),
    mine,
    theirs: term(wrong.term),
  }
}
