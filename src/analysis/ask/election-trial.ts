// A trial of one server's election: on a copy of the simulation, that server campaigns, and no other server times out.
// *Ask* reports the result, and *Elect* adds the trial's interventions to the script.

import { max } from 'd3-array'
import type { Micros, ServerId, Term } from '#core/base/ids.ts'
import type { AmendedRefusalReason } from '#core/bugs/amended-facts.ts'
import type { Configuration } from '#core/raft/model/configuration.ts'
import { isLogBehind } from '#core/raft/model/log.ts'
import type { Message } from '#core/raft/model/messages.ts'
import { currentConfiguration, findPeer } from '#core/raft/model/server.ts'
import type { SimulationObserver } from '#core/simulation/cluster/event-context.ts'
import { type Host, isHostRunning } from '#core/simulation/cluster/host.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { World } from '#core/simulation/world.ts'
import { spendEvents } from '../goals/event-budget.ts'
import { areConnected, countVotersTowardQuorum, isQuorum } from '../queries/cluster.ts'
import { carriesEntries } from '../queries/obstacles.ts'
import { summarizeCluster } from '../queries/world.ts'
import {
  type ForkedSimulation,
  type ForkedSimulationScript,
  listMovingMessages,
  maxRoundTripMicros,
} from './forked-simulation.ts'

/** The result of simulating one server's election. */
export interface ElectionTrial {
  readonly server: ServerId
  readonly wins: boolean
  /**
   * Why the server started no election, or `null` if it started one.
   * - `leads`: it is already leader, and a quorum answers its heartbeats.
   * - `unconfirmed`: it acts as leader, but no quorum answers.
   * - `learner`: it is a permanent learner.
   * - `waits`: it timed out but declined to become a candidate, for example because it is not a member.
   */
  readonly noElectionReason: 'down' | 'paused' | 'leads' | 'unconfirmed' | 'learner' | 'waits' | null
  /** Whether an election timed out while the candidate's vote requests were waiting for a disk write. */
  readonly waitedForDisk: boolean
  /** The other servers that voted for the candidate in `term`. */
  readonly voters: readonly ServerId[]
  /**
   * `why` is one of Raft's reasons, amended with one that only a deliberate bug produces. Three need explaining:
   * - `LogBehind`: the candidate's log is less up-to-date than the voter's (§5.4.1).
   * - `LogShorter`: the voter has the bug of comparing only the logs' lengths, and the candidate's is shorter.
   * - `HearsLeader`: the voter has heard from a leader recently (Thesis §4.2.3).
   */
  readonly refusals: readonly { readonly voter: ServerId; readonly why: AmendedRefusalReason }[]
  /** The term of the election that this result describes, or `null` if the server started none. */
  readonly term: Term | null
}

/** A trial, and the future in which it ran. */
export interface RecordedTrial {
  readonly trial: ElectionTrial
  readonly future: ForkedSimulation
  /** What has happened up to the victory, or else to the last answer. The future may have run on from there. */
  readonly script: ForkedSimulationScript
  /** The voters whose latest answer in `script`, to any of the campaigns, was a refusal that a new term would not end. */
  readonly objections: ElectionTrial['refusals']
  /** The server's configuration at the end of `script`. */
  readonly configuration: Configuration
}

/** The simulated election's time limit, in election timeouts. A candidate may need several terms to win. */
const MAX_TIMEOUTS = 6
/** How often a server that persists is made to time out again. */
const MAX_FURTHER_TIMEOUTS = 5
/** The most events that one trial simulates. */
const MAX_EVENTS = 5_000

/** How a trial's server campaigns. */
interface TrialOptions {
  /** False to let a candidate's current election finish. */
  readonly timesOutNow?: boolean
  /**
   * Whether it waits out a lease, waits for slow answers, and times out again at once when a term has gone to others.
   * Otherwise, only its own timer starts further elections, and a rival that wins meanwhile keeps that from running out.
   */
  readonly persists?: boolean
}

/**
 * Finds out whether a running server can become leader or, if it already is leader, whether a quorum still follows it.
 * @param createFuture Starts a future from the present. It may be called twice.
 */
