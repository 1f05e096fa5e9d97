// Replays a run, and keeps what a summary may tell. The page's own records would not do: a long run drops its oldest.

import { checkLastEvent } from '#analysis/causes/failure.ts'
import { canServerReachQuorum } from '#analysis/queries/cluster.ts'
import { logHasEntry, summarizeCluster } from '#analysis/queries/world.ts'
import type { ClientId, Micros, ServerId, Term } from '#core/base/ids.ts'
import { type SafetyViolation, violatesRaftGuarantee } from '#core/check/properties.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { entryAt, findTermAt, type LogEntry, lastTerm } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { SimulationEventTrigger, SimulationObserver } from '#core/simulation/cluster/event-context.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { getWorldPosition } from '#core/simulation/history/position.ts'
import { NO_EVENT } from '#core/simulation/model/event-index.ts'
import type { Fact, FactKind, FactOfKind } from '#core/simulation/model/facts.ts'
import { isInitialSettingsChange } from '#core/simulation/model/script.ts'
import type { World } from '#core/simulation/world.ts'
import { EntryLives } from './entry-lives.ts'
import { type Condition, listFaults, readCondition } from './faults.ts'
import type { SummaryClaim } from './sentences.ts'
import type { SummaryPosition, Vote } from './summary.ts'

/** Something that happened in the event with this index. */
export type Dated<T> = T & { readonly event: number }

export interface Campaign {
  readonly server: ServerId
  readonly term: Term
  /** Just before it began, or before its pre-vote did. */
  readonly start: SummaryPosition
  readonly isCutOff: boolean
}

/** A refused vote or pre-vote. `entry` is the voter's last, if the refusal is for a log that lacks it. */
export interface Refusal extends Vote {
  readonly term: Term
  readonly why: 'LogBehind' | 'HearsLeader' | 'AlreadyVoted'
  readonly isPreVote: boolean
  readonly entry: LogEntry | null
}

/** With `yieldsToTerm`, the voter had an entry that the candidate lacked, but the candidate's last term was later. */
type CastVote = Vote & { readonly term: Term; readonly yieldsToTerm: boolean }

/** The facts that are kept as they are, unless `isRoutine`. */
const KEPT_KINDS: ReadonlySet<FactKind> = new Set<FactKind>([
  'BecameLeader',
  'VoteSplit',
  'PreVoteStarted',
  'TermAdopted',
  'SteppedDown',
  'TimeoutNowTaken',
  'CommitHeld',
  'SnapshotTaken',
  'SnapshotInstalled',
  'CommandDuplicated',
  'ClientAnswered',
  'MessageLost',
  'MessageDelayed',
  'MessageDuplicated',
  'BugTriggered',
  'Impossible',
  'TooLong',
  'TooManyMessages',
])

const isRoutine = (fact: Fact): boolean =>
  (fact.kind === 'TermAdopted' && fact.role !== 'leader') ||
  (fact.kind === 'MessageLost' && fact.why !== 'Dropped') ||
  (fact.kind === 'MessageDuplicated' && !fact.byHand) ||
  (fact.kind === 'ClientAnswered' && (fact.result.kind === 'Done' || fact.result.kind === 'SessionOpened'))

