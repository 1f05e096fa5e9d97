import { createWorkerRequestHandler } from './dispatcher.ts'
import { SimulationWorkerSession } from './session.ts'

self.onmessage = createWorkerRequestHandler(new SimulationWorkerSession(), (reply) => self.postMessage(reply))
