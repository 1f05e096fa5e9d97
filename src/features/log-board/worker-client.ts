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

/** Sends boards to the log analysis worker one at a time, queuing only the latest while it is busy. */
export class LogAnalysisWorkerClient {
  private readonly options: Options
  private worker: BoardPort
  private inProgress: { readonly board: LogBoardState; readonly at: number } | null = null
  private queued: LogBoardState | null = null
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(options: Options) {
    this.options = options
    this.worker = this.startWorker()
  }

  request(board: LogBoardState): void {
    if (this.inProgress === null) return this.send(board)
    this.queued = board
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

  private send(board: LogBoardState): void {
    this.inProgress = { board, at: Date.now() }
    this.worker.postMessage(board)
  }

  private handleResponse(response: LogAnalysisResponse): void {
    clearTimeout(this.timer)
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
