import { createStore } from 'zustand/vanilla'
import { translateStepText } from '#core/scenario/stored-text.ts'
import type { TourStep } from '#core/scenario/tour-step.ts'
import type { TourPart, TourPartWithScenarios } from './tour.ts'

/** One part in the outline of a tour. Plain data, which can be sent to another window. */
export interface TourOutlinePart extends Pick<TourPart, 'title' | 'fragment'> {
  /** The number of the part's first step within the whole tour, starting at 1. */
  readonly firstStep: number
  /** A step's `section` is the title of the section that begins there, or an empty string. */
  readonly steps: readonly { readonly title: string; readonly section: string }[]
}

/** Lists the parts that a tour's steps belong to, in order, with the title of each step. */
export function buildTourOutline(
  entries: readonly { readonly part: TourPart; readonly step: TourStep }[],
): TourOutlinePart[] {
  return entries.flatMap(({ part }, i) => {
    if (entries[i - 1]?.part === part) return []
    const details = part.lesson?.scenes.flatMap((scene) => scene.steps) ?? []
    const steps = entries
      .filter((entry) => entry.part === part)
      .map(({ step }, j) => {
        const { title = '', section = '' } = details[j] ?? {}
        return {
          title: title || getFirstSentence(step),
          section: section === details[j - 1]?.section ? '' : section,
        }
      })
    return { title: part.title, fragment: part.fragment, firstStep: i + 1, steps }
  })
}

/** A step without a title goes by its first sentence. */
function getFirstSentence({ text, question }: TourStep): string {
  const plain = translateStepText(text || (question?.text ?? '')).replace(/\*\*|\b_|_\b/g, '')
  return /^.*?(?:[.?!](?=\s)|[。？！])/su.exec(plain)?.[0] ?? plain
}

/** The tour that is being presented, as the audience window or the speaker window knows it. */
export interface PresentedTour {
  readonly parts: readonly TourOutlinePart[]
  /** The current step, starting at 1. It is 0 on a lecture's title slide. */
  readonly stepNumber: number
  readonly goToStep: (stepNumber: number) => void
  /** Shows a lesson or scenario that the tour lacks, and then returns to the current step. Only lectures can. */
  readonly showDetour?: ((part: TourPartWithScenarios, stepNumber: number) => void) | undefined
}

/** The tour that this window presents or controls, or `null`. The outline and the command palette jump through it. */
export const presentedTourStore = createStore<PresentedTour | null>(() => null)
