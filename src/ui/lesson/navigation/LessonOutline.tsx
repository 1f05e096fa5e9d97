import { ChevronDown, ChevronRight } from 'lucide-react'
import { useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { PresentedLesson } from '#services/lesson-player/outline.ts'
import { Button } from '../../components/Button.tsx'
import './lesson-outline.css'

/** Lists a lesson's sections and, for one section at a time, its steps. Choosing any of them goes there. */
export function LessonOutline({ sections, stepNumber, goToStep }: Omit<PresentedLesson, 'showDetour'>) {
  // Step numbers start at 1. The title slide has the number 0, and so is in no section.
  const currentIndex = sections.findLastIndex(({ firstStep }) => firstStep <= stepNumber)
  const [expandedIndex, setExpandedIndex] = useState<number | null>(currentIndex)
  return (
    <ol className="lesson-outline" aria-label={t('Outline')}>
      {sections.map(({ title, firstStep, steps }, i) => (
        <li key={firstStep}>
          <Button
            variant="quiet"
            label={t('Steps of “{title}”', { title })}
            aria-expanded={i === expandedIndex}
            onClick={() => setExpandedIndex(i === expandedIndex ? null : i)}
          >
            {i === expandedIndex ? <ChevronDown aria-hidden="true" /> : <ChevronRight aria-hidden="true" />}
          </Button>
          <button
            type="button"
            className="lesson-outline-link"
            aria-current={i === currentIndex || undefined}
            onClick={() => goToStep(firstStep)}
          >
            {title}
          </button>
          {i === expandedIndex && (
            <ol>
              {steps.map((step, j) => (
                <li key={j}>
                  <button
                    type="button"
                    className="lesson-outline-link"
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
