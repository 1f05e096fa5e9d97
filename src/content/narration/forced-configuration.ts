// Text about forcing a configuration, the last resort of an operator whose cluster has lost its majority. The operator
// declares some surviving servers to be the whole cluster, without the consent of the old majority. That can lose
// acknowledged writes and cause split brain, so the user is warned before confirming.

import {
  type ClusterSummary,
  canSendMessage,
  clusterConfiguration,
  findRunningVoterShortage,
} from '#analysis/queries/cluster.ts'
import { isClusterStuckWithoutLeader } from '#analysis/queries/obstacles.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { createConfiguration, hasQuorum, listVoters } from '#core/raft/model/configuration.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { MissingCommittedEntries } from '#core/simulation/model/facts.ts'
import { formatNodeList } from './node-list.ts'

/** Names a lost write, as in `x←2 (entry 3)`. If the entry has been compacted, only its key can be named. */
export const describeLostWrite = ({
  index,
  key,
  command,
}: MissingCommittedEntries['writes'][number]): string =>
  command === null
    ? t('a write to {key} (entry {index})', { key, index })
    : t('{command} (entry {index})', { command: formatCommandAsInLog(command), index })

/** Returns warnings about forcing a configuration of `survivors` that continues from the log of `source`. */
export function describeForcedConfigurationRisks(
  cluster: ClusterSummary,
  survivors: readonly ServerId[],
  source: ServerId,
): string[] {
  const risks: string[] = []

  const oldConfiguration = clusterConfiguration(cluster.servers)
  const removed = listVoters(oldConfiguration).filter((id) => !survivors.includes(id))
  const canRemovedElectLeader = hasQuorum(oldConfiguration, (id) => removed.includes(id))
  if (canRemovedElectLeader)
    risks.push(
      t(
        '{servers} will not be notified and still {count, plural, one {forms} other {form}} a majority of the old configuration. Whenever that majority is running, it can have a leader of its own, causing split brain.',
        { servers: formatNodeList(removed), count: removed.length },
      ),
    )

  const isMajorityRunning = findRunningVoterShortage(cluster) === null
  if (isMajorityRunning && !isClusterStuckWithoutLeader(cluster))
    risks.push(t('A majority of the voters is still running, so you may not need to force a configuration.'))

  const isConnectedToSource = (id: ServerId) =>
    canSendMessage(cluster, source, id) && canSendMessage(cluster, id, source)
  if (!hasQuorum(createConfiguration(survivors), isConnectedToSource))
    risks.push(
      t(
        '{server} cannot exchange messages with a majority of the surviving servers, so it cannot be elected until the network is repaired.',
        { server: formatNodeName(source) },
      ),
    )
  return risks
}
