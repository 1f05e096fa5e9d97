import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { fetchCausalChain } from '../../../engine/client/run/causes.ts'
import type { Run } from '../../../engine/client/run/run.ts'
import { pausePlayback } from '../../../services/actions/navigate.ts'
import { downloadFile } from '../../../services/persistence/files.ts'
import { showToast } from '../../../services/ui-state/page.ts'
import type { LoadedTrace } from '../state/trace-check.ts'
import type { LocatedTraceProblem } from '../worker/trace-messages.ts'
import type { ReportData, ReportStep } from './Diagram.tsx'
import { Report } from './Report.tsx'
import style from './report.css?inline'

/** Downloads a self-contained HTML report about `problem`, without scripts. Shows a toast if that fails. */
export async function downloadTraceReport(
  run: Run,
  trace: LoadedTrace,
  problem: LocatedTraceProblem,
): Promise<void> {
  const data = await collectReportData(run, trace, problem)
  if (data === null)
    return showToast('The report could not be written. Go to the problem and try again.', 'bad')
  const name = `${trace.name.replace(/\.\w+$/, '').replace(/[^\p{L}\p{N}]+/gu, '-') || 'trace'}-report.html`
  downloadFile(name, renderReportHtml(data), 'text/html')
  showToast(`Saved as ${name}`)
}

/** Seeks to the problem first, because message records are loaded only around the playhead. */
async function collectReportData(
  run: Run,
  { name, result }: LoadedTrace,
  problem: LocatedTraceProblem,
): Promise<ReportData | null> {
  const { events } = problem
  pausePlayback(run)
  await run.player.seek({ kind: 'events', events })
  const links = await fetchCausalChain(run, events - 1)
  const { frame } = run.state.getState()
  if (links === null || result === null || frame?.events !== events) return null
  const steps = await Promise.all(
    links.map(async ({ event, at, sentences }): Promise<ReportStep> => {
      const response = await run.request({ kind: 'lines', events: event + 1, around: 0 })
      return { event, at, sentences, line: response?.lines[0] ?? null }
    }),
  )
  return { name, result, problem, steps, servers: frame.servers, messages: run.records.messages }
}

/** Renders through React, which escapes the untrusted text from the trace. */
function renderReportHtml(data: ReportData): string {
  const box = document.createElement('div')
  const root = createRoot(box)
  flushSync(() => root.render(<Report data={data} />))
  const page = [
    '<!doctype html><html lang="en"><head><meta charset="utf-8">',
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`,
    '<meta name="viewport" content="width=device-width"><title>A rule that this Raft breaks</title>',
    `<style>${style}</style></head><body>${box.innerHTML}</body></html>`,
  ]
  root.unmount()
  return page.join('\n')
}
