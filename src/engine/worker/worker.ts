import { createWorkerRequestHandler } from './dispatcher.ts'
import { SimulationWorkerSession } from './session.ts'

// The first message is the page's catalog. This worker has no text, so it needs neither that nor `startWorker`.
self.onmessage = () => {
  self.onmessage = createWorkerRequestHandler(new SimulationWorkerSession(), (reply) =>
    self.postMessage(reply),
  )
}
