import type { LogIndex, ServerId } from '#core/base/ids.ts'
import type { Configuration } from '#core/raft/model/configuration.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { MessageId } from '#core/simulation/model/script.ts'
import type { Topology } from '#core/simulation/model/topology.ts'

/** The parts of a server that are compared: its Figure 2 state, timers, clock and disk. */
interface ComparedServer {
  readonly id: ServerId
  readonly state: string
  readonly role: string
  readonly currentTerm: number
  readonly votedFor: ServerId | null
  readonly commitIndex: LogIndex
  readonly lastApplied: LogIndex
  readonly electionDue: number
  readonly clockRate: number
  /** The server's own disk latency in µs, or `null` if it uses the cluster-wide setting. */
  readonly diskLatency: number | null
  /** When the server's disk recovers from a stall, or `null` if it is not stalled. */
  readonly stalledUntil: number | null
  /** The last entry that has reached the disk, or `null` if the page cache holds no changes. */
  readonly cache: { readonly syncedIndex: LogIndex } | null
  readonly members: Configuration
  readonly snapshot: { readonly lastIncludedIndex: LogIndex; readonly lastCompactedIndex: LogIndex } | null
  /** The per-peer state of a candidate or leader. */
  readonly peers: readonly {
    readonly id: ServerId
    readonly nextIndex: LogIndex
    readonly matchIndex: LogIndex
    readonly vote: string
  }[]
  readonly lastIndex: LogIndex
  /** A range of the server's log entries. It need not be the same range in both runs. */
  readonly entries: readonly LogEntry[]
}

/** Extracts a comparable value for each field in which two servers can differ. */
const SERVER_FIELDS = {
  state: ({ state }) => state,
  role: ({ role }) => role,
  term: ({ currentTerm }) => currentTerm,
  vote: ({ votedFor }) => votedFor,
  commitIndex: ({ commitIndex }) => commitIndex,
  lastApplied: ({ lastApplied }) => lastApplied,
  timer: ({ state, electionDue }) => (state === 'up' ? electionDue : null),
  clock: ({ clockRate }) => clockRate,
  disk: ({ diskLatency }) => diskLatency,
  stall: ({ stalledUntil }) => stalledUntil,
  cache: ({ cache }) => cache?.syncedIndex,
  members: ({ members: { voters, next, learners } }) => `${voters} ${next} ${learners}`,
  snapshot: ({ snapshot }) => `${snapshot?.lastIncludedIndex} ${snapshot?.lastCompactedIndex}`,
  peers: ({ peers }) =>
    peers.map(({ id, nextIndex, matchIndex, vote }) => `${id} ${nextIndex} ${matchIndex} ${vote}`).join(),
} as const satisfies Readonly<Record<string, (server: ComparedServer) => unknown>>

/** A field in which a server differs between two runs. `presence` means that only one run has the server. */
export type ServerDiffField = keyof typeof SERVER_FIELDS | 'presence' | 'site'

/** The state of one run at a point in time, as read by `diffClusterStates`. */
export interface ComparedClusterState {
  readonly servers: readonly ComparedServer[]
  readonly inFlightMessages: readonly InFlightMessage[]
  /** Directed links that are cut. */
  readonly cuts: readonly (readonly [ServerId, ServerId])[]
  /** The links that have settings of their own. */
  readonly linkOverrides: readonly object[]
  readonly topology: Topology
}

/** The servers, log entries, messages and links that differ between two runs at one point in time. */
export interface ClusterStateDiff {
  /** The servers that differ, each with the fields in which it does. */
  readonly servers: readonly { readonly server: ServerId; readonly fields: readonly ServerDiffField[] }[]
  /** Log positions at which the runs have different entries, or only one run has an entry. */
  readonly entries: readonly { readonly server: ServerId; readonly index: LogIndex }[]
  /** For each run, the in-flight messages that have no equal in the other run. */
  readonly messages: readonly [readonly MessageId[], readonly MessageId[]]
  /** Links that are cut, in either direction, in only one run. The lower server ID comes first. */
  readonly links: readonly (readonly [ServerId, ServerId])[]
  /** Whether the latencies between sites, the clients' places or the settings of individual links differ. */
  readonly network: boolean
}

/**
 * Compares the servers, logs, in-flight messages and links of two runs at the same point in time, so that *What if* can
 * highlight those that differ.
 */
