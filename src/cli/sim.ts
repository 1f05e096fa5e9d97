// `whitewater sim`: runs a scenario and prints its history and safety verdict as text, JSON or a trace.

import { existsSync } from 'node:fs'
import { getSearchHints, SEARCHABLE_BUGS } from '#analysis/search/bugs.ts'
import { getOutageRuns, OUTAGES } from '#content/lessons/course/course.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { formatSentenceParts, splitLeadingName } from '#content/narration/sentence.ts'
import { activateDisplayFormat } from '#core/base/display-format.ts'
import type { Micros } from '#core/base/ids.ts'
import { parseTypedNumber } from '#core/base/parse-number.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { cleanUrlFragment } from '#core/scenario/encoding/clean-fragment.ts'
import { parseScenarioFile } from '#core/scenario/file.ts'
import { decodeScenarioLink, describeSharedReplayMismatch, encodeScenarioLink } from '#core/scenario/link.ts'
import {
  describeOlderEngine,
  ENGINE_VERSION,
  listServerNames,
  type Scenario,
} from '#core/scenario/scenario.ts'
import type { SimulationEventTrigger } from '#core/simulation/cluster/event-context.ts'
import { hashWorldState } from '#core/simulation/cluster/state-hash.ts'
import type { ExecutedEvent } from '#core/simulation/history/notable-events.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { isEditKind } from '#core/simulation/model/intervention-schemas.ts'
import { World } from '#core/simulation/world.ts'
import { TraceWriter } from '#tools/trace/model/writing/trace-writer.ts'
import { formatBugList, parseBugName } from './break-option.ts'
import {
  formatTime,
  parseArguments,
  printError,
  printInBatches,
  printOutput,
  runCliCommand,
  UsageError,
} from './command.ts'
import { readTextFile } from './read-text-file.ts'
import { buildRunVerdict, type RunVerdict } from './run-verdict.ts'

/**
 * The scenarios that can be run by name: those of the library, and two for each lesson about an outage, one without
 * its remedy and one with it.
 */
const BUILT_IN = [
  ...SCENARIO_LIBRARY,
  ...OUTAGES.flatMap((lesson) => [
    { id: lesson.id, scenario: getOutageRuns(lesson).outage },
    { id: `${lesson.id}-remedy`, scenario: getOutageRuns(lesson).remedied },
  ]),
]

const USAGE = `Usage: sim WHAT [--break NAME]… [--until MS] [--all] [--json] [--link] [--trace]
  WHAT     a scenario file, a link (or its part from # on), or one of: ${BUILT_IN.map(({ id }) => id).join(', ')}
  --break  a bug to turn on from the start; can be repeated (--help lists them)
  --until  how far to run, in simulated milliseconds; by default until a second past the scenario's view
           and its last intervention, if that is within an hour
  --all    print minor events too, such as heartbeats
  --json   print one JSON object for each event
  --trace  print a trace of the servers instead (docs/trace.md)
  --link   print only a link to the scenario
Exits with 1 if a safety property is violated, and with 2 if the run could not be checked in full.`
/**
 * The bugs that `--break` can turn on, which it does by changing the settings. The others need faults in the script,
 * such as a disk that loses data.
 */
const SWITCHABLE_BUGS = SEARCHABLE_BUGS.filter((bug) => getSearchHints(bug).extraFaults.length === 0)
const HELP = `${USAGE}\n\n${formatBugList(SWITCHABLE_BUGS)}`

const OPTIONS = {
  break: { type: 'string', multiple: true },
  until: { type: 'string' },
  all: { type: 'boolean', default: false },
  json: { type: 'boolean' },
  trace: { type: 'boolean' },
  link: { type: 'boolean' },
} as const

const EXIT_CODES: Readonly<Record<RunVerdict['verdict'], number>> = { safe: 0, violated: 1, undecided: 2 }

/** Without `--until`, a run continues for this long after its view and its last intervention. */
const DEFAULT_EXTRA_MICROS = 1_000_000
const MIN_DEFAULT_RUN_MICROS = 2_000_000
/** An hour. A longer run can take minutes or days to simulate, so it has to be asked for with `--until`. */
const MAX_DEFAULT_RUN_MICROS = 3_600_000_000
const MAX_RUN_MICROS = 1_000_000_000_000
const MICROS_PER_MS = 1000

const EDITS_IN_TRACE_WARNING =
  'A trace has no way to record an edit, so a trace checker may take its effects for bugs in the servers.'

