import type { ViewCommandHandler } from '#services/commands/command.ts'
import { goToAdjacentStep, jumpToStep } from '#services/lesson-player/lesson-state.ts'
import { revealAnswerOrAdvance } from '#services/lesson-player/questions.ts'

/** The command handlers that move through the steps of a lesson. */
export const STEP_BINDINGS: readonly ViewCommandHandler[] = [
  { id: 'step.next', run: revealAnswerOrAdvance },
  { id: 'step.back', run: (run) => goToAdjacentStep(run, -1) },
  { id: 'step.goTo', run: (run, digit) => void jumpToStep(run, Number(digit) - 1) },
]
