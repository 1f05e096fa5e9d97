import type { LessonStep } from '#content/lessons/lesson.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ViewCommandHandler } from '#services/commands/command.ts'
import { finishLesson, getLessonStore } from '#services/lesson-player/lesson-state.ts'
import { isAwaitingAnswer, revealAnswerOrAdvance } from '#services/lesson-player/questions.ts'
import { openDialog, showToast } from '#services/ui-state/ui-store.ts'
import { DEBUGGER_BINDINGS } from '../debugger/DebuggerPane.tsx'
import { useCurrentStep, useIsDetour } from '../hooks/use-lesson-state.ts'
import {
  isButtonActivationKey,
  isKeyEventInsideElement,
  type KeyboardOptions,
  useKeyboardCommands,
} from '../keyboard/use-keyboard-commands.ts'
import { experimentControlOwnsKey } from './ExperimentStep.tsx'
import { getPermissions, type LessonMode } from './lesson-mode.ts'
import { ANSWER_REQUIRED_MESSAGE } from './StepNavigation.tsx'
import { STEP_BINDINGS } from './step-keys.ts'

/**
 * Installs the commands of a lesson's page: those that suit the current step, as far as the mode allows them.
 * @param hasSummary Whether a summary follows the last step.
 */
export function useLessonKeys(mode: LessonMode, hasSummary: boolean): void {
  const isDetour = useIsDetour()
  const isScored = hasSummary || (mode.kind === 'assignedExercise' && !isDetour)
  const stepCommands = getStepCommands(useCurrentStep())
  const commands = isScored ? withScoring(stepCommands, mode) : stepCommands
  useKeyboardCommands(getPermissions(mode).canCopy ? withBinding(commands, SHARE_BINDING) : commands)
}

const CLUSTER_COMMANDS = {
  only: ['presentation.toggle', 'dialog.qrCode', 'dialog.export'],
  bindings: [...DEBUGGER_BINDINGS, ...STEP_BINDINGS],
  focusOwnsKey: (event) =>
    isButtonActivationKey(event) ||
    isKeyEventInsideElement(event, 'input, [role=slider]') ||
    (/^(Arrow|Home|End)/.test(event.key) && isKeyEventInsideElement(event, '[role=tab], .state-table')),
} satisfies KeyboardOptions

const TEXT_COMMANDS = {
  ...CLUSTER_COMMANDS,
  only: ['presentation.toggle', 'dialog.qrCode'],
  bindings: STEP_BINDINGS,
} satisfies KeyboardOptions

const EXPERIMENT_COMMANDS = { ...TEXT_COMMANDS, focusOwnsKey: experimentControlOwnsKey }

const SHARE_BINDING = { id: 'dialog.shareLesson', run: () => openDialog('shareLesson') } as const

function getStepCommands(step: LessonStep | undefined): KeyboardOptions {
  if (step?.scene !== null) return CLUSTER_COMMANDS
  return step.experiment === undefined ? TEXT_COMMANDS : EXPERIMENT_COMMANDS
}

/** Makes Next finish the lesson at its last step. Homework also needs its answers, and has no present mode or QR code. */
function withScoring(commands: KeyboardOptions, mode: LessonMode): KeyboardOptions {
  const { canSkipQuestions, canPresent } = getPermissions(mode)
  const { only = [] } = commands
  return {
    ...withBinding(commands, { id: 'step.next', run: canSkipQuestions ? advance : advanceIfAnswered }),
    only: canPresent ? only : only.filter((id) => id === 'dialog.export'),
  }
}

function advance(run: Run): void {
  if (!revealAnswerOrAdvance(run)) finishLesson(run)
}

function advanceIfAnswered(run: Run): void {
  if (isAwaitingAnswer(getLessonStore(run).getState())) showToast(ANSWER_REQUIRED_MESSAGE)
  else advance(run)
}

/** Adds a binding, in place of any other for the same command. */
function withBinding(commands: KeyboardOptions, binding: ViewCommandHandler): KeyboardOptions {
  const { bindings = [] } = commands
  return { ...commands, bindings: [...bindings.filter(({ id }) => id !== binding.id), binding] }
}
