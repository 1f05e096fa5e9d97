import { greatest, sum } from 'd3-array'
import type { ServerId } from '#core/base/ids.ts'
import { listVoters } from '#core/raft/model/configuration.ts'
import { lastTerm } from '#core/raft/model/log.ts'
import { currentConfiguration, type Role } from '#core/raft/model/server.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import {
  type Evidence,
  isCurrentLeader,
  isMajority,
  isRunning,
  isUpToDate,
  type Oracles,
  peerOf,
  serverIn,
  votersOf,
} from '../evidence.ts'

/** Oracles for a server that asks for votes or pre-votes. */
export const CANDIDATE_ORACLES = {
  startsElection: (e) => votedForItself(e) && isNow(e, 'candidate'),
  startsAnotherElection: (e) => votedForItself(e) && e.was.role === 'candidate' && isNow(e, 'candidate'),
  becameCandidate: (e) => votedForItself(e) && { term: e.is.currentTerm },
  becameCandidateAgain: (e) => votedForItself(e) && e.was.role === 'candidate' && { term: e.is.currentTerm },
  voteRequestsHeld: (e) => e.held('RequestVote').length > 0 && e.sent('RequestVote').length === 0,
  electionTimerExpired: timedOut,
  randomTimeoutWasFirst: (e) =>
    timedOut(e) &&
    e.settings.electionTimeoutMin < e.settings.electionTimeoutMax &&
    e.event.before.hosts
      .filter(isRunning)
      .every(({ server }) => server.role === 'follower' && server.electionDue >= e.was.electionDue) && {
      count: 1,
    },
  randomTimeoutsEndedSplit(e) {
    const { earlier } = e.event
    const term = e.is.currentTerm
    const before = earlier
      .flatMap(({ after }) => after.hosts.map(({ server }) => server))
      .filter(({ currentTerm }) => currentTerm === term - 1)
    const start = earlier.find(({ after }) => after.hosts.some(({ server }) => server.currentTerm === term))
    return (
      e.is.role === 'leader' &&
      e.settings.electionTimeoutMin < e.settings.electionTimeoutMax &&
      new Set(before.flatMap(({ votedFor }) => votedFor ?? [])).size > 1 &&
      before.every(({ role }) => role !== 'leader') &&
      start !== undefined &&
      start.trigger.kind !== 'Act' &&
      serverIn(start.after, e.id).currentTerm === term
    )
  },
  lostElection: (e) => e.was.role === 'candidate' && timedOut(e),
  lostPreVote: (e) => e.was.role === 'pre-candidate' && timedOut(e),
  wasForcedToTimeOut: (e) => e.input?.kind === 'ElectionTimeout',
  wonPreVote: (e) => heldPreVote(e) && isMajority(e.is, (id) => listSupporters(e).includes(id)),
  wonPreVoteWithMinority: (e) => heldPreVote(e) && !isMajority(e.is, (id) => listSupporters(e).includes(id)),
  asksForPreVotes: (e) => isNow(e, 'pre-candidate'),
  keepsTerm: (e) => e.current.currentTerm === termAtTimeout(e),
  startedPreVote,
  startedAnotherPreVote: (e) => e.was.role === 'pre-candidate' && startedPreVote(e),
  retriedVote: (e) => e.was.role === 'candidate' && e.sent('RequestVote').map(({ to }) => ({ voter: to })),
  retriedPreVote: (e) => e.was.role === 'pre-candidate' && e.sent('PreVote').map(({ to }) => ({ voter: to })),
  queuedVoteRetry: (e) =>
    e.was.role === 'candidate' && e.held('RequestVote').map(({ to }) => ({ voter: to })),

  gotVote: (e) => countedReply(e, 'RequestVoteReply', true),
  wasDeniedVote: (e) => countedReply(e, 'RequestVoteReply', false),
  gotPreVote: (e) => countedReply(e, 'PreVoteReply', true),
  wasDeniedPreVote: (e) => countedReply(e, 'PreVoteReply', false),
  countedOwnVote: (e) =>
    e.was.role === 'candidate' &&
    e.was.durableTerm < e.was.currentTerm &&
    e.hostAfter.disk.currentTerm === e.was.currentTerm,
  voteTally(e) {
    const { voters, next } = currentConfiguration(e.was)
    return next === null && tally(e, voters)
  },
  jointVoteTally(e) {
    const { voters, next } = currentConfiguration(e.was)
    return next && { ...tally(e, voters), newVotes: tally(e, next).votes, newNeeded: tally(e, next).needed }
  },
  gotSurplusVote: (e) => isVoteForWinner(e) && ignoredReply(e),
  ignoredVote: (e) => e.got('RequestVoteReply')?.voteGranted && !isVoteForWinner(e) && ignoredReply(e),
  ignoredVoteRefusal: (e) => e.got('RequestVoteReply')?.voteGranted === false && ignoredReply(e),
  ignoredPreVoteReply: (e) => e.got('PreVoteReply') && ignoredReply(e),
  electionIsOver: (e) => e.is.role !== 'candidate',
  preVoteIsOver: (e) =>
    e.is.role !== 'pre-candidate' || e.got('PreVoteReply')?.requestTerm !== e.is.currentTerm + 1,
  voteIsDuplicate(e) {
    const vote = peerOf(e.was, e.got('RequestVoteReply', 'PreVoteReply')?.from)?.vote
    return vote === 'granted' || vote === 'refused'
  },

  wasElected,
  wasElectedAlone: (e) => listSupporters(e).every((id) => id === e.id) && wasElected(e),
  wasElectedByOthers: (e) =>
    listSupporters(e).includes(e.id) && listSupporters(e).some((id) => id !== e.id) && wasElected(e),
  wasElectedWithoutOwnVote: (e) => !listSupporters(e).includes(e.id) && wasElected(e),
  wonCountingOwnVote: (e) => listSupporters(e).includes(e.id) && wasElected(e),
  isOnlyMember: (e) => `${votersOf(currentConfiguration(e.is))}` === `${e.id}`,
  // With a bug, two servers can lead the latest term.
  isLeader: (e) => isCurrentLeader(e.now, e.id) && { term: e.current.currentTerm },
  leadsTerm: (e) => e.is.role === 'leader' && { term: e.is.currentTerm },
  hasNoElectionTimer: (e) => e.current.electionDue === Infinity,

  abandonedElection: (e) => e.was.role === 'candidate' && e.is.role === 'follower',
  abandonsElection: (e) => e.was.role === 'candidate' && isNow(e, 'follower') && { term: e.is.currentTerm },
  abandonedPreVote: (e) => e.was.role === 'pre-candidate' && e.is.role === 'follower',
  abandonsPreVote: (e) => e.was.role === 'pre-candidate' && isNow(e, 'follower'),
  heardFromLeader(e) {
    const request = e.got('AppendEntries', 'InstallSnapshot')
    return request?.term === e.is.currentTerm && { leader: request.from, term: request.term }
  },
  otherIsLeader: (e) => e.now.hosts.map(({ id }) => isCurrentLeader(e.now, id) && { leader: id }),

  startedNoElection: (e) =>
    e.is.role === e.was.role && e.is.currentTerm === e.was.currentTerm && e.made().length === 0,
  hasNoCluster: (e) => currentConfiguration(e.is).voters.length === 0,
  isNotMember: (e) => !votersOf(currentConfiguration(e.current)).includes(e.id),
  isLearner: (e) => currentConfiguration(e.is).learners?.includes(e.id),
  mustRespectLease: (e) => e.settings.reads === 'lease' && heardLeaderRecently(e),
} satisfies Oracles

