import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import type { CounterexampleScenario } from '#content/counterexample/counterexample-scenario.ts'
import { micros, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import { Run } from '#engine/client/run/run.ts'
import { finishPendingWork } from '#engine/client/testing/finish-pending-work.ts'
import { type FakeWorker, stubWorkers } from '#engine/client/workers/testing/fake-worker.ts'
import { presentedLessonStore } from '#services/lesson-player/outline.ts'
import { parseEditJournal } from '#services/persistence/journal.ts'
import { scenarioRepository } from '#services/persistence/scenario-repository.ts'
import { openDialog, uiStore } from '#services/ui-state/ui-store.ts'
import {
  getViolationSearchStore,
  resetViolationSearch,
  startViolationSearch,
  stopViolationSearch,
} from './violation-search.ts'
import type { ViolationSearchRequest, ViolationSearchWorkerMessage } from './worker/search-messages.ts'

let run: Run

type FakeSearcher = FakeWorker<ViolationSearchRequest, ViolationSearchWorkerMessage>

/** The search handles a failure in a microtask. */
async function crash(index: number, message: string): Promise<void> {
  worker(index).crash(message)
  await Promise.resolve()
}

/** Returns the text of the opened counterexample's first step. */
const firstStepText = () => run.state.getState().scenario.steps[0]?.text

let workers: FakeSearcher[]
const worker = (workerIndex: number) => workers[workerIndex] as FakeSearcher
const stubCoreCount = (n: number) => vi.stubGlobal('navigator', { hardwareConcurrency: n })
const advanceToStatsUpdate = () => vi.advanceTimersByTime(200)

vi.stubGlobal('location', { hash: '', href: '/', toString: () => 'http://localhost/' })
vi.stubGlobal('history', {
  replaceState: (_: unknown, __: string, to: string) => {
    location.hash = to.slice(1)
  },
})

const found: CounterexampleScenario = {
  scenario: {
    ...DEFAULT_SCENARIO,
    name: 'Two leaders',
    servers: 3,
    view: {
      at: micros(400_000),
      skip: 1,
      selection: { kind: 'server', server: serverId(2) },
    },
    steps: [
      {
        at: micros(400_000),
        skip: 1,
        text: 'S1 **did it**.',
        targets: [],
        shows: [],
        question: null,
        notes: '',
      },
    ],
  },
  captions: [],
}

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] })
  run = new Run({ ...DEFAULT_SCENARIO, servers: found.scenario.servers })
  workers = stubWorkers()
  stubCoreCount(4)
  openDialog('findViolation')
})
afterEach(() => resetViolationSearch(run))

