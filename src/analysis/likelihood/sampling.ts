import type { Micros } from '#core/base/ids.ts'
import { RandomPurpose, randomUint32 } from '#core/base/random.ts'
import type { SimulationEventTrigger, SimulationObserver } from '#core/simulation/cluster/event-context.ts'
import type { WorldState } from '#core/simulation/cluster/world-state.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import {
  createMonteCarloOutcomeDetector,
  type MonteCarloOutcomeDetector,
  type MonteCarloOutcomeKind,
} from './outcome.ts'

/**
 * A request to run several simulations with different seeds. Each branches off after `events` events of the
 * original run. They are numbered consecutively from `first`.
 */
export interface MonteCarloBatch {
  readonly events: number
  readonly first: number
  readonly count: number
}

/** How many of the random continuations in a `MonteCarloBatch` reached the outcome. */
export interface MonteCarloBatchResult {
  readonly batch: MonteCarloBatch
  /** The time at which the sampled continuations branch off from the original run. */
  readonly at: Micros
  /** What happened in the last event before the simulations branched off. */
  readonly facts: readonly Fact[]
  readonly hits: number
}

/** A saved simulation and detector state from which random continuations are started. */
interface StartState {
  readonly world: World
  readonly detector: MonteCarloOutcomeDetector
  readonly snapshot: WorldState
  readonly checkpoint: unknown
  readonly facts: readonly Fact[]
}

/** The maximum number of saved simulation states to cache. The least recently used one is evicted first. */
const MAX_CACHED_STARTS = 48

/**
 * Counts how often an outcome occurs when the rest of a scenario is rerun with different seeds. Running
 * timers and in-flight messages are preserved; only later random draws change.
 */
export class MonteCarloSampler {
  private readonly setup: SimulationConfig
  private readonly outcome: MonteCarloOutcomeKind
  /** The time up to which each random continuation is simulated. */
  private readonly horizon: Micros
  private readonly starts = new Map<number, StartState>()

  constructor(setup: SimulationConfig, outcome: MonteCarloOutcomeKind, horizon: Micros) {
    this.setup = setup
    this.outcome = outcome
    this.horizon = horizon
  }

  runBatch(batch: MonteCarloBatch): MonteCarloBatchResult {
    const { events, first, count } = batch
    const start = this.startAfter(events)
    let hits = 0
    for (let i = first; i < first + count; i++) if (this.reachesOutcome(start, i)) hits++
    return { batch, at: start.snapshot.now, facts: start.facts, hits }
  }

  /** Simulates the `n`th random continuation of a start state, and returns whether it reaches the outcome. */
  private reachesOutcome({ world, detector, snapshot, checkpoint }: StartState, n: number): boolean {
    const { horizon } = this
    world.restore(snapshot)
    detector.restore(checkpoint, world)
    world.reseed(randomUint32(this.setup.seed, RandomPurpose.Future, snapshot.events, n))
    for (let next = world.nextAt(); next <= horizon; next = world.nextAt()) {
      if (detector.occursBy(next)) return true
      world.advance()
      if (detector.afterEvent(world)) return true
    }
    return world.halted === null && detector.occursBy(horizon)
  }

  private startAfter(events: number): StartState {
    const start = this.starts.get(events) ?? this.makeStart(events)
    this.starts.delete(events)
    this.starts.set(events, start)
    const [oldest] = this.starts.keys()
    if (this.starts.size > MAX_CACHED_STARTS && oldest !== undefined) this.starts.delete(oldest)
    return start
  }

  private makeStart(events: number): StartState {
    const world = new World(this.setup)
    const detector = createMonteCarloOutcomeDetector(this.outcome, world)
    const last = new LastEventRecorder()
    world.observer = last
    while (world.events < events && world.advance()) detector.afterEvent(world)
    world.observer = null
    return {
      world,
      detector,
      snapshot: world.snapshot(),
      checkpoint: detector.checkpoint(),
      facts: last.facts,
    }
  }
}

/** Records the facts of the most recent event. */
export class LastEventRecorder implements SimulationObserver {
  facts: Fact[] = []

  event(_index: number, _at: Micros, _cause: number, _trigger: SimulationEventTrigger): void {
    this.facts = []
  }

  fact(fact: Fact): void {
    this.facts.push(fact)
  }

  sent(): void {}
  ended(): void {}
  redirected(): void {}
}

/** A position in a run at which a probability is estimated: the event count and the time. */
export interface MonteCarloStartPosition {
  readonly events: number
  readonly at: Micros
}

