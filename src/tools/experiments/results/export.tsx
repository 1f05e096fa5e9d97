import { flushSync } from 'react-dom'
import { createRoot } from 'react-dom/client'
import { joinSentences } from '#core/i18n/join.ts'
import { t, tInContext } from '#core/i18n/translate.ts'
import { downloadFile } from '#services/persistence/files.ts'
import { formatScenarioTitle, toScenarioFileName } from '#services/persistence/names.ts'
import { showToast } from '#services/ui-state/ui-store.ts'
import { formatInteger } from '#ui/components/format.ts'
import { serializeSvgElement } from '#ui/sharing/svg-export/serialize-svg.ts'
import { rasterizeToPng, type SvgImage, toSvgImage } from '#ui/sharing/svg-export/svg-image.ts'
import { loadExportFonts } from '#ui/sharing/svg-export/svg-text.ts'
import { serializeExperiment } from '../model/experiment-file.ts'
import { PlotDrawing, SeriesSymbol, seriesColor } from '../plot/PlotDrawing.tsx'
import { layOutPlot } from '../plot/plot-layout.ts'
import { startsWithSites } from '../state/parameters.ts'
import { type ExperimentResults, experimentStore } from '../state/store.ts'
import {
  formatResultsAsCsv,
  formatStatistic,
  getExperimentTitle,
  STATISTICS,
  toPlotData,
} from './statistics.ts'
import '#ui/sharing/svg-export/offscreen.css'

const WIDTH_PX = 1120
const MARGIN_PX = 24
const HEADING_HEIGHT_PX = 84
const PLOT_HEIGHT_PX = 420
const ROW_HEIGHT_PX = 24
const COLUMN_WIDTH_PX = 112
const FONT_SIZE_PX = 14
const TITLE_FONT_SIZE_PX = 22
const TITLE_BASELINE_PX = 42
const SUBTITLE_BASELINE_PX = 66
/** The center of a series' symbol, relative to the left end of its row's baseline. */
const SYMBOL_CENTER_PX = { x: 7, y: -5 }
const SERIES_LABEL_INDENT_PX = 20
/** The PNG has this many pixels per pixel of the SVG, in each direction. */
const PNG_SCALE = 2
/** Message loss is stored in parts per million. */
const PPM_PER_PERCENT = 10_000

/**
 * Downloads the open experiment's definition (JSON), its results (CSV) or its plot with a table of the series (SVG or
 * PNG), and reports the outcome in a toast.
 */
export async function exportExperiment(format: 'file' | 'csv' | 'svg' | 'png'): Promise<void> {
  const { definition, results } = experimentStore.getState()
  if (definition === null) return
  const save = (extension: string, content: BlobPart, type: string) => {
    // Name the file like a scenario's, `<title>.whitewater.json`, but with this format's extension.
    const name = toScenarioFileName(getExperimentTitle(definition)).replace('whitewater.json', extension)
    downloadFile(name, content, type)
    showToast(t('Saved as {name}', { name }))
  }
  if (format === 'file')
    return save('experiment.json', `${serializeExperiment(definition)}\n`, 'application/json')
  if (results?.definition !== definition) return showToast(t('There are no results to export yet.'))
  if (format === 'csv') return save('csv', formatResultsAsCsv(results), 'text/csv')
  try {
    await loadExportFonts()
    const image = renderFigure(results)
    if (format === 'svg') save('svg', image.svg, 'image/svg+xml')
    else save('png', await rasterizeToPng(image, PNG_SCALE), 'image/png')
  } catch {
    showToast(t('The browser could not create the image. Try another format.'), 'bad')
  }
}

