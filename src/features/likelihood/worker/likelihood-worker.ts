import { type LikelihoodWorkerRequest, LikelihoodWorkerSession } from './session.ts'

const session = new LikelihoodWorkerSession()

self.onmessage = ({ data }: MessageEvent<LikelihoodWorkerRequest>) => self.postMessage(session.handle(data))
