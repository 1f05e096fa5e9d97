import {
  canElectLeader,
  canServerReachQuorum,
  findRunningVoterShortage,
  listLeaders,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import { listOneWayLinks, listServersWithQuorum, type OneWayLinks } from '#analysis/queries/obstacles.ts'
import { type Claim, remark, stateClaim } from '#content/narration/facts/claim.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { isInJointConsensus } from '../subject/conditions.ts'
import { describeLoss } from './election-causes.ts'
import { describeLogs } from './log-differences.ts'
import {
  type Cluster,
  describeHeldMessages,
  type Explanation,
  listCommands,
  listServersWith,
  listUnanswered,
  nameServers,
} from './problem.ts'

/** Says in one sentence who leads, and whether with a majority. */
export function describeLeadership(frame: Frame): Claim {
  const leaders = runningLeaders(frame.servers)
  const [leader] = leaders
  if (leader === undefined) {
    const [paused] = listLeaders(frame.servers)
    if (paused !== undefined) return stateClaim('leaderIsPaused', { server: paused.id })
    const isPartitioned = findRunningVoterShortage(frame) === null && !canElectLeader(frame)
    return stateClaim(isPartitioned ? 'noLeaderAndNoMajority' : 'noLeader')
  }
  const hasMajority = leaders.some((server) => canServerReachQuorum(frame, server))
  if (leaders.length > 1)
    return stateClaim(hasMajority ? 'rivals' : 'rivalsWithoutMajority', nameServers(leaders))
  const values = { server: leader.id }
  if (hasMajority) return stateClaim('leads', values)
  if (isInJointConsensus(leader.members)) return stateClaim('leadsWithoutJointMajority', values)
  return stateClaim(listOneWayLinks(frame).length === 0 ? 'leadsWithoutMajority' : 'leadsOneWay', values)
}

/** Explains a cluster in which no leader can commit, so that every unanswered command has to wait. */
export function describeLackOfLeader(cluster: Cluster): Explanation {
  const { frame, members, mostUpToDate } = cluster
  // Say which members lack committed entries, and which have entries beyond them.
  const committedLength = Math.min(frame.highestCommitIndex, mostUpToDate.lastIndex)
  const logs = describeLogs(members, cluster, committedLength)
  const paused = members.filter(({ state, role }) => state === 'paused' && role !== 'leader')
  return {
    headline: describeLeadership(frame),
    findings: [
      ...(paused.length > 0 ? [stateClaim('serversArePaused', nameServers(paused))] : []),
      ...explainLackOfMajority(frame),
      ...describeHeldMessages(frame.inFlightMessages),
      ...describePostponedChanges(cluster),
      ...describeFutileElections(cluster),
      ...logs.findings,
    ],
    commands: listCommands(listUnanswered(cluster)),
    remedy: suggestRestoringMajority(cluster),
    isCutOff: listOneWayLinks(frame).length > 0 || listLeadersWithoutQuorum(frame).length > 0,
  }
}

const listLeadersWithoutQuorum = (frame: Frame) =>
  runningLeaders(frame.servers).filter((leader) => !canServerReachQuorum(frame, leader))

/** Says that too few servers are running, or else names the one-way links and the message loss. */
function explainLackOfMajority(frame: Frame): Claim[] {
  const shortage = findRunningVoterShortage(frame)
  if (shortage === null)
    return [...listOneWayLinks(frame).flatMap(describeOneWayLinks), ...describeLoss(frame)]
  const { count, size: total, needed } = shortage
  // `memberCounts` is printed as the sentence's subject. `count` and `total` select "is" or "are".
  const memberCounts = { ...shortage, serverCount: frame.servers.length }
  return [stateClaim('tooFewUp', { members: memberCounts, count, total, needed })]
}

/** Returns a sentence for the peers that a server reaches but does not hear, and one for the reverse, if any. */
export const describeOneWayLinks = ({ server, ...peers }: OneWayLinks): Claim[] =>
  (['onlyReaches', 'onlyHears'] as const)
    .filter((direction) => peers[direction].length > 0)
    .map((direction) =>
      stateClaim(direction, { server, peers: peers[direction], count: peers[direction].length }),
    )

/** Suggests what would let a leader commit again. If there is no fault to repair, states the general rule. */
function suggestRestoringMajority(cluster: Cluster): Claim | null {
  const { frame } = cluster
  const shortage = findRunningVoterShortage(frame)
  if (shortage !== null) return suggestRestarting(shortage.needed - shortage.count, frame)
  // If healing every cut link would not give anyone a quorum, message loss must be the cause.
  if (listServersWithQuorum({ ...frame, cuts: [] }).length === 0) return stateClaim('stopLossToSettle')
  if (frame.cuts.length > 0 && listServersWith('NoMajority', cluster).length > 0) return suggestHealing(frame)
  const cutOffLeaders = listLeadersWithoutQuorum(frame)
  if (frame.cuts.length > 0 && cutOffLeaders.length > 0)
    return stateClaim('healToRejoin', nameServers(cutOffLeaders))
  // These general statements about Raft may be false after a deliberate bug, which can let a leader do without a
  // majority.
  if (frame.safety.hasHadUnsafeSetting) return null
  return runningLeaders(frame.servers).length > 0
    ? remark('A leader needs a majority to commit a command.')
    : remark('Elections repeat until a candidate gets the votes of a majority.')
}

function suggestRestarting(count: number, { servers, cuts }: Frame): Claim {
  if (servers.some(({ state }) => state === 'paused')) return stateClaim('bringBackForMajority')
  return stateClaim(cuts.length === 0 ? 'restartForMajority' : 'restartAndHeal', { count })
}

/** Suggests healing the network, and restarting the servers that are down. */
export function suggestHealing({ servers }: Frame): Claim {
  const down = servers.filter(({ state }) => state === 'down')
  return down.length === 0 ? stateClaim('healForMajority') : stateClaim('healAndRestart', nameServers(down))
}

/**
 * Names the voters that keep timing out, if there are any.
 * @param hasLeader Whether the others have a leader, which a higher term will depose once they hear of it (Thesis §9.6).
 */
export function describeFutileElections(cluster: Cluster, hasLeader = false): Claim[] {
  const servers = listServersWith('FutileElections', cluster)
  const isTermRising = hasLeader && cluster.isSound && !cluster.frame.settings.preVote
  const id = isTermRising ? 'termKeepsRising' : 'keepTimingOut'
  return servers.length === 0 ? [] : [stateClaim(id, nameServers(servers))]
}

/** Names the membership changes that a leader without a majority keeps postponing. */
export const describePostponedChanges = ({ problems, isSound }: Cluster): Claim[] =>
  problems.flatMap((problem) =>
    problem.kind === 'PostponedChange' && isSound
      ? problem.servers.map(({ id }) =>
          stateClaim('mustPostponeChange', { server: id, command: problem.command }),
        )
      : [],
  )
