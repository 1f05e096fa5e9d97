import {
  areConnected,
  canServerReachQuorum,
  compareLogRecency,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { findOneWayLinksTo } from '#analysis/queries/obstacles.ts'
import { type Claim, remark, stateClaim } from '#content/narration/facts/claim.ts'
import { WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import type { Problem } from '#engine/client/run/cluster-problems.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { describeLoss } from './election-causes.ts'
import {
  describeFutileElections,
  describeLeadership,
  describeOneWayLinks,
  describePostponedChanges,
  suggestHealing,
} from './leadership.ts'
import { describeLogs } from './log-differences.ts'
import {
  type Cluster,
  describeHeldMessages,
  type Explanation,
  listCommands,
  listServersWith,
  nameEntrySet,
  nameServers,
} from './problem.ts'
import { doesChangeNeedCommand } from './remedies.ts'
import { describeRepeatedSnapshots } from './repeated-snapshots.ts'
import { describeStalledDisks } from './tolerated-faults.ts'
import { type EntrySet, listEntriesToName, listExtraEntries, listMissingEntries } from './unsettled.ts'

/**
 * Explains the problems that remain although a leader has a quorum, most important first: entries that are not yet
 * copied or committed, and servers that are cut off, down or paused. `cluster.mostUpToDate` must be the leader.
 */
export const explainProblemsUnderLeader = (cluster: Cluster): Explanation[] => [
  ...explainReplication(cluster),
  ...cluster.problems.flatMap((problem) => explainMemberProblem(problem, cluster)),
]

/** Explains the problems among the leader and the followers that it reaches. */
function explainReplication(cluster: Cluster): Explanation[] {
  const { frame, members, mostUpToDate: leader, isSound } = cluster
  const hasProblem = (kind: Problem['kind']) => listServersWith(kind, cluster).includes(leader)
  const connected = members.filter(({ id }) => areConnected(frame, leader.id, id))
  // Under a steady workload, some entry is always being replicated, so describe the workload instead.
  if (frame.settings.clientRate > 0 && !hasProblem('StuckWrite'))
    return [describeRepeatedSnapshots(cluster) ?? describeWorkload(connected, cluster)]
  const headline = describeLeadership(frame)
  // Replication may be under way, so compare the logs only with the committed part of the leader's.
  const { findings, commands } = describeLogs(connected, cluster, frame.highestCommitIndex)
  if (!isSound) return findings.length === 0 ? [] : [{ headline, findings, remedy: null }]
  const stalls = describeStalledDisks(connected)
  if (hasProblem('StuckWrite')) {
    const awaitsDisks = stateClaim('commitAwaitsDisks', { leader: leader.id })
    return [{ headline: awaitsDisks, findings: stalls, commands, remedy: null }]
  }
  if (hasProblem('Copying')) {
    // The findings would change too fast to be read, so say only that the leader is copying, and what holds it up.
    const remedy = connected.length > 1 ? stateClaim('stillCopying', { leader: leader.id }) : null
    const obstacles = [...stalls, ...describeHeldMessages(frame.inFlightMessages), ...describeLoss(frame)]
    return [{ headline, findings: obstacles, commands, remedy }]
  }
  const strays = listExtraEntries(listServersWith('StrayEntries', cluster), leader)
  return [
    ...strays.map((entries) => describeStrayEntries(entries, cluster)),
    ...(hasProblem('OlderEntries') ? [describeOlderEntries(cluster)] : describeWaitingChange(cluster)),
  ]
}

/** Explains a membership change that the leader postpones until it has committed an entry of its own, if there is one. */
function describeWaitingChange({
  frame,
  mostUpToDate: { id, lastTerm, currentTerm },
}: Cluster): Explanation[] {
  const hasOwnEntry = lastTerm === currentTerm
  if (hasOwnEntry || !doesChangeNeedCommand(frame)) return []
  const values = { leader: id }
  const findings = [stateClaim('needsOwnEntry', values)]
  const remedy = stateClaim('nextCommandEndsWait', values)
  return [{ headline: stateClaim('cannotChangeYet', values), findings, remedy }]
}

/** Explains a problem of servers that are new or absent. Empty for any other. */
function explainMemberProblem(problem: Problem, cluster: Cluster): Explanation[] {
  switch (problem.kind) {
    case 'NewServers': {
      const values = { leader: cluster.mostUpToDate.id, servers: problem.servers.map(({ id }) => id) }
      const remedy = remark('A new server votes only after that.')
      return [{ headline: stateClaim('awaitsNewServers', values), remedy }]
    }
    case 'CutOff':
      return [describeCutOffServers(problem.servers, cluster)]
    case 'Stopped':
      return describeStoppedServers(problem, cluster)
    default:
      return []
  }
}

/** Describes the workload, after any `connected` servers that are catching up. That sums up their untold batches. */
function describeWorkload(
  connected: readonly ServerViewModel[],
  { mostUpToDate, isSound }: Cluster,
): Explanation {
  const workload = stateClaim('workload', { leader: mostUpToDate.id, client: WORKLOAD_CLIENT_ID })
  const behind = connected.filter(({ isCatchingUp }) => isCatchingUp)
  if (behind.length > 0)
    return {
      headline: stateClaim('stillCatchingUp', nameServers(behind)),
      findings: [workload],
      remedy: null,
    }
  return {
    headline: workload,
    remedy: isSound ? remark('Each write is appended, copied to a majority, and only then committed.') : null,
  }
}

/**
 * Explains *stray* entries, which followers have beyond the end of the leader's log. They stay because a
 * follower deletes an entry only when it conflicts with one of the leader's (§5.3).
 */
function describeStrayEntries(strays: EntrySet, { frame, mostUpToDate: { id } }: Cluster): Explanation {
  const values = { ...nameEntrySet(strays, frame), leader: id }
  const canListCommands = strays.entries.length > 0
  return {
    headline: stateClaim(canListCommands ? 'strayCommands' : 'strayEntries', values),
    findings: [remark('A follower deletes only entries that conflict.')],
    commands: listCommands(strays.entries),
    remedy: stateClaim('nextCommandReplaces', values),
  }
}

/**
 * Explains entries from an earlier term at the end of the leader's log, which it can commit only along with
 * an entry of its own (§5.4.2).
 */
export function describeOlderEntries({
  frame,
  mostUpToDate: leader,
}: Pick<Cluster, 'frame' | 'mostUpToDate'>): Explanation {
  // Entries up to `frame.highestCommitIndex` are committed, even if this leader does not know it.
  const isWholeLogCommitted = leader.lastIndex <= frame.highestCommitIndex
  const afterIndex = isWholeLogCommitted ? leader.commitIndex : frame.highestCommitIndex
  const entries = listEntriesToName(leader, afterIndex, leader.lastIndex) ?? []
  // These sentences name no server but the leader.
  const values = { ...nameEntrySet({ servers: [], entries }, frame), leader: leader.id }
  const findings = [stateClaim('needsOwnEntry', values)]
  if (isWholeLogCommitted)
    return {
      headline: stateClaim('commitIsUnknown', values),
      findings,
      remedy: stateClaim('nextCommandRevealsCommit', values),
    }
  const headline = stateClaim('cannotCommitYet', values)
  const remedy = stateClaim('nextCommandCommits', values)
  return { headline, findings, commands: listCommands(entries), remedy }
}

/** Describes the running members that cannot exchange messages with the leader. */
function describeCutOffServers(servers: readonly ServerViewModel[], cluster: Cluster): Explanation {
  const { frame, mostUpToDate: leader } = cluster
  const values = { ...nameServers(servers), leader: leader.id }
  const oneWay = findOneWayLinksTo(frame, leader.id, values.servers)
  const hasRival = listServersWith('RivalLeaders', cluster).some((rival) => servers.includes(rival))
  // Compare their logs with the whole of the leader's.
  const logs = describeLogs(servers, cluster, leader.lastIndex)
  // If no link is cut, the servers are unreachable because of a loss rate of 100%.
  const isDueToLoss = frame.cuts.length === 0
  const isLeaderOrCandidateWithoutQuorum = (server: ServerViewModel) =>
    server.role !== 'follower' && !canServerReachQuorum(frame, server)
  return {
    headline: hasRival
      ? stateClaim('rivalsWithOneMajority', { ...values, ...nameServers(runningLeaders(frame.servers)) })
      : stateClaim('serversCutOff', values),
    findings: [
      ...describeOneWayLinks(oneWay),
      ...(isDueToLoss ? describeLoss(frame) : []),
      ...describePostponedChanges(cluster),
      ...describeFutileElections(cluster, true),
      ...logs.findings,
    ],
    commands: logs.commands,
    remedy: isDueToLoss ? stateClaim('stopLossToSettle') : stateClaim('healToRejoin', values),
    isCutOff: servers.some(isLeaderOrCandidateWithoutQuorum),
  }
}

/**
 * Describes the members that are down, or those that are paused. Such a server is worth a caption only if its log
 * differs from the leader's, or if it still considers itself the leader.
 */
function describeStoppedServers(
  { state, servers: stopped }: Problem & { kind: 'Stopped' },
  cluster: Cluster,
): Explanation[] {
  const { mostUpToDate: leader, isSound } = cluster
  const hasOtherLog = (server: ServerViewModel) => compareLogRecency(server, leader) !== 0
  const servers = stopped.filter((server) => hasOtherLog(server) || server.role === 'leader')
  if (servers.length === 0) return []
  const values = { ...nameServers(servers), leader: leader.id, state }
  return [
    {
      headline: stateClaim('serversStopped', values),
      ...describeLogs(servers, cluster, leader.lastIndex),
      remedy: isSound && servers.some(hasOtherLog) ? suggestBringingBack(servers, state, cluster) : null,
    },
  ]
}

/** Suggests restarting or resuming servers. If their link to the leader is cut, that alone would not help. */
function suggestBringingBack(
  servers: readonly ServerViewModel[],
  state: 'down' | 'paused',
  { frame, mostUpToDate: leader }: Cluster,
): Claim | null {
  const isLinkToLeaderCut = frame.cuts.some(
    (link) => link.includes(leader.id) && servers.some(({ id }) => link.includes(id)),
  )
  // The sentence of `suggestHealing` also asks to restart servers that are down, but not to resume paused ones.
  if (isLinkToLeaderCut) return state === 'down' ? suggestHealing(frame) : null
  const isBehind = listMissingEntries(servers, leader).length > 0
  return stateClaim(isBehind ? 'bringBackToCatchUp' : 'bringBackAndSend', { ...nameServers(servers), state })
}
