import type { Micros } from '../../core/base/ids.ts'
import { RandomPurpose, randomUint32 } from '../../core/base/random.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import type { SimulationConfig } from '../../core/simulation/script.ts'
import { World } from '../../core/simulation/world.ts'
import type { WorldState } from '../../core/simulation/world-state.ts'
import { LastEventRecorder } from './last-event.ts'
import { createOutcomeDetector, type OutcomeDetector, type SampledOutcome } from './outcome.ts'

/** Some of the futures of one moment: the moment is behind so many events, and the futures have numbers. */
export interface SampleBatch {
  readonly events: number
  readonly first: number
  readonly count: number
}

/** How a batch came out. */
export interface SampleBatchResult {
  readonly batch: SampleBatch
  /** When the moment is. */
  readonly at: Micros
  /** What the event before it told. */
  readonly facts: readonly Fact[]
  /** How many of the futures come to the outcome. */
  readonly hits: number
}

/** A moment of the history, with all that is needed to set out from it time and again. */
interface StartState {
  readonly world: World
  readonly detector: OutcomeDetector
  readonly snapshot: WorldState
  readonly checkpoint: unknown
  readonly facts: readonly Fact[]
}

/** So many moments are kept to set out from; the one not used for longest goes first. */
const MAX_CACHED_STARTS = 48

/**
 * The futures that a scenario could have from a moment of its history on: the same script, with other luck. What has
 * been drawn until then stays, timers that run and messages on their way; all that is drawn later is drawn anew.
 */
export class OutcomeSampler {
  private readonly setup: SimulationConfig
  private readonly outcome: SampledOutcome
  /** Up to when each future is followed. */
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

  /** Whether the nth future of a moment comes to the outcome. */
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
