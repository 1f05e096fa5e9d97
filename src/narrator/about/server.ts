// The answer about a server.

import { greatest, group } from 'd3-array'
import {
  areConnected,
  canServerReachQuorum,
  compareLogRecency,
  currentLeader,
  listLeaders,
} from '#analysis/queries/cluster.ts'
import { type Claim, remark } from '#content/narration/facts/claim.ts'
import type { ServerId } from '#core/base/ids.ts'
import { isVoter, majoritySize } from '#core/raft/model/configuration.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { findEntryTerm } from '../arguments/evidence.ts'
import { arrange, findVoters } from '../arguments/majorities.ts'
import { getServer, isCut } from '../subject/conditions.ts'
import { explainMissingMessages, explainMissingReplies, hasEnded } from './delivery.ts'
import { explainUncountedCopies, explainUnknownCommit } from './entry.ts'
import { findCommittedTerm, holds } from './fate.ts'
import {
  explainLastVote,
  explainRole,
  explainTerm,
  explainVote,
  findRoleChange,
  reportFact,
} from './last-change.ts'
import { explainLack } from './missing-entry.ts'
import { findLast, nameServers, type Point, type Points, point, say, type View } from './view.ts'

/** Lists the points about a server. The last one says what it waits for. */
export function listServerPoints(view: View, server: ServerViewModel): Points {
  if (server.state !== 'up') return listStoppedPoints(view, server)
  if (view.conformance !== 'correct') return listReportedPoints(view, server)
  if (server.role === 'leader') return listLeaderPoints(view, server)
  const listPoints = server.role === 'follower' ? listFollowerPoints : listCandidatePoints
  return [explainUnknownRemoval(view, server), ...listPoints(view, server)]
}

/**
 * Says that a server has not learned of its removal. It may never, because its leader stops sending to it (Thesis
 * §4.2.3).
 */
function explainUnknownRemoval({ frame }: View, { id: server, members }: ServerViewModel): Point | null {
  const committed = frame.servers.map((other) => other.members).filter(({ committed }) => committed)
  const latest = greatest(committed, ({ index }) => index)
  return latest && latest.index > members.index && isVoter(members, server) && !isVoter(latest, server)
    ? point('membership', say('isRemovedUnaware', { server }))
    : null
}

function listReportedPoints(view: View, server: ServerViewModel): Points {
  const { id, role, currentTerm: term, unrecorded = [] } = server
  const isRecorded = !unrecorded.includes('role') && !unrecorded.includes('term')
  const records = [
    findLast(view, ['BugTriggered', 'StorageLost', 'LogTailLost'], (fact) => fact.server === id),
    findRoleChange(view, server),
    findLast(view, ['VoteGranted', 'VoteRefused'], (fact) => fact.server === id && fact.term === term),
  ]
  return [
    isRecorded && point('candidate.majority', say('holdsRole', { server: id, role, term })),
    ...records.map((record) => record && reportFact(record.fact)),
  ]
}

function listStoppedPoints(view: View, { id: server, state }: ServerViewModel): Points {
  const followers = view.frame.servers.filter(
    (other) => other.state === 'up' && other.role === 'follower' && other.leaderId === server,
  )
  const voters = view.conformance === 'correct' ? findVoters(server, view.frame) : null
  const silence = say(state === 'paused' ? 'isPausedUnannounced' : 'isDownUnannounced', { server })
  const isAlone = view.frame.servers.length === 1
  return [
    point(
      state === 'paused' ? 'pause' : 'crash',
      isAlone
        ? say('areStoppedNow', {
            ...nameServers([{ id: server }]),
            state: state === 'paused' ? state : 'down',
          })
        : silence,
    ),
    view.conformance === 'correct' &&
      followers.length > 0 &&
      point('noLeader', say('areStillFollowing', { server, ...nameServers(followers) })),
    !isAlone &&
      voters?.includes(server) &&
      point(
        'noMajority',
        say('stillCountsAsVoter', { server, total: voters.length, needed: majoritySize(voters) }),
      ),
    view.conformance === 'correct' &&
      state === 'down' &&
      point(
        'server.restart',
        remark('It will restart as a follower, with only the term, vote and log that are on its disk.'),
      ),
  ]
}

