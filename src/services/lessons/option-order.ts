import type { Lesson } from '#content/lessons/lesson.ts'
import { Hasher } from '#core/base/hash.ts'
import type { Question } from '#core/scenario/step.ts'

/**
 * Shuffles the options of a multiple-choice question, so that their order gives no hint. Returns the options'
 * original indexes, in the order in which to show them. An option that its author left empty is not among them.
 *
 * The shuffle is deterministic. It depends on the lesson's ID, the question's place in the lesson and `seed`,
 * but not on the wording or the answer. The original order is kept if the lesson has no ID, or if the
 * question was written as a slide and `seed` is 0.
 */
export function getOptionOrder(
  question: Question & { kind: 'choice' },
  lesson: Lesson,
  seed = 0,
): readonly number[] {
  const indexes = question.options.flatMap(({ text }, i) => (text.trim() === '' ? [] : i))
  const stepIndex = lesson.steps.findIndex((step) => step.question === question)
  // An included step is a slide if the lesson that it comes from is a slide deck.
  const { isDeck } = lesson.steps[stepIndex]?.origin ?? lesson
  if (lesson.id === '' || (isDeck && seed === 0)) return indexes
  const sortKey = (option: number) =>
    new Hasher().number(option).number(seed).number(stepIndex).string(lesson.id).value()
  return indexes.sort((a, b) => sortKey(a) - sortKey(b))
}
