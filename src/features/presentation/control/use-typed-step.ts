import { useEffect, useEffectEvent, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { ViewCommandHandler } from '#services/commands/command.ts'
import { isModifierKey, shortcutFromKeyEvent } from '#services/commands/keys.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { useLessonState } from '#ui/components/hooks/use-lesson-state.ts'
import { getMainLesson } from './navigation.ts'

/** How long after the last digit an unconfirmed number is discarded. */
const STEP_NUMBER_TIMEOUT_MS = 4000
const MAX_DIGITS = 3

/**
 * Lets the presenter jump to a step by typing its 1-based number and then Enter, which calls `onJump` if the step
 * exists. Returns the digits typed so far, and the bindings to pass to `useKeyboardCommands`.
 */
export function useTypedStep(onJump: (stepNumber: number) => void): {
  readonly typed: string
  readonly bindings: readonly ViewCommandHandler[]
} {
  const [typed, setTyped] = useState('')
  // Numbers refer to the lesson that is being presented, even during a detour.
  const stepCount = useLessonState((state) => getMainLesson(state).lesson.steps.length)
  const jump = () => {
    if (Number(typed) <= stepCount) return onJump(Number(typed))
    showToast(
      t('{length, plural, one {There is only # slide.} other {There are only # slides.}}', {
        length: stepCount,
      }),
    )
  }
  // While a number is being typed, any key but a digit or a modifier ends it. Enter jumps and Escape cancels, and
  // neither reaches the focused control.
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (isModifierKey(event.key) || isDigitKey(event)) return
    setTyped('')
    if (event.defaultPrevented || (event.key !== 'Enter' && event.key !== 'Escape')) return
    event.preventDefault()
    event.stopPropagation()
    if (event.key === 'Enter') jump()
  })
  useEffect(() => {
    if (typed === '') return
    const timer = setTimeout(() => setTyped(''), STEP_NUMBER_TIMEOUT_MS)
    const listener = (event: KeyboardEvent) => onKeyDown(event)
    addEventListener('keydown', listener, true)
    return () => {
      clearTimeout(timer)
      removeEventListener('keydown', listener, true)
    }
  }, [typed])
  return {
    typed,
    bindings: [
      // The command's default keys are the digits, and its handler receives the key that was pressed.
      {
        id: 'presentation.goToStep',
        // While a tool waits for its target, a digit names a server.
        enabled: (run) => stepCount > 0 && !run.state.getState().isFrozen,
        run: (_, digit = '') => setTyped((before) => appendDigit(before, digit)),
      },
      // Enter needs a binding too. When a clicked button has the focus, `useKeyboardCommands` captures Enter with a
      // listener that was added before the one above, and so runs first.
      { id: 'presentation.goToStep', keys: ['Enter'], enabled: () => typed !== '', run: jump },
    ],
  }
}

const isDigitKey = (event: KeyboardEvent): boolean => /^\d$/.test(shortcutFromKeyEvent(event) ?? '')

/** Appends a digit to a number, drops leading zeros, and keeps only the last `MAX_DIGITS` digits. */
const appendDigit = (digits: string, digit: string): string =>
  (digits + digit).replace(/^0+/, '').slice(-MAX_DIGITS)
