// Words the caption of each stage of an election (§5.2).

import { greatest, groups, sort } from 'd3-array'
import { canServerReachQuorum, compareLogRecency } from '#analysis/queries/cluster.ts'
import { findDifferentLogs, isFollowerTimeout } from '#analysis/story/election-stages.ts'
import { type Claim, remark, stageClaim } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { summarizeFactGroup } from '#content/narration/facts/groups.ts'
import type { StageClaimId } from '#content/narration/facts/stage-claims.ts'
import type { ServerId } from '#core/base/ids.ts'
import { hasQuorum, listVoters } from '#core/raft/model/configuration.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import type { FactRecord, RecordOf } from '#core/simulation/history/records.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { CaptionSubject } from './caption-subject.ts'
import { describeSubject } from './describe-subject.ts'
import { groupSimilarFacts, listServersWith } from './group-facts.ts'
import { explainByRandomTimeouts } from './random-timeouts.ts'
import { doGuaranteesHold } from './status/cluster-status.ts'
import { findTermAt } from './status/unsettled.ts'

/**
 * Returns the sentences about one stage, headline first, or `null` for an unusual case that they do not fit.
 * @param ordinary The caption that these facts would have outside a stage.
 */
export function describeElectionStage(
  { stage, firstEvent, neighbors: records }: CaptionSubject,
  moment: PlaybackMoment,
  ordinary: readonly Claim[],
): readonly Claim[] | null {
  const { frame } = moment
  const record = records[0] as FactRecord
  const { fact } = record
  if (stage === 'vote') return describeBallots(records, moment)
  if (stage === 'announce') return describeAnnouncement(fact, firstEvent, moment)
  if (stage === 'timeOut' && 'rule' in fact) {
    const cause = ordinary[1] ?? explainByRandomTimeouts([record], moment)
    return [stageClaim('timesOut', { server: fact.server }), ...(cause ? [cause] : [])]
  }
  switch (fact.kind) {
    case 'BecameCandidate':
      return describeCampaign(fact, listServersWith(fact.kind, records), frame, ordinary)
    case 'TermAdopted':
      return describeNewTerm(fact, frame)
    case 'VoteGranted':
    case 'VoteRefused':
    case 'PreVoteRefused':
      return describeComparison(fact)
    case 'BecameLeader':
      return describeVictory(fact, moment, ordinary)
    case 'VoteSplit':
      return describeSplit(fact, frame)
    case 'VoteCounted':
    case 'VoteDenied':
      return describeDefeat(getServer(frame, fact.server), frame)
    default:
      return null
  }
}

type Ballot = RecordOf<'VoteGranted' | 'VoteRefused'>

const ONE_VOTE_RULE = remark('Each server has one vote per term.')

const getServer = ({ servers }: Frame, id: number) => servers[id - 1] as ServerViewModel

function describeCampaign(
  fact: FactOfKind<'BecameCandidate'>,
  servers: ServerId[],
  frame: Frame,
  ordinary: readonly Claim[],
): Claim[] | null {
  const candidate = getServer(frame, fact.server)
  const isAnyoneAlone = servers.some((id) => getServer(frame, id).peers.length === 0)
  if (fact.keepsTerm || candidate.votedFor !== candidate.id || isAnyoneAlone) return null
  const values = { servers, count: servers.length, server: fact.server, term: fact.term }
  // A follower's timeout has had its own stage.
  const cause = isFollowerTimeout(fact) || servers.length > 1 ? [] : ordinary.slice(1, 2)
  const outlook = canServerReachQuorum(frame, candidate) ? [] : [stageClaim('candidateLacksMajority', values)]
  const details = [...cause, stageClaim('asksForVotes', values), ...outlook]
  return [stageClaim('raisesTerm', values), ...details.slice(-2)]
}

const SOURCES_OF_TERM: Partial<Record<MessageKind, StageClaimId>> = {
  RequestVote: 'learnsTermFromRequest',
  AppendEntries: 'learnsTermFromLeader',
  InstallSnapshot: 'learnsTermFromLeader',
  RequestVoteReply: 'learnsTermFromRejection',
  AppendEntriesReply: 'learnsTermFromRejection',
}

