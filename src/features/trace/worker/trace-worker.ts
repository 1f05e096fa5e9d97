import { Replay } from '../../../analysis/trace/playing/replay.ts'
import { type Micros, MOST_SERVERS } from '../../../core/base/ids.ts'
import { createRequestDispatcher } from '../../../engine/worker/dispatcher.ts'
import { exampleTrace } from './example-trace.ts'
import { FileLines } from './file-lines.ts'
import { judgeSlowly, readFile, tellFound } from './judge-file.ts'
import { ReplaySession } from './replay-session.ts'
import type { TraceJob, TraceNews } from './trace-messages.ts'

const NOWHERE = { events: 0, at: 0 as Micros }

const tell = (news: TraceNews) => self.postMessage(news)

self.onmessage = async ({ data: job, ports: [port] }: MessageEvent<TraceJob>) => {
  try {
    const lines = new FileLines(
      job.kind === 'file' ? job.file : new TextEncoder().encode(exampleTrace()).buffer,
    )
    const recording = await readFile(lines, (share) => tell({ kind: 'progress', share }))
    const { names, events } = recording
    // The stage has no room for more.
    const canPlay = events.length > 0 && names.length <= MOST_SERVERS
    const session = canPlay ? new ReplaySession(new Replay(recording), lines) : null
    if (session !== null && port !== undefined) {
      port.onmessage = createRequestDispatcher(session, (reply) => port.postMessage(reply))
      tell({ kind: 'read', read: session.about })
    }
    const found = await judgeSlowly(recording)
    session?.setProblems(found.filter(({ isDoubtful }) => !isDoubtful))
    const judged = await tellFound(recording, found, lines, (line) => session?.placeOf(line) ?? NOWHERE)
    tell({ kind: 'judged', judged })
  } catch {
    tell({ kind: 'failed' })
  }
}
