// The message loop of a Web Worker that simulates an experiment's trials. Each request gets one response.

import { type TrialRequest, TrialWorkerSession } from './session.ts'

const session = new TrialWorkerSession()

self.onmessage = ({ data }: MessageEvent<TrialRequest>) => self.postMessage(session.handle(data))