/** Oracles for a server that is asked for its vote or pre-vote. */
export const VOTER_ORACLES = {
  voted: (e) =>
    !hadVotedForSender(e) &&
    (e.is.votedFor === e.got()?.from || e.settings.skipRecordingVote) &&
    answered(e, 'RequestVoteReply', true),
  repeatedVote: (e) => hadVotedForSender(e) && answered(e, 'RequestVoteReply', true),
  refusedVote: (e) => answered(e, 'RequestVoteReply', false),
  grantedPreVote: (e) => answered(e, 'PreVoteReply', true),
  refusedPreVote: (e) => answered(e, 'PreVoteReply', false),
  votesOnce: (e) => previousVote(e) === null,
  hadNotVoted,
  hadNoRecordOfVote: (e) => previousVote(e) === null,
  candidateIsUpToDate,
  hadNotVotedAndIsUpToDate: (e) => hadNotVoted(e) && candidateIsUpToDate(e),
  hadNoRecordAndIsUpToDate: (e) => previousVote(e) === null && candidateIsUpToDate(e),
  heardNoLeader: (e) => !heardLeaderRecently(e),
  heardNoLeaderAndIsUpToDate: (e) => !heardLeaderRecently(e) && candidateIsUpToDate(e),
  justHeardLeader: (e) =>
    heardLeaderRecently(e) &&
    e.was.leaderId !== null &&
    e.was.leaderId !== e.id && { leader: e.was.leaderId },
  mayHaveHeardLeader: (e) => heardLeaderRecently(e) && e.was.leaderId === null,
  votedForItself: (e) => e.current.votedFor === e.id && { term: e.is.currentTerm },
  votedForOther: ({ id, current: { votedFor }, is }) =>
    votedFor !== null && votedFor !== id && { candidate: votedFor, term: is.currentTerm },
  candidateLogIsEmpty(e) {
    const request = e.got('RequestVote', 'PreVote')
    return request?.lastLogIndex === 0 && { candidate: request.from }
  },
  candidateLogIsShorter(e) {
    const request = e.got('RequestVote', 'PreVote')
    const { log } = e.was
    if (request?.lastLogTerm !== lastTerm(log) || request.lastLogIndex >= log.length) return false
    return { term: lastTerm(log), length: log.length, candidateLength: request.lastLogIndex }
  },
  hasLongerLog(e) {
    const request = e.got('RequestVote', 'PreVote')
    if (request === undefined) return false
    const { from: candidate, lastLogIndex: candidateLength } = request
    return e.current.log.length > candidateLength && { candidate, length: e.was.log.length, candidateLength }
  },
  candidateLogEndsEarlier(e) {
    const request = e.got('RequestVote', 'PreVote')
    const term = lastTerm(e.was.log)
    return (
      request &&
      request.lastLogTerm < term && { term, candidate: request.from, candidateTerm: request.lastLogTerm }
    )
  },
} satisfies Oracles

