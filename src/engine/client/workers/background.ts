import type { Port } from '../run/engine.ts'

/** What is needed of a worker beside the engine. */
export interface BackgroundWorker {
  postMessage(message: unknown): void
  addEventListener(kind: 'message' | 'error', listener: (event: Event) => void): void
  terminate(): void
}

/** One that reads a trace, judges it, and answers questions about the run in it. */
export interface TraceWorker extends BackgroundWorker {
  readonly engine: Port
}

/** How workers are made; the composition root says so. */
export const background: {
  /** One that simulates a run. */
  engine: (() => Port) | null
  futures: (() => BackgroundWorker) | null
  searcher: (() => BackgroundWorker) | null
  /** One that answers questions about logs. */
  board: (() => BackgroundWorker) | null
  /** One that judges a trace of another Raft program. */
  trace: (() => TraceWorker) | null
} = { engine: null, futures: null, searcher: null, board: null, trace: null }
