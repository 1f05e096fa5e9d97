import { openWorkerPort, type WorkerPort } from '../../engine/client/workers/worker-port.ts'
import type { BoardWorkerRequest, BoardWorkerResponse } from './worker/protocol.ts'

/** A request that has run this long is abandoned as soon as a newer one is queued. */
const SUPERSEDE_AFTER_MS = 1000

type BoardPort = WorkerPort<BoardWorkerRequest, BoardWorkerResponse>

interface Options {
  readonly onReport: (report: BoardWorkerResponse, job: BoardWorkerRequest) => void
  readonly onFail: () => void
}

/**
 * Sends requests to the log board's worker one at a time. While the worker is busy, only the latest is
 * queued.
 */
export class BoardWorkerClient {
  private readonly options: Options
  private worker: BoardPort
  private inProgress: { readonly job: BoardWorkerRequest; readonly at: number } | null = null
  private queued: BoardWorkerRequest | null = null
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(options: Options) {
    this.options = options
    this.worker = this.startWorker()
  }

  request(job: BoardWorkerRequest): void {
    if (this.inProgress === null) return this.send(job)
    this.queued = job
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.restartWorker(), this.inProgress.at + SUPERSEDE_AFTER_MS - Date.now())
  }

  close(): void {
    clearTimeout(this.timer)
    this.worker.terminate()
  }

  private startWorker(): BoardPort {
    const worker: BoardPort = openWorkerPort(
      () => new Worker(new URL('./worker/board-worker.ts', import.meta.url), { type: 'module' }),
    )
    worker.onmessage = ({ data }) => this.handleResponse(data)
    worker.onerror = () => this.options.onFail()
    return worker
  }

  private send(job: BoardWorkerRequest): void {
    this.inProgress = { job, at: Date.now() }
    this.worker.postMessage(job)
  }

  private handleResponse(report: BoardWorkerResponse): void {
    clearTimeout(this.timer)
    const job = this.inProgress?.job
    this.inProgress = null
    this.sendQueued()
    if (job !== undefined) this.options.onReport(report, job)
  }

  private restartWorker(): void {
    this.worker.terminate()
    this.worker = this.startWorker()
    this.sendQueued()
  }

  private sendQueued(): void {
    const next = this.queued
    this.queued = null
    if (next !== null) this.send(next)
  }
}
