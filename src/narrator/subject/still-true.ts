import { dequal } from 'dequal'
import {
  areConnected,
  canSendMessage,
  clusterConfiguration,
  compareLogRecency,
  currentLeader,
} from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import { hasQuorum, isSameConfiguration, isVoter, listMembers } from '#core/raft/model/configuration.ts'
import { PRE_VOTE_RULE } from '#core/raft/model/election-facts.ts'
import { HOLD_DELAY, isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact, FactOfKind } from '#core/simulation/model/facts.ts'
import { findTermAt } from '#engine/client/run/cluster-problems.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { hasEntryFromLaterTerm, isCut } from './conditions.ts'

/**
 * Whether a fact's summary is true in `frame`, so that its caption may keep the present tense. "S1 is a candidate" must
 * change to the past tense once S1 has won or lost. If the frame cannot confirm or refute it, the summary counts as
 * true only until the next event.
 */
export function isSummaryStillTrue({ fact, event }: FactRecord, frame: Frame): boolean {
  const verdict = holdsInFrame(fact, frame)
  return verdict === 'unknown' ? event === frame.eventCount - 1 : verdict
}

/** Whether a summary is true, or `unknown` if the frame lacks the data to decide. */
type Verdict = boolean | 'unknown'

/** The verdict of a check that can confirm a summary, but cannot refute it. */
const trueOrUnknown = (isConfirmed: boolean): Verdict => (isConfirmed ? true : 'unknown')

/**
 * Checks a fact about clients, faults or the network. Any other fact holds only while its server is running,
 * and is passed on to `holdsForServer`.
 */
function holdsInFrame(fact: Fact, frame: Frame): Verdict {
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
    case 'CommandDuplicated':
    case 'ClientLostSession':
    case 'ChangeRefused':
    case 'CatchUpGivenUp':
    case 'StorageLost':
    case 'LogTailLost':
    case 'VariableEdited':
    case 'LogEdited':
    case 'TimerEdited':
    case 'TimersEdited':
    case 'MessageEdited':
    case 'ConfigurationForced':
    case 'MessageLost':
    case 'MessageArrived':
    case 'RequestLost':
    case 'EditedTimerReset':
      return true
    case 'MessageDelayed':
      return (
        fact.by !== HOLD_DELAY ||
        frame.inFlightMessages.filter(isHeld).some(({ id }) => id.from === fact.from && id.to === fact.to)
      )
    case 'VoteSplit':
      return dequal(fact.tallies, countVotes(fact.term, frame))
    case 'Healed':
      return isFullyConnected(frame)
    case 'Partitioned':
      return isStillPartitioned(fact, frame)
    case 'Isolated':
      return frame.servers.every(({ id }) => id === fact.server || isCut(frame, fact.server, id))
    case 'LinkCut':
      return isCut(frame, fact.from, fact.to)
    case 'LinkRestored':
      return canSendMessage(frame, fact.from, fact.to)
    case 'LinkSetBothWays': {
      const { from, to, cut } = fact
      if (cut === 'none') return areConnected(frame, from, to)
      if (!isCut(frame, from, to)) return false
      return cut === 'both' ? isCut(frame, to, from) : !isCut(frame, to, from)
    }
    case 'LinksSet':
      return (
        fact.cut.every((link) => isCut(frame, ...link)) &&
        fact.restored.every((link) => canSendMessage(frame, ...link))
      )
    case 'ServersCrashed':
      return fact.servers.every((id) => findServer(frame, id)?.state === 'down')
    case 'ServersRestarted':
      return fact.servers
        .map((id) => findServer(frame, id))
        .every((server) => server?.state === 'up' && server.role === 'follower')
    case 'ServersAdded':
      return fact.servers.every((server) => holdsInFrame({ kind: 'ServerAdded', server }, frame))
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
      return frame.topology.disconnected.includes(fact.site)
    case 'SiteReconnected':
      return !frame.topology.disconnected.includes(fact.site)
    case 'ClientPlaced':
      return dequal(frame.topology.clients[fact.client] ?? null, fact.place)
    case 'ServerCrashed':
      return findServer(frame, fact.server)?.state === 'down'
    case 'DiskStalled':
      return findServer(frame, fact.server)?.stalledUntil !== null
    case 'DiskRecovered':
      return findServer(frame, fact.server)?.stalledUntil === null
    case 'ServerPaused':
      return findServer(frame, fact.server)?.state === 'paused'
    default: {
      const server = 'server' in fact ? findServer(frame, fact.server) : undefined
      if (server === undefined) return 'unknown'
      return server.state === 'up' && holdsForServer(fact, server, frame)
    }
  }
}

