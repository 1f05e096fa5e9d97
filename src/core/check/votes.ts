import type { ServerId, Term } from '../base/ids.ts'
import type { Host } from '../simulation/host.ts'

/**
 * Every vote that has reached a disk, and so must survive a crash. Stored in parallel arrays of numbers,
 * because a leaderless run accumulates many votes.
 */
export class VoteHistory {
  /** In the order in which the votes were cast. */
  private readonly voters: number[] = []
  private readonly terms: Term[] = []
  private readonly votes: ServerId[] = []
  /** Each voter's highest term. Most lookups are for a later term and need no scan. */
  private latest = new Map<number, Term>()

  /** Records a vote, unless the server has already voted in that term. */
  add(host: Host, term: Term, votedFor: ServerId): void {
    if (this.of(host, term) !== null) return
    this.voters.push(voterKey(host))
    this.terms.push(term)
    this.votes.push(votedFor)
    this.noteLatest(this.votes.length - 1)
  }

  /** Returns the server's vote in `term`, or `null` if it cast none. */
  of(host: Host, term: Term): ServerId | null {
    const voter = voterKey(host)
    if (term > (this.latest.get(voter) ?? 0)) return null
    for (let i = this.votes.length - 1; i >= 0; i--)
      if (this.terms[i] === term && this.voters[i] === voter) return this.votes[i] as ServerId
    return null
  }

  checkpoint(): number {
    return this.votes.length
  }

  restore(checkpoint: number): void {
    for (const list of [this.voters, this.terms, this.votes]) list.length = checkpoint
    this.latest = new Map()
    for (let i = 0; i < checkpoint; i++) this.noteLatest(i)
  }

  private noteLatest(i: number): void {
    const voter = this.voters[i] as number
    const term = this.terms[i] as Term
    if (term > (this.latest.get(voter) ?? 0)) this.latest.set(voter, term)
  }
}

/** A server counts as a new voter after a disk failure, so lost votes are not held against it. */
const voterKey = ({ id, losses }: Host): number => 16 * losses + id
