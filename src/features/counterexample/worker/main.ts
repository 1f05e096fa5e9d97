// The main module of a counterexample search worker. Each search starts its own pool of them.
// The worker searches in short time slices, so that it can receive the page's requests in between.

import { CounterexampleSearcher } from './counterexample-searcher.ts'
import type { ViolationSearchRequest, ViolationSearchWorkerMessage } from './search-messages.ts'

const searcher = new CounterexampleSearcher((report: ViolationSearchWorkerMessage) =>
  self.postMessage(report),
)

// Posting a message to this channel schedules the next slice. Unlike `setTimeout`, that has no minimum delay.
const scheduler = new MessageChannel()
/** Whether a slice is already scheduled. */
let isWorking = false
scheduler.port1.onmessage = () => {
  isWorking = searcher.runSlice()
  if (isWorking) scheduler.port2.postMessage(null)
}

self.onmessage = ({ data }: MessageEvent<ViolationSearchRequest>) => {
  searcher.handleRequest(data)
  if (isWorking) return
  isWorking = true
  scheduler.port2.postMessage(null)
}