/** Whether every link between the sides of a partition is still cut. */
function isStillPartitioned({ groups }: FactOfKind<'Partitioned'>, frame: Frame): boolean {
  // A partition with only one side has healed the network.
  if (groups.filter((group) => group.length > 0).length < 2) return isFullyConnected(frame)
  const ids = frame.servers.map(({ id }) => id)
  const sideOf = (id: ServerId) => groups.findIndex((group) => group.includes(id))
  return (
    frame.cuts.length > 0 &&
    ids.every((from) => ids.every((to) => sideOf(from) === sideOf(to) || isCut(frame, from, to)))
  )
}

const isFullyConnected = (frame: Frame): boolean =>
  frame.servers.every((from) => frame.servers.every((to) => canSendMessage(frame, from.id, to.id)))

/** Counts the votes for each candidate of a term. Servers that have moved on to a later term are left out. */
function countVotes(term: number, { servers }: Frame) {
  const configuration = clusterConfiguration(servers)
  const inTerm = servers.filter(({ currentTerm }) => currentTerm === term)
  return inTerm
    .filter(({ id, votedFor }) => votedFor === id && isVoter(configuration, id))
    .map(({ id }) => ({ candidate: id, votes: inTerm.filter(({ votedFor }) => votedFor === id).length }))
}

/** Checks what a running server did against its present state. */
function holdsForServer(fact: Fact, server: ServerViewModel, frame: Frame): Verdict {
  const { id, role, currentTerm, lastIndex, members, leaderState } = server
  const isSameTerm = 'term' in fact && fact.term === currentTerm
  switch (fact.kind) {
    case 'ServerResumed':
      return true
    case 'ServerRestarted':
      // The summary calls the server a follower, and says whether its log is empty.
      return role === 'follower' && (lastIndex === 0) === (fact.lastIndex === 0)
    case 'ServerAdded':
      // The summary says that the server's log is empty, and that it is not a member yet.
      return lastIndex === 0 && frame.servers.every((other) => !listMembers(other.members).includes(id))

    // Elections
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
      return voteRefusalHolds(fact, server, frame)
    case 'BecameLeader':
    case 'LeaderHasNoElectionTimer':
      // With a bug, two servers can lead the latest term.
      return role === 'leader' && isSameTerm && currentLeader(frame.servers)?.currentTerm === currentTerm
    case 'TermAdopted':
    case 'SteppedDown':
      return role === 'follower' && isSameTerm
    case 'YieldedToLeader':
      // Only the summary of a pre-vote says who leads now.
      return (
        role === 'follower' &&
        (fact.rule === PRE_VOTE_RULE ? isCurrentLeader(frame, fact.leader) : isSameTerm)
      )

    // Replication and reads
    case 'CommandAppended':
    case 'EntryAdded':
      // Use the past tense once the entry is committed. "Appends" beside a committed entry would suggest that
      // appending alone commits it.
      return role === 'leader' && isSameTerm && server.commitIndex < fact.index
    case 'NoOpAppended':
      return role === 'leader' && isSameTerm
    case 'CommandRedirected':
      return role !== 'leader' && server.leaderId === fact.leader
    case 'CommitHeld':
      return role === 'leader' && isSameTerm && isCommitStillHeld(fact, server, frame)
    case 'AppendRefused':
      return appendRefusalHolds(fact, server, frame)
    case 'NextBackedUp':
      return (
        role === 'leader' &&
        server.peers.some((peer) => peer.id === fact.follower && peer.nextIndex === fact.to)
      )
    case 'EntriesAppended':
    case 'EntriesErased':
      return trueOrUnknown(server.leaderId === fact.leader)
    case 'ReadHeld':
      // A read gets its index only once the leader has committed an entry in its term (§8).
      return (
        leaderState?.hasCommittedInTerm === false &&
        leaderState.reads.some(({ client, index }) => client === fact.client && index === null)
      )

    // Membership changes and leadership transfer
    case 'ConfigurationAppended':
    case 'ConfigurationAdopted':
    case 'ConfigurationRolledBack':
      return isSameConfiguration(members, fact.configuration)
    case 'ChangeHeld':
      if (fact.why === 'NoOwnEntry') return leaderState?.hasCommittedInTerm === false
      return role === 'leader' && (!fact.alreadyCommitted || !leaderState?.hasCommittedInTerm)
    case 'CatchUpStarted':
      return fact.learners.every((learner) => leaderState?.change?.learners.includes(learner))
    case 'TransferStarted':
    case 'TimeoutNowSent':
      return leaderState?.transfer?.to === fact.to
    case 'TransferAbandoned':
      return isCurrentLeader(frame, id)

    // Snapshots
    case 'SnapshotTaken':
      return server.snapshot?.lastIncludedIndex === fact.last
    case 'SnapshotSent':
      return server.peers.some((peer) => peer.id === fact.to && peer.mode === 'snapshot')
    case 'SnapshotInstalled':
    case 'SnapshotIgnored':
      return lastIndex >= fact.lastIncludedIndex
    default:
      return 'unknown'
  }
}

