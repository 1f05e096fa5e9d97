import type { Reply } from '../../protocol/protocol.ts'
import { Receiver, type SentReply } from '../../protocol/wire.ts'
import type { Port } from '../run/engine.ts'

/** What is used of a `Worker`, or of a port to one. */
export interface Thread {
  postMessage(message: unknown): void
  terminate(): void
  onmessage: ((event: MessageEvent) => void) | null
  onmessageerror: ((event: MessageEvent) => void) | null
  onerror: ((event: ErrorEvent) => void) | null
}

/** The page's end of a worker. If the worker fails, even at its start, its user is told. */
export function portTo(startWorker: () => Thread): Port {
  let worker: Thread | null = null
  let fault: string | null = null
  const port: Port = {
    postMessage: (ask) => (fault === null ? worker?.postMessage(ask) : port.onerror?.({ message: fault })),
    onmessage: null,
    onerror: null,
    terminate: () => worker?.terminate(),
  }
  const fail = (message: string) => {
    fault = message
    port.onerror?.({ message })
  }
  try {
    worker = startWorker()
    worker.onmessage = readerOf(port, fail)
    worker.onmessageerror = () => fail('an answer of the simulation did not arrive whole')
    worker.onerror = ({ message }) => fail(message)
  } catch (error) {
    fail(`${error}`)
  }
  return port
}

function readerOf(port: Port, fail: (message: string) => void): (event: MessageEvent<SentReply>) => void {
  const receiver = new Receiver()
  return ({ data }) => {
    let reply: Reply
    try {
      reply = receiver.unpack(data)
    } catch (error) {
      return fail(`an answer of the simulation cannot be read (${error})`)
    }
    port.onmessage?.({ data: reply })
  }
}
