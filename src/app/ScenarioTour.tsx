import { BookOpen, CornerUpLeft, Pencil, X } from 'lucide-react'
import { type ReactNode, useEffect, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'
import { getCurrentTourPart, leaveTour, type Tour } from '#services/tour/tour.ts'
import { EventCaption } from '#ui/cluster/caption/EventCaption.tsx'
import { WhyButton } from '#ui/cluster/caption/WhyButton.tsx'
import { timelineCamera } from '#ui/cluster/timeline/camera.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { smoothScrollIntoView } from '#ui/components/dom.ts'
import { getShortcutHint } from '#ui/extensions/command-table.ts'
import { useRun, useRunState } from '#ui/hooks/run-context.ts'
import { useShowsTourStep, useTour } from '#ui/hooks/use-tour.ts'
import { StepPanel } from '#ui/tour/StepPanel.tsx'
import { TourPlayer } from '#ui/tour/TourPlayer.tsx'
import type { WorkbenchParts } from '#ui/workspace/workbench-parts.ts'
import { useBackToPreviousPageAction, useTourEndAction } from './caption-bar/end-actions.ts'
import { useLibraryPosition } from './caption-bar/use-library-position.ts'

/**
 * Plays the open scenario's tour like a lesson. The playback bar stays below the picture, and gives way to the
 * actions for whatever the user selects.
 */
export function ScenarioTour({ parts, banner }: { parts: WorkbenchParts; banner: ReactNode }) {
  // Many scenarios open with a server selected, which is not the user's doing.
  const isActing = useRunState(
    ({ tool, selection, selectedLink, selectedSite, scenario }) =>
      tool !== 'select' ||
      (selectedLink ?? selectedSite) !== null ||
      (selection !== null && selection !== scenario.view.selection),
  )
  return (
    <TourPlayer isLesson={false} footer={isActing ? parts.actions : parts.playback}>
      <ScenarioStepPanel hasStepKeys banner={banner} />
    </TourPlayer>
  )
}

/** The steps whose start was last handled. The panel is remounted when the layout changes, which starts nothing. */
let startedEntries: Tour['entries'] | null = null

/**
 * The step panel of the open scenario's tour. Away from the steps, it shows the latest event.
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
  const entries = useTour((tour) => tour.entries)
  const showsStep = useShowsTourStep()
  const lessonFragment = useLibraryPosition().current?.lessonFragment
  useEffect(() => {
    if (entries === startedEntries) return
    startedEntries = entries
    // Do not move the focus or the timeline while the user is editing the tour.
    const { steps, scenario } = run.state.getState()
    if (steps.length > 0 && entries[0]?.step === scenario.stops[0]) return
    // Fit the whole tour into the timeline.
    timelineCamera.fit(entries.at(-1)?.step.at ?? 0)
    // A user who just arrived by a link should start at the top of the page.
    if (document.activeElement === document.body) return
    panel.current?.focus({ preventScroll: true })
    smoothScrollIntoView(panel.current, 'end')
  }, [run, entries])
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
      endAction={useTourEndAction()}
      hotkey={hasStepKeys && showsStep ? getShortcutHint('tour.next') : undefined}
    />
  )
}

function PanelHeader({ showsStep }: { showsStep: boolean }) {
  const run = useRun()
  const title = useTour((tour) => getCurrentTourPart(tour).title)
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
      <CommandButton command="dialog.tourEditor" variant="quiet" iconOnly>
        <Pencil aria-hidden="true" />
      </CommandButton>
      <Button variant="quiet" label={t('Close the tour')} onClick={() => leaveTour(run)}>
        <X aria-hidden="true" />
      </Button>
    </div>
  )
}
