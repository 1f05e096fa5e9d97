import { micros, millis } from '#core/base/ids.ts'
import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { GOAL_KEY, type GoalMove, type GoalQuestion } from '#core/scenario/goal.ts'
import { listScriptUpTo } from '#core/scenario/goal-moves.ts'
import { advanceWorldTo, beforeEventsAt, type StoredPosition } from '#core/simulation/history/position.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import { isMoveAllowed } from './controls.ts'

const MAX_MOVES = 12
/**
 * The waits between moves, drawn uniformly. Most ways to break a cluster need moves that are closer together
 * than a round trip, and some need an election in between.
 */
const WAITS_MS = [0, 0, 0, 5, 15, 25, 40, 80, 200, 400]

/**
 * Returns the `n`th random sequence of the moves that a goal allows, starting at its step. The same arguments give the
 * same moves. The lesson checker plays these to test that an impossible goal, such as losing a committed entry, really
 * is impossible.
 */
export function createRandomAttempt(
  setup: SimulationConfig,
  step: StoredPosition,
  question: GoalQuestion,
  n: number,
): GoalMove[] {
  const random = new RandomSequence(setup.seed, RandomPurpose.Search, n)
  // The script grows as the world runs, so that each move can name a message that is in flight.
  const script = listScriptUpTo(setup.script, step)
  const world = new World({ ...setup, script })
  const moves: GoalMove[] = []
  // Moves start 1 µs after the step, as in `scheduleGoalMoves`.
  let now = step.at + 1
  let lastMoveAt = now
  for (let movesLeft = random.between(1, MAX_MOVES); movesLeft > 0; movesLeft--) {
    now += millis(random.pick(WAITS_MS))
    advanceWorldTo(world, micros(now - 1))
    const allowed = [
      ...question.buttons,
      ...listInterventions(world, moves.length, () => random.below(2) === 0),
    ].filter((act) => isMoveAllowed(question, act))
    // Choosing the kind first keeps the many messages and links from crowding out the rest.
    const kind = random.pick([...new Set(allowed.map(({ kind }) => kind))])
    const act: Intervention | undefined = random.pick(allowed.filter((move) => move.kind === kind))
    if (act === undefined) continue
    script.push({ ...beforeEventsAt(micros(now)), act })
    moves.push({ wait: micros(now - lastMoveAt), act })
    lastMoveAt = now
  }
  return moves
}

/**
 * Lists the interventions that are possible now, whether or not the goal allows them.
 * @param moveIndex Gives each write a value of its own.
 * @param flipCoin Decides for each server which side of a partition it is on.
 */
function listInterventions(world: World, moveIndex: number, flipCoin: () => boolean): Intervention[] {
  const ids = world.ids()
  const side = ids.filter(flipCoin)
  const onServers = world.hosts.flatMap<Intervention>(({ id: server, up, paused }) => [
    { kind: up ? 'Crash' : 'Restart', server },
    { kind: paused ? 'Resume' : 'Pause', server },
    { kind: 'TimeOut', server },
    { kind: 'Isolate', server },
    { kind: 'Command', server, command: { kind: 'Put', key: GOAL_KEY, value: `v${moveIndex}` } },
    { kind: 'Command', server, command: { kind: 'Get', key: GOAL_KEY } },
    ...ids
      .filter((to) => to !== server)
      .map((to) => ({ kind: world.network.isCut(server, to) ? 'Mend' : 'Cut', from: server, to }) as const),
  ])
  const onMessages = world.network.inFlight.all().flatMap<Intervention>(({ id: message }) => [
    { kind: 'Drop', message },
    { kind: 'Delay', message, by: millis(50) },
    { kind: 'Duplicate', message },
    { kind: 'Deliver', message },
  ])
  const partitions = side.length === 0 ? [] : [{ kind: 'Partition', groups: [side] } as const]
  return [...onServers, ...onMessages, ...partitions, { kind: 'Heal' }]
}
