import type { Run } from '#engine/client/run/run.ts'
import type { ViewCommandHandler } from '#services/commands/command.ts'
import { finishLesson, getLessonStore, jumpToStep } from '#services/lesson-player/lesson-state.ts'
import { isAwaitingAnswer, revealAnswerOrAdvance } from '#services/lesson-player/questions.ts'
import { openDialog, showToast } from '#services/ui-state/ui-store.ts'
import { DEBUGGER_BINDINGS } from '../debugger/DebuggerPane.tsx'
import { useCurrentStep } from '../hooks/use-lesson-state.ts'
import {
  isButtonActivationKey,
  isKeyEventInsideElement,
  useKeyboardCommands,
} from '../keyboard/use-keyboard-commands.ts'
import { experimentControlOwnsKey } from './layout/ExperimentStep.tsx'
import { type LessonPermissions, STEP_LOCKED_MESSAGE } from './lesson-mode.ts'
import { ANSWER_REQUIRED_MESSAGE } from './navigation/StepNavigation.tsx'
import { STEP_BINDINGS } from './navigation/step-keys.ts'

/**
 * Installs the commands of a lesson's page: those that suit the current step, as far as the permissions go.
 * @param hasSummary Whether a summary follows the last step.
 */
export function useLessonKeys(permissions: LessonPermissions, hasSummary: boolean): void {
  const { canPresent, canUseTools, canCopy } = permissions
  const step = useCurrentStep()
  const hasCluster = step?.scene !== null
  useKeyboardCommands({
    only: [
      ...(canPresent ? (['presentation.toggle', 'dialog.qrCode'] as const) : []),
      ...(canCopy && hasCluster ? (['dialog.export'] as const) : []),
    ],
    bindings: [
      ...(canUseTools && hasCluster ? DEBUGGER_BINDINGS : []),
      ...listStepBindings(permissions, hasSummary),
      ...(canCopy ? [SHARE_BINDING] : []),
    ],
    focusOwnsKey: step?.experiment === undefined ? pictureControlOwnsKey : experimentControlOwnsKey,
  })
}

const SHARE_BINDING = { id: 'dialog.shareLesson', run: () => openDialog('shareLesson') } as const

const pictureControlOwnsKey = (event: KeyboardEvent): boolean =>
  isButtonActivationKey(event) ||
  isKeyEventInsideElement(event, 'input, [role=slider]') ||
  (/^(Arrow|Home|End)/.test(event.key) && isKeyEventInsideElement(event, '[role=tab], .state-table'))

/** Like `STEP_BINDINGS`, but Next leads on to the summary, and neither it nor a digit skips what it may not. */
function listStepBindings(
  { canSkipQuestions, lastOpenIndex }: LessonPermissions,
  hasSummary: boolean,
): ViewCommandHandler[] {
  const next = (run: Run) => {
    if (!canSkipQuestions && isAwaitingAnswer(getLessonStore(run).getState()))
      showToast(ANSWER_REQUIRED_MESSAGE)
    else if (!revealAnswerOrAdvance(run) && hasSummary) finishLesson(run)
  }
  const goTo = (run: Run, digit?: string) => {
    const index = Number(digit) - 1
    if (index > lastOpenIndex) showToast(STEP_LOCKED_MESSAGE)
    else void jumpToStep(run, index)
  }
  return [
    { id: 'step.next', run: next },
    { id: 'step.goTo', run: goTo },
    ...STEP_BINDINGS.filter(({ id }) => id === 'step.back'),
  ]
}
