import { BookOpen, CornerUpLeft, X } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import type { Lesson } from '#content/lessons/lesson.ts'
import { t } from '#core/i18n/translate.ts'
import { leaveLesson } from '#services/lesson-player/lesson-state.ts'
import { EventCaption } from '#ui/cluster/caption/EventCaption.tsx'
import { WhyButton } from '#ui/cluster/caption/WhyButton.tsx'
import { timelineCamera } from '#ui/cluster/timeline/camera.ts'
import { Button } from '#ui/components/Button.tsx'
import { smoothScrollIntoView } from '#ui/components/dom.ts'
import { getShortcutHint } from '#ui/extensions/command-table.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useLessonState, useShowsStep } from '#ui/hooks/use-lesson-state.ts'
import { LessonLayout } from '#ui/lesson/layout/LessonLayout.tsx'
import { StepPanel } from '#ui/lesson/step/StepPanel.tsx'
import type { WorkbenchParts } from '#ui/workspace/workbench-parts.ts'
import { useBackToPreviousPageAction, useLessonEndAction } from './caption-bar/end-actions.ts'
import { useLibraryPosition } from './caption-bar/use-library-position.ts'

/**
 * Plays the open scenario's steps as a lesson. The playback bar stays below the picture, and gives way to the
 * actions for whatever the user selects.
 */
export function ScenarioLesson({ parts, banner }: { parts: WorkbenchParts; banner: ReactNode }) {
  // Many scenarios open with a server selected, which is not the user's doing.
  const isActing = useRunState(
    ({ tool, selection, selectedLink, selectedSite, scenario }) =>
      tool !== 'select' ||
      (selectedLink ?? selectedSite) !== null ||
      (selection !== null && selection !== scenario.view.selection),
  )
  return (
    <LessonLayout isLesson={false} footer={isActing ? parts.actions : parts.playback}>
      <ScenarioStepPanel hasStepKeys banner={banner} />
    </LessonLayout>
  )
}

/** The steps whose start was last handled. The panel is remounted when the layout changes, which starts nothing. */
let startedSteps: Lesson['steps'] | null = null

/**
 * The step panel of the open scenario. Away from the steps, it shows the latest event.
 * @param props.hasStepKeys Whether the keys of a lesson work, rather than those of the debugger.
 */
export function ScenarioStepPanel({
  hasStepKeys = false,
  banner,
}: {
  hasStepKeys?: boolean
  banner?: ReactNode
}) {
  const run = useRun()
  const panel = useRef<HTMLElement>(null)
  const steps = useLessonState((state) => state.lesson.steps)
  const showsStep = useShowsStep()
  const lessonFragment = useLibraryPosition().current?.lessonFragment
  useEffect(() => {
    if (steps === startedSteps) return
    startedSteps = steps
    // An edit of the scenario renews its steps, which must not move the focus or the timeline.
    const { operations, scenario } = run.state.getState()
    if (operations.length > 0 && steps[0]?.scene?.steps === scenario.steps) return
    // Fit all the steps into the timeline.
    timelineCamera.fit(steps.at(-1)?.at ?? 0)
    // A user who just arrived by a link should start at the top of the page.
    if (document.activeElement === document.body) return
    panel.current?.focus({ preventScroll: true })
    smoothScrollIntoView(panel.current, 'end')
  }, [run, steps])
  return (
    <StepPanel
      ref={panel}
      header={<PanelHeader showsStep={showsStep} />}
      banner={banner}
      afterStep={
        lessonFragment && (
          <a className="step-lesson-link" href={lessonFragment}>
            <BookOpen aria-hidden="true" /> {t('Open the lesson')}
          </a>
        )
      }
      whileAway={<EventCaption />}
      endAction={useLessonEndAction()}
      hotkey={hasStepKeys && showsStep ? getShortcutHint('step.next') : undefined}
    />
  )
}

function PanelHeader({ showsStep }: { showsStep: boolean }) {
  const run = useRun()
  const title = useLessonState((state) => state.lesson.title)
  const back = useBackToPreviousPageAction()
  return (
    <div className="step-header">
      <h2>{title}</h2>
      {showsStep && <WhyButton onlyWhileOpen />}
      {back !== null && (
        <Button variant="quiet" label={back.label} onClick={back.onSelect}>
          <CornerUpLeft aria-hidden="true" />
        </Button>
      )}
      <Button variant="quiet" label={t('Close the steps')} onClick={() => leaveLesson(run)}>
        <X aria-hidden="true" />
      </Button>
    </div>
  )
}
