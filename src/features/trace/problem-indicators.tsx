import { Check, CircleHelp, TriangleAlert, X } from 'lucide-react'
import { useRef } from 'react'
import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { EventCaption } from '#ui/cluster/caption/EventCaption.tsx'
import { WhyButton } from '#ui/cluster/caption/WhyButton.tsx'
import { openAndScrollToSidePanel } from '#ui/cluster/panels/show-panel.ts'
import { computeTimelineLayout, serverLaneY } from '#ui/cluster/timeline/model/layout.ts'
import { useTimelineMarkerPositions } from '#ui/cluster/timeline/use-marker-positions.ts'
import { Button } from '#ui/components/Button.tsx'
import { smoothScrollIntoView } from '#ui/components/dom.ts'
import { formatMillisWithoutUnit } from '#ui/components/format.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { PaperSectionLink } from '#ui/components/rich-text.tsx'
import { useElementSize } from '#ui/hooks/browser.ts'
import { useRun, useRunState, useThrottledRunState } from '#ui/hooks/run-context.ts'
import { formatTraceLines, getTraceOutcome } from './model/text/summary.ts'
import { useCurrentTraceProblem, useTrace, useTraceProblems } from './trace-context.ts'
import type { SeekableTraceProblem } from './worker/protocol.ts'
import '#ui/cluster/timeline/violation-markers.css'

/** Describes the current event or rule violation, with a button that seeks to the next problem. */
export function TraceProblemBar() {
  const run = useRun()
  const { result } = useTrace()
  const problem = useCurrentTraceProblem()
  const problems = useTraceProblems().toSorted((a, b) => a.eventCount - b.eventCount)
  const eventCount = useThrottledRunState(({ frame }) => frame?.eventCount ?? 0)
  const next =
    problems.find((candidate) => candidate.eventCount > eventCount) ??
    problems.find((candidate) => candidate.eventCount !== eventCount)
  return (
    <section
      className="live-caption"
      aria-label={tInContext('heading', 'Now')}
      data-violation={problem?.severity}
    >
      {problem === null ? <EventCaption /> : <TraceProblemCaption problem={problem} />}
      {problem !== null && <WhyButton onlyWhileOpen />}
      {problem !== null && (
        <Button onClick={() => showInPanel('.safety-violation:not(:empty)')}>{t('How it happened')}</Button>
      )}
      {result === null ? (
        <p className="trace-checking" role="status">
          {t('Checking against the rules of Raft…')}
        </p>
      ) : problems.length === 0 ? (
        <Button onClick={() => showInPanel('.trace-verdict')}>
          {RESULT_LABELS[getTraceOutcome(result)] ?? t('See what was not checked')}
        </Button>
      ) : next === undefined ? null : (
        <Button onClick={() => seekToEvent(run, next.eventCount)}>
          {SEEK_LABELS[next.severity][problems.length === 1 ? 'only' : 'next']}
        </Button>
      )}
    </section>
  )
}

const RESULT_LABELS: { readonly [Outcome in ReturnType<typeof getTraceOutcome>]?: string } = {
  clean: t('No problems found'),
  stalled: t('See how the run ended'),
}

const SEEK_LABELS = {
  problem: { only: t('Go to problem'), next: t('Next problem') },
  warning: { only: t('Go to warning'), next: t('Next warning') },
} as const

/** A status chip with the result for the whole trace. It is green only if everything could be checked. */
export function TraceOutcomeChip() {
  const { result } = useTrace()
  if (result === null) return null
  const chips = {
    problems: [
      'bad',
      X,
      t('{count, plural, one {# problem} other {# problems}}', { count: result.problems.length }),
    ],
    warnings: [
      'warn',
      TriangleAlert,
      t('{count, plural, one {# warning} other {# warnings}}', { count: result.warnings.length }),
    ],
    stalled: ['warn', TriangleAlert, t('Stalled at the end')],
    empty: ['partial', CircleHelp, t('Not checked')],
    partial: ['partial', CircleHelp, t('Partly checked')],
    clean: ['good', Check, t('No problems')],
  } as const
  const [tone, Icon, text] = chips[getTraceOutcome(result)]
  return (
    <button
      type="button"
      className={`chip safety ${tone}`}
      title={t('See the result for the whole trace')}
      onClick={() => showInPanel('.trace-verdict')}
    >
      <Icon size={13} aria-hidden="true" /> {text}
    </button>
  )
}

/** Opens the trace panel and scrolls to `selector`, or to the top if nothing matches it. */
function showInPanel(selector: string): void {
  const find = (part: string) => document.querySelector(`.trace-panel ${part}`)
  openAndScrollToSidePanel('trace')
  // Wait a frame, since the trace panel may not be mounted yet.
  requestAnimationFrame(() => smoothScrollIntoView(find(selector) ?? find('.trace-location'), 'nearest'))
}

/** A caption that states which Raft rule the current trace event violates, with the offending values. */
function TraceProblemCaption({ problem }: { problem: SeekableTraceProblem }) {
  const at = useThrottledRunState(({ frame }) => frame?.at ?? 0)
  const { sentence, section, detail } = problem
  const values = { time: formatMillisWithoutUnit(at), finding: sentence }
  return (
    <div className="live-caption-text">
      <p>
        {problem.severity === 'problem'
          ? tRich(
              /* id: traceViolation */ '<b>Your implementation violates a safety rule.</b> At {time} ms: {finding}',
              values,
            )
          : tRich('<b>Warning.</b> At {time} ms: {finding}', values)}{' '}
        <PaperSectionLink rule={section} />
      </p>
      <p className="live-caption-technical">{detail}</p>
    </div>
  )
}

/** Marks each finding on the timeline with a vertical line and a ring on the lane of the server that wrote its line. */
export function TraceProblemMarkers() {
  const run = useRun()
  const { playback, result } = useTrace()
  const findings = useTraceProblems()
  const violations = (result?.violations ?? [])
    .filter(({ line }) => !findings.some((finding) => finding.line === line))
    .map((violation) => ({
      ...violation,
      severity: 'problem' as const,
      sentence: t('{property} is violated.', { property: SAFETY_PROPERTY_TEXT[violation.rule].name }),
    }))
  const servers = useRunState(({ scenario }) => scenario.servers)
  const box = useRef<HTMLDivElement>(null)
  const { height } = useElementSize(box, { height: 190 })
  useTimelineMarkerPositions(box)
  const layout = computeTimelineLayout(height, servers, false)
  return (
    <div className="violation-marks" ref={box}>
      {[...violations, ...findings].map(({ line, sentence, at, server, eventCount, severity }) => (
        <button
          key={`${line} ${sentence}`}
          type="button"
          data-at={at}
          hidden
          style={{ height: layout.bandTop }}
          data-violation={severity}
          aria-label={t('{label}: {value}', {
            label: SEEK_LABELS[severity].only,
            value: formatTraceLines(playback.metadata, [line]),
          })}
          title={sentence}
          onPointerDown={(event) => event.stopPropagation()}
          onClick={() => seekToEvent(run, eventCount)}
        >
          <i style={{ top: serverLaneY(layout, server) }} />
        </button>
      ))}
    </div>
  )
}
