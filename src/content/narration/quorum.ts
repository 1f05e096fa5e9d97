import {
  type ClusterSummary,
  findRunningVoterShortage,
  isClusterStuckWithoutLeader,
  type QuorumCount,
} from '#analysis/queries/cluster.ts'
import { t } from '#core/i18n/translate.ts'

/**
 * Returns a warning that too few members are running, or `null` if there are enough. It starts with "No
 * leader possible" if that is certain, and otherwise with "No majority".
 */
export function formatNoQuorumWarning(cluster: ClusterSummary): string | null {
  const shortage = findRunningVoterShortage(cluster)
  if (shortage === null) return null
  if (cluster.servers.every(({ state }) => state === 'down'))
    return t(/* id: everyServerDown */ 'No leader possible: every server is down.')
  const reason = describeRunningVoterShortage(shortage, cluster.servers.length)
  return isClusterStuckWithoutLeader(cluster)
    ? t(/* id: noLeaderPossible */ 'No leader possible: {reason}', { reason })
    : t(/* id: noMajorityUp */ 'No majority: {reason}', { reason })
}

/**
 * Returns a sentence such as `2 of 5 servers are up; a quorum requires 3.` `servers` is the total number
 * of servers, including non-members.
 */
export function describeRunningVoterShortage(running: QuorumCount, servers: number): string {
  const { count, needed } = running
  return t(
    /* id: tooFewUp */ '{members} {count, plural, one {is} other {are}} up; a quorum requires {needed}.',
    {
      members: describeQuorumCount(running, servers),
      count,
      needed,
    },
  )
}

/**
 * Returns a phrase such as `2 of 5 servers` or `1 of 3 new members`. `servers` is the total number
 * of servers, including non-members.
 */
export function describeQuorumCount({ set, count, size, hasLearners }: QuorumCount, servers: number): string {
  const values = { set, count, size }
  if (hasLearners)
    return t(
      /* id: countOfVoters */ '{count} of {size} {set, select, old {old } new {new } other {}}{size, plural, one {voter} other {voters}}',
      values,
    )
  return set === 'only' && size === servers
    ? t(/* id: countOfServers */ '{count} of {size, plural, one {# server} other {# servers}}', values)
    : t(
        /* id: countOfMembers */ '{count} of {size} {set, select, old {old } new {new } other {}}{size, plural, one {member} other {members}}',
        values,
      )
}
