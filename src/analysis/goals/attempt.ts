// Simulates attempts at a goal. The simulation is deterministic, so after each move it is already known whether waiting
// will reach the goal, and where playback should pause for the next move if it will not.

import { type Micros, micros } from '#core/base/ids.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import type { GoalMove, GoalQuestion } from '#core/scenario/goal.ts'
import { listScriptUpTo, scheduleGoalMoves } from '#core/scenario/goal-moves.ts'
import {
  afterEventsAt,
  type ExactPosition,
  getWorldPosition,
  type StoredPosition,
} from '#core/simulation/history/position.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { watchGoal } from './conditions.ts'
import { MESSAGE_CONTROLS } from './controls.ts'
import { type MessageTimes, WatchedRun } from './watched-run.ts'

/** Bounds the work for an untrusted script. An idle cluster takes several simulated minutes to run this many. */
const MAX_EVENTS = 100_000
/** How long after the last intervention the goal can still be reached. */
const SETTLING_MICROS = 10_000_000
/** How far ahead the search for the next pause simulates, in election timeouts. */
const LOOKAHEAD_TIMEOUTS = 3
/** The longest that a goal with `auto` time plays without a pause, in election timeouts. */
const MAX_PLAY_TIMEOUTS = 2
/** A message is drawn behind its sender until it has traveled for this fraction of the minimum latency. */
const HIDDEN_LATENCY_FRACTION = 0.4

/**
 * Whether a script reaches the goal, and if so, at which position and after how many events. `tooLong` means
 * that the simulation was stopped after `MAX_EVENTS`.
 */
export type GoalOutcome =
  | (ExactPosition & { readonly kind: 'reached'; readonly eventCount: number })
  | { readonly kind: 'tooLong' }
  | { readonly kind: 'missed' }

/**
 * Runs a validated scenario until the goal first holds after the position `from`. The lesson player and the
 * homework grader both use this, so they always agree.
 */
