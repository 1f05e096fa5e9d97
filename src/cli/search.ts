// `whitewater search`: searches random scenarios for a safety violation, shrinks it and prints a link.

import { type ParseArgsConfig, parseArgs } from 'node:util'
import {
  findInjectableBugByName,
  INJECTABLE_RAFT_BUGS,
  type InjectableRaftBug,
  listViolationKindsExpectedFromBugs,
  settingsWithBugs,
} from '#analysis/search/bugs.ts'
import type { Counterexample, SearchableViolationKind } from '#analysis/search/counterexample.ts'
import { SEARCHABLE_VIOLATION_KINDS } from '#analysis/search/counterexample.ts'
import { CounterexampleSearch } from '#analysis/search/search.ts'
import { shrinkCounterexample } from '#analysis/search/shrink.ts'
import {
  buildCounterexampleScenario,
  type CounterexampleScenario,
  encodeCounterexampleLink,
} from '#content/counterexample/counterexample-scenario.ts'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/settings.ts'
import { formatCount, printOutput, runCliCommand, UsageError } from './command.ts'
import { buildRunVerdict, type RunVerdict } from './run-verdict.ts'

const USAGE = `Usage: search [--break NAME]… [--property NAME] [--seconds N] [--seed N] [--json]
  --break     a rule to break, as many as you like; without it, the cluster is correct:
              ${INJECTABLE_RAFT_BUGS.map(({ name }) => name).join(', ')}
  --property  what must go wrong; by default, what shows the broken rule best:
              any, ${SEARCHABLE_VIOLATION_KINDS.join(', ')}
  --seconds   how long to search; 10 by default
  --seed      which scenarios to try; 1 by default
  --json      print one JSON object`

/** Number of scenarios to try between checks of the time limit. */
const BATCH_SIZE = 50

/**
 * The settings for correct Raft. Client sessions are on, so that no command is applied twice (Thesis §6.3).
 */
const CORRECT_SETTINGS: Settings = { ...DEFAULT_SETTINGS, sessions: true }

interface Options {
  readonly bugs: readonly InjectableRaftBug[]
  readonly settings: Settings
  readonly wanted: readonly SearchableViolationKind[] | null
  readonly seconds: number
  readonly seed: number
  readonly json: boolean
}

interface SearchStats {
  readonly scenarios: number
  readonly events: number
  readonly seconds: number
}

/** Number of interventions before and after shrinking, and how long shrinking took. */
interface ShrinkStats {
  readonly before: number
  readonly after: number
  readonly seconds: number
}

async function main(args: readonly string[]): Promise<void> {
  const options = readOptions(args)
  const { found, stats } = runSearch(options)
  if (found === null) {
    if (options.json) printOutput(JSON.stringify({ ...stats, found }))
    else printOutput(`No violation in ${formatStats(stats)}. This does not prove that there is none.`)
    return
  }
  const start = performance.now()
  const minimized = shrinkCounterexample(found, { settings: options.settings })
  const [before, after] = [found.setup.script.length, minimized.setup.script.length]
  const sizes = { before, after, seconds: (performance.now() - start) / 1000 }
  const [only, ...others] = options.bugs
  const packaged = buildCounterexampleScenario(
    minimized,
    only !== undefined && others.length === 0 ? only.title : '',
  )
  const link = await encodeCounterexampleLink(minimized, packaged)
  printOutput(
    options.json
      ? formatJson(minimized, packaged, stats, sizes, link)
      : formatText(minimized, packaged, stats, sizes, link),
  )
}

function readOptions(args: readonly string[]): Options {
  const values = parseArguments(args)
  const bugs = values.break.map(parseBugName)
  return {
    bugs,
    settings: bugs.length === 0 ? CORRECT_SETTINGS : settingsWithBugs(bugs),
    wanted: parseProperty(values.property, bugs),
    seconds: parseInteger('--seconds', values.seconds, 1, 86_400),
    seed: parseInteger('--seed', values.seed, 0, 4_294_967_295),
    json: values.json,
  }
}

