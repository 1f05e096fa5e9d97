import { beforeEach, describe, expect, test } from 'vitest'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { millis } from '#core/base/ids.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { validateScenario } from '#core/scenario/validate.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import { CounterexampleSearcher } from './counterexample-searcher.ts'
import type { ViolationSearchRequest, ViolationSearchWorkerMessage } from './search-messages.ts'

type Task = Extract<ViolationSearchRequest, { kind: 'search' }>

const task = (settings: Partial<Settings>, rest: Partial<Task> = {}): Task => ({
  kind: 'search',
  settings: { ...DEFAULT_SETTINGS, ...settings },
  clocks: [],
  wanted: 'best',
  optionalFaults: [],
  seed: 1,
  first: 0,
  stride: 1,
  ...rest,
})

let reports: ViolationSearchWorkerMessage[]
beforeEach(() => {
  reports = []
})

/** Uses a fake clock that advances half a slice per reading, so that slices do the same work on every machine. */
function createSearcher(): CounterexampleSearcher {
  let readings = 0
  return new CounterexampleSearcher(
    (report) => reports.push(structuredClone(report)),
    () => ++readings * 60,
  )
}
function runSlices(worker: CounterexampleSearcher, slices: number): boolean {
  let hasMore = true
  for (let i = 0; i < slices && hasMore; i++) hasMore = worker.runSlice()
  return hasMore
}
const last = <Kind extends ViolationSearchWorkerMessage['kind']>(kind: Kind) =>
  reports.findLast((report) => report.kind === kind) as
    | Extract<ViolationSearchWorkerMessage, { kind: Kind }>
    | undefined

/** Returns the index of the first violating scenario found by each of `stride` workers. */
function firstViolationPerWorker(stride: number, settings: Partial<Settings>): number[] {
  return Array.from({ length: stride }, (_, first) => {
    reports = []
    const worker = createSearcher()
    worker.handleRequest(task(settings, { first, stride }))
    runSlices(worker, 500)
    return last('found')?.scenario ?? Number.POSITIVE_INFINITY
  })
}

