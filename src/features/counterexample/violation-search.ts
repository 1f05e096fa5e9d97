// Runs the search behind the "Find a violation" dialog, and keeps the state that the dialog shows.
//
// 1. A pool of workers simulates a numbered sequence of random scenarios. Of n workers, each takes every nth scenario.
// 2. When one finds a failing scenario (a counterexample), the others go on only with lower numbers.
// 3. The worker with the lowest failing number shrinks its counterexample, by removing the interventions that the
//    failure does not need.
// 4. The result replaces the user's scenario, as a short lesson whose steps show how the failure happens.

import { dequal } from 'dequal'
import { createStore } from 'zustand/vanilla'
import type { SearchableViolationKind } from '#analysis/search/counterexample.ts'
import type { OptionalFaultGroup } from '#analysis/search/optional-faults.ts'
import type { CounterexampleScenario } from '#content/counterexample/counterexample-scenario.ts'
import { describeOptionalFaults } from '#content/counterexample/optional-fault-text.ts'
import { toStandaloneLesson } from '#content/lessons/scenario-lesson.ts'
import { describeSettingsChange } from '#content/narration/settings.ts'
import { unreachable } from '#core/base/assert.ts'
import type { Micros } from '#core/base/ids.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { diffSettings } from '#core/scenario/settings/definition.ts'
import { beforeEventsAt } from '#core/simulation/history/position.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { memoizePerRun, type Run } from '#engine/client/run/run.ts'
import { startWorkerPool, type WorkerPool, workerPoolSize } from '#engine/client/workers/worker-pool.ts'
import { openWorkerPort } from '#engine/client/workers/worker-port.ts'
import { selectActiveBugLabels } from '#services/actions/active-bugs.ts'
import { pausePlayback } from '#services/actions/playback.ts'
import { keepScenario } from '#services/lesson-player/improvised-runs.ts'
import { presentedLessonStore } from '#services/lesson-player/outline.ts'
import { openScenario } from '#services/persistence/open-scenario.ts'
import { closeDialog, notifyChunkLoadError } from '#services/ui-state/ui-store.ts'
import type {
  ViolationSearchRequest,
  ViolationSearchTarget,
  ViolationSearchWorkerMessage,
} from './worker/search-messages.ts'

/** Totals over all workers of a counterexample search. `seconds` is wall-clock time. */
export interface ViolationSearchStats {
  readonly scenarioCount: number
  readonly eventCount: number
  readonly seconds: number
}

/** The number of interventions in a counterexample before (`from`) and after (`to`) shrinking. */
interface ShrinkProgress {
  readonly from: number
  readonly to: number
}

/** The search target and cluster configuration, captured when the search starts. */
interface SearchInput {
  readonly wanted: ViolationSearchTarget
  readonly optionalFaults: readonly OptionalFaultGroup[]
  readonly servers: number
  readonly settings: Settings
  /** Each server's clock rate, where 1000 is normal speed. */
  readonly clocks: readonly number[]
  /** The names of the Raft rules that the user has deliberately broken. */
  readonly bugNames: readonly string[]
}

/** The status and progress of a counterexample search, as shown in its dialog. */
export interface ViolationSearchState {
  /** `stopped` means that the user gave up before anything was found, and `failed` that all workers failed. */
  readonly kind: 'idle' | 'searching' | 'shrinking' | 'stopped' | 'failed'
  /** `null` while idle. */
  readonly input: SearchInput | null
  /** The kinds of violation being searched for, or `null` for all of them. */
  readonly targets: readonly SearchableViolationKind[] | null
  readonly tried: ViolationSearchStats
  /** `null` until shrinking begins. */
  readonly shrinkProgress: ShrinkProgress | null
  /** The number of workers started. */
  readonly workers: number
  /** The error message of the worker that failed last, if any did. */
  readonly workerError: string | null
}

