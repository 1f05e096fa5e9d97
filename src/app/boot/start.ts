// The entry point of the app and of the embeddable player. It loads the user's language, React and then the main
// script, while the HTML page's placeholder stays visible.

import { loadLocaleData, t } from '#core/i18n/translate.ts'
import { setSettledListener, trackWork } from '#engine/client/pending-work.ts'
import { startSpareSimulationWorker } from '#engine/client/workers/simulation-client.ts'
import { loadLanguage } from '#services/ui-state/language.ts'
import { showPlaceholderUntilContent } from '#services/ui-state/placeholder.ts'
import { initPreferences } from '#services/ui-state/preferences.ts'
import { rejectOldBrowser } from './browser-support.ts'
import { showAppLoadError } from './load-error.ts'

/** True in embed.html, where no worker starts until the iframe is visible. */
const isEmbedded = 'embedded' in document.documentElement.dataset
initPreferences()
// Browser tests wait for `data-settled`, which is present while no download, seek or save is pending.
setSettledListener((isSettled) => document.documentElement.toggleAttribute('data-settled', isSettled))
if (!rejectOldBrowser()) trackWork(start()).catch(() => showAppLoadError(t))

/**
 * Loads the app in phases and mounts it. The HTML page starts downloading the scripts of all phases at once, so each
 * phase runs while the scripts of the later ones are still arriving.
 */
async function start(): Promise<void> {
  // React contains no text to translate, so it loads alongside the translations. The main script must wait for them.
  const [, { createAppRoot }] = await Promise.all([loadLanguage().then(loadLocaleData), import('./root.ts')])
  const container = document.getElementById('root')
  if (container === null) return
  showPlaceholderUntilContent(container, t('Loading…'))
  const root = createAppRoot(container)
  // Start the simulation's worker now, before anything asks for it. Any earlier, its script would take bandwidth from
  // scripts that are needed sooner. Any later, it would wait for the first render, because the browser cannot start a
  // worker while the main thread is busy.
  if (!isEmbedded) startSpareSimulationWorker()
  try {
    const { mountEmbed, mountApp } = await import('../main.tsx')
    await (isEmbedded ? mountEmbed(root) : mountApp(root))
  } catch (error) {
    root.unmount()
    throw error
  }
}
