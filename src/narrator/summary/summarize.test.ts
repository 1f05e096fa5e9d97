// @module-tag long/completeness

import { range } from 'd3-array'
import { expect, test } from 'vitest'
import { byTestSize, FUZZ_SEED, splitByTestSize } from '#core/base/testing/test-size.ts'
import {
  type Act,
  crash,
  ELECT_S1,
  put,
  restart,
  shortRun,
  slowLink,
} from '#core/simulation/testing/short-scripts.ts'
import { formatSummaryText, SENTENCES, type SummaryClaim } from './sentences.ts'
import type { RunSummary, SummaryPanel } from './summary.ts'
import { listClaims, listSummaryProblems, type RunToSummarize, summarize } from './testing/check-summary.ts'
import { EXAMPLES } from './testing/examples.ts'
import { BUILT_IN_RUNS, createRunToSummarize, endRunAt, loadLinkedRun } from './testing/runs.ts'

const listProblems = (run: RunToSummarize): string[] => listSummaryProblems(summarize(run), run)

test('the panels of Figure 8 follow its five leaders', async () => {
  const run = await loadLinkedRun('figure-8-directed')
  expect(listProblems(run)).toEqual([])
  expect(summarize(run).panels.map(({ heading }) => heading)).toEqual(
    [3, 1, 5, 1, 5].map((server, i) => ({ id: 'leads', server, term: i + 1 })),
  )
})

test('a write that survives its leader is explained by the refused vote', async () => {
  const run = await loadLinkedRun('write-survives')
  const summary = summarize(run)
  expect(listSummaryProblems(summary, run)).toEqual([])
  expect(listClaims(summary).find(({ id }) => id === 'refusedForLog')).toMatchObject({
    server: 3,
    servers: [1],
    entry: { command: { key: 'x', value: '1' } },
  })
  expect(summary.outcome).toMatchObject([{ id: 'areSafe', commands: [{ serial: 1 }] }])
})

test('an outgoing leader’s commit is told as its own, and no refusal names an entry that a refuser lacks', async () => {
  const run = await loadLinkedRun('figure-8-by-hand')
  const summary = summarize(run)
  expect(listSummaryProblems(summary, run)).toEqual([])
  expect(summary.panels[1]?.sentences[0]).toMatchObject({ id: 'committedBy', server: 3 })
  expect(listClaims(summary).find(({ id }) => id === 'refusedForLog')).toMatchObject({
    servers: [2, 5],
    entry: null,
  })
})

test('a write that is on its way to a majority when a part ends has not failed to reach it', () => {
  const run = endRunAt(shortRun({}, ELECT_S1, [40, crash(3)], [50, put()], [61, restart(3)]))
  const claims = listClaims(summarize(run)).filter(({ id }) => id === 'reachesMinority')
  expect(claims).toMatchObject([{ servers: [], isUnderWay: true }])
})

test('a write that has a majority before a split is told before it, though another copy follows', () => {
  const split: Act = {
    kind: 'Partition',
    groups: [
      [1, 2],
      [3, 4, 5],
    ],
  }
  const run = endRunAt(shortRun({ servers: 5 }, ELECT_S1, [40, slowLink(1, 2, 30)], [50, put()], [72, split]))
  const summary = summarize(run)
  expect(listSummaryProblems(summary, run)).toEqual([])
  const ids = summary.panels[0]?.sentences.map(({ id }) => id)
  expect(ids?.filter((id) => id === 'reachesMajority' || id === 'partition')).toEqual([
    'reachesMajority',
    'partition',
  ])
})

test('the oracles reject a summary that has been tampered with', async () => {
  const run = await loadLinkedRun('figure-8-directed')
  const summary = summarize(run)
  const last = summary.panels.at(-1) as SummaryPanel
  const check = (changes: Partial<RunSummary>) =>
    listSummaryProblems({ ...summary, ...changes }, run).join('\n')
  const checkLast = (changes: Partial<SummaryPanel>) =>
    check({ panels: summary.panels.with(-1, { ...last, ...changes }) })
  const falsehood: SummaryClaim = { id: 'noLogChanges' }

  expect(checkLast({ sentences: [...last.sentences, falsehood] })).toBe(
    `panel 5: false noLogChanges: ${formatSummaryText([falsehood])}`,
  )
  expect(checkLast({ sentences: last.sentences.filter(({ id }) => id !== 'erased') })).toMatch(
    'omits the removal',
  )
  expect(checkLast({ sentences: last.sentences.toReversed() })).toMatch('out of order')
  expect(checkLast({ newEntries: [] })).toBe('panel 5: wrong newEntries')
  expect(check({ panels: summary.panels.slice(1) })).toMatch('omits the leader S3 in term 1')
  expect(check({ outcome: [] })).toMatch('omits the outcome')
})

test.for(Object.entries(EXAMPLES))('a summary is true and complete when %s', ([, setup]) => {
  expect(listProblems(endRunAt(setup))).toEqual([])
})

test.for(splitByTestSize(BUILT_IN_RUNS, 12))(
  'the summary of %s is true and complete',
  { tags: 'sized' },
  ([, run]) => {
    expect(listProblems(run)).toEqual([])
  },
)

const listSeeds = (count: number): number[] => range(count).map((i) => (FUZZ_SEED - 1) * count + i)

test.for(listSeeds(byTestSize({ quick: 4, full: 120, long: 3000 })))(
  'the summary of random run %i is true and complete',
  { tags: 'sized' },
  async (seed) => {
    expect(listProblems(await createRunToSummarize(seed))).toEqual([])
  },
)

test('the built-in runs and the examples try the oracle of every claim', { tags: 'slow' }, async () => {
  const runs = [
    await loadLinkedRun('figure-8-by-hand'),
    ...BUILT_IN_RUNS.map(([, run]) => run),
    ...Object.values(EXAMPLES).map((setup) => endRunAt(setup)),
  ]
  const seen = new Set<string>(runs.flatMap((run) => listClaims(summarize(run)).map(({ id }) => id)))
  expect(Object.keys(SENTENCES).filter((id) => !seen.has(id))).toEqual([])
})