function listLeaderPoints(view: View, leader: ServerViewModel): Points {
  const { frame } = view
  const { id: server, lastIndex: index, lastTerm, currentTerm: term, commitIndex } = leader
  if (frame.servers.length === 1)
    return [
      point(
        'candidate.majority',
        say('holdsRole', { server, role: 'leader', term }),
        remark('A single server is a majority by itself.'),
      ),
    ]
  const hasQuorum = canServerReachQuorum(frame, leader)
  const absent = leader.peers.filter(({ id }) => !areConnected(frame, server, id))
  const awaitsOwnEntry = commitIndex < index && lastTerm === term
  const awaitsOlderEntry = commitIndex < index && lastTerm < term
  const uncounted = awaitsOwnEntry ? explainUncountedCopies(view, leader, { index, term }) : null
  return [
    explainOldTerm(view, leader),
    !hasQuorum &&
      point(
        'minorityWrite',
        say('cannotTellCut', { server }),
        !leader.leaderState?.transfer && say('acceptsAnyway', { server }),
      ),
    uncounted,
    awaitsOlderEntry && point('leader.ownTerm', say('mustCommitOwnEntry', { server, term })),
    explainRole(view, leader),
    frame.servers.some(({ lastIndex }) => lastIndex > index) && WINNING,
    !uncounted && leader.leaderState !== null && explainRecords(view, leader),
    hasQuorum &&
      absent.length > 0 &&
      point('absentMinority', say('keepsTryingAbsent', { server, ...nameServers(absent) })),
    point('leader.heartbeat', say('leadsUntilLaterTerm', { server })),
    frame.servers.every(({ lastIndex }) => lastIndex <= index) && WINNING,
  ]
}

const WINNING = point(
  'requestVote.upToDate',
  remark(
    'The first to get a majority wins. Its log need not be the longest, only as up-to-date as its voters’.',
  ),
)

/** Says where a leader's nextIndex and matchIndex differ from its followers' logs. */
function explainRecords(view: View, leader: ServerViewModel): Point | null {
  const has = (id: number, index: number) => {
    const term = findEntryTerm(leader, index)
    return term ? holds(view, getServer(view.frame, id), { index, term }) : undefined
  }
  const overrated = leader.peers.filter(
    ({ id, mode, nextIndex }) => mode === 'probe' && has(id, nextIndex - 1) === false,
  )
  if (overrated.length > 0)
    return point('leader.backUp', say('nextIndexIsGuess', { leader: leader.id, ...nameServers(overrated) }))
  const underrated = leader.peers
    .filter(({ id, matchIndex }) => has(id, matchIndex + 1))
    .map(({ id }) => getServer(view.frame, id))
  if (underrated.length === 0) return null
  return point(
    'leader.success',
    say('matchIndexIsBehind', { leader: leader.id, ...nameServers(underrated) }),
    ...explainMissingReplies(view, leader, underrated, () => ({
      kinds: ['AppendEntriesReply'],
      since: findRoleChange(view, leader)?.event,
    })),
  )
}

/** Says that a server has not heard of a later term, and why. */
function explainOldTerm(view: View, server: ServerViewModel): Point | null {
  const { frame } = view
  const { id, currentTerm: oldTerm } = server
  const later = frame.servers.filter(({ currentTerm, state }) => currentTerm > oldTerm && state !== 'down')
  // Within the latest term, prefer a leader or a candidate as the source of the news, because only they send requests.
  const informant = greatest(
    later,
    (a, b) => a.currentTerm - b.currentTerm || Number(a.role !== 'follower') - Number(b.role !== 'follower'),
  )
  if (informant === undefined) return null
  const term = informant.currentTerm
  const values = { server: id, oldTerm, term }
  const isDisregarded = findLast(
    view,
    ['VoteRefused'],
    (fact) => fact.server === id && fact.term > oldTerm && fact.why.kind === 'HearsLeader',
  )
  if (isDisregarded) return point('checkQuorum.disregard', say('disregardedTerm', values))
  const since = findLast(
    view,
    ['BecameCandidate', 'TermAdopted'],
    (fact) => fact.server === informant.id && fact.term === term,
  )?.event
  const causes = later.every((other) => isCut(view.frame, other.id, id))
    ? [say('linksInAreCut', { server: id, ...nameServers(later) })]
    : explainMissingMessages(view, informant, [server], {
        kinds: ['RequestVote', 'AppendEntries', 'InstallSnapshot'],
        since,
      })
  if (server.role !== 'leader')
    return causes[0]?.id === 'messagesOnTheirWay'
      ? point('server.higherTerm', say('awaitsLaterTerm', { ...values, other: informant.id }))
      : point('server.higherTerm', say('lagsInTerm', values), ...causes)
  const voters = findVoters(id, frame) ?? []
  const groups = [oldTerm, term].map((groupTerm) => {
    const servers = voters.filter((voter) => getServer(frame, voter).currentTerm === groupTerm)
    return { label: say('groupInTerm', { term: groupTerm, servers }), servers, term: groupTerm }
  })
  return {
    ...point('twoLeaders', say('leadsUnaware', values), ...causes),
    ...(groups.every(({ servers }) => servers.length > 0) && { diagram: arrange(voters, groups) }),
  }
}

