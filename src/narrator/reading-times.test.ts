// If a caption lacks time, shorten it. Failing that, raise its topic's `READING_MS` in `reading-time.ts`.

import { range } from 'd3-array'
import { describe, expect, test } from 'vitest'
import { type Claim, claim, formatClaim, remark } from '#content/narration/facts/claim.ts'
import { serverId } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { chooseOpening } from './opening.ts'
import { SCRIPTED_RUNS } from './testing/fault-runs.ts'
import { listHurriedCaptions, listReadings } from './testing/story/reading-times.ts'
import { watchSequence } from './testing/story/sequences.ts'
import { watchRun } from './testing/watch-run.ts'

const [s1, s2, s3] = [serverId(1), serverId(2), serverId(3)]

test('the opening and the first election can be read, with a candidate within three seconds', () => {
  const samples = watchRun(FRESH_SCENARIO, { viewingMs: 10_000, stepMs: 50 })
  const opening = [chooseOpening(FRESH_SCENARIO.servers)]
  const shown = samples.map((sample) => (sample.claims.length > 0 ? sample : { ...sample, claims: opening }))
  expect(listHurriedCaptions(shown)).toEqual([])
  expect(samples.find(({ claims }) => claims[0]?.id === 'startsElection')?.atMs).toBeLessThan(3000)
})

test.for(range(1, 10))('with %i servers, the first captions name Raft and the timer in time', (servers) => {
  const samples = watchRun({ ...FRESH_SCENARIO, servers }, { viewingMs: 10_000 })
  const opening = chooseOpening(servers)
  const shown = samples.map((sample) =>
    sample.claims.length > 0 ? sample : { ...sample, claims: [opening] },
  )
  expect(listHurriedCaptions(shown)).toEqual([])
  const text = listReadings(shown).flatMap(({ claims }) => claims.map(formatClaim))
  expect(text[0]).toContain('Raft')
  // A lone server has no race to win.
  expect(text.filter((sentence) => /\bring.* timer/.test(sentence))).toHaveLength(servers === 1 ? 0 : 1)
})

test.each([
  ['a crash and a restart', [{ kind: 'crashLeader' }, { kind: 'send' }, { kind: 'restart', server: s3 }]],
  ['a repair', [{ kind: 'split' }, { kind: 'sendTo', server: s3 }, { kind: 'send' }, { kind: 'heal' }]],
] as const)('every caption of %s can be read', async (_, buttons) => {
  const presses = buttons.map((button) => ({ afterMs: 20_000, button }))
  expect(listHurriedCaptions((await watchSequence({ servers: 5, presses })).samples)).toEqual([])
})

test.each(['a lost command', 'a commit without a reply', 'a fast clock', 'an isolated leader'] as const)(
  'every caption of a run with %s can be read',
  (name) => {
    expect(listHurriedCaptions(watchRun(SCRIPTED_RUNS[name], { viewingMs: 40_000 }))).toEqual([])
  },
)

describe('the reader', () => {
  const STEP_MS = 100
  const [long, other, short] = [remark('a'.repeat(40)), remark('b'.repeat(40)), remark('c')]

  /** Shows each caption for its time, and then none. */
  function listMissingMs(...captions: [ms: number, ...claims: Claim[]][]): number[] {
    const shown = captions.flatMap(([ms, ...claims]) => Array<Claim[]>(ms / STEP_MS).fill(claims))
    const sample = { durationMs: STEP_MS, eventCount: 0, isInterrupted: false }
    const samples = [...shown, []].map((claims, i) => ({ ...sample, atMs: i * STEP_MS, claims }))
    return listReadings(samples).map(({ missingMs }) => missingMs)
  }

  test('reads 20 characters a second, one sentence after another, and takes at least a second', () => {
    expect(listMissingMs([2000, long], [1500, other], [400, short])).toEqual([0, 500, 600])
    expect(listMissingMs([1000, long], [2000, long, other])).toEqual([0, 1000])
  })

  test('skips a sentence only if there was time to read it before', () => {
    expect(listMissingMs([500, long], [2000, other], [500, long], [500, other])).toEqual([1500, 0, 1500])
  })

  test('reads on when a sentence gains a name, but starts again when it changes one', () => {
    const vote = claim('voted', '{server} votes.', { server: s1 })
    const withS2 = claim('groupVoted', '{servers} vote.', { servers: [s1, s2] })
    expect(listMissingMs([500, vote], [500, withS2])).toEqual([0])
    expect(listMissingMs([500, vote], [500, { ...vote, values: { server: s2 } }])).toEqual([500, 500])
  })
})
