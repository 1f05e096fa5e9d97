import type { ViewCommandHandler } from '#services/commands/command.ts'
import { revealAnswerOrAdvanceTour } from '#services/tour/questions.ts'
import { goToAdjacentTourStep, jumpToTourStep } from '#services/tour/tour.ts'

/** The command handlers that move through the steps of a lesson or tour. */
export const TOUR_STEP_BINDINGS: readonly ViewCommandHandler[] = [
  { id: 'tour.next', run: revealAnswerOrAdvanceTour },
  { id: 'tour.back', run: (run) => goToAdjacentTourStep(run, -1) },
  { id: 'tour.goToStep', run: (run, digit) => void jumpToTourStep(run, Number(digit) - 1) },
]