const EMPTY_STATS: ViolationSearchStats = { scenarioCount: 0, eventCount: 0, seconds: 0 }
const IDLE: ViolationSearchState = {
  kind: 'idle',
  input: null,
  targets: null,
  tried: EMPTY_STATS,
  shrinkProgress: null,
  workers: 0,
  workerError: null,
}

/** Seed of the first search. This value quickly finds a small counterexample for Raft Figure 8. */
const FIRST_SEED = 6

/** Returns the state that a run keeps from one violation search to the next. */
const getSearchSession = memoizePerRun(() => ({
  state: createStore<ViolationSearchState>()(() => IDLE),
  coordinator: null as SearchCoordinator | null,
  /** Seed of the next search. Incremented each time, so that searching again tries new scenarios. */
  seed: FIRST_SEED,
}))

/** Returns the store with the state of a run's counterexample search. */
export const getViolationSearchStore = (run: Run) => getSearchSession(run).state

const STATS_INTERVAL_MS = 150

/** A counterexample that a worker has found. The scenario itself stays in that worker until it has been shrunk. */
interface Candidate {
  readonly workerIndex: number
  readonly scenarioIndex: number
  readonly interventionCount: number
}

/**
 * Runs one violation search on a pool of workers, which share a numbered sequence of random scenarios.
 * Picks the first failing scenario in that sequence, so the number of workers does not affect the result.
 */
class SearchCoordinator {
  private readonly run: Run
  private readonly store: ReturnType<typeof getViolationSearchStore>
  private readonly pool: WorkerPool<ViolationSearchRequest>
  private readonly statsByWorker = new Map<number, { scenarioCount: number; eventCount: number }>()
  /** The indexes of the workers that are still searching. */
  private readonly activeWorkers = new Set<number>()
  /** Totals carried over from earlier searches when the user resumes after stopping. */
  private readonly previousStats: ViolationSearchStats
  private candidates: Candidate[] = []
  /** The candidate that is being shrunk. */
  private winner: Candidate | null = null
  private readonly startedAt = performance.now()
  /** Duration of the search phase, excluding shrinking. `null` until that phase ends. */
  private searchSeconds: number | null = null
  private readonly timer: ReturnType<typeof setInterval>

  constructor(run: Run, input: SearchInput, previousStats: ViolationSearchStats, seed: number) {
    const { wanted, optionalFaults, settings, clocks } = input
    const size = workerPoolSize()
    this.run = run
    this.store = getViolationSearchStore(run)
    this.previousStats = previousStats
    this.store.setState({ ...IDLE, kind: 'searching', input, tried: previousStats, workers: size })
    this.timer = setInterval(() => this.publishStats(), STATS_INTERVAL_MS)
    for (let workerIndex = 0; workerIndex < size; workerIndex++) this.activeWorkers.add(workerIndex)
    this.pool = startWorkerPool<ViolationSearchRequest, ViolationSearchWorkerMessage>({
      startWorker: () =>
        openWorkerPort(
          () => new Worker(new URL('./worker/searcher.ts', import.meta.url), { type: 'module' }),
          notifyChunkLoadError,
        ),
      size,
      job: (first, stride) => ({
        kind: 'search',
        settings,
        clocks,
        wanted,
        optionalFaults,
        seed,
        first,
        stride,
      }),
      onReport: (report, workerIndex) => this.handleReport(report, workerIndex),
      // Deferred, because a failure to create a worker is reported before `this.pool` is assigned.
      onFail: (message, workerIndex) => queueMicrotask(() => this.handleWorkerFailure(workerIndex, message)),
    })
  }

  stop(): void {
    clearInterval(this.timer)
    this.pool.stop()
    this.searchSeconds ??= this.elapsedSeconds()
    this.publishStats()
  }

  /** Opens the best counterexample so far without further shrinking. Returns false if there is none. */
  acceptBest(): boolean {
    const best = this.winner ?? this.findEarliestCandidate()
    if (best === undefined) return false
    if (this.winner === null) this.startShrinking(best)
    this.pool.post(best.workerIndex, { kind: 'stopShrinking' })
    return true
  }

