import { createPresentationKeyBindings } from '#services/commands/command.ts'
import { hasActiveRingToolOrSelection } from '#services/commands/core-commands.ts'
import { getLessonStore, isLessonSuspended } from '#services/lesson-player/lesson-state.ts'
import { isAwayFromSummary, openSummary } from '#services/summary/open-summary.ts'
import { openDialog } from '#services/ui-state/ui-store.ts'
import { useRun } from '#ui/components/hooks/run-context.ts'
import { wasFocusedByPointer } from '#ui/components/keyboard/focus.ts'
import { isButtonActivationKey, useKeyboardCommands } from '#ui/components/keyboard/use-keyboard-commands.ts'
import { SINGLE_EVENT_BINDINGS, usePrefersSingleEvents } from '#ui/controls/playback/step-commands.ts'
import { DEBUGGER_BINDINGS } from '#ui/debugger/DebuggerPane.tsx'
import { experimentControlOwnsKey } from '#ui/lesson/layout/ExperimentStep.tsx'
import {
  advancePresentation,
  goBackInPresentation,
  goToPresentationStep,
  isAwayFromPresentation,
  returnToPresentation,
} from './control/navigation.ts'
import { createSlideKeyBindings } from './control/slide-keys.ts'
import { useTypedStep } from './control/use-typed-step.ts'
import { openSpeakerWindow } from './speaker/connection.ts'

/** The keyboard options for a slide that shows text or an experiment instead of a cluster. */
const SCOPE_WITHOUT_CLUSTER = {
  // The only app-wide commands that stay on.
  only: ['presentation.toggle', 'dialog.qrCode', 'dialog.palette', 'dialog.rules', 'page.cancel'],
  // A key that an experiment's focused control needs goes to that control, instead of running a command.
  // As on other slides, Space does not press a button again that was clicked.
  focusOwnsKey: (event: KeyboardEvent) =>
    isButtonActivationKey(event) ? !wasFocusedByPointer() : experimentControlOwnsKey(event),
} as const

/** Binds the keyboard commands of present mode. Returns the digits typed so far to jump to a step. */
export function usePresentationCommands({ hasCluster }: { hasCluster: boolean }): string {
  const run = useRun()
  const { typed, bindings: typedStepBindings } = useTypedStep((stepNumber) =>
    goToPresentationStep(run, stepNumber),
  )
  // While the view shows the code that each event runs, as the debugger does, playback steps one event at a time.
  const stepsBySingleEvents = usePrefersSingleEvents()
  const next = () => advancePresentation(run)
  const back = () => goBackInPresentation(run)
  const hasSteps = () => getLessonStore(run).getState().lesson.steps.length > 0
  // The presenter leaves the lesson by changing the slide's run, such as by crashing a server.
  const hasLeftLesson = () => isLessonSuspended(run, getLessonStore(run).getState())
  useKeyboardCommands({
    ...(!hasCluster && SCOPE_WITHOUT_CLUSTER),
    bindings: [
      // The commands for next, back and a blank screen, on their default keys.
      ...createPresentationKeyBindings(next, back),
      ...(hasCluster ? DEBUGGER_BINDINGS : []),
      // ←, → and Space, which otherwise control playback, also change slides.
      ...createSlideKeyBindings({ next, back, hasSteps, hasLeftLesson }),
      { id: 'dialog.outline', enabled: hasSteps, run: () => openDialog('outline') },
      { id: 'presentation.speakerWindow', run: openSpeakerWindow },
      ...(hasCluster && stepsBySingleEvents ? SINGLE_EVENT_BINDINGS : []),
      ...typedStepBindings,
      // Escape first clears any selection or tool in the ring. With none, it returns to the summary or the slide.
      {
        id: 'page.cancel',
        enabled: () => isAwayFromSummary(run) && !hasActiveRingToolOrSelection(run),
        run: openSummary,
      },
      {
        id: 'page.cancel',
        enabled: () => isAwayFromPresentation(run) && !hasActiveRingToolOrSelection(run),
        run: returnToPresentation,
      },
    ],
  })
  return typed
}
