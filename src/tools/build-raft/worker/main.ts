// Handles the messages of the worker that runs a learner's Raft program. The first message is the worker's only job.
// A `check` or `trace` job runs to its end. A `play` job turns the worker into a simulation worker, which answers
// the page's requests from then on.

import { createWorkerRequestHandler } from '#engine/worker/dispatcher.ts'
import { runProgramJob } from './jobs.ts'
import type { ProgramJob } from './protocol.ts'
import { ProgramWorkerSession } from './session.ts'

const post = (message: unknown) => self.postMessage(message)

self.onmessage = ({ data: job }: MessageEvent<ProgramJob>) => {
  if (job.kind !== 'play') return runProgramJob(job, post).catch(reportError)
  const handler = ProgramWorkerSession.open(job.source).then((session) =>
    createWorkerRequestHandler(session, post),
  )
  // Requests that arrive while the program is still loading wait for it, in order.
  self.onmessage = (event) => handler.then((handle) => handle(event)).catch(reportError)
  return undefined
}
