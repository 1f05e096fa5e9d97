import { freeze } from 'immer'
import type { Scenario } from '#core/scenario/scenario.ts'
import { type EncodedWorkerResponse, WorkerResponseDecoder } from '../../protocol/encoding.ts'
import type { Frame, WorkerRequestEnvelope, WorkerResponseEnvelope } from '../../protocol/protocol.ts'
import { createWorkerRequestHandler } from '../dispatcher.ts'
import { SimulationWorkerSession } from '../session.ts'

/**
 * Clones a worker response as `postMessage` would, and freezes the objects that are sent only once.
 * The UI would never see a later change to them, so a test that makes one should throw.
 */
export function cloneWorkerResponseForTest(reply: EncodedWorkerResponse): EncodedWorkerResponse {
  const copy = structuredClone(reply)
  for (const side of [reply, copy])
    if (side.kind === 'response' && 'internUpdate' in side.response)
      freeze(side.response.internUpdate.added, true)
  return copy
}

/**
 * An in-process simulation worker for tests. Requests queue up until the test calls `respond` or
 * `respondToAll`.
 */
export class InProcessSimulationWorker {
  onmessage: ((event: { data: WorkerResponseEnvelope }) => void) | null = null
  onerror: ((event: { message: string }) => void) | null = null
  readonly requests: WorkerRequestEnvelope[] = []
  lastResponse: unknown = null
  /** How far the fake clock advances each time the worker checks the time. */
  clockStepMs = 0.05
  private time = 0
  private readonly session = new SimulationWorkerSession(() => {
    this.time += this.clockStepMs
    return this.time
  })
  private readonly decoder = new WorkerResponseDecoder()
  private readonly replies: EncodedWorkerResponse[] = []
  private readonly dispatch = createWorkerRequestHandler(this.session, (reply) => this.replies.push(reply))

  postMessage(request: WorkerRequestEnvelope): void {
    this.requests.push(request)
  }

  terminate(): void {
    this.requests.length = 0
  }

  /** Responds to the oldest request, and waits for the client to process the response. */
  async respond(): Promise<void> {
    void this.dispatch({ data: this.requests.shift() as WorkerRequestEnvelope })
    const reply = this.decoder.decode(
      cloneWorkerResponseForTest(this.replies.shift() as EncodedWorkerResponse),
    )
    if (reply.kind === 'failure') throw new Error(reply.message)
    if (reply.kind === 'response') this.lastResponse = reply.response
    this.onmessage?.({ data: reply })
    await new Promise((resolve) => setTimeout(resolve, 0))
  }

  /** Responds until the queue is empty, including follow-up requests. */
  async respondToAll(): Promise<void> {
    while (this.requests.length > 0) await this.respond()
  }
}

/** The frame of `scenario` before its first event. */
export function buildInitialFrame(scenario: Scenario): Frame {
  const session = new SimulationWorkerSession()
  session.load({ scenario, epoch: 1 })
  const position = { kind: 'events', eventCount: 0 } as const
  return session.frame({ position, window: { first: 'head', columns: 12 }, lastDelta: 0 })
}
