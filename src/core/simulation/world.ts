import { AssertionFailedError } from '../base/assert.ts'
import {
  type ClientId,
  isServer,
  type LogIndex,
  logIndex,
  MANUAL_CLIENT_ID,
  type Micros,
  NEVER,
  type ServerId,
  serverId,
  type Term,
  WORKLOAD_CLIENT_ID,
} from '../base/ids.ts'
import { type ContextWithBugs, handleInputWithBugs } from '../bugs/handle-input-with-bugs.ts'
import type { ServerInput } from '../raft/handle-input.ts'
import { NO_CONFIGURATION } from '../raft/model/configuration.ts'
import { InvariantViolationError, type RaftContext } from '../raft/model/effects.ts'
import { entriesBetween } from '../raft/model/log.ts'
import type { Message } from '../raft/model/messages.ts'
import { initialConfiguration, type Server } from '../raft/model/server.ts'
import {
  type Client,
  type ClientContext,
  createClient,
  fireDueClientTimers,
  nextClientDeadline,
  onClientReply,
  rescheduleClientWorkload,
} from './cluster/clients.ts'
import { endDiskStall, flushPageCache } from './cluster/disk-events.ts'
import type { RunHalt, SimulationObserver } from './cluster/event-context.ts'
import {
  createHost,
  findCauseOfNextDiskEvent,
  findEventThatSetTimer,
  finishDiskWrite,
  type Host,
  holdMessageForDiskWrite,
  nextDiskEventTime,
  scheduleNextHostEvent,
} from './cluster/host.ts'
import type { InFlightMessage } from './cluster/network.ts'
import { Network } from './cluster/network.ts'
import { StaleReadDetector } from './cluster/stale-reads.ts'
import type { WorldState } from './cluster/world-state.ts'
import {
  copyWorldState,
  DEFAULT_RUN_LIMITS,
  findExceededRunLimit,
  lastCommittedIndexIn,
  type RunLimits,
} from './cluster/world-state.ts'
import { findAssumptionBrokenSoFar } from './interventions/broken-assumptions.ts'
import { hasBrokenRaftAssumptions } from './interventions/intervention-traits.ts'
import { executeIntervention } from './interventions/interventions.ts'
import { placeNewServer } from './interventions/site-interventions.ts'
import { NO_EVENT } from './model/event-index.ts'
import type { Fact, MessageLossReason } from './model/facts.ts'
import { getInitialSettingsChanges, type ScriptItem, type SimulationConfig } from './model/script.ts'
import type { Settings } from './model/settings.ts'
import { listDuplicates } from './observations/duplicates.ts'
import { noteMissedEntries } from './observations/log-gaps.ts'
import { trackCommandsSentOnce } from './observations/lost-commands.ts'
import { findSplitVote } from './observations/split-votes.ts'
import { SimulatedRaftContext } from './server-context.ts'

/** The number of undelivered messages above which the run halts, so that a flood cannot exhaust memory. */
const MAX_IN_FLIGHT_MESSAGES = 20_000

/** An implementation of Raft: it has a server handle one input. The built-in `handleInputWithBugs` ignores `host`. */
export type RaftImplementation = (
  server: Server,
  input: ServerInput,
  context: ContextWithBugs,
  host: Host,
) => void

/**
 * A deterministic discrete-event simulation of a cluster. `advance` executes the next event. It keeps no history, but
 * reports each event to its observer, with the event's cause and facts.
 *
 * Within one microsecond, messages come first, then disks and server timers, then clients. An intervention runs before
 * all of these, unless its `skip` lets some of them go first.
 */
