// Entry point of a counterexample search worker. Each search starts its own pool of them.

import type { SearchJob, SearchReport } from './search-messages.ts'
import { Searching } from './searching.ts'

const searching = new Searching((report: SearchReport) => self.postMessage(report))

// A MessageChannel yields to the page's messages between slices without the minimum delay of a timer.
const turn = new MessageChannel()
let isWorking = false
turn.port1.onmessage = () => {
  isWorking = searching.slice()
  if (isWorking) turn.port2.postMessage(null)
}

self.onmessage = ({ data }: MessageEvent<SearchJob>) => {
  searching.tell(data)
  if (isWorking) return
  isWorking = true
  turn.port2.postMessage(null)
}
