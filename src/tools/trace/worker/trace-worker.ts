// The entry point of the worker that checks and plays back a trace. Its code is in main.ts, which `startWorker` loads.

import { startWorker } from '#engine/worker/start-worker.ts'

startWorker(() => import('./main.ts'))
