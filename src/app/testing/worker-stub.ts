import { vi } from 'vitest'
import { createWorkerRequestHandler } from '#engine/worker/dispatcher.ts'
import { SimulationWorkerSession } from '#engine/worker/session.ts'

type MessageHandler = (event: MessageEvent) => unknown

const SIMULATION_WORKER_PATH = '/src/engine/worker/worker.ts'
const handlerByPath = new Map<string, Promise<MessageHandler>>()

/**
 * A `Worker` that runs the `main.ts` beside its script on the test's thread. Each simulation worker has its own
 * state. Other workers share their module and the global scope, so only one of them can work at a time.
 */
export class WorkerStub {
  /** The number of messages that workers have yet to handle. */
  static pendingMessages = 0
  onmessage: ((event: { data: unknown }) => void) | null = null
  private readonly handle: MessageHandler
  private hasCatalog = false
  private isTerminated = false

  constructor({ pathname }: URL) {
    const path = pathname.replace(/^.*(\/src\/.*\/).*$/, '$1main.ts')
    const reply = (data: unknown) => this.onmessage?.({ data: structuredClone(data) })
    this.handle = pathname.endsWith(SIMULATION_WORKER_PATH)
      ? createWorkerRequestHandler(new SimulationWorkerSession(), reply)
      : async (event) => {
          if (!handlerByPath.has(path)) handlerByPath.set(path, importHandler(path))
          const handler = await handlerByPath.get(path)
          vi.stubGlobal('postMessage', reply)
          await handler?.(event)
        }
  }

  postMessage(data: unknown, transfer: Transferable[] = []): void {
    // The first message is the page's catalog, which is already active on this thread.
    if (!this.hasCatalog) {
      this.hasCatalog = true
      return
    }
    const ports: readonly MessagePort[] = transfer.filter((item) => item instanceof MessagePort)
    WorkerStub.pendingMessages++
    setTimeout(async () => {
      try {
        if (!this.isTerminated) await this.handle({ data, ports } as MessageEvent)
      } finally {
        WorkerStub.pendingMessages--
      }
    })
  }

  terminate(): void {
    this.isTerminated = true
  }
}

async function importHandler(path: string): Promise<MessageHandler> {
  await import(/* @vite-ignore */ path)
  return self.onmessage as MessageHandler
}
