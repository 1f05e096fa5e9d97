import { type Micros, type ServerId, serverId } from '../../core/base/ids.ts'
import type { Host } from '../../core/simulation/host.ts'
import { advanceWorldTo } from '../../core/simulation/position.ts'
import type { Intervention, ScriptItem } from '../../core/simulation/script.ts'
import { World } from '../../core/simulation/world.ts'
import type { LogBoardState } from './board.ts'
import type { BoardReplay } from './play.ts'
import { captureDiskStates } from './stage.ts'

/** Longer scripts are left as they are, because each attempt replays the whole run. */
const MAX_MINIMIZED_SCRIPT_LENGTH = 30

/** Long enough for all in-flight messages to arrive. */
const SETTLE_MICROS = 1_000_000

/**
 * Shortens a replay's script by removing interventions and merging partitions, as long as every term ends
 * with the same logs and the run still ends in the board's state.
 */
export function minimizeReplayScript(board: LogBoardState, replay: BoardReplay): BoardReplay {
  if (replay.setup.script.length > MAX_MINIMIZED_SCRIPT_LENGTH) return replay
  const expected = [...checkpointStates(replay, replay.setup.script, board)]
  const isSame = (script: readonly ScriptItem[]) => {
    let i = 0
    for (const state of checkpointStates(replay, script, board)) if (state !== expected[i++]) return false
    return true
  }
  let { script } = replay.setup
  for (let i = script.length - 1; i >= 0; i--)
    for (const shorter of shorterScripts(script, i, board.length))
      if (isSame(shorter)) {
        script = shorter
        break
      }
  if (script === replay.setup.script) return replay
  const setup = { ...replay.setup, script }
  const world = new World(setup)
  advanceWorldTo(world, replay.end, null)
  return { ...replay, setup, disks: captureDiskStates(world) }
}

/**
 * Yields the serialized state at the end of each term, at the end of the run, and after the network settles.
 */
function* checkpointStates(
  { setup, end, termEnds }: BoardReplay,
  script: readonly ScriptItem[],
  board: LogBoardState,
): Generator<string> {
  const world = new World({ ...setup, script })
  const logs = () =>
    world.hosts.map(({ disk: { log } }) => log.buffer.slice(0, log.length).map(({ term }) => term))
  for (const { at, leaderTerm } of termEnds) {
    advanceWorldTo(world, at, null)
    const { role, currentTerm } = (world.hostOf(leaderTerm.leader) as Host).server
    yield JSON.stringify([role, currentTerm, logs()])
  }
  for (const at of [end, (end + SETTLE_MICROS) as Micros]) {
    advanceWorldTo(world, at, null)
    const given = world.hosts.map(({ up, disk: { currentTerm, votedFor } }, s) => [
      up,
      board[s]?.currentTerm === null || currentTerm,
      board[s]?.votedFor === null || votedFor,
    ])
    yield JSON.stringify([given, logs()])
  }
}

/** Yields the script without item `i`, then variants that merge that item with the next partition or heal. */
function* shorterScripts(script: readonly ScriptItem[], i: number, servers: number): Generator<ScriptItem[]> {
  yield script.toSpliced(i, 1)
  const one = groupsAfter((script[i] as ScriptItem).act, servers)
  const next = script.findIndex(({ act }, j) => j > i && groupsAfter(act, servers) !== null)
  const other = next < 0 ? null : groupsAfter((script[next] as ScriptItem).act, servers)
  if (one === null || other === null) return
  const both = one.flatMap((group) => other.map((also) => group.filter((id) => also.includes(id))))
  for (const groups of [other, both.filter((group) => group.length > 0)]) {
    const act: Intervention =
      groups.length === 1 ? { kind: 'Heal' } : { kind: 'Partition', groups: groups.slice(0, -1) }
    yield script.toSpliced(next, 1).with(i, { ...(script[i] as ScriptItem), act })
  }
}

/** Returns the connected groups after a partition or heal, or `null` for any other intervention. */
function groupsAfter(act: Intervention, servers: number): readonly (readonly ServerId[])[] | null {
  const all = Array.from({ length: servers }, (_, s) => serverId(s + 1))
  if (act.kind === 'Heal') return [all]
  if (act.kind !== 'Partition') return null
  const rest = all.filter((id) => !act.groups.some((group) => group.includes(id)))
  return rest.length === 0 ? act.groups : [...act.groups, rest]
}
