import type { Change } from './changes.ts'
import { type ClusterState, canReachMajority, hasEntry, type ServerState } from './cluster-state.ts'

/** A suggestion to press one of the bar's buttons. */
export type Remedy = 'suggestRestart' | 'suggestHeal' | 'suggestSend' | 'suggestRetry'

/** Something about a cluster at rest that the captions must explain. */
export interface Unsettled {
  readonly kind:
    | 'noMajority'
    | 'twoLeaders'
    | 'missingEntries'
    | 'strayEntry'
    | 'manyEntriesDiffer'
    | 'uncommittedEntry'
    | 'noReply'
  readonly server?: string
  readonly command?: string
  /** The steps toward settling it. The captions must name one. */
  readonly remedies: readonly Remedy[]
}

/** Lists what is unsettled in a cluster that has come to rest after `changes`. */
export function listUnsettled(cluster: ClusterState, changes: readonly Change[]): Unsettled[] {
  const leaders = cluster.servers.filter(({ role }) => role === 'leader')
  const leader = leaders.find(canReachMajority)
  const unsettled = [
    ...cluster.servers.flatMap((server) => listLogDifferences(server, leader, cluster)),
    ...listUncommittedEntries(leader, cluster),
    ...listMissingReplies(leader, cluster, changes),
  ]
  if (leader === undefined) unsettled.push({ kind: 'noMajority', remedies: listWaysToMajority(cluster) })
  if (leaders.length > 1) unsettled.push({ kind: 'twoLeaders', remedies: ['suggestHeal'] })
  return unsettled
}

/** The leader that can reach a majority. At rest, there is one unless the majority is lost. */
type WorkingLeader = ServerState | undefined

/** If more entries than this differ, a caption need not name their commands. */
const MAX_NAMED = 4

/** Compares a log with the leader's, or else with the committed entries. Stray entries explain the missing ones. */
function listLogDifferences(server: ServerState, leader: WorkingLeader, cluster: ClusterState): Unsettled[] {
  const subject = { server: server.name, remedies: listWaysToRepair(server, leader, cluster) }
  const strays = leader === undefined ? [] : server.log.filter((entry) => !hasEntry(leader.log, entry))
  if (strays.length > MAX_NAMED) return [{ kind: 'manyEntriesDiffer', ...subject }]
  if (strays.length > 0) return strays.map(({ command }) => ({ kind: 'strayEntry', command, ...subject }))
  const missing = (leader?.log ?? cluster.committed).filter((entry) => !hasEntry(server.log, entry))
  if (missing.length === 0) return []
  return [{ kind: missing.length > MAX_NAMED ? 'manyEntriesDiffer' : 'missingEntries', ...subject }]
}

/** Without a leader, the entries of any log may yet be committed. */
function listUncommittedEntries(leader: WorkingLeader, cluster: ClusterState): Unsettled[] {
  const entries = leader?.log ?? cluster.servers.flatMap(({ log }) => log)
  const commands = entries
    .filter((entry) => !hasEntry(cluster.committed, entry))
    .map(({ command }) => command)
  const remedies: Remedy[] = leader === undefined ? listWaysToMajority(cluster) : ['suggestSend']
  return [...new Set(commands)].map((command) => ({ kind: 'uncommittedEntry', command, remedies }))
}

/** A command is settled once it has been answered, or each of its requests has been lost. */
function listMissingReplies(
  leader: WorkingLeader,
  cluster: ClusterState,
  changes: readonly Change[],
): Unsettled[] {
  const isSettled = (command: string) => {
    const requests = cluster.requests.filter((request) => request.command === command)
    const losses = changes.filter((change) => change.kind === 'loss' && change.command === command)
    return requests.some(({ isAnswered }) => isAnswered) || losses.length === requests.length
  }
  const remedies: Remedy[] = ['suggestRetry']
  if (leader === undefined) remedies.push(...listWaysToMajority(cluster))
  // With two leaders, healing comes first.
  if (cluster.servers.filter(({ role }) => role === 'leader').length > 1) remedies.push('suggestHeal')
  return [...new Set(cluster.requests.map(({ command }) => command))]
    .filter((command) => !isSettled(command))
    .map((command) => ({ kind: 'noReply', command, remedies }))
}

function listWaysToRepair(server: ServerState, leader: WorkingLeader, cluster: ClusterState): Remedy[] {
  if (server.role === 'down') return ['suggestRestart']
  if (leader === undefined) return listWaysToMajority(cluster)
  return leader.reachable.includes(server.name) ? ['suggestSend'] : ['suggestHeal']
}

/** Healing helps only if enough servers are running. */
function listWaysToMajority({ servers }: ClusterState): Remedy[] {
  const runningCount = servers.filter(({ role }) => role !== 'down').length
  return 2 * runningCount > servers.length ? ['suggestRestart', 'suggestHeal'] : ['suggestRestart']
}
