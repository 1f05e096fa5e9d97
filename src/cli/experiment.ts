// `whitewater experiment`: simulates a scenario with many seeds and prints the distribution of a metric, such as the
// time to elect a leader. An experiment compares several series, each a variant of the scenario, and each series gets
// one row of the table. A trial is one run of one series.

import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { cleanUrlFragment } from '#core/scenario/encoding/clean-fragment.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { describeOlderEngine, type Scenario } from '#core/scenario/scenario.ts'
import { BUILT_IN_EXPERIMENTS, findBuiltInExperiment } from '#tools/experiments/model/built-in.ts'
import {
  type ExperimentDefinition,
  InvalidExperimentError,
  resolveExperiment,
} from '#tools/experiments/model/definition.ts'
import {
  type Experiment,
  findRunAtQuantile,
  type SeriesSummary,
  summarizeSeries,
} from '#tools/experiments/model/experiment.ts'
import { parseExperimentFile } from '#tools/experiments/model/experiment-file.ts'
import { loadExperimentSource } from '#tools/experiments/model/experiment-source.ts'
import { explainRun } from '#tools/experiments/model/explain-run.ts'
import { findPaperResult, isFigure16Setup } from '#tools/experiments/model/figure-16.ts'
import { getWorstQuantile, METRIC_TEXT } from '#tools/experiments/model/metric-text.ts'
import { METRICS, type Measurement } from '#tools/experiments/model/metrics.ts'
import { TrialMeasurer } from '#tools/experiments/model/trial-measurer.ts'
import { parseArguments, printError, printOutput, runCliCommand, UsageError } from './command.ts'
import { readTextFile } from './read-text-file.ts'

const USAGE = `Usage: experiment NAME|FILE|LINK [--json]
  NAME    one of: ${BUILT_IN_EXPERIMENTS.map(({ id }) => id).join(', ')}
  FILE    an experiment file (docs/experiments.md)
  LINK    the address of an experiment on the Experiments page
  --json  print one JSON object instead of a table`

const COLUMNS = ['runs', 'unfinished', 'median', 'mean', 'p99', 'max'] as const
const COLUMN_WIDTH = 12

interface SeriesResult {
  readonly summary: SeriesSummary
  /** The scenario that replays the run with the worst value of the metric. */
  readonly worstRun: Scenario
}

async function main(): Promise<void> {
  const { values, positionals } = parseArguments(USAGE, {
    allowPositionals: true,
    options: { json: { type: 'boolean' } },
  })
  const [source] = positionals
  if (source === undefined || positionals.length > 1) throw new UsageError(USAGE)
  const { definition, experiment, trials } = await runExperiment(source)
  const notice = describeOlderEngine(definition.scenario)
  if (notice !== '') printError(notice)
  const results = summarizeTrials(experiment, trials)
  if (values.json) return printOutput(formatJson(results))
  printTable(definition, experiment, results)
  await printWorstRunLinks(results)
}

/** Returns one result for each series. The trials cycle through the series: with two, they go A, B, A, B and so on. */
function summarizeTrials(experiment: Experiment, trials: readonly Measurement[]): SeriesResult[] {
  const seriesCount = experiment.series.length
  return experiment.series.map((series, seriesIndex) => {
    const measurements = trials.filter((_, trial) => trial % seriesCount === seriesIndex)
    const worstIndex = findRunAtQuantile(measurements, getWorstQuantile(experiment.metric))
    const worstRun = explainRun(experiment, series, worstIndex, measurements[worstIndex] as Measurement)
    return { summary: summarizeSeries(series.label, measurements), worstRun }
  })
}

const formatJson = (results: readonly SeriesResult[]): string =>
  JSON.stringify({ series: results.map(({ summary }) => summary) }, (_, value) =>
    typeof value === 'number' ? roundToTenths(value) : value,
  )

/** Prints a row for each series. If the experiment repeats the paper's Figure 16, adds the paper's own results. */
function printTable(
  definition: ExperimentDefinition,
  experiment: Experiment,
  results: readonly SeriesResult[],
): void {
  const labelWidth = getLabelWidth(results)
  const printRow = (label: string, cells: readonly (string | number)[], paperResult: string | null) => {
    const columns = cells.map((cell) => `${cell}`.padStart(COLUMN_WIDTH)).join('')
    const paperColumn = paperResult !== null && isFigure16Setup(definition) ? `   ${paperResult}` : ''
    printOutput(label.padEnd(labelWidth) + columns + paperColumn)
  }
  if (definition.title !== '') printOutput(definition.title)
  printOutput(`${METRIC_TEXT[experiment.metric].name} (${METRICS[experiment.metric].unit})`)
  printRow('', COLUMNS, 'the paper')
  for (const { summary, worstRun } of results) {
    const cells = COLUMNS.map((column) => roundToTenths(summary[column]))
    printRow(summary.label, cells, findPaperResult(worstRun))
  }
  if (results.some(({ summary }) => summary.unfinished > 0))
    printOutput(
      `Unfinished runs halted or reached the limit of ${experiment.limit / 1000} ms. They count with their value at that point.`,
    )
}

async function printWorstRunLinks(results: readonly SeriesResult[]): Promise<void> {
  const labelWidth = getLabelWidth(results)
  printOutput(
    '\nTo replay the worst run of a series, append its link to the address of the app, or pass it to sim:',
  )
  for (const { summary, worstRun } of results)
    printOutput(`${summary.label.padEnd(labelWidth)}  ${await encodeScenarioLink(worstRun, null)}`)
}

const getLabelWidth = (results: readonly SeriesResult[]): number =>
  Math.max(...results.map(({ summary }) => summary.label.length))

const roundToTenths = (value: number): number => Math.round(value * 10) / 10

/** Loads an experiment and measures all of its trials. Throws a `UsageError` if the experiment is invalid. */
async function runExperiment(source: string) {
  try {
    const definition = await loadDefinition(source)
    const experiment = resolveExperiment(definition)
    const measurer = new TrialMeasurer(experiment)
    const trialCount = experiment.runs * experiment.series.length
    const trials = Array.from({ length: trialCount }, (_, trial) => measurer.measure(trial))
    return { definition, experiment, trials }
  } catch (error) {
    throw error instanceof InvalidExperimentError ? new UsageError(error.message) : error
  }
}

/** Reads `source` as a link, or else as the name of a built-in experiment, or else as the path of a file. */
function loadDefinition(source: string): ExperimentDefinition | Promise<ExperimentDefinition> {
  const fragment = cleanUrlFragment(source.replace(/^[^#]*/, ''))
  const linkedExperiment = /^#\/experiments\/(.+)$/.exec(fragment)?.[1]
  if (linkedExperiment !== undefined) return loadExperimentSource(linkedExperiment)
  const findScenario = (name: string) => SCENARIO_LIBRARY.find(({ id }) => id === name)?.scenario
  const notFound = `There is no readable file or built-in experiment named ${source}.\n${USAGE}`
  return (
    findBuiltInExperiment(source) ?? parseExperimentFile(readTextFile(source, { notFound }), findScenario)
  )
}

runCliCommand(USAGE, main)
