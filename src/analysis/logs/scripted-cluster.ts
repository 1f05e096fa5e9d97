// Steers a simulated cluster into a chosen state, with commands such as "let S2 win term 3" or "delay this message".
// The log board and practice questions use it to build a run that ends in a given set of logs.
//
// Each command comes down to interventions. They are recorded with their times in a script, from which the run can be
// played again.

import { dequal } from 'dequal'
import { logIndex, type Micros, millis, type ServerId, type Term } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { lastTerm, termAt } from '#core/raft/model/log.ts'
import type { LogEndPosition } from '#core/raft/model/log-end.ts'
import type { Server } from '#core/raft/model/server.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import type { Intervention, MessageId, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import { BASIC_CLUSTER_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { findEntryCommand, type LogBoardState } from './board.ts'

/** Settings under which only the script drives a run: timeouts never fire, and latency is constant. */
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

/** How long `runUntil` waits for its condition before throwing. Enough to send the longest log entry by entry. */
const WAIT_TIMEOUT_MICROS = millis(4000)

/** The delay that keeps a message in flight until it is released. Longer than any scripted run. */
const HOLD_DELAY_MICROS = millis(20_000)

/** A server reaches any term up to this one by timing out once for each term. */
const MAX_TERM_BY_TIMEOUTS = 99

/** Thrown when a `ScriptedCluster` does not reach the state that its caller is waiting for. */
export class ScriptDivergedError extends Error {}

