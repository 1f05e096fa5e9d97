import { type ReactNode, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { Button } from '../../components/Button.tsx'
import { useElementSize, usePageTitle } from '../../components/hooks/browser.ts'
import { useFocusRecovery } from '../../components/keyboard/focus.ts'
import { PlayerFrame } from '../layout/PlayerFrame.tsx'
import { type ExerciseSeries, getEndAction, SeriesButtons } from './series.tsx'
import '../step/step-panel.css'
import '../layout/lesson-layout.css'
import '../question/step-content.css'
import './exercise.css'
import '../layout/lesson.css'
import '../../workspace/stacked-panes.css'

interface Props {
  readonly series: ExerciseSeries
  readonly title: string
  /** Draws the picture for a pane of this height, in CSS pixels. It is 0 until the pane has been measured. */
  readonly renderPicture: (height: number) => ReactNode
  /**
   * The "Check answer" button, which is disabled while it has a `disabledReason`. It is `null` once the answer has
   * been checked, and the button then leads to the next exercise, or back to the list.
   */
  readonly check: { readonly onSelect: () => void; readonly disabledReason: string | null } | null
  /** The task, or the feedback. */
  readonly children: ReactNode
}

/**
 * The page of an exercise that has a picture of its own instead of a simulated cluster, such as a puzzle about logs.
 * It looks like `ExercisePage`: the picture, and beside it the task and its buttons.
 */
export function StaticExercisePage({ series, title, renderPicture, check, children }: Props) {
  const mainAction = check === null ? getEndAction(series) : { ...check, label: t('Check answer') }
  const pane = useRef<HTMLDivElement>(null)
  const { height } = useElementSize(pane, {})
  usePageTitle(title)
  useFocusRecovery()
  return (
    <PlayerFrame home={series.home} title={title} status={series.status}>
      <main className="lesson-main">
        <div className="lesson-layout stacked-panes">
          <div className="exercise-picture" ref={pane}>
            {renderPicture(height)}
          </div>
          <section className="step-panel" aria-label={t('Your answers')}>
            <div className="step-content">{children}</div>
            <div className="step-nav">
              <SeriesButtons series={series} isUnanswered={check !== null} />
              <Button
                variant="primary"
                singleClick
                disabledReason={check?.disabledReason ?? null}
                onClick={mainAction.onSelect}
              >
                {mainAction.label}
              </Button>
            </div>
          </section>
        </div>
      </main>
    </PlayerFrame>
  )
}
