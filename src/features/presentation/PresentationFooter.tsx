import { ArrowLeft, ArrowRight, ChevronUp } from 'lucide-react'
import { explainsScenario } from '#content/lessons/scenario-lesson.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { startDetour } from '#services/lesson-player/detour.ts'
import { isQuestionOpen } from '#services/lesson-player/questions.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { useIsAwayFromSummary } from '#ui/components/hooks/use-away-from-summary.ts'
import {
  useIsDetour,
  useLessonState,
  useShowsStep,
  useStepIndex,
} from '#ui/components/hooks/use-lesson-state.ts'
import { useWayBack } from '#ui/components/hooks/use-way-back.ts'
import { DropdownMenu } from '#ui/components/menu/DropdownMenu.tsx'
import type { MenuItems } from '#ui/components/menu/menu-item.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { ActionBar } from '#ui/controls/actions/ActionBar.tsx'
import { SeekBar } from '#ui/controls/playback/SeekBar.tsx'
import type { LessonEndAction } from '#ui/lesson/navigation/StepNavigation.tsx'
import { ExitPresentationButton } from '#ui/lesson/present-mode/ExitPresentationButton.tsx'
import { SEARCH_HOTKEY } from '#ui/workspace/SiteHeader.tsx'
import { SummaryButton } from '#ui/workspace/SummaryButton.tsx'
import { getPresentationNextLabel } from './control/navigation.ts'
import { PlaybackButtons } from './control/PlaybackButtons.tsx'
import { QuestionActions } from './control/QuestionActions.tsx'
import { useToolResetBetweenSlides } from './control/use-tool-reset.ts'
import { openSpeakerWindow } from './speaker/connection.ts'
import './presentation.css'

interface Props {
  /** The digits that the presenter has typed so far to jump to a step by number. */
  readonly typedStep: string
  /** False while an experiment, text or the title slide takes the cluster's place. */
  readonly hasCluster: boolean
  /** What to offer once the lesson is finished, if anything. */
  readonly endAction: LessonEndAction | null
}

/**
 * Renders the presenter's controls at the foot of a slide, in two groups: the run's on the left, and the talk's on the
 * right. The talk's buttons keep their places from slide to slide.
 */
export function PresentationFooter({ typedStep, hasCluster, endAction }: Props) {
  const name = useRunState(({ scenario }) => scenario.name)
  const title = useLessonState((state) => state.lesson.title) || formatScenarioTitle(name)
  const isAtTitle = useLessonState((state) => state.isAtTitle)
  const isPlaying = useRunState((state) => state.playing)
  useToolResetBetweenSlides()
  return (
    <footer className="presentation-footer">
      {!isAtTitle && <h1 className="visually-hidden">{title}</h1>}
      <div className="presentation-controls presenter-only">
        {hasCluster && (
          <div className="presentation-run">
            <div className="presentation-playback">
              <PlaybackButtons isPlaying={isPlaying} />
            </div>
            <SeekBar />
            <ActionBar hasDetails={false} />
          </div>
        )}
        <div className="presentation-slide-actions">
          <SlideActions endAction={endAction} />
        </div>
        <Navigation hasCluster={hasCluster} />
      </div>
      {typedStep !== '' && (
        <p className="presentation-typed" role="status">
          {tRich('Go to slide <b>{number}</b> <kbd>Enter</kbd>', { number: typedStep })}
        </p>
      )}
    </footer>
  )
}

/** The buttons that belong to the current slide, if any. */
function SlideActions({ endAction }: Pick<Props, 'endAction'>) {
  const run = useRun()
  const isAtTitle = useLessonState((state) => state.isAtTitle)
  const isFinished = useLessonState((state) => state.isFinished)
  const isDetour = useIsDetour()
  const wayBack = useWayBack()
  const [isAwayFromSummary, showsStep] = [useIsAwayFromSummary(), useShowsStep()]
  // Away from the step, that button is in the slide's text.
  if (isAwayFromSummary) return showsStep && <SummaryButton />
  if (isAtTitle) return <Button onClick={openSpeakerWindow}>{t('Open the speaker window')}</Button>
  const action = isDetour ? wayBack : endAction
  if (isDetour || isFinished) return action && <Button onClick={action.onSelect}>{action.label}</Button>
  return <QuestionActions onDetour={(lesson) => startDetour(run, lesson)} />
}

/**
 * The buttons that change slides, the Tools menu and the exit. Back and Next are drawn as ← and →, like their keys,
 * because ‹ and › already move through the simulation.
 */
function Navigation({ hasCluster }: Pick<Props, 'hasCluster'>) {
  const run = useRun()
  const { lesson, index, isAtTitle } = useLessonState((state) => state)
  const nextLabel = useRunState(() => getPresentationNextLabel(run))
  const reachedIndex = useStepIndex()
  // A scenario's own steps are only bookmarks in its run. A slide stays current wherever its cluster is played to.
  const stepNumber = isAtTitle ? 0 : (explainsScenario(lesson) ? reachedIndex : index) + 1
  const position = `${stepNumber} / ${lesson.steps.length}`
  const quiet = { variant: 'quiet', hideShortcut: true } as const
  return (
    <div className="presentation-navigation">
      {/* Without slides, Back and Next would only duplicate the playback buttons. */}
      {lesson.steps.length > 0 && (
        <>
          <CommandButton {...quiet} command="presentation.back" label={tInContext('previous step', 'Back')}>
            <ArrowLeft />
          </CommandButton>
          <CommandButton
            {...quiet}
            command="dialog.outline"
            className="presentation-position"
            title={t('Outline')}
          >
            <span className="visually-hidden">{t('Outline')}</span> {position}
          </CommandButton>
          <CommandButton
            {...quiet}
            command="presentation.next"
            className="presentation-next"
            label={nextLabel}
          >
            <ArrowRight />
          </CommandButton>
        </>
      )}
      <ToolsMenu hasCluster={hasCluster} />
      <ExitPresentationButton />
    </div>
  )
}

function ToolsMenu({ hasCluster }: Pick<Props, 'hasCluster'>) {
  const run = useRun()
  useLessonState(() => isQuestionOpen(run))
  const whyNoSummary = useRunState(() =>
    isQuestionOpen(run) ? t('Available once the answer is shown') : null,
  )
  const trigger = (
    <Button variant="quiet">
      {t('Tools')}
      <ChevronUp aria-hidden="true" />
    </Button>
  )
  const items: MenuItems = [
    { kind: 'command', command: 'dialog.palette', label: t('Search for an answer…'), hotkey: SEARCH_HOTKEY },
    { kind: 'command', command: 'dialog.rules', label: t('Break a rule…'), showsShortcut: true },
    hasCluster && { kind: 'command', command: 'debugger.algorithm', showsShortcut: true },
    hasCluster && { kind: 'command', command: 'dialog.summary', detail: whyNoSummary },
    hasCluster && { kind: 'command', command: 'whatIf.start', label: t('What if…') },
    hasCluster && { kind: 'command', command: 'dialog.ask', showsShortcut: true },
    { kind: 'command', command: 'dialog.qrCode', label: t('Show a QR code'), showsShortcut: true },
    { kind: 'command', command: 'presentation.speakerWindow' },
    { kind: 'command', command: 'presentation.blank', label: t('Blank the screen'), showsShortcut: true },
  ]
  return <DropdownMenu trigger={trigger} items={items} side="top" />
}
