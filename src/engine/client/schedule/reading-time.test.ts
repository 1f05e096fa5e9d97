import { expect, test } from 'vitest'
import type { Beat, BeatContent } from '#analysis/story/beat.ts'
import { type FactSketch, recordOf } from '../../worker/testing/examples.ts'
import { estimateReadingMs, MAX_READING_MS } from './reading-time.ts'

const ERASURE: FactSketch = { kind: 'EntriesErased' }
const LOSS: FactSketch = { kind: 'CommandLost' }

test.for<[erasure: string, wholeMs: number, stageMs: number, facts: FactSketch[]]>([
  ['by itself', 3600, 4500, [ERASURE]],
  ['of an entry that a majority had', 5400, MAX_READING_MS, [{ ...ERASURE, wasOnMajority: true }]],
  ['in a catch-up', 3600, MAX_READING_MS, [ERASURE, LOSS, { kind: 'EntriesAppended', catchUp: 'complete' }]],
  ['by a deposed leader', 5400, MAX_READING_MS, [{ kind: 'SteppedDown' }, ERASURE, LOSS, LOSS]],
  ['with too much to say', MAX_READING_MS, MAX_READING_MS, [{ ...ERASURE, wasOnMajority: true }, LOSS]],
])('an erasure %s is read in %i ms, or %i ms as a stage', ([, wholeMs, stageMs, facts]) => {
  const content: BeatContent = { topic: 'erasure', kind: 'EntriesErased', facts: facts.map(recordOf) }
  expect(estimateReadingMs(content as Beat, [])).toBe(wholeMs)
  expect(estimateReadingMs({ ...content, stage: 'delete' } as Beat, [])).toBe(stageMs)
})