function listCandidatePoints(view: View, candidate: ServerViewModel): Points {
  const { frame } = view
  const { id: server } = candidate
  const isCutOff = !canServerReachQuorum(frame, candidate)
  const voters = findVoters(server, frame)
  const cutOff = point(
    'futileCampaign',
    voters
      ? say('needsMoreInReach', { server, needed: majoritySize(voters), total: voters.length })
      : say('cannotTellCut', { server }),
  )
  const retries = point('candidate.timeout', say('retriesUntilHeard', { server }))
  if (candidate.role !== 'candidate') return [isCutOff && cutOff, explainRole(view, candidate), retries]
  const role = explainRole(view, candidate)
  const refusals = explainRefusals(view, candidate)
  const ahead = frame.servers.filter(
    (other) => isVoter(candidate.members, other.id) && compareLogRecency(other, candidate) > 0,
  )
  const counted = listCountedVoters(candidate)
  return [
    explainUnknownWinner(view, candidate) ??
      explainOldTerm(view, candidate) ??
      explainUncountedVotes(view, candidate),
    isCutOff && cutOff,
    ...refusals,
    role && { ...role, claims: [...role.claims, describeMissedRival(view, candidate)] },
    refusals.length === 0 &&
      ahead.length > 0 &&
      point('requestVote.upToDate', say('logIsOutdated', { server, ...nameServers(ahead) })),
    isCutOff || !voters?.includes(server)
      ? retries
      : point(
          'candidate.majority',
          say('needsVotesOrRetries', { server, votes: counted.length, needed: majoritySize(voters) }),
        ),
  ]
}

/** Says why servers have refused a candidate in its term, in one sentence for each reason. */
function explainRefusals(view: View, { id: candidate, currentTerm: term }: ServerViewModel): Point[] {
  const refusals = view.facts.flatMap(({ fact }) =>
    fact.kind === 'VoteRefused' && fact.candidate === candidate && fact.term === term ? fact : [],
  )
  const latest = new Map(refusals.map((fact) => [fact.server, fact]))
  return [...group(latest.values(), ({ why }) => why.kind)].flatMap(([kind, facts]) => {
    const values = { candidate, term, ...nameServers(facts.map(({ server }) => ({ id: server }))) }
    if (facts.length > 1 && kind === 'LogBehind')
      return point('requestVote.upToDate', say('refusedByBetterLogs', values))
    if (facts.length > 1 && kind === 'AlreadyVoted')
      return point('requestVote.votedFor', say('refusedBySpentVotes', values))
    // If several servers refused, keep only the first sentence about each, so that all their reasons fit.
    return facts
      .map((fact) => explainVote(view, fact))
      .map(({ reason, claims }) => point(reason, ...claims.slice(0, latest.size > 1 ? 1 : undefined)))
  })
}

/** Lists the servers whose votes a candidate has counted. Its own vote counts once it is on disk. */
export const listCountedVoters = ({ id, peers, writing, currentTerm }: ServerViewModel) => [
  ...(writing === null || writing.durableTerm >= currentTerm ? [id] : []),
  ...peers.filter(({ vote }) => vote === 'granted').map((peer) => peer.id),
]

function explainUnknownWinner(view: View, candidate: ServerViewModel): Point | undefined {
  const { id: server, currentTerm: term } = candidate
  const leader = listLeaders(view.frame.servers).find(({ currentTerm }) => currentTerm === term)
  if (leader === undefined) return undefined
  const since = findRoleChange(view, leader)?.event
  return point(
    'candidate.yield',
    say('campaignsUnaware', { server, leader: leader.id, term }),
    ...explainMissingMessages(view, leader, [candidate], { kinds: ['AppendEntries'], since }),
  )
}

