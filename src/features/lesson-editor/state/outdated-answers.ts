import { dequal } from 'dequal'
import { hasWrittenAnswer } from '#content/lessons/incomplete-questions.ts'
import type { Lesson, LessonStep } from '#content/lessons/lesson.ts'
import { findCorrectAnswer } from '#services/lessons/grading.ts'
import { isSameMoment } from '../model/edits.ts'

/**
 * Marks for review each written answer that is as it was in `former`, although its step's moment, or its run up to that
 * moment, is not. Returns `lesson` itself if there is none.
 */
export function markOutdatedAnswers(former: Lesson, lesson: Lesson): Lesson {
  // A new heading gives a step another ID.
  const renamed = former.steps.filter(({ id }) => !lesson.steps.some((step) => step.id === id))
  const isOutdated = (step: LessonStep) => {
    if (step.origin !== undefined || step.needsReview || !hasWrittenAnswer(step)) return false
    const before =
      former.steps.find(({ id }) => id === step.id) ??
      renamed.find(({ question }) => question?.text === step.question?.text)
    if (!before?.scene || step.scene === null || !dequal(getAnswer(before), getAnswer(step))) return false
    return !isSameMoment(before, step) || !dequal(getRunSoFar(before), getRunSoFar(step))
  }
  if (!lesson.steps.some(isOutdated)) return lesson
  const steps = lesson.steps.map((step) => (isOutdated(step) ? { ...step, needsReview: true } : step))
  return { ...lesson, steps }
}

const getAnswer = ({ question, assertions }: LessonStep) =>
  question && [question.kind, findCorrectAnswer(question, assertions.winners)]

/** Returns what determines a step's run up to its time. */
const getRunSoFar = ({ scene, at }: LessonStep) =>
  scene && { ...scene, name: '', view: null, script: scene.script.filter((item) => item.at <= at) }
