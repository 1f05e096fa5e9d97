import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { Run } from '#engine/client/run/run.ts'
import { createPresentationKeyBindings } from '#services/commands/command.ts'
import { hasActiveRingToolOrSelection } from '#services/commands/core-commands.ts'
import { getLessonStore, isLessonSuspended, returnToStep } from '#services/lesson-player/lesson-state.ts'
import { openDialog, showToast } from '#services/ui-state/ui-store.ts'
import { DEBUGGER_BINDINGS } from '#ui/debugger/DebuggerPane.tsx'
import { useRun } from '#ui/hooks/run-context.ts'
import { useKeyboardCommands } from '#ui/keyboard/use-keyboard-commands.ts'
import { experimentControlOwnsKey } from '#ui/lesson/ExperimentStep.tsx'
import {
  advancePresentation,
  getMainLesson,
  goBackInPresentation,
  goToPresentationStep,
} from './control/navigation.ts'
import { openSpeakerWindow } from './speaker/connection.ts'

const STEP_NUMBER_TIMEOUT_MS = 4000

/** An experiment or a slide of text hides the cluster, so the commands that act on a cluster are off. */
const SCOPE_WITHOUT_CLUSTER = {
  only: ['presentation.toggle', 'dialog.qrCode', 'page.cancel'],
  focusOwnsKey: experimentControlOwnsKey,
} as const

/**
 * Binds the keyboard commands of presentation mode. Returns the digits typed so far to jump to a step.
 */
export function usePresentationCommands({ hasCluster }: { hasCluster: boolean }): string {
  const run = useRun()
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
  const next = () => advancePresentation(run)
  const back = () => goBackInPresentation(run)
  const hasSteps = () => getLessonStore(run).getState().lesson.steps.length > 0
  const hasLeftLesson = () => isLessonSuspended(run, getLessonStore(run).getState())
  useKeyboardCommands({
    ...(!hasCluster && SCOPE_WITHOUT_CLUSTER),
    bindings: [
      ...createPresentationKeyBindings(next, back),
      ...(hasCluster ? DEBUGGER_BINDINGS : []),
      { id: 'presentation.next', keys: ['ArrowRight'], enabled: hasSteps, run: next },
      { id: 'presentation.next', keys: ['Space'], enabled: () => hasSteps() && !hasLeftLesson(), run: next },
      { id: 'presentation.back', keys: ['ArrowLeft'], enabled: hasSteps, run: back },
      { id: 'dialog.outline', enabled: hasSteps, run: () => openDialog('outline') },
      { id: 'presentation.speakerWindow', run: openSpeakerWindow },
      {
        id: 'presentation.goToStep',
        enabled: hasSteps,
        run: (_, digit = '') => setTyped((before) => (before + digit).replace(/^0+/, '').slice(-3)),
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
        enabled: () => hasLeftLesson() && !hasActiveRingToolOrSelection(run),
        run: returnToStep,
      },
    ],
  })
  return typed
}

function goToStepNumber(run: Run, stepNumber: number): void {
  const { length } = getMainLesson(getLessonStore(run).getState()).lesson.steps
  if (stepNumber > length)
    showToast(t('{length, plural, one {There is only # step.} other {There are only # steps.}}', { length }))
  else goToPresentationStep(run, stepNumber)
}