/** Whether the voter's reason for refusing still applies. */
function voteRefusalHolds(
  fact: FactOfKind<'VoteRefused' | 'PreVoteRefused'>,
  voter: ServerViewModel,
  frame: Frame,
): boolean {
  const { why: reason } = fact
  const candidate = findServer(frame, fact.candidate)
  switch (reason.kind) {
    case 'StaleTerm':
      return voter.currentTerm === reason.ownTerm
    case 'AlreadyVoted':
      return voter.votedFor === reason.votedFor
    case 'HearsLeader':
      return reason.leader === voter.id ? isCurrentLeader(frame, voter.id) : voter.leaderId === reason.leader
    case 'LogBehind':
      return candidate !== undefined && compareLogRecency(voter, candidate) > 0
    case 'LogShorter':
      // Only the deliberate bug that compares logs by length alone gives this reason.
      return (
        voter.lastIndex > reason.candidateLast.index && candidate?.lastIndex === reason.candidateLast.index
      )
  }
}

/** Whether a leader still has an earlier term's entry on a majority without being able to commit it (§5.4.2). */
function isCommitStillHeld(
  { index, alreadyCommitted }: FactOfKind<'CommitHeld'>,
  leader: ServerViewModel,
  frame: Frame,
): Verdict {
  if (leader.commitIndex >= index) return false
  // A later edit may have replaced the copies that were counted.
  if (frame.safety.hasUnsafeEdit) return false
  // With `alreadyCommitted`, the summary says that the entry is committed but the leader does not know it. Only
  // that wording is true of a committed entry.
  if (index <= frame.highestCommitIndex) return alreadyCommitted === true
  // Once a later leader has written entries, a log's length does not show whether it has this one.
  if (hasEntryFromLaterTerm(frame, leader.currentTerm)) return 'unknown'
  return trueOrUnknown(
    hasQuorum(leader.members, (voter) => (findServer(frame, voter)?.lastIndex ?? 0) >= index),
  )
}

/** Whether the follower's reason for rejecting an AppendEntries still applies. */
function appendRefusalHolds(
  fact: FactOfKind<'AppendRefused'>,
  follower: ServerViewModel,
  frame: Frame,
): Verdict {
  const { why, staleMatchIndex } = fact
  const leader = findServer(frame, fact.leader)
  if (leader === undefined) return 'unknown'
  if (why.kind === 'StaleTerm') {
    // "S1's term is over" stays true after S1 steps down. It becomes false only if S1 leads in another term.
    const leadsAgain = leader.role === 'leader' && leader.currentTerm !== why.leaderTerm
    return !leadsAgain
  }
  if (leader.role !== 'leader' || leader.currentTerm !== follower.currentTerm) return false
  // The follower has lost entries that the leader's matchIndex still covers.
  if (staleMatchIndex !== undefined) {
    const isCounted = leader.peers.some(
      ({ id, matchIndex }) => id === follower.id && matchIndex >= staleMatchIndex,
    )
    return trueOrUnknown(isCounted && follower.lastIndex < staleMatchIndex)
  }
  if (why.kind === 'LogTooShort') return follower.lastIndex < why.prevLogIndex
  const { index: conflictIndex, ownTerm } = why
  return trueOrUnknown(findTermAt(follower, conflictIndex) === ownTerm)
}

/** Returns a server's state in a frame, or `undefined` if it has not been added yet. */
export const findServer = ({ servers }: Frame, id: ServerId): ServerViewModel | undefined =>
  servers.find((server) => server.id === id)

const isCurrentLeader = ({ servers }: Frame, id: ServerId): boolean => currentLeader(servers)?.id === id
const serversIn = ({ topology }: Frame, site: string): readonly ServerId[] =>
  topology.sites.find(({ name }) => name === site)?.servers ?? []
