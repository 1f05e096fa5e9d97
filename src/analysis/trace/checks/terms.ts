import { logIndex, term } from '../../../core/base/ids.ts'
import type { TraceEvent } from '../event.ts'
import { isReplyMessage, type TraceMessage } from '../parsed-line.ts'
import { createMessageEnvelope, createServerFromTraceState, type TraceCheckContext } from './context.ts'
import type { TraceProblem } from './problem.ts'
import { nodeIndexToServerId } from './recorded-cluster.ts'
import { findReferenceFact, stepReferenceRaft } from './reference-raft.ts'

/** Messages whose higher term every server must adopt. A RequestVote may be disregarded (Thesis §4.2.3). */
const BINDING: ReadonlySet<TraceMessage['kind']> = new Set([
  'AppendEntries',
  'InstallSnapshot',
  'RequestVoteReply',
  'AppendEntriesReply',
  'InstallSnapshotReply',
])

/** Checks that a server adopts the term of a message with a higher term (Raft §5.1). */
export class TermAdoptionChecker {
  /** Each server's suspected violation, which is dropped if its next line has the higher term. */
  private readonly suspected: (TraceProblem | null)[] = []

  /** Checks one event. The callback returns the request that a reply belongs to, or `null` if unknown. */
  judge(moment: TraceCheckContext, requestOf: () => TraceMessage | null): TraceProblem | null {
    const { event } = moment
    const { node, kind, before, after } = event
    const suspected = this.suspected[node] ?? null
    this.suspected[node] = kind === 'recv' ? this.suspect(moment, requestOf) : null
    if (suspected === null || kind === 'start' || kind === 'crash') return null
    const { what } = suspected
    if (what.kind !== 'HigherTermIgnored') return null
    // Starting an election for that term shows that the server had not adopted it.
    const isElection = after.role === 'candidate' && before.role !== 'leader' && before.term < after.term
    return after.term < what.fact.term || (isElection && after.term === what.fact.term) ? suspected : null
  }

  private suspect(moment: TraceCheckContext, requestOf: () => TraceMessage | null): TraceProblem | null {
    const { message, after, line, node } = moment.event
    if (message === null || !BINDING.has(message.kind) || (message.term ?? 0) <= after.term) return null
    // A server may ignore replies to requests from an earlier term.
    if (isReplyMessage(message) && requestOf()?.term !== after.term) return null
    const fact = adoptionOf(moment, message)
    return fact === null
      ? null
      : { line, server: nodeIndexToServerId(node), what: { kind: 'HigherTermIgnored', fact } }
  }
}

/** Returns the built-in Raft's TermAdopted fact. Any message kind works, since terms are checked first. */
function adoptionOf(moment: TraceCheckContext, message: TraceMessage) {
  const { peer, after }: TraceEvent = moment.event
  const none = logIndex(0)
  const server = createServerFromTraceState(moment, after)
  server.role = after.role
  const reaction = stepReferenceRaft(server, {
    kind: 'Message',
    message: {
      ...createMessageEnvelope(moment, peer, message.term ?? 0),
      kind: 'AppendEntriesReply',
      success: false,
      rpcId: 0,
      requestTerm: term(0),
      prevLogIndex: none,
      lastVouchedIndex: none,
      conflict: null,
    },
  })
  const fact = reaction === null ? undefined : findReferenceFact(reaction, 'TermAdopted')
  if (fact === undefined || message.kind === 'Other') return null
  return { ...fact, message: message.kind }
}