/** Renders the title, plot and table as a standalone image in the light theme. */
function renderFigure(results: ExperimentResults): SvgImage {
  // The figure is mounted offscreen, because serializing it reads the styles that the page gives it.
  const container = document.createElement('div')
  container.className = 'export-offscreen'
  container.dataset['theme'] = 'light'
  document.body.append(container)
  const root = createRoot(container)
  try {
    flushSync(() => root.render(<Figure results={results} />))
    // One row per series, one for the column headings, and one as the bottom margin.
    const rowCount = results.measurements.length + 2
    const height = HEADING_HEIGHT_PX + PLOT_HEIGHT_PX + rowCount * ROW_HEIGHT_PX
    return toSvgImage(
      [...container.children].map((child) => serializeSvgElement(child)),
      { width: WIDTH_PX, height, title: getExperimentTitle(results.definition) },
    )
  } finally {
    root.unmount()
    container.remove()
  }
}

function Figure({ results }: { results: ExperimentResults }) {
  const { definition, experiment } = results
  const { name } = definition.scenario
  const data = toPlotData(results)
  const width = WIDTH_PX - 2 * MARGIN_PX
  const columns = [
    ...STATISTICS.map((column) => column.name),
    tInContext('count', 'Runs'),
    `${t('Unfinished')} ×`,
  ]
  // The cells are right-aligned, and the last one ends at the right margin.
  const renderCells = (cells: readonly string[]) =>
    cells.map((cell, i) => (
      <text key={columns[i]} x={width - (cells.length - 1 - i) * COLUMN_WIDTH_PX} textAnchor="end">
        {cell}
      </text>
    ))
  return (
    <svg aria-hidden="true" fontSize={FONT_SIZE_PX} fill="var(--ink)">
      <g transform={`translate(${MARGIN_PX} 0)`}>
        <text y={TITLE_BASELINE_PX} fontSize={TITLE_FONT_SIZE_PX} fontWeight={650}>
          {getExperimentTitle(definition)}
        </text>
        <text y={SUBTITLE_BASELINE_PX} fill="var(--ink-2)">
          {joinSentences(
            t('Scenario: {name}. Time limit: {limit} ms.', {
              name: formatScenarioTitle(name),
              limit: formatInteger(experiment.limit / 1000),
            }),
            describeNetwork(results),
          )}
        </text>
        <g transform={`translate(0 ${HEADING_HEIGHT_PX})`}>
          <PlotDrawing layout={layOutPlot(data, width, PLOT_HEIGHT_PX, FONT_SIZE_PX)} />
        </g>
        <g transform={`translate(0 ${HEADING_HEIGHT_PX + PLOT_HEIGHT_PX + ROW_HEIGHT_PX})`}>
          <g fontWeight={650}>
            <text>{data.seriesTitle}</text>
            {renderCells(columns)}
          </g>
          {data.series.map(({ label, measurements }, i) => (
            <g key={seriesColor(i) + label} transform={`translate(0 ${(i + 1) * ROW_HEIGHT_PX})`}>
              <SeriesSymbol series={i} {...SYMBOL_CENTER_PX} size={FONT_SIZE_PX} />
              <text x={SERIES_LABEL_INDENT_PX} fontWeight={650} fill={seriesColor(i)}>
                {label}
              </text>
              {renderCells([
                ...STATISTICS.map(({ quantile }) =>
                  formatStatistic(experiment.metric, measurements, quantile),
                ),
                formatInteger(measurements.length),
                formatInteger(measurements.filter(({ isFinished }) => !isFinished).length),
              ])}
            </g>
          ))}
        </g>
      </g>
    </svg>
  )
}

/**
 * Describes the latency and message loss. Returns an empty string if they differ between the series, or if the servers
 * are placed in sites, whose latencies apply instead.
 */
function describeNetwork({ definition, experiment }: ExperimentResults): string {
  const descriptions = new Set(
    experiment.series.map(({ scenario: { settings } }) =>
      t('One-way latency: {min}–{max} ms. Message loss: {loss}%.', {
        min: settings.latencyMin / 1000,
        max: settings.latencyMax / 1000,
        loss: settings.loss / PPM_PER_PERCENT,
      }),
    ),
  )
  if (descriptions.size > 1 || startsWithSites(definition.scenario)) return ''
  const [description = ''] = descriptions
  return description
}
