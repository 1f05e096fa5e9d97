import { useEffect } from 'react'
import { page, usePage } from '../../services/ui-state/page.ts'
import { isFree } from '../../ui/keyboard/on-key.ts'

/** Whether the logs are shown to an audience. `P` begins and ends it, and Escape ends it. */
export function usePresent(): boolean {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const { key, target } = event
      if (!isFree(event)) return
      if (target instanceof Element && target.matches('input, textarea, select')) return
      if (/^p$/i.test(key)) page.setState(({ presenting }) => ({ presenting: !presenting }))
      else if (key === 'Escape') page.setState({ presenting: false })
    }
    addEventListener('keydown', onKey)
    return () => removeEventListener('keydown', onKey)
  }, [])
  return usePage((state) => state.presenting)
}
