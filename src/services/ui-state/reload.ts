/** A browser postpones activation while the old service worker still has requests in flight. */
const ACTIVATION_TIMEOUT_MS = 10_000

/**
 * Reloads this tab, and no other, into the newest installed version. A plain reload would leave an updated service
 * worker waiting and bring back the same version.
 */
export function reloadPage(): void {
  const reload = () => location.reload()
  // It rejects where service workers are unavailable, as in a sandboxed frame or a file on disk.
  activateUpdate().then(reload, reload)
}

async function activateUpdate(): Promise<void> {
  const waiting = (await navigator.serviceWorker.getRegistration())?.waiting
  if (!waiting) return
  await new Promise((resolve) => {
    waiting.addEventListener('statechange', resolve)
    setTimeout(resolve, ACTIVATION_TIMEOUT_MS)
    waiting.postMessage('take over')
  })
}
