import type { ScenarioStep } from '#core/scenario/step.ts'
import type { Lesson } from '../lessons/lesson.ts'
import { type GlossaryEntry, splitAtGlossaryTerms } from '../narration/glossary.ts'

/** A step of a lesson. `step` is 1-based. */
export interface LessonStepAddress {
  readonly id: string
  readonly step: number
}

/**
 * Finds the step that teaches each glossary term: the first one that lists it under `teaches`, or else the first that
 * has it in bold, as a definition does, or else the first that mentions it. Terms that no step mentions are left out.
 */
export function findStepsThatTeachTerms(lessons: readonly Lesson[]): Map<GlossaryEntry, LessonStepAddress> {
  const steps = lessons.flatMap(({ id, steps }) =>
    steps.map((step, i) => ({
      text: joinStepText(step),
      teaches: step.teaches,
      address: { id, step: i + 1 },
    })),
  )
  const candidates = [
    ...steps.map(({ address, teaches }) => ({ address, terms: teaches.flatMap(findWholeTerm) })),
    ...steps.map(({ address, text }) => ({ address, terms: listBoldPhrases(text).flatMap(findWholeTerm) })),
    ...steps.map(({ address, text }) => ({ address, terms: listGlossaryEntries(text) })),
  ]
  const found = new Map<GlossaryEntry, LessonStepAddress>()
  for (const { address, terms } of candidates)
    for (const term of terms) if (!found.has(term)) found.set(term, address)
  return found
}

/** Some terms are defined only in the reply to a question. */
function joinStepText({ text, question }: ScenarioStep): string {
  const parts = question === null ? [] : question.kind === 'choice' ? question.options : [question]
  return [text, ...parts.map(({ reply }) => reply)].join('\n')
}

const listBoldPhrases = (text: string): string[] => text.split('**').filter((_, i) => i % 2 === 1)

const listGlossaryEntries = (text: string): GlossaryEntry[] =>
  splitAtGlossaryTerms(text).flatMap(({ entry }) => entry ?? [])

const findWholeTerm = (phrase: string): GlossaryEntry[] =>
  splitAtGlossaryTerms(phrase).flatMap(({ text, entry }) => (text === phrase && entry) || [])
