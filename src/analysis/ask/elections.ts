// Answers "Who could win an election now?" Each server gets a trial: on a copy of the simulation, that server times out
// while the election timers of all the others are stopped, and the votes and refusals are recorded. The trial's result
// is then compared with the present state, because logs and terms can change while the vote requests travel.

import { unreachable } from '#core/base/assert.ts'
import { type Micros, NEVER, type ServerId, type Term } from '#core/base/ids.ts'
import type { AmendedRefusalReason } from '#core/bugs/amended-facts.ts'
import { isBugEffectActive } from '#core/bugs/bugs.ts'
import { type Configuration, isLearner } from '#core/raft/model/configuration.ts'
import type { Message } from '#core/raft/model/messages.ts'
import { currentConfiguration, findPeer } from '#core/raft/model/server.ts'
import type { SimulationObserver } from '#core/simulation/cluster/event-context.ts'
import { type Host, scheduleNextHostEvent } from '#core/simulation/cluster/host.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import { getWorldPosition } from '#core/simulation/history/position.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import { spendEvents } from '../goals/event-budget.ts'
import {
  canServerReachQuorum,
  countVotersTowardQuorum,
  isQuorum,
  type ServerSummary,
} from '../queries/cluster.ts'
import {
  carriesEntries,
  findOneWayLinks,
  isCandidateUnableToWin,
  type OneWayLinks,
} from '../queries/obstacles.ts'
import { isLogBehind, lacksCommittedEntry, summarizeCluster } from '../queries/world.ts'
import { maxRoundTripMicros } from './forked-simulation.ts'

/** The simulated result of one server starting an election while no other server times out. */
export interface ElectionForecast extends ElectionTrial {
  /** Whether the server can currently exchange messages with a quorum. */
  readonly reachesQuorum: boolean
  /** The server's links that work in only one direction. `null` if it has none, or reaches a quorum anyway. */
  readonly oneWayLinks: OneWayLinks | null
  /** Whether its log lacks the last committed entry (§5.4.1). */
  readonly lacksCommitted: boolean
  /** Set if a bug keeps candidates from voting for themselves. */
  readonly skipsOwnVote?: true
  /**
   * True if it is proven that this server cannot win the next election. Losing the simulated election does
   * not prove that.
   */
  readonly isRuledOut: boolean
  /**
   * The kinds of refusal that the present state does not explain. For example, a voter's log is not ahead of the
   * candidate's now, but gets ahead before the vote request arrives.
   */
  readonly futureReasons: readonly AmendedRefusalReason['kind'][]
  /**
   * Qualifies `LogBehind` in `futureReasons`: whether entries are already on their way to each voter whose log gets
   * ahead only during the trial. Meaningless, and always true, if there is no such voter.
   */
  readonly areEntriesInFlight: boolean
  /** Whether the server wins after catching up: one of its voters is, at present, still ahead of it. */
  readonly catchesUpFirst: boolean
}

