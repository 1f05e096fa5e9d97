import type { ServerId, Term } from '../base/ids.ts'
import type { LogEntry } from '../raft/log.ts'

/** A leader of a term, with the log that it was elected with: a slice that never changes. */
export interface ElectedLeader {
  readonly term: Term
  readonly server: ServerId
  readonly buffer: readonly LogEntry[]
  readonly length: number
  /** How many entries its snapshot stood for. */
  readonly base: number
}

/** Who has led in which term. */
export class LeaderHistory {
  private readonly byTerm = new Map<Term, ElectedLeader>()
  /** In the order of their elections, which need not be that of the terms. */
  private readonly inOrder: ElectedLeader[] = []
  /** The latest term among the first n, at place n. */
  private readonly latest: number[] = [0]

  /** The latest term that anybody has led in. */
  latestTerm(): number {
    return this.latest[this.inOrder.length] as number
  }

  /** The first of a term. */
  of(term: Term): ElectedLeader | undefined {
    return this.byTerm.get(term)
  }

  all(): readonly ElectedLeader[] {
    return this.inOrder
  }

  add(leader: ElectedLeader): void {
    this.latest.push(Math.max(this.latestTerm(), leader.term))
    if (!this.byTerm.has(leader.term)) this.byTerm.set(leader.term, leader)
    this.inOrder.push(leader)
  }

  checkpoint(): number {
    return this.inOrder.length
  }

  restore(checkpoint: number): void {
    for (const leader of this.inOrder.splice(checkpoint))
      if (this.byTerm.get(leader.term) === leader) this.byTerm.delete(leader.term)
    this.latest.length = checkpoint + 1
  }
}
