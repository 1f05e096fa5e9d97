import type { Server } from '../../../core/raft/server.ts'
import type { State, TraceEvent } from '../event.ts'
import type { LogBuilder } from '../reading/log-builder.ts'
import { idOf, type RecordedCluster } from './recorded-cluster.ts'

/** An event to be judged, and what is known about the cluster at that time. */
export interface Moment {
  readonly cluster: RecordedCluster
  readonly event: TraceEvent
  readonly logs: LogBuilder
}

/** The core's server with a recorded state, ready to take a request. */
export function serverWith({ cluster, event }: Moment, state: State): Server {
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
export const envelope = ({ event }: Moment, from: number, term: number) => ({
  from: idOf(from),
  to: idOf(event.node),
  leader: null,
  term: term as State['term'],
})