/** The result of simulating one server's election. */
interface ElectionTrial {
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

/** The simulated election's time limit, in election timeouts. A candidate may need several terms to win. */
const MAX_TIMEOUTS = 6
/** The most events that one trial simulates. */
const MAX_EVENTS = 5_000

/** Predicts for each server whether it would win an election if it were the only one to time out (§5.2). */
export function forecastElections(setup: SimulationConfig, present: WorldState): readonly ElectionForecast[] {
  const cluster = summarizeCluster(present)
  return cluster.servers.map((server) => {
    const trial = tryCandidate(setup, present, server)
    return {
      ...trial,
      ...compareWithPresent(trial, present),
      reachesQuorum: canServerReachQuorum(cluster, server),
      oneWayLinks: findOneWayLinks(cluster, server),
      lacksCommitted: lacksCommittedEntry(present, (present.hosts[server.id - 1] as Host).server.log),
      ...(isBugEffectActive(present.settings, 'skipsOwnVote') && { skipsOwnVote: true }),
      isRuledOut: isCandidateUnableToWin(cluster, server),
    }
  })
}

/** Lists the messages that a simulated election can wait for. */
const listMovingMessages = (network: WorldState['network']) =>
  network.inFlight.all().filter((flight) => !isHeld(flight))

/** Works out which of a simulated election's votes and refusals the present state does not explain. */
function compareWithPresent(
  { server: candidate, wins, voters, refusals, term }: ElectionTrial,
  { hosts, network, settings }: WorldState,
): Pick<ElectionForecast, 'futureReasons' | 'areEntriesInFlight' | 'catchesUpFirst'> {
  const stateOf = (id: ServerId) => (hosts[id - 1] as Host).server
  const isAhead = (voter: ServerId) => isLogBehind(stateOf(candidate).log, stateOf(voter).log)
  // The refusals whose reason does not hold yet in the voter's present state.
  const futureRefusals = refusals.filter(({ voter, why }) => {
    const { currentTerm, votedFor, leaderId } = stateOf(voter)
    switch (why.kind) {
      case 'LogBehind':
        return !isAhead(voter)
      case 'LogShorter':
        return stateOf(candidate).log.length >= stateOf(voter).log.length
      case 'AlreadyVoted':
        return currentTerm !== term || votedFor !== why.votedFor
      case 'HearsLeader':
        return leaderId !== why.leader
      case 'StaleTerm':
        return term === null || currentTerm <= term
      default:
        return unreachable(why)
    }
  })
  const awaitsEntries = (voter: ServerId) =>
    listMovingMessages(network).some(
      ({ message, lossReason }) => lossReason === null && message.to === voter && carriesEntries(message),
    )
  const comparesLogs = !isBugEffectActive(settings, 'votesForOutdatedLog')
  return {
    futureReasons: [...new Set(futureRefusals.map(({ why }) => why.kind))],
    areEntriesInFlight: futureRefusals.every(
      ({ voter, why }) => why.kind !== 'LogBehind' || awaitsEntries(voter),
    ),
    catchesUpFirst: wins && comparesLogs && voters.some(isAhead),
  }
}

/** Whether a refusal is due to the candidate's log, which a later term does not change. */
const isAboutLog = ({ kind }: AmendedRefusalReason): boolean => kind === 'LogBehind' || kind === 'LogShorter'

/** Finds out whether one server can become leader or, if it already is leader, whether a quorum still follows it. */
function tryCandidate(
  setup: SimulationConfig,
  present: WorldState,
  { id, state, role, members }: ServerSummary,
): ElectionTrial {
  if (state !== 'up') return withoutElection(id, state)
  const trial = runElectionTrial(setup, present, id, { timesOutNow: role !== 'leader' })
  if (trial.wins) return trial
  if (trial.noElectionReason === 'waits' && isLearner(members, id)) return withoutElection(id, 'learner')
  if (role === 'leader') return { ...trial, noElectionReason: 'unconfirmed' }
  if (role !== 'candidate') return trial
  // Timing out discards the votes that a candidate already has, so also try letting its current election finish.
  const ongoingElection = runElectionTrial(setup, present, id, { timesOutNow: false })
  return ongoingElection.wins ? ongoingElection : trial
}

/** Simulates the cluster with only `id` able to start elections, until the result is known or a limit is reached. */
function runElectionTrial(
  setup: SimulationConfig,
  present: WorldState,
  id: ServerId,
  { timesOutNow }: { readonly timesOutNow: boolean },
): ElectionTrial {
  const script = setup.script.slice(0, present.interventionCount)
  if (timesOutNow) script.push({ ...getWorldPosition(present), act: { kind: 'TimeOut', server: id } })
  const world = new World({ ...setup, script })
  world.restore(present)
  const host = world.hostOf(id) as Host
  const { server } = host
  const { currentTerm: initialTerm, lastRpcId: lastRpcIdBeforeTrial } = server
  const hasAnsweredDuringTrial = (peer: ServerId) =>
    peer === id || (findPeer(server, peer)?.ackedRpc ?? 0) > lastRpcIdBeforeTrial
  const isConfirmedAsLeader = () =>
    server.role === 'leader' &&
    server.currentTerm === initialTerm &&
    isQuorum(countVotersTowardQuorum(currentConfiguration(server), world.settings, hasAnsweredDuringTrial))
  const observer = new VoteObserver(host)
  world.observer = observer
  const deadline =
    present.now + MAX_TIMEOUTS * present.settings.electionTimeoutMax + 2 * maxRoundTripMicros(present)
  for (let eventCount = 0; eventCount < MAX_EVENTS && !observer.isDecided(world); eventCount++) {
    if (isConfirmedAsLeader()) return { ...withoutElection(id, 'leads'), wins: true }
    disableOtherElectionTimers(world, id)
    // If the caller has limited the number of simulated events, this throws once the limit is exceeded.
    spendEvents(1)
    if (world.nextAt() > deadline || !world.advance()) break
  }
  return observer.result()
}

/** Returns the result for a server that starts no election. */
const withoutElection = (
  server: ServerId,
  noElectionReason: ElectionForecast['noElectionReason'],
): ElectionTrial => ({
  server,
  wins: false,
  noElectionReason,
  waitedForDisk: false,
  voters: [],
  refusals: [],
  term: null,
})

/** Stops the election timers of all running servers except `id`, so that `id` has no rival candidate. */
function disableOtherElectionTimers(world: World, id: ServerId): void {
  for (const host of world.hosts) {
    if (host.id === id || !host.up || host.paused || host.server.electionDue === NEVER) continue
    host.server.electionDue = NEVER as Micros
    scheduleNextHostEvent(host, world.now)
  }
}

const countAnswers = ({ voters, refusals }: Pick<ElectionTrial, 'voters' | 'refusals'>): number =>
  voters.length + refusals.length

/** Collects one candidate's votes and refusals from the facts. */
class VoteObserver implements SimulationObserver {
  private readonly id: ServerId
  private readonly host: Host
  private waitedForDisk = false
  private term: Term | null = null
  private voters: ServerId[] = []
  private refusals: ElectionForecast['refusals'][number][] = []
  private wins = false
  /** Set if the server declined to run at its latest timeout, with the configuration that it had then. */
  private declined: { readonly configuration: Configuration } | null = null
  /** The result of the previous election, in case the current one does not finish in time. */
  private previousResult: ElectionTrial | null = null

