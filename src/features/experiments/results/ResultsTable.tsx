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

interface Props {
  readonly results: ExperimentResults
  /** Called with the index of the series that the pointer or the focus is on, or with `null`. */
  readonly onEmphasize?: (series: number | null) => void
  /** Without it, the table offers no runs to watch. */
  readonly onWatch?: (series: number, run: number) => void
}

/** The percentiles of each series, with its typical and worst runs. The table is also the plot's legend. */
export const ResultsTable = memo(function ResultsTable({ results, onEmphasize, onWatch }: Props) {
  const { definition, experiment } = results
  const { series, seriesTitle, valueTitle } = toPlotData(results)
  const unfinished = series.map(
    ({ measurements }) => measurements.filter(({ isFinished }) => !isFinished).length,
  )
  const paper = experiment.series.map(({ scenario }) =>
    isFigure16Setup(definition) ? findPaperResult(scenario) : null,
  )
  const [hasUnfinished, hasPaper] = [unfinished.some(Boolean), paper.some(Boolean)]
  const shortcuts = [
    [t('Typical'), 0.5, (series: string) => t('Typical run of {series}', { series })],
    [
      t('Worst'),
      getWorstQuantile(experiment.metric),
      (series: string) => t('Worst run of {series}', { series }),
    ],
  ] as const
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
              {hasUnfinished && <td>{formatInteger(unfinished[i] ?? 0)}</td>}
              {hasPaper && <td className="experiment-paper">{paper[i]}</td>}
              {onWatch && (
                <td>
                  {shortcuts.map(([name, quantile, describe]) => (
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
