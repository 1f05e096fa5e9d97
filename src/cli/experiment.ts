// `whitewater experiment`: simulates a scenario with many seeds and prints the distribution of a metric.

import { readFileSync } from 'node:fs'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { cleanUrlFragment } from '#core/scenario/encoding/clean-fragment.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { describeOlderEngine } from '#core/scenario/scenario.ts'
import { BUILT_IN_EXPERIMENTS, findBuiltInExperiment } from '#features/experiments/model/built-in.ts'
import {
  type ExperimentDefinition,
  InvalidExperimentError,
  resolveExperiment,
} from '#features/experiments/model/definition.ts'
import { findRunAtQuantile, summarizeSeries } from '#features/experiments/model/experiment.ts'
import { parseExperimentFile } from '#features/experiments/model/experiment-file.ts'
import { loadExperimentSource } from '#features/experiments/model/experiment-source.ts'
import { explainRun } from '#features/experiments/model/explain-run.ts'
import { findPaperResult, isFigure16Setup } from '#features/experiments/model/figure-16.ts'
import { getWorstQuantile, METRIC_TEXT } from '#features/experiments/model/metric-text.ts'
import { METRICS, type Measurement } from '#features/experiments/model/metrics.ts'
import { TrialMeasurer } from '#features/experiments/model/trial-measurer.ts'
import { parseArguments, printError, printOutput, runCliCommand, UsageError } from './command.ts'

const USAGE = `Usage: experiment NAME|FILE|LINK [--json]
  NAME    one of: ${BUILT_IN_EXPERIMENTS.map(({ id }) => id).join(', ')}
  FILE    an experiment file (docs/experiments.md)
  LINK    the address of an experiment on the Experiments page
  --json  print one JSON object instead of a table`

const COLUMNS = ['runs', 'unfinished', 'median', 'mean', 'p99', 'max'] as const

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
  const results = experiment.series.map((series, i, { length }) => {
    const measurements = trials.filter((_, trial) => trial % length === i)
    const run = findRunAtQuantile(measurements, getWorstQuantile(experiment.metric))
    const worst = explainRun(experiment, series, run, measurements[run] as Measurement)
    return { summary: summarizeSeries(series.label, measurements), worst }
  })
  if (values.json)
    return printOutput(
      JSON.stringify({ series: results.map(({ summary }) => summary) }, (_, value) =>
        typeof value === 'number' ? round(value) : value,
      ),
    )
  const width = Math.max(...experiment.series.map(({ label }) => label.length))
  const printRow = (label: string, cells: readonly (string | number)[], paper: string | null) =>
    printOutput(
      label.padEnd(width) +
        cells.map((cell) => `${cell}`.padStart(12)).join('') +
        (paper !== null && isFigure16Setup(definition) ? `   ${paper}` : ''),
    )
  if (definition.title !== '') printOutput(definition.title)
  printOutput(`${METRIC_TEXT[experiment.metric].name} (${METRICS[experiment.metric].unit})`)
  printRow('', COLUMNS, 'the paper')
  for (const { summary, worst } of results)
    printRow(
      summary.label,
      COLUMNS.map((column) => round(summary[column])),
      findPaperResult(worst),
    )
  if (results.some(({ summary }) => summary.unfinished > 0))
    printOutput(
      `Unfinished runs halted or reached the limit of ${experiment.limit / 1000} ms. They count with their value at that point.`,
    )
  printOutput(
    '\nTo replay the worst run of a series, append its link to the address of the app, or pass it to sim:',
  )
  for (const { summary, worst } of results)
    printOutput(`${summary.label.padEnd(width)}  ${await encodeScenarioLink(worst, null)}`)
}

const round = (value: number): number => Math.round(value * 10) / 10

async function runExperiment(source: string) {
  try {
    const definition = await loadDefinition(source)
    const experiment = resolveExperiment(definition)
    const measurer = new TrialMeasurer(experiment)
    const length = experiment.runs * experiment.series.length
    return { definition, experiment, trials: Array.from({ length }, (_, trial) => measurer.measure(trial)) }
  } catch (error) {
    throw error instanceof InvalidExperimentError ? new UsageError(error.message) : error
  }
}

function loadDefinition(source: string): ExperimentDefinition | Promise<ExperimentDefinition> {
  const linked = /^#\/experiments\/(.+)$/.exec(cleanUrlFragment(source.replace(/^[^#]*/, '')))?.[1]
  if (linked !== undefined) return loadExperimentSource(linked)
  const findScenario = (name: string) => SCENARIO_LIBRARY.find(({ id }) => id === name)?.scenario
  return findBuiltInExperiment(source) ?? parseExperimentFile(readExperimentFile(source), findScenario)
}

function readExperimentFile(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    throw new UsageError(`There is no readable file or built-in experiment named ${path}.\n${USAGE}`)
  }
}

runCliCommand(USAGE, main)
