import { type Micros, type ServerId, serverId } from '../../core/base/ids.ts'
import type { Host } from '../../core/simulation/host.ts'
import { advanceWorldTo } from '../../core/simulation/position.ts'
import type { Intervention, ScriptItem } from '../../core/simulation/script.ts'
import { World } from '../../core/simulation/world.ts'
import type { LogBoardState } from './board.ts'
import type { BoardReplay } from './play.ts'
import { captureDiskStates } from './stage.ts'

/** A longer run is hard to follow anyway, and each try plays all of it. */
const MAX_MINIMIZED_SCRIPT_LENGTH = 30

/** Until then all messages have arrived. */
const SETTLE_MICROS = 1_000_000

/**
 * The same story told by fewer steps. A play is written line by line, so it prepares for what may come. Here steps are
 * left out, and partitions are joined, as long as every leader does the same and the run ends in the board.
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

/** The logs at the end of each leader's term, and what the board gives at the end. Nothing may follow from it later. */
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

/** Without a step; and with a change of the network joined to the next one. */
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

/** Who can hear whom after a change of the whole network. */
function groupsAfter(act: Intervention, servers: number): readonly (readonly ServerId[])[] | null {
  const all = Array.from({ length: servers }, (_, s) => serverId(s + 1))
  if (act.kind === 'Heal') return [all]
  if (act.kind !== 'Partition') return null
  const rest = all.filter((id) => !act.groups.some((group) => group.includes(id)))
  return rest.length === 0 ? act.groups : [...act.groups, rest]
}
