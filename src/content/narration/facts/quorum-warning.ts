import { type ClusterSummary, findRunningVoterShortage } from '#analysis/queries/cluster.ts'
import { isClusterStuckWithoutLeader } from '#analysis/queries/obstacles.ts'
import { type Claim, stateClaim } from './claim.ts'

/**
 * Returns the caption sentence that warns that too few voters are running to form a majority, or `null` if enough are.
 * The sentence adds that no leader is possible only if no server leads and it is certain that none can be elected.
 */
export function findNoQuorumWarning(cluster: ClusterSummary): Claim | null {
  const runningVoters = findRunningVoterShortage(cluster)
  if (runningVoters === null) return null
  if (cluster.servers.every(({ state }) => state === 'down')) return stateClaim('everyServerDown')
  const shortage = { ...runningVoters, serverCount: cluster.servers.length }
  return stateClaim(isClusterStuckWithoutLeader(cluster) ? 'noLeaderPossible' : 'noMajorityUp', { shortage })
}
