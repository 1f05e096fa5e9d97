import { useMemo } from 'react'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { type GlossaryEntry, splitAtGlossaryTerms } from '#content/narration/glossary.ts'
import { useLessonState } from '../../components/hooks/use-lesson-state.ts'

/**
 * Returns the glossary terms that the current lesson has used before `step`. The reader has met those already, so they
 * are not underlined again.
 */
export function useFamiliarTerms(step: LessonStep | undefined): ReadonlySet<GlossaryEntry> {
  const steps = useLessonState((state) => state.lesson.steps)
  return useMemo(() => {
    const earlierSteps = step !== undefined && steps.includes(step) ? steps.slice(0, steps.indexOf(step)) : []
    const textParts = earlierSteps.flatMap(({ text }) => splitAtGlossaryTerms(text))
    return new Set(textParts.flatMap(({ entry }) => entry ?? []))
  }, [steps, step])
}
