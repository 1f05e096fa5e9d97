import { pairs, range } from 'd3-array'
import { expect, test } from 'vitest'
import { logIndex, serverId, term } from '#core/base/ids.ts'
import { ELECT_S1, put, shortRun } from '#core/simulation/testing/short-scripts.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { frameOfRun } from '#engine/worker/testing/examples.ts'
import type { SummaryPanel, SummaryPosition } from '#narrator/summary/summary.ts'
import { estimateTextWidthEm } from '../../components/text-width.ts'
import { rightOf } from '../../pictures/common/geometry.ts'
import { buildPanelScene, describeLegend } from './panel-scene.ts'
import { layOutSheet } from './summary-sheet.ts'

const [S1, S2, S3] = [serverId(1), serverId(2), serverId(3)]

/** S1 leads term 1, and all three servers have `count` committed entries. */
function createPanel(count: number, ...changes: Partial<ServerViewModel>[]): SummaryPanel {
  const writes = range(count).map((i) => [50 + i, put()] as const)
  const { servers } = frameOfRun(shortRun({ servers: 3 }, ELECT_S1, ...writes), 300)
  const position = {} as SummaryPosition
  return {
    from: position,
    to: position,
    heading: { id: 'leads', server: S1, term: term(1) },
    term: term(1),
    sentences: [{ id: 'crash', servers: [S2] }, { id: 'heal' }],
    servers: servers.map((server, i) => ({ ...server, ...changes[i] })),
    columns: { first: 1, last: count },
    sides: [],
    newEntries: [],
    election: null,
    hasViolation: false,
  }
}

const toSummary = (...panels: SummaryPanel[]) => ({ setup: [], panels, outcome: [] })

test('a wall separates the sides, and the leader of the earlier term has a hollow crown', () => {
  const panel = createPanel(1, {}, { role: 'leader', currentTerm: term(2) })
  const { shapes } = buildPanelScene({ ...panel, sides: [[S1, S3], [S2]] }, 14)
  const rows = shapes.flatMap((shape) => {
    if (shape.kind === 'path') return { y: Number(/ ([\d.]+)H/.exec(shape.d)?.[1]), text: shape.style }
    if (shape.kind !== 'name') return []
    return { y: shape.box.y, text: shape.leaderTerm === null ? shape.text : (shape.style ?? 'crown') }
  })
  const texts = rows.toSorted((a, b) => a.y - b.y).flatMap(({ text }) => text || [])
  expect(texts).toEqual(['S1', 'outdated', 'S3', 'wall', 'S2', 'crown'])
})

test('the description says what is committed, and not that a server knows it', () => {
  const [first] = buildPanelScene(createPanel(2), 14).description
  expect(first).toContain('entries 1 to 2, committed up to 2')
})

test('consecutive new entries share an outline, which touches no other entry', () => {
  const newEntries = [1, 2, 4].map((index) => ({ server: S1, index: logIndex(index) }))
  const { shapes } = buildPanelScene({ ...createPanel(4), newEntries }, 14, 150)
  const boxes = (kind: string) =>
    shapes.flatMap((shape) => (shape.kind === kind && 'box' in shape ? shape.box : []))
  const covered = boxes('rect').map((outline) =>
    boxes('entry').flatMap((entry, i) =>
      entry.x < rightOf(outline) && outline.x < rightOf(entry) && entry.y < outline.y + outline.height
        ? i + 1
        : [],
    ),
  )
  expect(covered).toEqual([[1, 2], [4]])
})

test.for([
  { columns: 3, fontSize: 14, maxWidth: 230, label: 'x←1', height: 24 },
  { columns: 3, fontSize: 20, maxWidth: 225, label: 'x←1', height: 46 },
  { columns: 12, fontSize: 14, maxWidth: 330, label: '', height: 24 },
])(
  '$columns columns in $fontSize px text fit $maxWidth px',
  ({ columns, fontSize, maxWidth, label, height }) => {
    const { shapes, width } = buildPanelScene(createPanel(columns), fontSize, maxWidth)
    expect(width).toBeLessThanOrEqual(maxWidth)
    expect(shapes.find(({ kind }) => kind === 'entry')).toMatchObject({ label, box: { height } })
  },
)

test('an election shows each vote, also a second one', () => {
  const votes = [
    { voter: S1, candidate: S1 },
    { voter: S2, candidate: S1 },
    { voter: S2, candidate: S3 },
  ]
  const { shapes } = buildPanelScene({ ...createPanel(0), election: { term: term(1), votes } }, 14)
  const texts = shapes.flatMap((shape) => (shape.kind === 'text' ? shape.text : []))
  expect(texts).toEqual(['votes in term 1', 'voted for S1', 'voted for S1 and S3'])
})

test('a snapshot and the end of a log are shown although they lie before the columns', () => {
  const index = logIndex(2)
  const snapshot = {
    lastIncludedIndex: index,
    lastCompactedIndex: index,
    lastIncludedTerm: term(1),
    bytes: 0,
    store: [],
    sessions: 0,
    voters: [],
  }
  const panel = createPanel(5, { snapshot }, { lastIndex: logIndex(1), entries: [] })
  const { shapes } = buildPanelScene({ ...panel, columns: { first: 3, last: 5 } }, 14)
  expect(shapes).toContainEqual(expect.objectContaining({ kind: 'snapshot', lastIncludedIndex: 2 }))
  expect(shapes).toContainEqual(expect.objectContaining({ text: 'ends at index 1' }))
})

test('the legend names only the marks in use', () => {
  expect(describeLegend(toSummary(createPanel(0)))).toBe('Crown: leader')
  expect(describeLegend(toSummary(createPanel(1, { state: 'down' })))).toBe(
    'Number in an entry: its term · Solid: committed, even if the server does not know · Cross: crashed',
  )
})

test('the picture of five panels has rows of three and two, and keeps an unbroken note inside', () => {
  const panel = createPanel(3)
  const measure = (text: string) => estimateTextWidthEm(text, 0.5)
  const note = 'x'.repeat(300)
  const summary = toSummary(panel, panel, panel, panel, panel)
  const { cards, texts, width } = layOutSheet({ summary, title: 'Title', note }, measure)
  expect(pairs(cards, (a, b) => a.box.y === b.box.y)).toEqual([true, true, false, true])
  expect(texts.filter(({ text, x, fontSize }) => x + fontSize * measure(text) > width)).toEqual([])
  expect(texts.map(({ text }) => text).join('')).toContain(
    `Title${note}1. S1 leads term 1S2 crashes. The network heals. 2.`,
  )
})
