// When nothing new happens in a run, the caption below the ring shows the cluster's status: each problem that is still
// open, such as a missing majority or a log that differs, and what would fix it. If there is none, it says who leads.

import { greatest, range } from 'd3-array'
import {
  areConnected,
  canServerReachQuorum,
  clusterConfiguration,
  compareLogRecency,
  listLeaders,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { type Claim, remark, stateClaim } from '#content/narration/facts/claim.ts'
import { ADVICE_MESSAGES } from '#content/narration/facts/state-claims.ts'
import { listMembers } from '#core/raft/model/configuration.ts'
import { SIMULATION } from '#engine/client/run/capabilities.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { canElectLeader } from '#services/actions/quick-actions.ts'
import { describeStandingCause } from './election-causes.ts'
import { describeLackOfLeader, describeLeadership } from './leadership.ts'
import { addMissingReplies } from './missing-replies.ts'
import { type Cluster, nameServers, type Problem } from './problem.ts'
import { completeAdvice } from './remedies.ts'
import { listProblemsUnderLeader } from './replication.ts'
import { listToleratedFaults } from './tolerated-faults.ts'

/** The sentences of one caption. */
export interface Caption extends Pick<Problem, 'isCutOff' | 'lesson'> {
  /** The first is the headline. */
  readonly claims: readonly Claim[]
  /**
   * Set if one leader has a quorum and there is no problem. The sentences after the headline then invite the
   * user to act.
   */
  readonly isIdle?: true
}

const COMMAND_INVITATION = remark('Try sending a command.')
/** Unlike a stroke, this gesture starts in the same way with a finger and with a mouse. */
const DRAG_INVITATION = remark('Try dragging a server to cut it off.')

/** Whether a sentence asks the user to act on the cluster. */
export const isAdvice = (claim: Claim): boolean =>
  claim === COMMAND_INVITATION ||
  claim === DRAG_INVITATION ||
  (claim.id !== null && claim.id in ADVICE_MESSAGES)

/** With the headline, this many sentences come to about 25 words. */
const DETAILS_PER_CAPTION = 2

/**
 * Returns the captions that explain the open problems, most important first, or else those that say who
 * leads. Returns none while the leader may be about to change, which is too uncertain a state to sum up.
 * @param options As in `RunSource`.
 */
export function describeClusterStatus(
  frame: Frame,
  { capabilities = SIMULATION, suggestsDrag = false } = {},
): Caption[] {
  const repeatedElections = describeRepeatedElections(frame)
  if (repeatedElections !== null) return [repeatedElections]
  const { servers } = frame
  const leader = findUnchallengedLeader(frame)
  if (isLeadershipInDoubt(frame, leader)) return []
  const memberIds = listMembers(clusterConfiguration(servers))
  const cluster: Cluster = {
    frame,
    members: servers.filter(({ id }) => memberIds.includes(id)),
    mostUpToDate: leader ?? (greatest(servers, compareLogRecency) as ServerViewModel),
    isSound: capabilities.areRulesKnown && doGuaranteesHold(frame),
  }
  const problems = addMissingReplies(
    leader ? listProblemsUnderLeader(cluster) : [describeLackOfLeader(cluster)],
    cluster,
  )
  return problems.length === 0
    ? describeQuietCluster(cluster, suggestsDrag)
    : problems.flatMap((problem) => splitIntoCaptions(problem, frame))
}

/** Returns the one caption that stays for as long as elections keep repeating, or `null` if they do not. */
export function describeRepeatedElections(frame: Frame): Caption | null {
  const cause = frame.diagnosis?.standingCause
  if (!cause || frame.safety.hasHadUnsafeSetting || frame.safety.hasUnsafeEdit) return null
  const problem = describeStandingCause(cause, frame)
  return problem && (splitIntoCaptions(problem, frame)[0] ?? null)
}

/** Whether Raft's invariants are sure to hold: there has been no unsafe setting and no broken assumption. */
export const doGuaranteesHold = ({ safety }: Frame): boolean =>
  !safety.hasHadUnsafeSetting && safety.brokenAssumption === null

/**
 * Whether some leader may be about to be replaced: it is paused and the others can elect a new one, or it reaches
 * a quorum but a later term threatens it. If there is an `unchallenged` leader, only those of later terms count.
 */
function isLeadershipInDoubt(frame: Frame, unchallenged: ServerViewModel | undefined): boolean {
  const isUncertain = (leader: ServerViewModel) =>
    leader.state === 'paused' ? canElectLeader(frame) : canServerReachQuorum(frame, leader)
  return listLeaders(frame.servers).some(
    (leader) => isUncertain(leader) && leader.currentTerm > (unchallenged?.currentTerm ?? 0),
  )
}

/** Says who leads, and with which faults the cluster is coping. */
function describeQuietCluster(cluster: Cluster, suggestsDrag: boolean): Caption[] {
  const { frame, members, mostUpToDate } = cluster
  const leadership = describeLeadership(frame)
  if (runningLeaders(frame.servers).length > 1) return [{ claims: [leadership] }]
  const absence = describeStoppedMembers(cluster)
  const faults = listToleratedFaults(cluster)
  if (faults.length > 0) return faults.map((claims) => ({ claims: [absence ?? leadership, ...claims] }))
  const explanation = stateClaim(members.length === 1 ? 'isOwnMajority' : 'heartbeatsResetTimers', {
    server: mostUpToDate.id,
  })
  const claims = absence
    ? [absence, stateClaim('majorityRemains', { leader: mostUpToDate.id })]
    : [leadership, explanation]
  const invitation = suggestsDrag && members.length > 1 ? DRAG_INVITATION : COMMAND_INVITATION
  return [{ claims: [...claims, invitation], isIdle: true }]
}

/** Says who leads and who is paused, or else who is down. `null` if every member is running. */
function describeStoppedMembers({ members, mostUpToDate }: Cluster): Claim | null {
  const state = members.some((server) => server.state === 'paused') ? 'paused' : 'down'
  const servers = members.filter((server) => server.state === state)
  return servers.length === 0
    ? null
    : stateClaim('serversStopped', { ...nameServers(servers), leader: mostUpToDate.id, state })
}

/** Returns the leader that can reach a quorum, unless it is about to be deposed. */
const findUnchallengedLeader = (frame: Frame): ServerViewModel | undefined =>
  runningLeaders(frame.servers).find(
    (leader) =>
      canServerReachQuorum(frame, leader) &&
      !frame.servers.some((server) => challengesLeader(server, leader, frame)),
  )

/**
 * Whether a server shows that a leader's term is over. A member that the leader reaches will depose it with
 * any later term. Any other server counts only if it has an entry from a later term.
 */
function challengesLeader(server: ServerViewModel, leader: ServerViewModel, frame: Frame): boolean {
  const isInContact =
    listMembers(leader.members).includes(server.id) && areConnected(frame, server.id, leader.id)
  return (isInContact ? server.currentTerm : server.lastTerm) > leader.currentTerm
}

/**
 * Spreads a problem's sentences over as many captions as they need, each with the same headline. The first
 * has the main finding and the remedy. Further findings follow, with the remedy again if there is space.
 */
function splitIntoCaptions(problem: Problem, frame: Frame): Caption[] {
  const { headline, findings = [], isCutOff = false, lesson } = problem
  const remedy = completeAdvice(problem.remedy, frame)
  const advice = remedy === null ? [] : [remedy]
  const details = [...findings.slice(0, 1), ...advice, ...findings.slice(1)]
  // A problem without details still gets one caption, for its headline.
  const captionStarts = range(0, Math.max(1, details.length), DETAILS_PER_CAPTION)
  return captionStarts.map((start) => {
    const remainingDetails = details.slice(start)
    // The advice comes last to fill any free space. The set drops it if it is among the details already.
    const candidates = [...new Set([headline, ...remainingDetails, ...advice])]
    const claims = candidates.slice(0, 1 + DETAILS_PER_CAPTION)
    return { claims, isCutOff, ...(lesson && { lesson }) }
  })
}