function describeNewTerm(
  { server, term, from, message, role }: FactOfKind<'TermAdopted'>,
  { settings }: Frame,
): Claim[] | null {
  const source = SOURCES_OF_TERM[message]
  // With this bug, a reply from a higher term need not be a rejection.
  if (source === undefined || (message === 'AppendEntriesReply' && settings.acceptStaleLeader)) return null
  const values = { server, term, sender: from }
  const headline = stageClaim(source, values)
  if (role === 'leader') return [headline, stageClaim('takesTermAndStepsDown', values)]
  return [headline, stageClaim(role === 'candidate' ? 'takesTermAndWithdraws' : 'takesTerm', values)]
}

function describeComparison(
  fact: FactOfKind<'VoteGranted' | 'VoteRefused' | 'PreVoteRefused'>,
): Claim[] | null {
  const logs = findDifferentLogs(fact)
  if (logs === undefined) return null
  const voter = { id: fact.server, ...logs.voterLast }
  const candidate = { id: fact.candidate, ...logs.candidateLast }
  const [ahead, behind] = fact.kind === 'VoteGranted' ? [candidate, voter] : [voter, candidate]
  const values = { server: ahead.id, other: behind.id, term: ahead.term, oldTerm: behind.term }
  if (behind.index === 0)
    return [
      stageClaim('oneLogIsEmpty', values),
      ...(fact.kind === 'VoteGranted' ? [] : [stageClaim('logRuleApplies', values)]),
    ]
  return ahead.term === behind.term
    ? [stageClaim('lastTermsAreEqual', values), stageClaim('lengthDecides', values)]
    : [stageClaim('lastTermsDiffer', values), stageClaim('laterTermDecides', values)]
}

/** Says who votes for whom, and why the others refuse. The refusals of a beat all have the same kind of reason. */
function describeBallots(records: readonly FactRecord[], moment: PlaybackMoment): Claim[] {
  const grants = records.filter((record): record is Ballot => record.fact.kind === 'VoteGranted')
  const refusals = records.filter((record): record is Ballot => record.fact.kind === 'VoteRefused')
  const ballots = grants.length > 0 ? grants : refusals
  const answers = groups(ballots, ({ fact }) => fact.candidate).map(([, alike]) => {
    const latest = alike.at(-1) as FactRecord
    const { statements, detail } = describeSubject(latest, alike, moment)
    // The ordinary caption does not sum up unusual votes, but every vote must be told.
    const servers = listServersWith(latest.fact.kind, alike)
    const group = { ...groupSimilarFacts(latest, alike, moment.facts), servers: [...new Set(servers)] }
    const [headline] = summarizeFactGroup(group)
    return { statements: headline ? [headline] : statements, detail }
  })
  const statements = answers.flatMap((answer) => answer.statements)
  const { fact } = ballots[0] as Ballot
  const servers = [...new Set(listServersWith('VoteRefused', refusals))]
  const values = { servers, count: servers.length, term: fact.term }
  if (grants.length > 0 && refusals.length > 0)
    return [...statements, stageClaim('laterRequestsAreRefused', values)]
  const refusal = fact.kind === 'VoteRefused' ? fact.why.kind : null
  if (answers.length > 1 && refusal === 'AlreadyVoted')
    return [stageClaim('refuseSecondVote', values), ONE_VOTE_RULE]
  const rules: Partial<Record<string, Claim>> = {
    Granted: ONE_VOTE_RULE,
    LogBehind: stageClaim('logRuleApplies', { server: fact.server, other: fact.candidate }),
  }
  const reason = answers.length === 1 ? answers[0]?.detail : rules[refusal ?? 'Granted']
  const protection = refusal === 'LogBehind' ? describeProtection(fact.candidate, moment.frame) : []
  return [...statements, ...(reason ? [reason] : []), ...protection]
}

