import type { RequestEnvelope, ResponseEnvelope } from '../../protocol/protocol.ts'
import { type EncodedResponse, ResponseDecoder } from '../../protocol/wire.ts'
import { openWorkerPort, type WorkerPort } from './worker-port.ts'

/** A port to a simulation or a recorded trace, with frames already decoded. */
export type FrameSourcePort = WorkerPort<RequestEnvelope, ResponseEnvelope>

/** Starts a worker that simulates one scenario at a time. */
export const startSimulationWorker = (): FrameSourcePort =>
  connectFrameSource(() => new Worker(new URL('../../worker/worker.ts', import.meta.url), { type: 'module' }))

/** Like `openWorkerPort`, but decodes delta-encoded frames. A reply that cannot be decoded goes to `onerror`. */
export function connectFrameSource(create: () => Worker | MessagePort): FrameSourcePort {
  const encoded = openWorkerPort<RequestEnvelope, EncodedResponse>(create)
  const decoder = new ResponseDecoder()
  const port: FrameSourcePort = { ...encoded, onmessage: null, onerror: null }
  encoded.onerror = (event) => port.onerror?.(event)
  encoded.onmessage = ({ data }) => {
    let reply: ResponseEnvelope
    try {
      reply = decoder.decode(data)
    } catch (error) {
      return port.onerror?.({ message: `an answer of the simulation cannot be read (${error})` })
    }
    port.onmessage?.({ data: reply })
  }
  return port
}
