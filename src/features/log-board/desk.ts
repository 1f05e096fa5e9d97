import { openWorkerPort, type WorkerPort } from '../../engine/client/workers/worker-port.ts'
import type { BoardJob, BoardReport } from './worker/board-messages.ts'

/** A question that takes longer than this is given up as soon as there is another. */
const PATIENCE_MS = 1000

type BoardPort = WorkerPort<BoardJob, BoardReport>

interface Options {
  readonly onReport: (report: BoardReport, job: BoardJob) => void
  readonly onFail: () => void
}

/** Where questions about logs are answered. Of those that wait, only the last counts: it is about what is typed by now. */
export class Desk {
  private readonly options: Options
  private worker: BoardPort
  private asked: { readonly job: BoardJob; readonly at: number } | null = null
  private waiting: BoardJob | null = null
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(options: Options) {
    this.options = options
    this.worker = this.hire()
  }

  ask(job: BoardJob): void {
    if (this.asked === null) return this.hand(job)
    this.waiting = job
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.replace(), this.asked.at + PATIENCE_MS - Date.now())
  }

  close(): void {
    clearTimeout(this.timer)
    this.worker.terminate()
  }

  private hire(): BoardPort {
    const worker: BoardPort = openWorkerPort(
      () => new Worker(new URL('./worker/board-worker.ts', import.meta.url), { type: 'module' }),
    )
    worker.onmessage = ({ data }) => this.hear(data)
    worker.onerror = () => this.options.onFail()
    return worker
  }

  private hand(job: BoardJob): void {
    this.asked = { job, at: Date.now() }
    this.worker.postMessage(job)
  }

  private hear(report: BoardReport): void {
    clearTimeout(this.timer)
    const job = this.asked?.job
    this.asked = null
    this.handNext()
    if (job !== undefined) this.options.onReport(report, job)
  }

  private replace(): void {
    this.worker.terminate()
    this.worker = this.hire()
    this.handNext()
  }

  private handNext(): void {
    const next = this.waiting
    this.waiting = null
    if (next !== null) this.hand(next)
  }
}