  constructor(host: Host) {
    this.id = host.id
    this.host = host
  }

  fact(fact: Fact): void {
    switch (fact.kind) {
      case 'BecameCandidate':
      case 'PreVoteStarted':
        if (fact.server === this.id) this.beginElection(fact.term)
        return
      case 'VoteGranted':
      case 'PreVoteGranted':
        if (this.isForCurrentElection(fact) && !this.voters.includes(fact.server))
          this.voters.push(fact.server)
        return
      case 'VoteRefused':
      case 'PreVoteRefused':
        if (this.isForCurrentElection(fact) && this.refusals.every(({ voter }) => voter !== fact.server))
          this.refusals.push({ voter: fact.server, why: fact.why })
        return
      case 'BecameLeader':
        if (fact.server !== this.id) return
        this.wins = true
        this.term = fact.term
        this.voters = fact.voters.filter((voter) => voter !== this.id)
        return
      case 'ElectionNotStarted':
        if (fact.server === this.id) this.declined = { configuration: currentConfiguration(this.host.server) }
    }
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
  }

  /** Whether the candidate has won, declines to run, or has a log too outdated to win in any term. */
  isDecided({ settings, network }: World): boolean {
    if (this.wins) return true
    // A server's decision not to run is final only if its configuration is unchanged and no entries are on their way
    // to it, because those entries could make it a voter.
    if (this.declined !== null)
      return (
        this.declined.configuration === currentConfiguration(this.host.server) &&
        !listMovingMessages(network).some(({ message }) => message.to === this.id && carriesEntries(message))
      )
    if (this.refusals.length === 0) return false
    const mayVote = (id: ServerId) => !this.refusals.some(({ voter, why }) => voter === id && isAboutLog(why))
    if (isQuorum(countVotersTowardQuorum(currentConfiguration(this.host.server), settings, mayVote)))
      return false
    // Wait for all requests to arrive, so that the result matches what a student gets by comparing the logs.
    return !listMovingMessages(network).some(({ message }) => this.isOwnVoteRequest(message))
  }

  private isOwnVoteRequest({ kind, from }: Message): boolean {
    return from === this.id && (kind === 'RequestVote' || kind === 'PreVote')
  }

  result(): ElectionTrial {
    const { id: server, wins, waitedForDisk, voters, refusals, term } = this
    const hasDeclined = this.declined !== null
    const { previousResult } = this
    // The trial can end in the middle of an election. Assume that it did if fewer servers have answered than in the
    // previous election, and report that one instead. But a win, or a refusal of the log, is conclusive as it is.
    const isConclusive = wins || refusals.some(({ why }) => isAboutLog(why))
    const isCutShort =
      previousResult !== null && countAnswers({ voters, refusals }) < countAnswers(previousResult)
    if (isCutShort && !isConclusive) return previousResult
    return {
      server,
      wins,
      noElectionReason: hasDeclined ? 'waits' : null,
      waitedForDisk,
      voters,
      refusals,
      term,
    }
  }
}
