import { useEffect, useState } from 'react'

const IDLE_TIMEOUT_MS = 3000

/** Whether the pointer has been inactive for three seconds. Present mode then hides its controls. */
export function useIsPointerIdle(): boolean {
  const [isIdle, setIdle] = useState(false)
  useEffect(() => {
    let timer = setTimeout(() => setIdle(true), IDLE_TIMEOUT_MS)
    const wake = () => {
      clearTimeout(timer)
      setIdle(false)
      timer = setTimeout(() => setIdle(true), IDLE_TIMEOUT_MS)
    }
    for (const kind of ['pointermove', 'pointerdown']) addEventListener(kind, wake)
    return () => {
      clearTimeout(timer)
      for (const kind of ['pointermove', 'pointerdown']) removeEventListener(kind, wake)
    }
  }, [])
  return isIdle
}
