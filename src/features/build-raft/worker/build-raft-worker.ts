import { startWorker } from '#engine/worker/start-worker.ts'

startWorker(() => import('./main.ts'))
