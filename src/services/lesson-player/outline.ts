import { createStore } from 'zustand/vanilla'
import type { BuiltInId, Lesson, LessonStep } from '#content/lessons/lesson.ts'
import type { DetourStyle } from './lesson-state.ts'

/**
 * One section in the outline of a lesson, from which a presenter can jump to any step. Plain data, which can be sent to
 * another window.
 */
export interface OutlineSection {
  readonly title: string
  /** The 1-based number of the section's first step. */
  readonly firstStep: number
  readonly steps: readonly OutlineStep[]
}

interface OutlineStep {
  readonly title: string
  readonly text: string
  /** Where a search finds this step: the lesson or scenario that it comes from, and its 1-based number there. */
  readonly address: BuiltInId & { readonly step: number }
}

/** Lists a lesson's sections in order. Steps outside any section form one with the lesson's title. */
export function buildOutline({ id, title, steps }: Lesson): OutlineSection[] {
  const sectionStarts = steps.flatMap(({ section }, i) => (section === steps[i - 1]?.section ? [] : [i]))
  return sectionStarts.map((start, sectionIndex) => {
    const firstStep = start + 1
    const sectionSteps = steps.slice(start, sectionStarts[sectionIndex + 1])
    return {
      title: steps[start]?.section || title,
      firstStep,
      steps: sectionSteps.map((step, offset) => toOutlineStep(step, id, firstStep + offset)),
    }
  })
}

function toOutlineStep(step: LessonStep, lessonId: string, stepNumber: number): OutlineStep {
  // Only a step that is included from another lesson or scenario has an origin.
  const origin = step.origin ?? ({ kind: 'lesson', id: lessonId, stepNumber } as const)
  return {
    title: getStepLabel(step),
    text: step.text,
    address: { kind: origin.kind, id: origin.id, step: origin.stepNumber },
  }
}

/** Markdown's markers for bold and italic text. */
const EMPHASIS_MARKERS = /\*\*|\b_|_\b/g
/** Text up to the first sentence-ending mark. Chinese marks need no space after them. */
const FIRST_SENTENCE = /^.*?(?:[.?!](?=\s)|[。？！])/su

/** Returns a step's title or, if it has none, the first sentence of its text, question or image description. */
export function getStepLabel({ title, text, question, image }: LessonStep): string {
  if (title) return title
  const markdown = text || (question?.text ?? image?.alt ?? '')
  const plainText = markdown.replace(EMPHASIS_MARKERS, '')
  return FIRST_SENTENCE.exec(plainText)?.[0] ?? plainText
}

/** The lesson that is being presented, as the audience window or the speaker window knows it. */
export interface PresentedLesson {
  readonly sections: readonly OutlineSection[]
  /** The current step, starting at 1. It is 0 on the title slide. */
  readonly stepNumber: number
  readonly goToStep: (stepNumber: number) => void
  /** Shows another lesson, and then returns to the current step. */
  readonly showDetour: (lesson: Lesson, stepNumber: number, style: DetourStyle) => void
}

/**
 * The lesson that this window presents or controls, or `null`. The outline and the command palette use it to
 * jump to a step.
 */
export const presentedLessonStore = createStore<PresentedLesson | null>(() => null)
