// Counts the answers that a server has collected toward a majority: votes in an election (§5.2), or replies that
// confirm its leadership before a read (§8). Each count is drawn as a tally beside the server. `shown-count.ts` decides
// which count is on screen, and fades it in and out.

import type { ServerId } from '#core/base/ids.ts'
import { quorumSize } from '#core/bugs/bugs.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import type { Tally } from '../../common/TallyGlyph.tsx'
import type { RecentFact } from './recent-facts.ts'

/** A count toward a majority, as a server knows it. A joint configuration has two tallies (§6). */
export interface ServerCount {
  /** What is counted. */
  readonly of: 'votes' | 'confirmations'
  readonly tallies: readonly Tally[]
}

/** Who agrees and who refuses in a count. */
export interface Answers {
  readonly of: ServerCount['of']
  readonly granted: readonly ServerId[]
  readonly refused?: readonly ServerId[]
}

/** Counts the answers in each set of voters of the server's configuration. Non-voters do not count. */
export function countAnswers(answers: Answers, server: ServerViewModel, settings: Settings): ServerCount {
  const { of, granted, refused = [] } = answers
  const { voters, next } = server.members
  const voterSets = next === null ? [voters] : [voters, next]
  const tallies = voterSets.map((set) => ({
    voters: set.length,
    granted: set.filter((voter) => granted.includes(voter)).length,
    refused: set.filter((voter) => refused.includes(voter)).length,
    needed: quorumSize(set, settings),
    term: server.currentTerm,
  }))
  return { of, tallies }
}

/** Returns the votes and refusals that a candidate or pre-candidate has so far. */
export function collectVotes(server: ServerViewModel): Answers {
  const { id, role, peers, currentTerm, writing } = server
  const listPeersWith = (vote: 'granted' | 'refused') =>
    peers.filter((peer) => peer.vote === vote).map((peer) => peer.id)
  // A candidate's own vote counts only once it is on disk. A deliberate bug can also keep it from voting.
  const isWritingOwnVote = role === 'candidate' && writing !== null && writing.durableTerm < currentTerm
  const ownVote = isWritingOwnVote || server.lacksOwnVote ? [] : [id]
  return {
    of: 'votes',
    granted: [...ownVote, ...listPeersWith('granted')],
    refused: listPeersWith('refused'),
  }
}

/** A count in which a leader reached its majority. */
interface LatestMajority {
  readonly answers: Answers
  /** How long ago playback showed the win, in milliseconds. */
  readonly ageMs: number
}

/**
 * Finds a leader's latest won election or confirmed read. An election includes the votes that arrived after
 * the victory. Returns `null` if there is none, or if a later fact has hidden it (see `hidesLatestMajority`).
 * @param facts The recent facts of the leader, and of any partitions, newest first.
 */
export function findLatestMajority(facts: readonly RecentFact[]): LatestMajority | null {
  const lateVoters: ServerId[] = []
  for (const { fact, ageMs } of facts) {
    if (hidesLatestMajority(fact)) return null
    // A trace may not show who voted.
    if (fact.kind === 'BecameLeader' && fact.voters.length === 0) return null
    if (fact.kind === 'VoteReplyIgnored' && fact.isSurplus) lateVoters.push(fact.voter)
    const answers = getWinningAnswers(fact, lateVoters)
    if (answers !== null) return { answers, ageMs }
  }
  return null
}

/**
 * Whether a fact hides the count that a leader has won. After a new entry, the picture of the logs shows a
 * tally of that entry's copies, and two tallies at once would be confusing. After a partition, the old votes
 * would seem to come from the leader's own side.
 */
export const hidesLatestMajority = ({ kind }: Fact): boolean =>
  kind === 'CommandAppended' || kind === 'ConfigurationAppended' || kind === 'Partitioned'

/**
 * Returns who made up the majority that a fact reports, or `null` if it reports none. For a read, those are
 * the leader and the peers that it has `heard` from.
 */
function getWinningAnswers(fact: Fact, lateVoters: readonly ServerId[]): Answers | null {
  if (fact.kind === 'BecameLeader') return { of: 'votes', granted: [...fact.voters, ...lateVoters] }
  if (fact.kind === 'ReadAnswered' && fact.method.kind === 'readIndex')
    return { of: 'confirmations', granted: [fact.server, ...fact.method.heard] }
  if (fact.kind === 'ReadIndexGranted' && fact.heard !== undefined)
    return { of: 'confirmations', granted: [fact.server, ...fact.heard] }
  return null
}
