import { Play } from 'lucide-react'
import { memo } from 'react'
import { t } from '#core/i18n/translate.ts'
import { formatInteger } from '#ui/components/format.ts'
import { findRunAtQuantile } from '../model/experiment.ts'
import { findPaperResult, isFigure16Setup } from '../model/figure-16.ts'
import { getWorstQuantile } from '../model/metric-text.ts'
import { SeriesSymbol, seriesColor } from '../plot/PlotDrawing.tsx'
import type { ExperimentResults } from '../state/store.ts'
import { formatStatistic, STATISTICS, toPlotData } from './statistics.ts'
import '../styles/experiments.css'

interface Props {
  readonly results: ExperimentResults
  /** Called with the index of the series that the pointer or the focus is on, or with `null`. */
  readonly onEmphasize?: (series: number | null) => void
  /** Called with the indexes of a series and a run to replay. If it is omitted, the table has no buttons. */
  readonly onWatch?: (series: number, run: number) => void
}

/**
 * The table below an experiment's plot, which is also the plot's legend. Each row gives the statistics of one series,
 * with buttons that replay its median and worst runs. Two columns appear only when needed: the number of runs that were
 * stopped unfinished, and the result that the Raft paper reports for the same setup.
 */
export const ResultsTable = memo(function ResultsTable({ results, onEmphasize, onWatch }: Props) {
  const { definition, experiment } = results
  const { series, seriesTitle, valueTitle } = toPlotData(results)
  const unfinishedCounts = series.map(
    ({ measurements }) => measurements.filter(({ isFinished }) => !isFinished).length,
  )
  const paperResults = experiment.series.map(({ scenario }) =>
    isFigure16Setup(definition) ? findPaperResult(scenario) : null,
  )
  const hasUnfinished = unfinishedCounts.some((count) => count > 0)
  const hasPaper = paperResults.some((result) => result !== null)
  const watchButtons = [
    {
      name: t('Typical'),
      quantile: 0.5,
      describe: (series: string) => t('Typical run of {series}', { series }),
    },
    {
      name: t('Worst'),
      quantile: getWorstQuantile(experiment.metric),
      describe: (series: string) => t('Worst run of {series}', { series }),
    },
  ]
  return (
    <div className="experiment-table">
      <table
        aria-label={valueTitle}
        onPointerLeave={() => onEmphasize?.(null)}
        onBlur={() => onEmphasize?.(null)}
      >
        <thead>
          <tr>
            <th scope="col">{seriesTitle}</th>
            {STATISTICS.map((column) => (
              <th key={column.id} scope="col" data-statistic={column.id}>
                {'fullName' in column ? <abbr title={column.fullName}>{column.name}</abbr> : column.name}
              </th>
            ))}
            {hasUnfinished && <th scope="col">{t('Unfinished')}</th>}
            {hasPaper && <th scope="col">{t('The paper')}</th>}
            {onWatch && <th scope="col">{t('Watch')}</th>}
          </tr>
        </thead>
        <tbody>
          {series.map(({ label, measurements }, i) => (
            <tr
              key={seriesColor(i) + label}
              onPointerEnter={({ pointerType }) => pointerType !== 'touch' && onEmphasize?.(i)}
              onFocus={() => onEmphasize?.(i)}
            >
              <th scope="row" style={{ color: seriesColor(i) }}>
                <svg viewBox="0 0 20 20" aria-hidden="true">
                  <SeriesSymbol series={i} x={10} y={10} size={15} />
                </svg>
                {label}
              </th>
              {STATISTICS.map(({ id, quantile }) => (
                <td key={id} data-statistic={id}>
                  {formatStatistic(experiment.metric, measurements, quantile)}
                </td>
              ))}
              {hasUnfinished && <td>{formatInteger(unfinishedCounts[i] ?? 0)}</td>}
              {hasPaper && <td className="experiment-paper">{paperResults[i]}</td>}
              {onWatch && (
                <td>
                  {watchButtons.map(({ name, quantile, describe }) => (
                    <button
                      key={name}
                      type="button"
                      className="text-button experiment-link"
                      aria-label={describe(label)}
                      onClick={() => onWatch(i, findRunAtQuantile(measurements, quantile))}
                    >
                      <Play aria-hidden="true" /> {name}
                    </button>
                  ))}
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  )
})
