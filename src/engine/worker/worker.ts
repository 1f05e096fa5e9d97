// Workers must not use import(): a lazy chunk imports the entry file, and WebKit then evaluates that file again.

import { createRequestDispatcher } from './dispatcher.ts'
import { SimulationSession } from './session.ts'

self.onmessage = createRequestDispatcher(new SimulationSession(), (reply) => self.postMessage(reply))
