import { StrictMode } from 'react'
import { createRoot } from 'react-dom/client'
import type { Port } from '../engine/client/run/engine.ts'
import { report } from '../engine/client/run/report.ts'
import { Run } from '../engine/client/run/run.ts'
import { type BackgroundWorker, background } from '../engine/client/workers/background.ts'
import { tellFaults } from '../services/ui-state/faults.ts'
import { sayMissing } from '../services/ui-state/page.ts'
import { paintElsewhere } from '../ui/canvas/painter.ts'
import { begin } from './begin.ts'
import { workOffline } from './offline.ts'
import { supportPageTranslation } from './translation.ts'
import { Whole } from './Whole.tsx'
import { board, engine, futures, painter, searcher, trace } from './workers.ts'
import './tokens.css'

/** Renders the application. `first` is the simulation worker that was started while this module was loading. */
export function open(first: Port): void {
  const root = document.getElementById('root')
  if (root === null) return
  supportPageTranslation()
  provideWorkers()
  const run = new Run()
  tellFaults(run)
  addEventListener('vite:preloadError', sayMissing)
  run.player.start()
  const begun = begin(run).catch(report)
  createRoot(root).render(<Whole run={run} />)
  workOffline()
  const workers = [first]
  void begun.then(() => run.start(() => workers.pop() ?? engine()))
}

/** Shows what the address names in a frame of another page. */
export async function embed(): Promise<void> {
  const root = document.getElementById('root')
  const { EmbedPage } = await import('../features/embed/EmbedPage.tsx')
  if (root === null) return
  supportPageTranslation()
  provideWorkers()
  createRoot(root).render(
    <StrictMode>
      <EmbedPage />
    </StrictMode>,
  )
}

function provideWorkers(): void {
  paintElsewhere(painter)
  Object.assign(background, {
    engine,
    futures: withReloadOffer(futures),
    searcher: withReloadOffer(searcher),
    board: withReloadOffer(board),
    trace: withReloadOffer(trace),
  })
}

/** Wraps a worker factory so that a script that cannot be loaded offers a reload. */
function withReloadOffer<T extends Pick<BackgroundWorker, 'addEventListener'>>(create: () => T): () => T {
  return () => {
    const worker = create()
    worker.addEventListener('error', (event) => {
      // An exception inside the worker has a source file, and a failed download has none.
      if (!(event instanceof ErrorEvent && event.filename)) sayMissing()
    })
    return worker
  }
}
