// The entry point of the Web Worker that runs or checks a learner's Raft program. `main.ts` handles its messages.

import { startWorker } from '#engine/worker/start-worker.ts'

startWorker(() => import('./main.ts'))
