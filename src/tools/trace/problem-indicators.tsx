// The caption bar, status chip and timeline markers that point out the checker's findings during the playback of a
// trace.

import { Check, CircleHelp, TriangleAlert, X } from 'lucide-react'
import { useRef } from 'react'
import { SAFETY_PROPERTY_TEXT } from '#content/narration/safety/safety.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { EventCaption } from '#ui/caption/EventCaption.tsx'
import { Button } from '#ui/components/Button.tsx'
import { smoothScrollIntoView } from '#ui/components/dom.ts'
import { formatMillisWithoutUnit } from '#ui/components/format.ts'
import { useElementSize } from '#ui/components/hooks/browser.ts'
import { useRun, useRunState, useThrottledRunState } from '#ui/components/hooks/run-context.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { PaperSectionLink } from '#ui/components/rich-text.tsx'
import { openAndScrollToSidePanel } from '#ui/controls/show-panel.ts'
import { computeTimelineLayout, serverLaneY } from '#ui/debugger/timeline/model/layout.ts'
import { useTimelineMarkerPositions } from '#ui/debugger/timeline/use-marker-positions.ts'
import { formatTraceLines, getTraceOutcome } from './model/text/summary.ts'
import { useCurrentTraceFinding, useTrace, useTraceFindings } from './trace-context.ts'
import type { SeekableTraceProblem } from './worker/protocol.ts'
import '#ui/debugger/timeline/violation-markers.css'
import './styles/trace-workspace.css'
import '#ui/caption/caption.css'

/** Describes the current event or rule violation, with a button that seeks to the next finding. */
export function TraceProblemBar() {
  const finding = useCurrentTraceFinding()
  return (
    <section
      className="live-caption"
      aria-label={tInContext('heading', 'Now')}
      data-violation={finding?.severity}
    >
      {finding === null ? <EventCaption /> : <FindingCaption finding={finding} />}
      {finding !== null && (
        <Button onClick={() => showInPanel('.safety-violation:not(:empty)')}>{t('How it happened')}</Button>
      )}
      <NextFindingButton />
    </section>
  )
}

/** Seeks to the next finding. If the trace has none, it opens the overall result instead. */
function NextFindingButton() {
  const run = useRun()
  const { result } = useTrace()
  const findings = useTraceFindings().toSorted((a, b) => a.eventCount - b.eventCount)
  const eventCount = useThrottledRunState(({ frame }) => frame?.eventCount ?? 0)
  if (result === null)
    return (
      <p className="trace-checking" role="status">
        {t('Checking against the rules of Raft…')}
      </p>
    )
  if (findings.length === 0)
    return (
      <Button onClick={() => showInPanel('.trace-verdict')}>{getResultLabel(getTraceOutcome(result))}</Button>
    )
  // After the last finding, wrap around to the first, unless the playhead is already there.
  const next =
    findings.find((finding) => finding.eventCount > eventCount) ??
    findings.find((finding) => finding.eventCount !== eventCount)
  if (next === undefined) return null
  return (
    <Button onClick={() => seekToEvent(run, next.eventCount)}>
      {SEEK_LABELS[next.severity][findings.length === 1 ? 'only' : 'next']}
    </Button>
  )
}

/** Returns the label of the button that opens the result of a trace without findings. */
function getResultLabel(outcome: ReturnType<typeof getTraceOutcome>): string {
  if (outcome === 'clean') return t('No problems found')
  if (outcome === 'stalled') return t('See how the run ended')
  return t('See what was not checked')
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
    problems: {
      tone: 'bad',
      Icon: X,
      text: t('{count, plural, one {# problem} other {# problems}}', { count: result.problems.length }),
    },
    warnings: {
      tone: 'warn',
      Icon: TriangleAlert,
      text: t('{count, plural, one {# warning} other {# warnings}}', { count: result.warnings.length }),
    },
    stalled: { tone: 'warn', Icon: TriangleAlert, text: t('Stalled at the end') },
    empty: { tone: 'partial', Icon: CircleHelp, text: t('Not checked') },
    partial: { tone: 'partial', Icon: CircleHelp, text: t('Partly checked') },
    clean: { tone: 'good', Icon: Check, text: t('No problems') },
  } as const
  const { tone, Icon, text } = chips[getTraceOutcome(result)]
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

/** Opens the trace panel and scrolls to `selector`, or else to the paragraph that names the current trace line. */
function showInPanel(selector: string): void {
  const find = (part: string) => document.querySelector(`.trace-panel ${part}`)
  openAndScrollToSidePanel('trace')
  // Wait for the next animation frame, since the trace panel may not be mounted yet.
  requestAnimationFrame(() => smoothScrollIntoView(find(selector) ?? find('.trace-location'), 'nearest'))
}

/** A caption that states which Raft rule the current trace event violates, with the offending values. */
function FindingCaption({ finding }: { finding: SeekableTraceProblem }) {
  const at = useThrottledRunState(({ frame }) => frame?.lastEventAt ?? 0)
  const { sentence, section, detail } = finding
  const values = { time: formatMillisWithoutUnit(at), finding: sentence }
  return (
    <div className="live-caption-text">
      <p>
        {finding.severity === 'problem'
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

/** The timeline's height in its style sheet, which is assumed until it has been measured. */
const DEFAULT_TIMELINE_HEIGHT_PX = 190

/** Marks each finding on the timeline with a vertical line and a circle on the row of the server that logged it. */
export function TraceProblemMarkers() {
  const run = useRun()
  const { playback, result } = useTrace()
  const findings = useTraceFindings()
  // Also mark the first violation of each safety property in Figure 3, unless a finding already marks its line.
  const propertyViolations = (result?.violations ?? [])
    .filter(({ line }) => !findings.some((finding) => finding.line === line))
    .map((violation) => ({
      ...violation,
      severity: 'problem' as const,
      sentence: t('{property} is violated.', { property: SAFETY_PROPERTY_TEXT[violation.rule].name }),
    }))
  const servers = useRunState(({ scenario }) => scenario.servers)
  const box = useRef<HTMLDivElement>(null)
  const { height } = useElementSize(box, { height: DEFAULT_TIMELINE_HEIGHT_PX })
  // Moves each marker to the time in its `data-at` attribute, and unhides it while that time is in view.
  useTimelineMarkerPositions(box)
  const layout = computeTimelineLayout(height, servers)
  // A marker's line ends at the top edge of the timeline's band of terms.
  const markerHeight = layout.bandTop
  return (
    <div className="violation-marks" ref={box}>
      {[...propertyViolations, ...findings].map(({ line, sentence, at, server, eventCount, severity }) => (
        <button
          key={`${line} ${sentence}`}
          type="button"
          data-at={at}
          hidden
          style={{ height: markerHeight }}
          data-violation={severity}
          aria-label={t('{label}: {value}', {
            label: SEEK_LABELS[severity].only,
            value: formatTraceLines(playback.metadata, [line]),
          })}
          title={sentence}
          onClick={() => seekToEvent(run, eventCount)}
        >
          <i style={{ top: serverLaneY(layout, server) }} />
        </button>
      ))}
    </div>
  )
}
