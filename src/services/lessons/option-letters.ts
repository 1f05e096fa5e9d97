// A room answers a question by calling out or holding up a letter.

import type { Lesson } from '#content/lessons/lesson.ts'
import type { Question } from '#core/scenario/step.ts'
import { getOptionOrder } from './option-order.ts'

const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ'

/** Matches an option that is only a name such as `(c)` or `B`, or that starts with a label such as `(c)` or `B.` */
const OWN_LETTER = /^(?:[(（]([a-z])[)）]|([a-i])(?:[.):]\s|[、．：）]|$))(.*)/i

/**
 * Returns the letter of each option of a multiple-choice question on a slide, by the option's original index. There are
 * none if the options have letters of their own, because "A" would then have two meanings.
 */
export function getOptionLetters(
  question: Question & { kind: 'choice' },
  lesson: Lesson,
): ReadonlyMap<number, string> {
  if (hasOwnLetters(question.options.map(({ text }) => text.trim()).filter(Boolean))) return new Map()
  return new Map(getOptionOrder(question, lesson).map((option, i) => [option, LETTERS[i] ?? `${i + 1}`]))
}

/** Whether several options are only a letter, as are the logs of Figure 7, or the author has lettered them all. */
function hasOwnLetters(options: readonly string[]): boolean {
  const matches = options.map((text) => OWN_LETTER.exec(text))
  const nameCount = matches.filter((match) => match?.[3] === '').length
  return (
    nameCount > 1 || matches.every((match, i) => (match?.[1] ?? match?.[2])?.toUpperCase() === LETTERS[i])
  )
}
