import { Plus } from 'lucide-react'
import { useEffect } from 'react'
import { isTextStep, type LessonStep } from '#content/lessons/lesson.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { isAtOrSeekingStep } from '#services/lesson-player/lesson-state.ts'
import { startPickingHighlights } from '#services/selection/selection.ts'
import { LazyScreenReaderAnnouncer } from '#ui/caption/LazyScreenReaderAnnouncer.tsx'
import { useCaption } from '#ui/caption/use-caption.ts'
import { WaysOn } from '#ui/caption/WaysOn.tsx'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { useCurrentStep, useLessonState } from '#ui/components/hooks/use-lesson-state.ts'
import { ActionBar } from '#ui/controls/actions/ActionBar.tsx'
import { PlaybackBar } from '#ui/controls/playback/PlaybackBar.tsx'
import { TextSlide } from '#ui/lesson/layout/TextSlide.tsx'
import { TitleSlide } from '#ui/lesson/layout/TitleSlide.tsx'
import { Slide, type SlidePart } from '#ui/lesson/slide/Slide.tsx'
import { toggleHighlight, updateStep } from '../model/edits.ts'
import { getPlayheadPosition } from '../state/moments.ts'
import { useEditor, useEditorState } from './editor-context.ts'
import { focusStepField } from './field-focus.ts'
import { OverflowWarning } from './OverflowWarning.tsx'
import './lesson-editor.css'

const MIN_FONT_SIZE_PX = 11

/** The selected step as a slide. Below a cluster are the controls to act on it, to seek, and to add the moment. */
export function SlidePane() {
  const session = useEditor()
  const run = useRun()
  const step = useCurrentStep()
  const isAtStep = useIsAtStep()
  // At the step's own moment, a click in the picture toggles a highlight. Elsewhere in the run, it selects something
  // to act on, as in the simulator.
  useEffect(() => {
    if (!isAtStep) return undefined
    return startPickingHighlights(run, (target) => session.edit((draft) => toggleHighlight(draft, target)))
  }, [run, session, isAtStep])
  if (step === undefined) return <TitlePane />
  return (
    <section className="editor-slide-pane" aria-label={t('Slide')}>
      <div className="editor-slide-room">
        <div className="editor-slide">{renderSlide(step, isAtStep)}</div>
      </div>
      <OverflowWarning step={step} />
      {step.scene !== null && (
        <div className="editor-cluster-controls">
          <ActionBar hasDetails={false} />
          <PlaybackBar hasClock={false}>
            <CommandButton
              command="editor.addMoment"
              variant={isAtStep ? 'plain' : 'primary'}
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

/** Whether the slide shows the selected step itself. If not, the next thing to do is to add the moment that it shows. */
export function useIsAtStep(): boolean {
  const run = useRun()
  const state = useLessonState((state) => state)
  const hasCluster = useCurrentStep()?.scene != null
  return useRunState(({ frame }) => !hasCluster || frame === null || isAtOrSeekingStep(run, state))
}

/** Shows prompts in a blank step, and the live caption while the playhead is away from the step. */
function renderSlide(step: LessonStep, isAtStep: boolean) {
  if (isBlank(step))
    return (
      <Slide
        minFontSize={MIN_FONT_SIZE_PX}
        replacement={{ title: <h2>{t('Add a title')}</h2>, text: null }}
        picture={<TextSlide step={{ title: '', text: `- ${t('Add your points')}` }} onPartClick={editPart} />}
        onPartClick={editPart}
      />
    )
  if (isAtStep) return <Slide minFontSize={MIN_FONT_SIZE_PX} onPartClick={editPart} />
  return (
    <Slide
      minFontSize={MIN_FONT_SIZE_PX}
      replacement={{ title: <AwayBar step={step} />, text: <LiveCaption /> }}
      // A click on the title's area is meant for the buttons there, so it must not focus the title field.
      onPartClick={(part) => part !== 'title' && editPart(part)}
    />
  )
}

const isBlank = (step: LessonStep): boolean =>
  isTextStep(step) && step.title === '' && step.text === '' && step.question === null && !step.image

/** Focuses the form field for a clicked part of the slide. For an image, that is its alternative text. */
const editPart = (part: SlidePart): void => focusStepField(part === 'image' ? 'alt' : part)

/** The title slide, with a prompt in place of a missing title, author or course. */
function TitlePane() {
  const lesson = useEditorState(({ draft }) => draft?.lesson)
  if (lesson === undefined) return null
  const { title, author, course } = lesson
  return (
    <section className="editor-slide-pane" aria-label={t('Slide')}>
      <div className="editor-slide-room">
        <div className="editor-slide" data-empty={TITLE_LINES.filter((name) => !lesson[name]).join(' ')}>
          <TitleSlide
            {...lesson}
            heading="h2"
            title={title || t('Add a title')}
            author={author || t('Add your name')}
            course={course || t('Add your course')}
            onLineClick={focusStepField}
          />
        </div>
      </div>
    </section>
  )
}

const TITLE_LINES = ['title', 'description', 'author', 'course'] as const

/** The kinds of question that depend on their step's exact moment, so that the step cannot be moved. */
const IMMOVABLE_QUESTION_KINDS: readonly unknown[] = ['decide', 'goal', 'what if']

/** The buttons that replace the title while the playhead is away from the step: return to it, or move it here. */
function AwayBar({ step }: { readonly step: LessonStep }) {
  const session = useEditor()
  const run = useRun()
  const index = useLessonState((state) => state.index)
  const moveHere = () => {
    pausePlayback(run)
    run.withSettledFrame(() => session.edit((draft) => updateStep(draft, getPlayheadPosition(run))))
  }
  return (
    <div className="editor-away">
      <Button small variant="quiet" onClick={() => session.select(index)}>
        {t('Return to slide {number}', { number: index + 1 })}
      </Button>
      {!IMMOVABLE_QUESTION_KINDS.includes(step.question?.kind) && (
        <Button small variant="quiet" onClick={moveHere}>
          {t('Move slide {number} to this moment', { number: index + 1 })}
        </Button>
      )}
    </div>
  )
}

/** The text that a step at this moment would start with. */
function LiveCaption() {
  const { text } = useCaption()
  return (
    <p>
      {joinSentences(text?.headline ?? '', text?.detail ?? '')}
      {text?.isPlanRest && <WaysOn />}
    </p>
  )
}
