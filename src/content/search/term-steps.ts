import type { ScenarioStep } from '#core/scenario/step.ts'
import type { Lesson } from '../lessons/lesson.ts'
import { type GlossaryEntry, splitAtGlossaryTerms } from '../narration/glossary.ts'

/** Identifies a step by its lesson's `id` and its 1-based number. */
interface LessonStepAddress {
  readonly id: string
  readonly step: number
}

/**
 * Finds the step that teaches each glossary term, to which a search for the term leads: the first one that lists it
 * under `teaches`, or else the first that has it in bold, as a definition does, or else the first that mentions it.
 * Terms that no step mentions are left out.
 */
export function findStepsThatTeachTerms(lessons: readonly Lesson[]): TermSteps {
  const steps = cache.get(lessons) ?? searchSteps(lessons)
  cache.set(lessons, steps)
  return steps
}

type TermSteps = ReadonlyMap<GlossaryEntry, LessonStepAddress>
/** The search reads the whole course, and both the palette and the index ask for it. */
const cache = new WeakMap<readonly Lesson[], TermSteps>()

function searchSteps(lessons: readonly Lesson[]): TermSteps {
  const steps = lessons.flatMap(({ id, steps }) =>
    steps.map((step, i) => ({
      text: joinStepText(step),
      teaches: step.teaches,
      address: { id, step: i + 1 },
    })),
  )
  // The three kinds of evidence, strongest first. Each term keeps the first step that is found for it.
  const candidates = [
    ...steps.map(({ address, teaches }) => ({ address, terms: teaches.flatMap(findWholeTerm) })),
    ...steps.map(({ address, text }) => ({ address, terms: listBoldPhrases(text).flatMap(findWholeTerm) })),
    ...steps.map(({ address, text }) => ({ address, terms: listGlossaryEntries(text) })),
  ]
  const addressByTerm = new Map<GlossaryEntry, LessonStepAddress>()
  for (const { address, terms } of candidates)
    for (const term of terms) if (!addressByTerm.has(term)) addressByTerm.set(term, address)
  return addressByTerm
}

/** Joins a step's text with the replies to its question, because some terms are defined only in a reply. */
const joinStepText = ({ text, question }: ScenarioStep): string => [text, ...listReplies(question)].join('\n')

/** Lists the explanations that can be shown after an answer. A multiple-choice question has one for each option. */
function listReplies(question: ScenarioStep['question']): string[] {
  if (question === null) return []
  return question.kind === 'choice' ? question.options.map(({ reply }) => reply) : [question.reply]
}

/** Lists the phrases between pairs of `**`, which are every second part of the split text. */
const listBoldPhrases = (text: string): string[] => text.split('**').filter((_, i) => i % 2 === 1)

const listGlossaryEntries = (text: string): GlossaryEntry[] =>
  splitAtGlossaryTerms(text).flatMap(({ entry }) => entry ?? [])

/** Returns the glossary entry that the entire phrase names, as a list of one, or else an empty list. */
const findWholeTerm = (phrase: string): GlossaryEntry[] =>
  splitAtGlossaryTerms(phrase).flatMap(({ text, entry }) =>
    text === phrase && entry !== undefined ? [entry] : [],
  )
