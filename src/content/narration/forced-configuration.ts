import {
  type ClusterSummary,
  canSendMessage,
  clusterConfiguration,
  findRunningVoterShortage,
  isClusterStuckWithoutLeader,
} from '#analysis/queries/cluster.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { createConfiguration, hasQuorum, listVoters } from '#core/raft/model/configuration.ts'
import { formatCommandAsInLog } from '#core/raft/model/format-command.ts'
import type { MissingCommittedEntries } from '#core/simulation/model/facts.ts'
import { formatNodeList } from './sentence.ts'

/** Names an acknowledged write, as in `x←2 (entry 3)`. One that was compacted is named by its key. */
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
  const old = clusterConfiguration(cluster.servers)
  const removed = listVoters(old).filter((id) => !survivors.includes(id))
  if (hasQuorum(old, (id) => removed.includes(id)))
    risks.push(
      t(
        '{servers} will not be notified and still {count, plural, one {forms} other {form}} a majority of the old configuration. Whenever that majority is running, it can have a leader of its own, causing split brain.',
        { servers: formatNodeList(removed), count: removed.length },
      ),
    )
  if (findRunningVoterShortage(cluster) === null && !isClusterStuckWithoutLeader(cluster))
    risks.push(t('A majority of the voters is still running, so you may not need to force a configuration.'))
  const isReachable = (id: ServerId) =>
    canSendMessage(cluster, source, id) && canSendMessage(cluster, id, source)
  if (!hasQuorum(createConfiguration(survivors), isReachable))
    risks.push(
      t(
        '{server} cannot exchange messages with a majority of the surviving servers, so it cannot be elected until the network is repaired.',
        { server: formatNodeName(source) },
      ),
    )
  return risks
}
