import { StrictMode } from 'react'
import { createRoot, hydrateRoot } from 'react-dom/client'
import type { Port } from '../engine/client/run/engine.ts'
import { firstFrame } from '../engine/client/run/first-frame.ts'
import { report } from '../engine/client/run/report.ts'
import { Run } from '../engine/client/run/run.ts'
import { type BackgroundWorker, background } from '../engine/client/workers/background.ts'
import { tellFaults } from '../services/ui-state/faults.ts'
import { sayMissing } from '../services/ui-state/page.ts'
import { paintElsewhere } from '../ui/canvas/painter.ts'
import { begin } from './begin.ts'
import { loadDetails } from './Detail.tsx'
import { workOffline } from './offline.ts'
import { supportPageTranslation } from './translation.ts'
import { Whole } from './Whole.tsx'
import { board, engine, futures, painter, searcher, trace } from './workers.ts'
import './tokens.css'

/**
 * Opens the page. `first` is a worker that has been started before it was known what to open. Resolves when its first
 * answer is on the screen.
 */
export async function open(first: Port): Promise<void> {
  const root = document.getElementById('root')
  if (root === null) return
  supportPageTranslation()
  provideWorkers()
  const run = new Run()
  tellFaults(run)
  addEventListener('vite:preloadError', sayMissing)
  run.player.start()
  const isShown = firstAnswerShown(run)
  // A hidden tab shows nothing. Until it is seen, another tab may have begun work that is not this one's.
  const begun = begin(run, document.hidden ? undefined : isShown).catch(report)
  const workers = [answeringAfter(show(run, root), first)]
  workOffline()
  void begun.then(() => run.start(() => workers.pop() ?? engine()))
  await isShown
  // If they do not come, their `Part` tells the viewer.
  loadDetails().catch(() => undefined)
}

/** So many frames of the screen are waited for a simulation that is late. */
const PATIENCE = 8

function firstAnswerShown(run: Run): Promise<void> {
  let frames = 0
  return new Promise((resolve) => {
    run.player.onTick(() => {
      if (run.state.getState().status.kind === 'starting' && ++frames < PATIENCE) return undefined
      // After this frame is painted.
      setTimeout(resolve)
      return 'done'
    })
  })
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

/** A worker whose answers wait: what React takes over must stay as it was drawn until it has. */
function answeringAfter(isDrawn: Promise<void>, worker: Port): Port {
  const port: Port = {
    postMessage: (ask) => worker.postMessage(ask),
    terminate: () => worker.terminate(),
    onmessage: null,
    onerror: null,
  }
  worker.onmessage = (event) => void isDrawn.then(() => port.onmessage?.(event))
  worker.onerror = (event) => void isDrawn.then(() => port.onerror?.(event))
  return port
}

/** Resolves once React has drawn the page, or taken over the first picture (src/tooling/vite) just as it is. */
function show(run: Run, root: HTMLElement): Promise<void> {
  const isDrawn = root.firstElementChild !== null
  if (isDrawn) run.state.setState({ frame: firstFrame(run.state.getState().scenario) })
  return new Promise<void>((resolve) => {
    const whole = <Whole run={run} onReady={resolve} />
    if (isDrawn) hydrateRoot(root, whole, { onRecoverableError: drawnAnew })
    else createRoot(root).render(whole)
  }).then(() => root.removeAttribute('aria-busy'))
}

/** Somebody was quicker than React, and the first picture is out of date: it has drawn all of it anew, which is as good. */
function drawnAnew(): void {}
