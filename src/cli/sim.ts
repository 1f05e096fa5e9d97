import { existsSync, readFileSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { RunWriter } from '../analysis/trace/writing/run-writer.ts'
import { LIBRARY } from '../content/library/library.ts'
import { tell } from '../content/narration/facts/tell.ts'
import { plain } from '../content/narration/sentence.ts'
import type { Micros } from '../core/base/ids.ts'
import { fromFile } from '../core/scenario/file.ts'
import { decodeLink, encodeLink, replaysDifferently } from '../core/scenario/link.ts'
import type { Scenario } from '../core/scenario/scenario.ts'
import type { Fact } from '../core/simulation/facts.ts'
import { runTo } from '../core/simulation/position.ts'
import { stateHash } from '../core/simulation/state-hash.ts'
import type { Happening } from '../core/simulation/trace.ts'
import { World } from '../core/simulation/world.ts'
import { Mistake, print, printError, runTool } from './tool.ts'

const USAGE = `Usage: sim WHAT [--until MS] [--all] [--json] [--link]
  WHAT     a scenario file, a link (or its part from # on), or one of: ${LIBRARY.map(({ id }) => id).join(', ')}
  --until  how far to run, in simulated milliseconds; by default until a second past the scenario's view
  --all    tell minor events too, such as heartbeats
  --json   print one JSON object for each event
  --trace  print a trace of the servers instead (docs/trace.md)
  --link   print only a link to the scenario`

async function main(args: readonly string[]): Promise<void> {
  const { values, positionals } = parse(args)
  const [what] = positionals
  if (what === undefined || positionals.length !== 1) throw new Mistake(USAGE)
  const { scenario, expected } = await open(what)
  const hash = expected !== null || values.link ? hashAtView(scenario) : null
  if (expected !== null && expected !== hash) printError(replaysDifferently(scenario.view.at))
  if (values.link) return print(await encodeLink(scenario, hash))
  const until = untilOf(values.until, scenario)
  if (values.trace) return printTrace(scenario, until)
  const world = run(scenario, until, (event) => {
    if (values.json) print(asJson(event))
    else for (const line of asText(event, values.all)) print(line)
  })
  const end = stateHash(world).toString(16).padStart(8, '0')
  if (values.json) print(JSON.stringify({ hash: end }))
  else print(`${(until / 1000).toFixed(3).padStart(10)}  ${world.events} events, state hash ${end}`)
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: {
        until: { type: 'string' },
        all: { type: 'boolean', default: false },
        json: { type: 'boolean', default: false },
        trace: { type: 'boolean', default: false },
        link: { type: 'boolean', default: false },
      },
    })
  } catch (error) {
    throw new Mistake(error instanceof Error ? error.message : String(error))
  }
}

interface Opened {
  readonly scenario: Scenario
  /** The state hash at the scenario's view, as the link has it; `null` if it has none. */
  readonly expected: number | null
}

async function open(what: string): Promise<Opened> {
  const built = LIBRARY.find(({ id }) => id === what)
  if (built !== undefined) return { scenario: built.scenario, expected: null }
  const fragment = /#w.*$/s.exec(what)?.[0] ?? (/^w\d+\./.test(what) ? what : null)
  if (fragment !== null && !existsSync(what)) {
    const decoded = await decodeLink(fragment)
    if (!decoded.ok) throw new Mistake(decoded.sentence)
    return { scenario: decoded.scenario, expected: decoded.stateHash }
  }
  const read = fromFile(textOf(what))
  if (!read.ok) throw new Mistake(`${what}: ${read.sentence}`)
  return { scenario: read.scenario, expected: null }
}

function textOf(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    throw new Mistake(`There is no file ${path} that can be read, and no built-in scenario of that name.`)
  }
}

function hashAtView(scenario: Scenario): number {
  const world = new World(scenario)
  runTo(world, scenario.view.at, scenario.view.skip)
  return stateHash(world)
}

function untilOf(given: string | undefined, { view }: Scenario): Micros {
  if (given === undefined) return Math.max(view.at + 1_000_000, 2_000_000) as Micros
  const until = Number(given)
  if (given.trim() === '' || !(until >= 0 && until <= 1_000_000_000))
    throw new Mistake(`--until needs a time in milliseconds, not "${given}".`)
  return Math.round(until * 1000) as Micros
}

function printTrace(scenario: Scenario, until: Micros): void {
  const world = new World(scenario)
  const writer = new RunWriter(world, (line) => print(JSON.stringify(line)))
  world.trace = writer
  runTo(world, until, null)
  writer.end()
}

interface Recorded {
  readonly event: number
  readonly at: Micros
  readonly cause: number
  readonly what: Happening
  readonly facts: Fact[]
}

function run(scenario: Scenario, until: Micros, see: (event: Recorded) => void): World {
  const world = new World(scenario)
  let current: Recorded | null = null
  world.trace = {
    event(event, at, cause, what) {
      if (current !== null) see(current)
      current = { event, at, cause, what, facts: [] }
    },
    fact: (fact) => current?.facts.push(fact),
    sent() {},
    ended() {},
    redirected() {},
  }
  runTo(world, until, null)
  if (current !== null) see(current)
  return world
}

const asJson = ({ what, facts, ...rest }: Recorded): string =>
  JSON.stringify({ ...rest, ...flatten(what), facts })

/** Of a message, only its name, content and time. */
function flatten(what: Happening): object {
  if (what.kind === 'Arrival' || what.kind === 'Loss') {
    const { name, message, sentAt } = what.flight
    return { kind: what.kind, name, message, sentAt }
  }
  return what.kind === 'Act' ? { kind: 'Act', act: what.item.act } : what
}

function asText({ at, facts }: Recorded, all: boolean): string[] {
  const shown = facts.map(tell).filter(({ weight }) => all || weight !== 'quiet')
  const time = (at / 1000).toFixed(3).padStart(10)
  return shown.map((sentence) => `${time}  ${sentence.who.padEnd(2)}  ${wordsOf(sentence)}`)
}

function wordsOf(sentence: ReturnType<typeof tell>): string {
  const words = plain({ ...sentence, who: '', rule: null })
  return sentence.rule === null ? words : `${words}  ${sentence.rule}`
}

runTool(USAGE, main)
