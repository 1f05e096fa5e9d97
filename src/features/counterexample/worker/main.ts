// The main module of a counterexample search worker. Each search starts its own pool of them.
// The worker searches in short time slices, so that it can receive the page's requests in between.

import { CounterexampleSearcher } from './counterexample-searcher.ts'
import type { ViolationSearchRequest, ViolationSearchWorkerMessage } from './search-messages.ts'

const searcher = new CounterexampleSearcher((report: ViolationSearchWorkerMessage) =>
  self.postMessage(report),
)

// Posting a message to this channel schedules the next slice. Unlike `setTimeout`, that has no minimum delay.
const scheduler = new MessageChannel()
let isSliceScheduled = false
scheduler.port1.onmessage = () => {
  isSliceScheduled = searcher.runSlice()
  if (isSliceScheduled) scheduler.port2.postMessage(null)
}

self.onmessage = ({ data }: MessageEvent<ViolationSearchRequest>) => {
  searcher.handleRequest(data)
  if (isSliceScheduled) return
  isSliceScheduled = true
  scheduler.port2.postMessage(null)
}
