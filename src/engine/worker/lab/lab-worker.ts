import { startWorker } from '../start-worker.ts'

startWorker(() => import('./main.ts'))
