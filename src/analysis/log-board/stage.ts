import { logIndex, type Micros, millis, type ServerId, type Term } from '../../core/base/ids.ts'
import { isKeyValueCommand } from '../../core/raft/commands.ts'
import { entriesBetween, lastIndex, lastTerm, termAt } from '../../core/raft/log.ts'
import type { Server } from '../../core/raft/server.ts'
import type {
  InitialServerState,
  Intervention,
  MessageId,
  ScriptItem,
  SimulationConfig,
} from '../../core/simulation/script.ts'
import { BASIC_CLUSTER_SETTINGS, type Settings } from '../../core/simulation/settings.ts'
import { World } from '../../core/simulation/world.ts'
import type { LogEndPosition } from './board.ts'

/** A run that the script directs alone: nothing happens by itself, and every message takes the same time. */
const SCRIPTED_SETTINGS: Settings = {
  ...BASIC_CLUSTER_SETTINGS,
  electionTimeoutMin: millis(40_000),
  electionTimeoutMax: millis(60_000),
  heartbeatInterval: millis(30_000),
  rpcTimeout: millis(30_000),
  clientTimeout: millis(60_000),
  latencyMin: millis(10),
  latencyMax: millis(10),
}

/** Longer than any answer takes. */
const WAIT_TIMEOUT_MICROS = millis(2000)

/** Longer than any run takes. */
const HOLD_DELAY_MICROS = millis(20_000)

/** What was waited for does not happen. */
export class ScriptDivergedError extends Error {}

/** A cluster that runs while its script is written, so that each line comes when the one before it has had its effect. */
export class ScriptedCluster {
  readonly setup: SimulationConfig
  readonly ids: readonly ServerId[]
  private readonly script: ScriptItem[] = []
  readonly world: World
  /** The servers that hear each other and the present leader. */
  private connected: readonly ServerId[]
  /** Messages that are on their way until they are released. */
  private readonly held: MessageId[] = []

  constructor(
    servers: number,
    { initial = null, ...settings }: Partial<Settings & Pick<SimulationConfig, 'initial'>>,
  ) {
    this.setup = {
      seed: 1,
      servers,
      settings: { ...SCRIPTED_SETTINGS, ...settings },
      initial,
      script: this.script,
    }
    // The world reads the script line by line, so lines can be added while it runs.
    this.world = new World(this.setup)
    this.ids = this.world.ids()
    this.connected = this.ids
  }

  get now(): Micros {
    return this.world.now
  }

  /** Does something at the next whole millisecond, so that the script is easy to read. */
  intervene(act: Intervention): void {
    const at = millis(Math.floor(this.now / 1000) + 1)
    this.script.push({ at, skip: 0, act })
    this.runUntil(() => this.world.scriptDone === this.script.length)
  }

  runUntil(isDone: () => boolean): void {
    const deadline = this.now + WAIT_TIMEOUT_MICROS
    while (!isDone())
      if (this.world.nextAt() > deadline || !this.world.advance()) throw new ScriptDivergedError()
  }

  /** Lets some servers hear each other. The others hear each other too, but without a leader they say nothing. */
  connect(together: readonly ServerId[]): void {
    // A message that is stopped on its way would go on if its link were mended now.
    if (!together.every((id) => this.connected.includes(id)))
      this.runUntil(() => this.world.messages() === this.held.length)
    this.connectNow(together)
  }

  /** So that they also hear what has just been said. */
  connectNow(together: readonly ServerId[]): void {
    const group = this.ids.filter((id) => together.includes(id))
    if (`${group}` === `${this.connected}`) return
    this.connected = group
    const areAll = group.length === this.ids.length
    this.intervene(areAll ? { kind: 'Heal' } : { kind: 'Partition', groups: [group] })
  }

  /** A server starts an election that these servers hear of, in this term. */
  startElection(candidate: ServerId, term: Term, recipients: readonly ServerId[]): void {
    if (this.server(candidate).role === 'leader') this.restart(candidate)
    this.raiseTerm(candidate, (term - 1) as Term)
    this.connect([candidate, ...recipients])
    this.intervene({ kind: 'TimeOut', server: candidate })
  }

  /** A server that is alone starts elections that it cannot win. */
  raiseTerm(server: ServerId, term: Term): void {
    if (this.server(server).currentTerm >= term) return
    this.connect([server])
    while (this.server(server).currentTerm < term) {
      // A server that is alone in its cluster wins each time.
      if (this.server(server).role === 'leader') this.restart(server)
      this.intervene({ kind: 'TimeOut', server })
    }
  }

  /** Delays the message that a server has just sent to another until it is released. */
  delay(from: ServerId, to: ServerId): void {
    const flight = this.world.network.flights
      .all()
      .findLast(({ name }) => name.from === from && name.to === to)
    if (flight === undefined) throw new ScriptDivergedError()
    this.intervene({ kind: 'Delay', message: flight.name, by: HOLD_DELAY_MICROS })
    this.held.push(flight.name)
  }

  /** The same, and nobody else hears what it said. */
  hold(from: ServerId, to: ServerId): void {
    this.delay(from, to)
    // What it said to others would reach them if their links were mended now.
    this.runUntil(() => this.world.messages() === this.held.length)
  }

  release(from: ServerId, to: ServerId): void {
    const i = this.held.findIndex((name) => name.from === from && name.to === to)
    const [message] = this.held.splice(i, 1)
    if (message === undefined) throw new ScriptDivergedError()
    this.intervene({ kind: 'Deliver', message })
  }

  private restart(server: ServerId): void {
    this.intervene({ kind: 'Crash', server })
    this.intervene({ kind: 'Restart', server })
  }

  /** Clients send a leader commands until its log has this length. */
  write(leader: ServerId, length: number): void {
    for (let index = this.server(leader).log.length + 1; index <= length; index++) {
      const command = { kind: 'Put', key: 'x', value: `${index}` } as const
      this.intervene({ kind: 'Command', server: leader, command })
    }
    this.runUntil(() => this.server(leader).log.length === length)
  }

  server(id: ServerId): Server {
    const host = this.world.hostOf(id)
    if (host === undefined) throw new ScriptDivergedError()
    return host.server
  }

  /** Log Matching: if an entry has the same term in both logs, they are equal up to it. */
  isEqualUpTo(length: number, one: ServerId, other: ServerId): boolean {
    const [a, b] = [this.server(one).log, this.server(other).log]
    if (Math.min(a.length, b.length) < length) return false
    return termAt(a, logIndex(length)) === termAt(b, logIndex(length))
  }

  logEnd(id: ServerId): LogEndPosition {
    const { log } = this.server(id)
    return { term: lastTerm(log), index: log.length }
  }
}

/** What the servers have on their disks. */
export const captureDiskStates = (world: World): InitialServerState[] =>
  world.hosts.map(({ disk: { currentTerm, votedFor, log } }) => ({
    currentTerm,
    votedFor,
    log: entriesBetween(log, logIndex(1), lastIndex(log)).flatMap(({ term, command }) =>
      isKeyValueCommand(command) ? [{ term, command }] : [],
    ),
  }))
