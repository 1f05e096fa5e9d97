import { type CSSProperties, useMemo } from 'react'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { jumpToStep } from '#services/lesson-player/lesson-state.ts'
import { buildOutline } from '#services/lesson-player/outline.ts'
import { useRun } from '../../components/hooks/run-context.ts'
import { useLessonState, useStepIndex } from '../../components/hooks/use-lesson-state.ts'
import '../question/step-content.css'

/**
 * A lesson's progress bar. It has a segment for each section of the lesson or, without sections, for each step. A click
 * on a segment jumps to its first step.
 * @param props.lastUnlockedIndex The index of the last step that can be jumped to. Homework locks the later ones.
 */
export function StepProgress({ lastUnlockedIndex }: { lastUnlockedIndex: number }) {
  const run = useRun()
  const lesson = useLessonState((state) => state.lesson)
  const segments = useMemo(() => listSegments(lesson), [lesson])
  const index = useStepIndex()
  return (
    <ol className="step-dots" aria-label={t('Steps')}>
      {segments.map(({ start, length, title }) => {
        const reachedStepCount = index + 1 - start
        const doneFraction = Math.max(0, Math.min(1, reachedStepCount / length))
        return (
          <li key={start} style={{ '--done': `${100 * doneFraction}%` } as CSSProperties}>
            <button
              type="button"
              aria-label={t('Step {number}', { number: start + 1 })}
              // The title of an unanswered question's step, or of a later one, could give the answer away.
              title={start < lastUnlockedIndex ? title : undefined}
              aria-current={index >= start && index < start + length ? 'step' : undefined}
              disabled={start > lastUnlockedIndex}
              onClick={() => void jumpToStep(run, start)}
            />
          </li>
        )
      })}
    </ol>
  )
}

interface Segment {
  /** The index of the segment's first step. */
  readonly start: number
  /** The number of steps in the segment. */
  readonly length: number
  readonly title: string | undefined
}

function listSegments(lesson: Lesson): Segment[] {
  const sections = buildOutline(lesson)
  return sections.length > 1
    ? sections.map(({ firstStep, steps, title }) => ({ start: firstStep - 1, length: steps.length, title }))
    : lesson.steps.map(({ title }, start) => ({ start, length: 1, title: title || undefined }))
}
