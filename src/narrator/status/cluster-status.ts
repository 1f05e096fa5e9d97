// When nothing new happens in a run, the caption below the ring shows the cluster's status: each problem that is still
// open, such as a missing majority or a log that differs, and what would fix it. If there is none, it says who leads.
// `diagnoseCluster` finds the problems, and this folder words them.

import { greatest, range } from 'd3-array'
import { compareLogRecency, runningLeaders } from '#analysis/queries/cluster.ts'
import { type Claim, remark, stateClaim } from '#content/narration/facts/claim.ts'
import { ADVICE_MESSAGES } from '#content/narration/facts/state-claims.ts'
import { SIMULATION } from '#engine/client/run/capabilities.ts'
import { diagnoseCluster, findStandingCause } from '#engine/client/run/cluster-problems.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { describeStandingCause } from './election-causes.ts'
import { describeLackOfLeader, describeLeadership } from './leadership.ts'
import { addMissingReplies } from './missing-replies.ts'
import { type Cluster, type Explanation, nameServers } from './problem.ts'
import { completeAdvice } from './remedies.ts'
import { explainProblemsUnderLeader } from './replication.ts'
import { listToleratedFaults } from './tolerated-faults.ts'

/** The sentences of one caption. */
export interface Caption extends Pick<Explanation, 'isCutOff' | 'lesson'> {
  /** The first is the headline. */
  readonly claims: readonly Claim[]
  /**
   * Set if one leader has a quorum and there is no problem. The sentences after the headline then invite the
   * user to act.
   */
  readonly isIdle?: true
}

const COMMAND_INVITATION = remark('Try sending a command.')
/**
 * The invitation suggests a drag and not a stroke, because a drag starts the same way with a finger and with a mouse.
 */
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
 * @param options As in `RunSource`, and `facts` as in `Cluster`.
 */
export function describeClusterStatus(
  frame: Frame,
  { capabilities = SIMULATION, suggestsDrag = false, facts = [] as Cluster['facts'] } = {},
): Caption[] {
  const repeatedElections = describeRepeatedElections(frame)
  if (repeatedElections !== null) return [repeatedElections]
  const diagnosis = diagnoseCluster(frame)
  const { leader, problems } = diagnosis
  if (problems.some(({ kind }) => kind === 'LeaderInDoubt')) return []
  const cluster: Cluster = {
    ...diagnosis,
    frame,
    facts,
    mostUpToDate: leader ?? (greatest(frame.servers, compareLogRecency) as ServerViewModel),
    isSound: capabilities.areRulesKnown && doGuaranteesHold(frame),
  }
  const explanations = addMissingReplies(
    leader ? explainProblemsUnderLeader(cluster) : [describeLackOfLeader(cluster)],
    cluster,
  )
  return explanations.length === 0
    ? describeQuietCluster(cluster, suggestsDrag)
    : explanations.flatMap((explanation) => splitIntoCaptions(explanation, frame))
}

/** Returns the one caption that stays for as long as elections keep repeating, or `null` if they do not. */
export function describeRepeatedElections(frame: Frame): Caption | null {
  const cause = findStandingCause(frame)
  const explanation = cause && describeStandingCause(cause, frame)
  return explanation && (splitIntoCaptions(explanation, frame)[0] ?? null)
}

/** Whether Raft's invariants are sure to hold: there has been no unsafe setting and no broken assumption. */
export const doGuaranteesHold = ({ safety }: Frame): boolean =>
  !safety.hasHadUnsafeSetting && safety.brokenAssumption === null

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
function describeStoppedMembers({ problems, mostUpToDate }: Cluster): Claim | null {
  const stopped = problems.findLast((problem) => problem.kind === 'Stopped')
  if (stopped === undefined) return null
  const { servers, state } = stopped
  return stateClaim('serversStopped', { ...nameServers(servers), leader: mostUpToDate.id, state })
}

/**
 * Spreads a problem's sentences over as many captions as they need, each with the same headline. The first
 * has the main finding and the remedy. Further findings follow, with the remedy again if there is space.
 */
function splitIntoCaptions(explanation: Explanation, frame: Frame): Caption[] {
  const { headline, findings = [], alternative, isCutOff = false, lesson } = explanation
  const remedy = completeAdvice(explanation.remedy, frame)
  const advice = remedy === null ? [] : [remedy]
  const details = [...findings.slice(0, 1), ...advice, ...findings.slice(1)]
  // A problem without details still gets one caption, for its headline.
  const captionStarts = range(0, Math.max(1, details.length), DETAILS_PER_CAPTION)
  return captionStarts.map((start) => {
    const remainingDetails = details.slice(start)
    // The advice comes last to fill any free space. The set drops it if it is among the details already.
    const candidates = [...new Set([headline, ...remainingDetails, ...advice])]
    const claims = candidates.slice(0, 1 + DETAILS_PER_CAPTION)
    if (alternative && claims.at(-1) === explanation.remedy) claims.push(alternative)
    return { claims, isCutOff, ...(lesson && { lesson }) }
  })
}
