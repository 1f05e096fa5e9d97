// Workers must not use import(): a lazy chunk imports the entry file, and WebKit then evaluates that file again.

import { createWorkerRequestHandler } from './dispatcher.ts'
import { SimulationWorkerSession } from './session.ts'

self.onmessage = createWorkerRequestHandler(new SimulationWorkerSession(), (reply) => self.postMessage(reply))
