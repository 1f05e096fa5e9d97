// Generates clusters for the practice question "which servers can win an election?" that cannot be solved by
// a shortcut, such as picking the longest logs. Only about one random cluster in a hundred qualifies, and
// grading a class regenerates thousands of questions, so the search works on bare logs instead of
// simulating.

import { serverId, type Term, term } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import { commonPrefixLength, getLogEnd, isLogEndUpToDate } from '../logs/board.ts'
import type { PracticeCluster } from './cases.ts'

/** Each server's log, as the terms of its entries. */
type Logs = readonly (readonly Term[])[]

/** The indexes of the servers. There are always five, because three logs nearly always have a shortcut. */
const SERVERS = [0, 1, 2, 3, 4]
const LAST_LEADER_TERM = 4

/** Returns a reachable cluster of five servers whose possible winners depend on both last terms and lengths. */
export function generateClusterWithoutShortcut(random: RandomSequence): PracticeCluster {
  let logs = generateDivergedLogs(random)
  while (hasShortcut(logs)) logs = generateDivergedLogs(random)
  // Every server has since timed out and voted for itself.
  const currentTerm = term(LAST_LEADER_TERM + 1)
  return logs.map((log, server) => ({ log, currentTerm, votedFor: serverId(server + 1), up: true }))
}

/** Term 1 reaches every server. Each later leader appends entries and replicates part of its log to some servers. */
function generateDivergedLogs(random: RandomSequence): Logs {
  const committed = new Array<Term>(random.between(1, 2)).fill(term(1))
  let logs: Logs = SERVERS.map(() => committed)
  for (let leaderTerm = 2; leaderTerm <= LAST_LEADER_TERM; leaderTerm++) {
    const leader = random.pick(listWinningIndexes(logs))
    const leaderLog = (logs[leader] ?? []).concat(
      new Array<Term>(random.between(1, 3)).fill(term(leaderTerm)),
    )
    logs = logs.map((log, server) => {
      if (server === leader) return leaderLog
      const isReached = random.between(0, 1) === 0
      if (!isReached) return log
      const sentLength = random.between(1, leaderLog.length)
      const hasAllSentEntries = commonPrefixLength(leaderLog, log) >= sentLength
      return hasAllSentEntries ? log : leaderLog.slice(0, sentLength)
    })
  }
  return logs
}

/** Returns the positions of the logs that are at least as up-to-date as a majority (§5.4.1). */
function listWinningIndexes(logs: Logs): number[] {
  const ends = logs.map((log) => getLogEnd(log))
  const wins = ends.map((candidate) => {
    const voteCount = ends.filter((voter) => isLogEndUpToDate(candidate, voter)).length
    return voteCount > ends.length / 2
  })
  return SERVERS.filter((server) => wins[server])
}

/**
 * Whether the winners can be found without comparing logs as Raft does: by a threshold on the last term
 * alone or on the length alone, by picking the longest and the latest logs, or by ruling out the shortest
 * and the oldest.
 */
function hasShortcut(logs: Logs): boolean {
  const winners = listWinningIndexes(logs)
  const losers = SERVERS.filter((server) => !winners.includes(server))
  const terms = logs.map((log) => getLogEnd(log).term)
  const lengths = logs.map(({ length }) => length)
  const isLatestOrLongest = (server: number) =>
    terms[server] === Math.max(...terms) || lengths[server] === Math.max(...lengths)
  const isOldestOrShortest = (server: number) =>
    terms[server] === Math.min(...terms) || lengths[server] === Math.min(...lengths)
  // Each shortcut gives every server a score. It works if all winners score higher than all losers.
  const shortcuts: readonly ((server: number) => number)[] = [
    (server) => terms[server] ?? 0,
    (server) => lengths[server] ?? 0,
    (server) => (isLatestOrLongest(server) ? 1 : 0),
    (server) => (isOldestOrShortest(server) ? 0 : 1),
  ]
  return shortcuts.some((score) => Math.min(...winners.map(score)) > Math.max(...losers.map(score)))
}
