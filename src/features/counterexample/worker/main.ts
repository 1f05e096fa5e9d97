// The main module of a counterexample search worker. Each search starts its own pool of them.

import { CounterexampleSearcher } from './counterexample-searcher.ts'
import type { ViolationSearchRequest, ViolationSearchWorkerMessage } from './search-messages.ts'

const searcher = new CounterexampleSearcher((report: ViolationSearchWorkerMessage) =>
  self.postMessage(report),
)

// A MessageChannel yields to the page's messages between slices without the minimum delay of a timer.
const scheduler = new MessageChannel()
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
