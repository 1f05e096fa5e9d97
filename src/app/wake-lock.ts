import { useEffect } from 'react'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'

/**
 * Keeps the screen from going to sleep in present mode. Does nothing if the browser has no Screen Wake Lock API, or
 * refuses, as it may on a low battery.
 *
 * Call it before `useFullscreenWhilePresenting`. Safari grants the lock only on a key press or click, and entering full
 * screen uses that up.
 */
export function useWakeLockWhilePresenting(): void {
  const presenting = useUiState(isPresenting)
  useEffect(() => {
    if (!presenting) return
    const listeners = new AbortController()
    const { signal } = listeners
    let lock: WakeLockSentinel | undefined
    let isPending = false
    const request = async () => {
      if (isPending || lock?.released === false) return
      isPending = true
      lock = await navigator.wakeLock?.request('screen').catch(() => undefined)
      isPending = false
      if (signal.aborted) void lock?.release()
    }
    void request()
    // Try again after a refusal, or after the browser has taken the lock away, as it does while the page is hidden.
    for (const type of ['visibilitychange', 'keydown', 'pointerdown', 'pointerup'])
      addEventListener(type, request, { capture: true, signal })
    return () => {
      listeners.abort()
      void lock?.release()
    }
  }, [presenting])
}
