import { EventBudgetError, withEventBudget } from '#analysis/goals/event-budget.ts'
import { findIncludable } from '#content/built-in/find-includable.ts'
import {
  CHECK_ANSWER_ADVICE,
  findQuestionGap,
  hasWrittenAnswer,
} from '#content/lessons/incomplete-questions.ts'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { findStepProblems, type LessonProblem } from '#content/lessons/markdown/check-lesson.ts'
import { describeMissingIncludes } from '#content/lessons/markdown/parse-lesson.ts'
import { readMap } from '#content/lessons/markdown/syntax.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import {
  describeLongLesson,
  type LessonMistake,
  listLessonMistakes,
  MAX_LESSON_EVENTS,
} from '#content/user-lessons/read-lesson-file.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { listBrokenLinks } from './broken-links.ts'
import { findStageProblems } from './stage-problems.ts'

/**
 * How many random attempts are made at a goal that is said to be impossible. The course's tests make more, but this
 * check runs while the user works.
 */
const RANDOM_ATTEMPTS = 5
const MAX_CACHED_STEPS = 1000

/** The parts of a question that are only wording, and cannot affect the result of a check. */
const WORDING_FIELDS = ['text', 'reply', 'hints', 'options']

/** Caches each step's problems, keyed by everything that they depend on. Most edits leave that key unchanged. */
const problemCache = new Map<string, readonly LessonProblem[]>()

/** Simulates a step, and lists the stages, assertions and goals that fail. An included step is not checked. */
export function checkStep(step: LessonStep): readonly LessonProblem[] {
  const { id, scene, at, skip, stage, assertions, question, origin } = step
  if (origin !== undefined) return []
  const key = JSON.stringify([id, scene, at, skip, stage, assertions, question], (name, value) =>
    WORDING_FIELDS.includes(name) ? undefined : value,
  )
  if (problemCache.size > MAX_CACHED_STEPS) problemCache.clear()
  const problems = problemCache.get(key) ?? [...findStageProblems(step), ...simulate(step)]
  problemCache.set(key, problems)
  return problems
}

/** A run that takes too many events to simulate is reported as a problem with the step's time, the field `at`. */
function simulate(step: LessonStep): readonly LessonProblem[] {
  try {
    return withEventBudget(MAX_LESSON_EVENTS, () => findStepProblems(step, RANDOM_ATTEMPTS))
  } catch (error) {
    if (error instanceof EventBudgetError)
      return [{ stepId: step.id, field: 'at', sentence: describeLongLesson() }]
    throw error
  }
}

/** Returns the warning on a step that is marked for review. */
export const describeReview = (step: LessonStep): string =>
  hasWrittenAnswer(step)
    ? joinSentences(t('This slide’s run or moment has changed.'), CHECK_ANSWER_ADVICE)
    : t(/* id: stepNeedsReview */ 'This slide’s run or moment has changed. Check that its text still fits.')

/** Says that a "Be the server" question has changed its step's moment. */
export const MOVED_TO_DECISION_MESSAGE = t(
  'The slide has moved to the moment of this decision. Check that its text still fits.',
)

/**
 * Lists what is wrong with a lesson file, in the order of its lines: its syntax errors, or else its failed
 * assertions, broken links and missing steps.
 * @param isOutdated Called between steps. Once it returns true, the remaining steps are not checked.
 */
export async function listProblems(text: string, isOutdated = () => false): Promise<LessonMistake[]> {
  const parsed = parseLessonFile(text)
  if (!parsed.ok)
    return listLessonMistakes(text, { line: parsed.line, sentence: parsed.sentence }, findIncludable)
  const mistakes = [
    ...listBrokenLinks(text),
    ...parsed.missing.map((missing) => ({
      line: missing.line,
      sentence: describeMissingIncludes([missing]),
    })),
  ]
  for (const step of parsed.lesson.steps) {
    // The part of the Markdown in which the step is written. An included step has none.
    const section = parsed.document.sections.find(({ id }) => id === step.id)
    if (section === undefined) continue
    // Let the page respond to input between simulations.
    await new Promise((resolve) => setTimeout(resolve))
    if (isOutdated()) break
    const review = step.needsReview ? [{ field: 'review', sentence: describeReview(step) }] : []
    const gap = findQuestionGap(step.question)
    const gaps = gap === null ? [] : [{ field: 'question', sentence: gap.advice }]
    const problems = [...checkStep(step), ...review, ...gaps]
    // Report each problem at the line of the field that it concerns, or else at the step's first line.
    mistakes.push(
      ...problems.map(({ field, sentence }) => ({
        line: (readMap(section.fields).get(field) ?? section).line,
        sentence,
      })),
    )
    // Stop at a step that took too many events to simulate, because each later step would take as long.
    if (problems.some(({ field }) => field === 'at')) break
  }
  return mistakes.sort((a, b) => a.line - b.line)
}
