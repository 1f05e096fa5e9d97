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
 * Runs an experiment on the worker pool, and resolves to its measurements. They do not depend on the number of workers.
 *
 * `onProgress` is called at most ten times per second, and not for the final results. It gets new arrays that hold
 * the first runs of every series, equally many of each and at least one, so partial results are an unbiased sample.
 *
 * `earlier` holds the first runs of every series, if they are already known. Only the rest are simulated, and there
 * must be at least one.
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
    const assigned = new Map<number, TrialRequest[]>()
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
    const assignBatches = () => {
      for (let depth = 0; depth < BATCHES_PER_WORKER; depth++)
        for (const [worker, batches] of assigned) {
          if (batches.length > depth) continue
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
        assigned.set(worker, assigned.get(worker)?.slice(1) ?? [])
        if (!trials.isComplete) return assignBatches()
        stop()
        resolve(trials.results())
      },
      onFail(message, worker, workersLeft) {
        if (workersLeft === 0) return fail(new Error(message))
        trials.orphaned.push(...(assigned.get(worker) ?? []))
        assigned.delete(worker)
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
  private readonly early = new Map<number, readonly Measurement[]>()
  private handedOut: number
  /** The number of trials in `bySeries`. */
  private collected: number
  private measured = 0
  private elapsedMs = 0

  constructor({ series, runs }: Experiment, earlier: Results) {
    const known = Math.min(...series.map((_, i) => earlier[i]?.length ?? 0))
    this.total = series.length * runs
    this.bySeries = series.map((_, i) => earlier[i]?.slice(0, known) ?? [])
    this.collected = known * series.length
    this.handedOut = this.collected
  }

  get isComplete(): boolean {
    return this.collected === this.total
  }

  /** The number of runs that every series has. */
  get completeRuns(): number {
    return this.bySeries.at(-1)?.length ?? 0
  }

  results(): Results {
    return this.bySeries.map((measurements) => measurements.slice(0, this.completeRuns))
  }

  nextBatch(): TrialRequest | null {
    const orphan = this.orphaned.shift()
    if (orphan !== undefined) return orphan
    const first = this.handedOut
    if (first === this.total) return null
    // The first trials may be untypical, or too quick for a coarse clock, so batches grow gradually.
    const affordable = Math.min(this.measured, (TARGET_BATCH_MS * this.measured) / (this.elapsedMs + 1))
    const count = Math.min(this.total - first, Math.max(1, Math.floor(affordable)))
    this.handedOut += count
    return { kind: 'measure', first, count }
  }

  add(first: number, measurements: readonly Measurement[], elapsedMs: number): void {
    this.measured += measurements.length
    this.elapsedMs += elapsedMs
    this.early.set(first, measurements)
    for (let batch = this.early.get(this.collected); batch; batch = this.early.get(this.collected)) {
      this.early.delete(this.collected)
      for (const measurement of batch)
        this.bySeries[this.collected++ % this.bySeries.length]?.push(measurement)
    }
  }
}
