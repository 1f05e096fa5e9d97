import type { LogIndex, ServerId } from '../../core/base/ids.ts'
import type { LogEntry } from '../../core/raft/log.ts'
import type { InFlightMessage } from '../../core/simulation/flight.ts'
import type { MessageId } from '../../core/simulation/script.ts'

/** As much of a server as is compared: the state of Figure 2, and what else is seen of it. */
export interface ComparedServer {
  readonly id: ServerId
  readonly state: string
  readonly role: string
  readonly currentTerm: number
  readonly votedFor: ServerId | null
  readonly commitIndex: LogIndex
  readonly lastApplied: LogIndex
  readonly electionDue: number
  readonly clockRate: number
  /** `null` for what the cluster's disks take. */
  readonly diskLatency: number | null
  readonly members: { readonly voters: readonly ServerId[]; readonly next: readonly ServerId[] | null }
  readonly snapshot: { readonly lastIncludedIndex: LogIndex } | null
  /** What a candidate or a leader knows of the others. */
  readonly peers: readonly {
    readonly id: ServerId
    readonly nextIndex: LogIndex
    readonly matchIndex: LogIndex
    readonly vote: string
  }[]
  /** Part of its log, from the same index on for all servers of a run. */
  readonly entries: readonly LogEntry[]
}

/** In what one server can differ, and what is compared for it. */
const SERVER_FIELDS = {
  state: ({ state }) => state,
  role: ({ role }) => role,
  term: ({ currentTerm }) => currentTerm,
  vote: ({ votedFor }) => votedFor,
  commitIndex: ({ commitIndex }) => commitIndex,
  lastApplied: ({ lastApplied }) => lastApplied,
  timer: ({ state, electionDue }) => (state === 'up' ? electionDue : 0),
  clock: ({ clockRate }) => clockRate,
  disk: ({ diskLatency }) => diskLatency,
  members: ({ members: { voters, next } }) => `${voters} ${next}`,
  snapshot: ({ snapshot }) => snapshot?.lastIncludedIndex,
  peers: ({ peers }) =>
    peers.map(({ id, nextIndex, matchIndex, vote }) => `${id} ${nextIndex} ${matchIndex} ${vote}`).join(),
} as const satisfies Readonly<Record<string, (server: ComparedServer) => unknown>>

/** `presence`: only one run has the server. */
export type ServerDiffField = keyof typeof SERVER_FIELDS | 'presence'

/** One moment of a run. */
export interface ComparedClusterState {
  readonly servers: readonly ComparedServer[]
  readonly firstLogIndex: LogIndex
  readonly flights: readonly InFlightMessage[]
  /** Directed links that are cut. */
  readonly cuts: readonly (readonly [ServerId, ServerId])[]
}

/** Where two runs differ at one moment. */
export interface ClusterStateDiff {
  readonly servers: readonly { readonly server: ServerId; readonly in: readonly ServerDiffField[] }[]
  /** Places in logs that hold something else, or nothing. */
  readonly entries: readonly { readonly server: ServerId; readonly index: LogIndex }[]
  /** Messages in flight on one side, without a like on the other. */
  readonly messages: readonly [readonly MessageId[], readonly MessageId[]]
  /** Links that are cut on one side alone, if only one way. The lower id comes first. */
  readonly links: readonly (readonly [ServerId, ServerId])[]
}

/** Compares what two runs have at the same moment. */
export function diffClusterStates(a: ComparedClusterState, b: ComparedClusterState): ClusterStateDiff {
  const ids = [...new Set([...a.servers, ...b.servers].map(({ id }) => id))].sort((x, y) => x - y)
  const first = Math.max(a.firstLogIndex, b.firstLogIndex)
  const findServer = ({ servers }: ComparedClusterState, id: ServerId) =>
    servers.find((server) => server.id === id)
  return {
    servers: ids
      .map((server) => ({ server, in: diffServers(findServer(a, server), findServer(b, server)) }))
      .filter((found) => found.in.length > 0),
    entries: ids.flatMap((server) => diffEntries(findServer(a, server), findServer(b, server), first)),
    messages: [subtractMessages(a.flights, b.flights), subtractMessages(b.flights, a.flights)],
    links: diffLinks(a.cuts, b.cuts),
  }
}

function diffServers(
  a: ComparedServer | undefined,
  b: ComparedServer | undefined,
): readonly ServerDiffField[] {
  if (a === undefined || b === undefined) return ['presence']
  // A server that is down has lost what else there is to compare.
  if (a.state !== b.state) return ['state']
  return (Object.keys(SERVER_FIELDS) as (keyof typeof SERVER_FIELDS)[]).filter(
    (name) => SERVER_FIELDS[name](a) !== SERVER_FIELDS[name](b),
  )
}

function diffLinks(
  a: ComparedClusterState['cuts'],
  b: ComparedClusterState['cuts'],
): ClusterStateDiff['links'] {
  const [here, there] = [new Set(a.map(String)), new Set(b.map(String))]
  const apart = [
    ...a.filter((cut) => !there.has(String(cut))),
    ...b.filter((cut) => !here.has(String(cut))),
  ].map(([from, to]): readonly [ServerId, ServerId] => (from < to ? [from, to] : [to, from]))
  return [...new Map(apart.map((link) => [String(link), link])).values()]
}

function diffEntries(
  a: ComparedServer | undefined,
  b: ComparedServer | undefined,
  first: number,
): ClusterStateDiff['entries'] {
  if (a === undefined || b === undefined) return []
  const [there, here] = [entryKeysByIndex(a), entryKeysByIndex(b)]
  const indexes = [...new Set([...there.keys(), ...here.keys()])].sort((x, y) => x - y)
  return indexes
    .filter((index) => index >= first && there.get(index) !== here.get(index))
    .map((index) => ({ server: a.id, index }))
}

const entryKeysByIndex = ({ entries }: ComparedServer): ReadonlyMap<LogIndex, string> =>
  new Map(entries.map(({ index, term, command }) => [index, JSON.stringify([term, command])]))

/** Which of these messages are not among the others: one that says the same at another time is another one. */
function subtractMessages(
  these: readonly InFlightMessage[],
  others: readonly InFlightMessage[],
): readonly MessageId[] {
  const rest = new Map<string, number>()
  for (const flight of others) rest.set(messageKey(flight), (rest.get(messageKey(flight)) ?? 0) + 1)
  return these.flatMap((flight) => {
    const left = rest.get(messageKey(flight)) ?? 0
    rest.set(messageKey(flight), left - 1)
    return left > 0 ? [] : [flight.name]
  })
}

/** Numbers of messages say only how many went before them, so they are not compared. */
const messageKey = ({ sentAt, at, lost, message }: InFlightMessage): string =>
  JSON.stringify([sentAt, at, lost !== null, { ...message, rpcId: 0 }])