/** Oracles for comparing terms and for stepping down. */
export const TERM_ORACLES = {
  sawHigherTerm(e) {
    const message = e.got()
    if (message === undefined || !('term' in message) || message.term <= e.was.currentTerm) return false
    const { kind, from, term } = message
    return (
      e.is.currentTerm >= term && { message: { kind, from }, sender: from, term, oldTerm: e.was.currentTerm }
    )
  },
  requestTermIsOver(e) {
    const request = e.got()
    if (request === undefined || !('term' in request) || request.term >= e.was.currentTerm) return false
    return {
      leader: request.from,
      term: request.term,
      staleTerm: request.term,
      currentTerm: e.was.currentTerm,
    }
  },
  replyIsFromEarlierTerm(e) {
    const reply = e.got('RequestVoteReply', 'AppendEntriesReply')
    return reply && Math.min(reply.requestTerm, reply.term) < e.is.currentTerm
  },
  replyIsFromLaterTerm(e) {
    const reply = e.got('RequestVoteReply', 'AppendEntriesReply', 'InstallSnapshotReply')
    return reply && Math.max(reply.requestTerm, reply.term) > e.is.currentTerm
  },
  steppedDown: (e) => e.was.role === 'leader' && e.is.role !== 'leader',
  stepsDownForHigherTerm: (e) =>
    e.was.role === 'leader' &&
    isNow(e, 'follower') &&
    e.is.currentTerm > e.was.currentTerm && { term: e.is.currentTerm, sender: e.got()?.from ?? e.id },
  voteWasSplit: (e) => listSplitVotes(e.event.after),
  voteIsSplit: (e) => listSplitVotes(e.now),
  stepsDown: (e) => e.was.role === 'leader' && isNow(e, 'follower'),
  isNoLongerLeader: (e) => e.is.role !== 'leader' || e.is.currentTerm > e.was.currentTerm,
  isNotLeader: (e) => e.current.role !== 'leader',
  heardTooFew: (e) => !isMajority(e.was, (id) => id === e.id || listResponsive(e).includes(id)),
  heardNobody: (e) => listResponsive(e).length === 0,
  heardOnly: (e) => listResponsive(e).length > 0 && { servers: listResponsive(e) },
  removalIsCommitted: (e) =>
    !votersOf(currentConfiguration(e.is)).includes(e.id) &&
    e.is.configurations.every(({ index }) => index <= e.event.committedAfter),
} satisfies Oracles

