import { useEffect } from 'react'
import { isPresenting, stopPresenting, togglePresenting, usePage } from '../../services/ui-state/page.ts'
import { isFree } from '../../ui/keyboard/on-key.ts'

/** Whether the logs are shown to an audience. `P` begins and ends it, and Escape ends it. */
export function usePresent(): boolean {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { key, target } = event
      if (!isFree(event)) return
      if (target instanceof Element && target.matches('input, textarea, select')) return
      if (/^p$/i.test(key)) togglePresenting()
      else if (key === 'Escape') stopPresenting()
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [])
  return usePage(isPresenting)
}
