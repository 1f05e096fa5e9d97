// Clusters in which no rule of thumb tells who can win an election. Only about one random cluster in a hundred
// qualifies, and grading a class regenerates thousands of questions, so the search works on bare logs.

import { serverId, type Term, term } from '#core/base/ids.ts'
import type { RandomSequence } from '#core/base/random.ts'
import { commonPrefixLength, getLogEnd, isLogEndUpToDate } from '../logs/board.ts'
import type { PracticeCluster } from './cases.ts'

type Logs = readonly (readonly Term[])[]

/** Three logs nearly always have a shortcut. */
const SERVERS = [0, 1, 2, 3, 4]
const LAST_LEADER_TERM = 4

/** Returns a reachable cluster of five servers whose possible winners depend on both last terms and lengths. */
export function generateClusterWithoutShortcut(random: RandomSequence): PracticeCluster {
  let logs = generateDivergedLogs(random)
  while (hasShortcut(logs)) logs = generateDivergedLogs(random)
  // Every server has since timed out and voted for itself.
  const currentTerm = term(LAST_LEADER_TERM + 1)
  return logs.map((log, s) => ({ log, currentTerm, votedFor: serverId(s + 1), up: true }))
}

/** Term 1 reaches every server. Each later leader appends entries and replicates part of its log to some servers. */
function generateDivergedLogs(random: RandomSequence): Logs {
  const committed = new Array<Term>(random.between(1, 2)).fill(term(1))
  let logs: Logs = SERVERS.map(() => committed)
  for (let current = 2; current <= LAST_LEADER_TERM; current++) {
    const leader = random.pick(listWinningIndexes(logs))
    const leaderLog = (logs[leader] ?? []).concat(new Array<Term>(random.between(1, 3)).fill(term(current)))
    logs = logs.map((log, s) => {
      if (s === leader) return leaderLog
      const received = random.between(0, 1) === 0 ? random.between(1, leaderLog.length) : 0
      return commonPrefixLength(leaderLog, log) < received ? leaderLog.slice(0, received) : log
    })
  }
  return logs
}

/** Returns the positions of the logs that are at least as up-to-date as a majority (§5.4.1). */
function listWinningIndexes(logs: Logs): number[] {
  const ends = logs.map((log) => getLogEnd(log))
  const wins = ends.map(
    (own) => ends.filter((other) => isLogEndUpToDate(own, other)).length * 2 > ends.length,
  )
  return SERVERS.filter((s) => wins[s])
}

/**
 * Whether the winners can be found without comparing logs as Raft does: by a threshold on the last term alone or on
 * the length alone, by picking the longest and the latest logs, or by ruling out the shortest and the oldest.
 */
function hasShortcut(logs: Logs): boolean {
  const winners = listWinningIndexes(logs)
  const losers = SERVERS.filter((s) => !winners.includes(s))
  const terms = logs.map((log) => getLogEnd(log).term)
  const lengths = logs.map(({ length }) => length)
  const isExtreme = (extreme: typeof Math.max, s: number) =>
    terms[s] === extreme(...terms) || lengths[s] === extreme(...lengths)
  const rankings: readonly ((s: number) => number)[] = [
    (s) => terms[s] ?? 0,
    (s) => lengths[s] ?? 0,
    (s) => Number(isExtreme(Math.max, s)),
    (s) => Number(!isExtreme(Math.min, s)),
  ]
  return rankings.some((rank) => Math.min(...winners.map(rank)) > Math.max(...losers.map(rank)))
}
