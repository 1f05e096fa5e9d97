// The entry point of a worker for "Find a violation". Its code is in main.ts, which `startWorker` loads.

import { startWorker } from '#engine/worker/start-worker.ts'

startWorker(() => import('./main.ts'))
