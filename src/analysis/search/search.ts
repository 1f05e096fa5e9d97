import type { Intervention, ScriptItem, SimulationConfig } from '#core/simulation/script.ts'
import type { Settings } from '#core/simulation/settings.ts'
import {
  INJECTABLE_RAFT_BUGS,
  type InjectableRaftBug,
  listBugsEnabledBySettings,
  NO_CLIENT_SESSIONS_VARIANT_ID,
} from './bugs.ts'
import {
  type Counterexample,
  createViolationKindFilter,
  SafetyCheckedSimulation,
  SEARCHABLE_VIOLATION_KINDS,
  type SearchableViolationKind,
  type ViolationFilter,
} from './counterexample.ts'
import {
  ALL_RAFT_PROTOCOL_AREAS,
  type CounterexampleSearchRunPlan,
  type CounterexampleSearchTarget,
  PROTOCOL_AREAS_BY_VIOLATION,
  planCounterexampleSearchRun,
} from './plan.ts'
import {
  type CounterexampleSearchActionKind,
  CounterexampleSearchRng,
  createRandomInterventions,
} from './random-actions.ts'

/** What a `CounterexampleSearch` looks for, and in which cluster. */
interface CounterexampleSearchOptions {
  /** The cluster's settings, including any broken rules. Each run may also vary safe settings. */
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
  readonly stride?: number
  /** Additional faults to inject that Raft assumes never happen, such as a disk losing data. */
  readonly extraFaults?: readonly CounterexampleSearchActionKind[]
}

/** The number of scenarios and events simulated so far, and the counterexample if one was found. */
interface CounterexampleSearchProgress {
  readonly scenarios: number
  readonly events: number
  readonly found: Counterexample | null
}

/** Generates and runs random scenarios until one violates a safety property. Drive it by calling `step`. */
export class CounterexampleSearch {
  private readonly options: CounterexampleSearchOptions
  private readonly filter: ViolationFilter
  private readonly targets: readonly CounterexampleSearchTarget[]
  private scenarios = 0
  private events = 0
  private found: Counterexample | null = null

  constructor(options: CounterexampleSearchOptions) {
    this.options = options
    this.filter = createFilter(options)
    this.targets = targetsOf(options)
  }

  /** Tries up to `maxScenarios` more scenarios, stopping at the first counterexample. */
  step(maxScenarios: number): CounterexampleSearchProgress {
    const { seed, settings, first = 0, stride = 1 } = this.options
    for (let i = 0; i < maxScenarios && this.found === null; i++) {
      const random = new CounterexampleSearchRng(seed, first + this.scenarios * stride)
      const plan = planCounterexampleSearchRun(random, settings, this.targets)
      const { events, counterexample } = executePlan(plan, random, this.filter)
      this.scenarios++
      this.events += events
      this.found = counterexample
    }
    return this.progress()
  }

  progress(): CounterexampleSearchProgress {
    const { scenarios, events, found } = this
    return { scenarios, events, found }
  }
}

/**
 * The properties that hold only with client sessions, without which a retry looks like a new command (§8).
 */
const REQUIRES_SESSIONS: readonly SearchableViolationKind[] = ['ExactlyOnce', 'Linearizability']

function createFilter(options: CounterexampleSearchOptions): ViolationFilter {
  const { wanted, settings } = options
  if (wanted !== null)
    return { kinds: new Set(wanted), continueAfterDuplicate: !duplicatesWouldMislead(options, wanted) }
  const guaranteed = SEARCHABLE_VIOLATION_KINDS.filter((kind) => !REQUIRES_SESSIONS.includes(kind))
  return { kinds: settings.sessions ? null : new Set(guaranteed), continueAfterDuplicate: true }
}

/** Whether a command applied twice could be mistaken for a symptom of the bugs under test. */
const duplicatesWouldMislead = (
  options: CounterexampleSearchOptions,
  wanted: readonly SearchableViolationKind[],
): boolean =>
  wanted.includes('Linearizability') && !wanted.includes('ExactlyOnce') && suspectedBugs(options).length > 0

/**
 * Returns the parts of Raft to test: those affected by the enabled bugs or, without any, those related to the
 * requested violations.
 */
function targetsOf(options: CounterexampleSearchOptions): CounterexampleSearchTarget[] {
  const { wanted, extraFaults = [] } = options
  const bugs = suspectedBugs(options)
  if (bugs.length > 0)
    return bugs.map(({ focus, preferredSettings }) => ({
      focus,
      preferredSettings,
      extraFaults,
    }))
  const focuses =
    wanted === null
      ? ALL_RAFT_PROTOCOL_AREAS
      : wanted.flatMap((kind) => PROTOCOL_AREAS_BY_VIOLATION[kind] ?? ALL_RAFT_PROTOCOL_AREAS)
  return [...new Set(focuses)].map((focus) => ({ focus, preferredSettings: [], extraFaults }))
}

/** Returns the enabled bugs that could cause the wanted violations. */
function suspectedBugs({
  settings,
  wanted,
  extraFaults = [],
}: CounterexampleSearchOptions): InjectableRaftBug[] {
  const counts = ({ name }: InjectableRaftBug) =>
    name !== NO_CLIENT_SESSIONS_VARIANT_ID || wanted?.includes('ExactlyOnce') === true
  return [
    ...listBugsEnabledBySettings(settings).filter(counts),
    ...INJECTABLE_RAFT_BUGS.filter((bug) => isEnabledByFaults(bug, extraFaults)),
  ]
}

const isEnabledByFaults = (
  bug: InjectableRaftBug,
  allowed: readonly CounterexampleSearchActionKind[],
): boolean => bug.extraFaults.some((move) => allowed.includes(move))

/** The durations that the search's `Wait` action picks from, on the order of an election timeout. */
const WAIT_MICROS = [50_000, 100_000, 200_000]

interface PlanResult {
  readonly events: number
  readonly counterexample: Counterexample | null
}

/** Runs a plan, choosing each intervention from the current state and recording it in a replayable script. */
function executePlan(
  plan: CounterexampleSearchRunPlan,
  random: CounterexampleSearchRng,
  filter: ViolationFilter,
): PlanResult {
  const { seed, servers, settings, actions, maxEventsBetweenActions, events } = plan
  const script: ScriptItem[] = []
  const setup: SimulationConfig = { seed, servers, settings, initial: null, script }
  const run = new SafetyCheckedSimulation(setup, filter)
  const { world } = run
  const intervene = (intervention: Intervention): boolean => {
    script.push({ at: world.now, skip: world.eventsNow, act: intervention })
    return run.advance(1)
  }
  let isRunning = true
  // Start with an election, since little can happen without a leader.
  let move: CounterexampleSearchActionKind = 'TimeOut'
  while (isRunning && world.events < events) {
    for (const intervention of createRandomInterventions(move, world, random))
      isRunning &&= intervene(intervention)
    if (isRunning && move === 'Wait') isRunning = run.advanceTo(world.now + random.pick(WAIT_MICROS), events)
    isRunning &&= run.advance(random.below(maxEventsBetweenActions + 1))
    move = random.pick(actions)
  }
  const { finding } = run
  if (finding === null) return { events: world.events, counterexample: null }
  return {
    events: world.events,
    counterexample: {
      setup,
      finding,
      filter: createViolationKindFilter(finding.kind, filter.continueAfterDuplicate),
    },
  }
}
