import { serverId, term } from '#core/base/ids.ts'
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
import { electLeader, listServerIds, withServer } from './clusters.ts'

/**
 * The situations that AppendEntries questions are drawn from. Repeats make the three outcomes equally likely:
 * failure, success with the same log, and success with a changed log.
 */
export const APPEND_SITUATIONS: readonly AppendSituation[] = [
  'olderTerm',
  'missingEntry',
  'termMismatch',
  'heartbeat',
  'staleDuplicate',
  'staleDuplicate',
  'conflict',
  'conflict',
  'newEntries',
]

/** Elects a leader that sends a request. Returns `null` if the random choices do not lead to `situation`. */
export function tryAppendCase(
  random: RandomSequence,
  before: PracticeCluster,
  situation: AppendSituation,
): AppendCase | null {
  const newEntryCount = situation === 'heartbeat' ? 0 : random.between(1, 2)
  const { start, leader, electedLength } = electLeader(random, before, newEntryCount)
  const follower = random.pick(listServerIds(start, leader))
  const { log, currentTerm } = getPracticeServer(start, leader)
  const own = getPracticeServer(start, follower).log
  const common = commonPrefixLength(log, own)
  // The leader probes backward from the end of the log it was elected with, until the logs match.
  const prevLogIndex = random.between(common, electedLength)
  const entries = log.slice(prevLogIndex, prevLogIndex + random.between(1, 3))
  const end = prevLogIndex + entries.length
  const matches = prevLogIndex === common
  const isInstructive = {
    olderTerm: matches,
    missingEntry: prevLogIndex > own.length,
    termMismatch: !matches && prevLogIndex <= own.length,
    heartbeat: entries.length === 0 && matches && own.length > end,
    staleDuplicate: matches && log.length > end,
    conflict: matches && own.length > common,
    newEntries: matches && own.length === common,
  }
  if (!isInstructive[situation]) return null
  let cluster = start
  if (situation === 'staleDuplicate') cluster = withServer(start, follower, { log })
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

/** The situations that commit questions are drawn from. Figure 8 is repeated to offset the cases that commit. */
export const COMMIT_SITUATIONS: readonly CommitSituation[] = [
  'olderTerm',
  'olderTerm',
  'olderTerm',
  'minority',
  'wholeLog',
  'partOfLog',
  'withOlderEntries',
]

/** Returns the highest index that a majority has reached, given every server's matchIndex. */
function findMajorityIndex(matchIndex: readonly number[]): number {
  const configuration = createConfiguration(matchIndex.map((_, s) => serverId(s + 1)))
  return highestValueReachedByQuorum(configuration, (id) => matchIndex[id - 1] ?? 0)
}

/** Elects a leader that replicates. Returns `null` if the random choices do not lead to `situation`. */
export function tryCommitCase(
  random: RandomSequence,
  before: PracticeCluster,
  situation: CommitSituation,
): CommitCase | null {
  const { start: elected, leader, electedLength } = electLeader(random, before, random.between(1, 3))
  const { log, currentTerm } = getPracticeServer(elected, leader)
  const known = log.lastIndexOf(term(1)) + 1
  const start = withServer(elected, leader, { commitIndex: known })
  const common = start.map((server) => commonPrefixLength(log, server.log))
  // A follower has either not replied yet, or has received entries one at a time.
  const matchIndex = common.map((shared, s) => {
    if (s === leader - 1) return log.length
    return random.between(0, 3) === 0 ? 0 : random.between(shared + 1, log.length)
  })
  const follower = random.pick(listServerIds(start, leader))
  const [matched = 0, shared = 0] = [matchIndex[follower - 1], common[follower - 1]]
  const commitIndexFor = (indexes: readonly number[]) => {
    const index = findMajorityIndex(indexes)
    return log[index - 1] === currentTerm ? index : known
  }
  const commitIndex = commitIndexFor(matchIndex.with(follower - 1, matched - 1 > shared ? matched - 1 : 0))
  const [onMajority, after] = [findMajorityIndex(matchIndex), commitIndexFor(matchIndex)]
  const isInstructive = {
    olderTerm: onMajority > after,
    minority: onMajority <= commitIndex && commitIndex < log.length,
    wholeLog: after > commitIndex && after === log.length,
    partOfLog: after > commitIndex && after < log.length,
    withOlderEntries: after > commitIndex && commitIndex < electedLength,
  }
  if (matched === 0 || !isInstructive[situation]) return null
  const cluster = elected.map((server, s) =>
    matchIndex[s] === 0 ? server : { ...server, log: log.slice(0, matchIndex[s]) },
  )
  return { kind: 'commit', situation, cluster, start, leader, follower, matchIndex }
}