  private elapsedSeconds(): number {
    return (performance.now() - this.startedAt) / 1000
  }

  private publishStats(): void {
    let { scenarioCount, eventCount } = this.previousStats
    for (const workerStats of this.statsByWorker.values()) {
      scenarioCount += workerStats.scenarioCount
      eventCount += workerStats.eventCount
    }
    const seconds = this.previousStats.seconds + (this.searchSeconds ?? this.elapsedSeconds())
    this.store.setState({ tried: { scenarioCount, eventCount, seconds } })
  }

  private handleReport(report: ViolationSearchWorkerMessage, workerIndex: number): void {
    switch (report.kind) {
      case 'started':
        return this.store.setState({ targets: report.targets })
      case 'progress':
        return void this.statsByWorker.set(workerIndex, report)
      case 'found':
        this.candidates.push({ workerIndex, scenarioIndex: report.scenario, interventionCount: report.size })
        return this.markIdle(workerIndex)
      case 'done':
        return this.markIdle(workerIndex)
      case 'shrinking': {
        const from = this.winner?.interventionCount ?? report.size
        return this.store.setState({ shrinkProgress: { from, to: report.size } })
      }
      case 'shrunk':
        stopCoordinator(this.run)
        return void openCounterexample(this.run, report.found, report.link)
      default:
        return unreachable(report)
    }
  }

  private markIdle(workerIndex: number): void {
    this.activeWorkers.delete(workerIndex)
    this.pickWinner()
  }

  private handleWorkerFailure(workerIndex: number, message: string): void {
    // Ignore a failure that is reported after this search has been stopped or replaced.
    if (getSearchSession(this.run).coordinator !== this) return
    this.store.setState({ workerError: message })
    // The worker's counterexample, if it had one, is lost with it.
    this.candidates = this.candidates.filter((candidate) => candidate.workerIndex !== workerIndex)
    if (this.winner?.workerIndex === workerIndex) this.winner = null
    this.markIdle(workerIndex)
  }

  /**
   * Limits the active workers to the scenarios before the earliest counterexample. Once all of them have finished,
   * starts shrinking that counterexample.
   */
  private pickWinner(): void {
    const best = this.findEarliestCandidate()
    if (best === undefined) {
      if (this.activeWorkers.size > 0) return
      // Workers keep searching until one finds a counterexample. If all have stopped without one, they have failed.
      stopCoordinator(this.run)
      return this.store.setState({ kind: 'failed' })
    }
    for (const workerIndex of this.activeWorkers)
      this.pool.post(workerIndex, { kind: 'upTo', scenario: best.scenarioIndex })
    if (this.activeWorkers.size === 0 && this.winner === null) this.startShrinking(best)
  }

  private findEarliestCandidate(): Candidate | undefined {
    return this.candidates.toSorted((a, b) => a.scenarioIndex - b.scenarioIndex)[0]
  }

  private startShrinking(best: Candidate): void {
    this.winner = best
    this.searchSeconds = this.elapsedSeconds()
    this.publishStats()
    this.store.setState({
      kind: 'shrinking',
      shrinkProgress: { from: best.interventionCount, to: best.interventionCount },
    })
    this.pool.post(best.workerIndex, { kind: 'shrink' })
  }
}

function stopCoordinator(run: Run): void {
  const search = getSearchSession(run)
  search.coordinator?.stop()
  search.coordinator = null
}

/** Starts a counterexample search with the settings at the current position, canceling any running search. */
export function startViolationSearch(
  run: Run,
  wanted: ViolationSearchTarget,
  optionalFaults: readonly OptionalFaultGroup[] = [],
): void {
  stopCoordinator(run)
  const input = { ...captureCluster(run), wanted, optionalFaults }
  const { kind, input: lastInput, tried } = getViolationSearchStore(run).getState()
  // "Keep searching" with the same input adds to the totals so far.
  const isContinuation = kind === 'stopped' && dequal(lastInput, input)
  const search = getSearchSession(run)
  search.coordinator = new SearchCoordinator(run, input, isContinuation ? tried : EMPTY_STATS, search.seed++)
}

