// Starts the Web Workers that simulate an experiment's trials, and keeps them for a while between experiments. A new
// worker must load its script and warm up the JIT compiler, which takes longer than a small experiment, and dragging a
// slider restarts the experiment many times per second.

import { openWorkerPort, type WorkerPort } from '#engine/client/workers/worker-port.ts'
import type { TrialRequest, TrialResponse } from '../worker/session.ts'

/** The page's connection to a trial worker. */
type TrialPort = WorkerPort<TrialRequest, TrialResponse>

/** How long a worker may spend on requests that are no longer wanted before it is terminated. */
const MAX_DRAIN_MS = 200
/** How long an unused worker is kept. */
const MAX_IDLE_MS = 30_000

/** The workers that are running but not borrowed. */
const spares = new Set<ReusableWorker>()
/** Whether `reserveTrialWorker` is in effect. */
let isReserved = false

/**
 * Returns a connection to a spare worker, or to a new one. The connection's `terminate` does not stop the worker, but
 * gives it back as a spare. The worker then has `MAX_DRAIN_MS` to finish its unanswered requests before it is stopped.
 * That limit does not apply while `reserveTrialWorker` is in effect.
 */
export function borrowTrialWorker(): TrialPort {
  const [firstSpare] = spares
  const worker = firstSpare ?? new ReusableWorker()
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
    for (const worker of spares) worker.stopOrReplace()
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
      if (this.unwantedResponseCount > 0 || this.borrower === null) return this.stopOrReplace()
      this.hasFailed = true
      this.borrower?.onerror?.(event)
    }
    return port
  }

  /** Takes the worker back from its borrower, and makes it a spare unless it has failed. */
  private release(): void {
    this.borrower = null
    if (this.hasFailed) return this.stopOrReplace()
    // If responses are still owed to an earlier borrower, the timer has been started already.
    const isAlreadyDraining = this.unwantedResponseCount > 0
    if (!isAlreadyDraining && this.pendingRequests.length > 0)
      this.drainTimer = setTimeout(() => this.stopUnlessReserved(), MAX_DRAIN_MS)
    this.unwantedResponseCount += this.pendingRequests.length
    this.pendingRequests = []
    this.idleTimer = setTimeout(() => this.stopUnlessReserved(), MAX_IDLE_MS)
    spares.add(this)
  }

  private stopUnlessReserved(): void {
    if (!isReserved) this.stopOrReplace()
  }

  /** Terminates the worker. If it is borrowed, a new worker takes over the borrower's requests. */
  stopOrReplace(): void {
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
