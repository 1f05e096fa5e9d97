import { useEffect, useState } from 'react'
import { t } from '#core/i18n/translate.ts'
import { getErrorMessage } from '#services/ui-state/errors.ts'
import type { FeatureSlotProps } from '#ui/components/extensions/registry.ts'
import { formatInteger } from '#ui/components/format.ts'
import { resolveExperiment } from './model/definition.ts'
import { loadExperimentSource } from './model/experiment-source.ts'
import { PlotDrawing } from './plot/PlotDrawing.tsx'
import { layOutPlot } from './plot/plot-layout.ts'
import { ResultsTable } from './results/ResultsTable.tsx'
import { toPlotData } from './results/statistics.ts'
import { runExperiment } from './runner/run-experiment.ts'
import type { ExperimentResults } from './state/store.ts'
import './styles/experiment-step.css'
import './styles/experiments.css'

const WIDTH_PX = 650
const HEIGHT_PX = 300
const FONT_SIZE_PX = 12

type Outcome =
  | { readonly kind: 'measured'; readonly results: ExperimentResults }
  | { readonly kind: 'failed'; readonly message: string }

/** Runs an experiment and shows its plot and table without controls, for an exported slide or the speaker window. */
export function ExperimentFigure({ source }: FeatureSlotProps['experimentFigure']) {
  const [outcome, setOutcome] = useState<Outcome | null>(null)

  useEffect(() => {
    const controller = new AbortController()
    void enqueueExperiment(source, controller.signal).then((result) => {
      if (!controller.signal.aborted) setOutcome(result)
    })
    return () => controller.abort()
  }, [source])
  if (outcome === null) return <p aria-busy="true">{t('Running the experiment…')}</p>
  if (outcome.kind === 'failed') return <p role="alert">{outcome.message}</p>
  const { results } = outcome
  const data = toPlotData(results)
  const { runs, limit } = results.experiment
  return (
    <figure className="experiment-still">
      <svg
        viewBox={`0 0 ${WIDTH_PX} ${HEIGHT_PX}`}
        role="img"
        aria-label={t('Plot: {valueTitle}', { valueTitle: data.valueTitle })}
      >
        <PlotDrawing layout={layOutPlot(data, WIDTH_PX, HEIGHT_PX, FONT_SIZE_PX)} />
      </svg>
      <ResultsTable results={results} />
      <figcaption className="experiment-footnote">
        {t('Runs per series: {runs}. Time limit: {limit} ms.', {
          runs: formatInteger(runs),
          limit: formatInteger(limit / 1000),
        })}
      </figcaption>
    </figure>
  )
}

/** Resolves when every experiment that a figure has requested so far has ended. */
let queue: Promise<unknown> = Promise.resolve()

/** Runs an experiment after those requested earlier, because each one occupies every worker. Never rejects. */
function enqueueExperiment(source: string, signal: AbortSignal): Promise<Outcome> {
  const measure = async (): Promise<Outcome> => {
    const definition = await loadExperimentSource(source)
    const experiment = resolveExperiment(definition)
    const measurements = await runExperiment(experiment, { signal, onProgress() {} })
    return { kind: 'measured', results: { definition, experiment, measurements } }
  }
  const outcome = queue
    .then(measure)
    .catch((error): Outcome => ({ kind: 'failed', message: getErrorMessage(error) }))
  queue = outcome
  return outcome
}
