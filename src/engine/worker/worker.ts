// The entry point of the Web Worker that runs a simulation for the page.

import { createWorkerRequestHandler } from './dispatcher.ts'
import { SimulationWorkerSession } from './session.ts'

// The page sends every worker its translation catalog first. This worker produces no text, so it ignores that
// message, and handles requests from the second message on.
self.onmessage = () => {
  self.onmessage = createWorkerRequestHandler(new SimulationWorkerSession(), (reply) =>
    self.postMessage(reply),
  )
}