export class World {
  readonly setup: SimulationConfig
  observer: SimulationObserver | null = null
  now = 0 as Micros
  /** The number of events started so far. Event indexes start at 0. */
  eventCount = 0
  /** The number of events that have started at the current simulated time, which several events can share. */
  eventCountAtTime = 0
  settings: Settings
  hosts: Host[]
  clients: Client[]
  network: Network
  /** When and why the run stopped permanently, or `null` if it can continue. */
  halted: RunHalt | null = null
  /** For each key, the log index of the last write acknowledged to a client. */
  ackedIndexByKey = new Map<string, LogIndex>()
  staleReads: StaleReadDetector
  /** The highest commitIndex that any server has ever had. Only the loss of committed entries lowers it. */
  highestCommitIndex = logIndex(0)
  /** The first committed entry of each term. Shared with snapshots of the world, so never mutated. */
  committedTerms: WorldState['committedTerms'] = []
  /** The number of script items executed so far. */
  interventionCount = 0
  /** The number of log entries that leaders have appended in this run. */
  entryCount = 0
  /** The number of terms that have begun in this run. */
  termCount = 0
  /** The number of terms that the initial state and edits have jumped over. `termCount` leaves them out. */
  skippedTermCount: number
  readonly seed: number
  private readonly handleInput: RaftImplementation
  private readonly limits: RunLimits
  /** Whether the script has a command that the client does not resend. Only such commands are checked for loss. */
  private readonly hasCommandsSentOnce: boolean
  private readonly serverContext: SimulatedRaftContext
  private readonly clientContext: ClientContext & {
    now: Micros
    event: number
    servers: number
    settings: Settings
    staleReads: StaleReadDetector
  }

  constructor(
    setup: SimulationConfig,
    limits = DEFAULT_RUN_LIMITS,
    handleInput: RaftImplementation = handleInputWithBugs,
  ) {
    this.handleInput = handleInput
    this.setup = setup
    this.limits = limits
    this.skippedTermCount = Math.max(0, ...(setup.initial ?? []).map(({ currentTerm }) => currentTerm))
    this.hasCommandsSentOnce = setup.script.some(({ act }) => act.kind === 'Command' && act.once)
    this.settings = { ...setup.settings, ...getInitialSettingsChanges(setup.script) }
    this.seed = setup.seed
    this.network = new Network(setup.seed)
    const ids = Array.from({ length: setup.servers }, (_, i) => serverId(i + 1))
    const configuration = initialConfiguration(ids)
    this.hosts = ids.map((id) => createHost(id, configuration, setup.initial?.[id - 1] ?? null))
    this.clients = [createClient(MANUAL_CLIENT_ID), createClient(WORKLOAD_CLIENT_ID)]
    this.staleReads = StaleReadDetector.create(setup.initial)
    this.serverContext = new SimulatedRaftContext(this)
    this.clientContext = {
      now: this.now,
      event: 0,
      seed: this.seed,
      servers: setup.servers,
      settings: this.settings,
      staleReads: this.staleReads,
      send: (request) => this.send(request),
      fact: (fact) => this.fact(fact),
      acknowledge: (key, index) =>
        this.ackedIndexByKey.set(key, logIndex(Math.max(index, this.ackedIndexByKey.get(key) ?? 0))),
    }
    for (const host of this.hosts) if (host.up) this.run(host, { kind: 'Started' })
    rescheduleClientWorkload(this.client(WORKLOAD_CLIENT_ID), this.forClient())
  }

  /** Returns the time of the next event, or `NEVER` if there is none. */
  nextAt(): Micros {
    if (this.halted !== null) return NEVER
    const item = this.setup.script[this.interventionCount]
    const due = this.nextUnscriptedEventTime()
    return item !== undefined && item.at < due ? (Math.max(item.at, this.now) as Micros) : due
  }

  /** Executes the next event. False if there is none, or if the run has stopped. */
  advance(): boolean {
    if (this.halted !== null) return false
    const due = this.nextUnscriptedEventTime()
    const item = this.setup.script[this.interventionCount]
    if (item !== undefined && this.isInterventionDue(item, due)) this.intervene(item)
    else if (due === NEVER) return false
    else this.runUnscriptedEvent(due)
    if (this.hasCommandsSentOnce) trackCommandsSentOnce(this)
    if (this.countUndeliveredMessages() > MAX_IN_FLIGHT_MESSAGES)
      this.halt({ kind: 'TooManyMessages', limit: MAX_IN_FLIGHT_MESSAGES })
    const excess = findExceededRunLimit(this, this.limits)
    if (excess !== null) this.halt(excess)
    return true
  }

  /** Counts undelivered messages: those in flight, queued at paused servers or waiting for a disk write. */
  countUndeliveredMessages(): number {
    let count = this.network.inFlight.size
    for (const { inbox, writing } of this.hosts) count += inbox.length + writing.heldMessages.length
    return count
  }

  /** The index of the current event, or `NO_EVENT` (-1) before the first one. */
  get event(): number {
    return this.eventCount - 1
  }

  hostOf(id: ServerId): Host | undefined {
    return this.hosts[id - 1]
  }

