import { type Condition, endOf, type FactRecord, type MessageEnd, plannedEnd, recordOf } from './columns.ts'
import type { Flight } from './flight.ts'
import { Records } from './records.ts'
import type { World } from './world.ts'

/** Writes down what happens in a run, event by event, from a moment on. */
export class Recording extends Records {
  /** The event that comes next: all before it are recorded. */
  end: number
  /** The latest condition of each server, by id. */
  private latest: (Condition | undefined)[] = []
  /** Messages whose ends are no longer as they were recorded: the code that reports them empties this list. */
  readonly changed = new Set<number>()

  /** Begins where the world is. What was told before is said again. */
  constructor(world: World, told: readonly FactRecord[], kept: number) {
    super(kept)
    this.complete = world.events
    this.end = world.events
    this.facts.push(...told)
    this.messages.push(...underWay(world).map(recordOf))
    this.noteConditions(world)
  }

  sent(flight: Flight): void {
    this.messages.push(recordOf(flight))
  }

  ended(flight: Flight, how: 'arrived' | 'lost', { now }: World): void {
    this.change(flight, endOf(flight, now, how === 'lost'))
  }

  /** What is on its way may end elsewhere than was thought. */
  redirected(world: World): void {
    for (const flight of underWay(world)) this.change(flight, plannedEnd(flight))
  }

  /** An event is over. */
  after(world: World): void {
    this.noteConditions(world)
    this.end = world.events
    this.forget()
  }

  /** Goes on from an earlier moment, at which the world is. */
  backTo(world: World): void {
    this.end = world.events
    this.cutTo(this.end)
    this.latest = []
    for (const condition of this.conditions) this.latest[condition.server] = condition
    this.redirected(world)
  }

  private change({ serial }: Flight, end: MessageEnd): void {
    const place = this.placeOf(serial)
    const old = this.messages[place]
    if (old === undefined || hasSameEnd(old, end)) return
    this.messages[place] = { ...old, ...end }
    this.changed.add(serial)
  }

  /** Looks at every server, to see what has changed. */
  private noteConditions({ hosts, now: at, event }: World): void {
    for (const host of hosts) {
      const state = host.up ? (host.paused ? 'paused' : 'up') : 'down'
      const { role, currentTerm: term, id: server } = host.server
      const old = this.latest[server]
      if (old !== undefined && old.role === role && old.term === term && old.state === state) continue
      const condition: Condition = { event, at, server, role, term, state }
      this.conditions.push(condition)
      this.latest[server] = condition
    }
  }
}

/** Everything on its way in the order of sending, and what waits at paused servers. */
function underWay({ network, hosts }: World): Flight[] {
  const flights = [...network.flights.all(), ...hosts.flatMap(({ inbox }) => inbox)]
  return flights.sort((a, b) => a.serial - b.serial)
}

const hasSameEnd = (a: MessageEnd, b: MessageEnd): boolean =>
  a.endsAt === b.endsAt && a.lost === b.lost && a.place === b.place
