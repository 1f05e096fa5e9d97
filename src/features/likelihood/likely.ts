import { createStore } from 'zustand/vanilla'
import type { SamplePosition } from '../../analysis/search/course.ts'
import { LikelihoodCurve, type LikelihoodPoint } from '../../analysis/search/curve.ts'
import type { SampleBatch } from '../../analysis/search/futures.ts'
import type { SampledOutcome } from '../../analysis/search/outcome.ts'
import { findTurningPoint, type LikelihoodTurningPoint } from '../../analysis/search/turn.ts'
import { unreachable } from '../../core/base/assert.ts'
import type { Micros } from '../../core/base/ids.ts'
import type { Scenario } from '../../core/scenario/scenario.ts'
import { perRun, type Run } from '../../engine/client/run/run.ts'
import { startWorkerPool, type WorkerPool, workerPoolSize } from '../../engine/client/workers/worker-pool.ts'
import { openWorkerPort } from '../../engine/client/workers/worker-port.ts'
import { sayMissing } from '../../services/ui-state/page.ts'
import type { FuturesJob, FuturesReport } from './worker/futures-session.ts'

/** What is known of how likely an outcome is, moment by moment. */
export interface Likely {
  readonly outcome: SampledOutcome
  /** `outdated`: the scenario was edited, and what was found is gone. */
  readonly phase: 'none' | 'running' | 'stopped' | 'done' | 'failed' | 'outdated'
  readonly points: readonly LikelihoodPoint[]
  readonly turn: LikelihoodTurningPoint | null
  /** How many futures have been tried, and for how long, in real time. */
  readonly tried: number
  readonly seconds: number
  /** Up to when each future is followed. */
  readonly horizon: Micros
  /** What workers that were lost said last. */
  readonly failure: string | null
}

const NOTHING = {
  points: [],
  turn: null,
  tried: 0,
  seconds: 0,
  horizon: 0 as Micros,
  failure: null,
} as const

/** What is tried and known of a run's futures. */
class Futures {
  readonly state = createStore<Likely>()(() => ({ outcome: 'violation', phase: 'none', ...NOTHING }))
  trying: Trying | null = null

  constructor(run: Run) {
    run.state.subscribe(({ scenario }) => {
      if (this.trying !== null && !this.trying.isOf(scenario)) forgetLikely(run, 'outdated')
    })
  }
}

const futuresOf = perRun((run) => new Futures(run))

export const likelyOf = (run: Run) => futuresOf(run).state

/** A history that nobody has looked at yet is looked at so far, in µs. */
const LEAST = 1_000_000
/** How far apart the page is told what was found, in ms. */
const TOLD_EVERY = 100

/** The futures that are being tried just now, and by whom. */
class Trying {
  private readonly setup: Scenario
  private readonly likely: ReturnType<typeof likelyOf>
  private readonly startedAt = performance.now()
  private readonly idle = new Set<number>()
  private readonly given = new Map<number, SampleBatch>()
  private readonly pool: WorkerPool<FuturesJob>
  private curve: LikelihoodCurve | null = null
  private telling: ReturnType<typeof setTimeout> | null = null
  private isOver = false

  constructor(run: Run, setup: Scenario, outcome: SampledOutcome) {
    this.setup = setup
    this.likely = likelyOf(run)
    const until = Math.max(LEAST, run.records.knownTo, Math.floor(run.player.now)) as Micros
    const { seed, servers, settings, initial, script } = setup
    const bare = { seed, servers, settings, initial, script }
    this.pool = startWorkerPool<FuturesJob, FuturesReport>({
      startWorker: () =>
        openWorkerPort(
          () => new Worker(new URL('./worker/futures-worker.ts', import.meta.url), { type: 'module' }),
          sayMissing,
        ),
      size: workerPoolSize(),
      job: () => ({ kind: 'begin', setup: bare, outcome, until }),
      onReport: (report, who) => this.take(report, who),
      onFail: (message, who, left) => this.lose(message, who, left),
    })
  }

