// A user's lesson can include steps of built-in lessons by reference, so an update to Whitewater can change it. A saved
// lesson therefore keeps checksums of the steps that it included when it was last edited. Comparing them lets the
// author be told what has changed.

import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { Hasher } from '#core/base/hash.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { describeLessonLength } from './duration.ts'
import { findCorrectAnswer } from './grading.ts'

/** A checksum of each included step, by its address, such as `lesson/<lesson ID>/<step ID>`. */
export type IncludedSteps = Readonly<Record<string, number>>

/** Returns the checksums of a lesson's included steps. They leave out the wording, which depends on the language. */
export const hashIncludedSteps = ({ steps }: Lesson): IncludedSteps =>
  Object.fromEntries(
    steps.flatMap((step) => (step.origin ? [[getAddress(step), hashStep(step.origin.step)]] : [])),
  )

const getAddress = ({ origin }: LessonStep): string => `${origin?.kind}/${origin?.id}/${origin?.step.id}`

const hashCache = new WeakMap<LessonStep, number>()

/**
 * Hashes what a step simulates and asks: its scenario, its time in that scenario, and its question's kind and
 * answer.
 */
function hashStep(step: LessonStep): number {
  const cached = hashCache.get(step)
  if (cached !== undefined) return cached
  const { scene, at, question } = step
  const answer = question && findCorrectAnswer(question)
  const content = JSON.stringify([scene?.seed, scene?.initial, scene?.script, at, question?.kind, answer])
  const hash = new Hasher().string(content).value()
  hashCache.set(step, hash)
  return hash
}

const MAX_LISTED_TITLES = 5

/**
 * Says which included steps an update has added, removed or revised. Returns an empty string if
 * there are none, or if `before` is not known.
 */
export function describeIncludedChanges(before: IncludedSteps | undefined, lesson: Lesson): string {
  if (before === undefined) return ''
  const now = hashIncludedSteps(lesson)
  const changed = lesson.steps.filter((step) => before[getAddress(step)] !== now[getAddress(step)])
  const wasIncluded = (step: LessonStep) => getAddress(step) in before
  const added = formatTitles(changed.filter((step) => !wasIncluded(step)))
  const revised = formatTitles(changed.filter(wasIncluded))
  const removedCount = Object.keys(before).filter((address) => !(address in now)).length
  if (changed.length === 0 && removedCount === 0) return ''
  return joinSentences(
    t(/* id: includedStepsChanged */ 'An update has changed the slides that this lesson includes.'),
    added && t('New: {titles}.', { titles: added }),
    revised && t('Revised: {titles}.', { titles: revised }),
    removedCount === 0
      ? ''
      : t('{count, plural, one {# slide was} other {# slides were}} removed.', { count: removedCount }),
    t('It now has {length}.', { length: describeLessonLength(lesson) }),
  )
}

/** Lists the first few titles of `steps`, and says how many more there are. Returns an empty string for no steps. */
function formatTitles(steps: readonly LessonStep[]): string {
  const titles = steps.slice(0, MAX_LISTED_TITLES).map(({ title }) => t('“{title}”', { title }))
  const unlistedCount = steps.length - titles.length
  return formatList(unlistedCount === 0 ? titles : [...titles, t('{count} more', { count: unlistedCount })])
}
