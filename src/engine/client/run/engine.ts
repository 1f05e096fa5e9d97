import type { WorkerRequest, WorkerResponseMap } from '../../protocol/protocol.ts'
import type { FrameSourcePort } from '../workers/simulation-worker.ts'

type PendingRequest = { resolve: (answer: never) => void; reject: (error: Error) => void }

/** A worker that owes an answer for so long while the viewer looks on is taken for dead. */
const RESPONSE_TIMEOUT_MS = 10_000

/** Asks the worker and waits for the answers. Questions are answered in the order in which they were put. */
export class SimulationClient {
  private readonly port: FrameSourcePort
  private readonly onFailure: (message: string | null) => void
  private readonly pending = new Map<number, PendingRequest>()
  private lastId = 0
  /** Why nothing more is to be expected of this worker; `null` while it works. */
  private failure: string | null = null
  /** For how long it has owed an answer, in ms of time that the viewer has seen. */
  private silentMs = 0

  /** `onFailure` is told why the worker failed, and `null` if it was only slow and goes on after all. */
  constructor(port: FrameSourcePort, onFailure: (message: string | null) => void) {
    this.port = port
    this.onFailure = onFailure
    port.onmessage = ({ data }) => {
      this.resetWatchdog()
      const settle = this.pending.get(data.id)
      this.pending.delete(data.id)
      if (data.kind === 'answer') return settle?.resolve(data.answer as never)
      if (data.kind === 'unsupported') return settle?.reject(new Error('unsupported request'))
      settle?.reject(new Error(data.message))
      this.fail(data.message)
    }
    port.onerror = ({ message }) => this.fail(message || 'the simulation could not be started')
  }

  request<Kind extends WorkerRequest['kind']>(
    question: WorkerRequest & { kind: Kind },
  ): Promise<WorkerResponseMap[Kind]> {
    if (this.failure !== null) return Promise.reject(new Error(this.failure))
    const id = ++this.lastId
    return new Promise((resolve, reject) => {
      this.pending.set(id, { resolve: resolve as PendingRequest['resolve'], reject })
      this.port.postMessage({ id, question })
    })
  }

  /** Told how time goes by, a little at a time. Every answer takes the worker far less than it is given. */
  advanceWatchdog(ms: number): void {
    if (this.pending.size === 0) this.silentMs = 0
    if (this.pending.size === 0 || this.failure !== null) return
    const before = this.silentMs
    this.silentMs += ms
    if (before < RESPONSE_TIMEOUT_MS && this.silentMs >= RESPONSE_TIMEOUT_MS)
      this.onFailure(`no answer for ${RESPONSE_TIMEOUT_MS / 1000} seconds`)
  }

  private resetWatchdog(): void {
    if (this.silentMs >= RESPONSE_TIMEOUT_MS && this.failure === null) this.onFailure(null)
    this.silentMs = 0
  }

  /** Nothing more is expected of this worker: all that wait for it are told, and the viewer. */
  fail(message: string): void {
    if (this.failure !== null) return
    this.failure = message
    this.rejectPending(message)
    this.onFailure(message)
  }

  private rejectPending(why: string): void {
    for (const { reject } of this.pending.values()) reject(new Error(why))
    this.pending.clear()
  }

  stop(): void {
    this.failure ??= 'stopped'
    this.port.terminate()
    this.rejectPending(this.failure)
  }
}
