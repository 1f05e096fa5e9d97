// Runs a learner's program in place of the built-in Raft. The program owns the state, and after each of its handlers
// that state is copied into the simulator's `Server`. The timers, the store and the replies to clients stay here.

import { dequal } from 'dequal'
import { logIndex, micros, NEVER, serverId, term } from '#core/base/ids.ts'
import { RandomPurpose, randomUint32 } from '#core/base/random.ts'
import { rejectClientRequest } from '#core/raft/election/client-replies.ts'
import { resetElectionTimer } from '#core/raft/election/election-timer.ts'
import type { ServerInput } from '#core/raft/handle-input.ts'
import { isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { RaftContext } from '#core/raft/model/effects.ts'
import { appendToLog, copyLog, entriesBetween, type Log, lastIndex } from '#core/raft/model/log.ts'
import type { Message, ServerMessage } from '#core/raft/model/messages.ts'
import type { Server } from '#core/raft/model/server.ts'
import { applyNextEntry } from '#core/raft/replication/commit.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { HandlerCall, HandlerName, HandlerResult, SavedState } from '../sandbox/handler-call.ts'
import { ProgramError } from '../sandbox/program-error.ts'
import type { CallJournal } from './call-journal.ts'
import { CommandTable } from './command-table.ts'
import { toSimulatedReply, toSimulatedRequest } from './messages.ts'

/** One call of a handler in a run, with what is needed to check it. */
export interface HandlerStep extends HandlerResult {
  readonly server: number
  readonly peers: readonly number[]
  readonly handler: HandlerName
  readonly message: ServerMessage | null
  /** The server's variables before the call. */
  readonly before: Pick<Server, 'currentTerm' | 'role' | 'commitIndex' | 'lastApplied'>
  /** What the server would restart with after the call. */
  readonly disk: SavedState
  /** What it passed to `apply`, and how that compares with its log. */
  readonly applies: readonly (HandlerResult['applies'][number] & {
    /** Whether the value is the entry's. For an entry that no client sent, `null` will do too. */
    readonly isLogged: boolean
    /** Whether the entry is the next to apply, leaving aside those that no client sent. */
    readonly isNext: boolean
  })[]
}

type Invocation = Omit<HandlerCall, 'server'>

const EMPTY_DISK: SavedState = { currentTerm: 0, votedFor: null, log: [{ term: 0 }] }

/** The servers of one run. It keeps nothing that rewinding would have to undo. */
export class ProgramCluster {
  private readonly journal: CallJournal
  private readonly seed: number
  private readonly commands = new CommandTable()
  /** What each message in flight calls when it arrives. The arguments keep the program's own fields. */
  private readonly deliveries = new WeakMap<Message, Invocation>()

  constructor(journal: CallJournal, seed: number) {
    this.journal = journal
    this.seed = seed
  }

  /**
   * Has a host's server handle an input. Returns `null` if it is ignored, as are those that Figure 2 does not have.
   * @throws ProgramError if the program fails. `server` is then unchanged.
   */
  step(host: Host, input: ServerInput, context: RaftContext): HandlerStep | null {
    const { server } = host
    const invocation = this.chooseHandler(host, input, context)
    if (invocation === null) return null
    const { id, currentTerm, role, commitIndex, lastApplied } = server
    const peers = server.peers.map((peer) => peer.id)
    const { result, disk } = this.journal.call(host.programCallCount++, { server: id, ...invocation }, peers)
    if (result instanceof ProgramError) throw result
    if (result.saved !== null) this.copyDisk(host, result.saved)
    const step: HandlerStep = {
      ...result,
      server: id,
      peers,
      handler: invocation.handler,
      message: input.kind === 'Message' ? input.message : null,
      before: { currentTerm, role, commitIndex, lastApplied },
      disk: disk ?? EMPTY_DISK,
      applies: this.compareApplies(result, lastApplied),
    }
    this.copyState(server, step)
    updateTimers(server, step, context)
    this.sendMessages(server, step, invocation, context)
    applyEntries(server, step, context)
    return step
  }

  private compareApplies(
    { applies, state: { log } }: HandlerResult,
    lastApplied: number,
  ): HandlerStep['applies'] {
    return applies.map((applied, i) => {
      const { index, command } = applied
      const previous = applies[i - 1]?.index ?? lastApplied
      const skipped = log.slice(previous + 1, index)
      const logged = log[index]?.command
      return {
        ...applied,
        isLogged: dequal(command, logged) || (command === null && !this.commands.has(logged)),
        isNext: index > previous && !skipped.some((entry) => this.commands.has(entry.command)),
      }
    })
  }

  private chooseHandler(host: Host, input: ServerInput, { now }: RaftContext): Invocation | null {
    const isLeader = host.server.role === 'leader'
    switch (input.kind) {
      case 'Started':
      case 'Restarted':
        return this.start(host, now)
      case 'Tick':
        return { handler: isLeader ? 'onHeartbeatTimeout' : 'onElectionTimeout', args: [] }
      case 'ElectionTimeout':
        return isLeader ? null : { handler: 'onElectionTimeout', args: [] }
      case 'Heartbeat':
        return isLeader ? { handler: 'onHeartbeatTimeout', args: [] } : null
      case 'Message':
        return this.receive(input.message)
      default:
        return null
    }
  }

  private encodeInitialState({ currentTerm, votedFor, log }: Server): SavedState {
    const entries = entriesBetween(log, logIndex(1), lastIndex(log))
    const encoded = entries.map((entry) => ({ term: entry.term, command: this.commands.encode(entry) }))
    return { currentTerm, votedFor, log: [...EMPTY_DISK.log, ...encoded] }
  }

  private start({ server, programCallCount }: Host, now: number): Invocation {
    const { id, peers, currentTerm } = server
    const seed = randomUint32(this.seed, RandomPurpose.Program, id, now)
    const saved =
      this.journal.get(id, programCallCount - 1)?.disk ??
      (currentTerm > 0 ? this.encodeInitialState(server) : null)
    return { handler: 'onStart', args: [], start: { peers: peers.map((peer) => peer.id), seed, saved } }
  }

  private receive(message: ServerMessage): Invocation | null {
    if (message.kind !== 'ClientRequest') return this.deliveries.get(message) ?? null
    const { from: client, serial, session, firstOpen, command } = message
    if (!isKeyValueCommand(command)) return null
    return {
      handler: 'onCommand',
      args: [this.commands.encode({ command, request: { client, serial, session, firstOpen } })],
    }
  }

  private copyState(server: Server, { state, message }: HandlerStep): void {
    if (state.currentTerm !== server.currentTerm || server.leaderId === server.id) server.leaderId = null
    if (message?.kind === 'AppendEntries' && message.term === state.currentTerm)
      server.leaderId = message.from
    if (state.role === 'leader') server.leaderId = server.id
    server.currentTerm = term(state.currentTerm)
    server.votedFor = state.votedFor === null ? null : serverId(state.votedFor)
    server.role = state.role
    server.commitIndex = logIndex(state.commitIndex)
    this.copyLog(server.log, state)
  }

  /** A crashed server is drawn with what its disk holds. */
  private copyDisk({ disk, server }: Host, saved: SavedState): void {
    disk.currentTerm = term(saved.currentTerm)
    disk.votedFor = saved.votedFor === null ? null : serverId(saved.votedFor)
    disk.log = copyLog(server.log)
    this.copyLog(disk.log, saved)
  }

  /** Appending keeps the entries that are unchanged, so that observers see only real changes. */
  private copyLog(log: Log, state: SavedState): void {
    log.length = 0
    for (const [index, entry] of state.log.entries())
      if (index > 0) appendToLog(log, this.commands.decode(entry, index))
  }

  private sendMessages(server: Server, step: HandlerStep, { args }: Invocation, context: RaftContext): void {
    const send = (message: Message, invocation: Invocation) => {
      this.deliveries.set(message, invocation)
      context.out.send(message)
    }
    for (const sent of step.sends)
      send(toSimulatedRequest(server, sent, this.commands), {
        handler: `on${sent.kind}`,
        args: [sent.request],
      })
    const { message, reply } = step
    if (message?.kind === 'ClientRequest' && !step.acceptsCommand)
      rejectClientRequest(server, { client: message.from, serial: message.serial }, server.leaderId, context)
    if (reply !== null && (message?.kind === 'RequestVote' || message?.kind === 'AppendEntries'))
      send(toSimulatedReply(message, reply, server.leaderId), {
        handler: `on${message.kind}Reply`,
        args: [server.id, ...args, reply],
      })
  }
}

/** The state machine takes only the log's next command, so that the picture never makes up for a wrong `apply`. */
function applyEntries(server: Server, { applies, state: { log } }: HandlerStep, context: RaftContext): void {
  for (const { index, isLogged, isNext } of applies) {
    if (!isLogged || !isNext || index >= log.length) return
    while (server.lastApplied < index) applyNextEntry(server, context)
  }
}

/** The election timer fires once. It starts at boot and on stepping down, and only a leader has heartbeats. */
function updateTimers(server: Server, { handler, before, lines }: HandlerStep, context: RaftContext): void {
  const isLeader = server.role === 'leader'
  const changesOffice = isLeader !== (before.role === 'leader')
  if (handler === 'onElectionTimeout') server.electionDue = NEVER
  if (handler === 'onStart' || changesOffice || lines.timer !== undefined) resetElectionTimer(server, context)
  if (!changesOffice && handler !== 'onHeartbeatTimeout') return
  const due = isLeader ? micros(context.now + context.settings.heartbeatInterval) : NEVER
  for (const peer of server.peers) peer.heartbeatDue = due
}