/** A simulation whose script is built while it runs, so each intervention can wait for the previous one's effect. */
export class ScriptedCluster {
  /** The configuration that replays the run, including the script so far. */
  readonly setup: SimulationConfig
  readonly ids: readonly ServerId[]
  private readonly script: ScriptItem[] = []
  readonly world: World
  /** The servers that the current partition keeps together, usually around a leader or candidate. In ID order. */
  private connected: readonly ServerId[]
  /** Messages that stay in flight until `release` is called. */
  private readonly held: MessageId[] = []
  /** The value of the last command that `write` made up. */
  private lastValue = 0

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
    // The world reads its script lazily, so items can be appended while it runs.
    this.world = new World(this.setup)
    this.ids = this.world.ids()
    this.connected = this.ids
  }

  get now(): Micros {
    return this.world.now
  }

  /** Applies an intervention at the next whole millisecond, which keeps the script readable. */
  intervene(intervention: Intervention): void {
    const at = millis(Math.floor(this.now / 1000) + 1)
    this.script.push({ ...beforeEventsAt(at), act: intervention })
    this.runUntil(() => this.world.interventionCount === this.script.length)
  }

  /**
   * Runs the simulation until `isDone` returns true.
   * @throws ScriptDivergedError if that takes too long, or the simulation ends first.
   */
  runUntil(isDone: () => boolean): void {
    const deadline = this.now + WAIT_TIMEOUT_MICROS
    while (!isDone())
      if (this.world.nextAt() > deadline || !this.world.advance()) throw new ScriptDivergedError()
  }

  /** Runs until only held messages remain in flight. */
  drain(): void {
    this.runUntil(() => this.world.countUndeliveredMessages() === this.held.length)
  }

  /**
   * Partitions the given servers from the rest. If any of them is outside the group that is connected now, it first
   * waits until only held messages remain in flight.
   */
  connect(together: readonly ServerId[]): void {
    // Drain the network first, because restoring a link would let its blocked messages through.
    if (!together.every((id) => this.connected.includes(id))) this.drain()
    this.connectNow(together)
  }

  /** Partitions the given servers from the rest at once, without waiting for the messages in flight. */
  connectNow(together: readonly ServerId[]): void {
    const group = this.ids.filter((id) => together.includes(id))
    if (dequal(group, this.connected)) return
    this.connected = group
    const isWholeCluster = group.length === this.ids.length
    this.intervene(isWholeCluster ? { kind: 'Heal' } : { kind: 'Partition', groups: [group] })
  }

  /** Makes `candidate` start an election for `term` whose vote requests reach only `recipients`. */
  startElection(candidate: ServerId, term: Term, recipients: readonly ServerId[]): void {
    this.restartIfLeader(candidate)
    this.raiseTerm(candidate, (term - 1) as Term)
    this.connect([candidate, ...recipients])
    this.timeOut(candidate)
  }

  /**
   * Isolates a server and makes it time out until it reaches `term`. On the way to a high term, one edit stands for all
   * but the last timeout, which leaves the same state and keeps the script short.
   */
  raiseTerm(server: ServerId, term: Term): void {
    if (this.server(server).currentTerm >= term) return
    this.connect([server])
    if (term > MAX_TERM_BY_TIMEOUTS && this.server(server).currentTerm < term - 2) {
      this.restartIfLeader(server)
      this.intervene({ kind: 'SetVariable', server, name: 'currentTerm', value: term - 1 })
    }
    while (this.server(server).currentTerm < term) this.timeOut(server)
  }

  private timeOut(server: ServerId): void {
    // A leader does not time out, and in a single-server cluster even an isolated server wins every election.
    this.restartIfLeader(server)
    this.intervene({ kind: 'TimeOut', server })
  }

  /** Keeps the latest message between two servers in flight until `release` is called. */
  delay(from: ServerId, to: ServerId): void {
    const inFlight = this.world.network.inFlight.all().findLast(({ id }) => id.from === from && id.to === to)
    if (inFlight === undefined) throw new ScriptDivergedError()
    this.intervene({ kind: 'Delay', message: inFlight.id, by: HOLD_DELAY_MICROS })
    this.held.push(inFlight.id)
  }

  /** Like `delay`, but then runs until only held messages remain in flight. */
  hold(from: ServerId, to: ServerId): void {
    this.delay(from, to)
    // Let the sender's other messages arrive or be lost now, so that restoring a link later cannot deliver them.
    this.drain()
  }

  /**
   * Delivers the oldest held message between two servers.
   * @throws ScriptDivergedError if there is none.
   */
  release(from: ServerId, to: ServerId): void {
    const message = this.held.find((name) => name.from === from && name.to === to)
    if (message === undefined) throw new ScriptDivergedError()
    this.held.splice(this.held.indexOf(message), 1)
    this.intervene({ kind: 'Deliver', message })
  }

  private restartIfLeader(server: ServerId): void {
    if (this.server(server).role !== 'leader') return
    this.intervene({ kind: 'Crash', server })
    this.intervene({ kind: 'Restart', server })
  }

  /**
   * Sends client commands to the leader until its log has `length` entries. An entry for which `board` gives no
   * command sets x to a number that no other entry has, so that conflicting entries look different.
   */
  write(leader: ServerId, length: number, board: LogBoardState): void {
    const { log, currentTerm } = this.server(leader)
    const givenEntries = [
      ...board.flatMap(({ commands = [] }) => commands),
      ...(this.setup.initial ?? []).flatMap((server) => server.log),
    ]
    const usedValues = new Set(
      givenEntries.flatMap(({ command }) => ('value' in command ? [command.value] : [])),
    )
    const inventCommand = (): KeyValueCommand => {
      do this.lastValue++
      while (usedValues.has(`${this.lastValue}`))
      return { kind: 'Put', key: 'x', value: `${this.lastValue}` }
    }
    for (let index = log.length + 1; index <= length; index++) {
      const command = findEntryCommand(board, index, currentTerm) ?? inventCommand()
      this.intervene({ kind: 'Command', server: leader, command })
    }
    this.runUntil(() => this.server(leader).log.length === length)
  }

  /**
   * Like `write`, but the connected followers get the entries and their replies are lost, so the leader commits
   * nothing. Their logs must match the leader's. Leaves the leader isolated.
   */
  writeWithoutReplies(leader: ServerId, length: number, board: LogBoardState): void {
    const together = this.connected
    this.drain()
    this.connect([leader])
    this.write(leader, length, board)
    if (together.length === 1) return
    // Without replies, nextIndex stays put, so one request has to carry all the entries.
    const followers = this.server(leader).peers.filter(({ id }) => together.includes(id))
    const neededEntries = Math.max(...followers.map(({ nextIndex }) => length + 1 - nextIndex))
    const { maxEntries } = this.setup.settings
    const needsLargerRequests = neededEntries > maxEntries
    if (needsLargerRequests) this.intervene({ kind: 'Change', settings: { maxEntries: neededEntries } })
    this.connect(together)
    this.intervene({ kind: 'Heartbeat', server: leader })
    this.runUntil(() => together.every((id) => this.isEqualUpTo(length, id, leader)))
    // Cut the leader off again while the replies are still in flight.
    this.connect([leader])
    this.drain()
    if (needsLargerRequests) this.intervene({ kind: 'Change', settings: { maxEntries } })
  }

  server(id: ServerId): Server {
    const host = this.world.hostOf(id)
    if (host === undefined) throw new ScriptDivergedError()
    return host.server
  }

  /** Whether two servers' logs share their first `length` entries, assuming Log Matching holds. */
  isEqualUpTo(length: number, server: ServerId, other: ServerId): boolean {
    const log = this.server(server).log
    const otherLog = this.server(other).log
    if (log.length < length || otherLog.length < length) return false
    return termAt(log, logIndex(length)) === termAt(otherLog, logIndex(length))
  }

  logEnd(id: ServerId): LogEndPosition {
    const { log } = this.server(id)
    return { term: lastTerm(log), index: log.length }
  }
}
