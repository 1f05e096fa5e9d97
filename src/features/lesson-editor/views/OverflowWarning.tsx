import { useEffect, useState } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { isTextStep, type LessonStep } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { RunContext, useRun } from '#ui/components/hooks/run-context.ts'
import { Slide } from '#ui/lesson/slide/Slide.tsx'
import { listOverflowingTexts } from '#ui/lesson/slide/slide-pages.ts'
import './lesson-editor.css'

/** How long typing must pause before the slide is measured again. */
const MEASURE_DELAY_MS = 300

/** Warns if the text of `step`, the current one, is too long for a projector's slide. */
export function OverflowWarning({ step }: { readonly step: LessonStep }) {
  const run = useRun()
  const [longStepId, setLongStepId] = useState<string | null>(null)
  useEffect(() => {
    const measure = () => setLongStepId(overflowsOnProjector(run, step) ? step.id : null)
    const timer = setTimeout(measure, MEASURE_DELAY_MS)
    return () => clearTimeout(timer)
  }, [run, step])
  return (
    <div aria-live="polite">
      {longStepId === step.id && (
        <p className="notice editor-overflow">
          {t(
            'This text does not fit on one slide, so it is presented in parts. Shorten it, or divide it among slides.',
          )}
        </p>
      )}
    </div>
  )
}

/** Measures a hidden copy of the slide. The editor's own is smaller, but keeps its text legible, so less fits on it. */
function overflowsOnProjector(run: Run, step: LessonStep): boolean {
  const container = document.body.appendChild(document.createElement('div'))
  container.className = 'editor-projector'
  container.inert = true
  const root = createRoot(container)
  flushSync(() =>
    root.render(
      <RunContext value={run}>
        {/* A cluster or a plot has no effect on the space for the caption. */}
        <Slide picture={isTextStep(step) ? undefined : false} />
      </RunContext>,
    ),
  )
  const overflows = listOverflowingTexts(container).length > 0
  root.unmount()
  container.remove()
  return overflows
}
