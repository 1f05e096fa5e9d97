import type { ReactNode } from 'react'
import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { formatMessageTitle } from '#content/narration/messages.ts'
import { formatCitation } from '#content/narration/paper-sections.ts'
import { type EventSentence, formatEventSentenceAsText } from '#content/narration/sentence.ts'
import type { Micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { activeCatalog, t } from '#core/i18n/translate.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { ServerViewModel, TraceFileLine } from '#engine/protocol/protocol.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { requestCauses } from '#services/actions/request-causes.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { formatEntryTerm, formatMillisWithoutUnit, formatServerName } from '#ui/components/format.ts'
import { locateTraceLine } from '../model/parsing/parser.ts'
import { describeTraceConventions, formatTraceLines } from '../model/text/summary.ts'
import type { LoadedTrace } from '../state/trace-check.ts'
import type { SeekableTraceProblem, TraceCheckResult } from '../worker/protocol.ts'
import style from './report.css?inline'
import { formatTraceSize, MissingTraceFields, TraceOutcome, UncheckedTraceParts } from './report-sections.tsx'
import { ServerStateCells } from './ServerStateCells.tsx'
import { TraceExcerpt } from './TraceExcerpt.tsx'
import { TraceLines } from './TraceLines.tsx'
import { TraceProgress } from './TraceProgress.tsx'
import linesStyle from './trace-lines.css?inline'

/**
 * Downloads a self-contained HTML report without scripts. It explains `problem`, if given, and then lists
 * everything else that the check found. Shows a toast if that fails.
 */
export async function downloadTraceReport(
  run: Run,
  trace: LoadedTrace,
  problem: SeekableTraceProblem | undefined,
): Promise<void> {
  const data = problem && (await collectReportData(run, trace, problem))
  if (data === null || trace.result === null)
    return showToast(t('The report could not be created. Go to the problem and try again.'), 'bad')
  saveTraceReport(trace.name, trace.result, data)
}

/** Downloads the report. Without `data`, which needs playback, it lists the findings but not their causes. */
export function saveTraceReport(traceName: string, result: TraceCheckResult, data?: ReportData): void {
  const name = `${traceName.replace(/\.\w+$/, '').replace(/[^\p{L}\p{N}]+/gu, '-') || 'trace'}-report.html`
  downloadFile(name, renderReportHtml(<Report name={traceName} result={result} data={data} />), 'text/html')
  showToast(t('Saved as {name}', { name }))
}

/**
 * Gathers the causes, server states and messages for a report on `problem`. Returns `null` on failure.
 * Also pauses and seeks to the problem, because messages are loaded only around the playback position.
 */
async function collectReportData(
  run: Run,
  { result }: LoadedTrace,
  problem: SeekableTraceProblem,
): Promise<ReportData | null> {
  const { events } = problem
  pausePlayback(run)
  await run.player.seek({ kind: 'events', events })
  const links = await requestCauses(run, events - 1, 'violation')
  const { frame } = run.state.getState()
  if (links === null || result === null || frame?.events !== events) return null
  const steps = await Promise.all(
    links.map(async ({ event, at, sentences }): Promise<ReportStep> => {
      const response = await run.request({ kind: 'lines', events: event + 1, around: 0 })
      return { event, at, sentences, line: response?.lines[0] ?? null }
    }),
  )
  return { result, problem, steps, servers: frame.servers, messages: run.records.messages }
}

/** Returns the report as a complete HTML document. React escapes the untrusted text from the trace. */
function renderReportHtml(report: ReactNode): string {
  const box = document.createElement('div')
  const root = createRoot(box)
  flushSync(() => root.render(report))
  const title = document.createElement('title')
  title.textContent = t('Raft trace report')
  const page = [
    `<!doctype html><html lang="${activeCatalog().locale}"><head><meta charset="utf-8">`,
    `<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">`,
    `<meta name="viewport" content="width=device-width">${title.outerHTML}`,
    `<style>${style}${linesStyle}</style></head><body>${box.innerHTML}</body></html>`,
  ]
  root.unmount()
  return page.join('\n')
}

const prefixWithLine = (result: TraceCheckResult, line: number, text: string) =>
  t('{line}: {text}', { line: formatTraceLines(result, [line]), text })

/** The body of the downloadable HTML report. */
function Report({
  name,
  result,
  data,
}: {
  name: string
  result: TraceCheckResult
  data: ReportData | undefined
}) {
  return (
    <main>
      <p className="about">
        <b>{name}</b> · {formatTraceSize(result.servers, result.events, result.runStarts.length)}
      </p>
      <MissingTraceFields result={result} />
      {data === undefined ? <TraceOutcome result={result} Heading="h1" /> : <Explanation data={data} />}
      {[
        { title: t('All problems'), findings: result.problems },
        { title: t('All warnings'), findings: result.warnings },
      ].map(({ title, findings }) =>
        findings.length === 0 ? null : (
          <section key={title}>
            <h2>{title}</h2>
            {findings.map(({ line, sentence, section, detail, hint, again }) => (
              <p key={`${line} ${sentence}`}>
                <b>{prefixWithLine(result, line, sentence)}</b> {formatCitation(section)}
                <br />
                {joinSentences(
                  detail,
                  hint,
                  again.length > 0
                    ? t('Later occurrences: {lines}.', { lines: formatTraceLines(result, again) })
                    : '',
                )}
              </p>
            ))}
          </section>
        ),
      )}
      <TraceProgress result={result} Heading="h2" />
      <UncheckedTraceParts result={result} Heading="h2" />
      <h2>{t('Conventions')}</h2>
      <ul>
        {describeTraceConventions(result.conventions).map((text) => (
          <li key={text}>{text}</li>
        ))}
      </ul>
      <footer>{t('Generated by Whitewater. Open the trace in Whitewater to step through the run.')}</footer>
    </main>
  )
}

/** Explains one problem or warning, with its causes and consequences. */
function Explanation({ data }: { data: ReportData }) {
  const { result, problem, steps, servers } = data
  const { line, sentence, detail, hint, section, field, consequences, severity } = problem
  return (
    <article className={severity}>
      {severity === 'warning' && (
        <p>
          {t('This is a warning, not a safety problem.')}{' '}
          {result.problems.length > 0 && (
            <b>{t('The trace also has safety problems, which are listed below.')}</b>
          )}
        </p>
      )}
      <h1>
        {prefixWithLine(result, line, sentence)} <small>Raft {formatCitation(section)}</small>
      </h1>
      <p>{detail}</p>
      <TraceExcerpt line={line} result={result} field={field} />
      <p>
        <b>{hint}</b>
      </p>

      {steps.length > 0 && (
        <>
          <h2>{t('How it happened')}</h2>
          <SequenceDiagram data={data} />
        </>
      )}
      <ol className="steps">
        {steps.map(({ event, at, sentences, line }) => (
          <li key={event}>
            {t('{time} ms: {text}', {
              time: formatMillisWithoutUnit(at),
              text: joinSentences(...sentences.map(formatEventSentenceAsText)),
            })}
            {line !== null && (
              <details>
                <summary>{formatTraceLines(result, [line.line])}</summary>
                <TraceLines
                  rows={[
                    { number: locateTraceLine(result, line.line).line, text: line.text, isCurrent: true },
                  ]}
                />
              </details>
            )}
          </li>
        ))}
      </ol>

      <h2>{t('Server states after this event')}</h2>
      <table>
        <thead>
          <tr>
            {[t('Server'), t('Role'), t('Term'), t('Vote'), 'commitIndex', t('Log: term and command')].map(
              (title) => (
                <th key={title}>{title}</th>
              ),
            )}
          </tr>
        </thead>
        <tbody>
          {servers.map((server) => (
            <ServerRow key={server.id} server={server} />
          ))}
        </tbody>
      </table>

      {consequences.length > 0 && (
        <>
          <h2>{t('Consequences')}</h2>
          <ul>
            {consequences.slice(0, 10).map((other) => (
              <li key={`${other.line} ${other.sentence}`}>
                {prefixWithLine(result, other.line, other.sentence)} {formatCitation(other.section)}
              </li>
            ))}
          </ul>
        </>
      )}
    </article>
  )
}

function ServerRow({ server }: { server: ServerViewModel }) {
  const { id, entries } = server
  return (
    <tr>
      <th>{formatServerName(id)}</th>
      <ServerStateCells server={server}>
        {entries.map((entry, i) => (
          <span key={i} className="entry">
            <b>{formatEntryTerm(entry.term)}</b> {formatEntryPayload(entry.command)}
          </span>
        ))}
      </ServerStateCells>
    </tr>
  )
}

interface ReportData {
  readonly result: TraceCheckResult
  readonly problem: SeekableTraceProblem
  /** The events that led to the problem, oldest first. */
  readonly steps: readonly ReportStep[]
  /** The servers' state immediately after the problem. */
  readonly servers: readonly ServerViewModel[]
  readonly messages: readonly MessageRecord[]
}

interface ReportStep {
  readonly event: number
  readonly at: Micros
  readonly sentences: readonly EventSentence[]
  readonly line: TraceFileLine | null
}

const DIAGRAM_WIDTH_PX = 900
const LABEL_WIDTH_PX = 60
const LANE_HEIGHT_PX = 64
const MARGIN_PX = 30
/**
 * The most messages in the sequence diagram. If there are more, heartbeats and then the oldest are omitted.
 */
const MAX_ARROWS = 40

/** Draws the events and messages that led to a problem, with one horizontal time axis per server. */
function SequenceDiagram({ data: { steps, servers, messages, problem } }: { data: ReportData }) {
  const from = steps[0]?.at ?? problem.at
  const to = Math.max(problem.at, from + 1)
  const margin = (to - from) / 20
  const xOf = (time: number) =>
    LABEL_WIDTH_PX + ((time - from + margin) / (to - from + 2 * margin)) * (DIAGRAM_WIDTH_PX - LABEL_WIDTH_PX)
  const yOf = (server: number) => MARGIN_PX + LANE_HEIGHT_PX * (server - 1)
  const between = messages.filter(({ sentAt, endsAt }) => sentAt >= from && endsAt <= to)
  const shown =
    between.length > MAX_ARROWS ? between.filter(({ routine }) => !routine).slice(-MAX_ARROWS) : between
  const height = yOf(servers.length) + MARGIN_PX
  return (
    <svg
      viewBox={`0 0 ${DIAGRAM_WIDTH_PX} ${height}`}
      role="img"
      aria-label={t('A diagram of the steps below, with a line for each server')}
    >
      {servers.map(({ id }) => (
        <g key={id}>
          <text x={0} y={yOf(id) + 5}>
            {formatServerName(id)}
          </text>
          <line className="lane" x1={LABEL_WIDTH_PX} x2={DIAGRAM_WIDTH_PX} y1={yOf(id)} y2={yOf(id)} />
        </g>
      ))}
      {shown.map((message) => (
        <Arrow key={message.serial} message={message} xOf={xOf} yOf={yOf} />
      ))}
      {steps.map(({ event, at, line }, i) =>
        line?.server == null ? null : (
          <g key={event} className={event === problem.events - 1 ? 'wrong' : 'step'}>
            <circle cx={xOf(at)} cy={yOf(line.server)} r={11} />
            <text x={xOf(at)} y={yOf(line.server) + 5}>
              {i + 1}
            </text>
          </g>
        ),
      )}
    </svg>
  )
}

interface ArrowProps {
  readonly message: MessageRecord
  readonly xOf: (time: number) => number
  readonly yOf: (server: number) => number
}

/**
 * Draws a message in the sequence diagram. Only half is drawn if the trace lacks its send or receive event.
 */
function Arrow({ message, xOf, yOf }: ArrowProps) {
  const { from, to, sentAt, endsAt, kind, unseen } = message
  const half = (yOf(from) + yOf(to)) / 2
  return (
    <line
      className={unseen === undefined ? 'message' : 'message unobserved'}
      x1={xOf(sentAt)}
      y1={unseen === 'sending' ? half : yOf(from)}
      x2={xOf(endsAt)}
      y2={unseen === 'arrival' ? half : yOf(to)}
    >
      <title>{formatMessageTitle(kind)}</title>
    </line>
  )
}
