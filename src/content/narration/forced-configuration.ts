import {
  type ClusterSummary,
  canSendMessage,
  clusterConfiguration,
  findRunningVoterShortage,
  isClusterStuckWithoutLeader,
} from '../../analysis/queries/cluster.ts'
import { formatNodeName, type ServerId } from '../../core/base/ids.ts'
import { formatList } from '../../core/i18n/join.ts'
import { createConfiguration, hasQuorum, listVoters } from '../../core/raft/model/configuration.ts'
import { formatClientCommand } from '../../core/raft/model/format-command.ts'
import type { MissingCommittedEntries } from '../../core/simulation/facts.ts'
import { formatEntryRange, formatNodeList, pluralForm } from './sentence.ts'

/** Names an acknowledged write, as in `put x 2 (entry 3)`. One that was compacted is named by its key. */
export const describeLostWrite = ({
  index,
  key,
  command,
}: MissingCommittedEntries['writes'][number]): string =>
  `${command === null ? `a write to ${key}` : formatClientCommand(command)} (entry ${index})`

/** Returns a noun phrase such as `committed entries 3–4`, followed by the acknowledged writes among them. */
export function describeMissingEntries({ first, last, writes }: MissingCommittedEntries): string {
  const entries = `committed ${formatEntryRange(first, last)}`
  if (writes.length === 0) return entries
  const named = formatList(writes.map(describeLostWrite))
  return `${entries}; ${named} ${pluralForm(writes.length, 'was', 'were')} already acknowledged to a client`
}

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
      `${formatNodeList(removed)} will not be told, and still ${pluralForm(removed.length, 'forms', 'form')} a majority of the old configuration. That majority can have a leader of its own whenever it is running, which is called split brain.`,
    )
  if (findRunningVoterShortage(cluster) === null && !isClusterStuckWithoutLeader(cluster))
    risks.push('A majority of the voters is still running, so the cluster may not need this.')
  const isReachable = (id: ServerId) =>
    canSendMessage(cluster, source, id) && canSendMessage(cluster, id, source)
  if (!hasQuorum(createConfiguration(survivors), isReachable))
    risks.push(
      `${formatNodeName(source)} cannot reach a majority of the survivors, so it cannot be elected until the network is repaired.`,
    )
  return risks
}