function captureCluster(run: Run): Omit<SearchInput, 'wanted' | 'optionalFaults'> {
  const state = run.state.getState()
  const { frame, scenario } = state
  const clocks = frame?.servers.map(({ clockRate }) => clockRate) ?? []
  const settings = frame?.settings ?? scenario.settings
  return {
    servers: scenario.servers,
    settings,
    clocks,
    bugNames: selectActiveBugLabels(state),
  }
}

/** Lists how a counterexample differs from the user's cluster, for example "no-op off and 3 servers". */
function describeDifferences(
  { servers, settings }: SearchInput,
  counterexample: CounterexampleScenario['scenario'],
): string {
  const differences: string[] = []
  const changedSettings = diffSettings(settings, counterexample.settings)
  if (Object.keys(changedSettings).length > 0) differences.push(describeSettingsChange(changedSettings))
  if (counterexample.servers !== servers)
    differences.push(
      t('{count, plural, one {# server} other {# servers}}', { count: counterexample.servers }),
    )
  return formatList(differences)
}

/** Stops the search and opens the best counterexample so far. If there is none, the statistics stay visible. */
export function stopViolationSearch(run: Run): void {
  const { coordinator } = getSearchSession(run)
  if (coordinator === null || coordinator.acceptBest()) return
  stopCoordinator(run)
  getViolationSearchStore(run).setState({ kind: 'stopped' })
}

/** Cancels any running counterexample search and clears its results. */
export function resetViolationSearch(run: Run): void {
  stopCoordinator(run)
  getViolationSearchStore(run).setState(IDLE, true)
}

/**
 * Opens a counterexample paused at time 0, with an introductory step added to its steps. In a lecture, it is saved and
 * shown as a detour.
 */
async function openCounterexample(
  run: Run,
  { scenario }: CounterexampleScenario,
  link: string | null,
): Promise<void> {
  const { tried, shrinkProgress, input } = getViolationSearchStore(run).getState()
  const start = beforeEventsAt(0 as Micros)
  const text =
    shrinkProgress === null || input === null
      ? ''
      : formatIntroduction(tried, shrinkProgress, input, describeDifferences(input, scenario))
  const introduction = { ...start, text, targets: [], shows: [], question: null, notes: '' }
  const steps = [introduction, ...scenario.steps]
  const introduced = { ...scenario, steps, view: { ...start, selection: null } }
  closeDialog()
  const presented = presentedLessonStore.getState()
  if (presented !== null) {
    keepScenario(introduced)
    return presented.showDetour(toStandaloneLesson('counterexample', introduced), 1, 'teaches')
  }
  pausePlayback(run)
  await openScenario(run, introduced, link)
}

/** Returns a sentence on how many scenarios and how much time it took to find a counterexample. */
export const describeSearchEffort = ({ scenarioCount, seconds }: ViolationSearchStats): string =>
  t(
    /* id: foundAfter */ 'Found after trying {scenarios, plural, one {# scenario} other {# scenarios}} in {seconds} s.',
    {
      scenarios: scenarioCount,
      seconds: seconds.toFixed(1),
    },
  )

const formatIntroduction = (
  stats: ViolationSearchStats,
  { from, to }: ShrinkProgress,
  { wanted, optionalFaults }: SearchInput,
  differences: string,
): string =>
  joinSentences(
    describeSearchEffort(stats),
    describeOptionalFaults(optionalFaults),
    t('Minimized from {from} to {to, plural, one {# intervention} other {# interventions}}.', { from, to }),
    differences === '' ? '' : t('Differences from your cluster: {differences}.', { differences }),
    wanted === 'recovery'
      ? t('The next steps show how the cluster fails to recover.')
      : t('The next steps show how the violation happens.'),
  )
