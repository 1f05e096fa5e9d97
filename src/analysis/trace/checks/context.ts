import type { Server } from '../../../core/raft/model/server.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { TraceLogBuilder } from '../parsing/log-builder.ts'
import { nodeIndexToServerId, type RecordedCluster } from './recorded-cluster.ts'

/** The trace event being checked, with the cluster state reconstructed up to that event. */
export interface TraceCheckContext {
  readonly cluster: RecordedCluster
  readonly event: TraceEvent
  readonly logs: TraceLogBuilder
}

/** Builds a follower with the given recorded state, as input for the built-in Raft implementation. */
export function createServerFromTraceState(
  { cluster, event }: TraceCheckContext,
  state: TraceServerState,
): Server {
  return {
    ...cluster.hostOf(event.node).server,
    currentTerm: state.term,
    votedFor: cluster.voteOf(event.node, state),
    role: 'follower',
    log: state.log,
    commitIndex: state.commit,
    lastApplied: state.commit,
    snapshot: null,
  }
}

/** Returns the header fields of a message from node index `from` to the current event's server. */
export const createMessageEnvelope = ({ event }: TraceCheckContext, from: number, term: number) => ({
  from: nodeIndexToServerId(from),
  to: nodeIndexToServerId(event.node),
  leader: null,
  term: term as TraceServerState['term'],
})
