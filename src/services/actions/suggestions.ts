// What the one-click actions suggest in a given frame: which command to send and to whom, which servers to cut off,
// which server to restart, which command to retry, and which log repair to replay.
//
// A command that is "sent once" is one that the client does not resend by itself.

import { dequal } from 'dequal'
import type { Episode } from '#analysis/episodes/episode.ts'
import { isWriteStranded, listUnansweredCommands } from '#analysis/queries/clients.ts'
import {
  type ClusterSummary,
  canSendMessage,
  canServerReachQuorum,
  clusterConfiguration,
  currentLeader,
  runningLeaders,
} from '#analysis/queries/cluster.ts'
import type { Beat } from '#analysis/story/beat.ts'
import { HORIZON_EVENTS } from '#analysis/story/look-ahead.ts'
import type { ServerId } from '#core/base/ids.ts'
import { isKeyValueCommand, type KeyValueCommand } from '#core/raft/model/commands.ts'
import { hasQuorum, isVoter } from '#core/raft/model/configuration.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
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
 * Chooses the smaller side of a split: the leader, or else the first running server, and the servers that
 * follow it in ID order, wrapping around. It is the largest minority that leaves the other side enough
 * running servers to elect a leader.
 */
export function chooseMinority({ servers }: ClusterSummary): readonly ServerId[] {
  const members = clusterConfiguration(servers)
  const running = servers
    .filter(({ id, state }) => state === 'up' && isVoter(members, id))
    .map(({ id }) => id)
  const first = currentLeader(servers)?.id ?? running[0] ?? servers[0]?.id
  if (first === undefined) return []
  const minority = [first]
  for (const next of [...running.filter((id) => id > first), ...running.filter((id) => id < first)]) {
    const staysInMajority = (id: ServerId) => id !== next && running.includes(id) && !minority.includes(id)
    if (!hasQuorum(members, staysInMajority)) break
    minority.push(next)
  }
  return minority.sort((a, b) => a - b)
}

/** A stretch of a run. Each end has a time `at` and the index of an `event`. */
type Span = Pick<Episode, 'start' | 'end'>

/**
 * After the network heals, the leader repairs the followers' logs, and the user can replay that.
 * @returns The span to replay, or `'under way'` if playback has not shown the end of the repairs yet. `null` if
 * there is no such repair, or if the user has intervened again after it.
 */
export function findRepairToReplay(
  frame: Frame,
  { script }: Scenario,
  episodes: readonly Episode[],
  beats: readonly Beat[],
): Span | 'under way' | null {
  const done = script.slice(0, frame.interventionCount)
  const heal = done.findLast(({ act }) => act.kind === 'Heal')
  if (heal === undefined || frame.cuts.length > 0) return null
  // An episode has only the repairs that have begun, but the story knows what is coming.
  const isComing = (beat: Beat) =>
    beat.position.eventCount > frame.eventCount && beat.event < frame.eventCount + HORIZON_EVENTS
  if (beats.some((beat) => beat.topic === 'erasure' && isComing(beat))) return 'under way'

  const lastInterventionAt = done.at(-1)?.at ?? heal.at
  const recentRepairs = episodes.filter(({ kind, end }) => kind === 'repair' && end.at >= lastInterventionAt)
  const repair = recentRepairs.findLast(({ start }) => hasHappened(start, frame))
  if (repair === undefined) return null
  const { start, end, isComplete } = repair
  // A repair that has been cut short never completes. A working leader would have gone on within an election timeout.
  const isOver = isComplete || frame.lastEventAt > end.at + frame.settings.electionTimeoutMax
  return isOver && hasHappened(end, frame) ? { start, end } : 'under way'
}

const hasHappened = ({ event }: { readonly event: number }, frame: Frame): boolean => event < frame.eventCount

/** Whether no server has a command's entry, and it can no longer be committed. */
const isLost = ({ lostIn }: ClientOperation): boolean => lostIn !== undefined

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

/**
 * Returns the command that the Retry action sends, or `null`. That is the oldest unanswered command that needs
 * a retry. Its entry may have survived, in which case a retry applies the command twice (§8).
 */
export function findCommandToRetry(frame: Frame): KeyValueCommand | null {
  const offered = listUnansweredCommands(frame.clients).find((operation) => needsRetry(operation, frame))
  return offered !== undefined && isKeyValueCommand(offered.command) ? offered.command : null
}

/**
 * Returns the command that the UI offers to retry right now, or `null`. With two leaders or a cut-off leader, it
 * offers none, because it is unclear where the command should go.
 */
export const findOfferedRetry = (frame: Frame): KeyValueCommand | null =>
  runningLeaders(frame.servers).length > 1 || findCutOffLeader(frame) !== null
    ? null
    : findCommandToRetry(frame)

/**
 * Returns the command for which the action bar shows a Retry button, or `null`. The button can appear before
 * `findOfferedRetry` allows the retry.
 *
 * The command is the oldest unanswered write that was sent once and then interrupted, for example by a crash.
 * A write that is waiting at a leader that can commit it does not count.
 */
export function findInterruptedCommand(frame: Frame, { script }: Scenario): KeyValueCommand | null {
  if (findCutOffLeader(frame) !== null) return null
  const done = script.slice(0, frame.interventionCount)
  // Any intervention interrupts a write, except another command or a `Deliver`, which makes a message arrive at
  // once. Sending a command while paused adds a `Deliver` for the request.
  const interruptionIndex = done.findLastIndex(({ act }) => act.kind !== 'Command' && act.kind !== 'Deliver')
  const leader = findWorkingLeader(frame)
  const interrupted = listUnansweredCommands(frame.clients).find(({ once, command, state, server }) => {
    const isWaitingAtLeader = state === 'waiting' && server === leader
    if (!once || isWaitingAtLeader) return false
    const sendIndex = done.findLastIndex(({ act }) => act.kind === 'Command' && dequal(act.command, command))
    return sendIndex < interruptionIndex
  })
  return interrupted !== undefined && isKeyValueCommand(interrupted.command) ? interrupted.command : null
}

/** Whether a command's entry is known to be lost, or the command was sent once and no reply is coming. */
function needsRetry(operation: ClientOperation, frame: Frame): boolean {
  if (isLost(operation)) return true
  const { once, state, session } = operation
  // Offer no retry within a session: the user's retry gets a new serial number, so the session would not
  // recognize it as a duplicate (Thesis §6.3).
  if (!once || session !== null) return false
  return state === 'given up' || isWriteStranded(operation, frame)
}
