import {
  type FactRecord,
  type MessageOutcome,
  messageOutcome,
  plannedMessageOutcome,
  type ServerStatusChange,
  toMessageRecord,
} from './columns.ts'
import type { InFlightMessage } from './flight.ts'
import { RunRecords } from './records.ts'
import type { World } from './world.ts'

/** Writes down what happens in a run, event by event, from a moment on. */
export class RunRecorder extends RunRecords {
  /** The event that comes next: all before it are recorded. */
  end: number
  /** The latest condition of each server, by id. */
  private latest: (ServerStatusChange | undefined)[] = []
  /** Messages whose ends are no longer as they were recorded: the code that reports them empties this list. */
  readonly changed = new Set<number>()

  /** Begins where the world is. What was told before is said again. */
  constructor(world: World, initialFacts: readonly FactRecord[], minRetained: number) {
    super(minRetained)
    this.complete = world.events
    this.end = world.events
    this.facts.push(...initialFacts)
    this.messages.push(...listUndeliveredMessages(world).map(toMessageRecord))
    this.recordStatusChanges(world)
  }

  sent(flight: InFlightMessage): void {
    this.messages.push(toMessageRecord(flight))
  }

  ended(flight: InFlightMessage, how: 'arrived' | 'lost', { now }: World): void {
    this.change(flight, messageOutcome(flight, now, how === 'lost'))
  }

  /** What is on its way may end elsewhere than was thought. */
  redirected(world: World): void {
    for (const flight of listUndeliveredMessages(world)) this.change(flight, plannedMessageOutcome(flight))
  }

  /** An event is over. */
  after(world: World): void {
    this.recordStatusChanges(world)
    this.end = world.events
    this.evictOldest()
  }

  /** Goes on from an earlier moment, at which the world is. */
  backTo(world: World): void {
    this.end = world.events
    this.truncateFrom(this.end)
    this.latest = []
    for (const condition of this.conditions) this.latest[condition.server] = condition
    this.redirected(world)
  }

  private change({ serial }: InFlightMessage, end: MessageOutcome): void {
    const place = this.indexOfMessage(serial)
    const old = this.messages[place]
    if (old === undefined || hasSameEnd(old, end)) return
    this.messages[place] = { ...old, ...end }
    this.changed.add(serial)
  }

  /** Looks at every server, to see what has changed. */
  private recordStatusChanges({ hosts, now: at, event }: World): void {
    for (const host of hosts) {
      const state = host.up ? (host.paused ? 'paused' : 'up') : 'down'
      const { role, currentTerm: term, id: server } = host.server
      const old = this.latest[server]
      if (old !== undefined && old.role === role && old.term === term && old.state === state) continue
      const condition: ServerStatusChange = { event, at, server, role, term, state }
      this.conditions.push(condition)
      this.latest[server] = condition
    }
  }
}

/** Everything on its way in the order of sending, and what waits at paused servers. */
function listUndeliveredMessages({ network, hosts }: World): InFlightMessage[] {
  const flights = [...network.flights.all(), ...hosts.flatMap(({ inbox }) => inbox)]
  return flights.sort((a, b) => a.serial - b.serial)
}

const hasSameEnd = (a: MessageOutcome, b: MessageOutcome): boolean =>
  a.endsAt === b.endsAt && a.lost === b.lost && a.place === b.place
