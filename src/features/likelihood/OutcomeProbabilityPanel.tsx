import { type ReactNode, useEffect } from 'react'
import type { MonteCarloOutcomeKind } from '#analysis/likelihood/outcome.ts'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import {
  describeOutcomeProbability,
  formatConfidenceInterval,
  formatProbability,
  MONTE_CARLO_OUTCOME_TEXT,
} from '#content/narration/futures/probability.ts'
import type { EventSentence } from '#content/narration/sentence.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { seekToEvent } from '#services/actions/playback.ts'
import { Button } from '#ui/components/Button.tsx'
import { formatInteger, formatMillisWithoutUnit } from '#ui/components/format.ts'
import { tRich } from '#ui/components/rich-message.ts'
import { NarrationSentenceText } from '#ui/components/rich-text.tsx'
import { useRun, useThrottledRunState } from '#ui/hooks/run-context.ts'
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
    <section className="likelihood" aria-label={t('How likely?')}>
      <h3>
        {t('How likely?')} <small>{t('other futures of this scenario')}</small>
      </h3>
      <p className="likelihood-query">
        <label htmlFor="likely-outcome">{t('Outcome to estimate')}</label>{' '}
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
            {t('Stop')}
          </Button>
        ) : (
          <Button small variant="primary" onClick={() => startProbabilityEstimate(run)}>
            {hasPoints ? t('Run again') : t('Start')}
          </Button>
        )}
        {(hasPoints || phase === 'failed') && (
          <Button small onClick={() => clearProbabilityEstimate(run)}>
            {t('Clear chart')}
          </Button>
        )}
        <EstimationProgress />
      </span>
      <p className="visually-hidden" role="status">
        {PHASE_ANNOUNCEMENTS[phase]}
      </p>
      {phase === 'outdated' && (
        <p>
          {t(/* id: estimateOutdated */ 'The scenario has changed, so the earlier results no longer apply.')}
        </p>
      )}
      {phase === 'failed' && (
        <p className="panel-error">
          {joinSentences(t('The estimate stopped because all background workers failed.'), failure ?? '')}
        </p>
      )}
      {hasPoints && (
        <>
          <CurrentEstimate />
          <TurningPointSummary />
          <EstimateTable />
          <p className="safety-explanation">
            {t(
              'The curve above the timeline shows, for each moment, the share of simulated futures that have this outcome. The shaded band is the 95% confidence interval. Click a point to jump to that moment.',
            )}
          </p>
        </>
      )}
      <p className="safety-explanation">
        {t(
          'The simulator continues the scenario a few hundred times from each of several moments in the run, with a different seed each time. It keeps the random values already drawn, such as those for running timers and messages in flight, and draws new ones from then on. The scenario’s own interventions still apply.',
        )}
      </p>
    </section>
  )
}

const PHASE_ANNOUNCEMENTS: Readonly<Record<ProbabilityEstimateState['phase'], string>> = {
  none: '',
  running: t('Simulating futures.'),
  stopped: t('Stopped.'),
  done: t(/* id: estimateComplete */ 'The estimate is complete.'),
  failed: t('The estimate failed.'),
  outdated: t('The scenario has changed.'),
}

function EstimationProgress() {
  const trialCount = useProbabilityEstimate((state) => state.trialCount)
  const seconds = useProbabilityEstimate((state) => state.seconds)
  const phase = useProbabilityEstimate((state) => state.phase)
  const horizon = useProbabilityEstimate((state) => state.horizon)
  if (phase === 'running' && trialCount === 0)
    return <span className="likelihood-stats">{t('Preparing…')}</span>
  if (trialCount === 0) return null
  return (
    <span className="likelihood-stats">
      {t(/* id: estimateStatistics */ '{count} futures in {seconds} s, each simulated up to {time} ms', {
        count: formatInteger(trialCount),
        seconds: seconds.toFixed(1),
        time: formatMillisWithoutUnit(horizon),
      })}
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
        {tRich(/* id: outcomeOccurred */ '<b>The outcome occurred</b> in this run at {time} ms.', {
          time: formatMillisWithoutUnit(point.at),
        })}
      </p>
    )
  const { low, high } = wilsonConfidenceInterval(point.hits, point.trialCount)
  const isAtPlayhead = point.events === events
  const start = isAtPlayhead ? null : `${formatMillisWithoutUnit(point.at)} ms`
  const parts = describeOutcomeProbability({ ...point, low, high }, outcome, start)
  const isBeyond = point === last && !isAtPlayhead && time > point.at
  return (
    <p className="likelihood-here">
      <NarrationSentenceText parts={parts} />
      {isBeyond && (
        <> {t('The estimate ends at that moment. Run it again to extend it to the current time.')}</>
      )}
    </p>
  )
}

/**
 * Reports where the outcome became almost certain, or where its probability rose most, and what happened there.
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
        {isCertain
          ? t('The outcome occurred in every future simulated from the start of the run.')
          : t(/* id: noSharpRise */ 'The probability does not rise sharply at any point.')}
      </p>
    ) : null
  const { before, after, isAlmostCertain } = turningPoint
  const isExact = after.events === before.events + 1
  const values = {
    isExact,
    start: formatMillisWithoutUnit(before.at),
    end: formatMillisWithoutUnit(after.at),
    before: formatProbability(before.probability),
    after: formatProbability(after.probability),
    link: (text: ReactNode) => (
      <button type="button" className="panel-link" onClick={() => seekToEvent(run, after.events)}>
        {text}
      </button>
    ),
  }
  return (
    <div className="likelihood-turning-point">
      <p>
        {isAlmostCertain
          ? tRich(
              /* id: almostCertain */ 'The outcome became almost certain {isExact, select, true {<link>at {end} ms</link>} other {between {start} ms and <link>{end} ms</link>}}: its estimated probability rose from <b>{before}</b> to <b>{after}</b>.',
              values,
            )
          : tRich(
              'The probability rose most {isExact, select, true {<link>at {end} ms</link>} other {between {start} ms and <link>{end} ms</link>}}, from <b>{before}</b> to <b>{after}</b>.',
              values,
            )}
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
      <summary>
        {t('Show {count, plural, one {# moment} other {# moments}} as a table', { count: points.length })}
      </summary>
      <table>
        <thead>
          <tr>
            <th scope="col">{tInContext('time', 'From')}</th>
            <th scope="col">{t('Probability')}</th>
            <th scope="col">{t('95% confidence')}</th>
            <th scope="col">{t('Futures')}</th>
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
                  ? t('happened')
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
