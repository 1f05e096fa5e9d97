// `whitewater search`: simulates random scenarios until one violates safety, or fails to recover after its faults stop.
// It then shrinks that scenario by removing the interventions that the failure does not need, and prints what happens
// in the result, with a link that replays it.

import {
  getSearchHints,
  isOnlyProgressAtRisk,
  listViolationKindsExpectedFromBugs,
  SEARCHABLE_BUGS,
  type SearchableBug,
  settingsWithBugs,
} from '#analysis/search/bugs.ts'
import type { Counterexample, SearchableViolationKind } from '#analysis/search/counterexample.ts'
import { SEARCHABLE_VIOLATION_KINDS } from '#analysis/search/counterexample.ts'
import { OPTIONAL_FAULT_GROUPS, type OptionalFaultGroup } from '#analysis/search/optional-faults.ts'
import { CounterexampleSearch, RecoverySearch } from '#analysis/search/search.ts'
import {
  finishShrinking,
  shrinkCounterexample,
  shrinkRecoveryFailureStepwise,
} from '#analysis/search/shrink.ts'
import {
  buildCounterexampleScenario,
  type CounterexampleScenario,
  encodeCounterexampleLink,
} from '#content/counterexample/counterexample-scenario.ts'
import { describeOptionalFaults, OPTIONAL_FAULT_TEXT } from '#content/counterexample/optional-fault-text.ts'
import { buildRecoveryScenario, encodeRecoveryLink } from '#content/counterexample/recovery-scenario.ts'
import {
  describeEndOfFaults,
  describeLikelyRecoveryCauses,
  describeRecoveryObstacle,
  describeRecoveryTimeout,
} from '#content/counterexample/recovery-text.ts'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { describeSettingsChange } from '#content/narration/settings.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { diffSettings } from '#core/scenario/settings/definition.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import { formatBugList, parseBugName } from './break-option.ts'
import { formatCount, formatTime, parseArguments, printOutput, runCliCommand, UsageError } from './command.ts'
import { buildRunVerdict, type RunVerdict } from './run-verdict.ts'

/** The name under which `--property` asks for a run that does not recover after its faults stop. */
const RECOVERY = 'Recovery'
const PROPERTY_NAMES = ['any', ...SEARCHABLE_VIOLATION_KINDS, RECOVERY].join(', ')
const FAULT_LIST = OPTIONAL_FAULT_GROUPS.map(
  (group) => `              ${group.padEnd(10)} ${OPTIONAL_FAULT_TEXT[group].detail}`,
).join('\n')

const USAGE = `Usage: search [--break NAME]… [--property NAME] [--faults NAME]… [--set KEY=VALUE]… [--seconds N] [--seed N] [--json]
  --break     a bug to turn on; can be repeated (--help lists them); without it, the cluster is correct
  --property  what must go wrong; by default, what shows the harm of the bugs best:
              ${PROPERTY_NAMES}
              ${RECOVERY} looks for a run that does not recover after the faults stop, and exits with 1 if it finds one
  --faults    more faults to try; can be repeated:
${FAULT_LIST}
  --set       a setting as in a scenario file, with times in microseconds, such as heartbeatInterval=400000
  --seconds   how long to search; 10 by default
  --seed      which scenarios to try; 1 by default
  --json      print one JSON object`
const HELP = `${USAGE}\n\n${formatBugList(SEARCHABLE_BUGS)}`

/** Number of scenarios to try between checks of the time limit. */
const BATCH_SIZE = 50
const MAX_SEARCH_SECONDS = 24 * 60 * 60
const MAX_SEED = 2 ** 32 - 1

/** The settings for correct Raft. Client sessions are on, so that no command is applied twice (Thesis §6.3). */
const CORRECT_SETTINGS: Settings = { ...DEFAULT_SETTINGS, sessions: true }

