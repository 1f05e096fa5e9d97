import { useEffect } from 'react'
import type { MonteCarloOutcomeKind } from '../../analysis/likelihood/outcome.ts'
import { describeFact } from '../../content/narration/facts/describe-fact.ts'
import {
  describeOutcomeProbability,
  formatConfidenceInterval,
  formatProbability,
  MONTE_CARLO_OUTCOME_TEXT,
} from '../../content/narration/futures/probability.ts'
import type { EventSentence } from '../../content/narration/sentence.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import { seekToEvent } from '../../services/actions/playback.ts'
import { Button } from '../../ui/components/Button.tsx'
import { formatInteger, formatMillisWithoutUnit } from '../../ui/components/format.ts'
import { NarrationSentenceText } from '../../ui/components/rich-text.tsx'
import { useRun, useThrottledRunState } from '../../ui/hooks/run-context.ts'
import {
  clearProbabilityEstimate,
  type ProbabilityEstimateState,
  requestProbabilityAtPosition,
  setOutcomeToEstimate,
  startProbabilityEstimate,
  stopProbabilityEstimate,
  useProbabilityEstimate,
  wilsonConfidenceInterval,
} from './estimation.ts'
import './likelihood-panel.css'

const OUTCOMES = Object.keys(MONTE_CARLO_OUTCOME_TEXT) as MonteCarloOutcomeKind[]
/** How long the playhead must rest before the probability at its position is estimated. */
const SAMPLE_DEBOUNCE_MS = 250

/**
 * The "How likely?" panel, which estimates an outcome's probability by rerunning the scenario with other
 * seeds.
 */
export function OutcomeProbabilityPanel() {
  const run = useRun()
  const outcome = useProbabilityEstimate((state) => state.outcome)
  const phase = useProbabilityEstimate((state) => state.phase)
  const failure = useProbabilityEstimate((state) => state.failure)
  const hasPoints = useProbabilityEstimate(({ points }) => points.length > 0)
  useSampleAtPlayhead()
  return (
    <section className="likelihood" aria-label="How likely?">
      <h3>
        How likely? <small>other futures of this scenario</small>
      </h3>
      <p className="likelihood-query">
        <label htmlFor="likely-outcome">How many of the futures come to</label>{' '}
        <select
          id="likely-outcome"
          className="panel-select small"
          value={outcome}
          onChange={({ target }) => setOutcomeToEstimate(run, target.value as MonteCarloOutcomeKind)}
        >
          {OUTCOMES.map((choice) => (
            <option key={choice} value={choice}>
              {MONTE_CARLO_OUTCOME_TEXT[choice].label}
            </option>
          ))}
        </select>
      </p>
      <p className="safety-explanation">{MONTE_CARLO_OUTCOME_TEXT[outcome].description}</p>
      <span className="panel-actions">
        {phase === 'running' ? (
          <Button small onClick={() => stopProbabilityEstimate(run)}>
            Stop
          </Button>
        ) : (
          <Button small variant="primary" onClick={() => startProbabilityEstimate(run)}>
            {hasPoints ? 'Try anew' : 'Start'}
          </Button>
        )}
        {(hasPoints || phase === 'failed') && (
          <Button small onClick={() => clearProbabilityEstimate(run)}>
            Take the curve away
          </Button>
        )}
        <EstimationProgress />
      </span>
      <p className="visually-hidden" role="status">
        {PHASE_ANNOUNCEMENTS[phase]}
      </p>
      {phase === 'outdated' && <p>The scenario has changed, so what was found before no longer holds.</p>}
      {phase === 'failed' && <p className="panel-error">Nobody is left to try futures. {failure}</p>}
      {hasPoints && (
        <>
          <CurrentEstimate />
          <TurningPointSummary />
          <EstimateTable />
          <p className="safety-explanation">
            The curve above the timeline shows the share of the futures from each moment, and round it,
            shaded, where it can be with 95 % confidence. A click on a point goes to its moment.
          </p>
        </>
      )}
      <p className="safety-explanation">
        From moments along its history the scenario goes on a few hundred times, each time with another seed:
        what has been drawn by then stays, such as timers that run and messages on their way; all later chance
        is drawn anew. The scenario’s own interventions stay.
      </p>
    </section>
  )
}

const PHASE_ANNOUNCEMENTS: Readonly<Record<ProbabilityEstimateState['phase'], string>> = {
  none: '',
  running: 'Futures are being tried.',
  stopped: 'Stopped.',
  done: 'All futures have been tried.',
  failed: 'No futures can be tried.',
  outdated: 'The scenario has changed.',
}

function EstimationProgress() {
  const trialCount = useProbabilityEstimate((state) => state.trialCount)
  const seconds = useProbabilityEstimate((state) => state.seconds)
  const phase = useProbabilityEstimate((state) => state.phase)
  const horizon = useProbabilityEstimate((state) => state.horizon)
  if (phase === 'running' && trialCount === 0) return <span className="likelihood-stats">Getting ready…</span>
  if (trialCount === 0) return null
  return (
    <span className="likelihood-stats">
      {formatInteger(trialCount)} futures in {seconds.toFixed(1)} s, each followed to{' '}
      {formatMillisWithoutUnit(horizon)} ms
    </span>
  )
}

