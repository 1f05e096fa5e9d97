import { TraceReplay } from '../../../analysis/trace/replay/replay.ts'
import { MAX_SERVERS, type Micros } from '../../../core/base/ids.ts'
import { createWorkerRequestHandler } from '../../../engine/worker/dispatcher.ts'
import { generateExampleTrace } from './example-trace.ts'
import type { TraceWorkerRequest, TraceWorkerResponse } from './protocol.ts'
import { TraceReplaySession } from './replay-session.ts'
import { buildTraceCheckResult, checkTraceAsync, LineIndexedFile, parseTraceFile } from './trace-file.ts'

const START_POSITION = { events: 0, at: 0 as Micros }

const respond = (response: TraceWorkerResponse) => self.postMessage(response)

self.onmessage = async ({ data: job, ports: [port] }: MessageEvent<TraceWorkerRequest>) => {
  try {
    const lines = new LineIndexedFile(
      job.kind === 'file' ? job.file : new TextEncoder().encode(generateExampleTrace()).buffer,
    )
    const recording = await parseTraceFile(lines, (fractionRead) =>
      respond({ kind: 'progress', fractionRead }),
    )
    const { names, events } = recording
    // Larger clusters are still checked, but do not fit on the stage.
    const canPlay = events.length > 0 && names.length <= MAX_SERVERS
    const session = canPlay ? new TraceReplaySession(new TraceReplay(recording), lines) : null
    if (session !== null && port !== undefined) {
      port.onmessage = createWorkerRequestHandler(session, (reply) => port.postMessage(reply))
      respond({ kind: 'parsed', metadata: session.summary })
    }
    const found = await checkTraceAsync(recording)
    session?.setProblems(found.filter(({ isInconclusive }) => !isInconclusive))
    const result = await buildTraceCheckResult(
      recording,
      found,
      lines,
      (line) => session?.positionOf(line) ?? START_POSITION,
    )
    respond({ kind: 'checked', result })
  } catch {
    respond({ kind: 'failed' })
  }
}
