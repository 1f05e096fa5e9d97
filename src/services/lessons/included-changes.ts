// A lesson includes built-in steps by reference, so an update to Whitewater can change it. A saved lesson therefore
// remembers what it included when it was last edited.

import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { Hasher } from '#core/base/hash.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { describeLessonLength } from './duration.ts'
import { findCorrectAnswer } from './grading.ts'

/** A checksum of each included step, by its address. */
export type IncludedSteps = Readonly<Record<string, number>>

/** Returns the checksums of a lesson's included steps. They leave out the wording, which depends on the language. */
export const hashIncludedSteps = ({ steps }: Lesson): IncludedSteps =>
  Object.fromEntries(
    steps.flatMap((step) => (step.origin ? [[getAddress(step), hashStep(step.origin.step)]] : [])),
  )

const getAddress = ({ origin }: LessonStep): string => `${origin?.kind}/${origin?.id}/${origin?.step.id}`

const hashes = new WeakMap<LessonStep, number>()

function hashStep(step: LessonStep): number {
  const { scene, at, question } = step
  const describe = () =>
    JSON.stringify([
      scene?.seed,
      scene?.initial,
      scene?.script,
      at,
      question?.kind,
      question && findCorrectAnswer(question),
    ])
  const hash = hashes.get(step) ?? new Hasher().string(describe()).value()
  hashes.set(step, hash)
  return hash
}

const MAX_LISTED_TITLES = 5

/**
 * Says which included steps an update has added, removed or given another run or answer. Returns an empty string if
 * there are none, or if `before` is not known.
 */
export function describeIncludedChanges(before: IncludedSteps | undefined, lesson: Lesson): string {
  if (before === undefined) return ''
  const now = hashIncludedSteps(lesson)
  const changed = lesson.steps.filter((step) => before[getAddress(step)] !== now[getAddress(step)])
  const listTitles = (isNew: boolean) => {
    const titles = changed
      .filter((step) => !(getAddress(step) in before) === isNew)
      .map(({ title }) => t('“{title}”', { title }))
    const rest = titles.splice(MAX_LISTED_TITLES).length
    return formatList(rest === 0 ? titles : [...titles, t('{count} more', { count: rest })])
  }
  const [added, revised] = [listTitles(true), listTitles(false)]
  const removed = Object.keys(before).filter((address) => !(address in now)).length
  if (changed.length === 0 && removed === 0) return ''
  return joinSentences(
    t(/* id: includedStepsChanged */ 'An update has changed the steps that this lesson includes.'),
    added && t('New: {titles}.', { titles: added }),
    revised && t('Revised: {titles}.', { titles: revised }),
    removed === 0
      ? ''
      : t('{count, plural, one {# step was} other {# steps were}} removed.', { count: removed }),
    t('It now has {length}.', { length: describeLessonLength(lesson) }),
  )
}