/** What has happened in a run so far. Every list is in the order of its events. */
export class Account implements SimulationObserver {
  readonly world: World
  readonly lives = new EntryLives()
  readonly facts: Dated<{ readonly fact: Fact }>[] = []
  readonly campaigns: Dated<Campaign>[] = []
  readonly votes: Dated<CastVote>[] = []
  readonly refusals: Dated<Refusal>[] = []
  readonly faults: Dated<{ readonly at: Micros; readonly claim: SummaryClaim }>[] = []
  /** The positions just before each restart or heal that finds the logs unequal, or an entry uncommitted. */
  readonly returns: SummaryPosition[] = []
  /** The violations of Raft's guarantees, each with the position just after it. */
  readonly violations: (SafetyViolation & { readonly after: SummaryPosition })[] = []
  /** The latest state of every operation of each client, by its serial number. */
  readonly operations = new Map<ClientId, Map<number, ClientOperation>>()
  private hasEnded = false
  private readonly checker: RunChecker
  private readonly preVoteStarts = new Map<ServerId, SummaryPosition>()
  private readonly seenOperations: { lastSerial: number; lastDone: ClientOperation | undefined }[] = []
  /** The servers that a leader has made delete entries in the current event. */
  private erasing: ServerId[] = []
  /** The sides before the latest instant with interventions. Several of them can make one partition. */
  private instant: { readonly at: Micros; readonly sides: Condition['sides'] } | null = null
  /** Set while the current event is an intervention. */
  private act: {
    readonly before: Condition
    readonly areLogsSettled: boolean
    readonly facts: Fact[]
  } | null = null

  /** Starts to observe a world that has not run any event. */
  constructor(world: World) {
    this.world = world
    this.checker = new RunChecker(world)
    world.observer = this
    for (const { server } of world.hosts) {
      this.lives.observe(server, NO_EVENT, false)
      this.noteVotedFor(server)
    }
    const { initialViolation } = this.checker
    if (initialViolation === null) return
    this.violations.push({ ...initialViolation, after: this.position() })
    this.hasEnded = true
  }

  /** Runs the next event. Returns false if the run has ended. */
  advance(): boolean {
    const { world } = this
    if (this.hasEnded || !world.advance()) return false
    for (const { server } of world.hosts) this.observeLog(server)
    this.observeClients()
    this.observeAct()
    const { failures, isFatal } = checkLastEvent(world, this.checker)
    for (const { violation } of failures)
      if (violation !== null && violatesRaftGuarantee(violation))
        this.violations.push({ ...violation, after: this.position() })
    this.hasEnded = isFatal || world.halted !== null
    return true
  }

  /** Returns the position after the last event, or at the later time `at` if the run goes on. */
  position(at?: Micros): SummaryPosition {
    const { world } = this
    return { ...getWorldPosition(world, this.hasEnded ? world.now : at), eventCount: world.eventCount }
  }

  event(_index: number, _at: Micros, _cause: number, trigger: SimulationEventTrigger): void {
    if (this.erasing.length > 0) this.erasing = []
    if (trigger.kind !== 'Act' || isInitialSettingsChange(trigger.item)) return
    const { hosts, highestCommitIndex } = this.world
    const ends = hosts.map(({ server: { log } }) => `${log.length} ${lastTerm(log)}`)
    const areLogsSettled = new Set(ends).size === 1 && hosts[0]?.server.log.length === highestCommitIndex
    const before = readCondition(this.world)
    if (this.instant?.at !== this.world.now) this.instant = { at: this.world.now, sides: before.sides }
    this.act = { before: { ...before, sides: this.instant.sides }, areLogsSettled, facts: [] }
  }

  fact(fact: Fact): void {
    const { event } = this.world
    this.act?.facts.push(fact)
    if (KEPT_KINDS.has(fact.kind) && !isRoutine(fact)) this.facts.push({ event, fact })
    switch (fact.kind) {
      case 'EntriesErased':
      case 'SnapshotInstalled':
        return void this.erasing.push(fact.server)
      // Observe the log as soon as entries are applied, because a snapshot may compact them in the same event.
      case 'Applied':
        return this.observeLog(this.serverOf(fact.server))
      case 'PreVoteStarted':
        return void this.preVoteStarts.set(fact.server, this.positionBeforeEvent())
      case 'BecameCandidate':
        return this.noteCampaign(fact)
      case 'VariableEdited':
        return this.noteVotedFor(this.serverOf(fact.server))
      case 'VoteGranted':
        return this.noteVote(fact)
      case 'VoteRefused':
      case 'PreVoteRefused':
        return this.noteRefusal(fact)
      default:
    }
  }

