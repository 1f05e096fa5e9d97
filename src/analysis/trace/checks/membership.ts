import type { TraceEvent } from '../event.ts'
import type { ParsedTrace } from '../parsing/parser.ts'

/** Cluster membership as inferred from message traffic, since traces do not record configurations. */
export interface InferredMembership {
  /** Whether membership can safely be treated as constant. */
  readonly areFixed: boolean
  /** Whether a server seems to be added or removed. */
  readonly seemToChange: boolean
  /** Returns the candidate and the nodes it asked for votes, or `null` if the trace shows no requests. */
  electorate(term: number, candidate: number): ReadonlySet<number> | null
  /**
   * Whether the event's leader ever sends its new commitIndex to `peer`, which shows that `peer` is still a
   * member.
   */
  isTold(event: TraceEvent, peer: number): boolean
}

/** Infers membership from which servers the candidates and leaders send messages to. */
export function inferMembership({ names, events }: ParsedTrace): InferredMembership {
  const asked = askedIn(events)
  const told = toldIn(events)
  const servers = names.length
  const areSentTo = sendToAll(events, servers)
  const askAll = asked.size > 0 && [...asked.values()].every((peers) => peers.size === servers)
  return {
    // With two servers, the traffic does not reveal that one was removed and added again.
    areFixed: servers !== 2 && askAll && startTogether(events, servers) && areSentTo,
    seemToChange: asked.size > 0 && !(askAll && areSentTo),
    electorate: (term, candidate) => asked.get(`${term} ${candidate}`) ?? null,
    isTold: ({ node, after }, peer) => (told.get(`${after.term} ${node} ${peer}`) ?? 0) >= after.commit,
  }
}

/** Maps each term and candidate to the servers asked for a vote, including the candidate itself. */
function askedIn(events: readonly TraceEvent[]): Map<string, Set<number>> {
  const asked = new Map<string, Set<number>>()
  for (const { kind, node, peer, message } of events) {
    if (kind !== 'send' || message?.kind !== 'RequestVote') continue
    const election = `${message.term} ${node}`
    const peers = asked.get(election) ?? new Set([node])
    asked.set(election, peers.add(peer))
  }
  return asked
}

/** Returns the highest leaderCommit sent, keyed by term, leader and follower. */
function toldIn(events: readonly TraceEvent[]): Map<string, number> {
  const told = new Map<string, number>()
  for (const { kind, node, peer, message } of events) {
    if (kind !== 'send' || message?.kind !== 'AppendEntries') continue
    const key = `${message.term} ${node} ${peer}`
    told.set(key, Math.max(told.get(key) ?? 0, message.leaderCommit))
  }
  return told
}

/** Whether every server started before the first leader was elected. */
function startTogether(events: readonly TraceEvent[], servers: number): boolean {
  const started = new Map<number, number>()
  let firstLeader = Number.POSITIVE_INFINITY
  for (const { kind, node, at, after } of events) {
    if (kind === 'start' && !started.has(node)) started.set(node, at)
    if (after.role === 'leader' && at < firstLeader) firstLeader = at
  }
  return started.size === servers && [...started.values()].every((at) => at < firstLeader)
}

/** A follower counts as removed if it gets no message while another gets more than this many. */
const MOST_BETWEEN = 12

/**
 * Whether every leader replicated to all servers throughout. A removed server stops receiving messages, and
 * one that rejoins shows up as a jump in prevLogIndex.
 */
function sendToAll(events: readonly TraceEvent[], servers: number): boolean {
  /** For each leader, the messages sent to b since the last one to a, indexed by `a * servers + b`. */
  const since = new Map<number, number[]>()
  const terms = new Map<number, number>()
  /** The highest log index sent, indexed by `leader * servers + peer`. */
  const ends: number[] = []
  for (const { kind, node, peer, message, after } of events) {
    if (kind !== 'send' || (message?.kind !== 'AppendEntries' && message?.kind !== 'InstallSnapshot'))
      continue
    if (terms.get(node) !== after.term) {
      since.set(node, new Array(servers * servers).fill(0))
      for (let other = 0; other < servers; other++) ends[node * servers + other] = Infinity
    }
    const end = ends[node * servers + peer] ?? Infinity
    const from = message.kind === 'AppendEntries' ? (message.prev?.index ?? 0) : 0
    // Do not mistake an off-by-one bug for a membership change.
    if (from > end + 1) return false
    const to = message.kind === 'AppendEntries' ? from + message.entries.length : Infinity
    ends[node * servers + peer] = end === Infinity ? to : Math.max(end, to)
    terms.set(node, after.term)
    const counts = since.get(node) ?? []
    for (let other = 0; other < servers; other++) {
      counts[peer * servers + other] = 0
      if (other === peer || other === node) continue
      const count = (counts[other * servers + peer] ?? 0) + 1
      counts[other * servers + peer] = count
      if (count > MOST_BETWEEN) return false
    }
  }
  return true
}
