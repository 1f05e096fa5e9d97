import { createStore } from 'zustand/vanilla'
import type { SearchFindingKind } from '../../analysis/search/finding.ts'
import type { CounterexampleScenario } from '../../content/counterexample/counterexample-scenario.ts'
import { pluralize } from '../../content/narration/sentence.ts'
import { describeSettingsChange } from '../../content/narration/settings.ts'
import { unreachable } from '../../core/base/assert.ts'
import type { Micros } from '../../core/base/ids.ts'
import { diffSettings } from '../../core/scenario/differences.ts'
import type { Settings } from '../../core/simulation/settings.ts'
import { perRun, type Run } from '../../engine/client/run/run.ts'
import { startWorkerPool, type WorkerPool, workerPoolSize } from '../../engine/client/workers/worker-pool.ts'
import { openWorkerPort } from '../../engine/client/workers/worker-port.ts'
import { pause } from '../../services/actions/navigate.ts'
import { brokenNow } from '../../services/actions/unsafe.ts'
import { openAnother } from '../../services/persistence/current.ts'
import { closeDialog, sayMissing } from '../../services/ui-state/page.ts'
import type { SearchJob, SearchReport } from './worker/search-messages.ts'

export type Wanted = SearchFindingKind | 'best' | 'any'

/** What a search has tried so far. */
export interface Tried {
  readonly scenarios: number
  readonly events: number
  readonly seconds: number
}

/** What was found, and how many interventions it takes. */
export interface Found {
  readonly from: number
  readonly to: number
}

/** What is searched, as it was at the start. */
export interface Subject {
  readonly wanted: Wanted
  readonly servers: number
  readonly settings: Settings
  readonly clocks: readonly number[]
  /** What the broken rules are called, a line each; empty if none is. */
  readonly broken: string
}

export interface Finder {
  readonly kind: 'idle' | 'searching' | 'shrinking' | 'stopped' | 'failed'
  readonly subject: Subject | null
  /** What it looks for; `null` for anything that is promised. */
  readonly looksFor: readonly SearchFindingKind[] | null
  readonly tried: Tried
  readonly found: Found | null
  /** How many workers were started, and why some are lost. */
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

/** With it the trap of Figure 8 is found soon, and small. */
const FIRST_SEED = 6

/** The search that begins with a run, and what is known of it. */
const searchOf = perRun(() => ({
  state: createStore<Finder>()(() => IDLE),
  hunt: null as Hunt | null,
  /** The first search of a visit tries the same scenarios everywhere; each further one tries others. */
  seed: FIRST_SEED,
}))

export const finderOf = (run: Run) => searchOf(run).state

/** How often the figures are told anew. */
const TELL_MS = 150

interface Candidate {
  readonly who: number
  readonly scenario: number
  readonly size: number
}

/** One search, shared out among workers. The find in the lowest scenario counts, however many there are. */
class Hunt {
  private readonly run: Run
  private readonly finder: ReturnType<typeof finderOf>
  private readonly pool: WorkerPool<SearchJob>
  private readonly tried = new Map<number, { scenarios: number; events: number }>()
  private readonly atWork = new Set<number>()
  /** What searches before this one have tried in the same. */
  private readonly before: Tried
  private candidates: Candidate[] = []
  private winner: Candidate | null = null
  private readonly startedAt = performance.now()
  /** When the search was over, and what was left was to make the find simple. */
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
          sayMissing,
        ),
      size,
      job: (first, stride) => ({ kind: 'search', settings, clocks, wanted, seed, first, stride }),
      onReport: (report, who) => this.hear(report, who),
      // A worker that cannot be made is told of before the pool is there.
      onFail: (message, who) => queueMicrotask(() => this.lose(who, message)),
    })
  }

  stop(): void {
    clearInterval(this.timer)
    this.pool.stop()
    this.seconds ??= this.elapsed()
    this.tell()
  }

  /** What was found is opened as simple as it is by now. False if nothing was found yet. */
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

  /** The lowest find counts once no worker is still at a lower one. */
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

/** Begins a search in the cluster as it is set up at the moment on the screen; one that runs is given up. */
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
  return { wanted, servers: scenario.servers, settings, clocks, broken: brokenNow(state) }
}

/** `no-op off, 3 servers` */
function differenceText({ servers, settings }: Subject, found: CounterexampleScenario['scenario']): string {
  const other = diffSettings(settings, found.settings)
  const changed = Object.keys(other).length === 0 ? [] : [describeSettingsChange(other)]
  const size = found.servers === 1 ? 'one server' : `${found.servers} servers`
  return [...changed, ...(found.servers === servers ? [] : [size])].join(', ')
}

/** Nothing more is tried. What was found is opened as it is; if nothing was, what was tried stays told. */
export function stopFinding(run: Run): void {
  const { hunt } = searchOf(run)
  if (hunt === null || hunt.settle()) return
  end(run)
  finderOf(run).setState({ kind: 'stopped' })
}

/** The dialog was closed: then the search stops, too. */
export function leaveFinder(run: Run): void {
  end(run)
  finderOf(run).setState(IDLE, true)
}

/** Opens what was found, at its start, with a stop at each step. The viewer's own work is kept. */
function open(run: Run, { scenario }: CounterexampleScenario, link: string | null): Promise<void> {
  const { tried, found, subject } = finderOf(run).getState()
  const differs = subject === null ? '' : differenceText(subject, scenario)
  const start = { at: 0 as Micros, skip: 0 }
  const text = found === null ? '' : openingText(tried, found, differs)
  const stops = [{ ...start, text, targets: [], shows: [], question: null, notes: '' }, ...scenario.stops]
  closeDialog()
  pause(run)
  return openAnother(run, { ...scenario, stops, view: { ...scenario.view, ...start, selection: null } }, link)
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
