import { t } from '#core/i18n/translate.ts'
import type { WorkerPort } from './worker-port.ts'

interface WorkerPoolOptions<Job, Report> {
  readonly startWorker: () => WorkerPort<Job, Report>
  readonly size: number
  /** Returns the first job for worker number `index` (0-based) in a pool of `size` workers. */
  readonly job: (index: number, size: number) => Job
  readonly onReport: (report: Report, index: number) => void
  /**
   * Called once per failed worker with a sentence for the user and the number of workers left, possibly
   * before `startWorkerPool` returns.
   */
  readonly onFail: (message: string, index: number, remaining: number) => void
}

/**
 * A handle to a group of Web Workers that run parts of one task in parallel. The page sends each worker jobs, and gets
 * reports back.
 */
export interface WorkerPool<Job> {
  /** Sends a job to one worker. Does nothing if that worker has failed. */
  post(index: number, job: Job): void
  /** Terminates all workers. No callback runs afterwards. */
  stop(): void
}

const MAX_POOL_SIZE = 8

/** The number of workers to start, leaving one core for the page and its simulation. */
export const workerPoolSize = (cores = navigator.hardwareConcurrency): number =>
  Math.min(MAX_POOL_SIZE, Math.max(1, (cores || 1) - 1))

/** Starts `size` workers and sends each its first job. A failed worker is not replaced, and the others continue. */
export function startWorkerPool<Job, Report>(options: WorkerPoolOptions<Job, Report>): WorkerPool<Job> {
  const { startWorker, size, job, onReport, onFail } = options
  const ports = new Map(Array.from({ length: size }, (_, index) => [index, startWorker()]))
  for (const [index, port] of ports) {
    let hasReported = false
    port.onmessage = ({ data }) => {
      hasReported = true
      onReport(data, index)
    }
    port.onerror = ({ message }) => {
      port.terminate()
      ports.delete(index)
      onFail(describeFailure(message, hasReported), index, ports.size)
    }
    port.postMessage(job(index, size))
  }
  return {
    post: (index, next) => ports.get(index)?.postMessage(next),
    stop() {
      for (const port of ports.values()) port.terminate()
      ports.clear()
    },
  }
}

/** Words a failure for the user. A worker that has not reported yet is taken not to have started. */
function describeFailure(reason: string, hasReported: boolean): string {
  if (hasReported)
    return reason
      ? t('A background worker stopped unexpectedly: {reason}.', { reason })
      : t('A background worker stopped unexpectedly.')
  return reason
    ? t(/* id: workerNotStarted */ 'A background worker could not be started: {reason}.', { reason })
    : t(
        /* id: workerNotLoaded */ 'A background worker could not be started because part of this page did not load.',
      )
}
