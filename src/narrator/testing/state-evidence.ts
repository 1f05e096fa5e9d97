// What the oracles of state claims see: the simulator's raw state and messages, but neither facts nor frames.

import { cross, greatest } from 'd3-array'
import type { ClaimValues } from '#content/narration/facts/claim.ts'
import { micros, type ServerId } from '#core/base/ids.ts'
import { type Configuration, listMembers } from '#core/raft/model/configuration.ts'
import { type EntryId, findTermAt, lastTerm } from '#core/raft/model/log.ts'
import { currentConfiguration, type Server } from '#core/raft/model/server.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import type { NetworkLinkSettings } from '#core/simulation/model/settings.ts'
import type { Act } from '#core/simulation/testing/short-scripts.ts'
import { World } from '#core/simulation/world.ts'
import { TimerLog } from './timer-log.ts'

/** Returns whether a sentence with these values is true of a run. */
export type StateOracle = (values: StatedValues, run: StateEvidence) => boolean

/** An oracle reads only the values that its sentence has. */
export type StatedValues = Omit<Required<ClaimValues>, keyof NamedServers> & NamedServers
type NamedServers = Record<'server' | 'leader' | 'sender' | 'recipient', ServerId> &
  Record<'servers' | 'peers', readonly ServerId[]>

/** A run that moves only forward, and remembers a little of its past. Its membership may change one server at a time. */
export class StateEvidence {
  readonly world: World
  readonly sent: InFlightMessage[] = []
  /** Each time that a server became a candidate or a leader. `at` is in µs. */
  readonly promotions: { id: ServerId; role: Server['role']; term: number; at: number }[] = []
  readonly timers: TimerLog

  constructor(setup: SimulationConfig) {
    this.world = new World(setup)
    this.timers = new TimerLog(this.world)
    this.world.observer = {
      sent: (flight) => this.sent.push(flight),
      ended: (flight, why) => this.timers.recordFlight({ ...flight, why }),
    }
  }

  advanceTo(eventCount: number): void {
    while (this.world.eventCount < eventCount && this.advance());
  }

  /** Runs until `isDone`, and returns false if that takes more than this many of the longest election timeouts. */
  reaches(isDone: (run: StateEvidence) => boolean, timeouts = 20): boolean {
    const deadline = this.world.now + timeouts * this.world.settings.electionTimeoutMax
    while (!isDone(this)) if (this.world.now > deadline || !this.advance()) return false
    return true
  }

  /** Returns a copy of the run in which `acts` have just happened, in place of the rest of the script. */
  after(...acts: readonly Act[]): StateEvidence {
    const { setup, interventionCount, now } = this.world
    const added = acts.map((act) => ({ at: micros(now + 1), skip: 0, act: act as Intervention }))
    const copy = new StateEvidence({
      ...setup,
      script: [...setup.script.slice(0, interventionCount), ...added],
    })
    copy.world.restore(this.world.snapshot())
    copy.reaches(({ world }) => world.interventionCount === world.setup.script.length)
    return copy
  }

  /** The interventions so far. */
  get acts(): Intervention[] {
    return this.world.setup.script.slice(0, this.world.interventionCount).map(({ act }) => act)
  }

  /** The latest configuration of the most up-to-date log. */
  get configuration(): Configuration {
    const servers = this.world.hosts.map(({ server }) => server)
    const newest = greatest(
      servers,
      (a, b) => lastTerm(a.log) - lastTerm(b.log) || a.log.length - b.log.length,
    )
    return currentConfiguration(newest as Server)
  }

  get ids(): readonly ServerId[] {
    return listMembers(this.configuration)
  }

  get majority(): number {
    return Math.floor(this.configuration.voters.length / 2) + 1
  }

  get leaders(): ServerId[] {
    return this.world.hosts
      .filter(({ up, paused, server }) => up && !paused && server.role === 'leader')
      .map(({ id }) => id)
  }

  host(id: ServerId): Host {
    const host = this.world.hostOf(id)
    if (host === undefined) throw new Error(`there is no server ${id}`)
    return host
  }

  server(id: ServerId): Server {
    return this.host(id).server
  }

  listIn(state: 'up' | 'down' | 'paused'): ServerId[] {
    const stateOf = ({ up, paused }: Host) => (up && paused ? 'paused' : up ? 'up' : 'down')
    return this.ids.filter((id) => stateOf(this.host(id)) === state)
  }

  link(from: ServerId, to: ServerId) {
    return this.world.network.effectiveSettings(from, to, this.world.settings)
  }

  /** Lists the directed links whose settings meet a condition, in ID order. */
  listLinks(matches: (settings: NetworkLinkSettings) => boolean): [ServerId, ServerId][] {
    const ids = this.world.ids()
    return cross(ids, ids).filter(([from, to]) => from !== to && matches(this.link(from, to)))
  }

  canSend(from: ServerId, to: ServerId): boolean {
    const isOpen = from === to || (!this.world.network.isCut(from, to) && this.link(from, to).loss < 1e6)
    return isOpen && [from, to].every((id) => this.host(id).up && !this.host(id).paused)
  }

  areConnected(a: ServerId, b: ServerId): boolean {
    return this.canSend(a, b) && this.canSend(b, a)
  }

  isJoint(id: ServerId): boolean {
    return currentConfiguration(this.server(id)).next !== null
  }

  /** Joint consensus takes a majority of each configuration (§6). */
  hasMajority(id: ServerId): boolean {
    const { voters, next } = currentConfiguration(this.server(id))
    return [voters, next ?? voters].every(
      (set) => 2 * set.filter((other) => this.areConnected(id, other)).length > set.length,
    )
  }

  entries(id: ServerId) {
    const { buffer, length, lastCompactedIndex } = this.server(id).log
    return buffer.slice(0, length - lastCompactedIndex)
  }

  has(id: ServerId, { index, term }: EntryId): boolean {
    return findTermAt(this.server(id).log, index) === term
  }

  isCommitted({ index, term }: EntryId): boolean {
    const { highestCommitIndex, committedTerms } = this.world
    return (
      index <= highestCommitIndex && committedTerms.findLast((first) => first.index <= index)?.term === term
    )
  }

  /** Whether a log has an entry, and differs from the committed log there or earlier. */
  isDoomed(entry: EntryId): boolean {
    return this.world.hosts.some(
      ({ id }) =>
        this.has(id, entry) &&
        this.entries(id).some(
          (own) =>
            own.index <= Math.min(entry.index, this.world.highestCommitIndex) && !this.isCommitted(own),
        ),
    )
  }

  private advance(): boolean {
    const { world } = this
    const before = world.hosts.map(({ server: { role, electionDue } }) => ({ role, electionDue }))
    if (!world.advance()) return false
    this.timers.recordEvent()
    for (const [i, { id, server }] of world.hosts.entries()) {
      const { role, electionDue, currentTerm: term } = server
      const isNewAttempt = role !== before[i]?.role || electionDue !== before[i].electionDue
      if (role !== 'follower' && isNewAttempt) this.promotions.push({ id, role, term, at: world.now })
    }
    return true
  }
}
