import { expect, test } from 'vitest'
import { measurePageTurn } from './scroll-by-page.ts'

const VIEW = { top: 0, bottom: 100 }
const rows = (...tops: number[]) => tops.map((top) => ({ top, bottom: top + 30 }))

test('a page starts with the first block that was cut off, and the one before ends with the last', () => {
  const blocks = rows(110, -40, -10, 20, 50, 80)
  expect([measurePageTurn(VIEW, blocks, 1), measurePageTurn(VIEW, blocks, -1)]).toEqual([78, -78])
})

test('there is no page beyond blocks that are in view', () => {
  const blocks = rows(-3, 73)
  expect([measurePageTurn(VIEW, blocks, 1), measurePageTurn(VIEW, blocks, -1)]).toEqual([0, 0])
})

test('a block that is taller than the view is shown in overlapping parts', () => {
  const blocks = [{ top: -200, bottom: 300 }]
  expect([measurePageTurn(VIEW, blocks, 1), measurePageTurn(VIEW, blocks, -1)]).toEqual([80, -80])
})
