import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import type { Episode } from '#analysis/episodes/episode.ts'
import { micros, serverId } from '#core/base/ids.ts'
import {
  fitSeekBarSpan,
  layOutEpisodeMarks,
  layOutScriptMarks,
  type PlacedEpisode,
} from './seek-bar-layout.ts'

/** Creates an episode whose event indexes are its pixel positions. */
function place(kind: 'command' | 'repair', left: number, length: number): PlacedEpisode {
  const boundary = (event: number) => ({ event, at: micros(event) })
  const range = { start: boundary(left), end: boundary(left + length), isComplete: true }
  const episode: Episode =
    kind === 'command'
      ? { ...range, kind, command: '' }
      : { ...range, kind, leader: serverId(1), followers: [] }
  return { episode, left, right: left + length }
}

test('every episode is in a mark near it, and marks are wide enough to click and never overlap', async () => {
  const [width, minWidth] = [400, 24]
  const episodes = fc.array(fc.tuple(fc.constantFrom('command', 'repair'), fc.nat(width), fc.nat(90)), {
    maxLength: 40,
    size: 'max',
  })
  const property = fc.property(episodes, (drawn) => {
    const placed = drawn.map((values) => place(...values)).sort((a, b) => a.left - b.left)
    const marks = layOutEpisodeMarks(placed, { width, minWidth })
    expect(marks.reduce((sum, { count }) => sum + count, 0)).toBe(placed.length)
    for (const [i, { left, right, start }] of marks.entries()) {
      expect(right - left).toBeGreaterThanOrEqual(minWidth)
      expect(right).toBeLessThanOrEqual(marks[i + 1]?.left ?? width)
      expect(Math.abs(left - start.event)).toBeLessThanOrEqual(minWidth)
    }
  })
  await fc.assert(property, { seed: 1 })
})

test('a steady load is one mark, and does not hide a repair', () => {
  const load = Array.from({ length: 60 }, (_, i) => place('command', 5 * i, 12))
  const placed = [...load, place('repair', 151, 3)].sort((a, b) => a.left - b.left)
  const marks = layOutEpisodeMarks(placed, { width: 400, minWidth: 24 })
  expect(marks.map(({ episode }) => episode.kind)).toEqual(['command', 'repair', 'command'])
})

test('during ten minutes of playback, the run always fits and no position moves by more than 0.5% at once', () => {
  let spanMs = fitSeekBarSpan(0, { knownMs: 0, isEased: false })
  for (let knownMs = 0; knownMs < 600_000; knownMs += 100) {
    const next = fitSeekBarSpan(spanMs, { knownMs, isEased: true })
    expect(next >= knownMs && next >= spanMs && next / spanMs < 1.005).toBe(true)
    spanMs = next
  }
})

test('interventions share a mark if they are crowded or beyond the bar', () => {
  expect(layOutScriptMarks([10, 15, 40, 300, 900], 100)).toEqual([
    { index: 0, count: 2, left: 10 },
    { index: 2, count: 1, left: 40 },
    { index: 3, count: 2, left: 100 },
  ])
})
