import type { ServerId } from '#core/base/ids.ts'
import { isUnsafe } from '#core/check/testing/unsafe-settings.ts'
import { lastTerm } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import { getStoredLog, type Host } from '#core/simulation/cluster/host.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import {
  type Evidence,
  hostIn,
  isCurrentLeader,
  isMajority,
  isRunning,
  isUpToDate,
  type Oracles,
  peerOf,
  range,
  serverIn,
  votersOf,
} from '../evidence.ts'
import { creditedIndex } from './replication.ts'

/** Oracles for advancing commitIndex and applying entries. */
export const COMMIT_ORACLES = {
  committed: (e) =>
    e.was.role === 'leader' || e.is.role === 'leader'
      ? listCommitSteps(e).map((entries) => ({ entries }))
      : false,
  isCommitted: (e) =>
    [
      ...listCommitSteps(e)
        .filter(({ first, last }) => first === last)
        .map(({ last }) => last),
      heldIndex(e),
    ].map((index) => (index <= e.is.commitIndex || e.isCommitted(index)) && { index }),
  areCommitted: (e) => listCommitSteps(e).filter(({ first, last }) => first < last),
  learnedCommit(e) {
    const leader = e.got('AppendEntries')?.from
    return (
      leader &&
      e.agreeUpTo(
        e.is,
        serverIn(e.now, leader),
        Math.min(e.is.commitIndex, serverIn(e.now, leader).log.length),
      ) &&
      e.is.commitIndex <= e.event.committedBefore &&
      e.is.commitIndex > e.was.commitIndex && { leader, first: e.was.commitIndex + 1, last: e.is.commitIndex }
    )
  },
  followedLeaderCommit(e) {
    const request = e.got('AppendEntries')
    const last = e.is.commitIndex
    return (
      request && last > e.was.commitIndex && last <= request.leaderCommit && { leader: request.from, last }
    )
  },
  advancedCommitIndex: (e) => listSteps(e, e.was.commitIndex, e.is.commitIndex).map(({ last }) => ({ last })),
  copiedLeaderCommit(e) {
    const [request, reply] = [e.got('AppendEntries'), e.made('AppendEntriesReply')[0]]
    const isUnverified = reply && (!reply.success || reply.lastNewEntryIndex < e.is.commitIndex)
    return (
      request &&
      isUnverified &&
      e.is.commitIndex > e.was.commitIndex && { leader: request.from, last: e.is.commitIndex }
    )
  },
  applied(e) {
    const hasReloaded = e.input?.kind === 'Restarted' || e.is.snapshot !== e.was.snapshot
    const from = hasReloaded ? (e.is.snapshot?.lastIncludedIndex ?? 0) : e.was.lastApplied
    return listSteps(e, from, e.is.lastApplied).map((entries) => ({ entries }))
  },
  replicas: (e) => listCommitReplicas(e).filter(({ faultyServers }) => faultyServers.length === 0),
  replicasOfOwnEntry: (e) =>
    listCommitReplicas(e).filter(
      ({ index, faultyServers }) => !isOld(e, index) && faultyServers.length === 0,
    ),
  countedLostReplica: (e) =>
    !e.followsUnsafeEdit && listCommitReplicas(e).filter(({ faultyServers }) => faultyServers.length > 0),
  countedMissingReplica: (e) => listCommitReplicas(e).filter(({ faultyServers }) => faultyServers.length > 0),
  committedOlderEntries(e) {
    const older = range(e.was.commitIndex + 1, e.is.commitIndex).filter(
      (index) => isOld(e, index) && !e.wasCommitted(index),
    )
    return older.length > 0 && { entries: { first: Math.min(...older), last: Math.max(...older) } }
  },
  learnedEarlierCommit(e) {
    const last = listRecommitted(e).at(-1)
    return (
      last !== undefined &&
      range(e.was.commitIndex + 1, last).every((index) => e.wasCommitted(index)) && {
        entries: { first: e.was.commitIndex + 1, last },
      }
    )
  },
  noOpCommitsOlderEntries: (e) => e.was.log.length > 0 && !e.wasCommitted(e.was.log.length),
  noOpRevealsCommits: (e) => e.was.log.length === 0 || e.wasCommitted(e.was.log.length),
  // The event may have changed the voters just before the commit.
  committedOnMinority: (e) =>
    !isAcknowledgedByMajority(e, e.is.commitIndex) ||
    (e.is.commitIndex > e.was.log.length &&
      !isMajority(e.is, (id) => acknowledgedBy(e, id) >= e.is.commitIndex)),
  committedOldTerm: (e) => isOld(e, e.is.commitIndex),
  neverLost: (e) =>
    !e.event.settingsSoFar.some(isUnsafe) &&
    !e.now.hosts.some(
      ({ hasLostLogTail, wasConfigurationForced }) => hasLostLogTail || wasConfigurationForced,
    ) &&
    e.now.hosts.every(({ unsafeEditCount }) => unsafeEditCount === 0) &&
    !isOld(e, e.is.commitIndex) &&
    listCommitSteps(e).some(({ last }) =>
      [e.was, e.is].some((leader) => isMajority(leader, (id) => stores(e, hostIn(e.event.after, id), last))),
    ) &&
    e.now.hosts.every(({ diskFailureCount, writing }) => diskFailureCount === 0 && writing.cache === null),
  guaranteeExcludesForcing: (e) =>
    e.now.hosts.some(
      ({ server: { log, snapshot } }) =>
        snapshot !== null ||
        log.buffer.some(({ command, request }) => command.kind === 'Configuration' && request === null),
    ),
  guaranteeAssumesFsync: ({ now }) =>
    now.settings.replyBeforeFsync || now.hosts.some(({ writing }) => writing.cache !== null),
  guaranteeExcludesUnsafeSettings: (e) => e.event.settingsSoFar.some(isUnsafe),
  guaranteeAssumesDisks: ({ now }) =>
    now.hosts.some(({ diskFailureCount, hasLostLogTail }) => diskFailureCount > 0 || hasLostLogTail),
} satisfies Oracles

