import { useEffect, useRef } from 'react'
import { t } from '#core/i18n/translate.ts'

/** A screen reader ignores a live region's first text, and changes that come while it is still taking in the page. */
const DELAY_MS = 500

let hasBeenSpoken = false

/**
 * Tells users of screen readers which keys reach the page, since browse mode keeps the arrows, letters and digits for
 * itself. It belongs in the header. It is spoken once per visit, and can be read there afterward.
 */
export function KeyHint() {
  const ref = useRef<HTMLParagraphElement>(null)
  useEffect(() => {
    const hint = ref.current
    if (hint === null) return
    const timer = setTimeout(() => {
      hint.ariaLive = hasBeenSpoken ? 'off' : 'polite'
      hint.textContent = t(
        'Page Down steps forward, and Page Up steps back. If a shortcut does nothing, switch your screen reader to focus mode.',
      )
      hasBeenSpoken = true
    }, DELAY_MS)
    return () => clearTimeout(timer)
  }, [])
  return <p className="visually-hidden" aria-live="polite" ref={ref} />
}
