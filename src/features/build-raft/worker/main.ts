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
  self.onmessage = (event) => handler.then((handle) => handle(event)).catch(reportError)
  return undefined
}
