// The home page: the simulator. It fills the slots of the `Workbench` layout with the header, the ring, the caption and
// the timeline. If the open scenario has steps, the page is laid out as a lesson instead. Where the workbench cannot
// use that layout, such as while the debugger is open, the steps take the caption's place.

import { ChevronDown, GalleryVerticalEnd, Presentation } from 'lucide-react'
import { useStore } from 'zustand'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { getLessonStore, isAtOrSeekingStep } from '#services/lesson-player/lesson-state.ts'
import { formatScenarioTitle } from '#services/persistence/names.ts'
import {
  findWalkthroughEnd,
  findWayToOwnVersion,
  getLinkIntroductionStore,
  hasLeftSharedRun,
} from '#services/sharing/link-state.ts'
import { debuggerVisibilityStore, isDebuggerOpen } from '#services/ui-state/debugger-visibility.ts'
import { useUiState } from '#services/ui-state/ui-store.ts'
import { Button } from '#ui/components/Button.tsx'
import { CommandButton } from '#ui/components/CommandButton.tsx'
import { PanelErrorBoundary, ToastErrorBoundary } from '#ui/components/errors/boundaries.tsx'
import { useIsSmallScreen, usePageTitle } from '#ui/components/hooks/browser.ts'
import { RunContext, useRun, useRunState } from '#ui/components/hooks/run-context.ts'
import { useIsAwayFromSummary } from '#ui/components/hooks/use-away-from-summary.ts'
import { useLessonState } from '#ui/components/hooks/use-lesson-state.ts'
import { useWayBack } from '#ui/components/hooks/use-way-back.ts'
import { useFocusRecovery } from '#ui/components/keyboard/focus.ts'
import { lazyComponent, lazyPane } from '#ui/components/lazy/lazy-component.tsx'
import { DropdownMenu } from '#ui/components/menu/DropdownMenu.tsx'
import type { MenuItems } from '#ui/components/menu/menu-item.ts'
import { WithServerNames } from '#ui/components/WithServerNames.tsx'
import { ActionBar } from '#ui/controls/actions/ActionBar.tsx'
import { STEP_BINDINGS } from '#ui/lesson/navigation/step-keys.ts'
import { RingPane } from '#ui/pictures/ring/RingPane.tsx'
import { SiteHeader, useIsHeaderCrowded } from '#ui/workspace/SiteHeader.tsx'
import { DialogAndFileDropOverlays, DisplayModeRouter } from '#ui/workspace/Workspace.tsx'
import { Workbench, type WorkbenchLayout } from '#ui/workspace/workbench/Workbench.tsx'
import { CaptionBar } from './caption-bar/CaptionBar.tsx'
import { useLessonEndAction } from './caption-bar/end-actions.ts'
import { ScenarioPicker } from './ScenarioPicker.tsx'
import { WelcomePrompt } from './WelcomePrompt.tsx'
import '#ui/workspace/header.css'

const ScenarioLesson = lazyComponent(() =>
  import('./ScenarioLesson.tsx').then((module) => module.ScenarioLesson),
)
const ScenarioStepPanel = lazyPane(() =>
  import('./ScenarioLesson.tsx').then((module) => module.ScenarioStepPanel),
)

const LinkNote = lazyComponent(() => import('#ui/workspace/LinkNote.tsx').then((module) => module.LinkNote))
const WalkthroughButtons = lazyComponent(() =>
  import('#ui/workspace/WalkthroughButtons.tsx').then((module) => module.WalkthroughButtons),
)

/** Shows the open simulation in the workbench, in a what-if comparison or in presentation mode. */
export function SimulatorPage() {
  const endAction = useLessonEndAction()
  const hasSteps = useLessonState((state) => state.lesson.steps.length > 0)
  const run = useRun()
  const link = useStore(getLinkIntroductionStore(run))
  const hasWayBack = useRunState(() => hasLeftSharedRun(run) || findWayToOwnVersion(run) !== null)
  const isAwayFromSummary = useIsAwayFromSummary()
  const walkthroughButtons = (link.walkthroughEnd !== null || hasWayBack || isAwayFromSummary) && (
    <WalkthroughButtons />
  )
  // On a small screen, the debugger pushes the caption out of sight.
  const hasDebugger = useStore(debuggerVisibilityStore, (visibility) => isDebuggerOpen(run, visibility))
  const hasButtonsOnTop = (useIsSmallScreen() && hasDebugger) || hasSteps
  useFocusRecovery()
  usePageTitle(formatScenarioTitle(useRunState(({ scenario }) => scenario.name)))
  const detourRun = useUiState(({ detour }) => detour?.run)
  if (detourRun !== undefined)
    return (
      <RunContext value={detourRun}>
        <WithServerNames>
          <DisplayModeRouter endAction={null} onExplore={null} />
        </WithServerNames>
      </RunContext>
    )
  return (
    <DisplayModeRouter endAction={endAction} onExplore={null}>
      <Workbench
        header={<Header />}
        note={
          <>
            {link.introduction !== null && <LinkNote />}
            {hasButtonsOnTop && walkthroughButtons}
          </>
        }
        ring={<Ring />}
        actions={<Actions hasSteps={hasSteps} />}
        caption={
          <>
            <Caption hasSteps={hasSteps} />
            {!hasButtonsOnTop && walkthroughButtons}
          </>
        }
        layout={hasSteps ? LESSON_LAYOUT : undefined}
        timeline={<TimelinePane />}
        prompt={hasSteps || walkthroughButtons ? null : <WelcomePrompt />}
      />
      <DialogAndFileDropOverlays />
    </DisplayModeRouter>
  )
}