  /** Creates any missing servers up to the given ID. They start with an empty disk and no configuration (§6). */
  ensureServer(id: ServerId): void {
    while (this.hosts.length < id) {
      const server = serverId(this.hosts.length + 1)
      const host = createHost(server, { index: logIndex(0), configuration: NO_CONFIGURATION }, null)
      // The new server has missed every entry that a leader has so far.
      for (const other of this.hosts) noteMissedEntries(host, other.server)
      this.hosts.push(host)
      this.fact({ kind: 'ServerAdded', server })
      placeNewServer(this, server)
      this.run(host, { kind: 'Started' })
    }
  }

  client(id: ClientId): Client {
    return id === WORKLOAD_CLIENT_ID ? (this.clients[1] as Client) : (this.clients[0] as Client)
  }

  /** Returns the context in which a client can act during the current event. One object is reused for all calls. */
  forClient(): ClientContext {
    this.clientContext.now = this.now
    this.clientContext.event = this.event
    this.clientContext.settings = this.settings
    this.clientContext.servers = this.hosts.length
    this.clientContext.staleReads = this.staleReads
    return this.clientContext
  }

  /** Returns the context in which an edit can call the Raft core. */
  forServer(host: Host): RaftContext {
    return this.serverContext.forHost(host)
  }

  /** Call when an edit sets a term, so that the terms that it skips do not count toward the run's limit on terms. */
  skipToTerm(term: Term): void {
    // If 3 terms have begun and an edit sets term 10, then 7 terms were skipped.
    const termsNeverBegun = term - this.termCount
    this.skippedTermCount = Math.max(this.skippedTermCount, termsNeverBegun)
  }

  /** Updates the run's record of commits and reschedules the host, after an edit has changed its server. */
  afterEdit(host: Host): void {
    if (host.server.commitIndex > this.highestCommitIndex) this.recordCommit(host.server)
    scheduleNextHostEvent(host, this.now)
  }

  /** Reports a fact to the observer, if there is one. */
  fact(fact: Fact): void {
    this.observer?.fact?.(fact)
  }

  /** Hands a message to the network, unless it must wait for its sender's disk. */
  send(message: Message): void {
    const { from } = message
    if (isServer(from) && holdMessageForDiskWrite(this.hosts[from - 1] as Host, message, this.settings))
      return
    this.transmit(message)
  }

  private transmit(message: Message): void {
    const { flight, duplicate } = this.network.send(message, this.settings, this.now, this.event)
    const { from, to } = message
    // Remember this event as the cause of the next heartbeat or retry to the same recipient.
    if (isServer(from)) (this.hosts[from - 1] as Host).sendCauses[to] = this.event
    if (this.observer === null) return
    this.observer.sent?.(flight)
    if (duplicate === null) return
    this.observer.sent?.(duplicate)
    // The network made this copy at random.
    this.observer.fact?.({ kind: 'MessageDuplicated', from, to, message: message.kind, byHand: false })
  }

  /** Has a server process one input, then updates the run's counters and reschedules the host's next timer. */
  run(host: Host, input: ServerInput): void {
    const { server } = host
    // These are the values from before the input, to detect what it changes.
    const { electionDue, log, role, currentTerm, votedFor } = server
    const oldLogLength = log.length
    try {
      // The observer may supply a reporter, to which the server reports each Raft rule that it evaluates.
      const ruleReporter = this.observer?.input?.(host.id, input)
      this.handleInput(server, input, this.serverContext.forHost(host, ruleReporter), host)
    } catch (error) {
      // A failed assertion is normally a bug in this program. Once the user has broken Raft's assumptions, it is an
      // expected consequence, so turn it into a violation, which halts the run with an explanation.
      if (!(error instanceof AssertionFailedError) || !hasBrokenRaftAssumptions(this)) throw error
      throw new InvariantViolationError(server, { kind: 'Contradiction', assumed: error.assumed })
    }
    // If the election timer was reset, this event will be the cause of its timeout.
    if (server.electionDue !== electionDue) host.electionSetIn = this.event
    if (role !== server.role && server.role === 'leader') this.forgetLostCommits(server)
    if (server.votedFor !== votedFor || server.currentTerm !== currentTerm) this.reportSplitVote(server)
    if (server.commitIndex > this.highestCommitIndex) {
      this.reportDuplicates(server)
      this.recordCommit(server)
    }
    if (server.role === 'leader') this.entryCount += server.log.length - oldLogLength
    this.termCount = Math.max(this.termCount, server.currentTerm - this.skippedTermCount)
    scheduleNextHostEvent(host, this.now)
  }