/** Oracles for an entry from an earlier term, which a leader must not commit by counting replicas (Figure 8). */
export const OLD_ENTRY_ORACLES = {
  entryIsFromEarlierTerm: (e) =>
    isOld(e, heldIndex(e)) &&
    e.current.commitIndex < heldIndex(e) && {
      entryTerm: e.termIn(e.is, heldIndex(e)),
      term: e.is.currentTerm,
    },
  oldEntryIsUncommitted: (e) => !isHeldEntryCommitted(e) && { index: heldIndex(e) },
  couldNotTellCommit: (e) =>
    e.wasCommitted(heldIndex(e)) && e.is.commitIndex < heldIndex(e) && { index: heldIndex(e) },
  doesNotKnowCommit: (e) =>
    e.wasCommitted(heldIndex(e)) && e.current.commitIndex < heldIndex(e) && { index: heldIndex(e) },
  majorityHasOldEntry: (e) =>
    isOnMajority(e, e.now) && heldIndex(e) > e.event.committedTerms.length && { index: heldIndex(e) },
  majorityHadOldEntry: (e) => isOnMajority(e, e.event.after) && currentConfiguration(e.is).next === null,
  majoritiesHadOldEntry: (e) => isOnMajority(e, e.event.after) && currentConfiguration(e.is).next !== null,
  minorityHadOldEntry: (e) => !isAcknowledgedByMajority(e, heldIndex(e)),
  oldEntryWasCounted: (e) => heldIndex(e) > e.is.commitIndex,
  heldEntryOfOtherTerm(e) {
    const [index, term] = [heldIndex(e), e.is.currentTerm]
    const entryTerm = e.termIn(e.is, index)
    return index > e.is.commitIndex && entryTerm !== term && { index, entryTerm, term }
  },
  oldEntryWasAcknowledged: (e) =>
    listReplicas(e, heldIndex(e)).some(({ faultyServers }) => faultyServers.length > 0),
} satisfies Oracles

/** Oracles for how far the entry that a leader has just appended has come. */
export const NEW_ENTRY_ORACLES = {
  entryIsUncommitted: (e) => !isNewEntryCommitted(e),
  isCopyingCommand(e) {
    const command = e.got('ClientRequest')?.command
    const isReplicating = isCurrentLeader(e.now, e.id) && e.current.peers.length > 0
    return isReplicating && e.current.commitIndex < newIndex(e) && command && { command }
  },
  entryNeedsMajority: (e) =>
    e.current.commitIndex < newIndex(e) &&
    e.current.currentTerm === e.is.currentTerm &&
    currentConfiguration(e.current).next === null &&
    !e.now.settings.countMinority,
  entryIsOnMajority: (e) => isMajority(e.current, (id) => stores(e, hostIn(e.now, id), newIndex(e))),
  entryCanBeLost: (e) =>
    !isNewEntryCommitted(e) &&
    e.now.hosts.some(
      ({ server: rival }) =>
        !e.agree(rival, e.is, newIndex(e)) &&
        isMajority(rival, (id) => isUpToDate(lastTerm(rival.log), rival.log.length, serverIn(e.now, id).log)),
    ),
  entryAwaitsDisk: (e) => !stores(e, e.hostNow, newIndex(e)) && e.hostNow.writing.stall === null,
  entryAwaitsStalledDisk: (e) => !stores(e, e.hostNow, newIndex(e)) && e.hostNow.writing.stall !== null,
  leaderLacksMajority: ({ now, id, current }) =>
    !isMajority(
      current,
      (peer) => isRunning(hostIn(now, peer)) && !now.network.isCut(id, peer) && !now.network.isCut(peer, id),
    ),
  leaderWasSuperseded: (e) =>
    !isCurrentLeader(e.now, e.id) ||
    e.now.hosts.some(({ server }) => lastTerm(server.log) > e.is.currentTerm),
} satisfies Oracles

