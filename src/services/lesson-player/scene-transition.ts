import { findDivergenceTime } from '#analysis/compare/script-diff.ts'
import type { LessonStep } from '#content/lessons/lesson.ts'
import type { Micros } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { PictureId } from '#core/scenario/step.ts'
import type { Route } from '#engine/client/playback/player-state.ts'

/** The longest that playback takes from one step to the next, in milliseconds. */
const MAX_TRANSITION_MS = { reading: 30_000, slide: 10_000, figure8Stages: 8000 } as const
/** How many times faster than normal a slide may play. Any faster, and an audience cannot follow a message. */
const MAX_SLIDE_SPEEDUP = 2

/**
 * Returns the limits on how long and how fast playback runs on its way to a step.
 * @param isSlide Whether the step is shown as a slide. An audience waits less patiently than a reader.
 */
export function getTransitionLimits(step: LessonStep, isSlide: boolean): Omit<Route, 'to'> {
  // Two pictures need no speed limit, because they show no messages and keep the past in view: the stages of
  // the paper's Figure 8, and the terms of its Figure 5.
  if (showsOnly(step, 'stages')) return { maxMs: MAX_TRANSITION_MS.figure8Stages }
  if (!isSlide) return { maxMs: MAX_TRANSITION_MS.reading }
  return {
    maxMs: MAX_TRANSITION_MS.slide,
    maxSpeedup: showsOnly(step, 'terms') ? Infinity : MAX_SLIDE_SPEEDUP,
  }
}

const showsOnly = ({ shows }: LessonStep, picture: PictureId): boolean =>
  shows.length === 1 && shows[0] === picture

/**
 * A task is a step that asks the user to reach a goal or to decide in a server's place. This much of a new scene is
 * played before a task, which is enough for an election or a commit.
 */
const TASK_LEAD_IN_MICROS = 100_000

/**
 * Returns the time from which to play toward a step in another scene, while `currentScene` is displayed at
 * `now` (µs). So that the switch goes unnoticed, that is `now` or, if the two scenes diverge earlier, just
 * before they do. It is never after the step, and for a task it is never long before the step.
 */
export function findTransitionStart(currentScene: Scenario, now: number, step: LessonStep): Micros {
  const nextScene = step.scene ?? currentScene
  const lastCommonTime = Math.max(0, findDivergenceTime(currentScene, nextScene) - 1)
  const commonTime = Math.min(Math.floor(now), lastCommonTime, step.at)
  return Math.max(commonTime, findEarliestStart(nextScene, step)) as Micros
}

/**
 * Returns the earliest time (µs) from which playback may start. For a task, only the situation at the step
 * matters, so most of what comes before is skipped.
 */
function findEarliestStart(scene: Scenario, { at, question }: LessonStep): number {
  if (question?.kind === 'goal' && isIdleUntil(scene, at)) return at
  const isTask = question?.kind === 'goal' || question?.kind === 'decide'
  return isTask ? at - TASK_LEAD_IN_MICROS : 0
}

/**
 * Whether a scene has nothing to watch up to the time `at` (µs): it starts with a leader and empty logs, and
 * its script has no action by then.
 */
export function isIdleUntil({ initial, script }: Scenario, at: number): boolean {
  if (initial === null || script.some((item) => item.at <= at)) return false
  return initial.some(({ isLeader }) => isLeader) && initial.every(({ log }) => log.length === 0)
}
