// The simulation is deterministic, so after each move it is already known whether waiting will reach the goal, and
// where playback should stop for the user if it will not.

import { type Micros, micros } from '#core/base/ids.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import { type GoalMove, type GoalQuestion, listScriptUpTo, scheduleGoalMoves } from '#core/scenario/goal.ts'
import { afterEventsAt, getWorldPosition, type StoredPosition } from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { watchGoal } from './conditions.ts'
import { MESSAGE_CONTROLS } from './controls.ts'
import { WatchedRun } from './watched-run.ts'

/** Bounds the work for an untrusted script. An idle cluster takes several simulated minutes to get there. */
const MAX_EVENTS = 100_000
/** How long after the last intervention the goal can still be reached. */
const SETTLING_MICROS = 10_000_000

/** What a script achieves. A goal is reached after `eventCount` events, `skip` of which are at the time `at`. */
export type GoalOutcome =
  | { readonly kind: 'reached'; readonly at: Micros; readonly skip: number; readonly eventCount: number }
  | { readonly kind: 'tooLong' }
  | { readonly kind: 'missed' }

/**
 * Runs a validated scenario until the goal first holds after the position `from`. The lesson player and the homework
 * grader both use this, so they always agree.
 */
export function findGoalOutcome(
  setup: SimulationConfig,
  goal: ClusterConditions,
  from: StoredPosition,
): GoalOutcome {
  const run = new WatchedRun(setup).advanceTo(from)
  run.forgetFacts()
  const isReached = watchGoal(goal, run)
  const { world } = run
  const deadline = Math.max(from.at, setup.script.at(-1)?.at ?? 0) + SETTLING_MICROS
  while (!run.hasEnded && world.now <= deadline && run.advance()) {
    if (isReached()) return { kind: 'reached', ...getWorldPosition(world), eventCount: world.eventCount }
    if (world.eventCount >= MAX_EVENTS) return { kind: 'tooLong' }
  }
  return { kind: 'missed' }
}

/**
 * Returns a step's position with the events at its time counted. The user's first move has that time too, and must
 * come after the step.
 */
export function findAttemptStart(scene: SimulationConfig, step: StoredPosition): StoredPosition {
  const { world } = new WatchedRun(scene).advanceTo(step)
  return getWorldPosition(world, step.at)
}

/** Returns a scenario in which the given moves replace whatever its script has after the step. */
export const withGoalMoves = <Setup extends SimulationConfig>(
  setup: Setup,
  step: StoredPosition,
  moves: readonly GoalMove[],
): Setup => ({
  ...setup,
  script: [...listScriptUpTo(setup.script, step), ...scheduleGoalMoves(step.at, moves)],
})

/**
 * Returns where a goal's solution ends: at the goal or, if it does not get there, once the cluster has reacted to its
 * last move.
 */
export function findSolutionEnd(
  setup: SimulationConfig,
  step: StoredPosition,
  question: GoalQuestion,
): StoredPosition {
  const solved = withGoalMoves(setup, step, question.solution)
  const outcome = findGoalOutcome(solved, question.goal, step)
  if (outcome.kind === 'reached') return { at: outcome.at, skip: outcome.skip }
  const last = question.solution.length === 0 ? undefined : solved.script.at(-1)
  if (last === undefined) return { at: step.at, skip: step.skip }
  return afterEventsAt(findNextPause(solved, last.at, { ...question, time: 'auto' }, 'move'))
}

/**
 * Returns the time at which playback next waits for the user. It may be `now`.
 * @param cause Whether the user has just made a move or has pressed Play.
 */
export function findNextPause(
  setup: SimulationConfig,
  now: Micros,
  { time, allow }: Pick<GoalQuestion, 'time' | 'allow'>,
  cause: 'move' | 'play',
): Micros {
  const run = new WatchedRun(setup).advanceTo(afterEventsAt(now))
  const { electionTimeoutMax: quietTime, heartbeatInterval, latencyMin } = run.world.settings
  run.advanceTo(afterEventsAt(micros(now + 3 * quietTime)))
  const news = run.significantMessages.filter(({ at }) => at > now)
  const [first] = news
  // A message that has only just been sent is hidden by its sender.
  const emergeTime = Math.floor(0.4 * latencyMin)
  if (time === 'manual' && cause === 'move') {
    const picksMessages = allow.some((control) => MESSAGE_CONTROLS.includes(control))
    return micros(picksMessages && news.some(({ sentAt }) => sentAt === now) ? now + emergeTime : now)
  }
  if (first === undefined || first.sentAt > now + quietTime)
    return micros(now + (cause === 'move' ? heartbeatInterval : quietTime))
  if (time === 'manual') {
    // The messages in flight arrive, but none that is sent on the way does, so each is seen at least once.
    const inFlight = news.filter(({ sentAt }) => sentAt <= now).map(({ at }) => at)
    const later = news.filter(({ sentAt }) => sentAt > now).map(({ at }) => at - 1)
    return micros(Math.max(now + 1, Math.min(Math.max(first.sentAt, ...inFlight) + emergeTime, ...later)))
  }
  // An exchange that begins within an election timeout is played to its end.
  let end: number = now
  for (const { sentAt, at } of news) if (sentAt <= Math.max(end, now + quietTime)) end = Math.max(end, at)
  return micros(Math.min(end, now + 2 * quietTime))
}