/**
 * Lists the ranges by which an index moved in the event. That is a single range unless the server appended a
 * configuration, which a lone server commits at once.
 */
function listSteps({ was, is }: Evidence, from: number, to: number) {
  const stops =
    is.configurations.at(-1) === was.configurations.at(-1) ||
    (is.role === 'follower' && was.role === 'follower')
      ? [from, to]
      : range(from, to)
  return stops.flatMap((start) =>
    stops.filter((last) => last > start).map((last) => ({ first: start + 1, last })),
  )
}

/** Lists the indexes that the server's commitIndex passed and at which the same term had been committed before. */
const listRecommitted = (e: Evidence) =>
  range(e.was.commitIndex + 1, e.is.commitIndex).filter((index) => e.wasTermCommitted(index))
const listCommitSteps = (e: Evidence) =>
  listSteps(e, listRecommitted(e).at(-1) ?? e.was.commitIndex, e.is.commitIndex)
const isOld = (e: Evidence, index: number) => e.termIn(e.is, index) < e.is.currentTerm
const stores = (e: Evidence, host: Host, index: number) => e.agree({ log: getStoredLog(host) }, e.is, index)

/** Returns the last index that a server has acknowledged to the leader, or that the leader has on its own disk. */
function acknowledgedBy(e: Evidence, id: ServerId): number {
  if (id === e.id) return e.is.durableIndex
  const reply = e.got('AppendEntriesReply')
  // A follower that this event removes is no longer among the peers.
  const last = reply?.from === id ? creditedIndex(e) : 0
  return peerOf(e.is, id)?.matchIndex ?? Math.max(last, peerOf(e.was, id)?.matchIndex ?? 0)
}

const isAcknowledgedByMajority = (e: Evidence, index: number) =>
  isMajority(e.was, (id) => acknowledgedBy(e, id) >= index)

/** Lists who has acknowledged an entry, and who has lost it since, by each configuration used in the event. */
function listReplicas(e: Evidence, index: number) {
  const added = e.is.configurations.filter((own) => !e.was.configurations.includes(own))
  return [currentConfiguration(e.was), ...added.map(({ configuration }) => configuration)].map(
    (configuration) => {
      const servers = votersOf(configuration).filter((id) => acknowledgedBy(e, id) >= index)
      const faultyServers = servers.filter((id) => !e.agree(serverIn(e.event.after, id), e.is, index))
      return { servers, count: servers.length, index, faultyServers }
    },
  )
}

const listCommitReplicas = (e: Evidence) => listCommitSteps(e).flatMap(({ last }) => listReplicas(e, last))

/** Returns the last index that as many servers have acknowledged as the leader takes for a quorum. */
function heldIndex(e: Evidence): number {
  const { voters, next } = currentConfiguration(e.is)
  const hasQuorum = (set: readonly ServerId[], index: number) =>
    set.filter((id) => acknowledgedBy(e, id) >= index).length >=
    Math.max(1, Math.floor(set.length / 2) + (e.settings.countMinority ? 0 : 1))
  return (
    range(1, e.is.log.length).findLast(
      (index) => hasQuorum(voters, index) && hasQuorum(next ?? voters, index),
    ) ?? 0
  )
}

const isHeldEntryCommitted = (e: Evidence) => e.isCommitted(heldIndex(e))

const isOnMajority = (e: Evidence, state: WorldState) =>
  isMajority(e.is, (id) => e.agree(serverIn(state, id), e.is, heldIndex(e)))

const newIndex = (e: Evidence) => e.was.log.length + 1
function isNewEntryCommitted(e: Evidence) {
  return e.isCommitted(newIndex(e))
}
