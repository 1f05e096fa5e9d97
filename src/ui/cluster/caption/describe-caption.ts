import { dequal } from 'dequal'
import {
  areConnected,
  canSendMessage,
  canServerReachQuorum,
  compareLogRecency,
  currentLeader,
  getCommitStateAtIndex,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { CAPTION_UPDATES, describeCopying } from '#content/narration/facts/caption-updates.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import { listFactClaims } from '#content/narration/facts/describe-fact.ts'
import { type LogIndex, logIndex, type ServerId, type Term } from '#core/base/ids.ts'
import type { AmendedRefusalReason } from '#core/bugs/amended-facts.ts'
import { isBugEffectActive } from '#core/bugs/bugs.ts'
import { hasQuorum, isSameConfiguration, isVoter, listMembers } from '#core/raft/model/configuration.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { getLastIndexOnDisk } from '../selectors/storage.ts'

/**
 * Returns the headline and the detail, if any, that a caption states in the present tense. Empty if the fact has no
 * summary, or if the summary may no longer be true in `frame`.
 */
export function listCurrentClaims({ fact, event }: FactRecord, frame: Frame): readonly Claim[] {
  const { summary = [] } = listFactClaims(fact)
  const [headline] = summary
  if (headline === undefined || !(stillHolds(fact, frame) ?? event === frame.eventCount - 1)) return []
  const update = currentDetail(fact, frame)
  if (update === null) return summary
  if (fact.kind !== 'CommandAppended' || !isBeingCopied(fact.server, update, frame)) return [headline, update]
  return [describeCopying(fact.server, fact.command), CAPTION_UPDATES.entryNeedsMajority(fact.server)]
}

/** Whether a leader's new entry, whose state is `progress`, only has to reach a simple majority that is in reach. */
function isBeingCopied(id: ServerId, progress: Claim, frame: Frame): boolean {
  const { entryCanBeLost, entryIsUncommitted, entryIsOnMajority } = CAPTION_UPDATES
  const leader = findServer(frame, id)
  return (
    [entryCanBeLost, entryIsUncommitted, entryIsOnMajority].includes(progress) &&
    !isBugEffectActive(frame.settings, 'shrinksQuorum') &&
    leader?.members.next === null &&
    leader.members.voters.length > 1 &&
    canServerReachQuorum(frame, leader)
  )
}

const findServer = ({ servers }: Frame, id: ServerId): ServerViewModel | undefined =>
  servers.find((server) => server.id === id)
const isCurrentLeader = ({ servers }: Frame, id: ServerId): boolean => currentLeader(servers)?.id === id
const serversIn = ({ topology }: Frame, site: string): readonly ServerId[] =>
  topology.sites.find(({ name }) => name === site)?.servers ?? []
const isCut = ({ cuts }: Frame, from: ServerId, to: ServerId): boolean =>
  cuts.some(([a, b]) => a === from && b === to)

/**
 * Whether the caption of a past event is still true in `frame`, or `null` if the frame lacks the data to
 * decide.
 */
function stillHolds(fact: Fact, frame: Frame): boolean | null {
  const ids = frame.servers.map(({ id }) => id)
  const isConnected = () => ids.every((from) => ids.every((to) => canSendMessage(frame, from, to)))
  switch (fact.kind) {
    // Nothing that happens later changes these.
    case 'Committed':
    case 'CommandSkipped':
    case 'SessionEnded':
    case 'ClientSent':
    case 'ClientAnswered':
    case 'ClientTimedOut':
    case 'ClientGaveUp':
    case 'CommandLost':
    case 'ClientLostSession':
    case 'ChangeRefused':
    case 'CatchUpGivenUp':
    case 'StorageLost':
    case 'LogTailLost':
    case 'VariableEdited':
    case 'LogEdited':
    case 'TimerEdited':
    case 'MessageEdited':
    case 'ConfigurationForced':
    case 'MessageLost':
    case 'MessageDelayed':
      return true
    case 'Healed':
      return isConnected()
    case 'Partitioned': {
      const sideOf = (id: ServerId) => fact.groups.findIndex((group) => group.includes(id))
      if (fact.groups.filter((group) => group.length > 0).length < 2) return isConnected()
      return (
        frame.cuts.length > 0 &&
        ids.every((a) => ids.every((b) => sideOf(a) === sideOf(b) || isCut(frame, a, b)))
      )
    }
    case 'Isolated':
      return ids.every((id) => id === fact.server || isCut(frame, fact.server, id))
    case 'LinkCut':
      return isCut(frame, fact.from, fact.to)
    case 'LinkRestored':
      return canSendMessage(frame, fact.from, fact.to)
    case 'LinkSetBothWays': {
      const { from, to, cut } = fact
      if (cut === 'none') return areConnected(frame, from, to)
      return isCut(frame, from, to) && isCut(frame, to, from) === (cut === 'both')
    }
    case 'ServersCrashed':
      return fact.servers.every((id) => findServer(frame, id)?.state === 'down')
    case 'ServersRestarted':
      return fact.servers
        .map((id) => findServer(frame, id))
        .every((server) => server?.state === 'up' && server.role === 'follower')
    case 'ServersAdded':
      return fact.servers.every((server) => stillHolds({ kind: 'ServerAdded', server }, frame))
    case 'SitesChanged':
      return dequal(fact.sites, frame.topology.sites)
    case 'ServerPlaced':
      return serversIn(frame, fact.site).includes(fact.server)
    case 'SiteCrashed':
      return [...fact.servers, ...serversIn(frame, fact.site)].every(
        (id) => findServer(frame, id)?.state === 'down',
      )
    case 'SiteRestarted':
      return [...fact.servers, ...serversIn(frame, fact.site)].every(
        (id) => findServer(frame, id)?.state !== 'down',
      )
    case 'SiteDisconnected':
    case 'SiteReconnected':
      return frame.topology.disconnected.includes(fact.site) === (fact.kind === 'SiteDisconnected')
    case 'ClientPlaced':
      return dequal(frame.topology.clients[fact.client] ?? null, fact.place)
    case 'ServerCrashed':
      return findServer(frame, fact.server)?.state === 'down'
    case 'DiskStalled':
    case 'DiskRecovered':
      return (findServer(frame, fact.server)?.stalledUntil !== null) === (fact.kind === 'DiskStalled')
    case 'ServerPaused':
      return findServer(frame, fact.server)?.state === 'paused'
    default: {
      const server = 'server' in fact ? findServer(frame, fact.server) : undefined
      return server === undefined ? null : server.state === 'up' && holdsForServer(fact, server, frame)
    }
  }
}

/** Whether the caption of a past event on a running server is still true in `frame`, or `null` if unknown. */
function holdsForServer(fact: Fact, server: ServerViewModel, frame: Frame): boolean | null {
  const { id, role, currentTerm, lastIndex, members, leaderState } = server
  const isSameTerm = 'term' in fact && fact.term === currentTerm
  switch (fact.kind) {
    case 'ServerResumed':
      return true
    case 'ServerRestarted':
      return role === 'follower' && (lastIndex === 0) === (fact.lastIndex === 0)
    case 'ServerAdded':
      return lastIndex === 0 && frame.servers.every((other) => !listMembers(other.members).includes(id))
    case 'PreVoteStarted':
      return role === 'pre-candidate' && fact.term === currentTerm + 1
    case 'BecameCandidate':
      return role === 'candidate' && isSameTerm
    case 'TimeoutNowTaken':
      return role === 'candidate'
    case 'VoteGranted':
      return isSameTerm
    case 'VoteRefused':
    case 'PreVoteRefused':
      // An edited log can end in a later term without having any entry that the candidate lacks.
      if (frame.safety.hasUnsafeEdit && fact.why.kind === 'LogBehind') return false
      return refusalHolds(fact.why, server, fact.candidate, frame)
    case 'BecameLeader':
    case 'LeaderHasNoElectionTimer':
      // With a bug, two servers can lead the latest term.
      return role === 'leader' && isSameTerm && currentLeader(frame.servers)?.currentTerm === currentTerm
    case 'TermAdopted':
    case 'SteppedDown':
      return role === 'follower' && isSameTerm
    case 'YieldedToLeader':
      return role === 'follower' && isCurrentLeader(frame, fact.leader)
    case 'CommandAppended':
    case 'EntryAdded':
    case 'NoOpAppended':
      return role === 'leader' && isSameTerm
    case 'CommandRedirected':
      return role !== 'leader' && server.leaderId === fact.leader
    case 'CommitHeld':
      if (role !== 'leader' || !isSameTerm || server.commitIndex >= fact.index) return false
      // A later edit may have replaced the copies that were counted.
      if (frame.safety.hasUnsafeEdit) return false
      if (getCommitStateAtIndex(frame, fact.index).isCommitted) return fact.alreadyCommitted === true
      if (frame.servers.some(({ lastTerm }) => lastTerm > currentTerm)) return null
      return hasQuorum(members, (voter) => (findServer(frame, voter)?.lastIndex ?? 0) >= fact.index) || null
    case 'AppendRefused':
      return rejectionHolds(fact, server, frame)
    case 'NextBackedUp':
      return (
        role === 'leader' &&
        server.peers.some((peer) => peer.id === fact.follower && peer.nextIndex === fact.to)
      )
    case 'EntriesErased':
      return server.leaderId === fact.leader || null
    case 'ReadHeld':
      return (
        leaderState?.hasCommittedInTerm === false &&
        leaderState.reads.some(({ client, index }) => client === fact.client && index === null)
      )
    case 'ConfigurationAppended':
    case 'ConfigurationAdopted':
    case 'ConfigurationRolledBack':
      return isSameConfiguration(members, fact.configuration)
    case 'CatchUpStarted':
      return fact.learners.every((learner) => leaderState?.change?.learners.includes(learner))
    case 'TransferStarted':
    case 'TimeoutNowSent':
      return leaderState?.transfer?.to === fact.to
    case 'TransferAbandoned':
      return isCurrentLeader(frame, id)
    case 'SnapshotTaken':
      return server.snapshot?.lastIncludedIndex === fact.last
    case 'SnapshotSent':
      return server.peers.some((peer) => peer.id === fact.to && peer.mode === 'snapshot')
    case 'SnapshotInstalled':
    case 'SnapshotIgnored':
      return lastIndex >= fact.lastIncludedIndex
    default:
      return null
  }
}

function refusalHolds(
  reason: AmendedRefusalReason,
  voter: ServerViewModel,
  candidateId: ServerId,
  frame: Frame,
): boolean {
  const candidate = findServer(frame, candidateId)
  switch (reason.kind) {
    case 'StaleTerm':
      return voter.currentTerm === reason.mine
    case 'AlreadyVoted':
      return voter.votedFor === reason.votedFor
    case 'HearsLeader':
      return reason.leader === voter.id ? isCurrentLeader(frame, voter.id) : voter.leaderId === reason.leader
    case 'LogBehind':
      return candidate !== undefined && compareLogRecency(voter, candidate) > 0
    case 'LogShorter':
      return voter.lastIndex > reason.theirs.index && candidate?.lastIndex === reason.theirs.index
  }
}

function rejectionHolds(
  fact: FactOfKind<'AppendRefused'>,
  follower: ServerViewModel,
  frame: Frame,
): boolean | null {
  const { why, staleMatchIndex } = fact
  const leader = findServer(frame, fact.leader)
  if (leader === undefined) return null
  if (why.kind === 'StaleTerm') return leader.role !== 'leader' || leader.currentTerm === why.theirs
  if (leader.role !== 'leader' || leader.currentTerm !== follower.currentTerm) return false
  if (staleMatchIndex !== undefined) {
    const isCounted = leader.peers.some(
      ({ id, matchIndex }) => id === follower.id && matchIndex >= staleMatchIndex,
    )
    return (isCounted && follower.lastIndex < staleMatchIndex) || null
  }
  if (why.kind === 'LogTooShort') return follower.lastIndex < why.prevLogIndex
  return (
    (why.index <= follower.lastIndex && follower.tail.at(why.index - follower.lastIndex - 1) === why.mine) ||
    null
  )
}

/**
 * Returns an updated second sentence for the caption of a past event, or `null` if the original still fits
 * `frame`.
 */
function currentDetail(fact: Fact, frame: Frame): Claim | null {
  switch (fact.kind) {
    case 'CommandAppended':
    case 'EntryAdded':
      // What becomes of the entry follows from Log Matching, which an edit may have broken.
      if (frame.safety.hasUnsafeEdit) return CAPTION_UPDATES.guaranteeExcludesEdits
      return describeReplication(fact, frame)
    case 'CommitHeld':
      return fact.alreadyCommitted && getCommitStateAtIndex(frame, fact.index).knownBy.length === 0
        ? CAPTION_UPDATES.nobodyKnowsCommit
        : null
    case 'Committed':
      // A second sentence says what was wrong with the commit.
      return listFactClaims(fact).summary?.length === 1 ? describeGuarantee(fact, frame) : null
    default:
      return null
  }
}

/** Promises that the committed entries are safe (§5.4), or says which of Raft's assumptions the run has broken. */
function describeGuarantee(
  { first, last, committedBefore = logIndex(first - 1) }: FactOfKind<'Committed'>,
  { safety, settings, servers }: Frame,
): Claim {
  if (safety.hasUnsafeEdit) return CAPTION_UPDATES.guaranteeExcludesEdits
  if (safety.brokenAssumption === 'ForcedConfiguration') return CAPTION_UPDATES.guaranteeExcludesForcing
  if (settings.replyBeforeFsync || servers.some(({ cache }) => cache !== null))
    return CAPTION_UPDATES.guaranteeAssumesFsync
  if (safety.hasHadUnsafeSetting) return CAPTION_UPDATES.guaranteeExcludesUnsafeSettings
  if (safety.serversWithDataLoss.length > 0) return CAPTION_UPDATES.guaranteeAssumesDisks
  return last - committedBefore === 1 ? CAPTION_UPDATES.entryIsNeverLost : CAPTION_UPDATES.entriesAreNeverLost
}

/** Describes an entry's replication progress. `entry.server` must still be the leader of the entry's term. */
function describeReplication(entry: { server: ServerId; index: LogIndex; term: Term }, frame: Frame): Claim {
  const { index, term } = entry
  const leader = findServer(frame, entry.server) as ServerViewModel
  const { id, commitIndex, members, writing, stalledUntil } = leader
  if (commitIndex >= index) return CAPTION_UPDATES.entryIsCommitted
  // A later leader may have replicated, committed or replaced the entry.
  if (
    frame.servers.some(({ lastTerm }) => lastTerm > term) ||
    runningLeaders(frame.servers).some(({ currentTerm }) => currentTerm > term)
  )
    return CAPTION_UPDATES[
      canServerReachQuorum(frame, leader) ? 'leaderWasSuperseded' : 'leaderLacksMajority'
    ](id)
  if (writing !== null && writing.durableIndex < index && !frame.settings.parallelWrite)
    return stalledUntil === null ? CAPTION_UPDATES.entryAwaitsDisk : CAPTION_UPDATES.entryAwaitsStalledDisk
  if (frame.violation?.kind === 'LogMatching') return CAPTION_UPDATES.entryIsUncommitted
  // By Log Matching (§5.3), a log that ends in this term at or after the index contains the entry.
  const holders = frame.servers.filter(({ lastTerm, lastIndex }) => lastTerm === term && lastIndex >= index)
  const stores = (voter: ServerId) =>
    holders.some((holder) => holder.id === voter && getLastIndexOnDisk(holder) >= index)
  if (hasQuorum(members, stores)) return CAPTION_UPDATES.entryIsOnMajority
  // Losing it takes a leader without it (§5.4.1), which half of an even cluster cannot elect.
  const others = frame.servers.filter((server) => !holders.includes(server))
  const canBeLost = others.some(
    (rival) =>
      isVoter(rival.members, rival.id) &&
      hasQuorum(rival.members, (voter) =>
        others.some((server) => server.id === voter && compareLogRecency(rival, server) >= 0),
      ),
  )
  return canBeLost ? CAPTION_UPDATES.entryCanBeLost : CAPTION_UPDATES.entryIsUncommitted
}