/** Names the last committed entry if a candidate lacks it. Such a leader would overwrite it (§5.4.1). */
function describeProtection(candidate: ServerId, frame: Frame): Claim[] {
  const { highestCommitIndex: index, servers } = frame
  const { lastIndex, lastTerm } = getServer(frame, candidate)
  const newest = greatest(servers, compareLogRecency) as ServerViewModel
  const lacksIt = lastIndex < index || lastTerm < (findTermAt(newest, index) ?? 0)
  return lacksIt && doGuaranteesHold(frame) ? [stageClaim('ruleProtectsEntry', { candidate, index })] : []
}

function describeVictory(
  fact: FactOfKind<'BecameLeader'>,
  moment: PlaybackMoment,
  [headline]: readonly Claim[],
): Claim[] | null {
  const { server, term, voters, servers: total } = fact
  const { frame } = moment
  const { members } = getServer(frame, server)
  // A bug can make a candidate count votes that were never cast.
  if (!doGuaranteesHold(frame)) return null
  if (headline?.id !== 'isLeader' || total === 1 || !hasQuorum(members, (id) => voters.includes(id)))
    return null
  const values = { server, voters: sort(voters), votes: voters.length, total }
  const servers = values.voters.filter((voter) => wasAskedAgain(voter, fact, moment))
  return [
    headline,
    stageClaim(members.next === null ? 'wonWithVotes' : 'wonJointVotes', values),
    ...(servers.length > 0 ? [stageClaim('askedAgain', { server, term, servers })] : []),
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

function describeSplit(
  { term, tallies, needed }: FactOfKind<'VoteSplit'>,
  { servers }: Frame,
): Claim[] | null {
  const camps = tallies.map(({ candidate, votes }) => {
    const voters = servers.filter(
      ({ currentTerm, votedFor }) => currentTerm === term && votedFor === candidate,
    )
    return { candidate, votes, voters: voters.map(({ id }) => id) }
  })
  if (camps.some(({ votes, voters }) => votes !== voters.length)) return null
  const alone = camps.filter(({ votes }) => votes === 1).map(({ candidate }) => candidate)
  return [
    stageClaim('termIsSplit', { term, needed, servers: camps.map(({ candidate }) => candidate) }),
    ...camps
      .filter(({ votes }) => votes > 1)
      .map(({ candidate, voters }) => {
        const others = voters.filter((id) => id !== candidate)
        return stageClaim('holdsVotes', { candidate, term, voters: others, count: others.length })
      }),
    ...(alone.length > 0 ? [stageClaim('holdOwnVotes', { servers: alone, count: alone.length, term })] : []),
  ]
}

function describeDefeat({ id, currentTerm: term, members, peers }: ServerViewModel, frame: Frame): Claim[] {
  const voters = peers.filter((peer) => listVoters(members).includes(peer.id))
  const refusers = voters.filter(({ vote }) => vote === 'refused').map((peer) => peer.id)
  const silent = voters.filter(({ vote }) => vote !== 'refused' && vote !== 'granted').map((peer) => peer.id)
  const isHopeless = doGuaranteesHold(frame) && !hasQuorum(members, (voter) => !refusers.includes(voter))
  const values = { server: id, term }
  return [
    stageClaim(isHopeless ? 'cannotWin' : 'lacksVotes', values),
    ...(refusers.length > 0 ? [stageClaim('wasRefusedBy', { ...values, servers: refusers })] : []),
    ...(silent.length > 0 && !isHopeless
      ? [stageClaim('hasNoAnswerFrom', { ...values, servers: silent })]
      : []),
  ]
}

/** A heartbeat records no fact of its own, but the reply in its `event` shows who has received it. */
function describeAnnouncement(fact: Fact, event: number, { messages }: PlaybackMoment): Claim[] | null {
  const reply = messages.findLast(
    (message) => message.event === event && message.kind === 'AppendEntriesReply',
  )
  if (reply === undefined || !('term' in fact)) return null
  const [leader, server, term] = [reply.to, reply.from, fact.term]
  const values = { leader, server, term }
  const concession = fact.kind === 'YieldedToLeader' ? listFactClaims(fact).summary?.[0] : undefined
  return [stageClaim('announcesItself', values), concession ?? stageClaim('resetsTimer', values)]
}
