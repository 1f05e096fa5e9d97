import type { ServerId, Term } from '#core/base/ids.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { type Episode, type EpisodeBoundary, toEpisodeBoundary } from './episode.ts'

/** One server's attempt to win one term. */
interface Candidacy {
  readonly server: ServerId
  readonly term: Term
  readonly start: EpisodeBoundary
}

/**
 * Finds each election that was won, and between them each series of terms that nobody won (§5.2). If terms 2 and 3 fail
 * and S1 wins term 4, there are two episodes: one for terms 2 and 3, and one for term 4.
 */
export function findElectionEpisodes(facts: readonly FactRecord[]): Episode[] {
  const elections = new ElectionTracker()
  for (const record of facts) {
    const { fact } = record
    switch (fact.kind) {
      case 'PreVoteStarted':
        elections.onPreVote(fact.server, toEpisodeBoundary(record))
        break
      case 'BecameCandidate':
        elections.onCandidacy(fact, toEpisodeBoundary(record))
        break
      case 'VoteGranted':
      case 'VoteRefused':
      case 'VoteCounted':
      case 'VoteDenied':
        elections.onVote(fact.term, toEpisodeBoundary(record))
        break
      case 'VoteSplit':
        elections.onSplit(fact.term)
        break
      case 'BecameLeader':
        elections.onVictory(fact, toEpisodeBoundary(record))
        break
      default:
        break
    }
  }
  return elections.listEpisodes()
}

/** Collects candidacies until a victory divides them into those that failed and the election that was won. */
class ElectionTracker {
  private readonly episodes: Episode[] = []
  /** The candidacies since the last victory, oldest first, except those for a term that was already won. */
  private undecided: Candidacy[] = []
  private readonly wonTerms = new Set<Term>()
  private readonly splitTerms = new Set<Term>()
  private readonly latestPreVotes = new Map<ServerId, EpisodeBoundary>()
  private readonly latestCandidacies = new Map<ServerId, Candidacy>()
  /** The last candidacy or vote of each term, which is where a failed election ends. */
  private readonly latestActivity = new Map<Term, EpisodeBoundary>()

  onPreVote(server: ServerId, now: EpisodeBoundary): void {
    this.latestPreVotes.set(server, now)
  }

  /** Records a candidacy. It starts with the pre-vote that led to it, if any (Thesis §9.6). */
  onCandidacy({ server, term, why }: FactOfKind<'BecameCandidate'>, now: EpisodeBoundary): void {
    const preVote = why === 'PreVotes' || why === 'FewPreVotes' ? this.latestPreVotes.get(server) : undefined
    const candidacy = { server, term, start: preVote ?? now }
    this.latestCandidacies.set(server, candidacy)
    if (!this.wonTerms.has(term)) this.undecided.push(candidacy)
    this.latestActivity.set(term, now)
  }

  /** Extends a term's election through a vote, unless the vote is already split and later replies decide nothing. */
  onVote(term: Term, now: EpisodeBoundary): void {
    if (!this.splitTerms.has(term)) this.latestActivity.set(term, now)
  }

  onSplit(term: Term): void {
    this.splitTerms.add(term)
  }

  /** Adds an episode for the candidacies that have failed, if any, and one for the election that was won. */
  onVictory({ server: winner, term }: FactOfKind<'BecameLeader'>, end: EpisodeBoundary): void {
    const startIndex = findStartOfElection(this.undecided, winner, term)
    // The winner's candidacy is no longer in `undecided` if another term was won while it waited for its
    // votes.
    const start = (this.undecided[startIndex] ?? this.latestCandidacies.get(winner))?.start ?? end
    this.episodes.push(...this.joinFailedCandidacies(this.undecided.slice(0, startIndex)))
    this.episodes.push({ kind: 'election', winner, term, start, end, isComplete: true })
    this.wonTerms.add(term)
    this.undecided = []
  }

  listEpisodes(): Episode[] {
    return [...this.episodes, ...this.joinFailedCandidacies(this.undecided)]
  }

  /** Returns one episode that spans all the candidacies, or none if the list is empty. */
  private joinFailedCandidacies(candidacies: readonly Candidacy[]): Episode[] {
    const [first] = candidacies
    const last = candidacies.at(-1)
    if (first === undefined || last === undefined) return []
    const split = candidacies.find(({ term }) => this.splitTerms.has(term))
    const end = this.latestActivity.get(last.term) ?? last.start
    return [
      {
        kind: 'election',
        winner: null,
        term: last.term,
        ...(split && { splitTerm: split.term }),
        start: first.start,
        end,
        isComplete: false,
      },
    ]
  }
}

/**
 * Returns the index of the candidacy that opened the winner's election. All earlier candidacies have failed,
 * so if the winner's is not in the list, the result is the list's length.
 */
function findStartOfElection(candidacies: readonly Candidacy[], winner: ServerId, term: Term): number {
  let first = candidacies.findLastIndex((candidacy) => candidacy.server === winner && candidacy.term === term)
  if (first === -1) return candidacies.length
  // Rivals who became candidates for the same term just before the winner are part of the same election.
  while (candidacies[first - 1]?.term === term) first--
  return first
}
