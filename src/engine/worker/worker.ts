// Workers must not use import(): a lazy chunk imports the entry file, and WebKit then evaluates that file again.

import { createRequestDispatcher } from './dispatcher.ts'
import { Session } from './session.ts'

self.onmessage = createRequestDispatcher(new Session(), (reply) => self.postMessage(reply))
