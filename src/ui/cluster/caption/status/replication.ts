// What stays unsettled although a leader has a quorum.

import {
  areConnected,
  canServerReachQuorum,
  compareLogRecency,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { formatNodeName } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { WORKLOAD_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { describeFutileElections, describeLeadership, suggestHealing } from './leadership.ts'
import { describeLogs } from './log-differences.ts'
import { type Cluster, listCommands, nameEntrySet, nameServers, type Problem } from './problem.ts'
import { type EntrySet, listEntriesToName, listExtraEntries, listMissingEntries } from './unsettled.ts'

/** Lists the problems of a cluster whose `reference` is its leader, most important first. */
export function listProblemsUnderLeader(cluster: Cluster): Problem[] {
  const { frame, members, reference: leader } = cluster
  const connected = members.filter(({ id }) => areConnected(frame, leader.id, id))
  const cutOff = members.filter((server) => server.state === 'up' && !connected.includes(server))
  return [
    // Under load, some entry is always on its way.
    ...(frame.settings.clientRate > 0
      ? [describeWorkload(cluster)]
      : listReplicationProblems(connected, cluster)),
    ...describeCutOffServers(cutOff, cluster),
    ...describeStoppedServers('down', cluster),
    ...describeStoppedServers('paused', cluster),
  ]
}

const describeWorkload = ({ reference, isSound }: Cluster): Problem => ({
  headline: t(/* id: statusWorkload */ '{leader} leads, and {client} keeps sending commands.', {
    leader: formatNodeName(reference.id),
    client: formatNodeName(WORKLOAD_CLIENT_ID),
  }),
  remedy: isSound ? t('Each write is appended, copied to a majority, and only then committed.') : '',
})

/** Lists what is unsettled among the leader and the followers that it reaches. */
function listReplicationProblems(connected: readonly ServerViewModel[], cluster: Cluster): Problem[] {
  const { frame, reference: leader, isSound } = cluster
  const isReplicating =
    listMissingEntries(connected, leader).length > 0 ||
    (leader.lastTerm === leader.currentTerm && leader.commitIndex < leader.lastIndex)
  if (isSound && !isReplicating)
    return [
      ...listExtraEntries(connected, leader).map((strays) => describeStrayEntries(strays, cluster)),
      ...describeEntriesOfEarlierTerm(cluster),
    ]
  const headline = describeLeadership(frame)
  const { findings, commands } = describeLogs(connected, cluster, frame.committed)
  // Who has which entry changes too fast to be read.
  if (isSound) return [{ headline, commands, remedy: t('It is still copying entries to its followers.') }]
  return findings.length === 0 ? [] : [{ headline, findings, remedy: '' }]
}

/** A follower deletes an entry only when it conflicts with one of the leader's (§5.3), and this leader has none there. */
function describeStrayEntries(strays: EntrySet, { frame, reference: { id } }: Cluster): Problem {
  const values = { ...nameEntrySet(strays, frame), leader: formatNodeName(id) }
  return {
    headline:
      values.count === 0
        ? t('{leader} leads, but old entries are still on {servers}.', values)
        : t(
            /* id: statusStray */ '{leader} leads, but {commands} {count, plural, one {is} other {are}} still on {servers}.',
            values,
          ),
    findings: [t('A follower deletes only entries that conflict.')],
    commands: listCommands(strays.entries),
    remedy: t(
      /* id: nextCommandReplaces */ 'The next command will replace {count, plural, one {it} other {them}}.',
      values,
    ),
  }
}

/** A leader commits an entry from an earlier term only along with one of its own (§5.4.2). */
function describeEntriesOfEarlierTerm({ frame, reference: leader }: Cluster): Problem[] {
  const uncommitted = listEntriesToName(leader, frame.committed, leader.lastIndex)
  const entries = uncommitted ?? listEntriesToName(leader, leader.commitIndex, leader.lastIndex)
  if (entries === null) return []
  const values = { ...nameEntrySet({ servers: [], entries }, frame), leader: formatNodeName(leader.id) }
  const findings = [t('It needs an entry from its own term first.')]
  if (uncommitted === null) {
    const headline = t(
      '{leader} leads, but does not know that {count, plural, =0 {its last entry is} one {{commands} is} other {{commands} are}} committed.',
      values,
    )
    return [{ headline, findings, remedy: t('It will find out with the next command.') }]
  }
  const headline = t(
    /* id: statusOldEntries */ '{leader} leads, but cannot commit {count, plural, =0 {its older entries} other {{commands}}} yet.',
    values,
  )
  const remedy = t(
    /* id: nextCommandCommits */ 'The next command will commit {count, plural, one {{commands}} other {them}} too.',
    values,
  )
  return [{ headline, findings, commands: listCommands(entries), remedy }]
}

function describeCutOffServers(servers: readonly ServerViewModel[], cluster: Cluster): Problem[] {
  const { frame, reference: leader } = cluster
  if (servers.length === 0) return []
  const values = { ...nameServers(servers), leader: formatNodeName(leader.id) }
  const hasRival = servers.some((server) => server.role === 'leader' && !canServerReachQuorum(frame, server))
  const logs = describeLogs(servers, cluster, leader.lastIndex)
  return [
    {
      headline: hasRival
        ? t(/* id: statusRivalIsCutOff */ '{servers} each act as leader, but only {leader} has a majority.', {
            ...values,
            ...nameServers(runningLeaders(frame.servers)),
          })
        : t(
            /* id: statusServersCutOff */ '{leader} leads, but {servers} {count, plural, one {is} other {are}} cut off from it.',
            values,
          ),
      findings: [...describeFutileElections(cluster), ...logs.findings],
      commands: logs.commands,
      remedy: frame.cuts.length === 0 ? '' : t('Heal the network so that {servers} can rejoin.', values),
      isCutOff: servers.some((server) => server.role !== 'follower' && !canServerReachQuorum(frame, server)),
    },
  ]
}

/** A server that is not running is a problem only if its log differs from the leader's. */
function describeStoppedServers(state: 'down' | 'paused', cluster: Cluster): Problem[] {
  const { members, reference: leader, isSound } = cluster
  const servers = members.filter(
    (server) => server.state === state && compareLogRecency(server, leader) !== 0,
  )
  if (servers.length === 0) return []
  const values = { ...nameServers(servers), leader: formatNodeName(leader.id), state }
  return [
    {
      headline: t(
        /* id: statusServersStopped */ '{leader} leads, and {servers} {count, plural, one {is} other {are}} {state, select, down {down} other {paused}}.',
        values,
      ),
      ...describeLogs(servers, cluster, leader.lastIndex),
      remedy: isSound ? suggestBringingBack(servers, state, cluster) : '',
    },
  ]
}

function suggestBringingBack(
  servers: readonly ServerViewModel[],
  state: 'down' | 'paused',
  { frame, reference: leader }: Cluster,
): string {
  const isCutOff = frame.cuts.some(([from, to]) => from === leader.id && servers.some(({ id }) => id === to))
  if (isCutOff && state === 'down') return suggestHealing(frame)
  const values = { ...nameServers(servers), state }
  return listMissingEntries(servers, leader).length > 0
    ? t(
        '{state, select, down {Restart} other {Resume}} {servers} to let {count, plural, one {it} other {them}} catch up.',
        values,
      )
    : t(
        'Send a command and {state, select, down {restart} other {resume}} {servers} to make the logs match.',
        values,
      )
}
