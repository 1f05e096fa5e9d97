import { cleanup, render, screen } from '@testing-library/react'
import { userEvent } from '@testing-library/user-event'
import { afterEach, expect, test, vi } from 'vitest'
import { stubBrowserApis } from '#app/testing/browser-stubs.ts'
import { boxesOverlap } from '../common/geometry.ts'
import { StaticLogs, StaticLogsDrawing } from './StaticLogs.tsx'
import type { StaticEntry } from './static-scene.ts'
import { buildStaticLogsScene, type StaticLog } from './static-scene.ts'

/** Returns the entries with the given terms. They start after `offset`, and are solid up to `commitIndex`. */
const entriesOfTerms = (terms: readonly number[], { offset = 0, commitIndex = 0 } = {}): StaticEntry[] =>
  terms.map((term, i) => {
    const index = offset + i + 1
    return { index, term, look: index <= commitIndex ? 'committed' : 'stored' }
  })

stubBrowserApis()
afterEach(cleanup)

const LOGS: StaticLog[] = [
  {
    name: 'Request',
    entries: [
      { index: 2, term: 1, look: 'probe' },
      { index: 3, term: 12, label: 'x←100' },
    ],
  },
  {
    name: 'S2',
    leaderTerm: 3,
    notes: ['term 3', 'voted for S2'],
    entries: entriesOfTerms([1, 1], { commitIndex: 1 }),
  },
]
const longLogs = (length: number): StaticLog[] => [
  { name: 'S1', entries: entriesOfTerms(Array(length).fill(7)) },
]

test('screen readers get a table of the names and entries', () => {
  render(<StaticLogs logs={LOGS} />)
  const textsOf = (role: string) => screen.getAllByRole(role).map(({ textContent }) => textContent)
  expect(textsOf('rowheader')).toEqual(['Request', 'S2, leader, term 3, voted for S2'])
  expect(textsOf('cell')).toEqual([
    'index 2, term 1, the entry that the request asks about',
    'index 3, term 12, x←100',
    'index 1, term 1, committed',
    'index 2, term 1',
  ])
})

test('only the entries that are given a button can be pressed', async () => {
  const onClick = vi.fn()
  render(
    <StaticLogs
      logs={LOGS}
      getEntryButton={({ index }, row) => (row === 1 ? { onClick: () => onClick(index) } : null)}
    />,
  )
  await userEvent.keyboard('{Tab}{Tab}{Enter}')
  expect(screen.getAllByRole('button')).toHaveLength(2)
  expect(onClick.mock.calls).toEqual([[2]])
})

const SIZES = [
  { width: 320, minFontSize: 12 },
  { width: 600, minFontSize: 20, maxHeight: 100 },
  { width: 1800, minFontSize: 12 },
]

test.for(SIZES)('at $width pixels, every term and command is written out and readable', (options) => {
  const scene = buildStaticLogsScene([...LOGS, ...longLogs(30)], options)
  const texts = [...render(<StaticLogsDrawing scene={scene} />).container.querySelectorAll('text')]
  const inEntries = texts.filter((text) => text.closest('.scene-entry')).map(({ textContent }) => textContent)
  expect(inEntries).toEqual(['1?', '12', 'x←100', '1', '1', ...Array(30).fill('7')])
  const sizes = texts.map((text) => Number(text.getAttribute('font-size')))
  expect(Math.min(...sizes)).toBeGreaterThanOrEqual(options.minFontSize)
  const boxes = scene.rows.flatMap(({ nameBox, cells }) => [nameBox, ...cells.map(({ box }) => box)])
  expect(boxes.filter((a) => boxes.some((b) => a !== b && boxesOverlap(a, b)))).toEqual([])
})

test('logs fit their container, or else its edge cuts through an entry', () => {
  for (let width = 280; width <= 900; width += 31)
    for (let length = 1; length <= 30; length++) {
      const scene = buildStaticLogsScene(longLogs(length), { width })
      const isCut = scene.rows[0]?.cells.some(({ box }) => box.x + 8 < width && box.x + box.width - 8 > width)
      expect(scene.width <= width || isCut, `${length} entries in ${width} pixels`).toBe(true)
    }
})

test('logs that are wanted whole are squeezed to fit a phone, unless they would scroll anyway', () => {
  const options = { width: 390, minCellSize: 38, minFontSize: 14 }
  const build = (length: number) =>
    buildStaticLogsScene(longLogs(length), { ...options, prefersWholeLogs: true })
  expect(build(13).width).toBeLessThanOrEqual(390)
  expect(build(13).rows[0]?.cells[0]?.box.height).toBe(38)
  for (const length of [5, 30]) expect(build(length)).toEqual(buildStaticLogsScene(longLogs(length), options))
})
