// Draws the practice questions about replication: "what does the follower do with this AppendEntries?" and "what is the
// leader's commitIndex after this reply?". Each `try` function is given a random cluster and a situation to exercise.
// It returns `null` if the cluster does not fit, and the caller tries again.
//
// The returned case has two states of the cluster. `start` is just after the election, where its replay begins.
// `cluster` is just before the message arrives, which is what the question shows.
//
// A log is given as the terms of its entries. Lists by server, such as `matchIndex`, have S1 at position 0.

import { type ServerId, serverId, term } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import { createConfiguration, highestValueReachedByQuorum } from '#core/raft/model/configuration.ts'
import { commonPrefixLength } from '../logs/board.ts'
import {
  type AppendCase,
  type AppendSituation,
  type CommitCase,
  type CommitSituation,
  getPracticeServer,
  type PracticeCluster,
} from './cases.ts'
import { type ElectedCluster, electLeader, listServerIds, withServer } from './clusters.ts'

/**
 * The situations that AppendEntries questions are drawn from. Repeats make the three outcomes equally likely:
 * failure, success with the same log, and success with a changed log.
 */
export const APPEND_SITUATIONS: readonly AppendSituation[] = [
  // Failure.
  'olderTerm',
  'missingEntry',
  'termMismatch',
  // Success with the same log.
  'heartbeat',
  'staleDuplicate',
  'staleDuplicate',
  // Success with a changed log.
  'conflict',
  'conflict',
  'newEntries',
]

/** Elects a leader that sends a request. Returns `null` if the random choices do not lead to `situation`. */
export function tryAppendCase(
  random: RandomSequence,
  leaderless: PracticeCluster,
  situation: AppendSituation,
): AppendCase | null {
  const newEntryCount = situation === 'heartbeat' ? 0 : random.between(1, 2)
  const { start, leader, lengthAtElection } = electLeader(random, leaderless, newEntryCount)
  const follower = random.pick(listServerIds(start, leader))
  const { log, currentTerm } = getPracticeServer(start, leader)
  const followerLog = getPracticeServer(start, follower).log
  const matchingLength = commonPrefixLength(log, followerLog)
  // The leader probes backward from the end of the log it was elected with, until the logs match.
  const prevLogIndex = random.between(matchingLength, lengthAtElection)
  const entries = log.slice(prevLogIndex, prevLogIndex + random.between(1, 3))
  const lastSentIndex = prevLogIndex + entries.length
  const isConsistent = prevLogIndex === matchingLength
  const isInstructive = {
    // The logs match, so the term is the only reason to reject.
    olderTerm: isConsistent,
    missingEntry: prevLogIndex > followerLog.length,
    termMismatch: !isConsistent && prevLogIndex <= followerLog.length,
    // In these two, the follower has entries beyond those of the request, and must not erase them.
    heartbeat: entries.length === 0 && isConsistent && followerLog.length > lastSentIndex,
    staleDuplicate: isConsistent && log.length > lastSentIndex,
    // After prevLogIndex, the follower either has entries that differ from the leader's, or has none.
    conflict: isConsistent && followerLog.length > matchingLength,
    newEntries: isConsistent && followerLog.length === matchingLength,
  }
  if (!isInstructive[situation]) return null
  let cluster = start
  // A stale duplicate arrives after the follower has received the whole log.
  if (situation === 'staleDuplicate') cluster = withServer(start, follower, { log })
  // The request is from an older term if the follower has meanwhile started an election.
  if (situation === 'olderTerm')
    cluster = withServer(start, follower, { currentTerm: term(currentTerm + 1), votedFor: follower })
  return {
    kind: 'append',
    situation,
    cluster,
    start,
    leader,
    follower,
    prevLogIndex,
    entryCount: entries.length,
  }
}

/**
 * The situations that commit questions are drawn from. `olderTerm`, the situation of Figure 8, is repeated
 * to balance the situations in which the leader commits.
 */
export const COMMIT_SITUATIONS: readonly CommitSituation[] = [
  'olderTerm',
  'olderTerm',
  'olderTerm',
  'minority',
  'wholeLog',
  'partOfLog',
  'withOlderEntries',
]

/**
 * Elects a leader that replicates, and picks the follower whose reply it has to handle. Returns `null` if
 * the random choices do not lead to `situation`.
 */
