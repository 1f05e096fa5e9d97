import { useMemo } from 'react'
import { type GlossaryEntry, splitAtGlossaryTerms } from '#content/narration/glossary.ts'
import type { Step } from '#core/scenario/step.ts'
import { useLessonState } from '../hooks/use-lesson-state.ts'

/** Returns the glossary terms that the current lesson has used before `step`. */
export function useFamiliarTerms(step: Step | undefined): ReadonlySet<GlossaryEntry> {
  const steps = useLessonState((state) => state.lesson.steps)
  return useMemo(() => {
    const index = steps.findIndex((other) => other === step)
    const texts = steps.slice(0, Math.max(0, index)).map(({ text }) => text)
    return new Set(texts.flatMap(splitAtGlossaryTerms).flatMap(({ entry }) => entry ?? []))
  }, [steps, step])
}
