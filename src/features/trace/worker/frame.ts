import { nodeIndexToServerId } from '../../../analysis/trace/checks/recorded-cluster.ts'
import type { TraceReplay } from '../../../analysis/trace/playing/replay.ts'
import {
  type LogIndex,
  logIndex,
  type Micros,
  NEVER,
  type ServerId,
  type Term,
  term,
} from '../../../core/base/ids.ts'
import { emptyLog, entriesBetween, lastIndex, lastTerm } from '../../../core/raft/log.ts'
import type { LogWindow, ServerFrame } from '../../../engine/protocol/protocol.ts'
import { getLogTailTerms } from '../../../engine/worker/server-frame.ts'

const NONE: readonly never[] = []
const ZERO = 0 as Micros

/** Returns the log index of the leftmost visible column. */
export function firstVisibleIndex(
  replay: TraceReplay,
  eventCount: number,
  { first, columns }: LogWindow,
): LogIndex {
  if (first !== 'head') return first
  const lengths = replay.ids.map((_, node) => replay.serverAt(node, eventCount)?.state.log.length ?? 0)
  return logIndex(Math.max(1, ...lengths.map((length) => length + 2 - columns)))
}

/**
 * Builds a server's frame from the trace. Unrecorded state, such as timers and disks, gets neutral defaults.
 */
export function buildServerFrame(
  replay: TraceReplay,
  node: number,
  eventCount: number,
  first: LogIndex,
  columns: number,
): ServerFrame {
  const { state, isUp } = replay.serverAt(node, eventCount) ?? { state: null, isUp: true }
  const log = state?.log ?? emptyLog()
  const currentTerm = state?.term ?? term(0)
  const role = state?.role ?? 'follower'
  const commitIndex = state?.commit ?? logIndex(0)
  const id = nodeIndexToServerId(node)
  return {
    id,
    state: isUp ? 'up' : 'down',
    role,
    currentTerm,
    votedFor: state === null ? null : replay.votedFor(state),
    leaderId: role === 'leader' ? id : null,
    commitIndex,
    lastApplied: commitIndex,
    lastIndex: lastIndex(log),
    lastTerm: lastTerm(log),
    electionDue: NEVER,
    electionSetAt: ZERO,
    clockRate: 1000,
    peers: NONE,
    store: NONE,
    entries: entriesBetween(log, first, logIndex(first + columns - 1)),
    tail: getLogTailTerms(log),
    pendingTruncationIndex: null,
    waiting: NONE,
    waitingCount: 0,
    snapshot: log.base === 0 ? null : snapshotUpTo(log.base, log.baseTerm, replay.ids),
    incoming: null,
    members: { index: logIndex(0), voters: replay.ids, next: null, committed: true },
    sessions: NONE,
    heardAt: ZERO,
    diskLatency: null,
    writing: null,
    leaderState: null,
  }
}

const snapshotUpTo = (lastIncludedIndex: LogIndex, lastIncludedTerm: Term, voters: readonly ServerId[]) => ({
  lastIncludedIndex,
  lastIncludedTerm,
  bytes: 0,
  store: NONE,
  sessions: 0,
  voters,
})
