import type { Micros } from '../../core/base/ids.ts'
import { RandomPurpose, randomUint32 } from '../../core/base/random.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import type { SimulationConfig } from '../../core/simulation/script.ts'
import { World } from '../../core/simulation/world.ts'
import type { WorldState } from '../../core/simulation/world-state.ts'
import { LastEventRecorder } from './last-event.ts'
import { createOutcomeDetector, type OutcomeDetector, type SampledOutcome } from './outcome.ts'

/** A unit of sampling work: `count` futures, numbered from `first`, that branch off after `events` events. */
export interface SampleBatch {
  readonly events: number
  readonly first: number
  readonly count: number
}

/** How many futures in a `SampleBatch` reached the outcome. */
export interface SampleBatchResult {
  readonly batch: SampleBatch
  /** The time at which the futures branch off. */
  readonly at: Micros
  /** The facts of the last event before they branch off. */
  readonly facts: readonly Fact[]
  readonly hits: number
}

/** A saved state from which many futures can be started. */
interface StartState {
  readonly world: World
  readonly detector: OutcomeDetector
  readonly snapshot: WorldState
  readonly checkpoint: unknown
  readonly facts: readonly Fact[]
}

/** The capacity of the LRU cache of start states. */
const MAX_CACHED_STARTS = 48

/**
 * Samples futures of a scenario by running the rest of its script with different seeds. Running timers and
 * in-flight messages are preserved; only later random draws change.
 */
export class OutcomeSampler {
  private readonly setup: SimulationConfig
  private readonly outcome: SampledOutcome
  /** The time up to which each future is simulated. */
  private readonly horizon: Micros
  private readonly starts = new Map<number, StartState>()

  constructor(setup: SimulationConfig, outcome: SampledOutcome, horizon: Micros) {
    this.setup = setup
    this.outcome = outcome
    this.horizon = horizon
  }

  runBatch(batch: SampleBatch): SampleBatchResult {
    const { events, first, count } = batch
    const start = this.startAfter(events)
    let hits = 0
    for (let i = first; i < first + count; i++) if (this.reachesOutcome(start, i)) hits++
    return { batch, at: start.snapshot.now, facts: start.facts, hits }
  }

  /** Simulates future number `n` from a start state and returns whether it reaches the outcome. */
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
    const detector = createOutcomeDetector(this.outcome, world)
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
