import type { Micros } from '#core/base/ids.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { ClusterSummary } from './cluster.ts'

/**
 * Whether a write is waiting with no reply in sight. No message about it is on the way, and its server has crashed,
 * does not lead, or has been silent for the client timeout. The write may still be committed.
 * @param cluster The cluster, and the time of its latest event.
 */
export function isWriteStranded(
  { state, server, serial, command, once, sentAt }: ClientOperation,
  { servers, inFlightMessages, settings, at }: ClusterSummary & { readonly at: Micros },
): boolean {
  if (state !== 'waiting' || command.kind === 'Get') return false
  const target = servers[server - 1]
  const canAnswer = target?.state === 'paused' || (target?.state === 'up' && target.role === 'leader')
  // Any other write is sent again at that point.
  const isOverdue = once === true && at - sentAt >= settings.clientTimeout
  const isAboutIt = ({ message }: InFlightMessage) =>
    (message.kind === 'ClientRequest' || message.kind === 'ClientReply') && message.serial === serial
  return (!canAnswer || isOverdue) && !inFlightMessages.some(isAboutIt)
}
