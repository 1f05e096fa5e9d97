import { startWorkerPool, type WorkerPool, workerPoolSize } from '#engine/client/workers/worker-pool.ts'
import type { Experiment } from '../model/experiment.ts'
import type { TrialRequest, TrialResponse } from '../worker/session.ts'
import { borrowTrialWorker } from './trial-workers.ts'

/** An experiment that is split into batches of trials. Batches may finish in any order. */
interface TrialTask {
  readonly experiment: Experiment
  /** Returns the next batch, or `null` if all have been handed out. */
  nextBatch(): TrialRequest | null
  onResponse(response: TrialResponse): void
  /** Called after responses have arrived, at most ten times per second. */
  onProgress(): void
  /** Called when the last worker has failed, possibly from the constructor. Until then, the others take over. */
  onFailure(message: string): void
}

const PROGRESS_INTERVAL_MS = 100
/** A second batch keeps a worker busy while the page is rendering. */
const BATCHES_PER_WORKER = 2

/** Runs a task's batches on a pool of workers, from its construction until `stop`. */
export class TrialRunner {
  private readonly task: TrialTask
  private readonly pool: WorkerPool<TrialRequest>
  /** The unanswered batches, oldest first, of each worker that has loaded the task. */
  private readonly assigned = new Map<number, TrialRequest[]>()
  /** The batches of workers that have failed. */
  private readonly orphaned: TrialRequest[] = []
  private progressTimer: ReturnType<typeof setTimeout> | null = null

  constructor(task: TrialTask) {
    this.task = task
    this.pool = startWorkerPool<TrialRequest, TrialResponse>({
      startWorker: borrowTrialWorker,
      size: workerPoolSize(),
      job: () => ({ kind: 'load', experiment: task.experiment }),
      onReport: (response, worker) => this.handleResponse(response, worker),
      onFail: (message, worker, workersLeft) => this.handleFailure(message, worker, workersLeft),
    })
  }

  /** Hands out batches to the workers that have room. */
  private assignBatches(): void {
    for (let depth = 0; depth < BATCHES_PER_WORKER; depth++)
      for (const [worker, batches] of this.assigned) {
        if (batches.length > depth) continue
        const batch = this.orphaned.shift() ?? this.task.nextBatch()
        if (batch === null) return
        batches.push(batch)
        this.pool.post(worker, batch)
      }
  }

  /** Stops the workers. The task is not called afterwards. */
  stop(): void {
    this.cancelProgress()
    this.assigned.clear()
    this.pool.stop()
  }

  private cancelProgress(): void {
    if (this.progressTimer !== null) clearTimeout(this.progressTimer)
    this.progressTimer = null
  }

  private handleResponse(response: TrialResponse, worker: number): void {
    this.assigned.set(worker, this.assigned.get(worker)?.slice(1) ?? [])
    this.progressTimer ??= setTimeout(() => {
      this.progressTimer = null
      this.task.onProgress()
    }, PROGRESS_INTERVAL_MS)
    this.task.onResponse(response)
    this.assignBatches()
  }

  private handleFailure(message: string, worker: number, workersLeft: number): void {
    this.orphaned.push(...(this.assigned.get(worker) ?? []))
    this.assigned.delete(worker)
    if (workersLeft > 0) return this.assignBatches()
    this.cancelProgress()
    this.task.onFailure(message)
  }
}
