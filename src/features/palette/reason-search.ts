// Finds the reason that answers a question that starts with "why". It uses the terms and the ranking of the course's search.

import { COURSE_LESSONS } from '#content/lessons/course/course.ts'
import { getStepReason } from '#content/lessons/lesson.ts'
import { REASON_IDS, type ReasonId } from '#content/reasons/reason-ids.ts'
import { getReason } from '#content/reasons/reasons.ts'
import { createTextSearch } from '#content/search/course-index.ts'
import type { PaletteItem } from './palette-items.ts'

/** The share of a question's terms that its reason must have. With fewer, the best match is usually an accident. */
const MIN_COVERAGE = 0.75
/** Added to a reason's score, which is at most 1, if it is that of the best step. */
const STEP_BONUS = 0.5
/** How far the best reason must be ahead of the next. In a close call, the lesson is the better first result. */
const MIN_LEAD = 0.15

let searchReasons: ReturnType<typeof createTextSearch> | undefined

/** The titles of the steps that have a reason say it in other words, so they count as its text. */
function indexReasons() {
  const steps = COURSE_LESSONS.flatMap(({ steps }) => steps)
  return createTextSearch(
    REASON_IDS.map((id) => {
      const { title, text } = getReason(id)
      const stepTitles = steps.flatMap((step) => (getStepReason(step) === id ? step.title : []))
      return { headings: [title], paragraphs: [text, ...stepTitles] }
    }),
  )
}

/**
 * Returns the item for the reason that fits a question's terms best, or `undefined` if none fits well.
 * The last argument is the best step that the course's search has found for the question.
 */
export function findReasonItem(
  items: readonly PaletteItem[],
  terms: readonly string[],
  { opens }: PaletteItem,
): PaletteItem | undefined {
  searchReasons ??= indexReasons()
  const step = COURSE_LESSONS.find(({ id }) => id === opens?.id)?.steps[(opens?.step ?? 0) - 1]
  const reasonOfStep = step && getStepReason(step)
  const [best, second] = searchReasons(terms)
    .filter((hit) => hit.terms.length >= MIN_COVERAGE * new Set(terms).size)
    .map(({ id, score }) => ({ id: REASON_IDS[id] as ReasonId, score }))
    .map(({ id, score }) => ({ id, score: score + (id === reasonOfStep ? STEP_BONUS : 0) }))
    .sort((a, b) => b.score - a.score)
  if (best === undefined || best.score - (second?.score ?? 0) < MIN_LEAD) return undefined
  return items.find(({ category, label }) => category === 'Why?' && label === getReason(best.id).title)
}
