// Answers "Who could win an election now?" Each server gets a trial. Its result is then compared with the present state,
// because logs and terms can change while the vote requests travel.

import { unreachable } from '#core/base/assert.ts'
import type { Micros, ServerId } from '#core/base/ids.ts'
import type { AmendedRefusalReason } from '#core/bugs/amended-facts.ts'
import { isBugEffectActive } from '#core/bugs/bugs.ts'
import { isLearner } from '#core/raft/model/configuration.ts'
import { isLogBehind } from '#core/raft/model/log.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { canServerReachQuorum, type ServerSummary } from '../queries/cluster.ts'
import {
  carriesEntries,
  findOneWayLinks,
  isCandidateUnableToWin,
  type OneWayLinks,
} from '../queries/obstacles.ts'
import { lacksCommittedEntry, summarizeCluster } from '../queries/world.ts'
import { type ElectionTrial, tryElection, withoutElection } from './election-trial.ts'
import { listMovingMessages, SimulationForkPoint } from './forked-simulation.ts'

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

/**
 * Predicts for each server whether it would win an election if it were the only one to time out (§5.2).
 * @param at The present time, if that is later than the state's last event.
 */
export function forecastElections(
  setup: SimulationConfig,
  present: WorldState,
  at: Micros = present.now,
): readonly ElectionForecast[] {
  const fork = new SimulationForkPoint(setup, present, at)
  const cluster = summarizeCluster(present)
  return cluster.servers.map((server) => {
    const trial = tryCandidate(fork, server)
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

/** Works out which of a simulated election's votes and refusals the present state does not explain. */
function compareWithPresent(
  { server: candidate, wins, voters, refusals, term }: ElectionTrial,
  present: WorldState,
): Pick<ElectionForecast, 'futureReasons' | 'areEntriesInFlight' | 'catchesUpFirst'> {
  const { hosts, settings } = present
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
    listMovingMessages(present).some(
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

/** Runs a server's trial, and says more exactly why one that does not win has started no election. */
function tryCandidate(fork: SimulationForkPoint, { id, state, role, members }: ServerSummary): ElectionTrial {
  if (state !== 'up') return withoutElection(id, state)
  const { trial } = tryElection(() => fork.createFuture(), id)
  if (trial.wins) return trial
  if (trial.noElectionReason === 'waits' && isLearner(members, id)) return withoutElection(id, 'learner')
  return role === 'leader' ? { ...trial, noElectionReason: 'unconfirmed' } : trial
}