describe('counterexample search', () => {
  test('splits the work among workers, using the current settings', () => {
    startViolationSearch(run, 'best')
    expect(workers).toHaveLength(3)
    expect(workers.map(({ requests }) => requests[0])).toEqual(
      [0, 1, 2].map((first) =>
        expect.objectContaining({
          kind: 'search',
          wanted: 'best',
          first,
          stride: 3,
          settings: DEFAULT_SETTINGS,
        }),
      ),
    )
    expect(getViolationSearchStore(run).getState()).toMatchObject({ kind: 'searching', workers: 3 })
  })

  test('sums the progress of all workers', () => {
    startViolationSearch(run, 'any')
    worker(0).respond({ kind: 'started', targets: ['OneVote'] })
    worker(0).respond({ kind: 'progress', scenarioCount: 100, eventCount: 9000 })
    worker(2).respond({ kind: 'progress', scenarioCount: 50, eventCount: 5000 })
    worker(2).respond({ kind: 'progress', scenarioCount: 60, eventCount: 6000 })
    advanceToStatsUpdate()
    expect(getViolationSearchStore(run).getState()).toMatchObject({
      targets: ['OneVote'],
      tried: { scenarioCount: 160, eventCount: 15_000, seconds: 0.15 },
    })
  })

  test('stops immediately and keeps its statistics', () => {
    startViolationSearch(run, 'best')
    worker(1).respond({ kind: 'progress', scenarioCount: 10, eventCount: 900 })
    stopViolationSearch(run)
    expect(workers.every(({ isTerminated }) => isTerminated)).toBe(true)
    expect(getViolationSearchStore(run).getState()).toMatchObject({
      kind: 'stopped',
      tried: { scenarioCount: 10, eventCount: 900 },
    })
    worker(1).respond({ kind: 'progress', scenarioCount: 999, eventCount: 999 })
    advanceToStatsUpdate()
    expect(getViolationSearchStore(run).getState().tried.scenarioCount).toBe(10)
  })

  test('cancels the previous search and uses a new seed when restarted', () => {
    startViolationSearch(run, 'best')
    const [first] = worker(0).requests
    startViolationSearch(run, 'best')
    expect(workers.map(({ isTerminated }) => isTerminated)).toEqual([true, true, true, false, false, false])
    worker(0).respond({ kind: 'found', scenario: 1, size: 5 })
    expect(getViolationSearchStore(run).getState().kind).toBe('searching')
    const [second] = worker(3).requests
    expect(second?.kind === 'search' && first?.kind === 'search' && second.seed !== first.seed).toBe(true)
  })

  test('reports how the counterexample differs from the current cluster', () => {
    run.state.setState({ scenario: { ...run.state.getState().scenario, servers: 5 } })
    startViolationSearch(run, 'best')
    worker(0).respond({ kind: 'found', scenario: 3, size: 4 })
    for (const workerIndex of [1, 2]) worker(workerIndex).respond({ kind: 'done' })
    const settings = { ...run.state.getState().scenario.settings, noOp: false }
    const other = { ...found, scenario: { ...found.scenario, servers: 3, settings } }
    worker(0).respond({ kind: 'shrunk', found: other, size: 2, link: null })
    expect(firstStepText()).toContain('Differences from your cluster: no-op off and 3 servers.')
  })

  test('picks the counterexample with the lowest scenario index', () => {
    startViolationSearch(run, 'best')
    worker(2).respond({ kind: 'found', scenario: 80, size: 20 })
    for (const workerIndex of [0, 1])
      expect(worker(workerIndex).requests.at(-1)).toEqual({ kind: 'upTo', scenario: 80 })
    worker(0).respond({ kind: 'found', scenario: 30, size: 12 })
    expect(worker(1).requests.at(-1)).toEqual({ kind: 'upTo', scenario: 30 })
    expect(getViolationSearchStore(run).getState().kind).toBe('searching')
    worker(1).respond({ kind: 'done' })
    expect(getViolationSearchStore(run).getState()).toMatchObject({
      kind: 'shrinking',
      shrinkProgress: { from: 12, to: 12 },
    })
    expect(workers.map(({ requests }) => requests.at(-1)?.kind)).toEqual(['shrink', 'upTo', 'search'])
    worker(0).respond({ kind: 'shrinking', size: 7 })
    expect(getViolationSearchStore(run).getState().shrinkProgress).toEqual({ from: 12, to: 7 })
  })

  test('opens a partly shrunk counterexample when stopped', () => {
    startViolationSearch(run, 'best')
    worker(0).respond({ kind: 'found', scenario: 30, size: 12 })
    expect(getViolationSearchStore(run).getState().kind).toBe('searching')
    stopViolationSearch(run)
    expect(getViolationSearchStore(run).getState().kind).toBe('shrinking')
    expect(worker(0).requests.slice(-2)).toEqual([{ kind: 'shrink' }, { kind: 'stopShrinking' }])
    worker(0).respond({ kind: 'shrunk', found, size: 11, link: '#w1.abc' })
    expect(uiStore.getState().dialog).toBeNull()
    expect(firstStepText()).toContain('Minimized from 12 to 12 interventions.')
    expect(workers.every(({ isTerminated }) => isTerminated)).toBe(true)
  })

  test('in a lecture, saves the counterexample, shows it as a detour, and leaves the slide’s run alone', async () => {
    const showDetour = vi.fn()
    presentedLessonStore.setState({ sections: [], stepNumber: 3, goToStep: vi.fn(), showDetour })
    onTestFinished(() => presentedLessonStore.setState(null))
    const { scenario } = run.state.getState()
    stubCoreCount(2)
    startViolationSearch(run, 'best')
    worker(0).respond({ kind: 'found', scenario: 4, size: 5 })
    worker(0).respond({ kind: 'shrunk', found, size: 5, link: null })
    expect(showDetour).toHaveBeenCalledExactlyOnceWith(
      expect.objectContaining({ title: 'Two leaders' }),
      1,
      'teaches',
    )
    expect(run.state.getState().scenario).toBe(scenario)
    await finishPendingWork()
    const { records } = await scenarioRepository.all()
    expect(records.map(({ journal, view }) => parseEditJournal(journal, view))).toMatchObject([
      { edits: { scenario: { name: 'Two leaders', steps: [{ at: 0 }, ...found.scenario.steps] } } },
    ])
  })

  test('opens the counterexample at time 0, with its steps and its link in the URL', () => {
    stubCoreCount(2)
    startViolationSearch(run, 'best')
    worker(0).respond({ kind: 'progress', scenarioCount: 500, eventCount: 50_000 })
    worker(0).respond({ kind: 'found', scenario: 499, size: 23 })
    expect(worker(0).requests.at(-1)).toEqual({ kind: 'shrink' })
    worker(0).respond({ kind: 'shrinking', size: 5 })
    worker(0).respond({ kind: 'shrunk', found, size: 5, link: '#w1.abc' })
    const { scenario, playing, selection } = run.state.getState()
    expect(uiStore.getState().dialog).toBeNull()
    expect(scenario).toEqual({
      ...found.scenario,
      steps: [expect.objectContaining({ at: 0, skip: 0 }), ...found.scenario.steps],
      view: { ...found.scenario.view, at: 0, skip: 0, selection: null },
    })
    expect([selection, playing]).toEqual([null, false])
    expect(location.hash).toBe('#w1.abc')
    expect(firstStepText()).toMatch(
      /^Found after trying 500 scenarios in .* s\. Minimized from 23 to 5 interventions\. The next steps show how the violation happens\.$/,
    )
    expect(worker(0).isTerminated).toBe(true)
  })

  test('terminates the workers and opens nothing after a reset', () => {
    startViolationSearch(run, 'best')
    const before = run.state.getState().scenario
    resetViolationSearch(run)
    expect(workers.every(({ isTerminated }) => isTerminated)).toBe(true)
    worker(0).respond({ kind: 'shrunk', found, size: 5, link: null })
    expect(run.state.getState().scenario).toBe(before)
    expect(getViolationSearchStore(run).getState().kind).toBe('idle')
  })
})

