// `whitewater experiment`: simulates a scenario with many seeds and prints the distribution of a metric.

import { readFileSync } from 'node:fs'
import {
  buildRunScenario,
  type Experiment,
  findRunAtQuantile,
  measureSeries,
  summarizeSeries,
} from '../analysis/experiments/experiment.ts'
import { InvalidExperimentError, parseExperimentFile } from '../analysis/experiments/experiment-file.ts'
import { METRICS } from '../analysis/experiments/metrics.ts'
import { BUILT_IN_EXPERIMENTS } from '../content/experiments/built-in.ts'
import { SCENARIO_LIBRARY } from '../content/library/library.ts'
import { encodeScenarioLink } from '../core/scenario/link.ts'
import { printOutput, runCliCommand, UsageError } from './command.ts'

const USAGE = `Usage: experiment NAME|FILE [--json]
  NAME    one of: ${BUILT_IN_EXPERIMENTS.map(({ id }) => id).join(', ')}
  FILE    an experiment file (docs/experiments.md)
  --json  print one JSON object instead of a table`

const COLUMNS = ['runs', 'unfinished', 'median', 'mean', 'p99', 'max'] as const

async function main(args: readonly string[]): Promise<void> {
  const [source, ...extra] = args.filter((arg) => arg !== '--json')
  if (source === undefined || source.startsWith('-') || extra.length > 0) throw new UsageError(USAGE)
  const builtIn = BUILT_IN_EXPERIMENTS.find(({ id }) => id === source)
  const experiment = builtIn ?? loadExperimentFile(source)
  const results = experiment.series.map((series) => {
    const measurements = measureSeries(experiment, series)
    const highest = buildRunScenario(experiment, series, findRunAtQuantile(measurements, 1))
    return { summary: summarizeSeries(series.label, measurements), highest }
  })
  if (args.includes('--json'))
    return printOutput(
      JSON.stringify({ series: results.map(({ summary }) => summary) }, (_, value) =>
        typeof value === 'number' ? round(value) : value,
      ),
    )
  const width = Math.max(...experiment.series.map(({ label }) => label.length))
  const printRow = (label: string, cells: readonly (string | number)[]) =>
    printOutput(label.padEnd(width) + cells.map((cell) => `${cell}`.padStart(12)).join(''))
  printOutput(`${builtIn?.title ?? experiment.metric} (${METRICS[experiment.metric].unit})`)
  printRow('', COLUMNS)
  for (const { summary } of results)
    printRow(
      summary.label,
      COLUMNS.map((column) => round(summary[column])),
    )
  if (results.some(({ summary }) => summary.unfinished > 0))
    printOutput(
      `Unfinished runs halted or reached the limit of ${experiment.limit / 1000} ms. They count with their value at that point.`,
    )
  printOutput(
    '\nTo replay the run with the highest value, append its link to the address of the app, or pass it to sim:',
  )
  for (const { summary, highest } of results)
    printOutput(`${summary.label.padEnd(width)}  ${await encodeScenarioLink(highest, null)}`)
}

const round = (value: number): number => Math.round(value * 10) / 10

function loadExperimentFile(path: string): Experiment {
  const findScenario = (name: string) => SCENARIO_LIBRARY.find(({ id }) => id === name)?.scenario
  try {
    return parseExperimentFile(readExperimentFile(path), findScenario)
  } catch (error) {
    throw error instanceof InvalidExperimentError ? new UsageError(`${path}: ${error.message}`) : error
  }
}

function readExperimentFile(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    throw new UsageError(`There is no readable file or built-in experiment named ${path}.\n${USAGE}`)
  }
}

runCliCommand(USAGE, main)
