import type { Server } from '../../../core/raft/server.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { TraceLogBuilder } from '../reading/log-builder.ts'
import { nodeIndexToServerId, type RecordedCluster } from './recorded-cluster.ts'

/** An event to be judged, and what is known about the cluster at that time. */
export interface TraceCheckContext {
  readonly cluster: RecordedCluster
  readonly event: TraceEvent
  readonly logs: TraceLogBuilder
}

/** The core's server with a recorded state, ready to take a request. */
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

/** What every message between two servers has. */
export const createMessageEnvelope = ({ event }: TraceCheckContext, from: number, term: number) => ({
  from: nodeIndexToServerId(from),
  to: nodeIndexToServerId(event.node),
  leader: null,
  term: term as TraceServerState['term'],
})