export function tryCommitCase(
  random: RandomSequence,
  leaderless: PracticeCluster,
  situation: CommitSituation,
): CommitCase | null {
  const election = electLeader(random, leaderless, random.between(1, 3))
  const { start: elected, leader } = election
  const matchIndex = drawMatchIndexes(random, election)
  const follower = random.pick(listServerIds(elected, leader))
  const hasReplied = matchIndex[follower - 1] !== 0
  if (!hasReplied || !classifyReply(election, matchIndex, follower)[situation]) return null
  const start = withServer(elected, leader, { commitIndex: findInitialCommitIndex(election) })
  const cluster = replicateUpTo(election, matchIndex)
  return { kind: 'commit', situation, cluster, start, leader, follower, matchIndex }
}

/**
 * Returns each server's matchIndex after the reply, in ID order. One follower in four has not replied yet,
 * and so has 0. The others have received at least one entry.
 */
function drawMatchIndexes(random: RandomSequence, election: ElectedCluster): number[] {
  const lastIndex = getLeader(election).log.length
  return election.start.map((_, s) => {
    const id = serverId(s + 1)
    if (id === election.leader) return lastIndex
    const hasReplied = random.between(0, 3) !== 0
    return hasReplied ? random.between(findFirstMissingIndex(election, id), lastIndex) : 0
  })
}

/** Returns which situations `follower`'s reply is an example of. `matchIndex` already includes that reply. */
function classifyReply(
  election: ElectedCluster,
  matchIndex: readonly number[],
  follower: ServerId,
): Record<CommitSituation, boolean> {
  const lastIndex = getLeader(election).log.length
  const majorityIndex = findMajorityIndex(matchIndex)
  const oldCommitIndex = findCommitIndex(election, undoLastReply(election, matchIndex, follower))
  const newCommitIndex = findCommitIndex(election, matchIndex)
  const commitsEntries = newCommitIndex > oldCommitIndex
  return {
    // A majority stores an uncommitted entry, but it is from an older term, so counting cannot commit it (§5.4.2).
    olderTerm: majorityIndex > newCommitIndex,
    // Entries are waiting to be committed, but none of them has reached a majority.
    minority: majorityIndex <= oldCommitIndex && oldCommitIndex < lastIndex,
    wholeLog: commitsEntries && newCommitIndex === lastIndex,
    partOfLog: commitsEntries && newCommitIndex < lastIndex,
    // The commit includes entries that the leader already had when it was elected.
    withOlderEntries: commitsEntries && oldCommitIndex < election.lengthAtElection,
  }
}

/**
 * Returns `matchIndex` as it was before the follower's latest reply. Entries are sent one at a time, so a
 * reply adds 1, except that the first success makes matchIndex jump from 0.
 */
function undoLastReply(
  election: ElectedCluster,
  matchIndex: readonly number[],
  follower: ServerId,
): number[] {
  const acknowledgedIndex = matchIndex[follower - 1] ?? 0
  const isFirstSuccess = acknowledgedIndex === findFirstMissingIndex(election, follower)
  return matchIndex.with(follower - 1, isFirstSuccess ? 0 : acknowledgedIndex - 1)
}

/**
 * Returns the leader's commitIndex, given every server's matchIndex. It commits by counting replicas only if
 * the entry is from its own term (§5.4.2).
 */
function findCommitIndex(election: ElectedCluster, matchIndex: readonly number[]): number {
  const { log, currentTerm } = getLeader(election)
  const majorityIndex = findMajorityIndex(matchIndex)
  return log[majorityIndex - 1] === currentTerm ? majorityIndex : findInitialCommitIndex(election)
}

/** Returns the highest index that a majority has reached, given every server's matchIndex. */
function findMajorityIndex(matchIndex: readonly number[]): number {
  const configuration = createConfiguration(matchIndex.map((_, s) => serverId(s + 1)))
  return highestValueReachedByQuorum(configuration, (id) => matchIndex[id - 1] ?? 0)
}

/**
 * Returns the new leader's commitIndex. It knows only that the entries from term 1 are committed, which
 * `generateCluster` gives to every server.
 */
const findInitialCommitIndex = (election: ElectedCluster): number =>
  getLeader(election).log.filter((entryTerm) => entryTerm === 1).length

/** Returns the index of the leader's first entry that `follower` lacks before any replication. */
const findFirstMissingIndex = (election: ElectedCluster, follower: ServerId): number =>
  commonPrefixLength(getLeader(election).log, getPracticeServer(election.start, follower).log) + 1

/** Gives each server that has replied the leader's log up to its matchIndex. */
function replicateUpTo(election: ElectedCluster, matchIndex: readonly number[]): PracticeCluster {
  const { log } = getLeader(election)
  return election.start.map((server, s) =>
    matchIndex[s] === 0 ? server : { ...server, log: log.slice(0, matchIndex[s]) },
  )
}

const getLeader = ({ start, leader }: ElectedCluster) => getPracticeServer(start, leader)
