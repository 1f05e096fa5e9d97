// The entry point of a Web Worker that simulates an experiment's trials. `startWorker` waits for the page's
// translations before it imports main.ts, because modules translate their text as they load.

import { startWorker } from '#engine/worker/start-worker.ts'

startWorker(() => import('./main.ts'))
