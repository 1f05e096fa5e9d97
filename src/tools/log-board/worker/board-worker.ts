// The entry point of the worker that analyzes the log board's logs. `startWorker` activates the page's language before
// it loads `main.ts`, because modules translate their text as they are evaluated.

import { startWorker } from '#engine/worker/start-worker.ts'

startWorker(() => import('./main.ts'))
