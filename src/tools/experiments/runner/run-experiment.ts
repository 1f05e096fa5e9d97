import { startWorkerPool, type WorkerPool, workerPoolSize } from '#engine/client/workers/worker-pool.ts'
import { InvalidExperimentError } from '../model/definition.ts'
import type { Experiment } from '../model/experiment.ts'
import type { Measurement } from '../model/metrics.ts'
import type { TrialRequest, TrialResponse } from '../worker/session.ts'
import { borrowTrialWorker } from './trial-workers.ts'

/** The measurements of an experiment, indexed by series and then by run. */
type Results = readonly (readonly Measurement[])[]

/** How long a batch should take. Shorter batches waste time on messages, and longer ones delay a restart. */
const TARGET_BATCH_MS = 30
/** A second batch keeps a worker busy while the page is rendering. */
const BATCHES_PER_WORKER = 2
const PROGRESS_INTERVAL_MS = 100

/**
 * Runs an experiment on the worker pool, and resolves to its measurements. Workers take the trials in batches, and the
 * measurements are put back in order, so they do not depend on the number of workers.
 *
 * `onProgress` is called at most ten times per second, and not for the final results. It gets new arrays that hold
 * the first runs of every series, equally many of each and at least one, so partial results are an unbiased sample.
 *
 * `earlier` holds the first runs of every series, if they are already known. Only the remaining runs are simulated,
 * and at least one must remain.
 *
 * Rejects with `signal.reason` when aborted, or with an error whose message is for the user if no worker can
 * complete the experiment or it needs too many events. Aborting and starting again is cheap, because the
 * workers are reused.
 */
export function runExperiment(
  experiment: Experiment,
  {
    signal,
    onProgress,
    earlier = [],
  }: { signal: AbortSignal; onProgress: (results: Results) => void; earlier?: Results },
): Promise<Results> {
  return new Promise((resolve, reject) => {
    signal.throwIfAborted()
    const trials = new ExperimentTrials(experiment, earlier)
    /** The unanswered batches, oldest first, of each worker that has loaded the experiment. */
    const batchesByWorker = new Map<number, TrialRequest[]>()
    let pool: WorkerPool<TrialRequest> | undefined
    let reportedRuns = 0
    const progressTimer = setInterval(() => {
      if (trials.completeRuns === reportedRuns) return
      reportedRuns = trials.completeRuns
      onProgress(trials.results())
    }, PROGRESS_INTERVAL_MS)

    const stop = () => {
      signal.removeEventListener('abort', abort)
      clearInterval(progressTimer)
      pool?.stop()
    }
    const fail = (reason: unknown) => {
      stop()
      reject(reason)
    }
    const abort = () => fail(signal.reason)
    // Fill the workers' queues in rounds, so that every worker has one batch before any has two.
    const assignBatches = () => {
      for (let queueLength = 0; queueLength < BATCHES_PER_WORKER; queueLength++)
        for (const [worker, batches] of batchesByWorker) {
          if (batches.length > queueLength) continue
          const batch = trials.nextBatch()
          if (batch === null) return
          batches.push(batch)
          pool?.post(worker, batch)
        }
    }

    signal.addEventListener('abort', abort)
    pool = startWorkerPool<TrialRequest, TrialResponse>({
      startWorker: borrowTrialWorker,
      size: workerPoolSize(),
      job: () => ({ kind: 'load', experiment }),
      onReport(response, worker) {
        if (response.kind === 'refused') return fail(new InvalidExperimentError(response.message))
        if (response.kind === 'measured')
          trials.add(response.first, response.measurements, response.elapsedMs)
        // A `measured` response answers the worker's oldest batch. A `loaded` response starts its queue, empty.
        batchesByWorker.set(worker, batchesByWorker.get(worker)?.slice(1) ?? [])
        if (!trials.isComplete) return assignBatches()
        stop()
        resolve(trials.results())
      },
      onFail(message, worker, workersLeft) {
        if (workersLeft === 0) return fail(new Error(message))
        trials.orphaned.push(...(batchesByWorker.get(worker) ?? []))
        batchesByWorker.delete(worker)
        assignBatches()
      },
    })
  })
}

/** Splits an experiment's trials into batches, and puts their measurements back in order. */
class ExperimentTrials {
  /** The batches of workers that have failed. They are handed out again first. */
  readonly orphaned: TrialRequest[] = []
  private readonly total: number
  private readonly bySeries: Measurement[][]
  /** Batches that finished before an earlier one, by their first trial. */
  private readonly outOfOrder = new Map<number, readonly Measurement[]>()
  /** The first trial that has not been handed to a worker. */
  private nextTrial: number
  /** The number of trials in `bySeries`. */
  private collectedCount: number
  /** The number of trials that the workers have measured, and the time that they took. These give their speed. */
  private measuredCount = 0
  private elapsedMs = 0

  constructor({ series, runs }: Experiment, earlier: Results) {
    const knownRuns = Math.min(...series.map((_, i) => earlier[i]?.length ?? 0))
    this.total = series.length * runs
    this.bySeries = series.map((_, i) => earlier[i]?.slice(0, knownRuns) ?? [])
    this.collectedCount = knownRuns * series.length
    this.nextTrial = this.collectedCount
  }

  get isComplete(): boolean {
    return this.collectedCount === this.total
  }

  /** The number of runs that every series has. The series are filled in turn, so the last has the fewest. */
  get completeRuns(): number {
    return this.bySeries.at(-1)?.length ?? 0
  }

  results(): Results {
    return this.bySeries.map((measurements) => measurements.slice(0, this.completeRuns))
  }

  /** Returns the next batch to hand to a worker, or `null` if every trial has been handed out. */
  nextBatch(): TrialRequest | null {
    const orphan = this.orphaned.shift()
    if (orphan !== undefined) return orphan
    const first = this.nextTrial
    if (first === this.total) return null
    const count = Math.min(this.total - first, this.chooseBatchSize())
    this.nextTrial += count
    return { kind: 'measure', first, count }
  }

  /** Returns a number of trials, at least one, that should take about `TARGET_BATCH_MS` or less. */
  private chooseBatchSize(): number {
    // The extra millisecond avoids dividing by zero.
    const trialsInTargetTime = (TARGET_BATCH_MS * this.measuredCount) / (this.elapsedMs + 1)
    // The first trials may be atypical, or too quick for a coarse clock. So batches grow gradually: none is larger than
    // the number of trials measured so far.
    const size = Math.floor(Math.min(this.measuredCount, trialsInTargetTime))
    return Math.max(1, size)
  }

  /** Records the measurements of the batch that starts with trial `first`, and took `elapsedMs`. */
  add(first: number, measurements: readonly Measurement[], elapsedMs: number): void {
    this.measuredCount += measurements.length
    this.elapsedMs += elapsedMs
    this.outOfOrder.set(first, measurements)
    this.collectBatchesInOrder()
  }

  /** Moves finished batches to `bySeries`, up to the first trial that is still missing. */
  private collectBatchesInOrder(): void {
    for (;;) {
      const batch = this.outOfOrder.get(this.collectedCount)
      if (batch === undefined) return
      this.outOfOrder.delete(this.collectedCount)
      for (const measurement of batch) {
        this.bySeries[this.collectedCount % this.bySeries.length]?.push(measurement)
        this.collectedCount++
      }
    }
  }
}
