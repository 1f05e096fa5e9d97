import { type ServerId, term } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { moveView, type Scenario } from '#core/scenario/scenario.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import type { InitialServerState, ScriptItem } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import type { Experiment, ExperimentSeries } from './experiment.ts'
import { METRICS } from './metrics.ts'

/** The most series that an experiment can have. */
export const MAX_SERIES = 16
/** The most runs that a series can have. */
export const MAX_RUNS = 100_000
/** The longest time limit of a run, in simulated milliseconds. */
export const MAX_LIMIT_MS = 600_000
/** The most simulated time, over all runs, that an experiment may need. */
const MAX_TOTAL_SECONDS = 1_000_000
// Simulated times, such as a run's time `limit` and a script item's `at`, are in µs.
const MICROS_PER_MS = 1000
const MICROS_PER_SECOND = 1_000_000

/** An experiment as users write, save and share it: one scenario, and how each series differs from it. */
export interface ExperimentDefinition extends Omit<Experiment, 'series' | 'original'> {
  /** The heading of the results, in English if built in. If it is empty, one is derived from the metric. */
  readonly title: string
  readonly scenario: Scenario
  /**
   * The former values of any settings that were changed after the scenario's script was written. Suppose that the
   * script crashes S3 because S3 was the leader. Under the new settings, another server may lead. A run with the former
   * values reveals that the crash was meant for the leader.
   */
  readonly originalSettings?: Partial<Settings>
  /** One variation per series. */
  readonly vary: readonly Variation[]
  /** Whether the results are shown as one cumulative curve per series, or with the series side by side. */
  readonly plot: 'distribution' | 'sweep'
}

/** How one series differs from the experiment's scenario. */
export interface Variation {
  readonly label: string
  /** The initial number of servers. */
  readonly servers?: number
  /** The server that is already the leader when a run starts. */
  readonly leader?: ServerId
  readonly settings?: Partial<Settings>
}

/** An experiment is malformed or too large. The message is a sentence for the user. */
export class InvalidExperimentError extends Error {}

/**
 * Applies each variation to the scenario, which gives one complete scenario per series, and checks that the result can
 * be run.
 * @throws InvalidExperimentError if a series is not a valid scenario, cannot be measured, or is too large.
 */
export function resolveExperiment(definition: ExperimentDefinition): Experiment {
  const { metric, runs, limit, randomizeLastIntervention, scenario, vary: variations } = definition
  assertNotTooLong(definition)
  assertScriptEndsInTime(definition)
  const series = variations.map((variation) => buildSeries(scenario, variation))
  if (METRICS[metric].needsCommands) assertAllSendCommands(series)
  const original = { ...scenario, settings: { ...scenario.settings, ...definition.originalSettings } }
  return { metric, runs, limit, randomizeLastIntervention, series, original }
}

function assertNotTooLong({ vary: variations, runs, limit }: ExperimentDefinition): void {
  const seconds = Math.ceil((variations.length * runs * limit) / MICROS_PER_SECOND)
  if (seconds > MAX_TOTAL_SECONDS)
    throw new InvalidExperimentError(
      t(
        /* id: experimentTooLong */ 'This experiment could simulate up to {seconds, number} seconds, but the maximum is {limit, number}. Lower the number of runs or the time limit.',
        { seconds, limit: MAX_TOTAL_SECONDS },
      ),
    )
}

function assertScriptEndsInTime({ scenario, limit }: ExperimentDefinition): void {
  const lastAt = scenario.script.at(-1)?.at ?? 0
  if (lastAt > limit)
    throw new InvalidExperimentError(
      t(
        'The time limit is reached before the last intervention, which occurs at {lastAt} ms. Raise the limit.',
        {
          lastAt: lastAt / MICROS_PER_MS,
        },
      ),
    )
}

function assertAllSendCommands(series: readonly ExperimentSeries[]): void {
  const idle = series.find(({ scenario }) => !sendsCommands(scenario))
  if (idle !== undefined)
    throw new InvalidExperimentError(
      t(
        'The series “{label}” sends no commands, but this metric requires them. Turn on steady commands (clientRate).',
        { label: translateStoredName(idle.label) },
      ),
    )
}

/** Whether a client sends any command in the scenario. */
const sendsCommands = ({ settings, script }: Scenario): boolean =>
  settings.clientRate > 0 ||
  script.some(
    ({ act }) => act.kind === 'Command' || (act.kind === 'Change' && (act.settings.clientRate ?? 0) > 0),
  )

/** Applies one variation to the `base` scenario, and validates the result. */
function buildSeries(base: Scenario, variation: Variation): ExperimentSeries {
  const { label, servers = base.servers, leader, settings } = variation
  const invalidSeriesError = (reason: string) =>
    new InvalidExperimentError(
      joinSentences(t('The series “{label}” is invalid.', { label: translateStoredName(label) }), reason),
    )
  if (leader !== undefined && leader > servers)
    throw invalidSeriesError(
      t(
        '{server} cannot be the leader of a cluster of {servers, plural, one {# server} other {# servers}}.',
        {
          server: `S${leader}`,
          servers,
        },
      ),
    )
  const initial = resizeInitialState(base.initial, servers)
  const validation = validateScenario({
    ...base,
    servers,
    initial: leader === undefined ? initial : withInitialLeader(initial, servers, leader),
    script:
      servers < base.servers ? base.script.filter((item) => !isOnMissingLink(item, servers)) : base.script,
    settings: { ...base.settings, ...settings },
    // Drop the selection and the steps, which may refer to servers that a smaller cluster lacks.
    view: moveView({ selection: null }, { at: base.view.at, skip: base.view.skip }),
    steps: [],
  })
  if (!validation.ok) throw invalidSeriesError(validation.sentence)
  return { label, scenario: validation.scenario }
}

/** Whether a script item changes the link `from` one server `to` another, and a cluster of this size lacks either. */
const isOnMissingLink = ({ act }: ScriptItem, servers: number): boolean =>
  'from' in act && 'to' in act && Math.max(act.from, act.to) > servers

/**
 * Fits the servers' initial states to a cluster of another size: drops the last servers, or adds followers that start
 * like the last one. Returns `null` if the scenario specifies no initial states.
 */
function resizeInitialState(initial: Scenario['initial'], servers: number): Scenario['initial'] {
  const last = initial?.at(-1)
  if (initial === null || last === undefined) return null
  // An added server copies neither the last server's display name nor whether that server starts out crashed.
  const { name: _name, isDown: _isDown, ...addedFollower } = asFollower(last)
  return Array.from({ length: servers }, (_, i) => initial[i] ?? addedFollower)
}

const asFollower = ({ isLeader: _, ...follower }: InitialServerState): InitialServerState => follower

/** Makes `leader` the winner of the latest term, with every server's vote. */
function withInitialLeader(
  initial: Scenario['initial'],
  servers: number,
  leader: ServerId,
): InitialServerState[] {
  const currentTerm = term(Math.max(1, ...(initial ?? []).map((server) => server.currentTerm)))
  return Array.from({ length: servers }, (_, i) => ({
    ...(initial?.[i] === undefined ? { log: [] } : asFollower(initial[i])),
    currentTerm,
    votedFor: leader,
    ...(i + 1 === leader && { isLeader: true }),
  }))
}