describe('CounterexampleSearcher', { timeout: 60_000 }, () => {
  test('is idle until it receives a search request', () => {
    const worker = createSearcher()
    expect(worker.runSlice()).toBe(false)
    worker.handleRequest({ kind: 'shrink' })
    expect(worker.runSlice()).toBe(false)
    expect(reports).toEqual([])
  })

  test('reports its targets, then its progress after each slice', () => {
    const worker = createSearcher()
    worker.handleRequest(task({ forgetVote: true }))
    expect(reports).toEqual([{ kind: 'started', targets: ['ElectionSafety'] }])
    expect(worker.runSlice()).toBe(true)
    const before = last('progress')
    expect(before?.scenarioCount).toBe(20)
    expect(worker.runSlice()).toBe(true)
    expect(last('progress')?.scenarioCount).toBe(40)
    expect(last('progress')?.eventCount).toBeGreaterThan(before?.eventCount ?? 0)
  })

  test.for([
    [{}, 'best', null],
    [
      { forgetVote: true, commitOldTerms: true },
      'best',
      ['ElectionSafety', 'LeaderCompleteness', 'StateMachineSafety'],
    ],
    [
      { forgetVote: true, voteWithoutComparing: true },
      'best',
      ['ElectionSafety', 'LeaderAppendOnly', 'LogMatching', 'LeaderCompleteness', 'StateMachineSafety'],
    ],
    [{ forgetVote: true }, 'any', null],
    [{ forgetVote: true }, 'OneVote', ['OneVote']],
    [{ sessions: false }, 'best', null],
  ] as const)('with settings %j and target %s, searches for %j', ([settings, wanted, targets]) => {
    createSearcher().handleRequest(task(settings, { wanted }))
    expect(last('started')?.targets).toEqual(targets)
  })

  test('stops at a violation, shrinks it on request and reports a valid scenario', {
    tags: 'slow',
  }, async () => {
    const worker = createSearcher()
    worker.handleRequest(task({ countMinority: true }))
    expect(runSlices(worker, 100)).toBe(false)
    const found = last('found')
    expect(found?.scenario).toBe((last('progress')?.scenarioCount ?? 0) - 1)
    worker.handleRequest({ kind: 'upTo', scenario: 1 })
    expect(worker.runSlice()).toBe(false)
    expect(reports.at(-1)).toEqual(found)
    worker.handleRequest({ kind: 'shrink' })
    expect(runSlices(worker, 5000)).toBe(false)
    await expect.poll(() => last('shrunk')).toBeDefined()
    const { found: opened, size, link } = last('shrunk') ?? {}
    expect(size).toBeLessThanOrEqual(found?.size ?? 0)
    const sizes = reports.flatMap((report) => (report.kind === 'shrinking' ? [report.size] : []))
    expect(sizes).toEqual(sizes.toSorted((a, b) => b - a))
    expect(sizes.at(-1)).toBe(size)
    expect(validateScenario(opened?.scenario)).toMatchObject({ ok: true })
    expect(opened?.scenario.name).toMatch(/^Count a minority as a majority: /)
    expect(opened?.captions.at(-1)?.isMilestone).toBe(true)
    expect(opened?.captions.at(-1)?.sentences.map(formatEventSentenceAsText).join()).not.toBe('')
    expect(await decodeScenarioLink(link ?? '')).toMatchObject({ ok: true, scenario: opened?.scenario })
  })

  test('reports the current counterexample when shrinking is cut short', async () => {
    const worker = createSearcher()
    worker.handleRequest(task({ countMinority: true }))
    runSlices(worker, 100)
    worker.handleRequest({ kind: 'shrink' })
    worker.handleRequest({ kind: 'stopShrinking' })
    expect(worker.runSlice()).toBe(false)
    await expect.poll(() => last('shrunk')).toBeDefined()
    expect(last('shrunk')?.size).toBe(last('shrinking')?.size)
    expect(validateScenario(last('shrunk')?.found.scenario)).toMatchObject({ ok: true })
  })

  test('finds, shrinks and reports a run that does not recover', { tags: 'slow' }, async () => {
    const worker = createSearcher()
    worker.handleRequest(task({ heartbeatInterval: millis(400) }, { wanted: 'recovery' }))
    expect(runSlices(worker, 5)).toBe(false)
    worker.handleRequest({ kind: 'shrink' })
    expect(runSlices(worker, 5000)).toBe(false)
    await expect.poll(() => last('shrunk')).toBeDefined()
    const { found, size, link } = last('shrunk') ?? {}
    expect(size).toBe(0)
    expect(await decodeScenarioLink(link ?? '')).toMatchObject({ ok: true, scenario: found?.scenario })
  })

  test('injects optional faults only on request', { tags: 'slow' }, () => {
    const findsViolation = (optionalFaults: Task['optionalFaults']) => {
      reports = []
      const worker = createSearcher()
      worker.handleRequest(task({}, { optionalFaults }))
      runSlices(worker, 10)
      return last('found') !== undefined
    }
    expect([findsViolation([]), findsViolation(['data-loss'])]).toEqual([false, true])
  })

  test('searches only up to the index of another worker’s result', () => {
    const worker = createSearcher()
    worker.handleRequest(task({}, { first: 1, stride: 3 }))
    worker.runSlice()
    worker.handleRequest({ kind: 'upTo', scenario: 100 })
    expect(runSlices(worker, 100)).toBe(false)
    expect(last('done')).toBeDefined()
    // 1, 4, … 97
    expect(last('progress')?.scenarioCount).toBe(33)
  })

  test('finishes immediately if it is already past that index', () => {
    const worker = createSearcher()
    worker.handleRequest(task({}))
    worker.runSlice()
    worker.handleRequest({ kind: 'upTo', scenario: 5 })
    expect(worker.runSlice()).toBe(false)
    expect(reports.at(-1)).toEqual({ kind: 'done' })
    expect(last('progress')?.scenarioCount).toBe(20)
  })

  test('finds the same first violation with any number of workers', { tags: 'slow' }, () => {
    const [alone = 0] = firstViolationPerWorker(1, { forgetVote: true })
    expect(alone).toBeLessThan(5000)
    expect(Math.min(...firstViolationPerWorker(3, { forgetVote: true }))).toBe(alone)
  })

  test('targets stale lease reads only if clocks drift', () => {
    const lease = { reads: 'lease', sessions: true } as const
    createSearcher().handleRequest(task(lease, { clocks: [1000, 1000, 1000] }))
    expect(last('started')?.targets).toBeNull()
    createSearcher().handleRequest(task(lease, { clocks: [1000, 500, 1000] }))
    expect(last('started')?.targets).toEqual(['Linearizability'])
  })
})