export function diffClusterStates(a: ComparedClusterState, b: ComparedClusterState): ClusterStateDiff {
  const ids = [...new Set([...a.servers, ...b.servers].map(({ id }) => id))].sort((x, y) => x - y)
  const findServer = ({ servers }: ComparedClusterState, id: ServerId) =>
    servers.find((server) => server.id === id)
  const diffFields = (id: ServerId): readonly ServerDiffField[] => {
    const fields = diffServers(findServer(a, id), findServer(b, id))
    if (fields.includes('presence')) return fields
    return findSiteName(a, id) === findSiteName(b, id) ? fields : [...fields, 'site']
  }
  return {
    servers: ids
      .map((server) => ({ server, fields: diffFields(server) }))
      .filter((diff) => diff.fields.length > 0),
    entries: ids.flatMap((server) => diffEntries(findServer(a, server), findServer(b, server))),
    messages: [
      subtractMessages(a.inFlightMessages, b.inFlightMessages),
      subtractMessages(b.inFlightMessages, a.inFlightMessages),
    ],
    links: diffLinks(a.cuts, b.cuts),
    network: networkKey(a) !== networkKey(b),
  }
}

const findSiteName = ({ topology }: ComparedClusterState, id: ServerId): string | undefined =>
  topology.sites.find(({ servers }) => servers.includes(id))?.name

const networkKey = ({ linkOverrides, topology }: ComparedClusterState): string =>
  JSON.stringify([linkOverrides, topology.latencies, topology.clients])

function diffServers(
  a: ComparedServer | undefined,
  b: ComparedServer | undefined,
): readonly ServerDiffField[] {
  if (a === undefined || b === undefined) return ['presence']
  // A crash resets the other fields, so reporting them too would be noise.
  if (a.state !== b.state) return ['state']
  return (Object.keys(SERVER_FIELDS) as (keyof typeof SERVER_FIELDS)[]).filter(
    (name) => SERVER_FIELDS[name](a) !== SERVER_FIELDS[name](b),
  )
}

/** Returns each pair of servers between which some direction is cut in only one run. */
function diffLinks(
  a: ComparedClusterState['cuts'],
  b: ComparedClusterState['cuts'],
): ClusterStateDiff['links'] {
  const cutsA = new Set(a.map(String))
  const cutsB = new Set(b.map(String))
  const differing = [
    ...a.filter((cut) => !cutsB.has(String(cut))),
    ...b.filter((cut) => !cutsA.has(String(cut))),
  ].map(([from, to]): readonly [ServerId, ServerId] => (from < to ? [from, to] : [to, from]))
  // Both directions of a link can differ. Keep one pair for each link.
  return [...new Map(differing.map((link) => [String(link), link])).values()]
}

function diffEntries(
  a: ComparedServer | undefined,
  b: ComparedServer | undefined,
): ClusterStateDiff['entries'] {
  if (a === undefined || b === undefined) return []
  const keysA = entryKeysByIndex(a)
  const keysB = entryKeysByIndex(b)
  const indexes = [...new Set([...keysA.keys(), ...keysB.keys()])].sort((x, y) => x - y)
  // An index can be compared only if, for each run, its entry is at hand or the log is known to end before
  // it. An entry outside the range in `entries`, or in a snapshot, is unknown.
  const isKnown = (index: LogIndex) =>
    (keysA.has(index) || index > a.lastIndex) && (keysB.has(index) || index > b.lastIndex)
  return indexes
    .filter((index) => isKnown(index) && keysA.get(index) !== keysB.get(index))
    .map((index) => ({ server: a.id, index }))
}

const entryKeysByIndex = ({ entries }: ComparedServer): ReadonlyMap<LogIndex, string> =>
  new Map(entries.map(({ index, term, command }) => [index, JSON.stringify([term, command])]))

/** Returns the IDs of the messages found only in the first list, comparing content and timing. */
function subtractMessages(
  messages: readonly InFlightMessage[],
  others: readonly InFlightMessage[],
): readonly MessageId[] {
  // Equal messages can occur several times, and each of `others` cancels only one of `messages`.
  const unmatchedCounts = new Map<string, number>()
  for (const key of others.map(messageKey)) unmatchedCounts.set(key, (unmatchedCounts.get(key) ?? 0) + 1)
  return messages.flatMap((inFlight) => {
    const key = messageKey(inFlight)
    const count = unmatchedCounts.get(key) ?? 0
    if (count === 0) return [inFlight.id]
    unmatchedCounts.set(key, count - 1)
    return []
  })
}

/** Returns an equality key for a message's content and timing. Omits `rpcId`, which is only a counter. */
const messageKey = ({ sentAt, endsAt, lossReason, message }: InFlightMessage): string =>
  JSON.stringify([sentAt, endsAt, lossReason !== null, { ...message, rpcId: 0 }])