/** Requests a probability estimate at the playhead whenever playback is paused. */
function useSampleAtPlayhead(): void {
  const run = useRun()
  const events = useThrottledRunState(({ frame, playing }) =>
    playing || frame === null ? null : frame.events,
  )
  const at = useThrottledRunState(({ frame }) => frame?.at ?? null)
  const phase = useProbabilityEstimate((state) => state.phase)
  const isWithin = useProbabilityEstimate(({ points }) => at !== null && at <= (points.at(-1)?.at ?? -1))
  useEffect(() => {
    if (events === null || at === null || !isWithin || (phase !== 'running' && phase !== 'done')) return
    const timer = setTimeout(() => requestProbabilityAtPosition(run, { events, at }), SAMPLE_DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [events, at, isWithin, phase, run])
}

/** Shows the outcome's estimated probability at the playhead, or at the last sampled point before it. */
function CurrentEstimate() {
  const events = useThrottledRunState(({ frame }) => frame?.events ?? 0)
  const time = useThrottledRunState(({ frame }) => frame?.time ?? 0)
  const points = useProbabilityEstimate((state) => state.points)
  const outcome = useProbabilityEstimate((state) => state.outcome)
  const point = points.findLast((sample) => sample.events <= events)
  const last = points.at(-1)
  if (point === undefined) return null
  if (point.hasOccurred)
    return (
      <p className="likelihood-here">
        <b>It happened</b> in this run, at {formatMillisWithoutUnit(point.at)} ms.
      </p>
    )
  const { low, high } = wilsonConfidenceInterval(point.hits, point.trialCount)
  const [subject, predicate] = describeOutcomeProbability({ ...point, low, high }, outcome)
  const isAtPlayhead = point.events === events
  const isBeyond = point === last && !isAtPlayhead && time > point.at
  return (
    <p className="likelihood-here">
      <b>{subject}</b> from {isAtPlayhead ? 'here' : `${formatMillisWithoutUnit(point.at)} ms`} {predicate}.
      {isBeyond && ' That is as far as the history was known: try anew to have it up to here.'}
    </p>
  )
}

/**
 * Reports where the outcome became unavoidable, or where its probability rose most, and what happened there.
 */
function TurningPointSummary() {
  const run = useRun()
  const turningPoint = useProbabilityEstimate((state) => state.turningPoint)
  const isDone = useProbabilityEstimate(({ phase }) => phase === 'done')
  const isCertain = useProbabilityEstimate(({ points }) =>
    points.every(({ probability }) => probability === 1),
  )
  if (turningPoint === null)
    return isDone ? (
      <p>
        {isCertain ? 'It was bound to come from the start.' : 'At no moment does the share rise by much.'}
      </p>
    ) : null
  const { before, after, unavoidable } = turningPoint
  const isExact = after.events === before.events + 1
  return (
    <div className="likelihood-turning-point">
      <p>
        {unavoidable ? 'It became unavoidable' : 'It became likelier by most'}{' '}
        {isExact ? '' : `between ${formatMillisWithoutUnit(before.at)} ms and `}
        <button type="button" className="panel-link" onClick={() => seekToEvent(run, after.events)}>
          {isExact ? 'at ' : ''}
          {formatMillisWithoutUnit(after.at)} ms
        </button>
        : <b>{formatProbability(before.probability)}</b> of the futures before,{' '}
        <b>{formatProbability(after.probability)}</b> after.
      </p>
      {isExact &&
        describeNotableFacts(after.facts).map((sentence, i) => (
          <p key={i} className="safety-explanation">
            <NarrationSentenceText parts={sentence.parts} />
          </p>
        ))}
    </div>
  )
}

/** Describes each important fact in a sentence. If none is important, describes just the first fact. */
function describeNotableFacts(facts: readonly Fact[]): readonly EventSentence[] {
  const sentences = facts.map(describeFact)
  const notable = sentences.filter(({ importance }) => importance !== 'quiet')
  return notable.length > 0 ? notable : sentences.slice(0, 1)
}

/** Lists the points of the probability curve as an accessible table. */
function EstimateTable() {
  const run = useRun()
  const points = useProbabilityEstimate((state) => state.points)
  return (
    <details className="likelihood-table">
      <summary>{points.length} moments as a table</summary>
      <table>
        <thead>
          <tr>
            <th scope="col">From</th>
            <th scope="col">Share</th>
            <th scope="col">95 % confidence</th>
            <th scope="col">Futures</th>
          </tr>
        </thead>
        <tbody>
          {points.map((point) => (
            <tr key={point.events}>
              <th scope="row">
                <button type="button" className="panel-link" onClick={() => seekToEvent(run, point.events)}>
                  {formatMillisWithoutUnit(point.at)} ms
                </button>
              </th>
              <td>{formatProbability(point.probability)}</td>
              <td>
                {point.hasOccurred
                  ? 'came about'
                  : formatConfidenceInterval({
                      ...point,
                      ...wilsonConfidenceInterval(point.hits, point.trialCount),
                    })}
              </td>
              <td>{point.hasOccurred ? '–' : point.trialCount}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </details>
  )
}
