// How long the user waits at Auto speed. Viewing time is deterministic, so no clock is involved.

import { expect, test } from 'vitest'
import { formatClaim } from '#content/narration/facts/claim.ts'
import { serverId } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { loadReportedRun } from './testing/reported-runs.ts'
import { listClusterStates } from './testing/story/cluster-state.ts'
import { watchSequence } from './testing/story/sequences.ts'
import { type CaptionSample, Viewer } from './testing/story/viewer.ts'
import { watchRun } from './testing/watch-run.ts'

const FIRST_CLICK_MS = 14_000

/** Returns the milliseconds from the last of some clicks until the picture shows all the commands committed. */
async function measureWait(servers: number, clicks: number, gapMs = 0): Promise<number> {
  const viewer = await Viewer.open(servers)
  for (let i = 0; i < clicks; i++) {
    await viewer.watch(i === 0 ? FIRST_CLICK_MS : gapMs)
    await viewer.press({ kind: 'send' })
  }
  await viewer.watch(20_000)
  const { scenario, samples } = viewer.viewing
  const states = listClusterStates(scenario, samples.at(-1)?.eventCount ?? 0)
  const commit = samples.find(({ eventCount }) => states[eventCount]?.committed.length === clicks)
  return (commit?.atMs ?? Infinity) - FIRST_CLICK_MS - gapMs * (clicks - 1)
}

const findMs = (samples: readonly CaptionSample[], id: string) =>
  samples.find(({ claims }) => claims.some((claim) => claim.id === id))?.atMs ?? Infinity

test.for([3, 5, 9])(
  'with %i servers, a leader takes 10 s, a first command 13 s and the next 6 s',
  async (servers) => {
    expect(
      findMs(watchRun({ ...FRESH_SCENARIO, servers }, { viewingMs: 11_000 }), 'isLeader'),
    ).toBeLessThanOrEqual(10_000)
    expect(await measureWait(servers, 1)).toBeLessThanOrEqual(13_000)
    expect(await measureWait(servers, 2, 30_000)).toBeLessThanOrEqual(6000)
  },
)

test.for([3, 5, 9])(
  'with %i servers, quick commands wait at most a quarter longer than one',
  { tags: 'slow' },
  async (servers) => {
    const budgetMs = 1.25 * (await measureWait(servers, 1))
    for (const gapMs of [300, 1000, 2000, 3000])
      for (const clicks of [2, 5, 10])
        expect
          .soft(await measureWait(servers, clicks, gapMs), `${clicks} clicks, ${gapMs} ms apart`)
          .toBeLessThanOrEqual(budgetMs)
  },
)

test('a split, two writes and a heal, clicked straight through, reach the lost write in 42 s', async () => {
  const buttons = [
    { kind: 'split' },
    { kind: 'sendTo', server: serverId(3) },
    { kind: 'sendToMajority' },
    { kind: 'heal' },
  ] as const
  const presses = buttons.map((button, i) => ({ afterMs: i === 0 ? FIRST_CLICK_MS : 1000, button }))
  const { samples } = await watchSequence({ servers: 5, presses })
  expect(findMs(samples, 'commandWasLost') - FIRST_CLICK_MS).toBeLessThanOrEqual(42_000)
})

test('five writes and a snapshot’s installation play in a minute', async () => {
  expect(findMs(watchRun(await loadReportedRun('snapshots')), 'catchesUp')).toBeLessThan(60_000)
})

test('a round of votes has one headline', () => {
  const headlines = watchRun(FRESH_SCENARIO, { viewingMs: 10_000, stepMs: 50 }).flatMap(
    ({ claims }) => claims[0] ?? [],
  )
  expect(new Set(headlines.map(formatClaim)).size).toBe(3)
})

test('a crashed leader’s request was on its way, and the loss of the user’s request is told', async () => {
  const samples = watchRun(await loadReportedRun('lossy-crash'))
  expect(findMs(samples, 'requestWasInFlight')).toBeLessThan(findMs(samples, 'leaderSendsEntries'))
  expect(samples.flatMap(({ claims }) => claims.map(formatClaim)).join('\n')).toMatch(/x←3 does not reach S2/)
})

test('two servers are not said to depose each other once one has fallen behind', async () => {
  const samples = watchRun(await loadReportedRun('one-cut-link'))
  expect(findMs(samples, 'electionsRepeat')).toBeLessThan(findMs(samples, 'deposeEachOther'))
})

test.for([
  ['late-heartbeat', 'commitIndexWasKept'],
  ['tied-timers', 'timerWasReset'],
  ['new-server-down', 'awaitsNewServers'],
  ['snapshots', 'sentSnapshot'],
  ['one-cut-link', 'thirdServerWillWin'],
] as const)('the reported run %s says %s', async ([name, id]) => {
  expect(
    findMs(watchRun(await loadReportedRun(name), { viewingMs: 110_000, stepMs: 1000 }), id),
  ).toBeLessThan(Infinity)
})

test('a client is not said to give up on a command whose retry has succeeded', async () => {
  const samples = watchRun(await loadReportedRun('retry-succeeds'), { viewingMs: 125_000, stepMs: 1000 })
  expect(findMs(samples, 'commandSucceeded')).toBeLessThan(Infinity)
  expect(findMs(samples, 'clientGaveUp')).toBe(Infinity)
})