  /** Whether anyone receives facts. If not, the work of finding them can be skipped. */
  private areFactsObserved(): boolean {
    return this.observer?.fact !== undefined
  }

  private reportSplitVote(voter: Server): void {
    if (!this.areFactsObserved()) return
    const fact = findSplitVote(voter, this)
    // Do not report the split if Raft's assumptions are broken: with a bug or a lost vote, a candidate may still win.
    if (fact && !hasBrokenRaftAssumptions(this)) this.fact(fact)
  }

  private reportDuplicates(leader: Server): void {
    if (this.areFactsObserved()) for (const fact of listDuplicates(leader, this)) this.fact(fact)
  }

  /** Stops counting entries as committed once a new leader lacks them because log tails were lost or edited. */
  private forgetLostCommits({ log, currentTerm }: Server): void {
    if (!this.hosts.some(({ hasLostLogTail, unsafeEditCount }) => hasLostLogTail || unsafeEditCount > 0))
      return
    // Delayed votes can elect a leader of term 2 after term 3 has committed entries. Such an outdated leader lacks
    // those entries although nothing was lost, so its log proves nothing.
    const lastCommittedTerm = this.committedTerms.at(-1)?.term ?? 0
    if (lastCommittedTerm >= currentTerm) return
    const lastKept = lastCommittedIndexIn(log, this)
    this.highestCommitIndex = lastKept
    this.committedTerms = this.committedTerms.filter(({ index }) => index <= lastKept)
  }

  /** Raises `highestCommitIndex` to a server's commitIndex, and notes the first committed entry of each new term. */
  private recordCommit({ log, commitIndex }: Server): void {
    for (const { index, term } of entriesBetween(log, logIndex(this.highestCommitIndex + 1), commitIndex))
      if (term !== this.committedTerms.at(-1)?.term)
        this.committedTerms = [...this.committedTerms, { index, term }]
    this.highestCommitIndex = commitIndex
  }

  /** Delivers a message. It is lost if the recipient is down, and queued if the recipient is paused. */
  arrive(flight: InFlightMessage): void {
    const { message } = flight
    if (message.kind === 'ClientReply') {
      this.reportDelivery(flight)
      onClientReply(this.client(message.to), message, this.forClient())
      return
    }
    const host = this.hosts[message.to - 1] as Host
    if (!host.up) return this.lose(flight, 'ServerDown')
    if (host.paused) {
      host.inbox.push(flight)
      this.noteUndelivered(message)
      const { from, to, kind } = message
      this.fact({ kind: 'MessageHeld', from, to, message: kind })
      return
    }
    this.reportDelivery(flight)
    this.run(host, { kind: 'Message', message })
  }

  private reportDelivery(flight: InFlightMessage): void {
    const lossReason = null
    this.observer?.ended?.(flight, lossReason)
  }

  /** Reports the loss of a message that has been taken out of the network. */
  lose(flight: InFlightMessage, why: MessageLossReason): void {
    const { from, to, kind } = flight.message
    this.noteUndelivered(flight.message)
    this.observer?.ended?.(flight, why)
    this.fact({ kind: 'MessageLost', from, to, message: kind, why })
  }

  /** Remembers that a follower has missed a leader's message, so that its later catching up can be recognized. */
  private noteUndelivered({ kind, from, to }: Message): void {
    if (kind === 'AppendEntries' || kind === 'InstallSnapshot')
      noteMissedEntries(this.hosts[to - 1] as Host, (this.hosts[from - 1] as Host).server)
  }

  /** Stops the run at the current event. Does nothing if it has already halted. */
  halt(fact: Fact): void {
    if (this.halted !== null) return
    this.fact(fact)
    this.halted = { at: this.now, event: this.event, fact }
  }

  snapshot(): WorldState {
    return copyWorldState(this)
  }

  /** Restores a snapshot taken from this run. */
  restore(from: WorldState): void {
    Object.assign(this, copyWorldState(from))
  }

  /** Returns the IDs of all servers in ascending order. */
  ids(): readonly ServerId[] {
    return this.hosts.map((host) => host.id)
  }

  /** Returns the time of the next event that is not an intervention. */
  private nextUnscriptedEventTime(): Micros {
    let due = this.network.inFlight.peek()?.endsAt ?? NEVER
    for (const host of this.hosts) if (host.wakeAt < due) due = host.wakeAt
    for (const client of this.clients) {
      const at = nextClientDeadline(client)
      if (at < due) due = at
    }
    return due
  }

