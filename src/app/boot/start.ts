import { startSimulationWorker } from '../../engine/client/workers/simulation-worker.ts'
import { followPreferences } from '../../services/ui-state/preferences.ts'
import { rejectOldBrowser } from './browser-support.ts'
import { tellMissing } from './missing.ts'

/** In a frame of another page (embed.html) nothing starts before somebody sees it. */
const isEmbedded = 'embedded' in document.documentElement.dataset
// The first worker starts to load before anything else: while the page is drawn, a browser cannot start one.
const first = isEmbedded ? null : startSimulationWorker()
followPreferences()
if (!rejectOldBrowser()) start().catch(tellMissing)

async function start(): Promise<void> {
  const { embed, open } = await import('../main.tsx')
  await (first === null ? embed() : open(first))
}
