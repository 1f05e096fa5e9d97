// The arguments from majorities. They count one set of voters, so they are not made during a membership change.

import { greatest, sort } from 'd3-array'
import { dequal } from 'dequal'
import { runningLeaders } from '#analysis/queries/cluster.ts'
import { type Claim, type ClaimValues, remark } from '#content/narration/facts/claim.ts'
import type { ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { majoritySize } from '#core/raft/model/configuration.ts'
import { type FactRecord, findRecord } from '#core/simulation/history/records.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import { hasStuckWrite } from '#engine/client/run/cluster-problems.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { getServer, hasEntryFromLaterTerm, isInJointConsensus } from '../subject/conditions.ts'
import {
  type Arguer,
  type Argument,
  type Group,
  type GroupDiagram,
  nameEntry,
  type Situation,
  say,
} from './argument.ts'
import { findEntryTerm, hasEntry } from './evidence.ts'

type Commit = FactOfKind<'Committed'>
type Victory = FactOfKind<'BecameLeader'>

/**
 * Argues that a commit lasts, because any majority of voters includes a server that confirmed it (§5.4.3). They
 * confirmed its last entry, which is from the leader's own term. The earlier entries are safe only through that one
 * (§5.4.2).
 */
export const argueCommit: Arguer = ({ records, frame }) => {
  const commit = findLatestCommit(records)
  const voters = commit && findVoters(commit.server, frame)
  if (!voters || !isMajority(commit.storedOn, voters)) return null
  const confirmed = toConfirmedGroup(commit, frame)
  const { servers } = confirmed
  const example = pickAnyMajority('groupAnyVoters', voters, servers, commit.server)
  const values = { ...example.label.values, ...confirmed.label.values }
  const hasOlderEntries = records.some(({ fact }) => fact.kind === 'Committed' && fact.oldTermEntryCount > 0)
  const isOnlyEntry = findRecord(records, 'Committed')?.fact.first === commit.last
  return {
    heading: { title: t('A committed entry outlives its leader.'), citation: '§5.4.1' },
    claims: [
      say(hasOlderEntries ? 'haveConfirmedOwnEntry' : 'haveConfirmed', values),
      say(isOnlyEntry ? 'laterLeadersHaveIt' : 'laterLeadersHaveAll', values),
    ],
    diagram: arrange(voters, [confirmed, example]),
    evidence: { servers, index: commit.last },
  }
}

/**
 * Argues that a winner has the latest committed entry or, if there is none to show, that its term has no other leader.
 * If the caption says that it won despite a refusal, explains that instead.
 */
export const argueVictory: Arguer = (situation) => {
  const { records, facts, frame } = situation
  const record = findRecord(records, 'BecameLeader')
  const voters = record && findVoters(record.fact.server, frame)
  if (!voters || !isMajority(record.fact.voters, voters)) return null
  const victory = record.fact
  // Delayed votes can elect a leader after a later one has committed, and it need not have those entries.
  if (hasEntryFromLaterTerm(frame, victory.term)) return argueSingleWinner(victory, voters)
  const commit = findLatestCommit(facts.filter(({ event }) => event < record.event))
  return (
    argueDespiteRefusal(victory, voters, situation) ??
    (commit && isMajority(commit.storedOn, voters)
      ? argueCompleteness(victory, commit, voters, frame)
      : argueSingleWinner(victory, voters))
  )
}

/** Argues that a refusing voter's last entry was not committed, because the winner and all its voters lack it. */
function argueDespiteRefusal(
  victory: Victory,
  voters: Voters,
  { claims, frame }: Situation,
): Argument | null {
  const refuser = claims.find(({ id }) => id === 'wonDespiteRefusal')?.values.servers?.[0]
  if (refuser === undefined) return null
  const { id: voter, lastIndex: index, lastTerm: term } = getServer(frame, refuser)
  const elected = toElectedGroup(victory)
  const { holders } = divideByEntry(voters, { index, term }, frame) ?? {}
  if (!holders?.includes(voter) || holders.some((id) => elected.servers.includes(id))) return null
  const values = { ...nameEntry(voter, index, frame), voter, leader: victory.server }
  const label = say('groupStores', { ...values, servers: holders, count: holders.length })
  return {
    heading: { title: t('A leader needs only the committed entries.'), citation: '§5.4.1' },
    claims: [
      say('refusedOverEntry', values),
      say('voterWouldHaveRefused', { ...values, voters: elected.servers }),
    ],
    diagram: arrange(voters, [{ label, servers: holders, term }, elected]),
    evidence: { servers: holders, index },
  }
}

/** Argues that a winner has a committed entry, because its voters overlap the servers that confirmed it (Figure 9). */
function argueCompleteness(victory: Victory, commit: Commit, voters: Voters, frame: Frame): Argument {
  const leader = victory.server
  const confirmed = toConfirmedGroup({ ...commit, server: leader }, frame)
  const elected = toElectedGroup(victory)
  const shared = confirmed.servers.filter((id) => elected.servers.includes(id))
  const voter = shared.find((id) => id !== leader)
  const values = {
    ...confirmed.label.values,
    leader,
    term: victory.term,
    voters: elected.servers,
    votes: elected.servers.length,
    copyCount: confirmed.servers.length,
    total: voters.length,
  }
  return {
    heading: { title: t('A new leader has every committed entry.'), citation: '§5.4.1' },
    claims: [
      say('groupsMustOverlap', values),
      voter ? say('voterIsInBoth', { ...values, voter }) : say('winnerIsInBoth', values),
    ],
    diagram: arrange(voters, [confirmed, elected]),
    evidence: { servers: shared, index: commit.last },
  }
}

function argueSingleWinner(victory: Victory, voters: Voters): Argument {
  const elected = toElectedGroup(victory)
  const example = pickAnyMajority('groupAnyVoters', voters, elected.servers, victory.server)
  const values = { ...example.label.values, ...elected.label.values }
  return {
    heading: { title: t('A term has at most one leader.'), citation: '§5.2' },
    claims: [say('gaveTheirVotes', values), say('noRivalCanWin', values)],
    diagram: arrange(voters, [elected, example]),
    evidence: { servers: elected.servers },
  }
}

/** Argues that a candidate has not won, because its votes are not a majority (§5.2). */
export const argueTooFewVotes: Arguer = ({ claims, facts, frame }) => {
  const id = claims.find(({ id }) => id === 'lacksVotes')?.values.server
  if (id === undefined) return null
  const { id: candidate, currentTerm: term, peers } = getServer(frame, id)
  const voters = findVoters(candidate, frame)
  if (!voters?.includes(candidate)) return null
  const servers = voters.filter(
    (voter) => voter === candidate || peers.some((peer) => peer.id === voter && peer.vote === 'granted'),
  )
  if (isMajority(servers, voters)) return null
  const values = {
    candidate,
    term,
    servers,
    votes: servers.length,
    needed: majoritySize(voters),
    total: voters.length,
  }
  return {
    heading: { title: t('Only a majority wins an election.'), citation: '§5.2' },
    claims: [
      say('needsMoreVotes', values),
      explainRefusals(candidate, term, facts) ??
        remark('Until more votes come, it waits for a leader or for its next timeout.'),
    ],
    diagram: arrange(voters, [{ label: say('groupCounted', values), servers, term }]),
    evidence: { servers },
  }
}

/** Says why voters have refused a candidate: over its log if any did, and otherwise because their votes were spent. */
function explainRefusals(candidate: ServerId, term: number, facts: readonly FactRecord[]): Claim | null {
  const refusals = facts.flatMap(({ fact }) =>
    fact.kind === 'VoteRefused' && fact.candidate === candidate && fact.term === term ? fact : [],
  )
  for (const [kind, id] of [
    ['LogBehind', 'refusedOverLog'],
    ['AlreadyVoted', 'votedForOthers'],
  ] as const) {
    const servers = sort(new Set(refusals.flatMap(({ server, why }) => (why.kind === kind ? server : []))))
    if (servers.length > 0) return say(id, { servers, candidate, term })
  }
  return null
}

/** Argues that a leader cannot commit its last entry, because too few voters store it or too few have said so. */
export const argueStuckWrite: Arguer = (situation) => {
  const { frame } = situation
  const leader = pickNamed(
    runningLeaders(frame.servers).filter((server) => hasStuckWrite(frame, server)),
    situation,
  )
  const voters = leader && findVoters(leader.id, frame)
  if (!voters) return null
  const { id, lastIndex: index, lastTerm: term } = leader
  const { holders = [], others = [] } = divideByEntry(voters, { index, term }, frame) ?? {}
  if (!holders.includes(id)) return null
  const entry = { ...nameEntry(id, index, frame), leader: id, total: voters.length }
  const stores = { ...entry, servers: holders, count: holders.length }
  const lacks = { ...entry, servers: others, count: others.length }
  if (holders.length > others.length) return argueMissingReplies(stores, leader, voters)
  const isOnLearner = frame.servers.some(
    (server) => !voters.includes(server.id) && hasEntry(server, { index, term }) !== false,
  )
  // If exactly half store the entry, do not say that the others could elect a leader, because they are no majority
  // either.
  const isHalf = holders.length === others.length
  return {
    heading: {
      title: isHalf ? t('Half is not a majority.') : t('A minority cannot commit.'),
      citation: '§5.3',
    },
    claims: [
      say(isOnLearner ? 'onlySomeVotersStore' : 'onlySomeStore', stores),
      ...(isHalf
        ? [say('halfIsTooFew', stores), say('cannotPromise', stores)]
        : [say('othersCouldElect', lacks)]),
    ],
    diagram: arrange(voters, [
      { label: say('groupStores', stores), servers: holders, term },
      { label: say('groupLacks', lacks), servers: others },
    ]),
    evidence: { servers: holders, index },
  }
}

/** Argues that a write is stuck although a majority stores it, because their replies do not get through. */
function argueMissingReplies(
  values: ClaimValues & { servers: Voters },
  { peers, lastIndex: index }: ServerViewModel,
  voters: Voters,
): Argument | null {
  const confirmations = peers.filter(({ id, matchIndex }) => voters.includes(id) && matchIndex >= index)
  // A leader whose own disk has stalled may have every reply.
  if (confirmations.length + 1 >= majoritySize(voters)) return null
  return {
    heading: { title: t('A copy counts only once it is confirmed.'), citation: '§5.3' },
    claims: [
      say('lacksReplies', values),
      remark('A leader cannot see the other logs, so replies are its only evidence.'),
      say('cannotPromise', values),
    ],
    evidence: { servers: values.servers, index },
  }
}

/** Argues that an old leader cannot commit, because any majority includes a server that has left its term (§5.1). */
export const argueTwoLeaders: Arguer = (situation) => {
  const { frame } = situation
  const [latest, ...earlier] = runningLeaders(frame.servers)
  const leader = pickNamed(earlier, situation)
  const voters = leader && findVoters(leader.id, frame)
  if (!voters || !latest) return null
  const oldTerm = leader.currentTerm
  const servers = voters.filter((id) => getServer(frame, id).currentTerm > oldTerm)
  if (!isMajority(servers, voters)) return null
  const example = pickAnyMajority('groupAnyCopies', voters, servers, latest.id)
  const values = { ...example.label.values, server: leader.id, servers, oldTerm }
  return {
    heading: { title: t('The old leader cannot commit a new write.'), citation: '§5.1' },
    claims: [
      say('isUnawareOfSuccessor', values),
      say('arePastTerm', values),
      say('anyCopiesIncludeOne', values),
    ],
    diagram: arrange(voters, [
      { label: say('groupPastTerm', values), servers, term: latest.currentTerm },
      example,
    ]),
    evidence: { servers },
  }
}

export const argueSplitVote: Arguer = ({ records, facts, frame }) => {
  const split = findRecord(records, 'VoteSplit')?.fact
  if (split === undefined) return null
  const { term, tallies, needed } = split
  const candidates = tallies.map(({ candidate }) => candidate)
  const voters = findVoters(candidates[0] as ServerId, frame)
  // A candidate can still be counting the voters of an older configuration.
  if (!voters || candidates.length < 2 || needed !== majoritySize(voters)) return null
  const ballots = facts.flatMap(({ fact }) => (fact.kind === 'VoteGranted' && fact.term === term ? fact : []))
  const groups = candidates.map((candidate) => {
    const servers = voters.filter(
      (id) =>
        id === candidate || ballots.some((ballot) => ballot.server === id && ballot.candidate === candidate),
    )
    return { label: say('groupVotedFor', { candidate, term, servers }), servers, term }
  })
  if (groups.some(({ servers }, i) => servers.length !== tallies[i]?.votes)) return null
  return {
    heading: { title: t('Only a majority wins an election.'), citation: '§5.2' },
    claims: [
      say('dividedTheVotes', { servers: candidates, term, needed }),
      remark(
        'Having the most would not be enough: a candidate cannot see its rivals’ counts, so two could each claim to lead.',
      ),
    ],
    diagram: arrange(voters, groups),
    evidence: { servers: candidates },
  }
}

type Voters = readonly ServerId[]

/** Returns a server's voters, if there are several, and no election or commit can be decided by any others. */
export function findVoters(id: ServerId, frame: Frame): Voters | null {
  const configuration = getServer(frame, id).members
  const { index, voters } = configuration
  const views = frame.servers.map(({ members }) => members)
  const isCommitted = views.some(
    (view) => view.committed && view.index === index && dequal(view.voters, voters),
  )
  const isLatest = views.every((view) => view.index <= index)
  return !isInJointConsensus(configuration) && isCommitted && isLatest && voters.length > 1
    ? sort(voters)
    : null
}

const isMajority = (servers: Voters, voters: Voters): boolean =>
  servers.length >= majoritySize(voters) && servers.every((id) => voters.includes(id))

/** Divides the voters into those that store an entry and the others. `null` if the frame does not show that of each. */
function divideByEntry(voters: Voters, entry: { index: number; term: number }, frame: Frame) {
  const list = (has: boolean) => voters.filter((id) => hasEntry(getServer(frame, id), entry) === has)
  const [holders, others] = [list(true), list(false)]
  return holders.length + others.length === voters.length ? { holders, others } : null
}

const findLatestCommit = (records: readonly FactRecord[]): Commit | undefined =>
  greatest(
    records.flatMap(({ fact }) => (fact.kind === 'Committed' ? fact : [])),
    ({ last }) => last,
  )

/** Returns the leader that the caption names, or else the first. */
const pickNamed = (leaders: readonly ServerViewModel[], { claims }: Situation) =>
  leaders.find(({ id }) => claims.some(({ values }) => id === (values.leader ?? values.server))) ?? leaders[0]

function toConfirmedGroup({ server, last, storedOn }: Commit, frame: Frame): Group {
  const servers = sort(storedOn)
  const term = findEntryTerm(getServer(frame, server), last)
  const label = say('groupConfirmed', { ...nameEntry(server, last, frame), servers })
  return { label, servers, ...(term && { term }) }
}

function toElectedGroup({ server: leader, term, voters }: Victory): Group {
  const servers = sort(voters)
  return { label: say('groupElected', { leader, term, servers }), servers, term }
}

/**
 * Returns a majority that overlaps a `group` as little as it can. It avoids `leader` if it can, or the overlap would
 * seem to depend on the leader.
 */
export function pickAnyMajority(
  id: 'groupAnyVoters' | 'groupAnyCopies',
  voters: Voters,
  group: Voters,
  leader: ServerId,
): Group {
  const needed = majoritySize(voters)
  const preferred = sort(
    voters,
    (voter) => group.includes(voter),
    (voter) => voter === leader,
    (voter) => -voter,
  )
  const servers = sort(preferred.slice(0, needed))
  const peers = servers.filter((voter) => group.includes(voter))
  return { label: say(id, { needed, servers, peers }), servers, isExample: true }
}

/** Orders the voters by their groups. Those in two stand between them, and those in none come last. */
export function arrange(voters: Voters, groups: readonly Group[]): GroupDiagram {
  const findPlace = (id: ServerId) => {
    const has = ({ servers }: Group) => servers.includes(id)
    return groups.some(has) ? groups.findIndex(has) + groups.findLastIndex(has) : Infinity
  }
  return { voters: sort(voters, findPlace), groups }
}
