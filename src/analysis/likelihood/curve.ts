import type { Micros } from '#core/base/ids.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type {
  MonteCarloBatch,
  MonteCarloBatchResult,
  MonteCarloSamplingPlan,
  MonteCarloStartPosition,
} from './sampling.ts'

/**
 * The estimated probability that an outcome, such as two leaders, occurs if a run continues with random seeds
 * from a given event.
 */
export interface ProbabilityCurvePoint {
  readonly events: number
  readonly at: Micros
  /** What happened in the event at which this probability was estimated. */
  readonly facts: readonly Fact[]
  readonly trialCount: number
  readonly hits: number
  /** The estimated probability of the outcome, from 0 to 1. */
  readonly probability: number
  /** True if the outcome has already occurred, so no sampling is needed. */
  readonly hasOccurred: boolean
}

/**
 * The total number of random simulations per curve point after each round. Later rounds improve the
 * precision.
 */
const SAMPLES_BY_ROUND = [40, 120, 300] as const
/** The number of random continuations simulated for each point of a finished probability curve. */
export const MAX_SAMPLES_PER_PROBABILITY_ESTIMATE = SAMPLES_BY_ROUND[2]
const BATCH_SIZE = 10
const MAX_POINTS = 48
/** The maximum number of points added to the probability curve in one refinement pass. */
const MAX_BISECTIONS = 4
/** The smallest jump in probability between adjacent points of the curve that counts as significant. */
const MIN_SIGNIFICANT_STEP = 0.05
/** The number of standard deviations at which a difference counts as significant. */
const MIN_Z_SCORE = 2.5

/**
 * Estimates how an outcome's probability changes over a run, by scheduling batches of random simulations. It
 * starts with a coarse curve, adds points where the curve jumps, and then adds samples for precision. Batches
 * may finish in any order.
 */
export class ProbabilityCurveEstimator {
  private readonly byEvents = new Map<number, ProbabilityCurvePoint>()
  private readonly outcomePosition: MonteCarloStartPosition | null
  private queue: MonteCarloBatch[] = []
  private inProgress = 0
  private round = 0
  private firstPassDone = false
  private futures = 0

  constructor({ positions, outcomePosition }: MonteCarloSamplingPlan) {
    this.outcomePosition = outcomePosition
    for (const position of positions) if (this.isOpen(position)) this.add(position)
    if (outcomePosition !== null)
      this.byEvents.set(outcomePosition.events, {
        ...outcomePosition,
        trialCount: 0,
        hits: 0,
        probability: 1,
        hasOccurred: true,
      })
    this.enqueueUpTo(this.goal)
    if (this.queue.length === 0) this.round = SAMPLES_BY_ROUND.length
  }

  /** Returns the points that have data, in event order. */
  points(): readonly ProbabilityCurvePoint[] {
    const known = [...this.byEvents.values()].filter(
      ({ trialCount, hasOccurred }) => trialCount > 0 || hasOccurred,
    )
    return known.sort((a, b) => a.events - b.events)
  }

  /** The total number of random continuations simulated so far. */
  get trialCount(): number {
    return this.futures
  }

  /** Whether every initial point has an estimate. */
  get isFirstPassDone(): boolean {
    return this.firstPassDone
  }

  get isDone(): boolean {
    return this.round === SAMPLES_BY_ROUND.length
  }

  /** Returns the next batch to run, or `null` if the curve is finished or is waiting for results. */
  next(): MonteCarloBatch | null {
    const batch = this.queue.shift() ?? null
    if (batch !== null) this.inProgress++
    return batch
  }

  addResult({ batch, at, facts, hits }: MonteCarloBatchResult): void {
    this.inProgress--
    const { events, count } = batch
    const before = this.byEvents.get(events)
    if (before === undefined) return
    this.futures += count
    const trialCount = before.trialCount + count
    const all = before.hits + hits
    this.byEvents.set(events, { ...before, at, facts, trialCount, hits: all, probability: all / trialCount })
    if (this.inProgress === 0 && this.queue.length === 0) this.scheduleNextPass()
  }

  /** Adds a point and queues all of its samples ahead of other work. */
  sampleAt(position: MonteCarloStartPosition): void {
    if (this.byEvents.has(position.events) || !this.isOpen(position)) return
    this.add(position)
    this.queue.unshift(...batchesOf(position.events, 0, MAX_SAMPLES_PER_PROBABILITY_ESTIMATE))
  }

