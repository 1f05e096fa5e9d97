import { type Micros, type ServerId, serverId } from '../../core/base/ids.ts'
import type { Host } from '../../core/simulation/host.ts'
import { runTo } from '../../core/simulation/position.ts'
import type { Intervention, ScriptItem } from '../../core/simulation/script.ts'
import { World } from '../../core/simulation/world.ts'
import type { Board } from './board.ts'
import type { Played } from './play.ts'
import { disksOf } from './stage.ts'

/** A longer run is hard to follow anyway, and each try plays all of it. */
const MOST_STEPS = 30

/** Until then all messages have arrived. */
const LATER = 1_000_000

/**
 * The same story told by fewer steps. A play is written line by line, so it prepares for what may come. Here steps are
 * left out, and partitions are joined, as long as every leader does the same and the run ends in the board.
 */
export function fewerSteps(board: Board, played: Played): Played {
  if (played.setup.script.length > MOST_STEPS) return played
  const wanted = [...momentsOf(played, played.setup.script, board)]
  const isSame = (script: readonly ScriptItem[]) => {
    let i = 0
    for (const moment of momentsOf(played, script, board)) if (moment !== wanted[i++]) return false
    return true
  }
  let { script } = played.setup
  for (let i = script.length - 1; i >= 0; i--)
    for (const shorter of shorterBy(script, i, board.length))
      if (isSame(shorter)) {
        script = shorter
        break
      }
  if (script === played.setup.script) return played
  const setup = { ...played.setup, script }
  const world = new World(setup)
  runTo(world, played.end, null)
  return { ...played, setup, disks: disksOf(world) }
}

/** The logs at the end of each leader's term, and what the board gives at the end. Nothing may follow from it later. */
function* momentsOf(
  { setup, end, chapters }: Played,
  script: readonly ScriptItem[],
  board: Board,
): Generator<string> {
  const world = new World({ ...setup, script })
  const logs = () =>
    world.hosts.map(({ disk: { log } }) => log.buffer.slice(0, log.length).map(({ term }) => term))
  for (const { at, reign } of chapters) {
    runTo(world, at, null)
    const { role, currentTerm } = (world.hostOf(reign.leader) as Host).server
    yield JSON.stringify([role, currentTerm, logs()])
  }
  for (const at of [end, (end + LATER) as Micros]) {
    runTo(world, at, null)
    const given = world.hosts.map(({ up, disk: { currentTerm, votedFor } }, s) => [
      up,
      board[s]?.currentTerm === null || currentTerm,
      board[s]?.votedFor === null || votedFor,
    ])
    yield JSON.stringify([given, logs()])
  }
}

/** Without a step; and with a change of the network joined to the next one. */
function* shorterBy(script: readonly ScriptItem[], i: number, servers: number): Generator<ScriptItem[]> {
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
