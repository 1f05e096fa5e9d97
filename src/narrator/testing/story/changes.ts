import {
  type ClusterState,
  canReachMajority,
  type Entry,
  hasEntry,
  type ServerState,
} from './cluster-state.ts'

type RoleChangeKind = 'candidacy' | 'victory' | 'stepDown' | 'withdrawal' | 'crash' | 'restart'

/** Something that happened, and that the captions must tell. */
export interface Change {
  readonly kind: RoleChangeKind | 'splitVote' | 'catchUp' | 'erasure' | 'commit' | 'duplicate' | 'loss'
  /** The index of the event in which it happened. */
  readonly event: number
  readonly server?: string
  readonly command?: string
  /** If it belongs to a repeat of an election that no majority can hear, the event that started the first one. */
  readonly repeatsEvent?: number
}

/** In ordinary replication, an entry waits for at most one round trip, and then crosses its link. */
const MAX_REPLICATION_HOPS = 3

/**
 * Lists the changes in a run, in the order in which they happened.
 * @param maxLatency The longest time that a message takes, in µs.
 */
export function listChanges(states: readonly ClusterState[], maxLatency: number): Change[] {
  const steps = listServerChanges(states)
  return [
    ...listRoleChanges(steps),
    ...listSplitVotes(states),
    ...listCatchUps(steps, MAX_REPLICATION_HOPS * maxLatency),
    ...steps.flatMap(listErasures),
    ...listCommits(states),
    ...listLosses(states),
  ].sort((a, b) => a.event - b.event)
}

/** One server before and after an event, and the cluster after it. */
interface ServerChange {
  readonly before: ServerState
  readonly after: ServerState
  readonly cluster: ClusterState
}

function listServerChanges(states: readonly ClusterState[]): ServerChange[] {
  const steps: ServerChange[] = []
  for (const [i, cluster] of states.entries())
    for (const [position, after] of cluster.servers.entries())
      steps.push({ before: states[i - 1]?.servers[position] ?? after, after, cluster })
  return steps
}

function listRoleChanges(steps: readonly ServerChange[]): Change[] {
  const changes: Change[] = []
  /** For each server in a minority, the event that started the first election on its side. */
  const firstElections = new Map<string, number>()
  for (const { before, after, cluster } of steps) {
    const isInMinority = after.role !== 'down' && !canReachMajority(after)
    if (!isInMinority) firstElections.delete(after.name)
    const kind = classifyRoleChange(before, after)
    if (kind === null) continue
    const repeatsEvent = firstElections.get(after.name)
    const isRepeat = repeatsEvent !== undefined && (kind === 'candidacy' || kind === 'withdrawal')
    changes.push({ kind, event: cluster.event, server: after.name, ...(isRepeat && { repeatsEvent }) })
    if (kind === 'candidacy' && isInMinority)
      for (const name of after.reachable) firstElections.set(name, repeatsEvent ?? cluster.event)
  }
  return changes
}

function classifyRoleChange(before: ServerState, after: ServerState): RoleChangeKind | null {
  if (after.role === 'candidate' && after.term > before.term) return 'candidacy'
  if (after.role === before.role) return null
  if (after.role === 'down') return 'crash'
  if (before.role === 'down') return 'restart'
  if (after.role === 'leader') return 'victory'
  if (before.role === 'leader') return 'stepDown'
  return before.role === 'candidate' && after.role === 'follower' ? 'withdrawal' : null
}

function listSplitVotes(states: readonly ClusterState[]): Change[] {
  const byTerm = new Map<number, Change>()
  const countVotes = (cluster: ClusterState | undefined, term: number) =>
    cluster?.servers.filter((server) => server.term === term && server.votedFor !== null).length ?? 0
  for (const [i, cluster] of states.entries()) {
    const term = findTiedTerm(cluster)
    if (term === null || byTerm.has(term)) continue
    // If it is a crash or a partition that takes the deciding vote away, that is the news.
    if (countVotes(cluster, term) > countVotes(states[i - 1], term))
      byTerm.set(term, { kind: 'splitVote', event: cluster.event })
  }
  return [...byTerm.values()]
}

/** Returns the term in which the majority's side has several candidates, has cast all its votes and has no winner. */
function findTiedTerm(cluster: ClusterState): number | null {
  const side = cluster.servers.filter(canReachMajority)
  const [candidate, rival] = side.filter(({ role }) => role === 'candidate')
  if (candidate === undefined || rival === undefined) return null
  // A pre-candidate has left this election for the next.
  if (side.some(({ role }) => role === 'pre-candidate')) return null
  const voters = cluster.servers.filter(({ term, votedFor }) => term === candidate.term && votedFor !== null)
  const hasWon = ({ name }: ServerState) =>
    voters.filter(({ votedFor }) => votedFor === name).length >= candidate.majority
  return side.every((server) => voters.includes(server)) && !cluster.servers.some(hasWon)
    ? candidate.term
    : null
}

/** A follower had missed an entry if it gets it from a later leader, or more than `maxDelay` µs after its creation. */
function listCatchUps(steps: readonly ServerChange[], maxDelay: number): Change[] {
  const changes: Change[] = []
  const creationTimes = new Map<string, number>()
  for (const { before, after, cluster } of steps) {
    const gained = after.log.find((entry) => !hasEntry(before.log, entry))
    if (gained === undefined) continue
    const key = `${gained.index} ${gained.term}`
    if (after.role === 'leader') creationTimes.set(key, cluster.at)
    else if (gained.term < after.term || cluster.at - (creationTimes.get(key) ?? 0) > maxDelay)
      changes.push({ kind: 'catchUp', event: cluster.event, server: after.name })
  }
  return changes
}

const listErasures = ({ before, after, cluster }: ServerChange): Change[] =>
  before.log.every((entry) => hasEntry(after.log, entry))
    ? []
    : [{ kind: 'erasure', event: cluster.event, server: after.name }]

function listCommits(states: readonly ClusterState[]): Change[] {
  return states.flatMap(({ committed, event }, i) =>
    committed
      .slice(states[i - 1]?.committed.length)
      .filter(({ isWrite }) => isWrite)
      .map(({ command, index }): Change => {
        const isDuplicate = committed.some((other) => other.command === command && other.index < index)
        return { kind: isDuplicate ? 'duplicate' : 'commit', event, command }
      }),
  )
}

function listLosses(states: readonly ClusterState[]): Change[] {
  const changes: Change[] = []
  const appended = new Map<Entry['serial'], Entry>()
  for (const cluster of states) {
    for (const { log } of cluster.servers) for (const entry of log) appended.set(entry.serial, entry)
    for (const entry of appended.values()) {
      if (!isLost(entry, cluster)) continue
      changes.push({ kind: 'loss', event: cluster.event, command: entry.command })
      appended.delete(entry.serial)
    }
  }
  return changes
}

/** Whether no log has an entry's command, a later term has committed without it, and it is not being sent again. */
function isLost({ command, term, serial }: Entry, { servers, committed, requests }: ClusterState): boolean {
  const latest = requests.findLast((request) => request.command === command)
  return (
    servers.every(({ log }) => log.every((entry) => entry.command !== command)) &&
    committed.some((entry) => entry.term > term) &&
    latest?.isSentOnce === true &&
    latest.serial === serial
  )
}
