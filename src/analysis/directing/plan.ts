// People tell a Raft story by its outcomes, but a script holds only causes. A *directed action* takes the outcome, and
// this folder plans its causes on a copy of the simulation. Raft still decides: a plan moves timers and messages, and
// starts or stops servers, but never changes a term, a vote, a log, a link or a setting.

import type { ServerId, Term } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import type { World } from '#core/simulation/world.ts'
import {
  type ForkedSimulation,
  type ForkedSimulationScript,
  maxElectionTimeoutOrRoundTripMicros,
} from '../ask/forked-simulation.ts'
import { areConnected } from '../queries/cluster.ts'
import { summarizeCluster } from '../queries/world.ts'

/** Interventions that are known to lead to an outcome, which holds once the events at `until` have run. */
export interface Plan extends ForkedSimulationScript {
  readonly outcome: PlanOutcome
}

/** How a plan ends. */
export type PlanOutcome =
  /**
   * The server has become leader of `term`, or has resumed and found that it still is. Its followers in reach match it,
   * unless that takes too long or it is deposed first, in which case the plan ends as it wins.
   */
  | { readonly kind: 'victory'; readonly server: ServerId; readonly term: Term }
  | { readonly kind: 'defeat'; readonly server: ServerId; readonly why: DefeatReason }
  /** Each candidate is still campaigning in `term`, and none has been given the votes of a quorum. */
  | {
      readonly kind: 'tie'
      readonly term: Term
      readonly tallies: readonly { readonly candidate: ServerId; readonly votes: number }[]
    }
  /**
   * The leader has crashed. It has not committed its entry for `command`, and `recipients` are the other servers that
   * store that entry. With sessions, the client retries, so another leader may append the command too.
   */
  | {
      readonly kind: 'crash'
      readonly server: ServerId
      readonly command: KeyValueCommand
      readonly recipients: readonly ServerId[]
    }

/** Why a server has not become leader. */
export type DefeatReason =
  /** It declines to campaign, because it is not a voter or because a leader may hold a lease. */
  | { readonly kind: 'notVoter' | 'lease' }
  /** It cannot exchange messages with a quorum. */
  | { readonly kind: 'reach' }
  /**
   * These voters have refused it for that reason, and the other servers in its reach are not a quorum. For
   * `HearsLeader`, those others leave out any that have refused its log.
   */
  | { readonly kind: 'LogBehind' | 'LogShorter' | 'HearsLeader'; readonly voters: readonly ServerId[] }
  /** No rule stood in its way, but none of its campaigns got enough votes in time. */
  | { readonly kind: 'tooFewVotes' }

/** Why an action has no plan, and so changes nothing. */
export type PlanRefusal =
  | { readonly refusal: 'isLeader' | 'isOwnMajority'; readonly server: ServerId }
  /** No server can exchange messages with a quorum, or none could once `leader` has crashed. */
  | { readonly refusal: 'noMajority'; readonly leader: ServerId | null }
  /** The logs, the links and the members allow no division of the votes in which every candidate falls short. */
  | { readonly refusal: 'cannotDivideVotes' }
  /** Such divisions exist, but their terms are too far apart, or none that was tried ended in a split vote. */
  | { readonly refusal: 'noTieFound' }
  | { readonly refusal: 'noLeader' }
  /** These recipients are not running, are not members, or have no link from the leader. */
  | { readonly refusal: 'outOfReach'; readonly leader: ServerId; readonly servers: readonly ServerId[] }
  /** In the time allowed, the leader lost its office, or it or a recipient did not store the entry. */
  | { readonly refusal: 'isDeposed' | 'isNotStored'; readonly server: ServerId }
  /** A bug has the leader commit the entry without a single reply. */
  | { readonly refusal: 'commitsAnyway'; readonly server: ServerId }

/** How long one phase of a plan may take, in election timeouts or round trips, whichever is longer. */
const TIMEOUTS_PER_PHASE = 8
/** The most events in one phase. */
const MAX_EVENTS = 5_000

/**
 * Continues a future, in which no election timer runs out, until `isDone`. Returns false if that takes too long.
 * @param isDone Is called before the first event and after each, and may intervene.
 */
export function runPhase(
  future: ForkedSimulation,
  isDone: () => boolean,
  timeout = TIMEOUTS_PER_PHASE * maxElectionTimeoutOrRoundTripMicros(future.world),
): boolean {
  const deadline = future.now + timeout
  for (let eventCount = 0; !isDone(); eventCount++)
    if (eventCount >= MAX_EVENTS || !future.advanceWithoutTimeouts(deadline)) return false
  return true
}

/** Runs the remaining events of the present microsecond. A replay to a plan's end runs them too. */
export function finishInstant(future: ForkedSimulation): void {
  runPhase(future, () => future.isInstantOver)
}

/** Lists the peers with which a leader can exchange messages. */
export function listPeersInReach(world: World, { id, server }: Host): Host[] {
  const cluster = summarizeCluster(world)
  return server.peers.flatMap((peer) => (areConnected(cluster, id, peer.id) && world.hostOf(peer.id)) || [])
}