  private get goal(): number {
    return SAMPLES_BY_ROUND[this.round] ?? 0
  }

  private scheduleNextPass(): void {
    this.firstPassDone = true
    if (this.isDone) return
    this.bisectGaps()
    this.enqueueUpTo(this.goal)
    while (this.queue.length === 0 && !this.isDone) {
      this.round++
      this.enqueueUpTo(this.goal)
    }
  }

  private isOpen({ events }: MonteCarloStartPosition): boolean {
    return this.outcomePosition === null || events < this.outcomePosition.events
  }

  private add({ events, at }: MonteCarloStartPosition): void {
    this.byEvents.set(events, {
      events,
      at,
      facts: [],
      trialCount: 0,
      hits: 0,
      probability: 0,
      hasOccurred: false,
    })
  }

  /** Queues simulation batches until every curve point has `goal` samples, in round-robin order. */
  private enqueueUpTo(goal: number): void {
    for (const { events, trialCount, hasOccurred } of this.byEvents.values())
      if (!hasOccurred) this.queue.push(...batchesOf(events, trialCount, goal))
    this.queue.sort((a, b) => a.first - b.first)
  }

  /** Adds a point midway between the adjacent points whose probabilities differ most. */
  private bisectGaps(): void {
    const points = this.points()
    const gaps = points.slice(1).flatMap((b, i) => {
      const a = points[i] as ProbabilityCurvePoint
      return b.events - a.events > 1 && isSignificantStep(a, b)
        ? [{ a, b, step: Math.abs(a.probability - b.probability) }]
        : []
    })
    gaps.sort((x, y) => y.step - x.step)
    const room = Math.max(0, MAX_POINTS - points.length)
    for (const { a, b } of gaps.slice(0, Math.min(MAX_BISECTIONS, room)))
      this.add({ events: (a.events + b.events) >> 1, at: a.at })
  }
}

function batchesOf(events: number, from: number, to: number): MonteCarloBatch[] {
  const batches: MonteCarloBatch[] = []
  for (let first = from; first < to; first += BATCH_SIZE)
    batches.push({ events, first, count: Math.min(BATCH_SIZE, to - first) })
  return batches
}

/** Whether two estimates differ by more than sampling noise. */
function isSignificantStep(a: ProbabilityCurvePoint, b: ProbabilityCurvePoint): boolean {
  const step = Math.abs(a.probability - b.probability)
  return (
    step >= MIN_SIGNIFICANT_STEP && step * step > MIN_Z_SCORE * MIN_Z_SCORE * (varianceOf(a) + varianceOf(b))
  )
}

/** The variance of an estimate, with Laplace smoothing so that a few identical samples do not look certain. */
function varianceOf({ trialCount, hits, hasOccurred }: ProbabilityCurvePoint): number {
  if (hasOccurred) return 0
  const probability = (hits + 1) / (trialCount + 2)
  return (probability * (1 - probability)) / (trialCount + 2)
}

/** The two adjacent points of a likelihood curve between which the outcome's probability rose decisively. */
export interface ProbabilityCurveJump {
  readonly before: ProbabilityCurvePoint
  readonly after: ProbabilityCurvePoint
  /** True if the outcome's estimated probability stays at 99% or more from this rise onward. */
  readonly isAlmostCertain: boolean
}

/** The smallest rise in probability that is reported as a turning point. */
const MIN_TURNING_STEP = 0.1
const ALMOST_CERTAIN_PROBABILITY = 0.99

/**
 * Finds where the outcome became almost certain, or else where its probability rose the most. Returns `null` if
 * there is no notable rise. `points` must be in event order.
 */
export function findProbabilityCurveJump(
  points: readonly ProbabilityCurvePoint[],
): ProbabilityCurveJump | null {
  const last = points.findLastIndex(({ probability }) => probability < ALMOST_CERTAIN_PROBABILITY)
  const [before, after] = [points[last], points[last + 1]]
  if (before !== undefined && after !== undefined && isSignificantStep(before, after))
    return { before, after, isAlmostCertain: true }
  let best: ProbabilityCurveJump | null = null
  for (const [i, next] of points.slice(1).entries()) {
    const current = points[i] as ProbabilityCurvePoint
    const step = next.probability - current.probability
    if (step >= (best === null ? MIN_TURNING_STEP : best.after.probability - best.before.probability))
      best = { before: current, after: next, isAlmostCertain: false }
  }
  return best
}
