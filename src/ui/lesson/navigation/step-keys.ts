import type { ViewCommandHandler } from '#services/commands/command.ts'
import { goToAdjacentStep, jumpToStep } from '#services/lesson-player/lesson-state.ts'
import { revealAnswerOrAdvance } from '#services/lesson-player/questions.ts'

/** The simulator's keyboard commands for a scenario that has steps. A digit jumps to the step with that number. */
export const STEP_BINDINGS: readonly ViewCommandHandler[] = [
  { id: 'step.next', run: revealAnswerOrAdvance },
  { id: 'step.back', run: (run) => goToAdjacentStep(run, -1) },
  { id: 'step.goTo', run: (run, digit) => void jumpToStep(run, Number(digit) - 1) },
]
