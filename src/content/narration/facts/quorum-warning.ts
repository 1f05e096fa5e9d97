import {
  type ClusterSummary,
  findRunningVoterShortage,
  isClusterStuckWithoutLeader,
} from '#analysis/queries/cluster.ts'
import { type Claim, stateClaim } from './claim.ts'

/**
 * Returns a warning that too few members are running, or `null` if there are enough. It says that no leader is
 * possible only if that is certain.
 */
export function findNoQuorumWarning(cluster: ClusterSummary): Claim | null {
  const running = findRunningVoterShortage(cluster)
  if (running === null) return null
  if (cluster.servers.every(({ state }) => state === 'down')) return stateClaim('everyServerDown')
  const shortage = { ...running, serverCount: cluster.servers.length }
  return stateClaim(isClusterStuckWithoutLeader(cluster) ? 'noLeaderPossible' : 'noMajorityUp', { shortage })
}
