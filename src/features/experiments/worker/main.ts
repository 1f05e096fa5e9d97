import { type TrialRequest, TrialWorkerSession } from './session.ts'

const session = new TrialWorkerSession()

self.onmessage = ({ data }: MessageEvent<TrialRequest>) => self.postMessage(session.handle(data))
