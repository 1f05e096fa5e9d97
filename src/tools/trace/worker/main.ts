// The worker behind the "Check your Raft" page. It handles one trace:
//
// 1. Parse the files, reporting progress.
// 2. Start answering playback requests on the port that came with the request, so that the user can already watch.
// 3. Check the trace against Raft's rules, and send the result.

import { MAX_SERVERS } from '#core/base/ids.ts'
import { createWorkerRequestHandler } from '#engine/worker/dispatcher.ts'
import { TraceReplay } from '../model/replay/replay.ts'
import { generateExampleTrace } from './example-trace.ts'
import type { TraceWorkerRequest, TraceWorkerResponse } from './protocol.ts'
import { TraceReplaySession } from './replay-session.ts'
import { buildTraceCheckResult, checkTraceAsync, parseTraceFiles } from './trace-file.ts'

const respond = (response: TraceWorkerResponse) => self.postMessage(response)

self.onmessage = async ({ data: request, ports: [playbackPort] }: MessageEvent<TraceWorkerRequest>) => {
  try {
    const files =
      request.files === 'example'
        ? [{ name: '', data: new TextEncoder().encode(generateExampleTrace()).buffer }]
        : request.files
    const { trace, lines } = await parseTraceFiles(files, request.mapping, (fractionRead) =>
      respond({ kind: 'progress', fractionRead }),
    )
    const { names, events } = trace
    // Larger clusters are still checked, but do not fit in the ring.
    const canPlay = events.length > 0 && names.length <= MAX_SERVERS
    const session = canPlay ? new TraceReplaySession(new TraceReplay(trace), lines) : null
    if (session !== null && playbackPort !== undefined) {
      playbackPort.onmessage = createWorkerRequestHandler(session, (reply) => playbackPort.postMessage(reply))
      respond({ kind: 'parsed', metadata: session.metadata })
    }
    const verdict = await checkTraceAsync(trace)
    const result = buildTraceCheckResult(trace, verdict, lines, session?.positionOf.bind(session))
    respond({ kind: 'checked', result })
  } catch {
    respond({ kind: 'failed' })
  }
}