/** Lists each term whose candidates have a majority of the votes between them, but not alone. It names all that are members. */
function listSplitVotes({ hosts }: WorldState) {
  const servers = hosts.map(({ server }) => server)
  return servers.map((witness) => {
    const term = witness.currentTerm
    const { voters } = currentConfiguration(witness)
    const ballots = servers.filter(({ id, currentTerm }) => voters.includes(id) && currentTerm === term)
    const newest = greatest(
      ballots,
      (a, b) => lastTerm(a.log) - lastTerm(b.log) || a.log.length - b.log.length,
    )
    const members = votersOf(currentConfiguration(newest ?? witness))
    const rivals = ballots.filter(({ id, votedFor }) => votedFor === id && members.includes(id))
    const tallies = rivals.map(({ id }) => ({
      candidate: id,
      votes: ballots.filter(({ votedFor }) => votedFor === id).length,
    }))
    const needed = Math.ceil((voters.length + 1) / 2)
    const isSplit =
      tallies.every(({ votes }) => votes < needed) && sum(tallies, ({ votes }) => votes) >= needed
    return isSplit && { servers: rivals.map(({ id }) => id), term, tallies, needed }
  })
}

const isNow = (e: Evidence, role: Role) => isRunning(e.hostNow) && e.current.role === role
const hadVotedForSender = (e: Evidence) => previousVote(e) === e.got()?.from
const heardLeaderRecently = ({ was, clock, settings }: Evidence) =>
  was.role === 'leader' || clock - was.heardAt < settings.electionTimeoutMin

/** Whether the server began an election and gave itself its vote. Bugs can skip the new term or the record. */
export function votedForItself({ was, is, settings, clock }: Evidence): boolean {
  const retries = settings.retryInSameTerm && was.role === 'candidate' && is.electionSetAt === clock
  return (
    (is.currentTerm > was.currentTerm || retries) &&
    (settings.skipOwnVote || is.votedFor === (settings.skipRecordingOwnVote ? null : is.id))
  )
}

function timedOut({ input, was, clock }: Evidence) {
  const hasExpired = input?.kind === 'Tick' && was.electionDue <= clock
  return hasExpired && { term: was.currentTerm, duration: clock - was.electionSetAt }
}

/** A forced configuration raises the term just before it makes the server time out. */
const termAtTimeout = (e: Evidence): number =>
  e.event.inputs.map(({ input }) => input).find((input) => input.kind === 'ForceConfiguration')?.term ??
  e.was.currentTerm

function startedPreVote(e: Evidence) {
  // A lone voter wins at once, and as leader it may then change the configuration.
  const voters = listVoters(currentConfiguration(e.input?.kind === 'Tick' ? e.was : e.is))
  const others = voters.filter((id) => id !== e.is.id)
  return e.settings.preVote && e.made('PreVote').length === others.length && { term: termAtTimeout(e) + 1 }
}

const heldPreVote = (e: Evidence) =>
  e.got('PreVoteReply') !== undefined || (e.settings.preVote && e.got() === undefined)

/** Lists the servers whose votes or pre-votes the server has, including its own. */
function listSupporters(e: Evidence): ServerId[] {
  const reply = e.got('RequestVoteReply', 'PreVoteReply')
  const isSameElection = reply !== undefined || e.input?.kind === 'Written'
  const earlier = isSameElection
    ? e.was.peers.filter(({ vote }) => vote === 'granted').map(({ id }) => id)
    : []
  const skippedOwnVote = e.is.role !== 'pre-candidate' && reply?.kind !== 'PreVoteReply' && !e.is.hasOwnVote
  const own = votersOf(currentConfiguration(e.is)).includes(e.id) && !skippedOwnVote ? [e.id] : []
  return [...own, ...earlier, ...(reply?.voteGranted ? [reply.from] : [])]
}

