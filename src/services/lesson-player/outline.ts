import { createStore } from 'zustand/vanilla'
import type { BuiltInId, Lesson, LessonStep } from '#content/lessons/lesson.ts'

/** One section in the outline of a lesson. Plain data, which can be sent to another window. */
export interface OutlineSection {
  readonly title: string
  /** The 1-based number of the section's first step. */
  readonly firstStep: number
  /** Each step's title and text, and the built-in lesson or scenario and the 1-based step at which a search finds it. */
  readonly steps: readonly {
    readonly title: string
    readonly text: string
    readonly address: BuiltInId & { readonly step: number }
  }[]
}

/** Lists a lesson's sections in order. Steps that are in none go by the lesson's title. */
export function buildOutline({ id, title, steps }: Lesson): OutlineSection[] {
  const starts = steps.flatMap(({ section }, i) => (section === steps[i - 1]?.section ? [] : i))
  return starts.map((start, i) => ({
    title: steps[start]?.section || title,
    firstStep: start + 1,
    steps: steps.slice(start, starts[i + 1]).map((step, j) => {
      const { origin = { kind: 'lesson', id, stepNumber: start + j + 1 } as const } = step
      return {
        title: getStepLabel(step),
        text: step.text,
        address: { kind: origin.kind, id: origin.id, step: origin.stepNumber },
      }
    }),
  }))
}

/** Returns a step's title or, if it has none, its first sentence, which may be the description of its image. */
export function getStepLabel({ title, text, question, image }: LessonStep): string {
  const plain = (text || (question?.text ?? image?.alt ?? '')).replace(/\*\*|\b_|_\b/g, '')
  return title || (/^.*?(?:[.?!](?=\s)|[。？！])/su.exec(plain)?.[0] ?? plain)
}

/** The lesson that is being presented, as the audience window or the speaker window knows it. */
export interface PresentedLesson {
  readonly sections: readonly OutlineSection[]
  /** The current step, starting at 1. It is 0 on the title slide. */
  readonly stepNumber: number
  readonly goToStep: (stepNumber: number) => void
  /** Shows another lesson, and then returns to the current step. The simulator cannot. */
  readonly showDetour?: ((lesson: Lesson, stepNumber: number) => void) | undefined
}

/** The lesson that this window presents or controls, or `null`. The outline and the command palette jump through it. */
export const presentedLessonStore = createStore<PresentedLesson | null>(() => null)