interface Options {
  readonly bugs: readonly SearchableBug[]
  readonly settings: Settings
  /** What to look for: one of these kinds of violation, any violation (`null`), or a failure to recover. */
  readonly wanted: readonly SearchableViolationKind[] | null | typeof RECOVERY
  readonly optionalFaults: readonly OptionalFaultGroup[]
  readonly seconds: number
  readonly seed: number
  readonly json: boolean
}

interface SearchStats {
  readonly scenarioCount: number
  readonly eventCount: number
  readonly seconds: number
}

/** Number of interventions before and after shrinking, and how long shrinking took. */
interface ShrinkStats {
  readonly before: number
  readonly after: number
  readonly seconds: number
}

/** A minimized result, ready to print. */
interface Report extends CounterexampleScenario {
  readonly sizes: ShrinkStats
  /** What the search found, as data. */
  readonly finding: object
  /** What went wrong and when, in words. */
  readonly findings: readonly { readonly at: number; readonly sentence: string }[]
  readonly link: string
}

interface SearchResult {
  readonly stats: SearchStats
  /** `null` if nothing was found in time. */
  readonly report: Report | null
}

async function main(): Promise<void> {
  const options = readOptions()
  const { wanted, optionalFaults } = options
  const { stats, report } = await (wanted === RECOVERY
    ? findRecoveryFailure(options)
    : findViolation(options, wanted))
  if (wanted === RECOVERY && report !== null) process.exitCode = 1
  if (options.json) return printOutput(formatJson(stats, optionalFaults, report))
  const faultsSentence = describeOptionalFaults(optionalFaults)
  if (report !== null) return printOutput(formatText(stats, faultsSentence, report, options.settings))
  const target = wanted === RECOVERY ? 'failure to recover' : 'violation'
  printOutput(
    joinSentences(
      `No ${target} in ${formatStats(stats)}.`,
      'This does not prove that there is none.',
      faultsSentence,
      explainEmptyResult(options),
    ),
  )
}

/** Says why a search may find nothing although a bug is on. Returns an empty string if there is nothing to add. */
function explainEmptyResult({ bugs, wanted }: Options): string {
  if (bugs.length === 0) return ''
  if (bugs.every(({ harm }) => harm === 'none')) return 'No harm is expected from breaking this.'
  if (wanted !== RECOVERY || !isOnlyProgressAtRisk(bugs)) return ''
  return joinSentences(
    'Breaking this does harm progress, but the search reports only a cluster that is still stuck after time for 30 elections on a healthy network.',
    'It misses shorter delays, and stalls that end when the network heals.',
    'To see the harm, use “See it fail” under “Break a rule” on the page.',
  )
}

async function findViolation(
  options: Options,
  wanted: readonly SearchableViolationKind[] | null,
): Promise<SearchResult> {
  const { found, stats } = runSearch(
    new CounterexampleSearch({ ...toSearchOptions(options), wanted }),
    options,
  )
  if (found === null) return { stats, report: null }
  const { minimized, sizes } = measureShrinking(found, () => shrinkCounterexample(found, options))
  const captioned = buildCounterexampleScenario(minimized, getScenarioTitle(options))
  const link = await encodeCounterexampleLink(minimized, captioned)
  const { finding } = minimized
  return { stats, report: { ...captioned, sizes, finding, findings: listFindings(minimized), link } }
}

async function findRecoveryFailure(options: Options): Promise<SearchResult> {
  const { found, stats } = runSearch(new RecoverySearch(toSearchOptions(options)), options)
  if (found === null) return { stats, report: null }
  const { minimized, sizes } = measureShrinking(found, () =>
    finishShrinking(shrinkRecoveryFailureStepwise(found, options)),
  )
  const captioned = buildRecoveryScenario(minimized, getScenarioTitle(options))
  const link = await encodeRecoveryLink(minimized, captioned)
  const { failure } = minimized
  const { stoppedAt, leftDown, timeLimit, obstacle } = failure
  const findings = [
    {
      at: stoppedAt,
      sentence: joinSentences(
        describeEndOfFaults(failure),
        describeRecoveryTimeout(failure),
        ...describeLikelyRecoveryCauses(failure),
      ),
    },
    { at: stoppedAt + timeLimit, sentence: describeRecoveryObstacle(obstacle) },
  ]
  const finding = { kind: RECOVERY, stoppedAt, leftDown, timeLimit, obstacle }
  return { stats, report: { ...captioned, sizes, finding, findings, link } }
}

