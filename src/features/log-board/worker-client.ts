import { openWorkerPort, type WorkerPort } from '#engine/client/workers/worker-port.ts'
import type { LogAnalysisRequest, LogAnalysisResponse } from './worker/protocol.ts'

/** How long a worker request may run before it is aborted in favor of a newer, queued one. */
const SUPERSEDE_AFTER_MS = 1000

type BoardPort = WorkerPort<LogAnalysisRequest, LogAnalysisResponse>

interface Options {
  readonly onResponse: (response: LogAnalysisResponse, request: LogAnalysisRequest) => void
  readonly onFail: () => void
}

/** Sends requests to the log analysis worker one at a time, queuing only the latest while it is busy. */
export class LogAnalysisWorkerClient {
  private readonly options: Options
  private worker: BoardPort
  private inProgress: { readonly request: LogAnalysisRequest; readonly at: number } | null = null
  private queued: LogAnalysisRequest | null = null
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(options: Options) {
    this.options = options
    this.worker = this.startWorker()
  }

  request(request: LogAnalysisRequest): void {
    if (this.inProgress === null) return this.send(request)
    this.queued = request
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

  private send(request: LogAnalysisRequest): void {
    this.inProgress = { request, at: Date.now() }
    this.worker.postMessage(request)
  }

  private handleResponse(response: LogAnalysisResponse): void {
    clearTimeout(this.timer)
    const request = this.inProgress?.request
    this.inProgress = null
    this.sendQueued()
    if (request !== undefined) this.options.onResponse(response, request)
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