export function tryElection(
  createFuture: () => ForkedSimulation,
  id: ServerId,
  { persists = false }: Pick<TrialOptions, 'persists'> = {},
): RecordedTrial {
  const future = createFuture()
  const { role, currentTerm } = (future.world.hostOf(id) as Host).server
  if (role !== 'candidate') return runElectionTrial(future, id, { persists })
  // Timing out discards the votes that a candidate already has, so first let its current election finish.
  const ongoing = runElectionTrial(future, id, { persists, timesOutNow: false })
  if (ongoing.trial.wins && ongoing.trial.term === currentTerm) return ongoing
  const restarted = runElectionTrial(createFuture(), id, { persists })
  return ongoing.trial.wins && !restarted.trial.wins ? ongoing : restarted
}

/** Continues a future with only `id` able to start elections, until the result is known or a limit is reached. */
export function runElectionTrial(
  future: ForkedSimulation,
  id: ServerId,
  { timesOutNow = true, persists = true }: TrialOptions = {},
): RecordedTrial {
  const { world } = future
  const host = world.hostOf(id) as Host
  const { server } = host
  const { currentTerm: initialTerm, lastRpcId: lastRpcIdBeforeTrial } = server
  const hasAnsweredDuringTrial = (peer: ServerId) =>
    peer === id || (findPeer(server, peer)?.ackedRpc ?? 0) > lastRpcIdBeforeTrial
  const isConfirmedAsLeader = () =>
    server.role === 'leader' &&
    server.currentTerm === initialTerm &&
    isQuorum(countVotersTowardQuorum(currentConfiguration(server), world.settings, hasAnsweredDuringTrial))
  const observer = new VoteObserver(future, host, persists)
  world.observer = observer
  const roundTrips = persists ? 2 * MAX_TIMEOUTS : 2
  const deadline =
    future.now + MAX_TIMEOUTS * world.settings.electionTimeoutMax + roundTrips * observer.roundTripMicros
  let timeoutsLeft = persists ? MAX_FURTHER_TIMEOUTS : 0
  if (timesOutNow && server.role !== 'leader') future.interveneNow({ kind: 'TimeOut', server: id })
  for (let eventCount = 0; eventCount < MAX_EVENTS; eventCount++) {
    observer.noteLastAnswer()
    if (observer.isDecided() || isConfirmedAsLeader()) break
    // If the caller has limited the number of simulated events, this throws once the limit is exceeded.
    spendEvents(1)
    if (observer.needsNewTerm() && timeoutsLeft-- > 0) future.interveneNow({ kind: 'TimeOut', server: id })
    else if (!future.advanceWithoutTimeouts(deadline, observer.isWorthWaiting() ? undefined : id)) break
  }
  world.observer = null
  const result = { ...observer.result(), future }
  if (result.trial.wins || !isConfirmedAsLeader()) return result
  return { ...result, trial: { ...withoutElection(id, 'leads'), wins: true }, script: future.toScript() }
}

/** Returns the result for a server that starts no election. */
export const withoutElection = (
  server: ServerId,
  noElectionReason: ElectionTrial['noElectionReason'],
): ElectionTrial => ({
  server,
  wins: false,
  noElectionReason,
  waitedForDisk: false,
  voters: [],
  refusals: [],
  term: null,
})

/** Whether a refusal is due to the candidate's log, which a later term does not change. */
const isAboutLog = ({ kind }: AmendedRefusalReason): boolean => kind === 'LogBehind' || kind === 'LogShorter'

type Refusal = ElectionTrial['refusals'][number]
type Recording = Omit<RecordedTrial, 'trial' | 'future'>
type RecordedResult = Omit<RecordedTrial, 'future'>

const countAnswers = ({ voters, refusals }: Pick<ElectionTrial, 'voters' | 'refusals'>): number =>
  voters.length + refusals.length

