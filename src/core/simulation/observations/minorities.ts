import type { ServerId } from '../../base/ids.ts'
import { hasQuorum } from '../../raft/model/configuration.ts'
import { currentConfiguration } from '../../raft/model/server.ts'
import { type Host, isHostRunning } from '../cluster/host.ts'
import type { Network } from '../cluster/network.ts'
import type { Settings } from '../model/settings.ts'

/** The loss rate of a link that drops every message, in parts per million. */
const TOTAL_LOSS_PPM = 1_000_000

/**
 * Returns the servers with which a server can exchange messages, including itself, if they are too few for a majority.
 * Otherwise, it returns `null`. No server can know this, because silence may only be a delay.
 */
export function findMinority(
  server: ServerId,
  { hosts, network, settings }: { hosts: readonly Host[]; network: Network; settings: Settings },
): ServerId[] | null {
  const isOpen = (from: ServerId, to: ServerId) =>
    !network.isCut(from, to) && network.effectiveSettings(from, to, settings).loss < TOTAL_LOSS_PPM
  const reached = hosts.filter(
    (host) =>
      host.id === server || (isHostRunning(host) && isOpen(host.id, server) && isOpen(server, host.id)),
  )
  const ids = reached.map(({ id }) => id)
  // A server that has missed a membership change cannot win by its outdated configuration.
  const bestInformed = reached.reduce(
    (a, b) => (b.server.log.length > a.server.log.length ? b : a),
    hosts[server - 1] as Host,
  )
  return hasQuorum(currentConfiguration(bestInformed.server), (id) => ids.includes(id)) ? null : ids
}
