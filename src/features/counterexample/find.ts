import { createStore } from 'zustand/vanilla'
import type { SearchFindingKind } from '../../analysis/search/finding.ts'
import type { CounterexampleScenario } from '../../content/counterexample/counterexample-scenario.ts'
import { pluralize } from '../../content/narration/sentence.ts'
import { describeSettingsChange } from '../../content/narration/settings.ts'
import { unreachable } from '../../core/base/assert.ts'
import type { Micros } from '../../core/base/ids.ts'
import { diffSettings } from '../../core/scenario/differences.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import { memoizePerRun, type Run } from '../../engine/client/run/run.ts'
import { startWorkerPool, type WorkerPool, workerPoolSize } from '../../engine/client/workers/worker-pool.ts'
import { openWorkerPort } from '../../engine/client/workers/worker-port.ts'
import { pausePlayback } from '../../services/actions/navigate.ts'
import { describeActiveUnsafeVariants } from '../../services/actions/unsafe.ts'
import { openScenario } from '../../services/persistence/current.ts'
import { closeDialog, notifyChunkLoadError } from '../../services/ui-state/page.ts'
import type { SearchJob, SearchReport } from './worker/search-messages.ts'

/**
 * What to search for: one kind of violation, the clearest effect of the broken rules (`best`), or any
 * violation (`any`).
 */
export type Wanted = SearchFindingKind | 'best' | 'any'

/** Totals over all workers of a counterexample search. `seconds` is wall-clock time. */
export interface Tried {
  readonly scenarios: number
  readonly events: number
  readonly seconds: number
}

/** The number of interventions in a counterexample before (`from`) and after (`to`) shrinking. */
export interface Found {
  readonly from: number
  readonly to: number
}

/** The search target and cluster configuration, captured when the search starts. */
export interface Subject {
  readonly wanted: Wanted
  readonly servers: number
  readonly settings: Settings
  readonly clocks: readonly number[]
  /** The names of the broken rules, one per line. Empty if there are none. */
  readonly broken: string
}

/** The status and progress of a counterexample search, as shown in its dialog. */
export interface Finder {
  readonly kind: 'idle' | 'searching' | 'shrinking' | 'stopped' | 'failed'
  readonly subject: Subject | null
  /** The kinds of violation being searched for, or `null` for all of them. */
  readonly looksFor: readonly SearchFindingKind[] | null
  readonly tried: Tried
  readonly found: Found | null
  /** The number of workers started. */
  readonly workers: number
  readonly lost: string | null
}

const NOTHING: Tried = { scenarios: 0, events: 0, seconds: 0 }
const IDLE: Finder = {
  kind: 'idle',
  subject: null,
  looksFor: null,
  tried: NOTHING,
  found: null,
  workers: 0,
  lost: null,
}

/** Chosen because it quickly finds a small counterexample for Figure 8 of the paper. */
const FIRST_SEED = 6

/** Per-run search state: the store, the active coordinator and the next seed. */
const searchOf = memoizePerRun(() => ({
  state: createStore<Finder>()(() => IDLE),
  hunt: null as Hunt | null,
  /** Incremented for each search, so the first is reproducible and later ones try new scenarios. */
  seed: FIRST_SEED,
}))

/** Returns the store with the state of a run's counterexample search. */
export const finderOf = (run: Run) => searchOf(run).state

const TELL_MS = 150

interface Candidate {
  readonly who: number
  readonly scenario: number
  readonly size: number
}

/**
 * Runs one search on a worker pool. The counterexample with the lowest scenario index wins, so the result
 * does not depend on the number of workers.
 */
class Hunt {
  private readonly run: Run
  private readonly finder: ReturnType<typeof finderOf>
  private readonly pool: WorkerPool<SearchJob>
  private readonly tried = new Map<number, { scenarios: number; events: number }>()
  private readonly atWork = new Set<number>()
  /** Totals of the stopped searches that this one continues. */
  private readonly before: Tried
  private candidates: Candidate[] = []
  private winner: Candidate | null = null
  private readonly startedAt = performance.now()
  /** Duration of the search phase, excluding shrinking. `null` until that phase ends. */
  private seconds: number | null = null
  private readonly timer: ReturnType<typeof setInterval>

  constructor(run: Run, subject: Subject, before: Tried, seed: number) {
    const { wanted, settings, clocks } = subject
    const size = workerPoolSize()
    this.run = run
    this.finder = finderOf(run)
    this.before = before
    this.finder.setState({ ...IDLE, kind: 'searching', subject, tried: before, workers: size })
    this.timer = setInterval(() => this.tell(), TELL_MS)
    for (let who = 0; who < size; who++) this.atWork.add(who)
    this.pool = startWorkerPool<SearchJob, SearchReport>({
      startWorker: () =>
        openWorkerPort(
          () => new Worker(new URL('./worker/searcher.ts', import.meta.url), { type: 'module' }),
          notifyChunkLoadError,
        ),
      size,
      job: (first, stride) => ({ kind: 'search', settings, clocks, wanted, seed, first, stride }),
      onReport: (report, who) => this.hear(report, who),
      // Deferred, because a failure to create a worker is reported before `this.pool` is assigned.
      onFail: (message, who) => queueMicrotask(() => this.lose(who, message)),
    })
  }

  stop(): void {
    clearInterval(this.timer)
    this.pool.stop()
    this.seconds ??= this.elapsed()
    this.tell()
  }

