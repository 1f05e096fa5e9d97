import type { LessonStep } from '#content/lessons/lesson.ts'
import type { Micros } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { PlayToOptions } from '#engine/client/run/shared-clock.ts'

/** The longest that playback takes from one step to the next, in milliseconds. */
const MAX_TRANSITION_MS = { step: 30_000, slide: 10_000, stages: 8000 } as const
/** At a higher speed, an audience cannot follow a message. */
const MAX_SLIDE_SPEEDUP = 2

/** Returns how long and how fast playback may lead to a step. An audience waits less patiently than a reader. */
export function getTransitionLimits({ shows }: LessonStep, isSlide: boolean): PlayToOptions {
  // The stages of Figure 8 and the terms of Figure 5 show no messages and keep the past in view, so any speed will do.
  if (shows.join() === 'stages') return { maxMs: MAX_TRANSITION_MS.stages }
  if (!isSlide) return { maxMs: MAX_TRANSITION_MS.step }
  return {
    maxMs: MAX_TRANSITION_MS.slide,
    maxSpeedup: shows.join() === 'terms' ? Infinity : MAX_SLIDE_SPEEDUP,
  }
}

/** How much of a new scene is played before a goal or a decision: enough for an election or a commit. */
const TASK_LEAD_IN_MICROS = 100_000

/**
 * Returns the time from which to play toward a step in another scene, while `shown` is displayed at `now` (µs). That is
 * the same time or, if the two scenarios diverge earlier, just before they do. It is never after the step.
 */
export function findTransitionStart(shown: Scenario, now: number, step: LessonStep): Micros {
  const next = step.scene ?? shown
  const commonTime = Math.min(Math.floor(now), lastCommonTime(shown, next), step.at)
  return Math.max(commonTime, findEarliestStart(next, step)) as Micros
}

/** A task describes one moment, so only its lead-in is played. */
function findEarliestStart(scene: Scenario, { at, question }: LessonStep): number {
  if (question?.kind === 'goal' && isIdleUntil(scene, at)) return at
  return question?.kind === 'goal' || question?.kind === 'decide' ? at - TASK_LEAD_IN_MICROS : 0
}

/** Whether a scene starts with a leader and empty logs, and nobody intervenes before `at`, so there is nothing to watch. */
export function isIdleUntil({ initial, script }: Scenario, at: number): boolean {
  if (initial === null || script.some((item) => item.at <= at)) return false
  return initial.some(({ isLeader }) => isLeader) && initial.every(({ log }) => log.length === 0)
}

/**
 * Returns the last time (µs) at which two scenarios have the same history; 0 if their initial states differ.
 */
function lastCommonTime(a: Scenario, b: Scenario): number {
  const start = ({ seed, servers, settings, initial }: Scenario) =>
    JSON.stringify([seed, servers, settings, initial])
  if (start(a) !== start(b)) return 0
  const i = a.script.findIndex((item, i) => JSON.stringify(item) !== JSON.stringify(b.script[i]))
  const next = (i === -1 ? [b.script[a.script.length]] : [a.script[i], b.script[i]]).map((item) => item?.at)
  return Math.max(0, Math.min(...next.map((at) => at ?? Infinity)) - 1)
}
