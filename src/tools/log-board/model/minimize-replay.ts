// A replay's interventions were generated without looking ahead, so some are needless.
//
// Going from the last intervention to the first, try to drop it, or to merge it with the next partition. For example,
// "split off S1, S2 and S3" followed by "split off S1 and S2" may work as well with the second alone, done earlier.
// Rerun the simulation after each change, and keep the change if each term and the run still end in the same state.

import { findLogBoardCommit, findLogBoardLeader, type LogBoardState } from '#analysis/logs/board.ts'
import { type Micros, type ServerId, serverId } from '#core/base/ids.ts'
import type { Host } from '#core/simulation/cluster/host.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import type { Intervention, ScriptItem } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import { captureDiskStates, type LeaderHistoryReplay } from './replay.ts'

/** The longest script that `minimizeReplayScript` tries to shorten. Each attempt reruns the simulation. */
const MAX_MINIMIZED_SCRIPT_LENGTH = 30

/** How long to simulate past the end of a replay, so that all in-flight messages arrive. */
const SETTLE_MICROS = 1_000_000

/**
 * Shortens a replay's script by removing interventions and merging partitions, as long as every term ends
 * with the same logs and commit index, and the final state still matches `board`.
 */
export function minimizeReplayScript(board: LogBoardState, replay: LeaderHistoryReplay): LeaderHistoryReplay {
  if (replay.setup.script.length > MAX_MINIMIZED_SCRIPT_LENGTH) return replay
  const expected = [...checkpointStates(replay, replay.setup.script, board)]
  const reachesSameStates = (script: readonly ScriptItem[]) => {
    let i = 0
    for (const state of checkpointStates(replay, script, board)) if (state !== expected[i++]) return false
    return true
  }
  let { script } = replay.setup
  for (let i = script.length - 1; i >= 0; i--)
    for (const shorter of shorterScripts(script, i, board.length))
      if (reachesSameStates(shorter)) {
        script = shorter
        break
      }
  if (script === replay.setup.script) return replay
  const setup = { ...replay.setup, script }
  const world = new World(setup)
  advanceWorldTo(world, replay.end)
  return { ...replay, setup, disks: captureDiskStates(world) }
}

/**
 * Runs `script`, and yields the state at each checkpoint as JSON: at the end of each term, at the end of the run, and
 * after the network settles. The commit index and the final roles, terms and votes are left out if the user left
 * them unspecified on the board.
 */
function* checkpointStates(
  { setup, end, termEnds }: LeaderHistoryReplay,
  script: readonly ScriptItem[],
  board: LogBoardState,
): Generator<string> {
  const world = new World({ ...setup, script })
  const logs = () =>
    world.hosts.map(({ disk: { log } }) => log.buffer.slice(0, log.length).map(({ term }) => term))
  const commit = findLogBoardCommit(board)
  // The highest commit index that any server has reached, and that of the server for which the user entered one.
  const commitIndexes = () =>
    commit === null ? null : [world.highestCommitIndex, world.hostOf(commit.server)?.server.commitIndex]
  const leaders = () =>
    findLogBoardLeader(board) === null ? null : world.hosts.map(({ server }) => server.role === 'leader')
  for (const {
    at,
    leaderTerm: { leader },
  } of termEnds) {
    advanceWorldTo(world, at)
    const { role, currentTerm } = (world.hostOf(leader) as Host).server
    yield JSON.stringify([role, currentTerm, logs(), commitIndexes()])
  }
  for (const at of [end, (end + SETTLE_MICROS) as Micros]) {
    advanceWorldTo(world, at)
    const servers = world.hosts.map(({ up, disk: { currentTerm, votedFor } }, position) => ({
      up,
      currentTerm: board[position]?.currentTerm === null ? 'any' : currentTerm,
      votedFor: board[position]?.votedFor === null ? 'any' : votedFor,
    }))
    yield JSON.stringify([servers, logs(), commitIndexes(), leaders()])
  }
}

/**
 * Yields the script without item `i`. If that item is a partition or heal, also yields two ways to merge the next
 * partition or heal into it:
 * 1. Make the later item's split right away.
 * 2. Make both splits at once, so that two servers stay connected only if both items keep them together.
 */
function* shorterScripts(
  script: readonly ScriptItem[],
  i: number,
  serverCount: number,
): Generator<ScriptItem[]> {
  yield script.toSpliced(i, 1)
  const currentGroups = groupsAfter((script[i] as ScriptItem).act, serverCount)
  const nextPosition = script.findIndex(({ act }, j) => j > i && groupsAfter(act, serverCount) !== null)
  const nextGroups =
    nextPosition < 0 ? null : groupsAfter((script[nextPosition] as ScriptItem).act, serverCount)
  if (currentGroups === null || nextGroups === null) return
  const intersections = currentGroups.flatMap((group) =>
    nextGroups.map((nextGroup) => group.filter((id) => nextGroup.includes(id))),
  )
  for (const groups of [nextGroups, intersections.filter((group) => group.length > 0)]) {
    // A partition need not list its last group, because the servers that it leaves out form one.
    const act: Intervention =
      groups.length === 1 ? { kind: 'Heal' } : { kind: 'Partition', groups: groups.slice(0, -1) }
    yield script.toSpliced(nextPosition, 1).with(i, { ...(script[i] as ScriptItem), act })
  }
}

/** Returns the connected groups after a partition or heal, or `null` for any other intervention. */
function groupsAfter(
  intervention: Intervention,
  serverCount: number,
): readonly (readonly ServerId[])[] | null {
  const all = Array.from({ length: serverCount }, (_, s) => serverId(s + 1))
  if (intervention.kind === 'Heal') return [all]
  if (intervention.kind !== 'Partition') return null
  const unlisted = all.filter((id) => !intervention.groups.some((group) => group.includes(id)))
  return unlisted.length === 0 ? intervention.groups : [...intervention.groups, unlisted]
}
