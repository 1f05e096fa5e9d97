// Words the caption of each stage of a command or a log repair (§5.3).
//
// Among a sentence's values, `count` is a number of servers and `length` a number of entries. They select the singular
// or the plural.

import { greatest, groups } from 'd3-array'
import { dequal } from 'dequal'
import { listResends } from '#analysis/episodes/resends.ts'
import {
  areConnected,
  canSendMessage,
  canServerReachQuorum,
  countVotersTowardQuorum,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { isEssentialFact } from '#analysis/story/topics.ts'
import { CAPTION_UPDATES, describeErasedMajority } from '#content/narration/facts/caption-updates.ts'
import { type Claim, stageClaim } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import type { ServerId } from '#core/base/ids.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import { listVoters } from '#core/raft/model/configuration.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import { isElectionStage, type Stage } from '#core/scenario/stages.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { FactOfKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { hasStuckWrite } from '#engine/client/run/stuck-states.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import type { CaptionSubject } from './caption-subject.ts'
import { describePartialApplying, describeSkipping, MAX_NAMED_COMMANDS } from './describe-applying.ts'
import { describeElectionStage } from './describe-election.ts'
import { listServersWith } from './group-facts.ts'
import { doGuaranteesHold } from './status/cluster-status.ts'
import { nameServers } from './status/problem.ts'
import { describeStalledDisks } from './status/tolerated-faults.ts'

/**
 * Returns the sentences about one stage, headline first.
 * @param ordinary The caption that these facts would have outside a stage. It is the fallback for unusual
 * cases.
 */
export function describeStage(
  subject: CaptionSubject,
  moment: PlaybackMoment,
  ordinary: readonly Claim[],
): readonly Claim[] {
  const { frame } = moment
  const { stage, neighbors: records } = subject
  const [record] = records
  if (stage === undefined || record === undefined) return ordinary
  if (isElectionStage(stage)) return describeElectionStage(subject, moment, ordinary) ?? ordinary
  if (stage === 'otherRepair') return describeOtherRepair(records, frame, ordinary)
  if (stage === 'request') return describeRequest(records, moment, ordinary)
  if (stage === 'send') return describeSending(subject, frame) ?? ordinary
  if (stage === 'resend') return describeResending(subject, moment) ?? ordinary
  const { fact } = record
  const servers = listServersWith(fact.kind, records)
  switch (fact.kind) {
    case 'CommandAppended':
      return describeAppend(fact, frame, ordinary)
    case 'Committed':
      // The commits of a summary each have their own count.
      return servers.length > 1 ? ordinary : addSkipping(describeCommit(fact, frame, ordinary), fact, moment)
    case 'AppendRefused':
      return describeRejection(fact)
    case 'NextBackedUp':
      return fact.to < fact.from ? describeBackingUp(fact, frame) : ordinary
    case 'EntriesErased':
      return describeDeletion({ ...record, fact }, frame, ordinary)
    case 'EntriesAppended':
      if (stage === 'match') return describeMatch(fact, frame)
      return stage === 'store' ? describeStoring(fact, servers, moment) : describeCopy(fact, frame)
    case 'CommitLearned':
      return doGuaranteesHold(frame) ? describeApplying(stage, fact, servers, moment) : ordinary
    default:
      return ordinary
  }
}

/**
 * Says that a leader's last entry stays uncommitted, because too few servers with working disks are within
 * its reach. Returns `null` if that is not true of the server with this `id`.
 */
export function describeStuckWrite(id: ServerId, frame: Frame): Claim[] | null {
  const leader = runningLeaders(frame.servers).find((server) => server.id === id)
  if (leader === undefined || !hasStuckWrite(frame, leader)) return null
  const { lastIndex: last, members, peers } = leader
  const isOnLeadersDisk = leader.writing === null || leader.writing.durableIndex >= last
  const hasCopy = (voter: number) =>
    voter === id ? isOnLeadersDisk : peers.some((peer) => peer.id === voter && peer.matchIndex >= last)
  const { count: copyCount, needed } = countVotersTowardQuorum(members, frame.settings, hasCopy)
  if (copyCount >= needed) return null
  const values = { leader: id, ...nameEntries({ server: id, first: last, last }, frame), copyCount, needed }
  const headline = stageClaim('writeIsStuck', values)
  const count = isInJointConsensus(members) ? [] : [stageClaim('tooFewCopies', values)]
  const awaited = frame.servers.filter(
    (voter) => listVoters(members).includes(voter.id) && !hasCopy(voter.id),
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
      ? stageClaim('votersAreCutOff', { ...nameServers(servers), leader: leader.id })
      : stageClaim('serversAreStopped', { ...nameServers(servers), state }),
  )
}

/**
 * Says that the leader appends a command. The ordinary caption may already say that the leader is copying the
 * command to its followers. That is a later stage, so this uses the fact's own summary instead.
 */
function describeAppend(
  fact: FactOfKind<'CommandAppended'>,
  frame: Frame,
  ordinary: readonly Claim[],
): readonly Claim[] {
  const isCutOff = !canServerReachQuorum(frame, frame.servers[fact.server - 1] as ServerViewModel)
  if (ordinary.length === 1 && isCutOff)
    return [...ordinary, CAPTION_UPDATES.leaderLacksMajority(fact.server)]
  const mentionsCopying = ordinary[0]?.id === 'isCopyingCommand'
  return mentionsCopying ? (listFactClaims(fact).summary ?? ordinary) : ordinary
}

/** Says which followers the leader asks to store its newest entries. */
function describeSending({ messages = [] }: CaptionSubject, frame: Frame): Claim[] | null {
  const requests = messages.flatMap(({ from, to, entries }) => (entries ? { from, to, ...entries } : []))
  // A follower that lags is sent older entries, which are not what this stage is about.
  const newest = greatest(requests, (a, b) => a.last - b.last || a.first - b.first)
  if (newest === undefined) return null
  const { first, last } = newest
  const leader = frame.servers[newest.from - 1] as ServerViewModel
  const servers = [...new Set(requests.filter((request) => request.last === last).map(({ to }) => to))]
  const values = { leader: leader.id, servers, ...nameEntries({ server: leader.id, first, last }, frame) }
  const asksAll = leader.peers.length > 1 && leader.peers.every(({ id }) => servers.includes(id))
  const headline = stageClaim(asksAll ? 'asksAllToStore' : 'asksSomeToStore', values)
  if (!canServerReachQuorum(frame, leader)) return [headline, CAPTION_UPDATES.leaderLacksMajority(leader.id)]
  const isOneUncommittedEntry = first === last && last > leader.commitIndex
  const needsOneMajority =
    isOneUncommittedEntry && !isInJointConsensus(leader.members) && doGuaranteesHold(frame)
  return needsOneMajority ? [headline, stageClaim('sentEntryNeedsMajority', values)] : [headline]
}

/** Says what the leader sends again, and which messages were lost. `null` if they are no longer on record. */
function describeResending(
  { firstEvent, entries }: CaptionSubject,
  { frame, messages }: PlaybackMoment,
): Claim[] | null {
  const resends = listResends(firstEvent, messages)
  if (entries === undefined || resends.length === 0) return null
  const leader = entries.leader as ServerId
  const losses = groups(resends, ({ loss }) =>
    loss.from === leader ? 'requestsWereLost' : 'repliesWereLost',
  )
  return [
    stageClaim('sendsAgain', { leader, ...nameEntries({ ...entries, server: leader }, frame) }),
    ...losses.map(([id, lost]) =>
      stageClaim(id, { leader, servers: lost.map(({ to }) => to), count: lost.length }),
    ),
  ]
}

/** Says that followers store the entries, and adds that they cannot apply them yet if that is so. */
function describeStoring(
  fact: FactOfKind<'EntriesAppended'>,
  servers: ServerId[],
  moment: PlaybackMoment,
): Claim[] {
  const { frame } = moment
  const followers = frame.servers.filter(({ id }) => servers.includes(id))
  const entries = nameEntries(fact, frame)
  const values = { servers, count: servers.length, leader: fact.leader, ...entries }
  const isWriting = followers.some(({ writing }) => writing !== null && writing.durableIndex < fact.last)
  // A late request may already say that its entries are committed. One event then has two stages: the follower
  // stores the entries, and then learns of the commit. Between the two, do not say that it cannot apply them.
  const isUnapplied = servers.every(
    (id) => (moment.wholeFrame.servers[id - 1]?.lastApplied ?? 0) < fact.first,
  )
  const headline = stageClaim(isWriting ? 'writeBeforeReplying' : 'storeAndReply', values)
  const leader = frame.servers[fact.leader - 1] as ServerViewModel
  if (leader.state !== 'up')
    return [headline, stageClaim('serversAreStopped', { ...nameServers([leader]), state: leader.state })]
  const peers = servers.filter((id) => !canSendMessage(frame, id, fact.leader))
  if (peers.length > 0) return [headline, stageClaim('leaderCannotHear', { leader: fact.leader, peers })]
  return isUnapplied ? [headline, stageClaim('cannotApplyYet', values)] : [headline]
}

/**
 * Adds how many servers confirmed the entry to the caption of a commit. It keeps the ordinary caption where a
 * count would mislead: around a membership change, with a single voter, or if Raft's guarantees may be
 * broken.
 */
function describeCommit(
  fact: FactOfKind<'Committed'>,
  frame: Frame,
  ordinary: readonly Claim[],
): readonly Claim[] {
  const [headline, ...others] = ordinary
  const { members } = frame.servers[fact.server - 1] as ServerViewModel
  const isAboutCommands = headline?.id === 'commandIsCommitted' || headline?.id === 'commandsAreCommitted'
  const { index: configurationIndex } = members
  const hasSameVoters = !isInJointConsensus(members) && configurationIndex < fact.first
  if (!isAboutCommands || !hasSameVoters || members.voters.length === 1 || !doGuaranteesHold(frame))
    return ordinary
  const commands = listCommandsIn(headline)
  const values = { ...nameEntries(fact, frame), length: commands.length, leader: fact.server }
  const copyCount = fact.storedOn.filter((id) => members.voters.includes(id)).length
  const counted = { ...values, commands, index: fact.last, copyCount, total: members.voters.length }
  const applying = stageClaim('serversApply', { ...values, servers: [fact.server], count: 1 })
  const { oldTermEntryCount } = fact
  if (oldTermEntryCount === 0) return [stageClaim('committedByCount', counted), applying, ...others]
  // An entry from an earlier term is not committed by counting its copies (§5.4.2), so give the count for the
  // leader's own entry.
  return [
    headline,
    stageClaim('committedByOwnEntry', counted),
    ...others.filter(({ id }) => id !== 'neverLost'),
  ]
}

/** If the leader skips a command that it has committed, says that instead of what usually follows a commit. */
function addSkipping(
  claims: readonly Claim[],
  fact: FactOfKind<'Committed'>,
  moment: PlaybackMoment,
): readonly Claim[] {
  const skipping = doGuaranteesHold(moment.frame) ? describeSkipping(fact, [fact.server], moment) : []
  if (skipping.length === 0) return claims
  const replaced: readonly Claim['id'][] = ['serversApply', 'neverLost', 'duplicateHasSession']
  return [...claims.filter(({ id }) => !replaced.includes(id)), ...skipping]
}

/** Lists the commands that a sentence names, whether it has one or several. */
function listCommandsIn({ values: { command, commands } }: Claim) {
  if (commands !== undefined) return commands
  return command === undefined ? [] : [command]
}

/** Says that followers learn of a commit and apply the entries: one follower in a repair, or else several. */
function describeApplying(
  stage: Stage,
  fact: FactOfKind<'CommitLearned'>,
  servers: ServerId[],
  moment: PlaybackMoment,
): Claim[] {
  const values = { leader: fact.leader, server: fact.server, ...nameEntries(fact, moment.frame) }
  const partial = describePartialApplying(fact, servers, moment)
  if (stage === 'apply')
    return partial
      ? [stageClaim('learnsOfCommit', values), ...partial]
      : [stageClaim('learnsAndApplies', values)]
  return [
    stageClaim('carriesLeaderCommit', values),
    ...(partial ?? [stageClaim('serversApply', { ...values, servers, count: servers.length })]),
  ]
}

/** Says who has sent what, and why the recipient obeys (§5.1). A leader that it deposes steps down in the next stage. */
function describeRequest(
  records: readonly FactRecord[],
  { frame, request }: PlaybackMoment,
  ordinary: readonly Claim[],
): readonly Claim[] {
  if (request?.message.kind !== 'AppendEntries') return ordinary
  const { from: leader, to: server, term, prevLogIndex, entries } = request.message
  const values = { leader, server, term }
  const range = { first: prevLogIndex + 1, last: prevLogIndex + entries.length }
  const sending =
    entries.length === 0
      ? stageClaim('leaderSendsHeartbeat', values)
      : stageClaim('leaderSendsEntries', { ...values, ...nameRange(entries, range) })
  const isStillLeader = runningLeaders(frame.servers).some(
    ({ id, currentTerm }) => id === leader && currentTerm === term,
  )
  const headline = isStillLeader ? sending : stageClaim('requestWasInFlight', values)
  const { role, currentTerm: oldTerm } = frame.servers[server - 1] as ServerViewModel
  if (role === 'leader') return [headline, stageClaim('stillLeadsOldTerm', { ...values, oldTerm })]
  const change = records[1]?.fact
  const reason = stageClaim(change?.kind === 'TermAdopted' ? 'followsNewerTerm' : 'isInLeadersTerm', values)
  const concession = change && isEssentialFact(change) ? listFactClaims(change).summary?.[0] : undefined
  return concession ? [headline, reason, concession] : [headline, reason]
}

/** Says that a follower rejects an AppendEntries, and how its log fails the consistency check. */
function describeRejection({ server, leader, why }: FactOfKind<'AppendRefused'>): Claim[] {
  const claims = [stageClaim('failsCheck', { server, leader })]
  if (why.kind === 'LogTooShort')
    claims.push(stageClaim('expectsMissingEntry', { server, leader, index: why.prevLogIndex }))
  if (why.kind === 'TermDiffers')
    claims.push(
      stageClaim('expectsOtherTerm', {
        server,
        leader,
        index: why.index,
        term: why.ownTerm,
        leaderTerm: why.leaderTerm,
      }),
    )
  return claims
}

/**
 * Says that the leader lowers nextIndex. If by more than one entry, it used the follower's hint (end of
 * §5.3), and a second sentence says what it skipped.
 */
function describeBackingUp(fact: FactOfKind<'NextBackedUp'>, frame: Frame): Claim[] {
  const { server: leader, follower: server, from, to, why, conflictTerm: term } = fact
  const values = { leader, server, from, to }
  const claims = [stageClaim('lowersNextIndex', values)]
  if (to === from - 1 || !doGuaranteesHold(frame)) return claims
  if (why === 'LogEnds') claims.push(stageClaim('skipsToLogEnd', { ...values, index: to }))
  // The leader backs up to the follower's first entry of the conflicting term (`PastTerm`), or to just after its
  // own last entry of that term (`ToOwnTerm`).
  const skipsTerm = why === 'PastTerm' || why === 'ToOwnTerm'
  if (skipsTerm && term !== null) claims.push(stageClaim('skipsConflictingTerm', { ...values, term }))
  return claims
}

/**
 * Says that the consistency check passes. It concludes that the logs agree up to that entry only if Log
 * Matching (§5.3) is sure to hold.
 */
function describeMatch({ server, leader, first }: FactOfKind<'EntriesAppended'>, frame: Frame): Claim[] {
  const values = { server, leader, index: first - 1 }
  if (!doGuaranteesHold(frame)) return [stageClaim('passesCheck', values)]
  const [term, leaderTerm] = [server, leader].map(
    (id) => frame.servers[id - 1]?.entries.find(({ index }) => index === values.index)?.term,
  )
  const evidence =
    term === undefined || term !== leaderTerm
      ? stageClaim('passesCheck', values)
      : stageClaim('shareEntry', { ...values, term })
  return [evidence, stageClaim('logsAgree', values)]
}

/** Says that a follower deletes conflicting entries, that they were never committed, and which commands are lost. */
function describeDeletion(
  record: FactRecord & { readonly fact: FactOfKind<'EntriesErased'> },
  frame: Frame,
  ordinary: readonly Claim[],
): Claim[] {
  const { server, leader, first, last } = record.fact
  const values = { server, leader, index: first, length: last - first + 1 }
  const headline = stageClaim('deletesConflict', values)
  // Do not call the entries uncommitted if that may be false. A delayed request can delete an entry that the
  // leader of a later term has committed without this follower.
  const { currentTerm } = frame.servers[server - 1] as ServerViewModel
  const mayBeCommitted =
    frame.highestCommitIndex >= first && frame.servers.some(({ lastTerm }) => lastTerm > currentTerm)
  const losses = ordinary.filter(({ id }) => id === 'commandWasLost' || id === 'commandsWereLost')
  if (mayBeCommitted || !doGuaranteesHold(frame)) return [headline, ...losses]
  // If the entry was on a majority (Figure 8), say that it was uncommitted all the same.
  const wasUncommitted = describeErasedMajority(record) ?? stageClaim('neverCommitted', values)
  return [headline, wasUncommitted, ...losses]
}

/** Says that a follower under repair stores the leader's entries, and whether it has now caught up. */
function describeCopy(fact: FactOfKind<'EntriesAppended'>, frame: Frame): Claim[] {
  const { server, leader, catchUp } = fact
  return [
    stageClaim(catchUp === 'complete' ? 'copiesAndCatchesUp' : 'copiesEntries', {
      server,
      leader,
      ...nameEntries(fact, frame),
    }),
  ]
}

/**
 * Of several repairs at once, only one is shown in stages. This sums up one event of any other repair. The
 * ordinary caption mentions the new entries only if they complete a catch-up, so this adds them otherwise.
 */
function describeOtherRepair(
  records: readonly FactRecord[],
  frame: Frame,
  ordinary: readonly Claim[],
): readonly Claim[] {
  const appends = records.flatMap(({ fact }) => (fact.kind === 'EntriesAppended' ? fact : []))
  const onlyAppend = appends.length === 1 ? appends[0] : undefined
  if (onlyAppend === undefined || onlyAppend.catchUp === 'complete') return ordinary
  // The new sentence takes the place of the reason for the deletion.
  return [...ordinary.filter(({ id }) => id !== 'entryConflicted'), ...describeCopy(onlyAppend, frame)]
}

/** Whether a configuration needs a majority of both the old and the new voters (§6). */
const isInJointConsensus = ({ next }: ServerViewModel['members']): boolean => next !== null

/**
 * Returns the values for a sentence's `{contents}` and `{length}`, for a range of one server's entries. A few
 * distinct commands are named, as in "x←3". Any other range is given by its indexes.
 */
const nameEntries = (range: Record<'server' | 'first' | 'last', number>, { servers }: Frame) =>
  nameRange(servers[range.server - 1]?.entries ?? [], range)

function nameRange(entries: readonly LogEntry[], { first, last }: Record<'first' | 'last', number>) {
  const length = last - first + 1
  const commands = entries.flatMap(({ index, command }) =>
    index >= first && index <= last && isKeyValueCommand(command) ? command : [],
  )
  const areDistinct = commands.every(
    (command, i) => i === commands.findIndex((other) => dequal(other, command)),
  )
  const areNamed = areDistinct && commands.length === length && length <= MAX_NAMED_COMMANDS
  return { contents: { first, last, commands: areNamed ? commands : [] }, length }
}
