// Searches for a counterexample: a simulated run in which Raft, usually with a deliberate bug switched on, violates
// safety or fails to recover from faults. It backs the app's search dialog and the command line's search.
//
// The search tries one random scenario after another. For each, it:
// 1. Draws a plan: a cluster size, settings and a list of allowed actions, such as `Crash` or `Wait`.
// 2. Simulates that cluster while performing random actions from the list.
// 3. Records what each action did as an intervention, such as "crash S2", in a script that can replay the run.
//
// The seed and the scenario's index determine every random draw, so a search can be repeated or split among workers.

import { RandomPurpose, RandomSequence } from '#core/base/random.ts'
import { BUGS, isBugActive } from '#core/scenario/bugs/catalog.ts'
import { getWorldPosition } from '#core/simulation/history/position.ts'
import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/model/script.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { getSearchHints, SEARCHABLE_BUGS, type SearchableBug } from './bugs.ts'
import {
  type Counterexample,
  createViolationKindFilter,
  SafetyCheckedSimulation,
  SEARCHABLE_VIOLATION_KINDS,
  type SearchableViolationKind,
  type SteppedSimulation,
  type ViolationFilter,
} from './counterexample.ts'
import { transferLate } from './late-transfer.ts'
import { createRandomSites, type OptionalFaultGroup } from './optional-faults.ts'
import {
  ALL_RAFT_PROTOCOL_AREAS,
  addOptionalFaults,
  type CounterexampleSearchRunPlan,
  type CounterexampleSearchTarget,
  PROTOCOL_AREAS_BY_VIOLATION,
  planCounterexampleSearchRun,
} from './plan.ts'
import { type CounterexampleSearchActionKind, createRandomInterventions } from './random-actions.ts'
import { readAfterWrite } from './read-after-write.ts'
import {
  checkRecovery,
  IGNORE_VIOLATIONS,
  type RecoveryCounterexample,
  toRecoveryCounterexample,
} from './recovery.ts'
import { listCrashedMinority, listFaultRepairs } from './recovery-conditions.ts'

/** What a `CounterexampleSearch` looks for, and in which cluster. */
interface CounterexampleSearchOptions {
  /** The cluster's settings, including any bugs. Each scenario may also vary safe settings. */
  readonly settings: Settings
  /** The violations to look for. `null` means any that Raft should prevent under these settings. */
  readonly wanted: readonly SearchableViolationKind[] | null
  /** The seed from which the search generates its scenarios. */
  readonly seed: number
  /**
   * The index of the first random scenario to try. Parallel searches start at different indexes and advance
   * by `stride`.
   */
  readonly first?: number
  /** How far the index advances from one scenario to the next. Defaults to 1. */
  readonly stride?: number
  /** Faults that the bugs under test need, and that Raft assumes never happen, such as a drifting clock. */
  readonly extraFaults?: readonly CounterexampleSearchActionKind[]
  /** Groups of faults that the user has asked to include, whatever the bugs, such as the failure of a data center. */
  readonly optionalFaults?: readonly OptionalFaultGroup[]
}

/** The number of scenarios and events simulated so far, and the counterexample if one was found. */
interface SearchProgress<Found> {
  readonly scenarioCount: number
  readonly eventCount: number
  readonly found: Found | null
}

/** Simulates one random scenario. Returns how many events that took, and the counterexample if it is one. */
type TryScenario<Found> = (
  plan: CounterexampleSearchRunPlan,
  random: RandomSequence,
) => Omit<SearchProgress<Found>, 'scenarioCount'>

/** Generates and runs random scenarios until one fails. Call `step` repeatedly, to try one batch at a time. */
class RandomScenarioSearch<Found> {
  private readonly options: CounterexampleSearchOptions
  private readonly tryScenario: TryScenario<Found>
  /** The parts of Raft to stress. Each plan picks one of them. */
  private readonly targets: readonly CounterexampleSearchTarget[]
  private scenarioCount = 0
  private eventCount = 0
  private found: Found | null = null

  constructor(options: CounterexampleSearchOptions, tryScenario: TryScenario<Found>) {
    this.options = options
    this.tryScenario = tryScenario
    this.targets = listTargets(options)
  }

  /** Tries up to `maxScenarios` more scenarios, stopping at the first counterexample. */
  step(maxScenarios: number): SearchProgress<Found> {
    const { seed, settings, first = 0, stride = 1, optionalFaults = [] } = this.options
    for (let i = 0; i < maxScenarios && this.found === null; i++) {
      const random = new RandomSequence(seed, RandomPurpose.Search, first + this.scenarioCount * stride)
      const plan = planCounterexampleSearchRun(random, settings, this.targets)
      const { eventCount, found } = this.tryScenario(addOptionalFaults(plan, optionalFaults, random), random)
      this.scenarioCount++
      this.eventCount += eventCount
      this.found = found
    }
    return this.progress()
  }

