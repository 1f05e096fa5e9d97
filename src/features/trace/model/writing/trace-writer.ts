import { isServer, type Micros, type ServerId } from '#core/base/ids.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import { copyLog, entriesBetween, type Log } from '#core/raft/model/log.ts'
import type { Message } from '#core/raft/model/messages.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import type { Snapshot } from '#core/raft/model/state-machine.ts'
import type { SimulationEventTrigger, SimulationObserver } from '#core/simulation/cluster/event-context.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Fact, MessageLossReason } from '#core/simulation/model/facts.ts'
import type { World } from '#core/simulation/world.ts'
import { serializeLogEntry, serializeMessageFields } from './message-fields.ts'

/** A server's state as of its last written line. */
interface Written {
  up: boolean
  readonly state: Record<string, unknown>
  log: Log
  snapshot: Snapshot | null
  lastApplied: number
}

/** One trace line, ready to be serialized as JSON. `t` is in microseconds, and `node` is the server ID. */
export interface TraceOutputLine {
  readonly t: number
  readonly node: number
  readonly event: string
  readonly [field: string]: unknown
}

/** Observes a simulation and emits it as trace lines (docs/trace.md). Call `end` after the run to flush. */
export class TraceWriter implements SimulationObserver {
  private readonly world: World
  private readonly write: (line: TraceOutputLine) => void
  /** Whether every line contains the full state instead of only the changes. */
  private readonly whole: boolean
  private readonly written: Written[] = []
  private at = 0 as Micros
  /** An election that an intervention forces is not written as a timeout. */
  private isIntervention = false
  private received: Message | null = null
  private sends: Message[] = []

  constructor(world: World, write: (line: TraceOutputLine) => void, whole = false) {
    this.world = world
    this.write = write
    this.whole = whole
    this.at = world.now
    this.end()
  }

  event(_index: number, at: Micros, _cause: number, trigger: SimulationEventTrigger): void {
    this.end()
    this.isIntervention = trigger.kind === 'Act'
    this.at = at
  }

  sent({ message, name }: InFlightMessage): void {
    const isCopy = name.copy > 0 // Duplicated by the network.
    if (!isCopy && isServer(message.from) && isServer(message.to)) this.sends.push(message)
  }

  ended({ message }: InFlightMessage, lost: MessageLossReason | null): void {
    if (lost !== null) return
    // A resumed server receives several messages in one event.
    this.end()
    if (isServer(message.to)) this.received = message
  }

  fact(_fact: Fact): void {}

  /** Flushes the lines of the most recent event. Must be called after the run. */
  end(): void {
    const { received, sends } = this
    this.received = null
    this.sends = []
    if (received !== null) this.writeReceived(received, sends)
    for (const host of this.world.hosts) this.writeChange(host)
    for (const message of sends)
      this.line(message.from as ServerId, 'send', { peer: message.to, ...serializeMessage(message) })
    for (const host of this.world.hosts) this.writeApplied(host)
  }

  private writeReceived(message: Message, sends: Message[]): void {
    const to = message.to as ServerId
    if (message.kind === 'ClientRequest') {
      const { log, role } = (this.world.hosts[to - 1] as Host).server
      const entry = log.buffer[log.length - 1 - log.base]
      if (role === 'leader' && entry !== undefined && log.length > (this.written[to - 1]?.log.length ?? 0))
        this.line(to, 'propose', { index: entry.index, command: formatEntryPayload(entry.command) })
      return
    }
    const answer = sends.findIndex((sent) => sent.to === message.from && sent.kind === `${message.kind}Reply`)
    const [reply] = answer < 0 ? [] : sends.splice(answer, 1)
    const replied = reply === undefined ? {} : { reply: serializeMessageFields(reply) }
    this.line(to, 'recv', { peer: message.from, ...serializeMessage(message), ...replied })
  }

  private writeChange(host: Host): void {
    const { id, up, server } = host
    const written = this.written[id - 1]
    if (written !== undefined && written.up !== up) {
      written.up = up
      if (up) this.line(id, 'start')
      else this.write({ t: this.at, node: id, event: 'crash' })
    } else if (written === undefined) {
      this.line(id, 'start')
      if (!up) this.write({ t: this.at, node: id, event: 'crash' })
    } else if (up && this.hasChanged(host, written)) {
      const isTimeout = server.role === 'candidate' && server.currentTerm !== written.state['term']
      this.line(id, isTimeout && !this.isIntervention ? 'timeout' : 'state')
    }
  }

  private hasChanged({ server }: Host, written: Written): boolean {
    const now = stateOf(server)
    return Object.keys(now).some((key) => now[key] !== written.state[key]) || !isSameLog(server, written)
  }

  private writeApplied({ id, up, server }: Host): void {
    const written = this.written[id - 1]
    if (!up || written === undefined || written.lastApplied === server.lastApplied) return
    const from = (written.lastApplied + 1) as typeof server.lastApplied
    for (const { index, command } of entriesBetween(server.log, from, server.lastApplied))
      this.line(id, 'apply', { index, command: formatEntryPayload(command) })
    Object.assign(this.written[id - 1] as Written, { lastApplied: server.lastApplied })
  }

  private line(id: ServerId, event: string, about: object = {}): void {
    const { server, up } = this.world.hosts[id - 1] as Host
    const written = this.written[id - 1]
    const state = stateOf(server)
    const isWhole = this.whole || event === 'start' || written === undefined
    const changed = isWhole
      ? state
      : Object.fromEntries(Object.entries(state).filter(([key, value]) => written.state[key] !== value))
    const log = isWhole ? logOf(server) : logSince(server, written)
    this.write({ t: this.at, node: id, event, ...about, ...changed, ...log })
    const lastApplied = event === 'start' ? server.lastApplied : (written?.lastApplied ?? 0)
    this.written[id - 1] = { up, state, log: copyLog(server.log), snapshot: server.snapshot, lastApplied }
  }
}

const serializeMessage = (message: Message) => ({ type: message.kind, msg: serializeMessageFields(message) })

function stateOf(server: Host['server']): Record<string, unknown> {
  const { currentTerm: term, votedFor: vote, role, commitIndex: commit } = server
  const { voters, next } = currentConfiguration(server)
  return { term, vote, role, commit, members: next === null ? voters : null }
}

type StoredLog = Pick<Written, 'log' | 'snapshot'>

const isSameLog = ({ log: a, snapshot }: StoredLog, { log: b, snapshot: other }: StoredLog): boolean =>
  a.buffer === b.buffer && a.length === b.length && snapshot === other

function logOf({ log, snapshot }: StoredLog): object {
  const entries = log.buffer.slice(0, log.length - log.base).map(serializeLogEntry)
  if (snapshot === null) return { log: entries }
  const { lastIncludedIndex, lastIncludedTerm } = snapshot
  // The log's own boundary is what the server compares with prevLogTerm, even if a bug has made it wrong.
  if (log.base >= lastIncludedIndex) return { snap: [log.base, log.baseTerm], log: entries }
  return { snap: [lastIncludedIndex, lastIncludedTerm], logFrom: log.base + 1, log: entries }
}

/** Returns only the appended entries if the log merely grew, and otherwise the whole log. */
function logSince(now: StoredLog, before: StoredLog): object {
  if (isSameLog(now, before)) return {}
  const [log, was] = [now.log, before.log]
  if (log.buffer !== was.buffer || now.snapshot !== before.snapshot || log.length < was.length)
    return logOf(now)
  return {
    logFrom: was.length + 1,
    log: log.buffer.slice(was.length - was.base, log.length - log.base).map(serializeLogEntry),
  }
}
