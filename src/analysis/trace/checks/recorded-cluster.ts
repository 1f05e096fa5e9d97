import { type Micros, type ServerId, serverId, type Term } from '../../../core/base/ids.ts'
import type { SafetyCheckerInput } from '../../../core/check/safety-checker.ts'
import { emptyPersistentState, initialConfiguration } from '../../../core/raft/model/server.ts'
import { createHost, type Host, idleDiskWriteState } from '../../../core/simulation/host.ts'
import type { TraceEvent, TraceServerState } from '../event.ts'
import type { ParsedTrace } from '../parsing/parser.ts'

/**
 * Reconstructs the cluster state from trace events, in the shape that the simulator's safety checker expects.
 */
export class RecordedCluster implements SafetyCheckerInput {
  readonly hosts: readonly Host[]
  readonly ids: readonly ServerId[]
  readonly setup: { readonly servers: number }
  now = 0 as Micros
  events = 0
  private readonly names: readonly string[]
  /** The term of each entry that any server has committed, by index, or 0 if the term is unknown. */
  private readonly committed: number[] = [0]
  /** Whether a term or vote that appears in no message may be treated as not yet durable. */
  private readonly showsTelling: boolean

  constructor({ names, events, hasGaps }: ParsedTrace) {
    this.names = names
    this.showsTelling = hasGaps || events.some(({ kind }) => kind === 'send')
    this.setup = { servers: names.length }
    const ids = names.map((_, node) => nodeIndexToServerId(node))
    this.ids = ids
    const first = initialConfiguration(ids)
    this.hosts = ids.map((id) => {
      const host = createHost(id, first, null)
      // Keep a write pending, because only state that was sent to a peer is known to be durable.
      host.writing = { ...idleDiskWriteState(), content: { disk: host.disk, logVersion: 0 } }
      return host
    })
  }

  get event(): number {
    return this.events - 1
  }

  hostOf(node: number): Host {
    return this.hosts[node] as Host
  }

  /** Updates the event's server to its state after the event. */
  show({ node, after, at }: TraceEvent): void {
    this.now = at as Micros
    const host = this.hostOf(node)
    const { server } = host
    // A candidate that steps down may clear its own vote, since that cannot produce a second leader.
    const yields =
      server.votedFor === server.id && server.currentTerm === after.term && after.vote.to === null
    if (!yields || !host.up) server.votedFor = this.voteOf(node, after)
    server.currentTerm = after.term
    server.role = after.role
    server.log = after.log
    server.commitIndex = after.commit
    const { log } = after
    for (let index = this.committed.length; index <= Math.min(after.commit, log.length); index++)
      this.committed.push(log.buffer[index - 1 - log.base]?.term ?? 0)
  }

  /** Whether any server has already committed the entry. */
  isCommitted(index: number, term: number): boolean {
    const known = this.committed[index]
    return known === 0 || known === term
  }

  /** Returns the server's vote in its current term, or `null` if it has none or the vote is unknown. */
  voteOf(node: number, { term, vote: { to, isSure } }: TraceServerState): ServerId | null {
    if (to === null) return null
    const candidate = this.names.indexOf(to)
    if (candidate < 0) return null
    const { disk } = this.hostOf(node)
    const isTold = disk.currentTerm === term && disk.votedFor === nodeIndexToServerId(candidate)
    return isSure || isTold ? nodeIndexToServerId(candidate) : null
  }

  /** Whether an unlogged crash could have erased the term, because the server never sent it to a peer. */
  mayForgetTerm(node: number, term: number): boolean {
    return this.showsTelling && this.hostOf(node).disk.currentTerm < term
  }

  /** Whether an unlogged crash could have erased the vote, because the server never sent it to a peer. */
  mayForgetVote(node: number, { term }: TraceServerState): boolean {
    const { disk } = this.hostOf(node)
    return this.showsTelling && (disk.currentTerm < term || disk.votedFor === null)
  }

  /** Records that a server sent its term and vote to a peer, so they must survive restarts (Raft Figure 2). */
  promise(node: number, term: number, votedFor: ServerId | null): void {
    const host = this.hostOf(node)
    const { disk, server } = host
    // With clock skew, the line in which the server enters this term may come later.
    if (term < disk.currentTerm || term > server.currentTerm) return
    if (term === disk.currentTerm && (votedFor === null || disk.votedFor === votedFor)) return
    host.disk = { ...emptyPersistentState(), currentTerm: term as Term, votedFor }
  }
}

/** Converts a 0-based index into `ParsedTrace.names` to a 1-based server ID. */
export const nodeIndexToServerId = (node: number): ServerId => serverId(node + 1)

/**
 * Whether the log has an entry of `term` at `index`. Compacted entries of unknown term are assumed to match.
 */
export function logMatchesAt(log: TraceServerState['log'], index: number, term: number): boolean {
  if (index < log.base || index === 0) return true
  if (index === log.base) return log.baseTerm === term || log.baseTerm === 0
  return index <= log.length && log.buffer[index - 1 - log.base]?.term === term
}
