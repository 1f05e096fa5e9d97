import type { TraceEvent } from '../event.ts'
import type { ParsedTrace } from '../reading/reading.ts'

/** A trace does not say who the members are, but its messages show it. */
export interface InferredMembership {
  /** Whether the members never change, as far as anybody can see. */
  readonly areFixed: boolean
  /** Whether a server seems to be added or removed. */
  readonly seemToChange: boolean
  /** The candidate of an election, and those that it asked. `null` if the trace does not show it. */
  electorate(term: number, candidate: number): ReadonlySet<number> | null
  /**
   * Whether a leader tells another server what it has committed. One that is removed may still get older messages, which
   * had waited for a disk.
   */
  isTold(event: TraceEvent, peer: number): boolean
}

export function inferMembership({ names, events }: ParsedTrace): InferredMembership {
  const asked = askedIn(events)
  const told = toldIn(events)
  const servers = names.length
  const areSentTo = sendToAll(events, servers)
  const askAll = asked.size > 0 && [...asked.values()].every((peers) => peers.size === servers)
  return {
    // Of two servers, one may be removed and come back: no message shows it.
    areFixed: servers !== 2 && askAll && startTogether(events, servers) && areSentTo,
    seemToChange: asked.size > 0 && !(askAll && areSentTo),
    electorate: (term, candidate) => asked.get(`${term} ${candidate}`) ?? null,
    isTold: ({ node, after }, peer) => (told.get(`${after.term} ${node} ${peer}`) ?? 0) >= after.commit,
  }
}

/** Each candidate and whom it asked, by term and candidate. */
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

/** The highest commitIndex that a leader tells another server, by term, leader and server. */
function toldIn(events: readonly TraceEvent[]): Map<string, number> {
  const told = new Map<string, number>()
  for (const { kind, node, peer, message } of events) {
    if (kind !== 'send' || message?.kind !== 'AppendEntries') continue
    const key = `${message.term} ${node} ${peer}`
    told.set(key, Math.max(told.get(key) ?? 0, message.leaderCommit))
  }
  return told
}

/** Whether every server was there before the first leader. */
function startTogether(events: readonly TraceEvent[], servers: number): boolean {
  const started = new Map<number, number>()
  let firstLeader = Number.POSITIVE_INFINITY
  for (const { kind, node, at, after } of events) {
    if (kind === 'start' && !started.has(node)) started.set(node, at)
    if (after.role === 'leader' && at < firstLeader) firstLeader = at
  }
  return started.size === servers && [...started.values()].every((at) => at < firstLeader)
}

/** How often a leader may send to one server before it sends to another again. */
const MOST_BETWEEN = 12

/**
 * Whether every leader kept sending to all others: it forgets a server that is removed. To one that comes back it sends
 * from the end of its log on, though it has not sent what is before.
 */
function sendToAll(events: readonly TraceEvent[], servers: number): boolean {
  /** For each leader: at `a * servers + b`, how many messages b got since the last one to a. */
  const since = new Map<number, number[]>()
  const terms = new Map<number, number>()
  /** Up to where each leader has sent its log: at `leader * servers + peer`. */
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
    // A leader that miscounts by one is no change of members.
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
