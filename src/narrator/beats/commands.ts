// Chooses the sentences for each stage of a command (§5.3).

import { greatest, groups } from 'd3-array'
import {
  areConnected,
  canSendMessage,
  canServerReachQuorum,
  countVotersTowardQuorum,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { listResends } from '#analysis/story/resends.ts'
import { COMMAND_MESSAGES } from '#content/narration/facts/beat-claims.ts'
import { CAPTION_UPDATES } from '#content/narration/facts/caption-updates.ts'
import { type Claim, createClaimFactory } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { type FactGroup, summarizeFactGroup } from '#content/narration/facts/groups.ts'
import { findNoQuorumWarning } from '#content/narration/facts/quorum-warning.ts'
import type { ServerId } from '#core/base/ids.ts'
import { listVoters } from '#core/raft/model/configuration.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { diagnoseCluster, hasStuckWrite } from '#engine/client/run/cluster-problems.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { doGuaranteesHold } from '../status/cluster-status.ts'
import { nameServers } from '../status/problem.ts'
import { describeOlderEntries } from '../status/replication.ts'
import { describeStalledDisks } from '../status/tolerated-faults.ts'
import { isDoomed } from '../status/unsettled.ts'
import type { FactSubject } from '../subject/caption-subject.ts'
import { getServer, isDurable, isInJointConsensus } from '../subject/conditions.ts'
import { findUpdatedDetail, isOrdinaryProgress } from '../subject/describe-caption.ts'
import { groupSimilarFacts, listServersWith } from '../subject/group-facts.ts'
import { isSummaryStillTrue } from '../subject/still-true.ts'
import { describeApplying, describeSkipping, sayApplied } from './applying.ts'
import type { Describers } from './describer.ts'
import { nameEntries } from './name-entries.ts'
import { describeGroups, listStatements } from './whole-events.ts'

const say = createClaimFactory(COMMAND_MESSAGES)

export const COMMAND_DESCRIBERS: Describers = {
  stages: {
    append: describeAppend,
    send: describeSending,
    resend: describeResending,
    store: describeStoring,
    commit: describeCommit,
    learn: describeLearning,
    stuck: ({ record: { fact }, entries }, { frame }) =>
      fact.kind === 'CommandAppended' && doGuaranteesHold(frame)
        ? describeStuckWrite(fact.server, frame, entries?.first)
        : null,
  },
  topics: { commitHeld: describeUnknownCommit },
}

/** Says that the leader appends a command, and what keeps it from going on, if anything. */
function describeAppend(
  { record, neighbors }: FactSubject,
  { frame, facts }: PlaybackMoment,
): Claim[] | null {
  const { fact } = record
  if (fact.kind !== 'CommandAppended' || !isSummaryStillTrue(record, frame)) return null
  const [appended, uncommitted] = listFactClaims(fact).summary as [Claim, Claim]
  const [together] = summarizeFactGroup(groupSimilarFacts(record, neighbors, { frame, facts }))
  const isCutOff = !canServerReachQuorum(frame, getServer(frame, fact.server))
  if (isCutOff && doGuaranteesHold(frame)) {
    const indexes = neighbors.flatMap(({ fact }) => (fact.kind === 'CommandAppended' ? fact.index : []))
    const range = { server: fact.server, first: Math.min(...indexes), last: Math.max(...indexes) }
    return [
      say('appendsWithoutMajority', {
        leader: fact.server,
        server: fact.server,
        ...nameEntries(range, frame),
      }),
    ]
  }
  const outlook = isCutOff ? CAPTION_UPDATES.leaderLacksMajority(fact.server) : findUpdatedDetail(fact, frame)
  const warning =
    findNoQuorumWarning(frame) ?? (outlook === null || isOrdinaryProgress(outlook) ? null : outlook)
  if (together !== undefined) return warning ? [together, warning] : [together]
  return [appended, warning ?? uncommitted]
}

/** Says which followers the leader asks to store its newest entries. */
function describeSending({ messages = [] }: FactSubject, { frame }: PlaybackMoment): Claim[] | null {
  const requests = messages.flatMap(({ from, to, entries }) => (entries ? { from, to, ...entries } : []))
  // A follower that lags is sent older entries, which are not what this stage is about.
  const newest = greatest(requests, (a, b) => a.last - b.last || a.first - b.first)
  if (newest === undefined) return null
  const { first, last } = newest
  const leader = getServer(frame, newest.from)
  const servers = [...new Set(requests.filter((request) => request.last === last).map(({ to }) => to))]
  const values = { leader: leader.id, servers, ...nameEntries({ server: leader.id, first, last }, frame) }
  const asksAll = leader.peers.length > 1 && leader.peers.every(({ id }) => servers.includes(id))
  const headline = say(asksAll ? 'asksAllToStore' : 'asksSomeToStore', values)
  if (!canServerReachQuorum(frame, leader)) return [headline, CAPTION_UPDATES.leaderLacksMajority(leader.id)]
  const isOneUncommittedEntry = first === last && last > leader.commitIndex
  const needsOneMajority =
    isOneUncommittedEntry && !isInJointConsensus(leader.members) && doGuaranteesHold(frame)
  return needsOneMajority ? [headline, say('sentEntryNeedsMajority', values)] : [headline]
}

/** Says what the leader sends again, and which messages were lost. `null` if they are no longer on record. */
function describeResending(
  { firstEvent, entries }: FactSubject,
  { frame, messages }: PlaybackMoment,
): Claim[] | null {
  const resends = listResends(firstEvent, messages)
  if (entries === undefined || resends.length === 0) return null
  const leader = entries.leader as ServerId
  const losses = groups(resends, ({ loss }) =>
    loss.from === leader ? 'requestsWereLost' : 'repliesWereLost',
  )
  return [
    say('sendsAgain', { leader, ...nameEntries({ ...entries, server: leader }, frame) }),
    ...losses.map(([id, lost]) => say(id, { leader, servers: lost.map(({ to }) => to), count: lost.length })),
  ]
}

/** Says that followers store the entries, and adds that they cannot apply them yet if that is so. */
function describeStoring(
  { record: { fact }, neighbors }: FactSubject,
  moment: PlaybackMoment,
): Claim[] | null {
  if (fact.kind !== 'EntriesAppended') return null
  const servers = listServersWith(fact.kind, neighbors)
  const { frame } = moment
  const followers = frame.servers.filter(({ id }) => servers.includes(id))
  const entries = nameEntries(fact, frame)
  const values = { servers, count: servers.length, leader: fact.leader, ...entries }
  const isWriting = followers.some((follower) => !isDurable(follower, fact.last))
  // Say that the entries cannot be applied yet only if no server named here has applied them by the end of the event. A
  // late request may already say that they are committed, and the leader may apply them while this caption is shown.
  const isUnapplied = [...servers, fact.leader].every(
    (id) => (moment.wholeFrame.servers[id - 1]?.lastApplied ?? 0) < fact.first,
  )
  const headline = say(isWriting ? 'writeBeforeReplying' : 'storeAndReply', values)
  const leader = getServer(frame, fact.leader)
  if (leader.state !== 'up')
    return [headline, say('serversAreStopped', { ...nameServers([leader]), state: leader.state })]
  const peers = servers.filter((id) => !canSendMessage(frame, id, fact.leader))
  if (peers.length > 0) return [headline, say('leaderCannotHear', { leader: fact.leader, peers })]
  // A leader that was replaced keeps sending entries that will never be applied.
  const mayBeApplied = !followers.some(({ lastIndex: index, lastTerm: term }) =>
    isDoomed(frame, { index, term }),
  )
  return isUnapplied && mayBeApplied ? [headline, say('cannotApplyYet', values)] : [headline]
}

/** Says that commands are committed, and then what the leader does with them or what else follows. */
function describeCommit(subject: FactSubject, moment: PlaybackMoment): Claim[] | null {
  const { record, neighbors } = subject
  const { fact } = record
  const { frame } = moment
  // A summary of several leaders' commits is told by its facts, because no single count of copies fits them all.
  if (fact.kind !== 'Committed' || listServersWith(fact.kind, neighbors).length > 1) return null
  if (!doGuaranteesHold(frame)) return null
  const [commit, ...others] = describeGroups(subject, moment)
  const skipping = describeSkipping(fact, [fact.server], moment)
  const count = commit?.fact === fact ? countCopies(fact, commit.commands, frame) : null
  if (commit === undefined || (count === null && skipping.length === 0)) return null
  // An entry from an earlier term is not committed by counting its copies (§5.4.2), so the count is of the leader's own.
  const isCounted = count !== null && fact.oldTermEntryCount === 0
  const headlines = isCounted
    ? [say('committedByCount', count)]
    : [commit.headline, ...(count ? [say('committedByOwnEntry', count)] : [])]
  if (skipping.length > 0) return [...headlines, ...others.map(({ headline }) => headline), ...skipping]
  if (!isCounted) return [...headlines, ...listStatements(others)]
  const guarantee = others.length === 0 ? (findNoQuorumWarning(frame) ?? commit.detail) : undefined
  const applying = sayApplied(fact, [fact.server], frame, count.length)
  return [...headlines, applying, ...listStatements(others), ...(guarantee ? [guarantee] : [])]
}

/**
 * Returns the values that say how many servers confirmed a commit's `commands`. It is `null` if they are unknown, or if a
 * count would mislead: around a membership change, or with a single voter.
 */
function countCopies(fact: FactOfKind<'Committed'>, commands: FactGroup['commands'], frame: Frame) {
  const { members } = getServer(frame, fact.server)
  const hasSameVoters = !isInJointConsensus(members) && members.index < fact.first
  if (commands.length === 0 || !hasSameVoters || members.voters.length === 1) return null
  return {
    ...nameEntries(fact, frame),
    leader: fact.server,
    commands,
    length: commands.length,
    index: fact.last,
    copyCount: fact.storedOn.filter((id) => members.voters.includes(id)).length,
    total: members.voters.length,
  }
}

/** Says that a new leader cannot tell that its log is committed, in the words of the status that will follow. */
function describeUnknownCommit({ record: { fact } }: FactSubject, { frame }: PlaybackMoment): Claim[] | null {
  if (fact.kind !== 'CommitHeld' || !fact.alreadyCommitted || !doGuaranteesHold(frame)) return null
  const { leader, problems } = diagnoseCluster(frame)
  const isSettled = leader?.id === fact.server && problems.some(({ kind }) => kind === 'OlderEntries')
  if (!isSettled || leader.lastIndex > frame.highestCommitIndex) return null
  const { headline, findings = [] } = describeOlderEntries({ frame, mostUpToDate: leader })
  return [headline, ...findings]
}

/** Says that followers learn of a commit and apply the entries. */
function describeLearning(
  { record: { fact }, neighbors }: FactSubject,
  moment: PlaybackMoment,
): Claim[] | null {
  if (fact.kind !== 'CommitLearned' || !doGuaranteesHold(moment.frame)) return null
  const values = { leader: fact.leader, server: fact.server, ...nameEntries(fact, moment.frame) }
  return [
    say('carriesLeaderCommit', values),
    ...describeApplying(fact, listServersWith(fact.kind, neighbors), moment),
  ]
}

/**
 * Says that a leader's last entry stays uncommitted, because too few servers with working disks are within
 * its reach. Returns `null` if that is not true of the server with this `id`.
 * @param first The first entry to name. By default, only the last is named.
 */
export function describeStuckWrite(id: ServerId, frame: Frame, first?: number): Claim[] | null {
  const leader = runningLeaders(frame.servers).find((server) => server.id === id)
  if (leader === undefined || !hasStuckWrite(frame, leader)) return null
  const { lastIndex: last, members, peers } = leader
  const hasCopy = (voter: number, index: number) =>
    voter === id
      ? isDurable(leader, index)
      : peers.some((peer) => peer.id === voter && peer.matchIndex >= index)
  const countCopies = (index: number) =>
    countVotersTowardQuorum(members, frame.settings, (voter) => hasCopy(voter, index))
  const { count: copyCount, needed } = countCopies(last)
  if (copyCount >= needed) return null
  const values = {
    leader: id,
    ...nameEntries({ server: id, first: first ?? last, last }, frame),
    copyCount,
    needed,
  }
  const headline = say('writeIsStuck', values)
  const hasOneCount = !isInJointConsensus(members) && countCopies(first ?? last).count === copyCount
  const count = hasOneCount ? [say('tooFewCopies', values)] : []
  const awaited = frame.servers.filter(
    (voter) => listVoters(members).includes(voter.id) && !hasCopy(voter.id, last),
  )
  return [headline, ...count, ...describeFaultsOf(awaited, leader, frame)]
}

/** Says what keeps a leader waiting for some voters. Their disks matter only if it reaches a majority. */
function describeFaultsOf(
  voters: readonly ServerViewModel[],
  leader: ServerViewModel,
  frame: Frame,
): Claim[] {
  if (canServerReachQuorum(frame, leader)) return describeStalledDisks(voters)
  const unreachable = voters.filter(({ id }) => !areConnected(frame, leader.id, id))
  return groups(unreachable, ({ state }) => state).map(([state, servers]) =>
    state === 'up'
      ? say('votersAreCutOff', { ...nameServers(servers), leader: leader.id })
      : say('serversAreStopped', { ...nameServers(servers), state }),
  )
}
