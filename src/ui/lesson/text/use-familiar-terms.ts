import { useMemo } from 'react'
import type { LessonStep } from '#content/lessons/lesson.ts'
import { type GlossaryEntry, splitAtGlossaryTerms } from '#content/narration/glossary.ts'
import { useLessonState } from '../../hooks/use-lesson-state.ts'

/** Returns the glossary terms that the current lesson has used before `step`. */
export function useFamiliarTerms(step: LessonStep | undefined): ReadonlySet<GlossaryEntry> {
  const steps = useLessonState((state) => state.lesson.steps)
  return useMemo(() => {
    const index = step === undefined ? 0 : steps.indexOf(step)
    const texts = steps.slice(0, Math.max(0, index)).map(({ text }) => text)
    return new Set(texts.flatMap(splitAtGlossaryTerms).flatMap(({ entry }) => entry ?? []))
  }, [steps, step])
}