  private serverOf(id: ServerId): Server {
    return (this.world.hostOf(id) as Host).server
  }

  private positionBeforeEvent(): SummaryPosition {
    const { now, eventCountAtTime, event } = this.world
    return { at: now, skip: eventCountAtTime - 1, eventCount: event }
  }

  private observeLog(server: Server): void {
    this.lives.observe(server, this.world.event, this.erasing.includes(server.id))
  }

  private observeClients(): void {
    for (const [i, { id, lastSerial, pending, done }] of this.world.clients.entries()) {
      const seen = this.seenOperations[i]
      const lastDone = done.at(-1)
      if (seen?.lastSerial === lastSerial && seen.lastDone === lastDone) continue
      this.seenOperations[i] = { lastSerial, lastDone }
      const operations = this.operations.get(id) ?? new Map<number, ClientOperation>()
      for (const operation of [...pending, ...done]) operations.set(operation.serial, operation)
      this.operations.set(id, operations)
    }
  }

  private observeAct(): void {
    const { act, world } = this
    if (act === null) return
    this.act = null
    const claims = listFaults(act.before, readCondition(world), act.facts)
    for (const claim of claims) this.faults.push({ event: world.event, at: world.now, claim })
    const isReturn =
      claims.some(({ id }) => id === 'restart' || id === 'resume') ||
      act.before.cuts.some(([from, to]) => !world.network.isCut(from, to))
    if (isReturn && !act.areLogsSettled) this.returns.push(this.positionBeforeEvent())
  }

  private noteCampaign({ server, term, why }: FactOfKind<'BecameCandidate'>): void {
    const { event } = this.world
    const cluster = summarizeCluster(this.world)
    const isCutOff = cluster.servers.some((own) => own.id === server && !canServerReachQuorum(cluster, own))
    const preVoteStart = why === 'PreVotes' ? this.preVoteStarts.get(server) : undefined
    const start = preVoteStart ?? this.positionBeforeEvent()
    this.campaigns.push({ event, server, term, start, isCutOff })
    this.noteVotedFor(this.serverOf(server))
  }

  /** Notes a vote that no RequestVote asked for: a candidate's own, or one from the initial state or an edit. */
  private noteVotedFor({ id: voter, currentTerm: term, votedFor: candidate }: Server): void {
    if (candidate !== null)
      this.votes.push({ event: this.world.event, term, voter, candidate, yieldsToTerm: false })
  }

  private noteVote({ server: voter, candidate, term, isRepeat, logs }: FactOfKind<'VoteGranted'>): void {
    if (isRepeat || logs === undefined) return
    const { voterLast, candidateLast } = logs
    // The user may have edited the candidate's log since its request.
    const { log } = this.serverOf(candidate)
    const yieldsToTerm =
      voterLast.term < Math.min(candidateLast.term, lastTerm(log)) && !logHasEntry(log, voterLast)
    this.votes.push({ event: this.world.event, term, voter, candidate, yieldsToTerm })
  }

  private noteRefusal(fact: FactOfKind<'VoteRefused' | 'PreVoteRefused'>): void {
    const { server: voter, candidate, term, why } = fact
    const isPreVote = fact.kind === 'PreVoteRefused'
    const isRival = why.kind === 'AlreadyVoted' && (why.votedFor === voter || isPreVote)
    if (isRival || (why.kind !== 'LogBehind' && why.kind !== 'HearsLeader' && why.kind !== 'AlreadyVoted'))
      return
    const { log } = this.serverOf(voter)
    const last = why.kind === 'LogBehind' ? why.voterLast : null
    const isLacked =
      last !== null &&
      findTermAt(log, last.index) !== null &&
      !logHasEntry(this.serverOf(candidate).log, last)
    const entry = isLacked ? entryAt(log, last.index) : null
    this.refusals.push({ event: this.world.event, voter, candidate, term, why: why.kind, isPreVote, entry })
  }
}