/** The positions at which to estimate an outcome's probability, and how far to simulate each sample. */
export interface MonteCarloSamplingPlan {
  /**
   * The points of the run at which to estimate the probability first. They are in time order and about evenly
   * spaced.
   */
  readonly positions: readonly MonteCarloStartPosition[]
  /** The position at which the outcome occurred in the original run, or `null` if it never did. */
  readonly outcomePosition: (MonteCarloStartPosition & { readonly facts: readonly Fact[] }) | null
  /** The time up to which each random continuation is simulated. */
  readonly horizon: Micros
}

const INITIAL_POSITIONS = 12
/** For each outcome, how far past the end of the original run a sample is simulated. */
const LOOKAHEAD_MICROS: Readonly<Record<MonteCarloOutcomeKind, number>> = {
  violation: 1_000_000,
  'two leaders': 1_000_000,
  'no leader': 2_000_000,
}

/**
 * Runs a scenario once and chooses the positions at which to estimate the probability of `outcome`.
 * @param until The end of the period to cover. It is extended to include the whole script.
 */
export function createMonteCarloSamplingPlan(
  setup: SimulationConfig,
  outcome: MonteCarloOutcomeKind,
  until: Micros,
): MonteCarloSamplingPlan {
  const world = new World(setup)
  const recorder = new DecisionRecorder()
  world.observer = recorder
  const detector = createMonteCarloOutcomeDetector(outcome, world)
  const end = Math.max(until, setup.script.at(-1)?.at ?? 0)
  const horizon = (end + LOOKAHEAD_MICROS[outcome]) as Micros
  let current: MonteCarloStartPosition = { events: 0, at: 0 as Micros }
  let last = current
  let outcomePosition: MonteCarloStartPosition | null = null
  for (let next = world.nextAt(); next <= horizon && outcomePosition === null; next = world.nextAt()) {
    if (detector.occursBy(next)) outcomePosition = current
    else {
      world.advance()
      current = { events: world.events, at: world.now }
      if (detector.afterEvent(world)) outcomePosition = current
      if (next <= end) last = current
    }
  }
  if (outcomePosition === null && world.halted === null && detector.occursBy(horizon))
    outcomePosition = current
  return {
    positions: choosePositions(recorder, outcomePosition ?? last),
    outcomePosition: outcomePosition === null ? null : { ...outcomePosition, facts: recorder.facts },
    horizon,
  }
}

/** Records the time of every event, and the positions of interventions, election wins and commits. */
class DecisionRecorder extends LastEventRecorder {
  readonly times: Micros[] = []
  readonly decisions: MonteCarloStartPosition[] = []

  override event(index: number, at: Micros, cause: number, trigger: SimulationEventTrigger): void {
    super.event(index, at, cause, trigger)
    this.times.push(at)
    if (trigger.kind === 'Act') this.recordDecision()
  }

  override fact(fact: Fact): void {
    super.fact(fact)
    if (fact.kind === 'BecameLeader' || fact.kind === 'Committed') this.recordDecision()
  }

  private recordDecision(): void {
    const events = this.times.length
    const at = this.times[events - 1]
    if (at !== undefined && this.decisions.at(-1)?.events !== events) this.decisions.push({ events, at })
  }
}

/**
 * Chooses evenly spaced points of a run at which to estimate a probability. Each snaps to a nearby
 * intervention, election win or commit, if there is one.
 */
function choosePositions(
  { times, decisions }: DecisionRecorder,
  last: MonteCarloStartPosition,
): MonteCarloStartPosition[] {
  const chosen = new Map<number, MonteCarloStartPosition>([[0, { events: 0, at: 0 as Micros }]])
  const spacing = last.at / (INITIAL_POSITIONS - 1)
  for (let i = 1; i < INITIAL_POSITIONS - 1; i++) {
    const wanted = i * spacing
    const near = nearest(decisions, wanted)
    const position =
      near !== null && Math.abs(near.at - wanted) <= spacing / 2 ? near : positionAt(times, wanted)
    if (position !== null && position.events < last.events) chosen.set(position.events, position)
  }
  chosen.set(last.events, last)
  return [...chosen.values()].sort((a, b) => a.events - b.events)
}

function nearest(positions: readonly MonteCarloStartPosition[], at: number): MonteCarloStartPosition | null {
  let best: MonteCarloStartPosition | null = null
  for (const position of positions)
    if (best === null || Math.abs(position.at - at) < Math.abs(best.at - at)) best = position
  return best
}

/** Returns the position that the run had reached at the given time, or `null` before its first event. */
function positionAt(times: readonly Micros[], at: number): MonteCarloStartPosition | null {
  const events = times.findLastIndex((time) => time <= at) + 1
  const time = times[events - 1]
  return time === undefined ? null : { events, at: time }
}
