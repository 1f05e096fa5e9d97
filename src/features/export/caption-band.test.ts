import { groups } from 'd3-array'
import { expect, test } from 'vitest'
import { STATE_MESSAGES } from '#content/narration/facts/state-claims.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { Run } from '#engine/client/run/run.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { estimateTextWidthEm } from '#ui/components/text-width.ts'
import { getExportCaption, layOutCaption } from './caption-band.ts'

const measure = (text: string) => estimateTextWidthEm(text, 0.5)

test.for([
  ['S1 sends x←1.', 'S2 stores it.', ['S1 sends ', 'x←1. S2 ', 'stores it.']],
  ['它成为领导。', '有心跳（灰点）。', ['它成为领', '导。有心跳', '（灰点）。']],
  ['投票的是 S1、S2。', '', ['投票的是 ', 'S1、S2。']],
] as const)('“%s” wraps between words, and punctuation stays with its word', ([headline, detail, lines]) => {
  const { pieces } = layOutCaption({ headline, detail }, { width: 120, height: 200 }, measure)
  const join = (some: typeof pieces) => some.map(({ text }) => text).join('')
  expect(groups(pieces, ({ y }) => y).map(([, line]) => join(line))).toEqual(lines)
  expect(join(pieces.filter(({ isBold }) => isBold)).trim()).toBe(headline)
})

test.for(['word ', '字', 'x'])('a caption of 200 times “%s” shrinks until all of it fits', (part) => {
  const headline = part.repeat(200)
  const { pieces, fontSize } = layOutCaption({ headline, detail: '' }, { width: 880, height: 72 }, measure)
  expect(pieces.map(({ text }) => text).join('')).toBe(headline)
  const clipped = pieces.filter(
    ({ text, x, y }) => x + fontSize * measure(text.trim()) > 880 || y < fontSize || y > 72,
  )
  expect(clipped).toEqual([])
})

test('a video has the opening and the status, but no invitation', () => {
  const playback = new HeadlessPlayback(FRESH_SCENARIO)
  const captionAt = (ms: number) => getExportCaption(new Run(FRESH_SCENARIO), playback.momentAt(ms))
  expect(captionAt(0).headline).not.toBe('')
  expect(captionAt(25_000).detail).toBe(STATE_MESSAGES.heartbeatsResetTimers)
})
