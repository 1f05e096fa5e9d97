import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { isPresenting, useUiState } from '#services/ui-state/ui-store.ts'
import type { FeatureSlotProps } from '#ui/components/extensions/registry.ts'
import { ExperimentControls, SetupButton } from './ExperimentControls.tsx'
import { ResultsView } from './results/ResultsView.tsx'
import { reserveTrialWorker } from './runner/trial-workers.ts'
import { useExperimentFromSource } from './state/persistence.ts'
import { useExperimentState } from './state/store.ts'
import './styles/experiment-step.css'
import './styles/experiments.css'

/**
 * Runs an experiment and shows its results as one step of a lesson. The presenter can move the sliders, which does not
 * change the lesson.
 */
export function ExperimentSlide({ source, onWatch }: FeatureSlotProps['experimentView']) {
  const { definition, error } = useExperimentFromSource(source)
  const presenting = useUiState(isPresenting)
  const [showsControls, setShowsControls] = useState(false)
  // The controls have a run count of their own, except in present mode, which hides it.
  const showsRunCount = presenting || !showsControls
  return (
    <div className="experiments experiment-slide" data-presenting={presenting || undefined}>
      {error !== null && (
        <main className="experiment-results">
          <p className="notice bad" role="alert">
            {error}
          </p>
        </main>
      )}
      {definition !== null && (
        <>
          <div className="experiment-panes">
            <ResultsView definition={definition} onWatch={onWatch} />
            {showsControls && <ExperimentControls definition={definition} />}
          </div>
          <section className="experiment-presenter presenter-only" aria-label={t('Experiment')}>
            {showsRunCount && <RunCount total={definition.runs * definition.vary.length} />}
            <SetupButton isPressed={showsControls} onChange={setShowsControls} />
          </section>
        </>
      )}
    </div>
  )
}

/**
 * Prepares for the experiments of a lecture, and draws nothing. It keeps a worker running while it is mounted. Since it
 * shares this lazily loaded module with `ExperimentSlide`, rendering it also downloads that component ahead of time.
 */
export function ExperimentPreloader() {
  useEffect(reserveTrialWorker, [])
  return null
}

function RunCount({ total }: { total: number }) {
  const completed = useExperimentState((state) => state.completed)
  return (
    <span className="tabular">{t('{completed, number} of {total, number} runs', { completed, total })}</span>
  )
}