function explainUncountedVotes(view: View, candidate: ServerViewModel): Point | null {
  const { id: server, currentTerm: term, peers } = candidate
  const counted = listCountedVoters(candidate)
  const findGrant = (id: number) =>
    findLast(
      view,
      ['VoteGranted'],
      (fact) => fact.server === id && fact.candidate === server && fact.term === term && !fact.isRepeat,
    )
  const uncounted = peers
    .filter(({ id, vote }) => vote === 'awaited' && findGrant(id))
    .map(({ id }) => getServer(view.frame, id))
  if (uncounted.length === 0 || !counted.includes(server)) return null
  return point(
    'candidate.majority',
    say('knowsFewerVotes', { server, term, votes: counted.length, count: counted.length + uncounted.length }),
    ...explainMissingReplies(view, candidate, uncounted, ({ id }) => ({
      kinds: ['RequestVoteReply'],
      since: findGrant(id)?.event,
    })),
  )
}

/** Says why a candidate chose a term in which another was already standing. */
function describeMissedRival(view: View, { id: server, currentTerm: term }: ServerViewModel): Claim | null {
  const [first, ...later] = view.facts.filter(
    ({ fact }) => fact.kind === 'BecameCandidate' && fact.term === term,
  )
  const own = later.find(({ fact }) => fact.kind === 'BecameCandidate' && fact.server === server)
  if (first?.fact.kind !== 'BecameCandidate' || own === undefined || first.fact.server === server) return null
  const other = first.fact.server
  const requests = view.messages.filter(
    ({ from, to, kind, event }) =>
      from === other && to === server && kind === 'RequestVote' && event >= first.event && event < own.event,
  )
  const hadEnded = requests.filter((request) => hasEnded(view, request) && request.endsAt <= own.at)
  if (hadEnded.some(({ lossReason }) => lossReason === null)) return null
  return say(hadEnded.length > 0 ? 'missedRivalRequest' : 'precededRivalRequest', { server, other, term })
}

function listFollowerPoints(view: View, follower: ServerViewModel): Points {
  const { id: server, leaderId, members } = follower
  const leader = leaderId === null ? null : getServer(view.frame, leaderId)
  const absence = leader && describeAbsence(view, follower, leader)
  const role = explainRole(view, follower)
  const vote = explainLastVote(view, follower)
  // Tell a restart or a leader's step-down before the last vote, because it matters more. Other changes of role follow
  // it.
  const changes =
    role?.reason === 'server.restart' || role?.reason === 'stepDown' ? [role, vote] : [vote, role]
  const isFollowing = leader?.currentTerm === follower.currentTerm && !absence
  const timer = isFollowing
    ? point('follower.resetTimer', say('timerIsReset', { server, leader: leader.id }))
    : point(
        'follower.timeout',
        say(currentLeader(view.frame.servers) ? 'waitsForSilence' : 'waitsForOwnTimer', { server }),
      )
  const canStand = isVoter(members, server)
  return [
    !canStand && point('membership', say(isLearner(view, server) ? 'isLearning' : 'hasNoVote', { server })),
    explainOldTerm(view, follower),
    absence && point('noLeader', absence),
    isFollowing && explainLag(view, follower, leader),
    ...changes,
    explainTerm(view, follower),
    canStand && timer,
  ]
}

/**
 * Whether the leader sends entries to a server that has no vote, such as one that is catching up to join (Thesis
 * §4.2.1).
 */
function isLearner({ frame }: View, server: ServerId): boolean {
  const leader = currentLeader(frame.servers)
  return (
    !!leader?.peers.some(({ id }) => id === server) &&
    !isVoter(leader.members, server) &&
    leader.members.committed
  )
}

function describeAbsence(view: View, { id: server }: ServerViewModel, leader: ServerViewModel): Claim | null {
  const values = { server, leader: leader.id }
  if (leader.state !== 'up') return say('followsStoppedLeader', { ...values, state: leader.state })
  if (leader.role !== 'leader') return say('followsFormerLeader', values)
  return isCut(view.frame, leader.id, server) ? say('followsCutLeader', values) : null
}

/** Says what a follower lacks of its leader's log, or else of what is committed. */
function explainLag(view: View, follower: ServerViewModel, leader: ServerViewModel): Point | null {
  const index = Math.min(follower.lastIndex + 1, leader.lastIndex)
  const term = findEntryTerm(leader, index)
  if (term && holds(view, follower, { index, term }) === false)
    return explainLack(view, follower, { index, term })
  const next = {
    index: follower.commitIndex + 1,
    term: findCommittedTerm(view, follower.commitIndex + 1) ?? 0,
  }
  return next.index <= view.commitIndex && holds(view, follower, next)
    ? explainUnknownCommit(view, follower, next)
    : null
}
