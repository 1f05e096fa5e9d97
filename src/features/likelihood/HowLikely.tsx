import { useEffect } from 'react'
import type { SampledOutcome } from '../../analysis/likelihood/outcome.ts'
import { SAMPLED_OUTCOME_TEXT } from '../../content/narration/futures/probability.ts'
import { Button } from '../../ui/components/Button.tsx'
import { formatInteger, formatMillis } from '../../ui/components/format.ts'
import { useRun, useThrottledRunState } from '../../ui/hooks/run-context.ts'
import { CurrentEstimate } from './FromHere.tsx'
import {
  clearLikelihoodEstimate,
  estimateLikelihoodAt,
  type LikelihoodState,
  setLikelihoodOutcome,
  startLikelihoodEstimate,
  stopLikelihoodEstimate,
} from './likely.ts'
import { EstimateTable } from './Moments.tsx'
import { TurningPointSummary } from './TurnWords.tsx'
import { useLikelihoodState } from './use-likely.ts'
import './likely.css'

const OUTCOMES = Object.keys(SAMPLED_OUTCOME_TEXT) as SampledOutcome[]
/** How long the playhead must stay in place before its position is sampled. */
const SAMPLE_DEBOUNCE_MS = 250

/**
 * The "How likely?" panel, which estimates an outcome's probability by rerunning the scenario with other
 * seeds.
 */
export function LikelihoodPanel() {
  const run = useRun()
  const outcome = useLikelihoodState((state) => state.outcome)
  const phase = useLikelihoodState((state) => state.phase)
  const failure = useLikelihoodState((state) => state.failure)
  const hasPoints = useLikelihoodState(({ points }) => points.length > 0)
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
          onChange={({ target }) => setLikelihoodOutcome(run, target.value as SampledOutcome)}
        >
          {OUTCOMES.map((one) => (
            <option key={one} value={one}>
              {SAMPLED_OUTCOME_TEXT[one].label}
            </option>
          ))}
        </select>
      </p>
      <p className="safety-explanation">{SAMPLED_OUTCOME_TEXT[outcome].description}</p>
      <span className="panel-actions">
        {phase === 'running' ? (
          <Button small onClick={() => stopLikelihoodEstimate(run)}>
            Stop
          </Button>
        ) : (
          <Button small variant="primary" onClick={() => startLikelihoodEstimate(run)}>
            {hasPoints ? 'Try anew' : 'Start'}
          </Button>
        )}
        {(hasPoints || phase === 'failed') && (
          <Button small onClick={() => clearLikelihoodEstimate(run)}>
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
        From moments along its history the scenario goes on a few hundred times, each time with other luck:
        what has been drawn by then stays, such as timers that run and messages on their way; all later chance
        is drawn anew. The scenario’s own interventions stay.
      </p>
    </section>
  )
}

const PHASE_ANNOUNCEMENTS: Readonly<Record<LikelihoodState['phase'], string>> = {
  none: '',
  running: 'Futures are being tried.',
  stopped: 'Stopped.',
  done: 'All futures have been tried.',
  failed: 'No futures can be tried.',
  outdated: 'The scenario has changed.',
}

function EstimationProgress() {
  const tried = useLikelihoodState((state) => state.tried)
  const seconds = useLikelihoodState((state) => state.seconds)
  const phase = useLikelihoodState((state) => state.phase)
  const horizon = useLikelihoodState((state) => state.horizon)
  if (phase === 'running' && tried === 0) return <span className="likelihood-stats">Getting ready…</span>
  if (tried === 0) return null
  return (
    <span className="likelihood-stats">
      {formatInteger(tried)} futures in {seconds.toFixed(1)} s, each followed to {formatMillis(horizon)} ms
    </span>
  )
}

/** Adds a sample point wherever the user pauses. */
function useSampleAtPlayhead(): void {
  const run = useRun()
  const events = useThrottledRunState(({ frame, playing }) =>
    playing || frame === null ? null : frame.events,
  )
  const at = useThrottledRunState(({ frame }) => frame?.at ?? null)
  const phase = useLikelihoodState((state) => state.phase)
  const isWithin = useLikelihoodState(({ points }) => at !== null && at <= (points.at(-1)?.at ?? -1))
  useEffect(() => {
    if (events === null || at === null || !isWithin || (phase !== 'running' && phase !== 'done')) return
    const timer = setTimeout(() => estimateLikelihoodAt(run, { events, at }), SAMPLE_DEBOUNCE_MS)
    return () => clearTimeout(timer)
  }, [events, at, isWithin, phase, run])
}