/** Collects one candidate's votes and refusals from the facts. */
class VoteObserver implements SimulationObserver {
  readonly roundTripMicros: number
  private readonly future: ForkedSimulation
  private readonly world: World
  private readonly id: ServerId
  private readonly host: Host
  private readonly persists: boolean
  /** A trial starts and stops no server and changes no link, so the reach stays as it was. */
  private readonly isInReach: (id: ServerId) => boolean
  private waitedForDisk = false
  private term: Term | null = null
  private voters: ServerId[] = []
  private refusals: Refusal[] = []
  /** By voter, for those whose latest answer to any of the campaigns was one. */
  private readonly latestRefusals = new Map<ServerId, Refusal>()
  private hasBecomeLeader = false
  /** Set if the server declined to run at its latest timeout, with the configuration that it had then. */
  private declined: { readonly configuration: Configuration; readonly isForLease: boolean } | null = null
  /** The result of the previous election, in case the current one does not finish in time. */
  private previousResult: RecordedResult | null = null
  /** When the server last timed out, or a voter last gave it a new answer. */
  private lastActivityAt: Micros
  /** The future up to where the messages of that activity had all arrived or were overdue, or `null` until then. */
  private answered: Recording | null = null
  /** `answered` cannot be set before this time, which saves going through the messages after every event. */
  private awaitedUntil = 0

  constructor(future: ForkedSimulation, host: Host, persists: boolean) {
    this.future = future
    this.persists = persists
    this.world = future.world
    this.id = host.id
    this.host = host
    this.roundTripMicros = maxRoundTripMicros(future.world)
    this.lastActivityAt = future.now
    const cluster = summarizeCluster(future.world)
    this.isInReach = (id) => areConnected(cluster, host.id, id)
  }

  fact(fact: Fact): void {
    switch (fact.kind) {
      case 'BecameCandidate':
      case 'PreVoteStarted':
        if (fact.server === this.id) this.beginElection(fact.term)
        return
      case 'VoteGranted':
      case 'PreVoteGranted':
        if (fact.candidate === this.id) this.latestRefusals.delete(fact.server)
        if (!this.isForCurrentElection(fact) || this.voters.includes(fact.server)) return
        this.voters.push(fact.server)
        return this.noteActivity()
      case 'VoteRefused':
      case 'PreVoteRefused':
        if (fact.candidate === this.id)
          this.latestRefusals.set(fact.server, { voter: fact.server, why: fact.why })
        if (!this.isForCurrentElection(fact) || this.refusals.some(({ voter }) => voter === fact.server))
          return
        this.refusals.push({ voter: fact.server, why: fact.why })
        return this.noteActivity()
      case 'BecameLeader':
        if (fact.server !== this.id) return
        this.hasBecomeLeader = true
        this.term = fact.term
        this.voters = fact.voters.filter((voter) => voter !== this.id)
        return
      case 'ElectionNotStarted':
        if (fact.server !== this.id) return
        this.declined = { configuration: this.configuration, isForLease: fact.why === 'LeaseMayBeValid' }
        return this.noteActivity()
    }
  }

  /** A server that has resumed can win and be deposed in one microsecond, so one that persists must still lead. */
  private get wins(): boolean {
    return this.hasBecomeLeader && (!this.persists || this.host.server.role === 'leader')
  }

  private get configuration(): Configuration {
    return currentConfiguration(this.host.server)
  }

  private isForCurrentElection(answer: { readonly candidate: ServerId; readonly term: Term }): boolean {
    return answer.candidate === this.id && answer.term === this.term
  }

  private beginElection(term: Term): void {
    // `this.term` is still the term of the election that has just timed out.
    this.waitedForDisk ||= this.host.writing.heldMessages.some(
      ({ message }) => message.kind === 'RequestVote' && message.term === this.term,
    )
    if (this.voters.length + this.refusals.length > 0) this.previousResult = this.result()
    this.declined = null
    this.term = term
    this.voters = []
    this.refusals = []
    this.noteActivity()
  }

  private noteActivity(): void {
    this.lastActivityAt = this.world.now
    this.answered = null
  }

  /** Sets `answered` once the time for it has come. Call it after each event. */
  noteLastAnswer(): void {
    const { now, hosts } = this.world
    if (this.answered !== null || now < this.awaitedUntil || !this.future.isInstantOver) return
    const isAwaited = ({ message }: { readonly message: Message }) =>
      this.isOwnRequest(message) || this.isAnswer(message)
    const moving = listMovingMessages(this.world).filter(isAwaited)
    const isUnsent = hosts.some(({ writing }) => writing.heldMessages.some(isAwaited))
    // On a slow link, some retry to a silent server is always on its way.
    const overdueAt = this.lastActivityAt + this.roundTripMicros
    if ((moving.length === 0 && !isUnsent) || now > overdueAt) this.answered = this.record()
    else this.awaitedUntil = Math.min(overdueAt, max(moving, ({ endsAt }) => endsAt) ?? now)
  }

