import { ChevronDown, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { PresentedTour } from '#services/tour/outline.ts'
import { Button } from '../components/Button.tsx'
import './tour-outline.css'

/** Lists a tour's parts and, for one part at a time, its steps. Choosing any of them goes there. */
export function TourOutline({ parts, stepNumber, goToStep }: Omit<PresentedTour, 'showDetour'>) {
  const current = parts.findLastIndex(({ firstStep }) => firstStep <= stepNumber)
  const [expanded, setExpanded] = useState(current)
  return (
    <ol className="tour-outline" aria-label={t('Outline')}>
      {parts.map(({ title, firstStep, steps }, i) => (
        <li key={firstStep}>
          <Button
            variant="quiet"
            label={t('Steps of “{title}”', { title })}
            aria-expanded={i === expanded}
            onClick={() => setExpanded(i === expanded ? -1 : i)}
          >
            {i === expanded ? <ChevronDown aria-hidden="true" /> : <ChevronRight aria-hidden="true" />}
          </Button>
          <button
            type="button"
            className="tour-outline-link"
            aria-current={i === current || undefined}
            onClick={() => goToStep(firstStep)}
          >
            {title}
          </button>
          {i === expanded && (
            <ol>
              {steps.map((step, j) => (
                <li key={j}>
                  {step.section !== '' && <p>{step.section}</p>}
                  <button
                    type="button"
                    className="tour-outline-link"
                    aria-current={firstStep + j === stepNumber ? 'step' : undefined}
                    onClick={() => goToStep(firstStep + j)}
                  >
                    <span>{firstStep + j}</span> {step.title}
                  </button>
                </li>
              ))}
            </ol>
          )}
        </li>
      ))}
    </ol>
  )
}
