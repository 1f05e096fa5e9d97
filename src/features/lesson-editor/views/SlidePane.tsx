import { Plus } from 'lucide-react'
import { type PointerEvent, Suspense, useEffect, useRef } from 'react'
import { isTextStep, type LessonStep } from '#content/lessons/lesson.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { isAtOrSeekingStep } from '#services/lesson-player/lesson-state.ts'
import { startPickingHighlights } from '#services/selection/selection.ts'
import { ActionBar } from '#ui/cluster/actions/ActionBar.tsx'
import { LazyScreenReaderAnnouncer } from '#ui/cluster/caption/LazyScreenReaderAnnouncer.tsx'
import { useCaption } from '#ui/cluster/caption/use-caption.ts'
import { PlaybackBar } from '#ui/cluster/playback/PlaybackBar.tsx'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { FeatureSlot } from '#ui/extensions/registry.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useCurrentStep, useLessonState } from '#ui/hooks/use-lesson-state.ts'
import { useShrinkTextToFit } from '#ui/hooks/use-shrink-text-to-fit.ts'
import { StepContent } from '#ui/lesson/StepContent.tsx'
import { StepPicture, usePictureSubject } from '#ui/lesson/StepPicture.tsx'
import { TextSlide } from '#ui/lesson/TextSlide.tsx'
import { toggleHighlight, updateStep } from '../model/edits.ts'
import { getMoment } from '../state/moments.ts'
import { useEditor } from './editor-context.ts'
import { focusStepField } from './StepForm.tsx'
import '#ui/lesson/step-content.css'
import '#ui/presentation/presentation-caption.css'

/** The selected step as a slide. Below a cluster are the controls to act on it, to seek, and to add the moment. */
export function SlidePane() {
  const session = useEditor()
  const run = useRun()
  const step = useCurrentStep()
  const state = useLessonState((state) => state)
  const isAtStep = useRunState(({ frame }) => frame === null || isAtOrSeekingStep(run, state))
  const subject = usePictureSubject()
  // Elsewhere in the run, a click selects something to act on, as in the simulator.
  useEffect(() => {
    if (!isAtStep) return undefined
    return startPickingHighlights(run, (target) => session.edit((draft) => toggleHighlight(draft, target)))
  }, [run, session, isAtStep])
  if (step === undefined) return <section className="editor-slide-pane" />
  return (
    <section className="editor-slide-pane" aria-label={t('Slide')}>
      <div className="editor-slide-room">
        <div
          className="editor-slide"
          onPointerUp={editClickedText}
          data-subject={subject}
          data-kind={isTextStep(step) ? 'text' : undefined}
        >
          {isTextStep(step) ? (
            <TextSlide
              step={
                step.title === '' && step.text === ''
                  ? { ...step, title: t('Add a title'), text: `- ${t('Add your points')}` }
                  : step
              }
            />
          ) : (
            <>
              {isAtStep ? (
                <p className="editor-slide-title">{step.question === null && step.title}</p>
              ) : (
                <AwayBar step={step} />
              )}
              {step.experiment === undefined ? (
                <StepPicture isLesson={false} />
              ) : (
                <ExperimentPicture source={step.experiment} />
              )}
            </>
          )}
          {(step.scene !== null || step.question !== null) && <Caption isAtStep={isAtStep} />}
        </div>
      </div>
      {step.scene !== null && (
        <div className="editor-cluster-controls">
          <ActionBar hasDetails={false} />
          <PlaybackBar hasClock={false}>
            <CommandButton
              command="editor.addMoment"
              variant="primary"
              singleClick
              className="editor-add-moment"
            >
              <Plus aria-hidden="true" /> {t('Add this moment')}
            </CommandButton>
          </PlaybackBar>
          <LazyScreenReaderAnnouncer />
        </div>
      )}
    </section>
  )
}

/** A click on the slide's title or text leads to its field. The caption is inert, so its clicks reach the slide itself. */
function editClickedText({ target, currentTarget }: PointerEvent): void {
  if (!(target instanceof Element)) return
  if (target.closest('h2, .editor-slide-title') !== null) focusStepField('title')
  else if (target === currentTarget || target.closest('.text-slide') !== null) focusStepField('text')
}

/** These questions are tied to their moment. */
const FIXED_QUESTIONS: readonly unknown[] = ['decide', 'goal', 'what if']

/** Takes the title's place while the picture shows another moment than the step's. */
function AwayBar({ step }: { readonly step: LessonStep }) {
  const session = useEditor()
  const run = useRun()
  const index = useLessonState((state) => state.index)
  const moveHere = () => {
    pausePlayback(run)
    run.withSettledFrame(() => session.edit((draft) => updateStep(draft, getMoment(run))))
  }
  return (
    <div className="editor-away">
      <Button small variant="quiet" onClick={() => session.select(index)}>
        {t('Return to step {number}', { number: index + 1 })}
      </Button>
      {!FIXED_QUESTIONS.includes(step.question?.kind) && (
        <Button small variant="quiet" onClick={moveHere}>
          {t('Move step {number} to this moment', { number: index + 1 })}
        </Button>
      )}
    </div>
  )
}

function Caption({ isAtStep }: { readonly isAtStep: boolean }) {
  const box = useRef<HTMLDivElement>(null)
  useShrinkTextToFit(box)
  return (
    <div className="presentation-caption" inert>
      <div className="presentation-caption-content" ref={box}>
        {isAtStep ? <StepContent /> : <LiveCaption />}
      </div>
    </div>
  )
}

/** The text that a step at this moment would start with. */
function LiveCaption() {
  const { text } = useCaption()
  return <p className="step-text">{joinSentences(text?.headline ?? '', text?.detail ?? '')}</p>
}

const ExperimentPicture = ({ source }: { readonly source: string }) => (
  <div className="editor-experiment">
    <Suspense>
      <FeatureSlot key={source} name="experimentFigure" source={source} onSettled={() => {}} />
    </Suspense>
  </div>
)
