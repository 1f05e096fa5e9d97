import { createState } from '../../../engine/client/run/create-state.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { connectFrameSource } from '../../../engine/client/workers/simulation-worker.ts'
import { openWorkerPort, type WorkerPort } from '../../../engine/client/workers/worker-port.ts'
import { openPanel, sayMissing } from '../../../services/ui-state/page.ts'
import type { JudgedTrace, ReadTrace, TraceJob, TraceNews } from '../worker/trace-messages.ts'
import { stopCorrectRaft } from './correct-raft.ts'
import { recordedRun, toFirstProblem } from './recorded-run.ts'

/** What is known of the trace that was opened last. It is still there when the viewer comes back to its page. */
export type TraceCheck =
  | { readonly kind: 'none' }
  /** `share` of the file is read. */
  | { readonly kind: 'running'; readonly name: string; readonly share: number }
  | OpenTrace
  | { readonly kind: 'failed'; readonly name: string }

export interface OpenTrace {
  readonly kind: 'open'
  readonly name: string
  /** The run in it; `null` if it cannot be drawn. */
  readonly shown: { readonly run: Run; readonly read: ReadTrace } | null
  /** `null` while it is judged. */
  readonly judged: JudgedTrace | null
}

export const traceCheck = createState<{ readonly check: TraceCheck }>({ check: { kind: 'none' } })

type TracePort = WorkerPort<TraceJob, TraceNews>

let worker: TracePort | null = null

const show = (check: TraceCheck) => traceCheck.setState({ check })

/** Reads and judges a trace in a worker. Nothing of it leaves the browser. */
export function checkTrace(name: string, job: TraceJob): void {
  stopCheck()
  const port: TracePort = openWorkerPort(
    () => new Worker(new URL('../worker/trace-worker.ts', import.meta.url), { type: 'module' }),
    sayMissing,
  )
  worker = port
  // Playback has a channel of its own, which speaks the same protocol as a simulation worker.
  const playback = new MessageChannel()
  show({ kind: 'running', name, share: 0 })
  port.onmessage = ({ data }) => hear(name, playback.port1, data)
  port.onerror = () => fail(name)
  // In WebKit, the workers of a page opened from disk cannot read any Blob, so the page reads it for them.
  if (job.kind === 'file' && job.file instanceof Blob && location.protocol === 'file:')
    job.file
      .arrayBuffer()
      .then((file) => port.postMessage({ kind: 'file', file }, [playback.port2]))
      .catch(() => worker === port && fail(name))
  else port.postMessage(job, [playback.port2])
}

function hear(name: string, playback: MessagePort, news: TraceNews): void {
  const { check } = traceCheck.getState()
  switch (news.kind) {
    case 'progress':
      return show({ kind: 'running', name, share: news.share })
    case 'read': {
      openPanel('trace')
      const { read } = news
      return show({
        kind: 'open',
        name,
        shown: {
          read,
          run: recordedRun(
            name,
            read,
            connectFrameSource(() => playback),
          ),
        },
        judged: null,
      })
    }
    case 'judged': {
      const shown = check.kind === 'open' ? check.shown : null
      show({ kind: 'open', name, shown, judged: news.judged })
      if (shown !== null) return toFirstProblem(shown.run, news.judged)
      // Nobody asks it anything more.
      worker?.terminate()
      return
    }
    case 'failed':
      return fail(name)
  }
}

function fail(name: string): void {
  stopCheck()
  show({ kind: 'failed', name })
}

/** Closes the trace, or ends a check that is still running. */
export function stopCheck(): void {
  const { check } = traceCheck.getState()
  if (check.kind === 'open') check.shown?.run.close()
  stopCorrectRaft()
  worker?.terminate()
  worker = null
  show({ kind: 'none' })
}
