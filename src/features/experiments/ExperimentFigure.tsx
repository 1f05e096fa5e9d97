import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import { formatInteger } from '#ui/components/format.ts'
import type { FeatureSlotProps } from '#ui/extensions/registry.ts'
import { resolveExperiment } from './model/definition.ts'
import { loadExperimentSource } from './model/experiment-source.ts'
import { PlotDrawing } from './plot/PlotDrawing.tsx'
import { layOutPlot } from './plot/plot-layout.ts'
import { ResultsTable } from './results/ResultsTable.tsx'
import { toPlotData } from './results/statistics.ts'
import { runExperiment } from './runner/run-experiment.ts'
import type { ExperimentResults } from './state/store.ts'
import './experiments.css'
import './experiment-step.css'

const WIDTH_PX = 650
const HEIGHT_PX = 300
const FONT_SIZE_PX = 12

/** The plot and table of an experiment, without controls, for an exported slide or the speaker window. */
export function ExperimentFigure({ source }: FeatureSlotProps['experimentFigure']) {
  const [outcome, setOutcome] = useState<ExperimentResults | string | null>(null)

  useEffect(() => {
    const closed = new AbortController()
    void measureInTurn(source, closed.signal).then((settled) => closed.signal.aborted || setOutcome(settled))
    return () => closed.abort()
  }, [source])
  if (outcome === null) return <p aria-busy="true">{t('Running the experiment…')}</p>
  if (typeof outcome === 'string') return <p role="alert">{outcome}</p>
  const data = toPlotData(outcome)
  const { runs, limit } = outcome.experiment
  return (
    <figure className="experiment-still">
      <svg
        viewBox={`0 0 ${WIDTH_PX} ${HEIGHT_PX}`}
        role="img"
        aria-label={t('Plot: {valueTitle}', { valueTitle: data.valueTitle })}
      >
        <PlotDrawing layout={layOutPlot(data, WIDTH_PX, HEIGHT_PX, FONT_SIZE_PX)} />
      </svg>
      <ResultsTable results={outcome} />
      <figcaption className="experiment-footnote">
        {t('Runs per series: {runs}. Time limit: {limit} ms.', {
          runs: formatInteger(runs),
          limit: formatInteger(limit / 1000),
        })}
      </figcaption>
    </figure>
  )
}

let queue: Promise<unknown> = Promise.resolve()

/**
 * Runs an experiment after those requested earlier, because each one occupies every worker. Resolves to an error
 * message for the user if it fails.
 */
function measureInTurn(source: string, signal: AbortSignal): Promise<ExperimentResults | string> {
  const measure = async () => {
    const definition = await loadExperimentSource(source)
    const experiment = resolveExperiment(definition)
    const measurements = await runExperiment(experiment, { signal, onProgress() {} })
    return { definition, experiment, measurements }
  }
  const outcome = queue.then(measure).catch(getErrorMessage)
  queue = outcome
  return outcome
}
