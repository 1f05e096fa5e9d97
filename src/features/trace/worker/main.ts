import { MAX_SERVERS } from '#core/base/ids.ts'
import { createWorkerRequestHandler } from '#engine/worker/dispatcher.ts'
import { TraceReplay } from '../model/replay/replay.ts'
import { generateExampleTrace } from './example-trace.ts'
import type { TraceWorkerRequest, TraceWorkerResponse } from './protocol.ts'
import { TraceReplaySession } from './replay-session.ts'
import { buildTraceCheckResult, checkTraceAsync, parseTraceFiles } from './trace-file.ts'

const respond = (response: TraceWorkerResponse) => self.postMessage(response)

self.onmessage = async ({ data: job, ports: [port] }: MessageEvent<TraceWorkerRequest>) => {
  try {
    const files =
      job.files === 'example'
        ? [{ name: '', data: new TextEncoder().encode(generateExampleTrace()).buffer }]
        : job.files
    const { trace, lines } = await parseTraceFiles(files, job.mapping, (fractionRead) =>
      respond({ kind: 'progress', fractionRead }),
    )
    const { names, events } = trace
    // Larger clusters are still checked, but do not fit on the ring.
    const canPlay = events.length > 0 && names.length <= MAX_SERVERS
    const session = canPlay ? new TraceReplaySession(new TraceReplay(trace), lines) : null
    if (session !== null && port !== undefined) {
      port.onmessage = createWorkerRequestHandler(session, (reply) => port.postMessage(reply))
      respond({ kind: 'parsed', metadata: session.summary })
    }
    const verdict = await checkTraceAsync(trace)
    const result = buildTraceCheckResult(trace, verdict, lines, session?.positionOf.bind(session))
    respond({ kind: 'checked', result })
  } catch {
    respond({ kind: 'failed' })
  }
}
