import { type ReactNode, type Ref, type RefObject, useLayoutEffect, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { getSlideHeading, getStepSources } from '#services/lesson-player/current-step.ts'
import { getCurrentStep, isLiveGoalStep, returnToStep } from '#services/lesson-player/lesson-state.ts'
import { Button } from '../../components/Button.tsx'
import { ToastErrorBoundary } from '../../components/errors/boundaries.tsx'
import { useRun } from '../../components/hooks/run-context.ts'
import { useAnnouncedText } from '../../components/hooks/use-announced-text.ts'
import { useAllStepRules, useLessonState, useShowsStep } from '../../components/hooks/use-lesson-state.ts'
import { lazyComponent } from '../../components/lazy/lazy-component.tsx'
import { StepNavigation, type StepNavigationProps } from '../navigation/StepNavigation.tsx'
import { LessonSources } from './LessonSources.tsx'
import { StepContent } from './StepContent.tsx'
import './step-panel.css'
import '../question/step-content.css'

/** The controls of a goal. They are loaded on demand, because they bring the simulation's code onto the main thread. */
const GoalBar = lazyComponent(() => import('../goal/GoalBar.tsx').then((module) => module.GoalBar))

interface Props extends Omit<StepNavigationProps, 'hasSummary'> {
  /** A row above the step, for a page whose header does not have the lesson's title and buttons. */
  readonly header?: ReactNode
  /** What follows the text of every step, such as a link. */
  readonly afterStep?: ReactNode
  /** What to show after the last step, if anything. */
  readonly summary?: ReactNode
  /**
   * Replaces the step while playback is elsewhere in the run. By default, the step stays, with a button that returns to
   * it.
   */
  readonly whileAway?: ReactNode
  /** A notice below the step, such as why the run has stopped. */
  readonly banner?: ReactNode
  readonly ref?: Ref<HTMLElement>
}

/** The text, question and navigation of the current step of a lesson. */
export function StepPanel({ header, afterStep, summary, whileAway, banner, ref, ...navigation }: Props) {
  const hasSummary = summary !== undefined
  const showsSummary = useLessonState((state) => state.isFinished) && hasSummary
  const isSeeking = useLessonState((state) => state.isSeeking)
  const isAway = !useShowsStep()
  const isReplaced = isAway && !isSeeking && whileAway !== undefined
  const contentRef = useNeededHeight(!isSeeking && !isReplaced)
  useScrollToTop(contentRef)
  // `whileAway` is not announced, because `ScreenReaderAnnouncer` already reads out the events.
  useAnnouncedText(contentRef, !isReplaced)
  function renderContent(): ReactNode {
    if (showsSummary) return summary
    // The text refers to the picture, so after a jump it waits until the simulation has reached the step.
    if (isSeeking) return <p className="step-loading">{t('Simulating…')}</p>
    if (isReplaced) return whileAway
    return (
      <>
        <Step isAway={isAway} />
        {afterStep}
      </>
    )
  }
  return (
    <section className="step-panel" aria-label={t('Current step')} tabIndex={-1} ref={ref}>
      {header}
      <div className="step-content" ref={contentRef}>
        {renderContent()}
        {banner}
      </div>
      <StepNavigation {...navigation} hasSummary={hasSummary} />
    </section>
  )
}

/** Shows each step, and the summary, from its beginning, however far the one before was scrolled. */
function useScrollToTop(contentRef: RefObject<HTMLElement | null>): void {
  const page = useLessonState((state) => (state.isFinished ? 'summary' : getCurrentStep(state)))
  useLayoutEffect(() => {
    if (page !== undefined && contentRef.current !== null) contentRef.current.scrollTop = 0
  }, [contentRef, page])
}

/**
 * The parts of a step that should be visible without scrolling. A goal's bar counts once it has `data-phase`,
 * because it has no buttons before that.
 */
const NEEDED_PARTS = '.step-text, .question h2, .question-option, .question-number, .goal-bar[data-phase]'

/**
 * Sets the panel's CSS variable `--needed-height` to the height that shows all of `NEEDED_PARTS`. The layout for
 * small screens uses it. Within a step, the height is measured again only when a part loads late or the window is
 * resized, so that feedback does not resize the picture. Returns the ref for the panel's content.
 */
function useNeededHeight(isShown: boolean) {
  const ref = useRef<HTMLDivElement>(null)
  const step = useLessonState((state) => (state.isPlayingToStep ? undefined : getCurrentStep(state)))
  useLayoutEffect(() => {
    const content = ref.current
    if (content === null || !isShown || step === undefined) return
    const measure = () => measureNeededHeight(content)
    let partCount = listNeededParts(content).length
    const observer = new MutationObserver(() => {
      const { length } = listNeededParts(content)
      if (length > partCount) measure()
      partCount = length
    })
    measure()
    observer.observe(content, { childList: true, subtree: true })
    addEventListener('resize', measure)
    return () => {
      observer.disconnect()
      removeEventListener('resize', measure)
    }
  }, [isShown, step])
  return ref
}

const listNeededParts = (content: HTMLElement): Element[] => [...content.querySelectorAll(NEEDED_PARTS)]

/** Sets `--needed-height` to the panel height at which the last needed part ends at the bottom edge of `content`. */
function measureNeededHeight(content: HTMLElement): void {
  const panel = content.parentElement
  const lastPart = listNeededParts(content).at(-1)
  if (panel === null || lastPart === undefined) return
  const unscrolledBottom = lastPart.getBoundingClientRect().bottom + content.scrollTop
  // It is negative if there is space to spare.
  const overflowPx = unscrolledBottom - content.getBoundingClientRect().bottom
  panel.style.setProperty('--needed-height', `${Math.ceil(panel.offsetHeight + overflowPx)}px`)
}

function Step({ isAway }: { isAway: boolean }) {
  const run = useRun()
  const isPlayingToStep = useLessonState((state) => state.isPlayingToStep)
  const hasGoal = useLessonState(isLiveGoalStep)
  const sources = useLessonState(getStepSources)
  const section = useLessonState((state) => getCurrentStep(state)?.section)
  const title = useLessonState(getSlideHeading)
  return (
    <>
      {section && <h2 className="step-section">{section}</h2>}
      {title && <h2 className="step-title">{title}</h2>}
      {isAway && (
        <p className="step-away">
          {t(/* id: movedFromStep */ 'The simulation has moved away from this step.')}
          <Button small onClick={() => void returnToStep(run)}>
            {t('Return to this step')}
          </Button>
        </p>
      )}
      <StepContent controls={hasGoal && <GoalBar />} />
      {!isPlayingToStep && <LazyStepRules />}
      <LessonSources sources={sources} />
    </>
  )
}

/** Shows the Raft rules that the step teaches. Most steps teach none, so the rules' text is loaded on demand. */
function LazyStepRules() {
  return <ToastErrorBoundary>{useAllStepRules().length > 0 && <StepRules />}</ToastErrorBoundary>
}

const StepRules = lazyComponent(() => import('./StepRules.tsx').then((module) => module.StepRules))
