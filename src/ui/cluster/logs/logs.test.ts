import { describe, expect, test } from 'vitest'
import { logIndex, serverId } from '#core/base/ids.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { findLogCellForKeyPress, findRenderedLogCellId } from './cell-navigation.ts'
import {
  computeFittedLogMatrixSizes,
  computeLogMatrixSizes,
  countLogColumns,
  countVisibleLogColumns,
} from './sizes.ts'

describe('a compacted log (§7)', () => {
  const s1 = serverId(1)

  test('a snapshot can be the active descendant until it scrolls out of view', () => {
    const servers = [
      { snapshot: { lastCompactedIndex: 9 }, entries: [{ index: 10 }] },
    ] as unknown as ServerViewModel[]
    const idsFrom = (firstShown: number) =>
      [8, 9, 10].map((index) => findRenderedLogCellId(servers, { server: 1, index }, firstShown))
    expect(idsFrom(9)).toEqual([undefined, 'log-1-9', 'log-1-10'])
    expect(idsFrom(10)).toEqual([undefined, undefined, 'log-1-10'])
  })

  test('keyboard navigation stops at the snapshot', () => {
    const servers = [
      { id: s1, lastIndex: logIndex(12), snapshot: { lastCompactedIndex: logIndex(9) } },
      { id: serverId(2), lastIndex: logIndex(12), snapshot: null },
    ] as ServerViewModel[]
    expect(findLogCellForKeyPress('Home', { server: 1, index: 11 }, false, servers)).toEqual({
      server: 1,
      index: 9,
    })
    expect(findLogCellForKeyPress('ArrowUp', { server: 2, index: 3 }, false, servers)).toEqual({
      server: 1,
      index: 9,
    })
    expect(findLogCellForKeyPress('Home', { server: 2, index: 3 }, false, servers)).toEqual({
      server: 2,
      index: 1,
    })
  })
})

describe('sizes', () => {
  test('rows shrink as servers are added', () => {
    expect(computeLogMatrixSizes(528, 5, { large: false }).rowHeight * 5).toBe(195)
    expect(computeLogMatrixSizes(528, 9, { large: false }).rowHeight * 9).toBeLessThanOrEqual(252)
    expect(computeLogMatrixSizes(528, 9, { large: false }).rowHeight).toBeGreaterThanOrEqual(28)
  })

  test('rows shrink on a short screen but remain large enough to tap', () => {
    expect(computeLogMatrixSizes(466, 5, { large: false, isShortWindow: true }).rowHeight).toBeLessThan(
      computeLogMatrixSizes(466, 5, { large: false }).rowHeight,
    )
    expect(
      computeLogMatrixSizes(466, 9, { large: false, isShortWindow: true }).rowHeight,
    ).toBeGreaterThanOrEqual(24)
  })

  test.for([518, 793, 1618])(
    'a presentation %i px wide fits the longest log of Figure 7 plus a free column',
    (width) => {
      const sizes = computeLogMatrixSizes(width, 7, { large: true, terms: true })
      expect(countLogColumns(12, width, sizes)).toBe(13)
      expect(sizes.nameWidth + 13 * sizes.columnWidth).toBeLessThanOrEqual(width)
      expect(sizes.scale).toBeGreaterThanOrEqual(1.5)
    },
  )

  test.for([5, 7, 9])('a presentation fits %i logs within 400 px of height', (servers) => {
    expect(computeLogMatrixSizes(518, servers, { large: true }).rowHeight * servers).toBeLessThan(400)
  })

  test.for([330, 366, 464])('a lesson %i px wide fits Figure 7 by showing only terms', (width) => {
    const sizes = computeFittedLogMatrixSizes(width, 7, 12)
    expect(sizes.termsOnly).toBe(true)
    expect(sizes.nameWidth + countLogColumns(12, width, sizes) * sizes.columnWidth).toBeLessThanOrEqual(width)
    expect(sizes.columnWidth).toBeGreaterThanOrEqual(20)
    expect(sizes.rowHeight).toBeGreaterThanOrEqual(24)
    expect(computeFittedLogMatrixSizes(width, 7, 5).termsOnly).toBe(false)
  })

  test('columns fill the width without overflow and leave one free for nextIndex', () => {
    const sizes = computeLogMatrixSizes(528, 5, { large: false })
    expect(countVisibleLogColumns(528, sizes)).toBe(11)
    expect(countLogColumns(0, 528, sizes)).toBe(10)
    expect(sizes.nameWidth + countLogColumns(0, 528, sizes) * sizes.columnWidth).toBeLessThanOrEqual(528)
    expect(countLogColumns(40, 528, sizes)).toBe(41)
  })
})
