import type { ServerId } from '#core/base/ids.ts'
import type { Message } from '#core/raft/model/messages.ts'
import type { Server } from '#core/raft/model/server.ts'
import { simulationTimeToHostClock } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { MessageLossReason } from '#core/simulation/model/facts.ts'
import type { World } from '#core/simulation/world.ts'

/** `why` is `null` unless the message was lost. */
export type Flight = InFlightMessage & { readonly why: MessageLossReason | null }

/** One election timer of `server`, and what happened anywhere in the cluster while it ran. */
export interface Timer {
  readonly server: ServerId
  /** The timers of other servers that ran out meanwhile. */
  readonly others: ExpiredTimer[]
  /** In µs on the server's own clock, as is `due`. */
  readonly setAt: number
  readonly due: number
  readonly flights: Flight[]
  /** The messages that waited for a disk. */
  readonly held: Set<Message>
  readonly paused: Set<ServerId>
}

/** `term` is the one that the server then sought. */
type ExpiredTimer = Timer & { readonly term: number }

/** Follows the election timers of a run, since only what happens while one runs can be why it runs out. */
export class TimerLog {
  private readonly world: World
  private readonly running: Timer[]
  /** The timers that started the latest election, or the latest round of pre-votes. */
  latest: readonly Timer[] = []

  constructor(world: World) {
    this.world = world
    this.running = world.hosts.map(({ server }) => startTimer(server))
  }

  /** Call this when a message arrives or is lost. */
  recordFlight(flight: Flight): void {
    for (const { flights } of this.running) flights.push(flight)
  }

  /** Call this after each event. */
  recordEvent(): void {
    const { hosts, now } = this.world
    for (const [i, { server, clock }] of hosts.entries()) {
      this.running[i] ??= startTimer(server)
      const timer = this.running[i]
      if (server.electionDue === timer.due) continue
      if (server.role !== 'follower' && simulationTimeToHostClock(clock, now) >= timer.due)
        this.expire(timer, server)
      this.running[i] = startTimer(server, this.listFlightsAlongsideReset(timer))
    }
    const held = hosts.flatMap(({ writing }) => writing.heldMessages)
    const paused = hosts.filter((host) => host.paused)
    for (const timer of this.running) {
      for (const { message } of held) timer.held.add(message)
      for (const { id } of paused) timer.paused.add(id)
    }
  }

  /** A vote request that resets a timer may arrive after the candidate's other requests have been lost. */
  private listFlightsAlongsideReset({ server, flights }: Timer): Flight[] {
    const reset = flights.findLast(
      ({ endsAt, message }) => endsAt === this.world.now && message.to === server,
    )
    return reset?.message.kind === 'RequestVote' ? flights.filter(({ endsAt }) => endsAt >= reset.sentAt) : []
  }

  private expire(timer: Timer, { role, currentTerm }: Server): void {
    for (const flight of this.world.network.inFlight.all()) timer.flights.push({ ...flight, why: null })
    const term = role === 'pre-candidate' ? currentTerm + 1 : currentTerm
    this.latest = [...timer.others.filter((other) => other.term === term), timer]
    for (const running of this.running) if (running !== timer) running.others.push({ ...timer, term })
  }
}

const startTimer = ({ id, electionSetAt, electionDue }: Server, flights: Flight[] = []): Timer => ({
  server: id,
  others: [],
  setAt: electionSetAt,
  due: electionDue,
  flights,
  held: new Set(),
  paused: new Set(),
})
