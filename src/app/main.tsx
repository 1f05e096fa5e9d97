import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import { reportErrorOnce } from '../engine/client/run/report.ts'
import { Run } from '../engine/client/run/run.ts'
import { type FrameSourcePort, startSimulationWorker } from '../engine/client/workers/simulation-worker.ts'
import { installGlobalErrorHandlers } from '../services/ui-state/faults.ts'
import { notifyChunkLoadError } from '../services/ui-state/page.ts'
import { paintElsewhere } from '../ui/canvas/painter.ts'
import { startRenderWorker } from '../ui/cluster/painter/start-painter.ts'
import { registerFeatures } from '../ui/extensions/registry.ts'
import { begin } from './begin.ts'
import { workOffline } from './offline.ts'
import { supportPageTranslation } from './translation.ts'
import { Whole } from './Whole.tsx'
import './tokens.css'
// Last, so that the style sheets of features override those of the shared UI.
import { FEATURES } from './features.ts'

registerFeatures(FEATURES)

/**
 * Renders the application. `initialWorker` is the simulation worker that was started while this module was
 * loading.
 */
export function open(first: FrameSourcePort): void {
  const root = document.getElementById('root')
  if (root === null) return
  supportPageTranslation()
  paintElsewhere(startRenderWorker)
  const run = new Run()
  installGlobalErrorHandlers(run)
  addEventListener('vite:preloadError', notifyChunkLoadError)
  const begun = begin(run).catch(reportErrorOnce)
  createRoot(root).render(<Whole run={run} />)
  workOffline()
  const workers = [first]
  void begun.then(() => run.start(() => workers.pop() ?? startSimulationWorker()))
}

/** Renders the embeddable player (embed.html) for the scenario or lesson in the URL. */
export async function embed(): Promise<void> {
  const root = document.getElementById('root')
  const { EmbedPage } = await import('../features/embed/EmbedPage.tsx')
  if (root === null) return
  supportPageTranslation()
  paintElsewhere(startRenderWorker)
  createRoot(root).render(
    <StrictMode>
      <EmbedPage />
    </StrictMode>,
  )
}
