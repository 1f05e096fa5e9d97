import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { seekToAdjacentEventOfKind } from '#services/actions/playback.ts'
import { createPresentationKeyBindings } from '#services/commands/command.ts'
import {
  hasActiveStageToolOrSelection,
  stepToAdjacentTourStepOrEvent,
} from '#services/commands/core-commands.ts'
import { revealAnswerOrAdvanceTour } from '#services/tour/questions.ts'
import {
  finishTour,
  getTourStore,
  goToAdjacentTourStep,
  isAtOrSeekingTourStep,
  isTourSuspended,
  jumpToTourStep,
  returnToTourStep,
} from '#services/tour/tour.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { DEBUGGER_BINDINGS } from '#ui/debugger/DebuggerPane.tsx'
import { useRun } from '#ui/hooks/run-context.ts'
import { useTourExperiment } from '#ui/hooks/use-tour.ts'
import { useKeyboardCommands } from '#ui/keyboard/use-keyboard-commands.ts'
import { experimentControlOwnsKey } from '#ui/tour/TourExperiment.tsx'

const STEP_NUMBER_TIMEOUT_MS = 4000

/** An experiment hides the cluster, so the commands that act on a cluster are off. */
const EXPERIMENT_SCOPE = {
  only: ['presentation.toggle', 'dialog.qrCode', 'page.cancel'],
  focusOwnsKey: experimentControlOwnsKey,
} as const

/**
 * Binds the keyboard commands of presentation mode. Returns the digits typed so far to jump to a tour step.
 */
export function usePresentationCommands(): string {
  const run = useRun()
  const hasCluster = useTourExperiment() === undefined
  const [typed, setTyped] = useState('')
  useEffect(() => {
    if (typed === '') return
    const timer = setTimeout(() => setTyped(''), STEP_NUMBER_TIMEOUT_MS)
    // Any non-digit key ends the number. Enter and Escape are consumed here, regardless of focus.
    const onKeyDown = (event: KeyboardEvent) => {
      if (/^\d$/.test(event.key)) return
      setTyped('')
      if (event.defaultPrevented || (event.key !== 'Enter' && event.key !== 'Escape')) return
      event.preventDefault()
      event.stopPropagation()
      if (event.key === 'Enter') goToStepNumber(run, Number(typed))
    }
    addEventListener('keydown', onKeyDown, true)
    return () => {
      clearTimeout(timer)
      removeEventListener('keydown', onKeyDown, true)
    }
  }, [typed, run])
  const next = () => advance(run)
  const back = () => (hasCluster ? stepToAdjacentTourStepOrEvent(run, -1) : goToAdjacentTourStep(run, -1))
  const hasSteps = () => getTourStore(run).getState().entries.length > 0
  const hasLeftTour = () => isTourSuspended(run, getTourStore(run).getState())
  useKeyboardCommands({
    ...(!hasCluster && EXPERIMENT_SCOPE),
    bindings: [
      ...createPresentationKeyBindings(next, back),
      ...(hasCluster ? DEBUGGER_BINDINGS : []),
      { id: 'presentation.next', keys: ['ArrowRight'], enabled: hasSteps, run: next },
      { id: 'presentation.next', keys: ['Space'], enabled: () => hasSteps() && !hasLeftTour(), run: next },
      { id: 'presentation.back', keys: ['ArrowLeft'], enabled: hasSteps, run: back },
      {
        id: 'presentation.goToStep',
        enabled: hasSteps,
        run: (_, digit = '') => setTyped((before) => (before + digit).replace(/^0+/, '').slice(-2)),
      },
      // When a clicked button has the focus, the command handler sees Enter before the listener above does.
      {
        id: 'presentation.goToStep',
        keys: ['Enter'],
        enabled: () => typed !== '',
        run: () => goToStepNumber(run, Number(typed)),
      },
      {
        id: 'page.cancel',
        enabled: () => hasLeftTour() && !hasActiveStageToolOrSelection(run),
        run: returnToTourStep,
      },
    ],
  })
  return typed
}

function goToStepNumber(run: Run, stepNumber: number): void {
  const { length } = getTourStore(run).getState().entries
  if (stepNumber > length)
    showToast(t('{length, plural, one {There is only # step.} other {There are only # steps.}}', { length }))
  else void jumpToTourStep(run, stepNumber - 1)
}

/**
 * Handles the "Next" command: moves to the next tour step or notable event. It stops at the end of a tour, so
 * that one press too many does not take the audience somewhere else.
 */
function advance(run: Run): void {
  if (revealAnswerOrAdvanceTour(run)) return
  if (isAtOrSeekingTourStep(run, getTourStore(run).getState())) finishTour(run)
  else void seekToAdjacentEventOfKind(run, 'notable', 1)
}
