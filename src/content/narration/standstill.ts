import {
  type ClusterSummary,
  findQuorumShortage,
  isLeaderRuledOut,
  type QuorumCount,
} from '../../analysis/queries/cluster.ts'
import { pluralForm, pluralize, spellOutNumber } from './sentence.ts'

/**
 * The status line for a cluster in which too few members are running; otherwise `null`. It says "No leader possible"
 * only if that is proven: a leader can outlast its majority, and a vote can outlast its voter.
 */
export function describeQuorumLoss(cluster: ClusterSummary): string | null {
  const shortage = findQuorumShortage(cluster)
  if (shortage === null) return null
  if (cluster.servers.every(({ state }) => state === 'down'))
    return 'No leader possible: every server is down.'
  const count = describeQuorumShortage(shortage, cluster.servers.length)
  return isLeaderRuledOut(cluster) ? `No leader possible: ${count}.` : `No majority: ${count}.`
}

/** `two of five servers are up, and three are needed`; `servers` includes those that are not members. */
export function describeQuorumShortage(running: QuorumCount, servers: number): string {
  const { count, needed } = running
  return `${describeQuorumCount(running, servers)} ${count < 2 ? 'is' : 'are'} up, and ${spellOutNumber(needed)} ${pluralForm(needed, 'is', 'are')} needed`
}

/** `two of five servers`, `none of three members` or `one of three new members`. */
export function describeQuorumCount({ set, count, size }: QuorumCount, servers: number): string {
  const noun = set !== 'only' ? `${set} member` : size === servers ? 'server' : 'member'
  return `${count === 0 ? 'none' : spellOutNumber(count)} of ${pluralize(size, noun)}`
}