  isOf({ seed, servers, settings, initial, script }: Scenario): boolean {
    const { setup } = this
    return (
      seed === setup.seed &&
      servers === setup.servers &&
      settings === setup.settings &&
      initial === setup.initial &&
      script === setup.script
    )
  }

  look(moment: SamplePosition): void {
    this.curve?.sampleAt(moment)
    this.handOut()
  }

  stop(): void {
    this.isOver = true
    if (this.telling !== null) clearTimeout(this.telling)
    this.pool.stop()
  }

  private take(report: FuturesReport, who: number): void {
    switch (report.kind) {
      case 'course':
        if (this.curve === null) this.likely.setState({ horizon: report.course.horizon })
        this.curve ??= new LikelihoodCurve(report.course)
        break
      case 'tally':
        this.given.delete(who)
        this.curve?.addResult(report.tally)
        break
      default:
        return unreachable(report)
    }
    this.idle.add(who)
    this.handOut()
    this.telling ??= setTimeout(() => this.tell(), TOLD_EVERY)
  }

  private lose(message: string, who: number, left: number): void {
    const batch = this.given.get(who)
    this.given.delete(who)
    this.idle.delete(who)
    if (batch !== undefined) this.curve?.requeue(batch)
    this.likely.setState({ failure: message })
    if (left === 0) this.isOver = true
    if (left === 0) this.likely.setState({ phase: 'failed' })
    else this.handOut()
  }

  private handOut(): void {
    for (const who of this.idle) {
      const batch = this.curve?.next() ?? null
      if (batch === null) return
      this.idle.delete(who)
      this.given.set(who, batch)
      this.pool.post(who, { kind: 'try', batch })
    }
  }

  tell(): void {
    this.telling = null
    const { curve } = this
    if (curve === null || this.isOver) return
    const isDone = curve.isDone && this.given.size === 0
    const points = curve.points()
    const seconds = (performance.now() - this.startedAt) / 1000
    this.likely.setState(({ phase, seconds: before }) => ({
      points,
      turn: curve.isFirstPassDone ? findTurningPoint(points) : null,
      tried: curve.tried,
      seconds: phase === 'running' ? seconds : before,
      phase: isDone ? 'done' : phase,
    }))
  }
}

/** Begins to try futures of the scenario on the screen. */
export function startLikely(run: Run): void {
  const { scenario } = run.state.getState()
  const futures = futuresOf(run)
  futures.trying?.stop()
  futures.trying = null
  likelyOf(run).setState({ ...NOTHING, phase: 'running' })
  run.state.setState({ curve: true })
  futures.trying = new Trying(run, scenario, likelyOf(run).getState().outcome)
}

/** Leaves it at what was found so far. */
export function stopLikely(run: Run): void {
  const { trying } = futuresOf(run)
  trying?.tell()
  trying?.stop()
  const { phase, points } = likelyOf(run).getState()
  if (phase !== 'running') return
  if (points.length === 0) forgetLikely(run)
  else likelyOf(run).setState({ phase: 'stopped' })
}

/** Takes the curve off the timeline. */
export function forgetLikely(run: Run, phase: 'none' | 'outdated' = 'none'): void {
  const futures = futuresOf(run)
  futures.trying?.stop()
  futures.trying = null
  likelyOf(run).setState({ ...NOTHING, phase })
  run.state.setState({ curve: false })
}

/** Asks of something else. What was found of the other is gone; while it is being looked for, this is instead. */
export function askOf(run: Run, outcome: SampledOutcome): void {
  const { phase } = likelyOf(run).getState()
  likelyOf(run).setState({ outcome })
  if (phase === 'running' || phase === 'done') startLikely(run)
  else if (phase !== 'none') forgetLikely(run)
}

/** Has one more moment tried, if futures are being tried at all. */
export function lookAt(run: Run, moment: SamplePosition): void {
  const { phase } = likelyOf(run).getState()
  if (phase === 'running' || phase === 'done') futuresOf(run).trying?.look(moment)
}
