// The entry point of the worker that writes a PowerPoint file. Its code is in main.ts, which `startWorker` loads.

import { startWorker } from '#engine/worker/start-worker.ts'

startWorker(() => import('./main.ts'))
