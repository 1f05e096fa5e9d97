import type { ServerId, Term } from '#core/base/ids.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { type Episode, type EpisodeBoundary, toEpisodeBoundary } from './episode.ts'

/** One server's attempt to win one term. */
interface Candidacy {
  readonly server: ServerId
  readonly term: Term
  readonly start: EpisodeBoundary
}

/** Finds each election that was won, and between them each series of terms that nobody won (§5.2). */
export function findElectionEpisodes(facts: readonly FactRecord[]): Episode[] {
  const episodes: Episode[] = []
  const preVotes = new Map<ServerId, Candidacy>()
  const latestCandidacies = new Map<ServerId, Candidacy>()
  const lastActivity = new Map<Term, FactRecord>()
  const wonTerms = new Set<Term>()
  let candidacies: Candidacy[] = []
  for (const record of facts) {
    const { fact } = record
    switch (fact.kind) {
      case 'PreVoteStarted':
        preVotes.set(fact.server, { server: fact.server, term: fact.term, start: toEpisodeBoundary(record) })
        break
      case 'BecameCandidate': {
        const { server, term, why } = fact
        const preVote = why === 'PreVotes' || why === 'FewPreVotes' ? preVotes.get(server) : undefined
        const candidacy = { server, term, start: preVote?.start ?? toEpisodeBoundary(record) }
        latestCandidacies.set(server, candidacy)
        if (!wonTerms.has(term)) candidacies.push(candidacy)
        lastActivity.set(term, record)
        break
      }
      case 'VoteGranted':
      case 'VoteRefused':
      case 'VoteCounted':
      case 'VoteDenied':
        lastActivity.set(fact.term, record)
        break
      case 'BecameLeader': {
        const { server: winner, term } = fact
        const end = toEpisodeBoundary(record)
        let first = candidacies.findLastIndex((other) => other.server === winner && other.term === term)
        // Rivals who stood just before the winner are part of the same story.
        while (first > 0 && candidacies[first - 1]?.term === term) first--
        // Another term may have been won while the winner was waiting for its votes.
        const start = (candidacies[first] ?? latestCandidacies.get(winner))?.start ?? end
        const failed = first === -1 ? candidacies : candidacies.slice(0, first)
        episodes.push(...joinFailedCandidacies(failed, lastActivity))
        episodes.push({ kind: 'election', winner, term, start, end, isComplete: true })
        wonTerms.add(term)
        candidacies = []
        break
      }
      default:
        break
    }
  }
  return [...episodes, ...joinFailedCandidacies(candidacies, lastActivity)]
}

function joinFailedCandidacies(
  candidacies: readonly Candidacy[],
  lastActivity: ReadonlyMap<Term, FactRecord>,
): Episode[] {
  const [first] = candidacies
  const last = candidacies.at(-1)
  if (first === undefined || last === undefined) return []
  const end = toEpisodeBoundary(lastActivity.get(last.term) ?? last.start)
  return [{ kind: 'election', winner: null, term: last.term, start: first.start, end, isComplete: false }]
}