  private record(): Recording {
    const objections = [...this.latestRefusals.values()].filter((refusal) => this.isLasting(refusal))
    return { script: this.future.toScript(), objections, configuration: this.configuration }
  }

  /** Whether a voter would refuse in a new term too. A leader may have repaired the candidate's log since it asked. */
  private isLasting({ voter, why }: Refusal): boolean {
    const [own, voters] = [this.host.server.log, (this.world.hostOf(voter) as Host).server.log]
    if (why.kind === 'LogShorter') return own.length < voters.length
    return why.kind === 'HearsLeader' || (why.kind === 'LogBehind' && isLogBehind(own, voters))
  }

  private isOwnRequest({ kind, from }: Message): boolean {
    return from === this.id && (kind === 'RequestVote' || kind === 'PreVote')
  }

  private isAnswer({ kind, to }: Message): boolean {
    return to === this.id && (kind === 'RequestVoteReply' || kind === 'PreVoteReply')
  }

  /** Whether the candidate has won, declines to run, or cannot win in any term because of its log or its reach. */
  isDecided(): boolean {
    const { declined } = this
    if (this.wins) return !this.persists || this.future.isInstantOver
    if (declined?.isForLease && this.persists) return false
    // Entries that are on their way could change who its voters are, or make it one.
    if (declined !== null)
      return (
        declined.configuration === this.configuration && !this.awaitsEntries() && this.future.isInstantOver
      )
    // Wait for all the answers, so that the result matches what a student gets by comparing the logs.
    if (this.term === null || this.answered === null) return false
    const refusals = this.refusals.filter((refusal) => !this.persists || this.isLasting(refusal))
    const acceptsLog = (id: ServerId) => !refusals.some(({ voter, why }) => voter === id && isAboutLog(why))
    if (!this.isQuorum(acceptsLog)) return true
    return !this.isQuorum((id) => acceptsLog(id) && this.isInReach(id)) && !this.awaitsEntries()
  }

  /** Whether the server should time out now, because it was deposed or its term has gone to others. */
  needsNewTerm(): boolean {
    if (this.answered === null || this.declined !== null || !isHostRunning(this.host)) return false
    if (!this.mayGetQuorum(this.refusals.filter((refusal) => this.isLasting(refusal)))) return false
    if (this.host.server.role === 'follower') return true
    return this.refusals.some(({ why }) => why.kind === 'AlreadyVoted') && !this.mayGetQuorum()
  }

  /** Whether the server persists in a campaign, and answers are on their way or could still elect it. */
  isWorthWaiting(): boolean {
    const isCampaigning = this.term !== null && this.host.server.role !== 'follower'
    return this.persists && isCampaigning && (this.answered === null || this.mayGetQuorum())
  }

  /** Whether the servers in reach are a quorum without those that have refused. */
  private mayGetQuorum(refusals = this.refusals): boolean {
    return this.isQuorum((id) => this.isInReach(id) && refusals.every(({ voter }) => voter !== id))
  }

  private isQuorum(agrees: (id: ServerId) => boolean): boolean {
    return isQuorum(countVotersTowardQuorum(this.configuration, this.world.settings, agrees))
  }

  private awaitsEntries(): boolean {
    return listMovingMessages(this.world).some(
      ({ message, lossReason }) => lossReason === null && message.to === this.id && carriesEntries(message),
    )
  }

  result(): RecordedResult {
    const { id: server, wins, waitedForDisk, voters, refusals, term, previousResult } = this
    // The trial can end in the middle of an election. Assume that it did if fewer servers have answered than in the
    // previous election, and report that one instead. But a win, or a refusal of the log, is conclusive as it is.
    // So is a campaign that has been waited out.
    const isConclusive =
      wins || refusals.some(({ why }) => isAboutLog(why)) || (this.persists && this.answered !== null)
    const isCutShort =
      previousResult !== null && countAnswers({ voters, refusals }) < countAnswers(previousResult.trial)
    if (isCutShort && !isConclusive) return previousResult
    const noElectionReason = this.declined === null ? null : 'waits'
    return {
      trial: { server, wins, noElectionReason, waitedForDisk, voters, refusals, term },
      ...((!wins && this.answered) || this.record()),
    }
  }
}