const toSearchOptions = ({ settings, seed, bugs, optionalFaults }: Options) => ({
  settings,
  seed,
  optionalFaults,
  extraFaults: bugs.flatMap((bug) => getSearchHints(bug).extraFaults),
})

/** Returns the label of the bug if exactly one is on, and otherwise an empty string. */
const getScenarioTitle = ({ bugs: [firstBug, ...otherBugs] }: Options): string =>
  firstBug !== undefined && otherBugs.length === 0 ? firstBug.label : ''

/** Calls `shrink`, and returns its result with the time that it took and the number of interventions that it left. */
function measureShrinking<Found extends { readonly setup: SimulationConfig }>(
  found: Found,
  shrink: () => Found,
): { readonly minimized: Found; readonly sizes: ShrinkStats } {
  const start = performance.now()
  const minimized = shrink()
  const before = found.setup.script.length
  const after = minimized.setup.script.length
  return { minimized, sizes: { before, after, seconds: (performance.now() - start) / 1000 } }
}

function readOptions(): Options {
  const { values } = parseArguments(USAGE, {
    options: {
      break: { type: 'string', multiple: true, default: [] as string[] },
      property: { type: 'string' },
      faults: { type: 'string', multiple: true, default: [] as string[] },
      set: { type: 'string', multiple: true, default: [] as string[] },
      seconds: { type: 'string', default: '10' },
      seed: { type: 'string', default: '1' },
      json: { type: 'boolean', default: false },
    },
  })
  const bugs = values.break.map(parseBugName)
  return {
    bugs,
    settings: applySettings(bugs.length === 0 ? CORRECT_SETTINGS : settingsWithBugs(bugs), values.set),
    optionalFaults: parseFaultGroups(values.faults),
    wanted: parseProperty(values.property, bugs),
    seconds: parseInteger('--seconds', values.seconds, 1, MAX_SEARCH_SECONDS),
    seed: parseInteger('--seed', values.seed, 0, MAX_SEED),
    json: values.json,
  }
}

/** Parses `--property`. Without that option, chooses what best shows the harm of `bugs`. */
function parseProperty(name: string | undefined, bugs: readonly SearchableBug[]): Options['wanted'] {
  if (name === undefined)
    return isOnlyProgressAtRisk(bugs) ? RECOVERY : listViolationKindsExpectedFromBugs(bugs)
  if (name === 'any') return null
  if (name === RECOVERY) return name
  const kind = SEARCHABLE_VIOLATION_KINDS.find((known) => known === name)
  if (kind !== undefined) return [kind]
  throw new UsageError(`There is no property "${name}". There are: ${PROPERTY_NAMES}.`)
}

function parseFaultGroups(names: readonly string[]): OptionalFaultGroup[] {
  const unknown = names.find((name) => !OPTIONAL_FAULT_GROUPS.some((group) => group === name))
  if (unknown === undefined) return OPTIONAL_FAULT_GROUPS.filter((group) => names.includes(group))
  throw new UsageError(`There are no faults "${unknown}". There are: ${OPTIONAL_FAULT_GROUPS.join(', ')}.`)
}

