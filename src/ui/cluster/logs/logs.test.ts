import { describe, expect, test } from 'vitest'
import { logIndex, serverId } from '../../../core/base/ids.ts'
import type { ServerFrame } from '../../../engine/protocol/protocol.ts'
import { findLogCellAfterKey } from './places.ts'
import { computeFittedLogSizes, computeLogSizes, countLogColumns, countVisibleLogColumns } from './sizes.ts'

describe('a log that stands on a snapshot (§7)', () => {
  const s1 = serverId(1)

  test('the keyboard goes no further back than the block', () => {
    const servers = [
      { id: s1, lastIndex: logIndex(12), snapshot: { lastIncludedIndex: logIndex(9) } },
      { id: serverId(2), lastIndex: logIndex(12), snapshot: null },
    ] as ServerFrame[]
    expect(findLogCellAfterKey('Home', { server: 1, index: 11 }, false, servers)).toEqual({
      server: 1,
      index: 9,
    })
    expect(findLogCellAfterKey('ArrowUp', { server: 2, index: 3 }, false, servers)).toEqual({
      server: 1,
      index: 9,
    })
    expect(findLogCellAfterKey('Home', { server: 2, index: 3 }, false, servers)).toEqual({
      server: 2,
      index: 1,
    })
  })
})

describe('sizes', () => {
  test('more servers share about the same height', () => {
    expect(computeLogSizes(528, 5, { large: false }).pitch * 5).toBe(195)
    expect(computeLogSizes(528, 9, { large: false }).pitch * 9).toBeLessThanOrEqual(252)
    expect(computeLogSizes(528, 9, { large: false }).pitch).toBeGreaterThanOrEqual(28)
  })

  test('on a low screen the rows are lower, but no name is too small to press', () => {
    expect(computeLogSizes(466, 5, { large: false, low: true }).pitch).toBeLessThan(
      computeLogSizes(466, 5, { large: false }).pitch,
    )
    expect(computeLogSizes(466, 9, { large: false, low: true }).pitch).toBeGreaterThanOrEqual(24)
  })

  test.for([518, 793, 1618])(
    'on a projector of %i pixels the longest log of Figure 7 is in view, with a free column',
    (width) => {
      const sizes = computeLogSizes(width, 7, { large: true, terms: true })
      expect(countLogColumns(12, width, sizes)).toBe(13)
      expect(sizes.names + 13 * sizes.column).toBeLessThanOrEqual(width)
      expect(sizes.scale).toBeGreaterThanOrEqual(1.5)
    },
  )

  test.for([5, 7, 9])('on a projector %i logs leave room for what stands above and below them', (servers) => {
    expect(computeLogSizes(518, servers, { large: true }).pitch * servers).toBeLessThan(400)
  })

  test.for([330, 366, 464])('in a lesson of %i pixels all of Figure 7 is in view, by its terms', (width) => {
    const sizes = computeFittedLogSizes(width, 7, 12)
    expect(sizes.termsOnly).toBe(true)
    expect(sizes.names + countLogColumns(12, width, sizes) * sizes.column).toBeLessThanOrEqual(width)
    expect(sizes.column).toBeGreaterThanOrEqual(20)
    expect(sizes.pitch).toBeGreaterThanOrEqual(24)
    expect(computeFittedLogSizes(width, 7, 5).termsOnly).toBe(false)
  })

  test('the columns fill the width without making it scroll, and leave one free for nextIndex', () => {
    const sizes = computeLogSizes(528, 5, { large: false })
    expect(countVisibleLogColumns(528, sizes)).toBe(11)
    expect(countLogColumns(0, 528, sizes)).toBe(10)
    expect(sizes.names + countLogColumns(0, 528, sizes) * sizes.column).toBeLessThanOrEqual(528)
    expect(countLogColumns(40, 528, sizes)).toBe(41)
  })
})