async function main(): Promise<void> {
  const { values, positionals } = parseArguments(USAGE, { allowPositionals: true, options: OPTIONS })
  const [source] = positionals
  if (source === undefined || positionals.length !== 1) throw new UsageError(USAGE)
  if (values.link && (values.trace || values.until !== undefined))
    throw new UsageError(
      '--link does not run the scenario, so it cannot be combined with --trace or --until.',
    )
  const { scenario, expectedHash } = breakRules(await loadScenario(source), values.break ?? [])
  // The hash takes a run of its own up to the view, so a very late view goes without.
  const needsHash = (expectedHash !== null || values.link) && scenario.view.at <= MAX_DEFAULT_RUN_MICROS
  const hash = needsHash ? hashAtView(scenario) : null
  warnIfReplayDiffers(scenario, expectedHash, hash)
  if (values.link) return printOutput(await encodeScenarioLink({ ...scenario, engine: ENGINE_VERSION }, hash))
  const until = values.until === undefined ? getDefaultEndTime(scenario) : parseEndTime(values.until)
  if (values.trace) printRunAsTrace(scenario, until)
  else if (values.json) printRunAsJson(scenario, until)
  else printRunAsText(scenario, until, values.all)
}

function warnIfReplayDiffers(scenario: Scenario, expectedHash: number | null, hash: number | null): void {
  if (expectedHash !== null && hash !== null && expectedHash !== hash)
    printError(describeSharedReplayMismatch(scenario.view.at))
  const notice = describeOlderEngine(scenario)
  if (notice !== '') printError(notice)
}

function printRunAsText(scenario: Scenario, until: Micros, includesMinor: boolean): void {
  activateDisplayFormat({ serverNames: listServerNames(scenario.initial) })
  const { history, verdict } = printInBatches((print) =>
    runScenario(scenario, until, (event) => {
      for (const line of formatText(event, includesMinor)) print(line)
    }),
  )
  const { world, end } = history
  for (const line of formatFindings(verdict)) printOutput(line)
  printOutput(`${formatTime(end?.at ?? until)}  ${world.eventCount} events, state hash ${formatHash(world)}`)
}

function printRunAsJson(scenario: Scenario, until: Micros): void {
  const { history, verdict } = printInBatches((print) =>
    runScenario(scenario, until, (event) => print(formatJson(event))),
  )
  printOutput(JSON.stringify({ hash: formatHash(history.world), ...verdict }))
}

/** Prints the run in the format of docs/trace.md. Findings go to standard error, so that the trace stays valid. */
function printRunAsTrace(scenario: Scenario, until: Micros): void {
  const { history, verdict } = runScenario(scenario, until)
  const { eventCount, interventionCount } = history.world
  printTrace(scenario, eventCount)
  // An edit is an intervention that overwrites part of the state, such as a server's term.
  const hasRunAnEdit = scenario.script.slice(0, interventionCount).some(({ act }) => isEditKind(act.kind))
  if (hasRunAnEdit) printError(EDITS_IN_TRACE_WARNING)
  for (const line of formatFindings(verdict)) printError(line)
}

/** Runs and checks all events up to and including time `until`, and sets the exit code from the verdict. */
function runScenario(scenario: Scenario, until: Micros, onEvent?: (event: ExecutedEvent) => void) {
  const history = createSafetyCheckedHistory(scenario)
  while (history.nextEventTime() <= until) {
    history.seek(history.world.eventCount + 1)
    onEvent?.(history.lastEvent as ExecutedEvent)
  }
  const verdict = buildRunVerdict(history)
  process.exitCode = EXIT_CODES[verdict.verdict]
  return { history, verdict }
}

const formatFindings = ({ findings }: RunVerdict): string[] =>
  findings.map(({ at, sentence }) => `${formatTime(at)}  ${sentence}`)

const formatHash = (world: World): string => hashWorldState(world).toString(16).padStart(8, '0')

interface LoadedScenario {
  readonly scenario: Scenario
  /**
   * The share link's hash of the cluster's state at the scenario's view, used to verify the replay. `null` if there is
   * none.
   */
  readonly expectedHash: number | null
}

