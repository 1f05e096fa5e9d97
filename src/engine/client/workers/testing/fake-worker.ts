import { vi } from 'vitest'

/** Stands in for the browser's `Worker`. It records requests, and the test supplies the responses. */
export class FakeWorker<Request = unknown, Response = unknown> {
  onmessage: ((event: { data: Response }) => void) | null = null
  onerror: ((event: { message?: string; filename?: string }) => void) | null = null
  readonly requests: Request[] = []
  readonly transferred: Transferable[] = []
  /** The first message, which every worker receives before any request. */
  catalog: unknown = null
  isTerminated = false

  postMessage(request: Request, transfer: Transferable[] = []): void {
    if (this.catalog === null) this.catalog = request
    else this.requests.push(structuredClone(request))
    this.transferred.push(...transfer)
  }

  terminate(): void {
    this.isTerminated = true
  }

  respond(response: Response): void {
    this.onmessage?.({ data: structuredClone(response) })
  }

  /** Reports an uncaught exception in the worker. */
  crash(message: string): void {
    this.onerror?.({ message, filename: 'worker.js' })
  }

  /** Fires the error event that a browser sends when the worker's script cannot be downloaded. */
  failToLoad(): void {
    this.onerror?.({})
  }
}

/**
 * Replaces the global `Worker` and returns a live list of the workers started from now on.
 * If `startupError` is given, the constructor throws it instead.
 */
export function stubWorkers<Request, Response>(startupError?: Error): FakeWorker<Request, Response>[] {
  const workers: FakeWorker<Request, Response>[] = []
  class ListedWorker extends FakeWorker<Request, Response> {
    constructor() {
      super()
      if (startupError) throw startupError
      workers.push(this)
    }
  }
  vi.stubGlobal('Worker', ListedWorker)
  return workers
}
