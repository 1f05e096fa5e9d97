import { lastIndex, lastTerm } from '../raft/model/log.ts'
import type { InFlightMessage } from './network.ts'
import {
  buildMessageOutcome,
  type FactRecord,
  type MessageOutcome,
  plannedMessageOutcome,
  RunRecords,
  type ServerStatusChange,
  toMessageRecord,
} from './records.ts'
import type { World } from './world.ts'

/** Records the messages, facts and server status changes of a running simulation. */
export class RunRecorder extends RunRecords {
  /** The index of the next event to record. */
  end: number
  /** The latest status of each server, indexed by ID. */
  private latest: (ServerStatusChange | undefined)[] = []
  /**
   * Serial numbers of messages whose outcome changed after they were recorded. The consumer clears this set.
   */
  readonly changed = new Set<number>()

  /**
   * Starts recording at the world's current event. `initialFacts` carries over facts from before that event.
   */
  constructor(world: World, initialFacts: readonly FactRecord[], minRetained: number) {
    super(minRetained)
    this.completeFromEvent = world.events
    this.end = world.events
    this.facts.push(...initialFacts)
    this.messages.push(
      ...listUndeliveredMessages(world).map((flight) => toMessageRecord(flight, isNews(flight, world))),
    )
    this.recordStatusChanges(world)
  }

  sent(flight: InFlightMessage, world: World): void {
    this.messages.push(toMessageRecord(flight, isNews(flight, world)))
  }

  ended(flight: InFlightMessage, outcome: 'arrived' | 'lost', { now }: World): void {
    this.change(flight, buildMessageOutcome(flight, now, outcome === 'lost'))
  }

  /** Refreshes the outcomes of all undelivered messages after an intervention. */
  redirected(world: World): void {
    for (const flight of listUndeliveredMessages(world)) this.change(flight, plannedMessageOutcome(flight))
  }

  /** Finishes recording the current event. */
  finishEvent(world: World): void {
    this.recordStatusChanges(world)
    this.end = world.events
    this.evictOldest()
  }

  /** Discards the records after the world's current event, once the world has been rewound. */
  rewindTo(world: World): void {
    this.end = world.events
    this.truncateFrom(this.end)
    this.latest = []
    for (const status of this.statusChanges) this.latest[status.server] = status
    this.redirected(world)
  }

  private change({ serial }: InFlightMessage, end: MessageOutcome): void {
    const index = this.indexOfMessage(serial)
    const old = this.messages[index]
    if (old === undefined || hasSameEnd(old, end)) return
    this.messages[index] = { ...old, ...end }
    this.changed.add(serial)
  }

  private recordStatusChanges({ hosts, now: at, event }: World): void {
    for (const host of hosts) {
      const state = host.up ? (host.paused ? 'paused' : 'up') : 'down'
      const { role, currentTerm: term, id: server } = host.server
      const old = this.latest[server]
      if (old !== undefined && old.role === role && old.term === term && old.state === state) continue
      const status: ServerStatusChange = { event, at, server, role, term, state }
      this.statusChanges.push(status)
      this.latest[server] = status
    }
  }
}

/**
 * Whether a message is worth watching. Heartbeats that tell a follower nothing new are not, nor are their replies,
 * nor the entries that a leader keeps resending to a follower that it cannot reach or hear from.
 */
function isNews({ message, lost }: InFlightMessage, { hosts, network }: World): boolean {
  if (message.kind === 'AppendEntriesReply')
    return lost !== 'Cut' && (!message.success || message.lastVouchedIndex > message.prevLogIndex)
  if (message.kind !== 'AppendEntries' && message.kind !== 'InstallSnapshot') return true
  const host = hosts[message.to - 1]
  if (host === undefined || !host.up || host.paused || lost === 'Cut') return false
  const { log, currentTerm, leaderId, commitIndex } = host.server
  const isReplyCut = network.isCut(message.to, message.from)
  if (isReplyCut && log.length === hosts[message.from - 1]?.server.log.length) return false
  return (
    message.kind === 'InstallSnapshot' ||
    message.entries.length > 0 ||
    message.term !== currentTerm ||
    message.from !== leaderId ||
    message.prevLogIndex > lastIndex(log) ||
    (message.prevLogIndex === lastIndex(log) && message.prevLogTerm !== lastTerm(log)) ||
    Math.min(message.leaderCommit, message.prevLogIndex) > commitIndex
  )
}

/** Returns the messages that are in flight or queued at paused servers, in sending order. */
function listUndeliveredMessages({ network, hosts }: World): InFlightMessage[] {
  const flights = [...network.inFlight.all(), ...hosts.flatMap(({ inbox }) => inbox)]
  return flights.sort((a, b) => a.serial - b.serial)
}

const hasSameEnd = (a: MessageOutcome, b: MessageOutcome): boolean =>
  a.endsAt === b.endsAt && a.lost === b.lost && a.place === b.place
