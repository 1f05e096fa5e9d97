import { type LogIndex, logIndex, type Term } from '../base/ids.ts'
import type { RaftContext } from './effects.ts'
import { countOwnVote } from './election.ts'
import type { Server } from './server.ts'

/** What a finished write has put on disk: the term with its vote, and the log as it was at `logVersion`. */
export interface CompletedWrite {
  readonly term: Term
  readonly upTo: LogIndex
  readonly logVersion: number
}

/** D 10.2.1: a candidate's vote and a leader's entries count for the server itself once they are on its disk. */
export function onWriteDone(
  server: Server,
  { term, upTo, logVersion }: CompletedWrite,
  context: RaftContext,
): void {
  if (term > server.durableTerm) {
    server.durableTerm = term
    countOwnVote(server, context)
  }
  // Entries that were erased since then may have been on disk.
  if (logVersion !== server.logVersion || upTo <= server.durableIndex) return
  server.durableIndex = logIndex(upTo)
  context.out.fact({ kind: 'WriteDone', server: server.id, rule: 'D 10.2.1', upTo })
}