export function findGoalOutcome(
  setup: SimulationConfig,
  goal: ClusterConditions,
  from: StoredPosition,
): GoalOutcome {
  const run = new WatchedRun(setup).advanceTo(from)
  // A condition such as "a leader was elected" must count only what happens from here on.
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
 * Returns the position at which an attempt starts: that of the lesson step, with `skip` as an exact number. The number
 * is needed to place the user's first move after the events that the step already shows.
 */
export function findAttemptStart(setup: SimulationConfig, stepPosition: StoredPosition): StoredPosition {
  const { world } = new WatchedRun(setup).advanceTo(stepPosition)
  return getWorldPosition(world, stepPosition.at)
}

/** Returns a scenario in which the given moves replace whatever its script has after the step. */
export const withGoalMoves = <Setup extends SimulationConfig>(
  setup: Setup,
  stepPosition: StoredPosition,
  moves: readonly GoalMove[],
): Setup => ({
  ...setup,
  script: [...listScriptUpTo(setup.script, stepPosition), ...scheduleGoalMoves(stepPosition.at, moves)],
})

/**
 * Returns where a goal's solution ends: at the goal or, if it does not get there, once the cluster has
 * reacted to its last move.
 */
export function findSolutionEnd(
  setup: SimulationConfig,
  stepPosition: StoredPosition,
  question: GoalQuestion,
): StoredPosition {
  const solved = withGoalMoves(setup, stepPosition, question.solution)
  const outcome = findGoalOutcome(solved, question.goal, stepPosition)
  if (outcome.kind === 'reached') return { at: outcome.at, skip: outcome.skip }
  const lastMove = question.solution.length === 0 ? undefined : solved.script.at(-1)
  if (lastMove === undefined) return { at: stepPosition.at, skip: stepPosition.skip }
  return afterEventsAt(findNextPause(solved, lastMove.at, { ...question, time: 'auto' }, 'move'))
}

/**
 * Returns the time at which playback next waits for the user. It may be `now`.
 * @param cause Whether the user has just made a move or has pressed Play.
 */
export function findNextPause(
  setup: SimulationConfig,
  now: Micros,
  { time: timeMode, allow }: Pick<GoalQuestion, 'time' | 'allow'>,
  cause: 'move' | 'play',
): Micros {
  const forecast = forecastMessages(setup, now)
  if (timeMode === 'manual' && cause === 'move') return findPauseAfterManualMove(forecast, allow)

  // If no significant message is sent within an election timeout, just let some time pass.
  const { messages, electionTimeout, heartbeatInterval } = forecast
  const [first] = messages
  if (first === undefined || first.sentAt > now + electionTimeout)
    return micros(now + (cause === 'move' ? heartbeatInterval : electionTimeout))

  return timeMode === 'manual' ? findPauseAfterOneHop(forecast, first) : findPauseAfterExchange(forecast)
}

/** What the cluster will do after `now` if the user makes no further move. Durations are in µs. */
interface Forecast {
  readonly now: Micros
  /** The significant messages that are due after `now`, in the order sent. */
  readonly messages: readonly MessageTimes[]
  /** The longest election timeout. */
  readonly electionTimeout: number
  readonly heartbeatInterval: number
  /** How long a message must travel before it is no longer hidden by its sender. */
  readonly timeToEmerge: number
}

function forecastMessages(setup: SimulationConfig, now: Micros): Forecast {
  const run = new WatchedRun(setup).advanceTo(afterEventsAt(now))
  const { electionTimeoutMax: electionTimeout, heartbeatInterval, latencyMin } = run.world.settings
  run.advanceTo(afterEventsAt(micros(now + LOOKAHEAD_TIMEOUTS * electionTimeout)))
  const messages = run.significantMessages.filter(({ dueAt }) => dueAt > now)
  const timeToEmerge = Math.floor(HIDDEN_LATENCY_FRACTION * latencyMin)
  return { now, messages, electionTimeout, heartbeatInterval, timeToEmerge }
}

/** Stays at `now`, unless the user may act on messages and a new one has to become visible first. */
function findPauseAfterManualMove(
  { now, messages, timeToEmerge }: Forecast,
  allow: GoalQuestion['allow'],
): Micros {
  const canActOnMessages = allow.some((control) => MESSAGE_CONTROLS.includes(control))
  const hasJustSentMessage = messages.some(({ sentAt }) => sentAt === now)
  return canActOnMessages && hasJustSentMessage ? micros(now + timeToEmerge) : now
}

/**
 * Advances until the messages now in flight have arrived and the next ones are visible. It stops before any
 * of those next messages arrives, so that the user sees each message in flight at least once.
 */
function findPauseAfterOneHop({ now, messages, timeToEmerge }: Forecast, first: MessageTimes): Micros {
  const inFlight = messages.filter(({ sentAt }) => sentAt <= now)
  const sentLater = messages.filter(({ sentAt }) => sentAt > now)
  // If nothing is in flight, the hop ends when the first message is sent.
  const hopEndsAt = Math.max(first.sentAt, ...inFlight.map(({ dueAt }) => dueAt))
  const nextArrivalAt = Math.min(...sentLater.map(({ dueAt }) => dueAt))
  const pauseAt = Math.min(hopEndsAt + timeToEmerge, nextArrivalAt - 1)
  // Pressing Play always advances by at least 1 µs.
  return micros(Math.max(now + 1, pauseAt))
}

/** Plays to its end any exchange of messages that begins within an election timeout, up to a limit. */
function findPauseAfterExchange({ now, messages, electionTimeout }: Forecast): Micros {
  let exchangeEndsAt: number = now
  for (const { sentAt, dueAt } of messages) {
    const isPartOfExchange = sentAt <= now + electionTimeout || sentAt <= exchangeEndsAt
    if (isPartOfExchange) exchangeEndsAt = Math.max(exchangeEndsAt, dueAt)
  }
  return micros(Math.min(exchangeEndsAt, now + MAX_PLAY_TIMEOUTS * electionTimeout))
}
