import type { Lesson } from '#content/lessons/lesson.ts'
import { Hasher } from '#core/base/hash.ts'
import type { Question } from '#core/scenario/step.ts'

/**
 * Returns the authored indexes of a multiple-choice question's options, in the order in which to show them. The
 * order depends on the question's place in its lesson and on `seed`, but not on wording or on the answer.
 * @param lesson The lesson that asks the question. If it has no ID, the authored order is kept, as it is on an
 * author's slides unless there is a seed.
 */
export function getOptionOrder(
  question: Question & { kind: 'choice' },
  lesson: Lesson,
  seed = 0,
): readonly number[] {
  const indexes = question.options.map((_, i) => i)
  const step = lesson.steps.findIndex((step) => step.question === question)
  const { isDeck } = lesson.steps[step]?.origin ?? lesson
  if (lesson.id === '' || (isDeck && seed === 0)) return indexes
  const rank = (option: number) =>
    new Hasher().number(option).number(seed).number(step).string(lesson.id).value()
  return indexes.sort((a, b) => rank(a) - rank(b))
}
