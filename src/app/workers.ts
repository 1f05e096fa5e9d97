import type { Port } from '../engine/client/run/engine.ts'
import type { BackgroundWorker, TraceWorker } from '../engine/client/workers/background.ts'
import { portTo } from '../engine/client/workers/worker-port.ts'
import type { PainterPort } from '../ui/canvas/painter.ts'
import type { PainterMessage } from '../ui/canvas/painting.ts'
import inter from '../ui/fonts/inter.woff2?url'

// How each kind of worker is made.

export const engine = (): Port =>
  portTo(() => new Worker(new URL('../engine/worker/worker.ts', import.meta.url), { type: 'module' }))

export const futures = (): BackgroundWorker =>
  new Worker(new URL('../engine/worker/futures-worker.ts', import.meta.url), { type: 'module' })

export const searcher = (): BackgroundWorker =>
  new Worker(new URL('../features/counterexample/worker/searcher.ts', import.meta.url), { type: 'module' })

export const board = (): BackgroundWorker =>
  new Worker(new URL('../features/log-board/worker/board-worker.ts', import.meta.url), { type: 'module' })

export function trace(): TraceWorker {
  const worker = new Worker(new URL('../features/trace/worker/trace-worker.ts', import.meta.url), {
    type: 'module',
  })
  const { port1, port2 } = new MessageChannel()
  const terminate = () => worker.terminate()
  return {
    postMessage: (job) => worker.postMessage(job, [port2]),
    addEventListener: (kind, listener) => worker.addEventListener(kind, listener),
    terminate,
    engine: portTo(() => Object.assign(port1, { terminate, onerror: null })),
  }
}

export function painter(): PainterPort {
  const worker = new Worker(new URL('./painter-worker.ts', import.meta.url), {
    type: 'module',
  })
  worker.postMessage({
    kind: 'font',
    family: 'Inter',
    source: inter,
    weight: '400 700',
  } satisfies PainterMessage)
  return worker
}
