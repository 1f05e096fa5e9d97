import type { ServerId, Term } from '#core/base/ids.ts'
import type { FactRecord, RecordOf } from '#core/simulation/history/records.ts'
import { type Episode, toEpisodeBoundary } from './episode.ts'

/** One server's attempt to win one term. It starts with the pre-vote that led to it, if any (Thesis §9.6). */
interface Candidacy {
  readonly server: ServerId
  readonly term: Term
  readonly start: FactRecord
}

/**
 * Lists each election that was won, and between them each series of terms that nobody won (§5.2). If terms 2 and 3 fail
 * and S1 wins term 4, there are two episodes: one for terms 2 and 3, and one for term 4.
 */
export function listElections(told: readonly FactRecord[]): Episode[] {
  const episodes: Episode[] = []
  const preVotes = new Map<ServerId, FactRecord>()
  /** By term, its victory or its split vote, or else its latest campaign or vote. */
  const ends = new Map<Term, FactRecord>()
  const candidacies: Candidacy[] = []
  /** How many of the candidacies came before the last victory. */
  let decidedCount = 0
  for (const record of told) {
    if (record.fact.kind === 'PreVoteStarted') preVotes.set(record.fact.server, record)
    if (!isElectionRecord(record)) continue
    const { fact } = record
    const outcome = ends.get(fact.term)?.fact.kind
    if (outcome !== 'BecameLeader' && outcome !== 'VoteSplit') ends.set(fact.term, record)
    if (fact.kind === 'BecameCandidate') {
      const preVote =
        fact.why === 'PreVotes' || fact.why === 'FewPreVotes' ? preVotes.get(fact.server) : undefined
      candidacies.push({ server: fact.server, term: fact.term, start: preVote ?? record })
    } else if (fact.kind === 'BecameLeader') {
      const first = findOpening(candidacies, fact.server, fact.term)
      const span = {
        start: toEpisodeBoundary(candidacies[first]?.start ?? record),
        end: toEpisodeBoundary(record),
      }
      episodes.push(...joinFailed(candidacies.slice(decidedCount, first), ends))
      episodes.push({ kind: 'election', winner: fact.server, term: fact.term, ...span, isComplete: true })
      decidedCount = candidacies.length
    }
  }
  return [...episodes, ...joinFailed(candidacies.slice(decidedCount), ends)]
}

/** Returns the index of the candidacy that opened the winner's election, or the list's length if it has none. */
function findOpening(candidacies: readonly Candidacy[], winner: ServerId, term: Term): number {
  let first = candidacies.findLastIndex((candidacy) => candidacy.server === winner && candidacy.term === term)
  if (first === -1) return candidacies.length
  // Rivals who became candidates for the same term just before the winner are part of the same election.
  while (candidacies[first - 1]?.term === term) first--
  return first
}

const ELECTION_FACTS = [
  'BecameCandidate',
  'VoteGranted',
  'VoteRefused',
  'VoteCounted',
  'VoteDenied',
  'VoteSplit',
  'BecameLeader',
] as const

const isElectionRecord = (record: FactRecord): record is RecordOf<(typeof ELECTION_FACTS)[number]> =>
  ELECTION_FACTS.some((kind) => kind === record.fact.kind)

/** Returns one episode that spans the candidacies, if there are any apart from latecomers to a term that was won. */
function joinFailed(candidacies: readonly Candidacy[], ends: ReadonlyMap<Term, FactRecord>): Episode[] {
  const failed = candidacies.filter(({ term, start }) => {
    const end = ends.get(term)
    return end?.fact.kind !== 'BecameLeader' || end.event > start.event
  })
  const [first, last] = [failed[0], failed.at(-1)]
  if (first === undefined || last === undefined) return []
  const split = failed.find(({ term }) => ends.get(term)?.fact.kind === 'VoteSplit')
  const end = ends.get(last.term) ?? last.start
  const span = {
    start: toEpisodeBoundary(first.start),
    end: toEpisodeBoundary(end.event < last.start.event ? last.start : end),
  }
  const terms = { term: last.term, ...(split && { splitTerm: split.term }) }
  return [{ kind: 'election', winner: null, ...terms, ...span, isComplete: false }]
}