  progress(): SearchProgress<Found> {
    const { scenarioCount, eventCount, found } = this
    return { scenarioCount, eventCount, found }
  }
}

/** Searches for a scenario that violates a safety property. */
export class CounterexampleSearch extends RandomScenarioSearch<Counterexample> {
  constructor(options: CounterexampleSearchOptions) {
    const filter = createFilter(options)
    super(options, (plan, random) => {
      const { world, finding } = executeSearchPlan(plan, random, checkedBy(filter))
      const found = finding && {
        setup: world.setup,
        finding,
        filter: createViolationKindFilter(finding.kind, filter.continueAfterDuplicate),
      }
      return { eventCount: world.eventCount, found }
    })
  }
}

/** Searches for faults from which the cluster does not recover in time, as `checkRecovery` defines it. */
export class RecoverySearch extends RandomScenarioSearch<RecoveryCounterexample> {
  constructor(options: Omit<CounterexampleSearchOptions, 'wanted'>) {
    super({ ...options, wanted: null }, (plan, random) => {
      const { setup, eventCount, leavesMinorityDown } = planRecoveryFaults(plan, random, options.settings)
      const outcome = checkRecovery(setup, { leavesMinorityDown })
      return { eventCount: eventCount + outcome.eventCount, found: toRecoveryCounterexample(setup, outcome) }
    })
  }
}

/** The share of runs in which a crashed minority stays down. Some bugs matter only when every vote is needed. */
const MINORITY_DOWN_PERCENT = 40

/**
 * Runs a plan to generate the faults for a recovery check. Returns a setup whose script ends by repairing the faults
 * that remain. If `leavesMinorityDown`, a crashed minority stays down, and one server is crashed if all are up.
 */
function planRecoveryFaults(
  plan: CounterexampleSearchRunPlan,
  random: RandomSequence,
  { latencyMin, latencyMax, electionTimeoutMax }: Settings,
): { readonly setup: SimulationConfig; readonly eventCount: number; readonly leavesMinorityDown: boolean } {
  // Keep the user's latencies. A latency that the plan chose could be too long for the cluster's timeouts.
  const settings = { ...plan.settings, latencyMin, latencyMax }
  const { world } = executeSearchPlan({ ...plan, settings }, random, checkedBy(IGNORE_VIOLATIONS))

  // Leave servers down only with the user's election timeouts. A range that the plan chose could be too narrow for a
  // bare majority to agree on one candidate.
  const hasUserTimeouts = settings.electionTimeoutMax === electionTimeoutMax
  const leavesMinorityDown = hasUserTimeouts && random.chance(MINORITY_DOWN_PERCENT)
  const needsCrash = leavesMinorityDown && world.hosts.every(({ up }) => up)
  const repairs = listFaultRepairs(world, leavesMinorityDown ? listCrashedMinority(world) : [])
  const crash = needsCrash ? createRandomInterventions('Crash', world, random) : []

  // Schedule these interventions one after another, at the time at which the run ended.
  const { at, skip: eventsAtEndTime } = getWorldPosition(world)
  const ending = [...repairs, ...crash].map((act, i) => ({ at, skip: eventsAtEndTime + i, act }))
  const setup = { ...world.setup, script: [...world.setup.script, ...ending] }
  return { setup, eventCount: world.eventCount, leavesMinorityDown }
}

/** The properties that hold only with client sessions, without which a retry looks like a new command (§8). */
const REQUIRES_SESSIONS: readonly SearchableViolationKind[] = ['ExactlyOnce', 'Linearizability']

/** As a filter's `kinds`, accepts every kind of violation that Raft should prevent. */
const ANY_KIND = null

/** Returns the filter that decides which violations end the search. */
function createFilter(options: CounterexampleSearchOptions): ViolationFilter {
  const { wanted, settings } = options
  if (wanted === null) {
    const guaranteed = SEARCHABLE_VIOLATION_KINDS.filter((kind) => !REQUIRES_SESSIONS.includes(kind))
    return { kinds: settings.sessions ? ANY_KIND : new Set(guaranteed), continueAfterDuplicate: true }
  }
  // Without sessions, even correct Raft may apply a retried command twice, and so break linearizability. A search that
  // would blame this on a bug has to abandon a scenario as soon as a command is applied twice.
  const wouldBlameBugForDuplicate =
    wanted.includes('Linearizability') && !wanted.includes('ExactlyOnce') && suspectedBugs(options).length > 0
  return { kinds: new Set(wanted), continueAfterDuplicate: !wouldBlameBugForDuplicate }
}

