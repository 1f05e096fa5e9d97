// What the one-click actions suggest in a given frame: which command to send and to whom, which servers to cut off,
// and which server to restart.
//
// A command that is "sent once" is one that the client does not resend by itself.

import {
  type ClusterSummary,
  canSendMessage,
  canServerReachQuorum,
  clusterConfiguration,
  currentLeader,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import type { ServerId } from '#core/base/ids.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { hasQuorum, isVoter } from '#core/raft/model/configuration.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** A command that sets a key. */
export type PutCommand = Extract<KeyValueCommand, { kind: 'Put' }>

/**
 * A suggestion continues from the highest value in use, ignoring those above this: they are too wide for a
 * log cell.
 */
const MAX_COUNTED_VALUE = 99
/** The largest value that the automatic workload (`clientRate`) writes. */
const MAX_WORKLOAD_VALUE = 9

/**
 * Returns a write whose value occurs nowhere in the scenario, including the part after the playhead: x←1,
 * y←2, x←3 and so on.
 */
export function suggestCommand({ script, initial, settings }: Scenario): PutCommand {
  const commands = [
    ...script.flatMap(({ act }) => (act.kind === 'Command' ? [act.command] : [])),
    ...(initial ?? []).flatMap(({ log }) => log.map(({ command }) => command)),
  ]
  const used = new Set(commands.flatMap((command) => ('value' in command ? [Number(command.value)] : [])))
  const hasWorkload =
    settings.clientRate > 0 || script.some(({ act }) => act.kind === 'Change' && act.settings.clientRate)
  const counted = [...used].filter((value) => Number.isInteger(value) && value <= MAX_COUNTED_VALUE)
  const highestValue = Math.max(hasWorkload ? MAX_WORKLOAD_VALUE : 0, ...counted)
  let value = highestValue + 1
  while (used.has(value)) value++
  return { kind: 'Put', key: value % 2 === 1 ? 'x' : 'y', value: String(value) }
}

/**
 * Builds the intervention that sends a command to `server`, or wherever the client likes if that is `null`. A
 * write to a leader that cannot commit it is sent only once, because a retry elsewhere would hide its loss.
 */
export function buildCommandIntervention(
  cluster: ClusterSummary,
  server: ServerId | null,
  command: KeyValueCommand,
): Intervention {
  const isLeader = runningLeaders(cluster.servers).some(({ id }) => id === server)
  const isSentOnce = isLeader && server !== findWorkingLeader(cluster) && command.kind !== 'Get'
  return { kind: 'Command', server, command, ...(isSentOnce && { once: true }) }
}

/**
 * Returns the newest running leader if it can reach a quorum, or else `null`. An older leader cannot commit even
 * if it reaches one, because a majority has moved on to a later term.
 */
export function findWorkingLeader(cluster: ClusterSummary): ServerId | null {
  const leader = currentLeader(cluster.servers)
  return leader !== null && canServerReachQuorum(cluster, leader) ? leader.id : null
}

/**
 * Returns the newest running leader on the minority side of a partition, or `null`. Such a leader cannot
 * reach a quorum, and is cut off from some server that can.
 */
export const findCutOffLeader = (cluster: ClusterSummary): ServerId | null =>
  runningLeaders(cluster.servers).find(
    (leader) =>
      !canServerReachQuorum(cluster, leader) &&
      cluster.servers.some(
        (server) => canServerReachQuorum(cluster, server) && !canSendMessage(cluster, leader.id, server.id),
      ),
  )?.id ?? null

/**
 * Chooses the smaller side of a split: the leader, or else the server that is closest to leading, and the servers that
 * follow it in ID order, wrapping around. It is the largest minority that leaves the other side enough running servers
 * to elect a leader.
 */
export function chooseMinority({ servers }: Frame): readonly ServerId[] {
  const members = clusterConfiguration(servers)
  const voters = servers.filter(({ id, state }) => state === 'up' && isVoter(members, id))
  const running = voters.map(({ id }) => id)
  const countVotes = ({ id, currentTerm }: Frame['servers'][number]) =>
    voters.filter((voter) => voter.votedFor === id && voter.currentTerm === currentTerm).length
  // Without a candidate, it is the server whose timer runs out first.
  const [favorite] = voters.toSorted(
    (a, b) => b.currentTerm - a.currentTerm || countVotes(b) - countVotes(a) || a.electionDue - b.electionDue,
  )
  const first = (currentLeader(servers) ?? favorite ?? servers[0])?.id
  if (first === undefined) return []
  const minority = [first]
  for (const next of [...running.filter((id) => id > first), ...running.filter((id) => id < first)]) {
    const staysInMajority = (id: ServerId) => id !== next && running.includes(id) && !minority.includes(id)
    if (!hasQuorum(members, staysInMajority)) break
    minority.push(next)
  }
  return minority.sort((a, b) => a - b)
}

/** Returns the crashed server that went down last, or `null` if none is down. */
export function findServerToRestart(
  { servers, interventionCount }: Frame,
  { script }: Scenario,
): ServerId | null {
  const down = servers.filter(({ state }) => state === 'down').map(({ id }) => id)
  if (down.length < 2) return down[0] ?? null
  const crashed = script
    .slice(0, interventionCount)
    .flatMap(({ act }) => (act.kind === 'Crash' ? [act.server] : []))
  return crashed.findLast((id) => down.includes(id)) ?? down[0] ?? null
}
