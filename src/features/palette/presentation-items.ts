// Adapts the command palette to a lesson that is being presented. The palette then also finds that lesson's steps, and
// avoids ending the presentation: another lesson opens as a detour.

import { dequal } from 'dequal'
import { escapePattern } from '#content/narration/terms.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import type { DetourStyle } from '#services/lesson-player/lesson-state.ts'
import type { PresentedLesson } from '#services/lesson-player/outline.ts'
import { currentRoute } from '#services/routing/navigation.ts'
import { notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import type { PaletteItem } from './palette-items.ts'

/** Lists the sections and steps of the presented lesson. */
export const listOutlineItems = ({ sections, goToStep }: PresentedLesson): PaletteItem[] =>
  sections.flatMap(({ title, firstStep, steps }): PaletteItem[] => [
    { category: 'In this presentation', label: title, run: () => goToStep(firstStep) },
    ...steps.map(({ title: label, text }, i): PaletteItem => {
      const step = firstStep + i
      return {
        category: 'In this presentation',
        label,
        detail: t('Slide {step}, in “{title}”', { step, title }),
        description: text,
        run: () => goToStep(step),
      }
    }),
  ])

/**
 * Adapts search results to the presentation. A result that opens a step of the presentation jumps to that step, and is
 * ranked above other lessons and scenarios.
 * @param presented The lesson that is being presented, or `null` if there is none.
 */
export function keepResultsInPresentation(
  results: readonly PaletteItem[],
  presented: PresentedLesson | null,
  query: string,
): readonly PaletteItem[] {
  if (presented === null) return results
  const redirected = results.filter(isAllowed).map((item) => redirect(withoutExcerpt(item), presented))
  return promotePresentedSteps(withoutRepeatedSteps(redirected), query)
}

/**
 * Adapts the results for a question from the audience. Each run is listed once and plays as a detour, even if it is on
 * another slide, so that the presenter keeps their place.
 */
export const showAsDetours = (results: readonly PaletteItem[], presented: PresentedLesson): PaletteItem[] =>
  results
    .filter((item, i) => !item.opens || results.findIndex(({ opens }) => dequal(opens, item.opens)) === i)
    .filter(isAllowed)
    // A demonstration's first step says what to watch, and Next plays it.
    .map((item) => toDetour(item, presented, item.category === 'Broken rule' ? 'teaches' : 'answers'))

/** The speaker window, which has the presenter's notes, gets no result that would navigate away from it. */
const isAllowed = ({ category }: PaletteItem): boolean =>
  category !== 'Page' || currentRoute().kind !== 'speaker'

/** Keeps only the first of identical results within the presentation. `redirect` can make two results identical. */
const withoutRepeatedSteps = (items: readonly PaletteItem[]): PaletteItem[] =>
  items.filter((item, i) => !isInPresentation(item) || items.findIndex((other) => isSame(item, other)) === i)

/**
 * Ranks the presentation's steps that match well above the results that open another lesson or scenario. The exception
 * is a result whose exact name the presenter has typed: steps are not moved up merely to pass it.
 */
function promotePresentedSteps(items: readonly PaletteItem[], query: string): readonly PaletteItem[] {
  const isExactMatch = ({ label }: PaletteItem) => label.toLowerCase() === query.trim().toLowerCase()
  const firstOutside = items.findIndex((item) => opensLessonOrScenario(item) && !isExactMatch(item))
  if (firstOutside === -1) return items
  const later = items.slice(firstOutside)
  const promoted = later.filter((item) => isInPresentation(item) && matchesWell(item, query))
  return [...items.slice(0, firstOutside), ...new Set([...promoted, ...later])]
}

/** False for a step that was found only because the query's words are scattered over its text. */
function matchesWell({ label, description }: PaletteItem, query: string): boolean {
  const has = (text: string, part: string) => new RegExp(`(?:^|\\W)${escapePattern(part)}`, 'i').test(text)
  const words = query.trim().split(/\s+/)
  return (
    description === undefined || has(description, words.join(' ')) || words.every((word) => has(label, word))
  )
}

/** Hides a result's excerpt, which may be the answer to a question that the audience has yet to be asked. */
const withoutExcerpt = ({ excerpt: _, ...item }: PaletteItem): PaletteItem => item

/** False for a step of the presentation, because `redirect` removes `opens` from such an item. */
const opensLessonOrScenario = ({ opens }: PaletteItem): boolean => opens !== undefined

const isInPresentation = ({ category }: PaletteItem): boolean => category === 'In this presentation'

const isSame = (a: PaletteItem, b: PaletteItem): boolean =>
  a.category === b.category && a.label === b.label && a.detail === b.detail

/** Makes an item that opens a lesson or scenario jump to that step if it is presented, or else open it as a detour. */
function redirect(item: PaletteItem, presented: PresentedLesson): PaletteItem {
  const { sections, goToStep } = presented
  const { opens, ...otherFields } = item
  if (opens === undefined) return item
  const index = sections.flatMap(({ steps }) => steps).findIndex(({ address }) => dequal(address, opens))
  if (index === -1) return toDetour(item, presented, 'teaches')
  return { ...otherFields, category: 'In this presentation', run: () => goToStep(index + 1) }
}

function toDetour(item: PaletteItem, { showDetour }: PresentedLesson, style: DetourStyle): PaletteItem {
  const { opens } = item
  if (opens === undefined) return item
  const show = async () => {
    const { findExample } = await import('./find-example.ts')
    showDetour(findExample(opens), opens.step, style)
  }
  return { ...item, run: () => void trackWork(show().catch(notifyChunkLoadError)) }
}
