import { useEffect } from 'react'
import { forward } from '../../services/tour/questions.ts'
import { go, jumpTo } from '../../services/tour/tour.ts'
import { openDialog, startPresenting } from '../../services/ui-state/page.ts'
import { useRun } from '../hooks/run-context.ts'
import { isFree } from '../keyboard/on-key.ts'

/** A lesson by keyboard or clicker: on, back, and a number for a stop. */
export function useLessonKeys(): void {
  const run = useRun()
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { key, target } = event
      if (!isFree(event)) return
      const control = target instanceof Element ? target.closest('button, a, input, [role=slider]') : null
      // A focused control keeps its own keys.
      if (control !== null && (key === ' ' || key === 'Enter' || control.matches('input, [role=slider]')))
        return
      if (key === ' ' || key === 'Enter' || key === 'ArrowRight' || key === 'PageDown') forward(run)
      else if (key === 'ArrowLeft' || key === 'PageUp') go(run, -1)
      else if (/^[1-9]$/.test(key)) void jumpTo(run, Number(key) - 1)
      else if (/^[pP]$/.test(key)) startPresenting()
      else if (key.toLowerCase() === 'q') openDialog('join')
      else if (key.toLowerCase() === 's') openDialog('picture')
      else return
      event.preventDefault()
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [run])
}
