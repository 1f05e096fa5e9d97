// Starts the Web Workers that simulate an experiment's runs (its trials), and keeps them for a while between
// experiments. A new worker must load its script and warm up the JIT compiler, which takes longer than a small
// experiment, and dragging a slider restarts the experiment many times per second.

import { openWorkerPort, type WorkerPort } from '#engine/client/workers/worker-port.ts'
import type { TrialRequest, TrialResponse } from '../worker/session.ts'

/** The page's connection to a trial worker. */
type TrialPort = WorkerPort<TrialRequest, TrialResponse>

/** How long a worker may spend on batches that are no longer wanted before it is terminated. */
const MAX_DRAIN_MS = 200
/** How long an unused worker is kept. */
const MAX_IDLE_MS = 30_000

/** The workers that are running but not borrowed. */
const spares = new Set<ReusableWorker>()
/** Whether `reserveTrialWorker` is in effect. */
let isReserved = false

/**
 * Returns a connection to a spare worker, or to a new one. Its `terminate` makes the worker a spare again. Unless
 * `reserveTrialWorker` is in effect, a worker that is still busy with the old requests after `MAX_DRAIN_MS` is really
 * terminated, and is replaced if it has been borrowed since.
 */
export function borrowTrialWorker(): TrialPort {
  const [worker = new ReusableWorker()] = spares
  return worker.lend()
}

/**
 * Makes sure that a worker is running, and keeps every healthy worker alive until the returned function is called. A
 * worker that was started later would have to download its script, and the network might be gone by then.
 */
export function reserveTrialWorker(): () => void {
  isReserved = true
  // Borrowing a worker and returning it at once leaves it as a spare.
  borrowTrialWorker().terminate()
  return () => {
    isReserved = false
    for (const worker of spares) worker.discard()
  }
}

/**
 * A worker that is lent to one borrower after another. It answers each request once, in order, so the responses to an
 * earlier borrower's requests come first, and can be dropped by counting them.
 */
class ReusableWorker {
  private port = this.start()
  private borrower: TrialPort | null = null
  /** The current borrower's unanswered requests. */
  private pendingRequests: TrialRequest[] = []
  /** The number of responses that the worker still owes to earlier borrowers. */
  private unwantedResponseCount = 0
  private hasFailed = false
  private drainTimer: ReturnType<typeof setTimeout> | undefined
  private idleTimer: ReturnType<typeof setTimeout> | undefined

  /** Returns a connection for a new borrower. Its `terminate` returns the worker instead of stopping it. */
  lend(): TrialPort {
    spares.delete(this)
    clearTimeout(this.idleTimer)
    const borrower: TrialPort = {
      onmessage: null,
      onerror: null,
      postMessage: (request) => {
        this.pendingRequests.push(request)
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
      if (this.unwantedResponseCount > 0) {
        this.unwantedResponseCount--
        if (this.unwantedResponseCount === 0) clearTimeout(this.drainTimer)
        return
      }
      this.pendingRequests.shift()
      this.borrower?.onmessage?.(event)
    }
    port.onerror = (event) => {
      // A failure that the current borrower did not cause is not reported to it.
      if (this.unwantedResponseCount > 0 || this.borrower === null) return this.discard()
      this.hasFailed = true
      this.borrower?.onerror?.(event)
    }
    return port
  }

  /** Takes the worker back from its borrower, and makes it a spare unless it has failed. */
  private release(): void {
    this.borrower = null
    if (this.hasFailed) return this.discard()
    if (this.unwantedResponseCount === 0 && this.pendingRequests.length > 0)
      this.drainTimer = setTimeout(() => this.discardUnlessReserved(), MAX_DRAIN_MS)
    this.unwantedResponseCount += this.pendingRequests.length
    this.pendingRequests = []
    this.idleTimer = setTimeout(() => this.discardUnlessReserved(), MAX_IDLE_MS)
    spares.add(this)
  }

  private discardUnlessReserved(): void {
    if (!isReserved) this.discard()
  }

  /** Terminates the worker. If it is borrowed, a new worker takes over the borrower's requests. */
  discard(): void {
    clearTimeout(this.drainTimer)
    clearTimeout(this.idleTimer)
    spares.delete(this)
    this.port.terminate()
    this.unwantedResponseCount = 0
    if (this.borrower === null) return
    this.port = this.start()
    for (const request of this.pendingRequests) this.port.postMessage(request)
  }
}