function parseArguments(args: readonly string[]) {
  try {
    const options = {
      break: { type: 'string', multiple: true, default: [] },
      property: { type: 'string' },
      seconds: { type: 'string', default: '10' },
      seed: { type: 'string', default: '1' },
      json: { type: 'boolean', default: false },
    } satisfies ParseArgsConfig['options']
    return parseArgs({ args: [...args], options }).values
  } catch (error) {
    throw new UsageError(`${error instanceof Error ? error.message : String(error)}\n${USAGE}`)
  }
}

function parseBugName(name: string): InjectableRaftBug {
  const found = findInjectableBugByName(name)
  if (found !== undefined) return found
  const known = INJECTABLE_RAFT_BUGS.map((bug) => bug.name).join(', ')
  throw new UsageError(`There is no rule "${name}" to break. There are: ${known}.`)
}

function parseProperty(
  name: string | undefined,
  bugs: readonly InjectableRaftBug[],
): readonly SearchableViolationKind[] | null {
  if (name === undefined) return listViolationKindsExpectedFromBugs(bugs)
  if (name === 'any') return null
  const kind = SEARCHABLE_VIOLATION_KINDS.find((known) => known === name)
  if (kind !== undefined) return [kind]
  throw new UsageError(
    `There is no property "${name}". There are: any, ${SEARCHABLE_VIOLATION_KINDS.join(', ')}.`,
  )
}

function parseInteger(option: string, input: string, min: number, max: number): number {
  const value = Number(input)
  if (input.trim() !== '' && Number.isInteger(value) && value >= min && value <= max) return value
  throw new UsageError(`${option} needs a whole number from ${min} to ${max}, not "${input}".`)
}

/** Searches until it finds a counterexample or reaches the time limit. */
function runSearch(options: Options): {
  readonly found: Counterexample | null
  readonly stats: SearchStats
} {
  const { settings, wanted, seed, bugs } = options
  const search = new CounterexampleSearch({
    settings,
    wanted,
    seed,
    extraFaults: bugs.flatMap((bug) => bug.extraFaults),
  })
  const start = performance.now()
  for (;;) {
    const { found, scenarios, events } = search.step(BATCH_SIZE)
    const seconds = (performance.now() - start) / 1000
    if (found !== null || seconds >= options.seconds) return { found, stats: { scenarios, events, seconds } }
  }
}

function formatStats({ scenarios, events, seconds }: SearchStats): string {
  const count = (n: number) => Math.round(n).toLocaleString('en')
  return `${formatCount(scenarios, 'scenario')}, ${count(events)} events, ${count(scenarios / seconds)} a second, ${seconds.toFixed(1)} s`
}

function formatJson(
  minimized: Counterexample,
  { scenario, captions }: CounterexampleScenario,
  stats: SearchStats,
  sizes: ShrinkStats,
  link: string,
): string {
  const plainCaptions = captions.map(({ event, at, sentences }) => ({
    event,
    at,
    sentences: sentences.map(formatEventSentenceAsText),
  }))
  const { finding } = minimized
  const findings = listFindings(minimized)
  return JSON.stringify({ ...stats, sizes, finding, findings, captions: plainCaptions, scenario, link })
}

function formatText(
  minimized: Counterexample,
  { scenario, captions }: CounterexampleScenario,
  stats: SearchStats,
  { before, after, seconds }: ShrinkStats,
  link: string,
): string {
  const time = (at: number) => (at / 1000).toFixed(3).padStart(10)
  return [
    `Found in ${formatStats(stats)}.`,
    `Shrunk from ${before} interventions to ${after} in ${seconds.toFixed(2)} s.`,
    '',
    scenario.name,
    ...captions.flatMap(({ at, sentences }) =>
      sentences.map((sentence) => `${time(at)}  ${formatEventSentenceAsText(sentence)}`),
    ),
    ...listFindings(minimized).map(({ at, sentence }) => `${time(at)}  ${sentence}`),
    '',
    link,
  ].join('\n')
}

/** Replays a counterexample to list all that the page reports about it, which may be more than was searched for. */
function listFindings({ setup, finding }: Counterexample): RunVerdict['findings'] {
  const history = createSafetyCheckedHistory(setup)
  history.seek(finding.event + 1)
  return buildRunVerdict(history).findings
}

runCliCommand(USAGE, main)