  /** Opens the best counterexample so far without further shrinking. Returns false if there is none. */
  settle(): boolean {
    const best = this.winner ?? this.best()
    if (best === undefined) return false
    if (this.winner === null) this.simplify(best)
    this.pool.post(best.who, { kind: 'enough' })
    return true
  }

  private elapsed(): number {
    return (performance.now() - this.startedAt) / 1000
  }

  private tell(): void {
    let { scenarios, events } = this.before
    for (const part of this.tried.values()) {
      scenarios += part.scenarios
      events += part.events
    }
    const seconds = this.before.seconds + (this.seconds ?? this.elapsed())
    this.finder.setState({ tried: { scenarios, events, seconds } })
  }

  private hear(report: SearchReport, who: number): void {
    switch (report.kind) {
      case 'begun':
        return this.finder.setState({ looksFor: report.looksFor })
      case 'tried':
        return void this.tried.set(who, report)
      case 'found':
        this.candidates.push({ who, scenario: report.scenario, size: report.size })
        return this.rest(who)
      case 'done':
        return this.rest(who)
      case 'shrinking': {
        const from = this.winner?.size ?? report.size
        return this.finder.setState({ found: { from, to: report.size } })
      }
      case 'shrunk':
        end(this.run)
        return void open(this.run, report.found, report.link)
      default:
        return unreachable(report)
    }
  }

  private rest(who: number): void {
    this.atWork.delete(who)
    this.decide()
  }

  private lose(who: number, message: string): void {
    if (searchOf(this.run).hunt !== this) return
    this.finder.setState({ lost: message })
    this.candidates = this.candidates.filter((one) => one.who !== who)
    if (this.winner?.who === who) this.winner = null
    this.rest(who)
  }

  /** Starts shrinking the best candidate once no worker can still find one with a lower index. */
  private decide(): void {
    const best = this.best()
    if (best === undefined) {
      if (this.atWork.size > 0) return
      end(this.run)
      return this.finder.setState({ kind: 'failed' })
    }
    for (const who of this.atWork) this.pool.post(who, { kind: 'upTo', scenario: best.scenario })
    if (this.atWork.size === 0 && this.winner === null) this.simplify(best)
  }

  private best(): Candidate | undefined {
    return this.candidates.toSorted((a, b) => a.scenario - b.scenario)[0]
  }

  private simplify(best: Candidate): void {
    this.winner = best
    this.seconds = this.elapsed()
    this.tell()
    this.finder.setState({ kind: 'shrinking', found: { from: best.size, to: best.size } })
    this.pool.post(best.who, { kind: 'shrink' })
  }
}

function end(run: Run): void {
  const search = searchOf(run)
  search.hunt?.stop()
  search.hunt = null
}

/** Starts a counterexample search with the settings at the current position, canceling any running search. */
export function startFinding(run: Run, wanted: Wanted): void {
  end(run)
  const subject = subjectNow(run, wanted)
  const { kind, subject: last, tried } = finderOf(run).getState()
  const goesOn = kind === 'stopped' && JSON.stringify(last) === JSON.stringify(subject)
  const search = searchOf(run)
  search.hunt = new Hunt(run, subject, goesOn ? tried : NOTHING, search.seed++)
}

function subjectNow(run: Run, wanted: Wanted): Subject {
  const state = run.state.getState()
  const { frame, scenario } = state
  const clocks = frame?.servers.map(({ clockRate }) => clockRate) ?? []
  const settings = frame?.settings ?? scenario.settings
  return { wanted, servers: scenario.servers, settings, clocks, broken: describeActiveUnsafeVariants(state) }
}

/** Lists how a counterexample differs from the user's cluster, for example "no-op off, 3 servers". */
function differenceText({ servers, settings }: Subject, found: CounterexampleScenario['scenario']): string {
  const other = diffSettings(settings, found.settings)
  const changed = Object.keys(other).length === 0 ? [] : [describeSettingsChange(other)]
  const size = found.servers === 1 ? 'one server' : `${found.servers} servers`
  return [...changed, ...(found.servers === servers ? [] : [size])].join(', ')
}

/** Stops the search and opens the best counterexample so far. If there is none, the statistics stay visible. */
export function stopFinding(run: Run): void {
  const { hunt } = searchOf(run)
  if (hunt === null || hunt.settle()) return
  end(run)
  finderOf(run).setState({ kind: 'stopped' })
}

/** Cancels any running counterexample search and clears its results. */
export function leaveFinder(run: Run): void {
  end(run)
  finderOf(run).setState(IDLE, true)
}

/** Opens a counterexample paused at time 0, with an introductory step added to its tour. */
function open(run: Run, { scenario }: CounterexampleScenario, link: string | null): Promise<void> {
  const { tried, found, subject } = finderOf(run).getState()
  const differs = subject === null ? '' : differenceText(subject, scenario)
  const start = { at: 0 as Micros, skip: 0 }
  const text = found === null ? '' : openingText(tried, found, differs)
  const stops = [{ ...start, text, targets: [], shows: [], question: null, notes: '' }, ...scenario.stops]
  closeDialog()
  pausePlayback(run)
  return openScenario(
    run,
    { ...scenario, stops, view: { ...scenario.view, ...start, selection: null } },
    link,
  )
}

const openingText = ({ scenarios, seconds }: Tried, { from, to }: Found, differs: string): string =>
  [
    `Found after ${pluralize(scenarios, 'scenario')} in ${seconds.toFixed(1)} s.`,
    `Made simpler: ${from} → ${to} interventions.`,
    differs === '' ? '' : `Unlike the cluster before: ${differs}.`,
    'This is how it comes about.',
  ]
    .filter(Boolean)
    .join(' ')
