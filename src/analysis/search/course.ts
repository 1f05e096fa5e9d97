import type { Micros } from '../../core/base/ids.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import type { SimulationConfig } from '../../core/simulation/script.ts'
import type { EventTrigger } from '../../core/simulation/trace.ts'
import { World } from '../../core/simulation/world.ts'
import { LastEventRecorder } from './last-event.ts'
import { createOutcomeDetector, type SampledOutcome } from './outcome.ts'

/**
 * A position in a run from which futures are sampled: the number of events executed, and the time of the
 * last.
 */
export interface SamplePosition {
  readonly events: number
  readonly at: Micros
}

/** The positions in a run from which to sample futures, and how far to simulate them. */
export interface SamplingPlan {
  /** The initial positions, in order: the start, the end, and decisive events in between. */
  readonly positions: readonly SamplePosition[]
  /** Where the outcome occurred in the original run, or `null` if it did not. From there on it is certain. */
  readonly happened: (SamplePosition & { readonly facts: readonly Fact[] }) | null
  /** The time up to which each future is simulated. */
  readonly horizon: Micros
}

const INITIAL_POSITIONS = 12
/** How far past the end of the original run each future is simulated. */
const LOOKAHEAD_MICROS: Readonly<Record<SampledOutcome, number>> = {
  violation: 1_000_000,
  'two leaders': 1_000_000,
  'no leader': 2_000_000,
}

/**
 * Simulates a scenario up to `until`, or the end of its script if that is later, and chooses the positions at
 * which to estimate the probability of `outcome`.
 */
export function createSamplingPlan(
  setup: SimulationConfig,
  outcome: SampledOutcome,
  until: Micros,
): SamplingPlan {
  const world = new World(setup)
  const recorder = new DecisionRecorder()
  world.observer = recorder
  const detector = createOutcomeDetector(outcome, world)
  const end = Math.max(until, setup.script.at(-1)?.at ?? 0)
  const horizon = (end + LOOKAHEAD_MICROS[outcome]) as Micros
  let here: SamplePosition = { events: 0, at: 0 as Micros }
  let last = here
  let happened: SamplePosition | null = null
  for (let next = world.nextAt(); next <= horizon && happened === null; next = world.nextAt()) {
    if (detector.occursBy(next)) happened = here
    else {
      world.advance()
      here = { events: world.events, at: world.now }
      if (detector.afterEvent(world)) happened = here
      if (next <= end) last = here
    }
  }
  if (happened === null && world.halted === null && detector.occursBy(horizon)) happened = here
  return {
    positions: choosePositions(recorder, happened ?? last),
    happened: happened === null ? null : { ...happened, facts: recorder.facts },
    horizon,
  }
}

/** Records the time of every event, and the positions of interventions, election wins and commits. */
class DecisionRecorder extends LastEventRecorder {
  readonly times: Micros[] = []
  readonly decisions: SamplePosition[] = []

  override event(index: number, at: Micros, cause: number, what: EventTrigger): void {
    super.event(index, at, cause, what)
    this.times.push(at)
    if (what.kind === 'Act') this.decide()
  }

  override fact(fact: Fact): void {
    super.fact(fact)
    if (fact.kind === 'BecameLeader' || fact.kind === 'Committed') this.decide()
  }

  private decide(): void {
    const events = this.times.length
    const at = this.times[events - 1]
    if (at !== undefined && this.decisions.at(-1)?.events !== events) this.decisions.push({ events, at })
  }
}

/** Spreads positions evenly over the run, snapping each to a nearby decisive event if there is one. */
function choosePositions({ times, decisions }: DecisionRecorder, last: SamplePosition): SamplePosition[] {
  const chosen = new Map<number, SamplePosition>([[0, { events: 0, at: 0 as Micros }]])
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

function nearest(positions: readonly SamplePosition[], at: number): SamplePosition | null {
  let best: SamplePosition | null = null
  for (const position of positions)
    if (best === null || Math.abs(position.at - at) < Math.abs(best.at - at)) best = position
  return best
}

/** Returns the position after the last event at or before `at`, or `null` if there is none. */
function positionAt(times: readonly Micros[], at: number): SamplePosition | null {
  const events = times.findLastIndex((time) => time <= at) + 1
  const time = times[events - 1]
  return time === undefined ? null : { events, at: time }
}