/** Applies assignments such as `preVote=true`, and validates the result as a scenario file would be. */
function applySettings(base: Settings, assignments: readonly string[]): Settings {
  const changes = assignments.map((assignment) => {
    const [, key = '', value = ''] = /^(\w+)=(.+)$/.exec(assignment) ?? []
    if (!Object.hasOwn(base, key))
      throw new UsageError(`--set needs a setting and a value, such as preVote=true, not "${assignment}".`)
    const isBooleanOrInteger = /^(true|false|0|[1-9]\d*)$/.test(value)
    return [key, isBooleanOrInteger ? JSON.parse(value) : value]
  })
  const result = validateScenario({
    ...DEFAULT_SCENARIO,
    settings: { ...base, ...Object.fromEntries(changes) },
  })
  if (!result.ok) throw new UsageError(result.sentence)
  return result.scenario.settings
}

function parseInteger(option: string, input: string, min: number, max: number): number {
  const value = Number(input)
  if (input.trim() !== '' && Number.isInteger(value) && value >= min && value <= max) return value
  throw new UsageError(`${option} needs a whole number from ${min} to ${max}, not "${input}".`)
}

/** Searches until it finds a counterexample or reaches the time limit. */
function runSearch<Found>(
  search: { step(maxScenarios: number): Omit<SearchStats, 'seconds'> & { readonly found: Found | null } },
  options: Options,
): { readonly found: Found | null; readonly stats: SearchStats } {
  const start = performance.now()
  for (;;) {
    const { found, scenarioCount, eventCount } = search.step(BATCH_SIZE)
    const seconds = (performance.now() - start) / 1000
    if (found !== null || seconds >= options.seconds)
      return { found, stats: { scenarioCount, eventCount, seconds } }
  }
}

function formatStats({ scenarioCount, eventCount, seconds }: SearchStats): string {
  const formatRounded = (value: number) => Math.round(value).toLocaleString('en')
  return [
    formatCount(scenarioCount, 'scenario'),
    `${formatRounded(eventCount)} events`,
    `${formatRounded(scenarioCount / seconds)} a second`,
    `${seconds.toFixed(1)} s`,
  ].join(', ')
}

function formatJson(
  { scenarioCount, eventCount, seconds }: SearchStats,
  faults: readonly OptionalFaultGroup[],
  report: Report | null,
): string {
  const stats = { scenarios: scenarioCount, events: eventCount, seconds }
  if (report === null) return JSON.stringify({ ...stats, faults, found: null })
  const { sizes, finding, findings, captions, scenario, link } = report
  const plainCaptions = captions.map(({ event, at, sentences }) => ({
    event,
    at,
    sentences: sentences.map(formatEventSentenceAsText),
  }))
  return JSON.stringify({
    ...stats,
    faults,
    sizes,
    finding,
    findings,
    captions: plainCaptions,
    scenario,
    link,
  })
}

function formatText(
  stats: SearchStats,
  faultsSentence: string,
  report: Report,
  requestedSettings: Settings,
): string {
  const { scenario, captions, findings, link } = report
  const changedSettings = diffSettings(requestedSettings, scenario.settings)
  const { before, after, seconds } = report.sizes

  return [
    joinSentences(`Found in ${formatStats(stats)}.`, faultsSentence),
    `Shrunk from ${before} interventions to ${after} in ${seconds.toFixed(2)} s.`,
    ...(Object.keys(changedSettings).length === 0
      ? []
      : [`The search changed settings: ${describeSettingsChange(changedSettings)}.`]),
    '',
    scenario.name,
    ...captions.flatMap(({ at, sentences }) =>
      sentences.map((sentence) => `${formatTime(at)}  ${formatEventSentenceAsText(sentence)}`),
    ),
    ...findings.map(({ at, sentence }) => `${formatTime(at)}  ${sentence}`),
    '',
    link,
  ].join('\n')
}

/** Replays a counterexample and lists all of its safety findings, which may be more than the search looked for. */
function listFindings({ setup, finding }: Counterexample): RunVerdict['findings'] {
  const history = createSafetyCheckedHistory(setup)
  history.seek(finding.event + 1)
  return buildRunVerdict(history).findings
}

runCliCommand(HELP, main)