/** Reads `source` as the name or address of a built-in scenario, or else as a share link, or else as a file's path. */
async function loadScenario(source: string): Promise<LoadedScenario> {
  const route = cleanUrlFragment(source.replace(/^[^#]*/, ''))
  const linkedId = /^#\/scenario\/([\w-]+)(?:\/\d+)?$/.exec(route)?.[1]
  const builtIn = BUILT_IN.find(({ id }) => id === (linkedId ?? source))
  if (builtIn !== undefined) return { scenario: builtIn.scenario, expectedHash: null }
  const fragment = findShareFragment(source)
  if (fragment !== null && !existsSync(source)) {
    const decoded = await decodeScenarioLink(cleanUrlFragment(fragment.replace(/\s/g, '')))
    if (!decoded.ok) throw new UsageError(decoded.sentence)
    return { scenario: decoded.scenario, expectedHash: decoded.stateHash }
  }
  const notFound = `There is no file ${source} that can be read, and no built-in scenario of that name.`
  const parsed = parseScenarioFile(readTextFile(source, { notFound }))
  if (!parsed.ok) throw new UsageError(`${source}: ${parsed.sentence}`)
  return { scenario: parsed.scenario, expectedHash: null }
}

/** Returns the `#w1.…` part of a share link, or `null` if `source` has none. The part alone may omit its `#`. */
function findShareFragment(source: string): string | null {
  const fragment = /#w.*$/s.exec(source)?.[0]
  if (fragment !== undefined) return fragment
  return /^w\d+\./.test(source) ? source : null
}

/** Turns on the named bugs from the start. That changes the history, so a link's hash no longer applies. */
function breakRules(loaded: LoadedScenario, names: readonly string[]): LoadedScenario {
  if (names.length === 0) return loaded
  const bugs = names.map(parseBugName)
  const bugNeedingFaults = bugs.find((bug) => !SWITCHABLE_BUGS.includes(bug))
  if (bugNeedingFaults !== undefined)
    throw new UsageError(
      `"${bugNeedingFaults.name}" needs faults, so only a scenario's script or a search can cause it.`,
    )
  const { scenario } = loaded
  const settings = Object.assign({ ...scenario.settings }, ...bugs.map((bug) => bug.unsafeSettings))
  return { scenario: { ...scenario, settings }, expectedHash: null }
}

function hashAtView(scenario: Scenario): number {
  const world = new World(scenario)
  advanceWorldTo(world, scenario.view.at, scenario.view.skip ?? undefined)
  return hashWorldState(world)
}

/**
 * Returns a time that covers the scenario's view, its interventions and the steps that narrate it.
 * @throws UsageError if that is too late to simulate unasked.
 */
function getDefaultEndTime({ view, steps, script }: Scenario): Micros {
  const lastInterventionAt = script.at(-1)?.at ?? 0
  const lastStepAt = steps.at(-1)?.at ?? 0
  const afterViewAndScript = Math.max(view.at, lastInterventionAt) + DEFAULT_EXTRA_MICROS
  const latest = Math.max(view.at, lastInterventionAt, lastStepAt)
  if (latest > MAX_DEFAULT_RUN_MICROS)
    throw new UsageError(
      `This scenario goes on until ${formatMillis(latest)}, and the limit without --until is ${formatMillis(MAX_DEFAULT_RUN_MICROS)}, an hour. ` +
        'Check its times, which a file gives in microseconds, or say how far to run with --until MS.',
    )
  return Math.max(afterViewAndScript, lastStepAt, MIN_DEFAULT_RUN_MICROS) as Micros
}

const formatMillis = (micros: number): string => `${(micros / MICROS_PER_MS).toLocaleString('en')} ms`

/** Parses the value of `--until`, which is in milliseconds. */
function parseEndTime(input: string): Micros {
  const until = parseTypedNumber(input, MICROS_PER_MS)
  if (until === null) throw new UsageError(`--until needs a time in milliseconds, not "${input}".`)
  if (until > MAX_RUN_MICROS) throw new UsageError(`--until can be at most ${formatMillis(MAX_RUN_MICROS)}.`)
  return until as Micros
}

/** Runs the scenario's first `eventCount` events again, and prints one line of JSON for each record of the trace. */
function printTrace(scenario: Scenario, eventCount: number): void {
  const world = new World(scenario)
  printInBatches((print) => {
    const writer = new TraceWriter(world, (line) => print(JSON.stringify(line)))
    world.observer = writer
    while (world.eventCount < eventCount && world.advance());
    writer.end()
  })
}

const formatJson = ({ event, at, cause, trigger, facts }: ExecutedEvent): string =>
  JSON.stringify({ event, at, cause, ...flattenTrigger(trigger), facts })

/** Returns the JSON fields for an event's trigger. A message is reduced to its ID, payload and send time. */
function flattenTrigger(trigger: SimulationEventTrigger): object {
  if (trigger.kind === 'Arrival' || trigger.kind === 'Loss') {
    const { id, message, sentAt } = trigger.flight
    return { kind: trigger.kind, name: id, message, sentAt }
  }
  return trigger.kind === 'Act' ? { kind: 'Act', act: trigger.item.act } : trigger
}

/** Returns a line for each fact of an event. */
function formatText({ at, facts }: ExecutedEvent, includesMinor: boolean): string[] {
  const sentences = facts
    .map(describeFact)
    .filter(({ importance }) => includesMinor || importance !== 'quiet')
  return sentences.map((sentence) => {
    const { name, rest } = splitLeadingName(sentence)
    const citation = sentence.rule === null ? '' : `  ${sentence.rule}`
    return `${formatTime(at)}  ${name.padEnd(2)}  ${formatSentenceParts(rest)}${citation}`
  })
}

runCliCommand(HELP, main)
