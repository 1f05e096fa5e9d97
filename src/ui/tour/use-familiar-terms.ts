import { useMemo } from 'react'
import { type GlossaryEntry, splitAtGlossaryTerms } from '#content/narration/glossary.ts'
import { translateStepText } from '#core/scenario/stored-text.ts'
import type { TourStep } from '#core/scenario/tour-step.ts'
import { useTour } from '../hooks/use-tour.ts'

/** Returns the glossary terms that the current tour has used before `step`. */
export function useFamiliarTerms(step: TourStep | undefined): ReadonlySet<GlossaryEntry> {
  const entries = useTour((tour) => tour.entries)
  return useMemo(() => {
    const index = entries.findIndex((entry) => entry.step === step)
    const texts = entries.slice(0, Math.max(0, index)).map((entry) => translateStepText(entry.step.text))
    return new Set(texts.flatMap(splitAtGlossaryTerms).flatMap(({ entry }) => entry ?? []))
  }, [entries, step])
}
