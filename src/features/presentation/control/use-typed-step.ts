import { useEffect, useEffectEvent, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import type { ViewCommandHandler } from '#services/commands/command.ts'
import { isModifierKey, shortcutFromKeyEvent } from '#services/commands/keys.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { useLessonState } from '#ui/hooks/use-lesson-state.ts'
import { getMainLesson } from './navigation.ts'

const STEP_NUMBER_TIMEOUT_MS = 4000

/**
 * Lets the presenter type a step's number and then Enter, which calls `onJump` if the step exists. Returns the digits so
 * far, and the bindings to pass to `useKeyboardCommands`.
 */
export function useTypedStep(onJump: (stepNumber: number) => void): {
  readonly typed: string
  readonly bindings: readonly ViewCommandHandler[]
} {
  const [typed, setTyped] = useState('')
  const length = useLessonState((state) => getMainLesson(state).lesson.steps.length)
  const jump = () => {
    if (Number(typed) <= length) return onJump(Number(typed))
    showToast(t('{length, plural, one {There is only # step.} other {There are only # steps.}}', { length }))
  }
  // Any other key than a digit ends the number. Enter and Escape are consumed here, regardless of focus.
  const onKeyDown = useEffectEvent((event: KeyboardEvent) => {
    if (isModifierKey(event.key) || /^\d$/.test(shortcutFromKeyEvent(event) ?? '')) return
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
      {
        id: 'presentation.goToStep',
        enabled: () => length > 0,
        run: (_, digit = '') => setTyped((before) => (before + digit).replace(/^0+/, '').slice(-3)),
      },
      // When a clicked button has the focus, the command handler sees Enter before the listener above does.
      { id: 'presentation.goToStep', keys: ['Enter'], enabled: () => typed !== '', run: jump },
    ],
  }
}
