import { type ParseArgsConfig, parseArgs } from 'node:util'
import {
  BREAKAGES,
  type Breakage,
  breakageNamed,
  settingsWith,
  shownBy,
} from '../analysis/search/breakages.ts'
import type { Broken, FoundKind } from '../analysis/search/finding.ts'
import { FOUND_KINDS } from '../analysis/search/finding.ts'
import { Search } from '../analysis/search/search.ts'
import { shrunk } from '../analysis/search/shrink.ts'
import { endingOf } from '../content/counterexample/endings.ts'
import { type FoundScenario, foundScenario, linkOf } from '../content/counterexample/found-scenario.ts'
import { tellViolation } from '../content/narration/safety/safety.ts'
import { plain, pluralForm } from '../content/narration/sentence.ts'
import { defaultSettings, type Settings } from '../core/simulation/settings.ts'
import { Mistake, print, runTool } from './tool.ts'

const USAGE = `Usage: search [--break NAME]… [--property NAME] [--seconds N] [--seed N] [--json]
  --break     a rule to break, as many as you like; without it, the cluster is correct:
              ${BREAKAGES.map(({ name }) => name).join(', ')}
  --property  what must go wrong; by default, what shows the broken rule best:
              any, ${FOUND_KINDS.join(', ')}
  --seconds   how long to search; 10 by default
  --seed      which scenarios to try; 1 by default
  --json      print one JSON object`

/** How many scenarios are tried between two looks at the clock. */
const STEP = 50

/** Without sessions, Raft promises clients too little for a search (D 6.3). */
const CORRECT: Settings = { ...defaultSettings, sessions: true }

interface Options {
  readonly breakages: readonly Breakage[]
  readonly settings: Settings
  readonly wanted: readonly FoundKind[] | null
  readonly seconds: number
  readonly seed: number
  readonly json: boolean
}

/** What was tried, in how many seconds. */
interface Effort {
  readonly scenarios: number
  readonly events: number
  readonly seconds: number
}

/** How many interventions there were before and after shrinking. */
interface Sizes {
  readonly before: number
  readonly after: number
  readonly seconds: number
}

async function main(args: readonly string[]): Promise<void> {
  const options = optionsFrom(args)
  const { found, effort } = searchFor(options)
  if (found === null) {
    if (options.json) print(JSON.stringify({ ...effort, found }))
    else print(`No violation in ${effortText(effort)}. This does not prove that there is none.`)
    return
  }
  const start = performance.now()
  const small = shrunk(found, { settings: options.settings })
  const [before, after] = [found.setup.script.length, small.setup.script.length]
  const sizes = { before, after, seconds: (performance.now() - start) / 1000 }
  const [only, ...others] = options.breakages
  const opened = foundScenario(small, only !== undefined && others.length === 0 ? only.title : '')
  const link = await linkOf(small, opened)
  print(
    options.json
      ? foundJson(small, opened, effort, sizes, link)
      : foundText(small, opened, effort, sizes, link),
  )
}

function optionsFrom(args: readonly string[]): Options {
  const values = parse(args)
  const breakages = values.break.map(breakage)
  return {
    breakages,
    settings: breakages.length === 0 ? CORRECT : settingsWith(breakages),
    wanted: wantedOf(values.property, breakages),
    seconds: number('--seconds', values.seconds, 1, 86_400),
    seed: number('--seed', values.seed, 0, 4_294_967_295),
    json: values.json,
  }
}

function parse(args: readonly string[]) {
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
    throw new Mistake(`${error instanceof Error ? error.message : String(error)}\n${USAGE}`)
  }
}

function breakage(name: string): Breakage {
  const found = breakageNamed(name)
  if (found !== undefined) return found
  const known = BREAKAGES.map((one) => one.name).join(', ')
  throw new Mistake(`There is no rule "${name}" to break. There are: ${known}.`)
}

function wantedOf(name: string | undefined, breakages: readonly Breakage[]): readonly FoundKind[] | null {
  if (name === undefined) return shownBy(breakages)
  if (name === 'any') return null
  const kind = FOUND_KINDS.find((one) => one === name)
  if (kind !== undefined) return [kind]
  throw new Mistake(`There is no property "${name}". There are: any, ${FOUND_KINDS.join(', ')}.`)
}

function number(option: string, given: string, least: number, most: number): number {
  const value = Number(given)
  if (given.trim() !== '' && Number.isInteger(value) && value >= least && value <= most) return value
  throw new Mistake(`${option} needs a whole number from ${least} to ${most}, not "${given}".`)
}

/** Searches until something is found or the time is up. */
function searchFor(options: Options): { readonly found: Broken | null; readonly effort: Effort } {
  const { settings, wanted, seed, breakages } = options
  const search = new Search({ settings, wanted, seed, beyond: breakages.flatMap((one) => one.beyond) })
  const start = performance.now()
  for (;;) {
    const { found, scenarios, events } = search.step(STEP)
    const seconds = (performance.now() - start) / 1000
    if (found !== null || seconds >= options.seconds) return { found, effort: { scenarios, events, seconds } }
  }
}

function effortText({ scenarios, events, seconds }: Effort): string {
  const count = (n: number) => Math.round(n).toLocaleString('en')
  const some = `${count(scenarios)} ${pluralForm(scenarios, 'scenario')}`
  return `${some}, ${count(events)} events, ${count(scenarios / seconds)} a second, ${seconds.toFixed(1)} s`
}

function foundJson(
  { finding }: Broken,
  { scenario, captions }: FoundScenario,
  effort: Effort,
  sizes: Sizes,
  link: string,
): string {
  const told = captions.map(({ event, at, sentences }) => ({ event, at, sentences: sentences.map(plain) }))
  return JSON.stringify({ ...effort, sizes, finding, captions: told, scenario, link })
}

function foundText(
  small: Broken,
  { scenario, captions }: FoundScenario,
  effort: Effort,
  { before, after, seconds }: Sizes,
  link: string,
): string {
  const time = (at: number) => (at / 1000).toFixed(3).padStart(10)
  return [
    `Found in ${effortText(effort)}.`,
    `Shrunk from ${before} interventions to ${after} in ${seconds.toFixed(2)} s.`,
    '',
    scenario.name,
    ...captions.flatMap(({ at, sentences }) => sentences.map((one) => `${time(at)}  ${plain(one)}`)),
    `${time(small.finding.at)}  ${verdict(small)}`,
    '',
    link,
  ].join('\n')
}

/** What went wrong. */
function verdict({ finding }: Broken): string {
  if (finding.violation !== null) return tellViolation(finding.violation).join(' ')
  const ending = endingOf(finding)
  return `${ending.charAt(0).toUpperCase()}${ending.slice(1)}.`
}

runTool(USAGE, main)
