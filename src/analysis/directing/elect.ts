import type { ServerId } from '#core/base/ids.ts'
import { findReasonNotToStartElection } from '#core/raft/election/election-timer.ts'
import { lastEntryId } from '#core/raft/model/log.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { type RecordedTrial, runElectionTrial, tryElection } from '../ask/election-trial.ts'
import type { ForkedSimulation, SimulationForkPoint } from '../ask/forked-simulation.ts'
import { areConnected, countVotersTowardQuorum, isQuorum } from '../queries/cluster.ts'
import { isLeaderHost, logHasEntry, summarizeCluster } from '../queries/world.ts'
import {
  type DefeatReason,
  finishInstant,
  listPeersInReach,
  type Plan,
  type PlanRefusal,
  runPhase,
} from './plan.ts'

/** How often a winner campaigns again, if a server that it has not heard from yet deposes it with a later term. */
const MAX_COMEBACKS = 2

/**
 * Plans the election of a server, which is restarted or resumed first. A victory ends once the followers in reach match
 * the leader. If the server cannot win, the plan shows its defeat.
 */
export function planElection(fork: SimulationForkPoint, server: ServerId): Plan | PlanRefusal {
  const host = fork.state.hosts[server - 1] as Host
  if (isLeaderHost(host)) return { refusal: 'isLeader', server }
  const createFuture = () => {
    const future = fork.createFuture()
    if (!host.up || host.paused) future.interveneNow({ kind: host.up ? 'Resume' : 'Restart', server })
    return future
  }
  // The second trial is the one that *Ask* reports, so a server that wins there wins here.
  const persistent = tryElection(createFuture, server, { persists: true })
  const asked = persistent.trial.wins ? null : tryElection(createFuture, server)
  const first = asked !== null && isLastingWin(asked) ? asked : persistent
  if (!first.trial.wins)
    return { ...first.script, outcome: { kind: 'defeat', server, why: explainDefeat(first) } }

  const { future } = first
  const winner = future.world.hostOf(server) as Host
  const planUntilNow = (): Plan => {
    const outcome = { kind: 'victory', server, term: winner.server.currentTerm } as const
    finishInstant(future)
    return { ...future.toScript(), outcome }
  }
  const untilVictory = planUntilNow()
  for (let comebacks = 0; ; comebacks++) {
    const untilLatestVictory = planUntilNow()
    const isMatched = waitForFollowers(future, winner)
    if (isLeaderHost(winner)) return isMatched ? planUntilNow() : untilLatestVictory
    if (comebacks === MAX_COMEBACKS || !runElectionTrial(future, server).trial.wins) return untilVictory
  }
}

/** Whether a trial's server has won, and still leads at the end of that microsecond. */
function isLastingWin({ trial, future }: RecordedTrial): boolean {
  finishInstant(future)
  return trial.wins && isLeaderHost(future.world.hostOf(trial.server) as Host)
}

/** Waits until the peers in reach follow a new leader and have its log, or it is deposed. False if neither happens. */
function waitForFollowers(future: ForkedSimulation, leader: Host): boolean {
  const { log, currentTerm } = leader.server
  const last = lastEntryId(log)
  const followers = listPeersInReach(future.world, leader)
  const matches = ({ server }: Host) =>
    server.currentTerm === currentTerm && server.leaderId === leader.id && logHasEntry(server.log, last)
  return runPhase(future, () => !isLeaderHost(leader) || (followers.every(matches) && future.isInstantOver))
}

/** The refusals that a later term does not end. */
const LASTING_REFUSALS = ['LogBehind', 'LogShorter', 'HearsLeader'] as const

/** Returns the first reason that, with those before it, is enough to keep the candidate from a quorum. */
function explainDefeat({ trial, objections, configuration, future: { world } }: RecordedTrial): DefeatReason {
  const { server } = world.hostOf(trial.server) as Host
  if (trial.noElectionReason === 'waits')
    return { kind: findReasonNotToStartElection(server) === null ? 'lease' : 'notVoter' }
  const cluster = summarizeCluster(world)
  const hasQuorumWithout = (refusers: readonly ServerId[]) =>
    isQuorum(
      countVotersTowardQuorum(
        configuration,
        world.settings,
        (id) => areConnected(cluster, server.id, id) && !refusers.includes(id),
      ),
    )
  if (!hasQuorumWithout([])) return { kind: 'reach' }
  const refusers: ServerId[] = []
  for (const kind of LASTING_REFUSALS) {
    const voters = world
      .ids()
      .filter((id) => objections.some(({ voter, why }) => voter === id && why.kind === kind))
    refusers.push(...voters)
    if (!hasQuorumWithout(refusers)) return { kind, voters }
  }
  return { kind: 'tooFewVotes' }
}
