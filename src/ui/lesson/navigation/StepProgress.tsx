import { type CSSProperties, useMemo } from 'react'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { jumpToStep } from '#services/lesson-player/lesson-state.ts'
import { buildOutline } from '#services/lesson-player/outline.ts'
import { useRun } from '../../hooks/run-context.ts'
import { useLessonState, useStepIndex } from '../../hooks/use-lesson-state.ts'

/**
 * A lesson's progress bar, whose segments jump to their steps. There is one for each
 * section of a lesson that has sections, and otherwise for each step.
 * @param props.lastOpenStep The index of the last step that can be jumped to.
 */
export function StepProgress({ lastOpenStep }: { lastOpenStep: number }) {
  const run = useRun()
  const lesson = useLessonState((state) => state.lesson)
  const segments = useMemo(() => listSegments(lesson), [lesson])
  const index = useStepIndex()
  return (
    <ol className="step-dots" aria-label={t('Steps')}>
      {segments.map(({ start, length, title }) => {
        const done = Math.max(0, Math.min(1, (index + 1 - start) / length))
        return (
          <li key={start} style={{ '--done': `${100 * done}%` } as CSSProperties}>
            <button
              type="button"
              aria-label={t('Step {number}', { number: start + 1 })}
              // The title of an unanswered question's step, or of a later one, could give the answer away.
              title={start < lastOpenStep ? title : undefined}
              aria-current={index >= start && index < start + length ? 'step' : undefined}
              disabled={start > lastOpenStep}
              onClick={() => void jumpToStep(run, start)}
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

function listSegments(lesson: Lesson): Segment[] {
  const sections = buildOutline(lesson)
  return sections.length > 1
    ? sections.map(({ firstStep, steps, title }) => ({ start: firstStep - 1, length: steps.length, title }))
    : lesson.steps.map(({ title }, start) => ({ start, length: 1, title: title || undefined }))
}
