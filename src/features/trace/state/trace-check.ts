import { createState } from '../../../engine/client/run/create-state.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { background, type TraceWorker } from '../../../engine/client/workers/background.ts'
import { openPanel } from '../../../services/ui-state/page.ts'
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

let worker: TraceWorker | null = null

const show = (check: TraceCheck) => traceCheck.setState({ check })

/** Reads and judges a trace in a worker. Nothing of it leaves the browser. */
export function checkTrace(name: string, job: TraceJob): void {
  stopCheck()
  const hired = background.trace?.() ?? null
  if (hired === null) return
  worker = hired
  show({ kind: 'running', name, share: 0 })
  hired.addEventListener('message', (event) => {
    // What a worker said before it was stopped may still arrive.
    if (worker === hired) hear(name, hired, (event as MessageEvent<TraceNews>).data)
  })
  hired.addEventListener('error', () => worker === hired && fail(name))
  // In WebKit, the workers of a page opened from disk cannot read any Blob, so the page reads it for them.
  if (job.kind === 'file' && job.file instanceof Blob && location.protocol === 'file:')
    job.file
      .arrayBuffer()
      .then((file) => hired.postMessage({ kind: 'file', file }))
      .catch(() => worker === hired && fail(name))
  else hired.postMessage(job)
}

function hear(name: string, hired: TraceWorker, news: TraceNews): void {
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
        shown: { read, run: recordedRun(name, read, hired.engine) },
        judged: null,
      })
    }
    case 'judged': {
      const shown = check.kind === 'open' ? check.shown : null
      show({ kind: 'open', name, shown, judged: news.judged })
      if (shown !== null) return toFirstProblem(shown.run, news.judged)
      // Nobody asks it anything more.
      hired.terminate()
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
