import type { LogBoardState } from '#analysis/logs/board.ts'
import { openWorkerPort, type WorkerPort } from '#engine/client/workers/worker-port.ts'
import type { AnalyzedLogs, LogAnalysisResponse } from './worker/protocol.ts'

/** How long a worker request may run before it is aborted in favor of a newer, queued one. */
const SUPERSEDE_AFTER_MS = 1000

type BoardPort = WorkerPort<LogBoardState, LogAnalysisResponse>

interface Options {
  readonly onResponse: (analysis: AnalyzedLogs) => void
  readonly onFail: () => void
}

/**
 * Sends boards to the log analysis worker one at a time, queuing only the latest while it is busy. The worker's search
 * can be slow and cannot be interrupted, so an outdated request that takes too long is aborted by replacing the worker.
 */
export class LogAnalysisWorkerClient {
  private readonly options: Options
  private worker: BoardPort
  private inProgress: { readonly board: LogBoardState; readonly sentAtMs: number } | null = null
  private queued: LogBoardState | null = null
  private restartTimer: ReturnType<typeof setTimeout> | undefined

  constructor(options: Options) {
    this.options = options
    this.worker = this.startWorker()
  }

  /** Asks for an analysis of `board`. It replaces any request that is still queued, which then gets no response. */
  request(board: LogBoardState): void {
    if (this.inProgress === null) return this.send(board)
    this.queued = board
    clearTimeout(this.restartTimer)
    const remainingMs = this.inProgress.sentAtMs + SUPERSEDE_AFTER_MS - Date.now()
    this.restartTimer = setTimeout(() => this.restartWorker(), remainingMs)
  }

  close(): void {
    clearTimeout(this.restartTimer)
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

  private send(board: LogBoardState): void {
    this.inProgress = { board, sentAtMs: Date.now() }
    this.worker.postMessage(board)
  }

  private handleResponse(response: LogAnalysisResponse): void {
    clearTimeout(this.restartTimer)
    const board = this.inProgress?.board
    this.inProgress = null
    this.sendQueued()
    if (board !== undefined) this.options.onResponse({ ...response, board })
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
