import { beforeEach, describe, expect, test } from 'vitest'
import { toPlainText } from '../../../content/narration/sentence.ts'
import { decodeScenarioLink } from '../../../core/scenario/link.ts'
import { validateScenario } from '../../../core/scenario/validate.ts'
import { DEFAULT_SETTINGS, type Settings } from '../../../core/simulation/settings.ts'
import type { SearchJob, SearchReport } from './search-messages.ts'
import { Searching } from './searching.ts'

type Task = Extract<SearchJob, { kind: 'search' }>

const task = (settings: Partial<Settings>, rest: Partial<Task> = {}): Task => ({
  kind: 'search',
  settings: { ...DEFAULT_SETTINGS, ...settings },
  clocks: [],
  wanted: 'best',
  seed: 1,
  first: 0,
  stride: 1,
  ...rest,
})

let told: SearchReport[]
beforeEach(() => {
  told = []
})

/**
 * Uses a fake clock that advances half a slice per reading, so that slices do the same work on every machine.
 */
function searcher(): Searching {
  let looks = 0
  return new Searching(
    (report) => told.push(structuredClone(report)),
    () => ++looks * 60,
  )
}
function work(searching: Searching, slices: number): boolean {
  let goesOn = true
  for (let i = 0; i < slices && goesOn; i++) goesOn = searching.slice()
  return goesOn
}
const last = <Kind extends SearchReport['kind']>(kind: Kind) =>
  told.findLast((report) => report.kind === kind) as Extract<SearchReport, { kind: Kind }> | undefined

/** Returns the index of the first violating scenario found by each of `stride` workers. */
function findsOf(stride: number, settings: Partial<Settings>): number[] {
  return Array.from({ length: stride }, (_, first) => {
    told = []
    const one = searcher()
    one.tell(task(settings, { first, stride }))
    work(one, 500)
    return last('found')?.scenario ?? Number.POSITIVE_INFINITY
  })
}

describe('CounterexampleSearcher', { timeout: 60_000 }, () => {
  test('is idle until it receives a search request', () => {
    const one = searcher()
    expect(one.slice()).toBe(false)
    one.tell({ kind: 'shrink' })
    expect(one.slice()).toBe(false)
    expect(told).toEqual([])
  })

  test('reports its targets, then its progress after each slice', () => {
    const one = searcher()
    one.tell(task({ forgetVote: true }))
    expect(told).toEqual([{ kind: 'begun', looksFor: ['ElectionSafety'] }])
    expect(one.slice()).toBe(true)
    const before = last('tried')
    expect(before?.scenarios).toBe(20)
    expect(one.slice()).toBe(true)
    expect(last('tried')?.scenarios).toBe(40)
    expect(last('tried')?.events).toBeGreaterThan(before?.events ?? 0)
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
  ] as const)('with settings %j and target %s, searches for %j', ([settings, wanted, looksFor]) => {
    searcher().tell(task(settings, { wanted }))
    expect(last('begun')?.looksFor).toEqual(looksFor)
  })

  test('stops at a violation, shrinks it on request and reports a valid scenario', async () => {
    const one = searcher()
    one.tell(task({ countMinority: true }))
    expect(work(one, 100)).toBe(false)
    const found = last('found')
    expect(found?.scenario).toBe((last('tried')?.scenarios ?? 0) - 1)
    one.tell({ kind: 'upTo', scenario: 1 })
    expect(one.slice()).toBe(false)
    expect(told.at(-1)).toEqual(found)
    one.tell({ kind: 'shrink' })
    expect(work(one, 5000)).toBe(false)
    await expect.poll(() => last('shrunk')).toBeDefined()
    const { found: opened, size, link } = last('shrunk') ?? {}
    expect(size).toBeLessThanOrEqual(found?.size ?? 0)
    const sizes = told.flatMap((report) => (report.kind === 'shrinking' ? [report.size] : []))
    expect(sizes).toEqual(sizes.toSorted((a, b) => b - a))
    expect(sizes.at(-1)).toBe(size)
    expect(validateScenario(opened?.scenario)).toMatchObject({ ok: true })
    expect(opened?.scenario.name).toMatch(/^Count a minority as a majority: /)
    expect(opened?.captions.at(-1)?.isStep).toBe(true)
    expect(opened?.captions.at(-1)?.sentences.map(toPlainText).join()).not.toBe('')
    expect(await decodeScenarioLink(link ?? '')).toMatchObject({ ok: true, scenario: opened?.scenario })
  })

  test('reports the current counterexample when shrinking is cut short', async () => {
    const one = searcher()
    one.tell(task({ countMinority: true }))
    work(one, 100)
    one.tell({ kind: 'shrink' })
    one.tell({ kind: 'enough' })
    expect(one.slice()).toBe(false)
    await expect.poll(() => last('shrunk')).toBeDefined()
    expect(last('shrunk')?.size).toBe(last('shrinking')?.size)
    expect(validateScenario(last('shrunk')?.found.scenario)).toMatchObject({ ok: true })
  })

  test('searches only up to the index of another worker’s result', () => {
    const one = searcher()
    one.tell(task({}, { first: 1, stride: 3 }))
    one.slice()
    one.tell({ kind: 'upTo', scenario: 100 })
    expect(work(one, 100)).toBe(false)
    expect(last('done')).toBeDefined()
    // 1, 4, … 97
    expect(last('tried')?.scenarios).toBe(33)
  })

  test('finishes immediately if it is already past that index', () => {
    const one = searcher()
    one.tell(task({}))
    one.slice()
    one.tell({ kind: 'upTo', scenario: 5 })
    expect(one.slice()).toBe(false)
    expect(told.at(-1)).toEqual({ kind: 'done' })
    expect(last('tried')?.scenarios).toBe(20)
  })

  test('finds the same first violation with any number of workers', () => {
    const [alone = 0] = findsOf(1, { forgetVote: true })
    expect(alone).toBeLessThan(5000)
    expect(Math.min(...findsOf(3, { forgetVote: true }))).toBe(alone)
  })

  test('targets stale lease reads only if clocks drift', () => {
    const lease = { reads: 'lease', sessions: true } as const
    searcher().tell(task(lease, { clocks: [1000, 1000, 1000] }))
    expect(last('begun')?.looksFor).toBeNull()
    searcher().tell(task(lease, { clocks: [1000, 500, 1000] }))
    expect(last('begun')?.looksFor).toEqual(['Linearizability'])
  })
})
