import { openWorkerPort, type WorkerPort } from '#engine/client/workers/worker-port.ts'
import type { RenderWorkerMessage } from '../../canvas/renderer.ts'
import inter from '../../fonts/inter.woff2?url'

/** Starts the worker that draws the timeline canvases, and sends it the UI font to load. */
export function startRenderWorker(): WorkerPort<RenderWorkerMessage, never> {
  const port = openWorkerPort<RenderWorkerMessage, never>(
    () => new Worker(new URL('./render-worker.ts', import.meta.url), { type: 'module' }),
  )
  port.postMessage({ kind: 'font', family: 'Inter', source: inter, weight: '400 700' })
  return port
}
