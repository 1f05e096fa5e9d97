import { type CSSProperties, useMemo } from 'react'
import { t } from '#core/i18n/translate.ts'
import { getStepDetails } from '#services/tour/step-details.ts'
import { jumpToTourStep, type Tour } from '#services/tour/tour.ts'
import { useRun } from '../hooks/run-context.ts'
import { useTour, useTourStepIndex } from '../hooks/use-tour.ts'

/**
 * A tour's progress bar, whose segments jump to their steps. There is one for each part of a lecture, for each
 * section of a lesson that has sections, and otherwise for each step.
 * @param props.lastOpenStep The index of the last step that can be jumped to.
 */
export function TourProgress({ lastOpenStep }: { lastOpenStep: number }) {
  const run = useRun()
  const entries = useTour((tour) => tour.entries)
  const segments = useMemo(() => listSegments(entries), [entries])
  const index = useTourStepIndex()
  return (
    <ol className="step-dots" aria-label={t('Steps')}>
      {segments.map(({ start, length, title }) => {
        const done = Math.max(0, Math.min(1, (index + 1 - start) / length))
        const isOpen = start <= lastOpenStep
        return (
          <li key={start} style={{ '--done': `${100 * done}%` } as CSSProperties}>
            <button
              type="button"
              aria-label={t('Step {number}', { number: start + 1 })}
              // The title of a later step could give an answer away.
              title={isOpen ? title : undefined}
              aria-current={index >= start && index < start + length ? 'step' : undefined}
              disabled={!isOpen}
              onClick={() => void jumpToTourStep(run, start)}
            />
          </li>
        )
      })}
    </ol>
  )
}

interface Segment {
  readonly start: number
  readonly length: number
  readonly title: string | undefined
}

function listSegments(entries: Tour['entries']): Segment[] {
  const steps = entries.map(({ part }, index) => ({ part, index, ...getStepDetails({ entries }, index) }))
  const hasParts = new Set(steps.map(({ part }) => part)).size > 1
  const hasSections = new Set(steps.map(({ section }) => section)).size > 1
  const starts = steps.filter(({ part, section }, i) => {
    const previous = steps[i - 1]
    return hasParts ? part !== previous?.part : !hasSections || section !== previous?.section
  })
  return starts.map(({ part, index, section, title }, i) => ({
    start: index,
    length: (starts[i + 1]?.index ?? steps.length) - index,
    title: hasParts ? part.title : hasSections ? section || part.title : title,
  }))
}
