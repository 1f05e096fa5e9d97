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

/** Finds each election that was won, and between them each series of terms that nobody won (§5.2). */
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
  private readonly latestActivity = new Map<Term, EpisodeBoundary>()

  onPreVote(server: ServerId, now: EpisodeBoundary): void {
    this.latestPreVotes.set(server, now)
  }

  /** A candidacy starts with the pre-vote that led to it, if any (Thesis §9.6). */
  onCandidacy({ server, term, why }: FactOfKind<'BecameCandidate'>, now: EpisodeBoundary): void {
    const preVote = why === 'PreVotes' || why === 'FewPreVotes' ? this.latestPreVotes.get(server) : undefined
    const candidacy = { server, term, start: preVote ?? now }
    this.latestCandidacies.set(server, candidacy)
    if (!this.wonTerms.has(term)) this.undecided.push(candidacy)
    this.latestActivity.set(term, now)
  }

  /** The replies that follow a split vote decide nothing. */
  onVote(term: Term, now: EpisodeBoundary): void {
    if (!this.splitTerms.has(term)) this.latestActivity.set(term, now)
  }

  onSplit(term: Term): void {
    this.splitTerms.add(term)
  }

  onVictory({ server: winner, term }: FactOfKind<'BecameLeader'>, end: EpisodeBoundary): void {
    const first = findStartOfElection(this.undecided, winner, term)
    // Another term may have been won while the winner was waiting for its votes.
    const start = (this.undecided[first] ?? this.latestCandidacies.get(winner))?.start ?? end
    this.episodes.push(...this.joinFailedCandidacies(this.undecided.slice(0, first)))
    this.episodes.push({ kind: 'election', winner, term, start, end, isComplete: true })
    this.wonTerms.add(term)
    this.undecided = []
  }

  listEpisodes(): Episode[] {
    return [...this.episodes, ...this.joinFailedCandidacies(this.undecided)]
  }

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

/** Returns the index of the candidacy that opened the winner's election, or the list's length if it lacks the winner's. */
function findStartOfElection(candidacies: readonly Candidacy[], winner: ServerId, term: Term): number {
  let first = candidacies.findLastIndex((other) => other.server === winner && other.term === term)
  if (first === -1) return candidacies.length
  // Rivals who stood just before the winner are part of the same story.
  while (candidacies[first - 1]?.term === term) first--
  return first
}
