// Starts trial workers, and keeps them for a while between experiments. A new worker must load its script and warm up
// the compiler, which takes longer than a small experiment, and a slider restarts one many times per second.

import { openWorkerPort, type WorkerPort } from '#engine/client/workers/worker-port.ts'
import type { TrialRequest, TrialResponse } from '../worker/session.ts'

/** The page's connection to a trial worker. */
type TrialPort = WorkerPort<TrialRequest, TrialResponse>

/** How long a worker may spend on batches that are no longer wanted before it is terminated. */
const MAX_DRAIN_MS = 200
/** How long an unused worker is kept. */
const MAX_IDLE_MS = 30_000

const spares = new Set<ReusableWorker>()
let isReserved = false

/**
 * Returns a connection to a spare worker, or to a new one. Its `terminate` makes the worker a spare again. A
 * worker that is still busy 200 ms later is really terminated, and is replaced if it has been borrowed since.
 */
export function borrowTrialWorker(): TrialPort {
  const [worker = new ReusableWorker()] = spares
  return worker.lend()
}

/**
 * Starts a worker, and terminates no healthy one until the returned function is called. A new worker needs its script,
 * which may be out of reach by then.
 */
export function reserveTrialWorker(): () => void {
  isReserved = true
  borrowTrialWorker().terminate()
  return () => {
    isReserved = false
    for (const worker of spares) worker.discard()
  }
}

class ReusableWorker {
  private port = this.start()
  private borrower: TrialPort | null = null
  /** The current borrower's unanswered requests. */
  private pending: TrialRequest[] = []
  /** The number of responses that the worker still owes to earlier borrowers. */
  private unwanted = 0
  private hasFailed = false
  private drainTimer: ReturnType<typeof setTimeout> | undefined
  private idleTimer: ReturnType<typeof setTimeout> | undefined

  lend(): TrialPort {
    spares.delete(this)
    clearTimeout(this.idleTimer)
    const borrower: TrialPort = {
      onmessage: null,
      onerror: null,
      postMessage: (request) => {
        this.pending.push(request)
        this.port.postMessage(request)
      },
      terminate: () => {
        if (this.borrower === borrower) this.release()
      },
    }
    this.borrower = borrower
    return borrower
  }

  private start(): TrialPort {
    const port: TrialPort = openWorkerPort(
      () => new Worker(new URL('../worker/trial-worker.ts', import.meta.url), { type: 'module' }),
    )
    port.onmessage = (event) => {
      if (this.unwanted === 0) {
        this.pending.shift()
        this.borrower?.onmessage?.(event)
      } else if (--this.unwanted === 0) clearTimeout(this.drainTimer)
    }
    port.onerror = (event) => {
      if (this.unwanted > 0 || this.borrower === null) return this.discard()
      this.hasFailed = true
      this.borrower?.onerror?.(event)
    }
    return port
  }

  private release(): void {
    this.borrower = null
    if (this.hasFailed) return this.discard()
    if (this.unwanted === 0 && this.pending.length > 0)
      this.drainTimer = setTimeout(() => isReserved || this.discard(), MAX_DRAIN_MS)
    this.unwanted += this.pending.length
    this.pending = []
    this.idleTimer = setTimeout(() => isReserved || this.discard(), MAX_IDLE_MS)
    spares.add(this)
  }

  /** Terminates the worker. If it is borrowed, a new worker takes over the borrower's requests. */
  discard(): void {
    clearTimeout(this.drainTimer)
    clearTimeout(this.idleTimer)
    spares.delete(this)
    this.port.terminate()
    this.unwanted = 0
    if (this.borrower === null) return
    this.port = this.start()
    for (const request of this.pending) this.port.postMessage(request)
  }
}