  /** Whether a scripted intervention runs before the next ordinary event. `due` is the time of that event. */
  private isInterventionDue(item: ScriptItem, due: Micros): boolean {
    if (item.at < due) return true
    if (item.at > due) return false
    // Both are at the same time.
    const alreadyRunAtTime = this.now === due ? this.eventCountAtTime : 0
    return alreadyRunAtTime >= item.skip
  }

  /** Moves the clock to a new event, and counts the event. */
  private beginEvent(at: Micros): void {
    this.eventCountAtTime = at === this.now ? this.eventCountAtTime + 1 : 1
    this.now = at
    this.eventCount++
  }

  private intervene(item: ScriptItem): void {
    this.beginEvent(Math.max(item.at, this.now) as Micros)
    this.interventionCount++
    this.observer?.event?.(this.event, this.now, NO_EVENT, { kind: 'Act', item })
    this.haltOnViolation(() => executeIntervention(this, item.act))
  }

  /** Executes one event that is due at time `due`: a message's if there is one, else a host's, else a client's. */
  private runUnscriptedEvent(due: Micros): void {
    this.beginEvent(due)
    const flight = this.network.inFlight.peek()
    if (flight !== undefined && flight.endsAt === due) this.runMessageEvent(flight)
    else if (!this.tryRunHostEvent(due)) this.runClientEvent(due)
  }

  private runMessageEvent(flight: InFlightMessage): void {
    this.network.inFlight.pop()
    const { sentIn } = flight
    if (flight.lossReason !== null) {
      this.observer?.event?.(this.event, this.now, sentIn, { kind: 'Loss', flight })
      this.lose(flight, flight.lossReason)
      return
    }
    this.observer?.event?.(this.event, this.now, sentIn, { kind: 'Arrival', flight })
    this.haltOnViolation(() => this.arrive(flight))
  }

  /** Executes the disk or timer event of the first host that has one due. Returns false if none has. */
  private tryRunHostEvent(due: Micros): boolean {
    for (const host of this.hosts) {
      if (host.wakeAt !== due) continue
      if (nextDiskEventTime(host) <= this.now) this.runDiskEvent(host)
      else {
        const trigger = { kind: 'Timer', server: host.id } as const
        this.observer?.event?.(this.event, this.now, findEventThatSetTimer(host, this.now), trigger)
        this.haltOnViolation(() => this.run(host, { kind: 'Tick' }))
      }
      return true
    }
    return false
  }

  /**
   * Ends a stall, flushes the page cache or completes a write. A completed write releases the messages that
   * were waiting for it and tells the server what is now durable.
   */
  private runDiskEvent(host: Host): void {
    const { stall, currentWrite } = host.writing
    this.observer?.event?.(this.event, this.now, findCauseOfNextDiskEvent(host), {
      kind: 'Disk',
      server: host.id,
    })
    if (stall !== null) return endDiskStall(this, host)
    if (currentWrite === null) return flushPageCache(this, host)
    const { released, written } = finishDiskWrite(host, this.settings, this.now, this.event)
    if (released.length > 0) this.fact({ kind: 'MessagesReleased', server: host.id, count: released.length })
    for (const message of released) this.transmit(message)
    if (written !== null) this.haltOnViolation(() => this.run(host, { kind: 'Written', ...written }))
  }

  private runClientEvent(due: Micros): void {
    for (const client of this.clients) {
      if (nextClientDeadline(client) !== due) continue
      const cause = client.pending.find((operation) => operation.dueAt === due)?.cause ?? NO_EVENT
      this.observer?.event?.(this.event, this.now, cause, { kind: 'Client', client: client.id })
      fireDueClientTimers(client, this.forClient())
      return
    }
  }

  /** Runs `action` and halts the run if it throws an `InvariantViolationError`. */
  private haltOnViolation(action: () => void): void {
    try {
      action()
    } catch (error) {
      if (!(error instanceof InvariantViolationError)) throw error
      const brokenAssumption = findAssumptionBrokenSoFar(this.hosts)
      const fact = {
        kind: 'Impossible',
        server: error.server.id,
        rule: 'Fig. 3',
        invariant: error.invariant,
      } as const
      this.halt(brokenAssumption === null ? fact : { ...fact, brokenAssumption })
    }
  }
}