/** The action bar. Send is the thing to do next, unless there are steps, a shared run or a way back to follow. */
function Actions({ hasSteps }: { hasSteps: boolean }) {
  const run = useRun()
  const hasWalkthrough = useRunState(() => findWalkthroughEnd(run) !== null)
  const isAwayFromSummary = useIsAwayFromSummary()
  const hasWayBack = useWayBack() !== null || isAwayFromSummary
  return (
    <ActionBar
      isSendPrimary={!hasSteps && !hasWalkthrough && !hasWayBack}
      moreItems={[
        { kind: 'separator' },
        { kind: 'command', command: 'dialog.summary' },
        { kind: 'command', command: 'edit.board' },
        { kind: 'command', command: 'dialog.rules', label: t('Break a rule…') },
        { kind: 'command', command: 'whatIf.start', label: t('What if…') },
      ]}
    />
  )
}

const Header = () => (
  <SiteHeader
    subject={
      <PanelErrorBoundary name={t('The toolbar')}>
        <ScenarioPicker />
      </PanelErrorBoundary>
    }
    secondaryAction={<PresentMenu />}
  >
    <CommandButton command="dialog.share">{t('Share')}</CommandButton>
  </SiteHeader>
)

/** Offers to present the run live, or to make slides of it. In a phone's menu, both are listed directly. */
function PresentMenu() {
  if (useIsHeaderCrowded())
    return (
      <>
        <CommandButton command="presentation.toggle">
          <Presentation aria-hidden="true" /> {t('Present')}
        </CommandButton>
        <CommandButton command="dialog.lessonFromRun">
          <GalleryVerticalEnd aria-hidden="true" /> {t('Make slides…')}
        </CommandButton>
      </>
    )
  const trigger = (
    <Button aria-label={t('Present')}>
      <Presentation className="narrow-only" aria-hidden="true" />
      <span className="wide-only">{t('Present')}</span>
      <ChevronDown className="wide-only" aria-hidden="true" />
    </Button>
  )
  const items: MenuItems = [
    { kind: 'command', command: 'presentation.toggle', label: t('Present this run'), showsShortcut: true },
    { kind: 'command', command: 'dialog.lessonFromRun', label: t('Make slides…') },
  ]
  return <DropdownMenu trigger={trigger} items={items} />
}

const ViolationBanner = lazyComponent(() =>
  import('#ui/debugger/safety/ViolationBanner.tsx').then((module) => module.ViolationBanner),
)

const Ring = () => (
  <>
    <RingPane />
    <RunEndBanner />
  </>
)

/** Reports that the run has ended, has violated a safety property, or may differ from what its author saw. */
function RunEndBanner() {
  const hasSomethingToReport = useRunState(
    ({ frame, replayMismatchWarning }) => (frame?.end ?? frame?.violation ?? replayMismatchWarning) !== null,
  )
  return (
    hasSomethingToReport && (
      <ToastErrorBoundary>
        <ViolationBanner />
      </ToastErrorBoundary>
    )
  )
}

/**
 * Whether the keyboard moves between the scenario's steps. It does while playback is at a step or on its way to one,
 * unless the user has picked a tool. Otherwise, the same keys control the simulator.
 */
function isFollowingSteps(run: Run): boolean {
  const state = getLessonStore(run).getState()
  const isAtOrNearingStep = state.isPlayingToStep || isAtOrSeekingStep(run, state)
  return isAtOrNearingStep && run.state.getState().tool === 'select'
}

/** Replaces the workbench's usual layout and keys when the scenario has steps. */
const LESSON_LAYOUT: WorkbenchLayout = {
  render: (parts) => (
    <PanelErrorBoundary name={t('Steps')}>
      <ScenarioLesson parts={parts} banner={<RunEndBanner />} />
    </PanelErrorBoundary>
  ),
  bindings: STEP_BINDINGS.map((binding) => ({ ...binding, enabled: isFollowingSteps })),
}

function Caption({ hasSteps }: { hasSteps: boolean }) {
  return hasSteps ? (
    <ToastErrorBoundary>
      <ScenarioStepPanel />
    </ToastErrorBoundary>
  ) : (
    <PanelErrorBoundary name={t('The caption')}>
      <CaptionBar />
    </PanelErrorBoundary>
  )
}

const Timeline = lazyPane(() =>
  import('#ui/debugger/timeline/Timeline.tsx').then((module) => module.Timeline),
)

const TimelinePane = () => (
  <PanelErrorBoundary name={t('The timeline')}>
    <Timeline />
  </PanelErrorBoundary>
)
