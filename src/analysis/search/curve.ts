import type { Micros } from '../../core/base/ids.ts'
import type { Fact } from '../../core/simulation/facts.ts'
import type { SamplePosition, SamplingPlan } from './course.ts'
import type { SampleBatch, SampleBatchResult } from './futures.ts'

/** How likely the outcome was at one moment: of so many futures from there, so many came to it. */
export interface LikelihoodPoint {
  readonly events: number
  readonly at: Micros
  /** What the event before it told. */
  readonly facts: readonly Fact[]
  readonly tried: number
  readonly hits: number
  /** Of the futures those that came to it. */
  readonly share: number
  /** It has come about already: nothing is left to be tried. */
  readonly certain: boolean
}

/** How many futures each moment has by the end of each round. */
const SAMPLES_BY_ROUND = [40, 120, 300] as const
/** How many it is worth to have of any moment. */
export const MAX_SAMPLES_PER_POINT = SAMPLES_BY_ROUND[2]
/** So many futures are handed out at a time. */
const BATCH_SIZE = 10
const MAX_POINTS = 48
/** So many gaps are halved at a time. */
const MAX_BISECTIONS = 4
/** A step between two shares that is worth a look at where it is. */
const MIN_SIGNIFICANT_STEP = 0.05
/** How many standard deviations make a step more than chance. */
const MIN_Z_SCORE = 2.5

/**
 * Plans which futures are to be tried so that the curve is soon there as a whole, then finer where it jumps, and then
 * surer. It does not matter who tries them, nor in which order they come back.
 */
export class LikelihoodCurve {
  private readonly byEvents = new Map<number, LikelihoodPoint>()
  private readonly happened: SamplePosition | null
  private queue: SampleBatch[] = []
  private inProgress = 0
  private round = 0
  private firstPassDone = false
  private futures = 0

  constructor({ positions, happened }: SamplingPlan) {
    this.happened = happened
    for (const position of positions) if (this.isOpen(position)) this.add(position)
    if (happened !== null)
      this.byEvents.set(happened.events, { ...happened, tried: 0, hits: 0, share: 1, certain: true })
    this.enqueueUpTo(this.goal)
    if (this.queue.length === 0) this.round = SAMPLES_BY_ROUND.length
  }

  /** In the order of events; those of which nothing is known yet are left out. */
  points(): readonly LikelihoodPoint[] {
    const known = [...this.byEvents.values()].filter(({ tried, certain }) => tried > 0 || certain)
    return known.sort((a, b) => a.events - b.events)
  }

  /** How many futures have been tried. */
  get tried(): number {
    return this.futures
  }

  /** Whether something is known of the whole course of it. */
  get isFirstPassDone(): boolean {
    return this.firstPassDone
  }

  get isDone(): boolean {
    return this.round === SAMPLES_BY_ROUND.length
  }

  /** What is to be tried next; `null` where that depends on what is being tried just now, or if all is done. */
  next(): SampleBatch | null {
    const batch = this.queue.shift() ?? null
    if (batch !== null) this.inProgress++
    return batch
  }

  addResult({ batch, at, facts, hits }: SampleBatchResult): void {
    this.inProgress--
    const { events, count } = batch
    const before = this.byEvents.get(events)
    if (before === undefined) return
    this.futures += count
    const tried = before.tried + count
    const all = before.hits + hits
    this.byEvents.set(events, { ...before, at, facts, tried, hits: all, share: all / tried })
    if (this.inProgress === 0 && this.queue.length === 0) this.scheduleNextPass()
  }

  /** The worker that was to try it has failed: another one has to. */
  requeue(batch: SampleBatch): void {
    this.inProgress--
    this.queue.unshift(batch)
  }

  /** Has one more moment tried, in full and before the others. */
  sampleAt(position: SamplePosition): void {
    if (this.byEvents.has(position.events) || !this.isOpen(position)) return
    this.add(position)
    this.queue.unshift(...batchesOf(position.events, 0, MAX_SAMPLES_PER_POINT))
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

  private isOpen({ events }: SamplePosition): boolean {
    return this.happened === null || events < this.happened.events
  }

  private add({ events, at }: SamplePosition): void {
    this.byEvents.set(events, { events, at, facts: [], tried: 0, hits: 0, share: 0, certain: false })
  }

  /** Brings every moment up to so many futures, all of them evenly. */
  private enqueueUpTo(goal: number): void {
    for (const { events, tried, certain } of this.byEvents.values())
      if (!certain) this.queue.push(...batchesOf(events, tried, goal))
    this.queue.sort((a, b) => a.first - b.first)
  }

  /** Looks between the moments where the share makes its greatest steps. */
  private bisectGaps(): void {
    const points = this.points()
    const gaps = points.slice(1).flatMap((b, i) => {
      const a = points[i] as LikelihoodPoint
      return b.events - a.events > 1 && isSignificantStep(a, b)
        ? [{ a, b, step: Math.abs(a.share - b.share) }]
        : []
    })
    gaps.sort((one, other) => other.step - one.step)
    const room = Math.max(0, MAX_POINTS - points.length)
    for (const { a, b } of gaps.slice(0, Math.min(MAX_BISECTIONS, room)))
      this.add({ events: (a.events + b.events) >> 1, at: a.at })
  }
}

function batchesOf(events: number, from: number, to: number): SampleBatch[] {
  const batches: SampleBatch[] = []
  for (let first = from; first < to; first += BATCH_SIZE)
    batches.push({ events, first, count: Math.min(BATCH_SIZE, to - first) })
  return batches
}

/** Whether two shares differ by more than chance makes them. */
export function isSignificantStep(a: LikelihoodPoint, b: LikelihoodPoint): boolean {
  const step = Math.abs(a.share - b.share)
  return (
    step >= MIN_SIGNIFICANT_STEP && step * step > MIN_Z_SCORE * MIN_Z_SCORE * (varianceOf(a) + varianceOf(b))
  )
}

/** Of the share; one more of each kind, so that few futures that agree are not taken for certainty. */
function varianceOf({ tried, hits, certain }: LikelihoodPoint): number {
  if (certain) return 0
  const share = (hits + 1) / (tried + 2)
  return (share * (1 - share)) / (tried + 2)
}
