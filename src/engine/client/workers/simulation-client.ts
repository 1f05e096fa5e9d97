import { t } from '#core/i18n/translate.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { type EncodedWorkerResponse, WorkerResponseDecoder } from '../../protocol/encoding.ts'
import type {
  WorkerRequest,
  WorkerRequestEnvelope,
  WorkerResponseEnvelope,
  WorkerResponseMap,
} from '../../protocol/protocol.ts'
import { openWorkerPort, type WorkerPort } from './worker-port.ts'

type PendingRequest = { resolve: (response: never) => void; reject: (error: Error) => void }

/** How long the worker may take to respond. Only time during which the page is visible counts. */
const RESPONSE_TIMEOUT_MS = 10_000

/**
 * A promise-based request/response client for a simulation or trace worker, with a watchdog that detects a hung worker.
 */
export class SimulationWorkerClient {
  private readonly port: FrameSourcePort
  private readonly onFailure: (message: string | null) => void
  private readonly pending = new Map<number, PendingRequest>()
  private lastId = 0
  /** Why the worker is permanently unusable; `null` while it is healthy. */
  private failure: string | null = null
  /** How long the worker has been silent with a request pending. */
  private silentMs = 0
  private timeoutMs: number
  /** The functions that start the tasks of `withFrameLock`, oldest first. The oldest is running. */
  private readonly frameTasks: (() => void)[] = []
  /** The script that the worker has. */
  private script: Scenario['script'] = []

  /** @param onFailure Called with the reason when the worker fails or times out, and with `null` if it recovers. */
  constructor(port: FrameSourcePort, onFailure: (message: string | null) => void) {
    this.port = port
    this.timeoutMs = port.firstResponseTimeoutMs ?? RESPONSE_TIMEOUT_MS
    this.onFailure = onFailure
    port.onmessage = ({ data }) => {
      this.resetWatchdog()
      const request = this.pending.get(data.id)
      this.pending.delete(data.id)
      if (data.kind === 'response') return request?.resolve(data.response as never)
      if (data.kind === 'unsupported') return request?.reject(new Error('unsupported request'))
      request?.reject(new Error(data.message))
      this.fail(data.message)
    }
    port.onerror = ({ message }) => this.fail(message || t('the simulation could not be started'))
  }

  /** Sends a request. The promise rejects if the worker does not support it, fails or is stopped. */
  request<Kind extends WorkerRequest['kind']>(
    request: WorkerRequest & { kind: Kind },
  ): Promise<WorkerResponseMap[Kind]> {
    if (this.failure !== null) return Promise.reject(new Error(this.failure))
    const id = ++this.lastId
    return new Promise((resolve, reject) => {
      this.pending.set(id, { resolve: resolve as PendingRequest['resolve'], reject })
      this.port.postMessage({ id, request })
    })
  }

  /** Sends a scenario, without the part of its script that the worker has. Failures go to `onFailure`. */
  load(scenario: Scenario, epoch: number): void {
    const { script } = scenario
    let keptItemCount = 0
    while (keptItemCount < script.length && script[keptItemCount] === this.script[keptItemCount])
      keptItemCount++
    this.script = script
    const sent = { ...scenario, script: script.slice(keptItemCount) }
    this.request({ kind: 'load', scenario: sent, epoch, keptItemCount }).catch(() => undefined)
  }

  /**
   * Runs `task` once the earlier ones have finished, or immediately if there are none. Every frame request
   * must be sent from such a task, which must also apply the response's records. The worker has one position
   * and one stream of records, so requests that overlapped would make each other start over.
   */
  async withFrameLock<T>(task: () => Promise<T>): Promise<T> {
    const turn = new Promise<void>((resolve) => this.frameTasks.push(resolve))
    if (this.frameTasks.length > 1) await turn
    try {
      return await task()
    } finally {
      this.frameTasks.shift()
      this.frameTasks[0]?.()
    }
  }

  /** Adds to the time spent waiting for a response, and reports a failure once the wait is too long. */
  advanceWatchdog(ms: number): void {
    if (this.pending.size === 0) {
      this.silentMs = 0
      return
    }
    if (this.failure !== null) return
    const hadTimedOut = this.silentMs >= this.timeoutMs
    this.silentMs += ms
    if (!hadTimedOut && this.silentMs >= this.timeoutMs)
      this.onFailure(
        t(/* id: workerUnresponsive */ 'no response for {seconds} seconds', {
          seconds: this.timeoutMs / 1000,
        }),
      )
  }

  /** Notes that the worker has responded. If it had timed out, reports that it has recovered. */
  private resetWatchdog(): void {
    if (this.silentMs >= this.timeoutMs && this.failure === null) this.onFailure(null)
    this.silentMs = 0
    this.timeoutMs = RESPONSE_TIMEOUT_MS
  }

  /** Marks the worker as permanently failed, rejects pending requests and calls `onFailure`. */
  fail(message: string): void {
    if (this.failure !== null) return
    this.failure = message
    this.rejectPending(message)
    this.onFailure(message)
  }

  private rejectPending(reason: string): void {
    for (const { reject } of this.pending.values()) reject(new Error(reason))
    this.pending.clear()
  }

  /** Terminates the worker and rejects pending requests, without calling `onFailure`. */
  stop(): void {
    this.failure ??= 'stopped'
    this.port.terminate()
    this.rejectPending(this.failure)
  }

  /** Whether the worker has failed or was stopped, so that every request is rejected. */
  isStopped(): boolean {
    return this.failure !== null
  }
}

/** A connection to a worker that serves a simulation or a recorded trace. Its responses are decoded. */
export interface FrameSourcePort extends WorkerPort<WorkerRequestEnvelope, WorkerResponseEnvelope> {
  /** Gives more time to a worker that has much to download and compile before it can respond. */
  firstResponseTimeoutMs?: number
}

let spareWorker: FrameSourcePort | null = null

/** Starts a worker that simulates one scenario at a time, or hands over the spare one. */
export function startSimulationWorker(): FrameSourcePort {
  const spare = spareWorker
  spareWorker = null
  return (
    spare ??
    connectFrameSource(
      () => new Worker(new URL('../../worker/worker.ts', import.meta.url), { type: 'module' }),
    )
  )
}

/** Starts the worker that the next `startSimulationWorker` returns, so that it loads while other code does. */
export function startSpareSimulationWorker(): void {
  spareWorker = startSimulationWorker()
}

/** Connects to a simulation or trace worker and decodes its responses. Decoding errors go to `onerror`. */
export function connectFrameSource(create: () => Worker | MessagePort): FrameSourcePort {
  const encoded = openWorkerPort<WorkerRequestEnvelope, EncodedWorkerResponse>(create)
  const decoder = new WorkerResponseDecoder()
  const port: FrameSourcePort = { ...encoded, onmessage: null, onerror: null }
  encoded.onerror = (event) => port.onerror?.(event)
  encoded.onmessage = ({ data }) => {
    let reply: WorkerResponseEnvelope
    try {
      reply = decoder.decode(data)
    } catch (error) {
      return port.onerror?.({ message: `an answer of the simulation cannot be read (${error})` })
    }
    port.onmessage?.({ data: reply })
  }
  return port
}