describe('worker failures', () => {
  test('are reported while the other workers continue', async () => {
    startViolationSearch(run, 'best')
    await crash(1, 'no memory')
    expect(getViolationSearchStore(run).getState()).toMatchObject({
      kind: 'searching',
      workerError: expect.stringContaining('no memory'),
    })
    worker(0).respond({ kind: 'found', scenario: 9, size: 4 })
    worker(2).respond({ kind: 'done' })
    expect(getViolationSearchStore(run).getState().kind).toBe('shrinking')
  })

  test('fall back to the next counterexample if the best one is lost', async () => {
    startViolationSearch(run, 'best')
    worker(0).respond({ kind: 'found', scenario: 9, size: 4 })
    worker(1).respond({ kind: 'found', scenario: 4, size: 4 })
    worker(2).respond({ kind: 'done' })
    expect(worker(1).requests.at(-1)).toEqual({ kind: 'shrink' })
    await crash(1, 'no memory')
    expect(worker(0).requests.at(-1)).toEqual({ kind: 'shrink' })
  })

  test('fail the search when no worker is left', async () => {
    stubCoreCount(3)
    startViolationSearch(run, 'best')
    await crash(0, 'no memory')
    await crash(1, 'no memory')
    expect(getViolationSearchStore(run).getState().kind).toBe('failed')
  })

  test('are reported when a worker cannot be created', async () => {
    stubWorkers(new Error('forbidden here'))
    startViolationSearch(run, 'best')
    await Promise.resolve()
    expect(getViolationSearchStore(run).getState()).toMatchObject({
      kind: 'failed',
      workerError: expect.stringContaining('forbidden here'),
    })
  })
})
