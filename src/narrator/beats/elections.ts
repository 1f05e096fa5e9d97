// Chooses the sentences for each stage of an election (§5.1, §5.2, §5.4.1).

import { greatest, groups, sort } from 'd3-array'
import {
  areConnected,
  canServerReachQuorum,
  compareLogRecency,
  countVotersTowardQuorum,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { isFollowerTimeout } from '#analysis/story/election-stages.ts'
import { isEssentialFact } from '#analysis/story/topics.ts'
import { findDifferentLogs } from '#analysis/story/vote-stages.ts'
import { ELECTION_MESSAGES } from '#content/narration/facts/beat-claims.ts'
import { type Claim, createClaimFactory, remark } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { findNoQuorumWarning } from '#content/narration/facts/quorum-warning.ts'
import type { ServerId } from '#core/base/ids.ts'
import { hasQuorum, listVoters } from '#core/raft/model/configuration.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import type { FactRecord, RecordOf } from '#core/simulation/history/records.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { findTermAt } from '#engine/client/run/cluster-problems.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { doGuaranteesHold } from '../status/cluster-status.ts'
import type { FactSubject } from '../subject/caption-subject.ts'
import { getServer, isInJointConsensus } from '../subject/conditions.ts'
import { listCurrentClaims } from '../subject/describe-caption.ts'
import { groupSimilarFacts, listServersWith } from '../subject/group-facts.ts'
import type { Describers } from './describer.ts'
import { explainTimeouts, findElectionCause } from './timeouts.ts'
import { describeGroup, describeGroups, listStatements } from './whole-events.ts'

const say = createClaimFactory(ELECTION_MESSAGES)

export const ELECTION_DESCRIBERS: Describers = {
  stages: {
    timeOut: describeTimeout,
    campaign: describeCampaign,
    newTerm: describeNewTerm,
    compare: describeComparison,
    vote: describeBallots,
    outcome: (subject, moment) =>
      describeVictory(subject, moment) ?? describeSplit(subject, moment) ?? describeDefeat(subject, moment),
    announce: describeAnnouncement,
  },
  topics: { timeout: summarizeCampaign, voteGranted: summarizeVotes, newLeader: summarizeVictory },
}

type Ballot = RecordOf<'VoteGranted' | 'VoteRefused'>

/** How many facts back to look for the earlier votes of an election. */
const MAX_LOOKBACK = 200

const ONE_VOTE_RULE = remark('Each server has one vote per term.')

function describeTimeout({ record }: FactSubject, moment: PlaybackMoment): Claim[] | null {
  if (!('server' in record.fact)) return null
  const cause = findNoQuorumWarning(moment.frame) ?? explainTimeouts([record], moment)
  return [say('timesOut', { server: record.fact.server }), ...(cause ? [cause] : [])]
}

function describeCampaign(subject: FactSubject, moment: PlaybackMoment): Claim[] | null {
  const { record, neighbors, isSummary } = subject
  const { fact } = record
  const { frame } = moment
  if (fact.kind !== 'BecameCandidate') return null
  const servers = listServersWith(fact.kind, neighbors)
  const candidate = getServer(frame, fact.server)
  const isAnyoneAlone = servers.some((id) => getServer(frame, id).peers.length === 0)
  if (fact.keepsTerm || candidate.votedFor !== candidate.id || isAnyoneAlone) return null
  const values = { servers, count: servers.length, server: fact.server, term: fact.term }
  const headline = say('raisesTerm', values)
  // Give the cause of the timeout only if no earlier stage has. A follower's timeout has a stage, which a summary
  // replaces.
  const needsCause = isSummary || (!isFollowerTimeout(fact) && servers.length === 1)
  const cause = needsCause
    ? (findNoQuorumWarning(frame) ??
      explainTimeouts(neighbors, moment) ??
      describeGroups(subject, moment)[0]?.detail)
    : null
  if (isSummary) return cause ? [headline, cause] : [headline]
  const outlook = canServerReachQuorum(frame, candidate) ? [] : [say('candidateLacksMajority', values)]
  const details = [...(cause ? [cause] : []), say('asksForVotes', values), ...outlook]
  return [headline, ...details.slice(-2)]
}

/**
 * Adds to a campaign that nobody won the previous term. Returns `null` if a fault is to blame, or no election failed.
 */
function summarizeCampaign(subject: FactSubject, moment: PlaybackMoment): Claim[] | null {
  const { failedTerm: term, neighbors } = subject
  if (term === undefined || findNoQuorumWarning(moment.frame) || findElectionCause(neighbors, moment))
    return null
  return [...listStatements(describeGroups(subject, moment)), say('nobodyWonTerm', { term })]
}

const SOURCES_OF_TERM: Partial<Record<MessageKind, keyof typeof ELECTION_MESSAGES>> = {
  RequestVote: 'learnsTermFromRequest',
  AppendEntries: 'learnsTermFromLeader',
  InstallSnapshot: 'learnsTermFromLeader',
  RequestVoteReply: 'learnsTermFromRejection',
  PreVoteReply: 'learnsTermFromReply',
  AppendEntriesReply: 'learnsTermFromRejection',
}

function describeNewTerm({ record: { fact, cause } }: FactSubject, moment: PlaybackMoment): Claim[] | null {
  if (fact.kind !== 'TermAdopted') return null
  const { frame } = moment
  const { server, term, from, message, role } = fact
  // A server that is one term ahead may also grant a pre-vote.
  const isRefusal =
    message === 'PreVoteReply' &&
    moment.facts.some((sent) => sent.event === cause && sent.fact.kind === 'PreVoteRefused')
  const source = isRefusal ? 'learnsTermFromPreVote' : SOURCES_OF_TERM[message]
  // With this bug, a reply from a higher term need not be a rejection.
  if (source === undefined || (message === 'AppendEntriesReply' && frame.settings.acceptStaleLeader))
    return null
  const values = { server, term, sender: from }
  // A server that has lost its term can learn it again from a reply that accepts its earlier request.
  const mayBeAcceptance = source === 'learnsTermFromRejection' && frame.safety.brokenAssumption !== null
  const headline = say(mayBeAcceptance ? 'learnsTermFromReply' : source, values)
  if (role === 'leader')
    return [
      headline,
      say(isDisruption(fact, moment) ? 'healthyLeaderStepsDown' : 'takesTermAndStepsDown', values),
    ]
  return [headline, say(role === 'candidate' ? 'takesTermAndWithdraws' : 'takesTerm', values)]
}

/** Whether a leader steps down only because a minority has campaigned while it was cut off (Thesis §9.6). */
function isDisruption(
  { server, oldTerm }: FactOfKind<'TermAdopted'>,
  { frame, facts }: PlaybackMoment,
): boolean {
  const since = facts.flatMap(({ fact, minority }) =>
    (fact.kind === 'BecameCandidate' || fact.kind === 'BecameLeader') && fact.term > oldTerm
      ? { ...fact, minority }
      : [],
  )
  const cutOff = since[0]?.minority
  return (
    cutOff !== undefined &&
    !cutOff.includes(server) &&
    since.every((fact) => fact.kind === 'BecameCandidate' && cutOff.includes(fact.server)) &&
    canServerReachQuorum(frame, getServer(frame, server))
  )
}

function describeComparison({ record: { fact } }: FactSubject): Claim[] | null {
  const logs = findDifferentLogs(fact)
  if (logs === undefined || !('candidate' in fact)) return null
  const voter = { id: fact.server, ...logs.voterLast }
  const candidate = { id: fact.candidate, ...logs.candidateLast }
  const [ahead, behind] = fact.kind === 'VoteGranted' ? [candidate, voter] : [voter, candidate]
  const values = { server: ahead.id, other: behind.id, term: ahead.term, oldTerm: behind.term }
  if (behind.index === 0)
    return [
      say('oneLogIsEmpty', values),
      ...(fact.kind === 'VoteGranted' ? [] : [say('logRuleApplies', values)]),
    ]
  return ahead.term === behind.term
    ? [say('lastTermsAreEqual', values), say('lengthDecides', values)]
    : [say('lastTermsDiffer', values), say('laterTermDecides', values)]
}

/** Says who votes for whom, and why the others refuse. The refusals of a beat all have the same kind of reason. */
function describeBallots({ neighbors: records }: FactSubject, moment: PlaybackMoment): Claim[] {
  const grants = records.filter((record): record is Ballot => record.fact.kind === 'VoteGranted')
  const refusals = records.filter((record): record is Ballot => record.fact.kind === 'VoteRefused')
  const ballots = grants.length > 0 ? grants : refusals
  const answers = groups(ballots, ({ fact }) => fact.candidate).map(([, alike]) => {
    const latest = alike.at(-1) as FactRecord
    // Name all the voters, because `groupSimilarFacts` leaves out an unusual vote, such as one that breaks a rule.
    const servers = [...new Set(listServersWith(latest.fact.kind, alike))]
    return describeGroup({ ...groupSimilarFacts(latest, alike, moment), servers }, moment)
  })
  const statements = answers.map(({ headline }) => headline)
  const { fact } = ballots[0] as Ballot
  const servers = [...new Set(listServersWith('VoteRefused', refusals))]
  const values = { servers, count: servers.length, term: fact.term }
  if (grants.length > 0 && refusals.length > 0) return [...statements, say('laterRequestsAreRefused', values)]
  const refusal = fact.kind === 'VoteRefused' ? fact.why.kind : null
  if (answers.length > 1 && refusal === 'AlreadyVoted')
    return [say('refuseSecondVote', values), ONE_VOTE_RULE]
  const rules: Partial<Record<string, Claim>> = {
    Granted: ONE_VOTE_RULE,
    LogBehind: say('logRuleApplies', { server: fact.server, other: fact.candidate }),
  }
  const reason =
    explainNewVote(grants, moment) ??
    (answers.length === 1 ? answers[0]?.detail : rules[refusal ?? 'Granted'])
  const protection = refusal === 'LogBehind' ? describeProtection(fact.candidate, moment.frame) : []
  return [...statements, ...(reason ? [reason] : []), ...protection]
}

/**
 * Says why voters that have just voted may vote again. Returns `null` for other votes, which are told by their facts.
 */
function summarizeVotes(subject: FactSubject, moment: PlaybackMoment): Claim[] | null {
  const grants = subject.neighbors.filter((record): record is Ballot => record.fact.kind === 'VoteGranted')
  const groups = describeGroups(subject, moment)
  const reason = groups.length === 1 ? explainNewVote(grants, moment) : null
  return reason && [...listStatements(groups), reason]
}

/** Names the term of some votes, if all their voters have just voted for another candidate, who has not won yet. */
function explainNewVote(grants: readonly Ballot[], { facts }: PlaybackMoment): Claim | null {
  const [first] = grants
  if (first === undefined) return null
  const recent = facts.slice(-MAX_LOOKBACK).filter(({ event }) => event < first.event)
  const undecided = recent.slice(recent.findLastIndex(({ fact }) => fact.kind === 'BecameLeader') + 1)
  const hasVotedBefore = ({ fact: { server, term, candidate } }: Ballot) =>
    undecided.some(
      ({ fact }) =>
        fact.kind === 'VoteGranted' &&
        fact.server === server &&
        fact.term < term &&
        fact.candidate !== candidate,
    )
  const servers = listServersWith('VoteGranted', grants)
  return grants.every(hasVotedBefore)
    ? say('hasNewVote', { servers, count: servers.length, term: first.fact.term })
    : null
}

/** Names the last committed entry if a candidate lacks it. Such a leader would overwrite it (§5.4.1). */
function describeProtection(candidate: ServerId, frame: Frame): Claim[] {
  const { highestCommitIndex: index, servers } = frame
  const { lastIndex, lastTerm } = getServer(frame, candidate)
  const newest = greatest(servers, compareLogRecency) as ServerViewModel
  const lacksIt = lastIndex < index || lastTerm < (findTermAt(newest, index) ?? 0)
  return lacksIt && doGuaranteesHold(frame) ? [say('ruleProtectsEntry', { candidate, index })] : []
}

function describeVictory({ record }: FactSubject, moment: PlaybackMoment): Claim[] | null {
  const { fact } = record
  const { frame } = moment
  // A bug can make a candidate count votes that were never cast.
  if (fact.kind !== 'BecameLeader' || !doGuaranteesHold(frame)) return null
  const { server, term, voters, servers: total } = fact
  const { members } = getServer(frame, server)
  const [headline] = listCurrentClaims(record, frame)
  if (headline === undefined || total === 1 || !hasQuorum(members, (id) => voters.includes(id))) return null
  const values = { server, voters: sort(voters), votes: voters.length, total }
  const servers = values.voters.filter((voter) => wasAskedAgain(voter, fact, moment))
  return [
    headline,
    say(isInJointConsensus(members) ? 'wonJointVotes' : 'wonWithVotes', values),
    ...(servers.length > 0 ? [say('askedAgain', { server, term, servers })] : []),
    ...listSurprises(fact, moment),
  ]
}

/** Says what is surprising about a victory. Returns `null` for an ordinary one, which is told by its facts. */
function summarizeVictory({ record, neighbors }: FactSubject, moment: PlaybackMoment): Claim[] | null {
  const { fact } = record
  if (fact.kind !== 'BecameLeader' || !doGuaranteesHold(moment.frame)) return null
  const [headline, reason] = listCurrentClaims(record, moment.frame)
  // A lone server's candidacy and victory are one event.
  if (headline && reason && moment.frame.servers.length === 1) return [headline, reason]
  const [surprise] = listSurprises(fact, moment)
  const isOnlyNews = neighbors.every((other) => other === record || !isEssentialFact(other.fact))
  return headline && surprise && isOnlyNews ? [headline, surprise] : null
}

/** Says that an earlier leader has not heard of a victory, and that it came although voters found the log to be behind. */
function listSurprises(
  { server, term }: FactOfKind<'BecameLeader'>,
  { frame, facts }: PlaybackMoment,
): Claim[] {
  const rivals = runningLeaders(frame.servers).flatMap(({ id, currentTerm }) =>
    currentTerm < term ? id : [],
  )
  const victory = facts.findLastIndex(({ fact }) => fact.kind === 'BecameLeader' && fact.server === server)
  const refusals = facts
    .slice(Math.max(0, victory - MAX_LOOKBACK), victory)
    .filter(
      ({ fact }) =>
        fact.kind === 'VoteRefused' &&
        fact.candidate === server &&
        fact.term === term &&
        fact.why.kind === 'LogBehind',
    )
  const refusers = [...new Set(listServersWith('VoteRefused', refusals))]
  return [
    ...(rivals.length > 0 ? [say('rivalStillLeads', { servers: rivals, count: rivals.length, term })] : []),
    ...(refusers.length > 0
      ? [say('wonDespiteRefusal', { server, term, servers: refusers, count: refusers.length })]
      : []),
  ]
}

/** Whether a winner repeated its request after a loss. Unless that is told, a lost vote seems to have counted. */
function wasAskedAgain(
  voter: ServerId,
  { server, term }: FactOfKind<'BecameLeader'>,
  { facts, messages }: PlaybackMoment,
): boolean {
  const campaign = facts.findLast(
    ({ fact }) => fact.kind === 'BecameCandidate' && fact.server === server && fact.term === term,
  )
  const exchange = messages.filter(
    ({ from, to, copy, event }) =>
      event >= (campaign?.event ?? Infinity) &&
      copy === 0 &&
      ((from === server && to === voter) || (from === voter && to === server)),
  )
  const requests = exchange.filter(({ kind, from }) => kind === 'RequestVote' && from === server)
  const firstReply = exchange.find(({ kind, from }) => kind === 'RequestVoteReply' && from === voter)
  return requests.length > 1 && [requests[0], firstReply].some((message) => message?.lossReason)
}

function describeSplit({ record: { fact } }: FactSubject, { frame }: PlaybackMoment): Claim[] | null {
  if (fact.kind !== 'VoteSplit') return null
  const { term, tallies, needed } = fact
  const camps = tallies.map(({ candidate, votes }) => {
    const voters = frame.servers.filter(
      ({ currentTerm, votedFor }) => currentTerm === term && votedFor === candidate,
    )
    return { candidate, votes, voters: voters.map(({ id }) => id) }
  })
  if (camps.some(({ votes, voters }) => votes !== voters.length)) return null
  const alone = camps.filter(({ votes }) => votes === 1).map(({ candidate }) => candidate)
  return [
    say('termIsSplit', { term, needed, servers: camps.map(({ candidate }) => candidate) }),
    ...camps
      .filter(({ votes }) => votes > 1)
      .map(({ candidate, voters }) => {
        const others = voters.filter((id) => id !== candidate)
        return say('holdsVotes', { candidate, term, voters: others, count: others.length })
      }),
    ...(alone.length > 0 ? [say('holdOwnVotes', { servers: alone, count: alone.length, term })] : []),
  ]
}

/** Says how many votes a candidate has, and why it has no more. */
function describeDefeat({ record: { fact }, topic }: FactSubject, { frame }: PlaybackMoment): Claim[] | null {
  if (topic !== 'defeat' || !('server' in fact) || !('term' in fact)) return null
  const { id, role, currentTerm: term, members, peers, lacksOwnVote } = getServer(frame, fact.server)
  if (role === 'leader') return null
  // The caption can still be on screen when the candidate has moved on.
  if (role !== 'candidate' || fact.term !== term) return [say('cannotWin', { server: id, term: fact.term })]
  const listVotersWho = (...votes: unknown[]) =>
    peers.flatMap((peer) =>
      listVoters(members).includes(peer.id) && votes.includes(peer.vote) ? peer.id : [],
    )
  const [supporters, refusers] = [listVotersWho('granted'), listVotersWho('refused')]
  const silent = listVoters(members).filter((voter) => ![id, ...supporters, ...refusers].includes(voter))
  const { count: votes, needed } = countVotersTowardQuorum(
    members,
    frame.settings,
    (voter) => (voter === id && !lacksOwnVote) || supporters.includes(voter),
  )
  const values = { server: id, term }
  const refusal = refusers.length > 0 ? [say('wasRefusedBy', { ...values, servers: refusers })] : []
  if (doGuaranteesHold(frame) && !hasQuorum(members, (voter) => !refusers.includes(voter)))
    return [say('cannotWin', values), ...refusal]
  const isOutOfReach = silent.every((voter) => !areConnected(frame, id, voter))
  const silence =
    silent.length > 0
      ? [say(isOutOfReach ? 'cannotAnswer' : 'hasNoAnswerFrom', { ...values, servers: silent })]
      : []
  return [say('lacksVotes', { ...values, votes, needed }), ...refusal, ...silence]
}

/**
 * Says that a heartbeat tells a server who leads. A heartbeat records no fact, so the servers are read from its reply.
 */
function describeAnnouncement(
  { record: { fact }, firstEvent: event }: FactSubject,
  { messages }: PlaybackMoment,
): Claim[] | null {
  const reply = messages.findLast(
    (message) => message.event === event && message.kind === 'AppendEntriesReply',
  )
  if (reply === undefined || !('term' in fact)) return null
  const [leader, server, term] = [reply.to, reply.from, fact.term]
  const values = { leader, server, term }
  const concession = fact.kind === 'YieldedToLeader' ? listFactClaims(fact).summary?.[0] : undefined
  return [say('announcesItself', values), concession ?? say('resetsTimer', values)]
}
