import type { ServerId, Term } from '../base/ids.ts'
import type { LogEntry } from '../raft/log.ts'

/** A leader and an immutable view of its log at the time of its election. */
export interface ElectedLeader {
  readonly term: Term
  readonly server: ServerId
  readonly buffer: readonly LogEntry[]
  readonly length: number
  /** The number of entries compacted into its snapshot. */
  readonly base: number
}

/** Every leader elected during a run. */
export class LeaderHistory {
  private readonly byTerm = new Map<Term, ElectedLeader>()
  /** In election order, which may differ from term order. */
  private readonly inOrder: ElectedLeader[] = []
  /** `latest[n]` is the highest term among the first n leaders. */
  private readonly latest: number[] = [0]

  /** Returns the highest term that has had a leader. */
  latestTerm(): number {
    return this.latest[this.inOrder.length] as number
  }

  /** Returns the first leader elected in `term`. */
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