function tally(e: Evidence, voters: readonly ServerId[]) {
  // A candidate's own vote counts once it is on disk.
  const counts = (id: ServerId) =>
    id !== e.id || e.was.role !== 'candidate' || e.hostAfter.disk.currentTerm === e.was.currentTerm
  const majority = Math.floor(voters.length / 2) + 1
  return {
    votes: listSupporters(e).filter((id) => voters.includes(id) && counts(id)).length,
    needed: e.settings.countMinority ? Math.max(1, majority - 1) : majority,
  }
}

function wasElected(e: Evidence) {
  const supporters = listSupporters(e)
  return (
    e.is.role === 'leader' &&
    (e.was.role !== 'leader' || e.was.currentTerm < e.is.currentTerm) && {
      term: e.is.currentTerm,
      voters: supporters.filter((id) => id !== e.id),
      votes: supporters.length,
      total: votersOf(currentConfiguration(e.is)).length,
    }
  )
}

function countedReply(e: Evidence, kind: 'RequestVoteReply' | 'PreVoteReply', isGranted: boolean) {
  const reply = e.got(kind)
  const term = e.was.currentTerm + (kind === 'PreVoteReply' ? 1 : 0)
  if (reply?.voteGranted !== isGranted) return false
  const mayBeLate = kind === 'RequestVoteReply' && isGranted && e.settings.countLateVotes
  return (mayBeLate ? reply.requestTerm <= term : reply.requestTerm === term) && { voter: reply.from, term }
}

function isVoteForWinner(e: Evidence) {
  const reply = e.got('RequestVoteReply')
  const { role, currentTerm } = e.was
  return (
    role === 'leader' && reply?.voteGranted && reply.requestTerm === currentTerm && reply.term === currentTerm
  )
}

function ignoredReply(e: Evidence) {
  const reply = e.got('RequestVoteReply', 'PreVoteReply')
  return reply && peerOf(e.was, reply.from)?.vote === peerOf(e.is, reply.from)?.vote && { voter: reply.from }
}

const answered = (e: Evidence, kind: 'RequestVoteReply' | 'PreVoteReply', isGranted: boolean) =>
  e.made(kind).map(
    ({ voteGranted, to, requestTerm, term }) =>
      voteGranted === isGranted && {
        candidate: to,
        // A vote uses up the voter's own term, even if a bug lets an older request have it.
        term: voteGranted && kind === 'RequestVoteReply' ? term : requestTerm,
      },
  )

/** Returns the vote that the server remembers in the term in which it handles the request. */
const previousVote = (e: Evidence) =>
  (e.got('RequestVote')?.term ?? Infinity) <= e.was.currentTerm ? e.was.votedFor : null

function hadNotVoted(e: Evidence) {
  const { forgetVote, forgetTerm, clearVoteOnStepDown, skipRecordingVote, skipRecordingOwnVote } = e.settings
  const mayHaveForgotten =
    e.hostAfter.diskFailureCount + e.hostAfter.unsafeEditCount > 0 ||
    forgetVote ||
    forgetTerm ||
    clearVoteOnStepDown ||
    e.settings.clearVoteOnAppend ||
    e.settings.clearVoteOnLostQuorum
  return previousVote(e) === null && !mayHaveForgotten && !skipRecordingVote && !skipRecordingOwnVote
}

function candidateIsUpToDate(e: Evidence) {
  const request = e.got('RequestVote', 'PreVote')
  return (
    request && isUpToDate(request.lastLogTerm, request.lastLogIndex, e.was.log) && { candidate: request.from }
  )
}

/** Lists the voters that have replied to the leader within an election timeout. */
const listResponsive = ({ was, clock, settings }: Evidence): ServerId[] =>
  was.peers
    .filter(({ ackedRpc, heardAt }) => ackedRpc > 0 && clock - heardAt <= settings.electionTimeoutMin)
    .map(({ id }) => id)
    .filter((id) => votersOf(currentConfiguration(was)).includes(id))
