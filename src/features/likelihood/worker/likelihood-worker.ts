import { type MonteCarloWorkerRequest, MonteCarloWorkerSession } from './session.ts'

const session = new MonteCarloWorkerSession()

self.onmessage = ({ data }: MessageEvent<MonteCarloWorkerRequest>) => self.postMessage(session.handle(data))
