import { type LogIndex, logIndex, type Term } from '../base/ids.ts'
import type { RaftContext } from './effects.ts'
import { countOwnVote } from './election.ts'
import type { Server } from './server.ts'

/**
 * Describes a finished disk write: the persisted term and vote, and the log through `upTo` as of
 * `logVersion`.
 */
export interface CompletedWrite {
  readonly term: Term
  readonly upTo: LogIndex
  readonly logVersion: number
}

/**
 * Records a finished disk write. A server counts its own vote and entries only once they are durable (D
 * 10.2.1).
 */
export function onWriteDone(
  server: Server,
  { term, upTo, logVersion }: CompletedWrite,
  context: RaftContext,
): void {
  if (term > server.durableTerm) {
    server.durableTerm = term
    countOwnVote(server, context)
  }
  // If the log was truncated after the write began, the written entries may no longer be the current ones.
  if (logVersion !== server.logVersion || upTo <= server.durableIndex) return
  server.durableIndex = logIndex(upTo)
  context.out.fact({ kind: 'WriteDone', server: server.id, rule: 'D 10.2.1', upTo })
}
