// When nothing new happens, the caption explains what is still unsettled, and what would settle it.

import { greatest, range } from 'd3-array'
import {
  areConnected,
  canServerReachQuorum,
  clusterConfiguration,
  compareLogRecency,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { listMembers } from '#core/raft/model/configuration.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { describeLackOfLeader, describeLeadership } from './leadership.ts'
import { addMissingReplies } from './missing-replies.ts'
import { type Cluster, FINDINGS_PER_CAPTION, type Problem } from './problem.ts'
import { listProblemsUnderLeader } from './replication.ts'

/** One caption about the state of a cluster. */
export interface ClusterStatus {
  readonly headline: string
  /** May be empty. */
  readonly detail: string
  /** Set if one leader has a quorum, and nothing is unsettled. */
  readonly isIdle?: true
  /** Whether it is about a leader or a candidate that lacks a quorum. */
  readonly isCutOff?: boolean
}

/**
 * Returns the captions that explain what is unsettled, most important first, or else one that says who leads. Returns
 * none while a leader is paused, which is too uncertain a state to sum up.
 * @param options.hasProgram Whether the servers run the user's own program, about which nothing is predicted.
 */
export function describeClusterStatus(frame: Frame, { hasProgram = false } = {}): ClusterStatus[] {
  const { servers, safety } = frame
  if (servers.some(({ role, state }) => role === 'leader' && state === 'paused')) return []
  const leader = findUnchallengedLeader(frame)
  const memberIds = listMembers(clusterConfiguration(servers))
  const cluster: Cluster = {
    frame,
    members: servers.filter(({ id }) => memberIds.includes(id)),
    reference: leader ?? (greatest(servers, compareLogRecency) as ServerViewModel),
    isSound: !hasProgram && !safety.hasHadUnsafeSetting && safety.brokenAssumption === null,
  }
  const problems = addMissingReplies(
    leader ? listProblemsUnderLeader(cluster) : [describeLackOfLeader(cluster)],
    cluster,
  )
  if (problems.length === 0) return [{ headline: describeLeadership(frame), detail: '', isIdle: true }]
  return problems.flatMap(splitIntoCaptions)
}

/** Returns the leader that can reach a quorum, unless it is about to be deposed. */
const findUnchallengedLeader = (frame: Frame): ServerViewModel | undefined =>
  runningLeaders(frame.servers).find(
    (leader) =>
      canServerReachQuorum(frame, leader) &&
      frame.servers.every(
        ({ id, currentTerm, lastTerm }) =>
          (listMembers(leader.members).includes(id) && areConnected(frame, id, leader.id)
            ? currentTerm
            : lastTerm) <= leader.currentTerm,
      ),
  )

function splitIntoCaptions({ headline, findings = [], remedy, isCutOff = false }: Problem): ClusterStatus[] {
  return range(0, Math.max(1, findings.length), FINDINGS_PER_CAPTION).map((first) => ({
    headline,
    detail: joinSentences(...findings.slice(first, first + FINDINGS_PER_CAPTION), remedy),
    isCutOff,
  }))
}