/**
 * Returns what the plans should aim at. Each suspected bug gives one target. Without any, the wanted violations decide.
 */
function listTargets(options: CounterexampleSearchOptions): CounterexampleSearchTarget[] {
  const { wanted, extraFaults = [] } = options
  const bugs = suspectedBugs(options)
  if (bugs.length > 0)
    return bugs.map((bug) => {
      const { focus, preferredSettings, extraActions } = getSearchHints(bug)
      return { focus, preferredSettings, extraFaults: [...extraFaults, ...extraActions] }
    })
  const focuses =
    wanted === null
      ? ALL_RAFT_PROTOCOL_AREAS
      : wanted.flatMap((kind) => PROTOCOL_AREAS_BY_VIOLATION[kind] ?? ALL_RAFT_PROTOCOL_AREAS)
  return [...new Set(focuses)].map((focus) => ({ focus, preferredSettings: [], extraFaults }))
}

/** Returns the enabled bugs that could cause the wanted violations. */
function suspectedBugs({ settings, wanted, extraFaults = [] }: CounterexampleSearchOptions): SearchableBug[] {
  // Sessions are optional (Thesis §6.3), so their absence counts only in a search for duplicate commands.
  const isSuspect = ({ name }: SearchableBug) =>
    name !== 'no-sessions' || wanted?.includes('ExactlyOnce') === true
  // Leave out the servers' clock rates. A bug that needs clock drift is enabled by a fault instead.
  const noClockRates: readonly number[] = []
  const enabledBySettings = BUGS.filter((bug) => isBugActive(bug, settings, noClockRates) && isSuspect(bug))
  // `SEARCHABLE_BUGS` is `BUGS` plus faulty disks, which no setting enables.
  const enabledByFaults = SEARCHABLE_BUGS.filter((bug) => isEnabledByFaults(bug, extraFaults))
  return [...enabledBySettings, ...enabledByFaults]
}

/** Whether a bug needs a fault, such as a drifting clock, that the search is allowed to inject. */
const isEnabledByFaults = (bug: SearchableBug, allowed: readonly CounterexampleSearchActionKind[]): boolean =>
  getSearchHints(bug).extraFaults.some((fault) => allowed.includes(fault))

/** The durations that the search's `Wait` action picks from, on the order of an election timeout. */
const WAIT_MICROS = [50_000, 100_000, 200_000]

/** Creates the simulation for a plan. The script starts empty, and the search appends to it during the run. */
export type StartRun<Run> = (setup: SimulationConfig & { readonly script: ScriptItem[] }) => Run

/** Returns a `StartRun` whose simulation stops at the first violation that `filter` accepts. */
const checkedBy =
  (filter: ViolationFilter): StartRun<SafetyCheckedSimulation> =>
  (setup) =>
    new SafetyCheckedSimulation(setup, filter)

/** Runs a plan, choosing each intervention from the current state and recording it in a replayable script. */
export function executeSearchPlan<Run extends SteppedSimulation>(
  plan: CounterexampleSearchRunPlan,
  random: RandomSequence,
  start: StartRun<Run>,
): Run {
  const { seed, servers, settings, actions, maxEventsBetweenActions, maxEvents } = plan
  const script: ScriptItem[] = []
  const run = start({ seed, servers, settings, initial: null, script })
  const { world } = run
  /** Adds an intervention to the script as the next event, and executes it. Returns whether the run can go on. */
  const intervene = (intervention: Intervention): boolean => {
    script.push({ ...getWorldPosition(world), act: intervention })
    return run.advance(1)
  }
  /** Performs an action, which may take several interventions. Returns whether the run can go on. */
  const perform = (action: CounterexampleSearchActionKind): boolean => {
    if (action === 'Wait') return run.advanceTo(world.now + random.pick(WAIT_MICROS), maxEvents)
    if (action === 'ReadAfterWrite') return readAfterWrite(run, random, intervene)
    if (action === 'LateTransfer') return transferLate(world, random, intervene)
    return createRandomInterventions(action, world, random).every(intervene)
  }

  // Before a whole site can fail, the servers have to be assigned to sites.
  const needsSites = actions.includes('CrashSite')
  let isRunning = needsSites ? intervene(createRandomSites(settings, random)) : true
  // Start with an election, since little can happen without a leader.
  let action: CounterexampleSearchActionKind = 'TimeOut'
  while (isRunning && world.eventCount < maxEvents) {
    isRunning = perform(action) && run.advance(random.below(maxEventsBetweenActions + 1))
    action = random.pick(actions)
  }
  return run
}
