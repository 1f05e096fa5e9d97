// Who leads, and why nobody can.

import { listUnansweredCommands } from '#analysis/queries/clients.ts'
import {
  canServerReachQuorum,
  findRunningVoterShortage,
  listOneWayLinks,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { describeOneWayLinks } from '#content/narration/one-way-links.ts'
import { describeRunningVoterShortage } from '#content/narration/quorum.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { canElectLeader } from '#services/actions/quick-actions.ts'
import { describeLogs } from './log-differences.ts'
import { type Cluster, listCommands, nameServers, type Problem } from './problem.ts'
import { listVotersWithoutLeader } from './unsettled.ts'

/** Says in one sentence who leads, and whether with a majority. */
export function describeLeadership(frame: Frame): string {
  const leaders = runningLeaders(frame.servers)
  const [leader] = leaders
  if (leader === undefined)
    return findRunningVoterShortage(frame) === null && !canElectLeader(frame)
      ? t('There is no leader, and no server can reach a majority.')
      : t(/* id: statusNoLeader */ 'There is no leader.')
  if (leaders.length > 1 && !leaders.some((other) => canServerReachQuorum(frame, other)))
    return t('{servers} each act as leader, but cannot reach a majority.', nameServers(leaders))
  if (leaders.length > 1)
    return t(/* id: statusRivals */ '{servers} each think they are the leader.', nameServers(leaders))
  const server = formatNodeName(leader.id)
  if (canServerReachQuorum(frame, leader))
    return t(/* id: statusLeads */ '{server} leads the cluster.', { server })
  return listOneWayLinks(frame).length === 0
    ? t(/* id: statusCutOff */ '{server} leads, but it cannot reach a majority.', { server })
    : t(/* id: statusOneWay */ '{server} leads, but it cannot exchange messages with a majority.', { server })
}

/** Explains a cluster in which no leader can commit. That holds up every command. */
export function describeLackOfLeader(cluster: Cluster): Problem {
  const { frame, members, reference } = cluster
  const shortage = findRunningVoterShortage(frame)
  const oneWay = listOneWayLinks(frame).map(describeOneWayLinks)
  const logs = describeLogs(members, cluster, Math.min(frame.committed, reference.lastIndex))
  return {
    headline: describeLeadership(frame),
    findings: [
      ...(shortage === null ? oneWay : [describeRunningVoterShortage(shortage, frame.servers.length)]),
      ...describeFutileElections(cluster),
      ...logs.findings,
    ],
    commands: listCommands(listUnansweredCommands(frame.clients)),
    remedy: suggestWayToMajority(frame),
    isCutOff:
      oneWay.length > 0 ||
      runningLeaders(frame.servers).some((leader) => !canServerReachQuorum(frame, leader)),
  }
}

function suggestWayToMajority(frame: Frame): string {
  const shortage = findRunningVoterShortage(frame)
  if (shortage !== null) return suggestRestarting(shortage.needed - shortage.count, frame)
  const hasLeader = runningLeaders(frame.servers).length > 0
  if (frame.cuts.length > 0 && (hasLeader || !canElectLeader(frame))) return suggestHealing(frame)
  // A bug may do without a majority.
  if (frame.safety.hasHadUnsafeSetting) return ''
  return hasLeader
    ? t('A leader needs a majority to commit a command.')
    : t('Elections repeat until a candidate gets the votes of a majority.')
}

function suggestRestarting(count: number, { servers, cuts }: Frame): string {
  if (servers.some(({ state }) => state === 'paused'))
    return t('Resume or restart servers to restore the majority.')
  return cuts.length === 0
    ? t(
        /* id: restartForMajority */ 'Restart {count, plural, one {a server} other {# servers}} to restore the majority.',
        { count },
      )
    : t('Restart {count, plural, one {a server} other {# servers}} and heal the network.', { count })
}

/** Suggests healing the network, and restarting the servers that are down. */
export function suggestHealing({ servers }: Frame): string {
  const down = servers.filter(({ state }) => state === 'down')
  return down.length === 0
    ? t(/* id: healForMajority */ 'Heal the network so that a majority can communicate.')
    : t(/* id: healAndRestart */ 'Heal the network, and restart {servers}.', nameServers(down))
}

/** Names the voters that hear from no leader and cannot elect one, once one of them has tried. */
export function describeFutileElections({ frame }: Cluster): string[] {
  const stranded = listVotersWithoutLeader(frame).filter((server) => !canServerReachQuorum(frame, server))
  if (stranded.every(({ role }) => role === 'follower')) return []
  return [
    t(
      /* id: keepTimingOut */ '{servers} {count, plural, one {keeps} other {keep}} timing out.',
      nameServers(stranded),
    ),
  ]
}
