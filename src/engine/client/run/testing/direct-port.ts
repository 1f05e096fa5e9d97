import type { SimulationHistoryMemoryLimits } from '#core/simulation/history/history.ts'
import type { WorkerRequest } from '../../../protocol/protocol.ts'
import { SimulationWorkerSession } from '../../../worker/session.ts'
import type { FrameSourcePort } from '../../workers/simulation-client.ts'

/** Connects a run to a simulation without the copying and the timers of `InProcessSimulationWorker`, which are slow. */
export function createDirectPort(memoryLimits?: SimulationHistoryMemoryLimits): FrameSourcePort {
  const session = new SimulationWorkerSession(() => 0, memoryLimits)
  const respond = (request: WorkerRequest) => {
    if (request.kind === 'load') return session.load(request)
    if (request.kind === 'frame') return session.frame(request)
    if (request.kind === 'find') return session.find(request)
    throw new Error(`unexpected request: ${request.kind}`)
  }
  const port: FrameSourcePort = {
    onmessage: null,
    onerror: null,
    postMessage: ({ id, request }) =>
      port.onmessage?.({ data: { id, kind: 'response', response: respond(request) } }),
    terminate: () => undefined,
  }
  return port
}
