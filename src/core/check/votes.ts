import type { ServerId, Term } from '../base/ids.ts'
import type { Host } from '../simulation/host.ts'

/**
 * Who has given its vote to whom in which term, as far as it was written to a disk: such a vote no crash may take. They
 * are kept as plain numbers, since in a run without a leader there are more and more of them.
 */
export class VoteHistory {
  /** In the order in which they were given: whose vote, in which term, for whom. */
  private readonly voters: number[] = []
  private readonly terms: Term[] = []
  private readonly votes: ServerId[] = []
  /** The last term in which each has voted: mostly one asks about a later one. */
  private latest = new Map<number, Term>()

  /** Another vote than the first of a term does not count. */
  add(host: Host, term: Term, votedFor: ServerId): void {
    if (this.of(host, term) !== null) return
    this.voters.push(voterKey(host))
    this.terms.push(term)
    this.votes.push(votedFor)
    this.noteLatest(this.votes.length - 1)
  }

  /** The vote that the server gave in a term; `null` if it gave none. */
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

/** What a disk has lost the server is not asked for. */
const voterKey = ({ id, losses }: Host): number => 16 * losses + id
