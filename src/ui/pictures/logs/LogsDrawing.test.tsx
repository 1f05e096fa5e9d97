import { cleanup, render, screen, within } from '@testing-library/react'
import { range } from 'd3-array'
import { afterEach, expect, test } from 'vitest'
import type { OmittableDetail } from '#content/lessons/lesson.ts'
import { millis } from '#core/base/ids.ts'
import { highlightEntry } from '#core/scenario/step.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { playMoments } from '#engine/client/schedule/testing/play-moments.ts'
import { estimateLabelWidth, rightOf } from '../common/geometry.ts'
import { toSubject } from '../common/subject.ts'
import { LogsDrawing } from './LogsDrawing.tsx'
import type { LogsSceneOptions } from './scene/options.ts'
import { buildRunScene, libraryRun } from './testing/logs-runs.ts'

const run = libraryRun('minority-leader')
/** The first moment at which S1 has applied a write and holds one more that is not committed. */
const moment = findMoment()

function findMoment(): PlaybackMoment {
  for (const found of playMoments(run.scenario, { stepMs: 500, until: millis(2000) }))
    if (found.frame.servers[0]?.lastIndex === 2) return found
  throw new Error('S1 never has two entries')
}

const draw = (options: Partial<LogsSceneOptions> = {}, shown = moment) =>
  render(<LogsDrawing scene={buildRunScene(run, shown, options)} />).container
const cellsOf = (name: string) => within(screen.getByRole('row', { name })).queryAllByRole('gridcell')
const namesOf = (elements: readonly Element[]) =>
  elements.map((element) => element.getAttribute('aria-label'))

const SLIDE = { width: 1216, height: 490, minFontSize: 20, plannedLength: 2 }

afterEach(cleanup)

test('a row names its server, its entries and its state machine', () => {
  draw()
  expect(screen.getByRole('button', { name: /^S1, leader/ })).toBeDefined()
  expect(namesOf(cellsOf('S1'))).toEqual([
    expect.stringMatching(/^S1, entry 1: x←1, term 1, committed$/),
    expect.stringMatching(/^S1, entry 2: x←2, term 1, not /),
    expect.stringMatching(/S1: x = 1$/),
  ])
})

test('only the entries that differ from the other run are marked', () => {
  const container = draw({ comparison: { differences: [{ server: 1, index: 2 }], longest: 2 } })
  expect([...container.querySelectorAll('.different')]).toEqual([cellsOf('S1')[1]])
})

test('highlighted neighbors share one outline', () => {
  const subject = toSubject([...highlightEntry(1, 1), ...highlightEntry(2, 1)])
  const outlines = draw({ subject }).querySelectorAll('.logs-outline')
  const { pitch, cellWidth } = buildRunScene(run, moment).columns
  expect(outlines).toHaveLength(1)
  expect(Number(outlines[0]?.getAttribute('width'))).toBeGreaterThan(pitch + cellWidth)
})

test('selecting the leader marks its nextIndex and matchIndex for each follower', () => {
  expect(draw({ selected: 2 }).querySelector('.logs-path.next')).toBeNull()
  cleanup()
  // One of them is in the key.
  expect(draw({ selected: 1 }).querySelectorAll('.logs-path.next')).toHaveLength(5)
  expect(screen.getByRole('button', { name: /^S3:.*nextIndex 2, matchIndex 1$/ })).toBeDefined()
})

test('what a trace does not record is not drawn', () => {
  const servers = moment.frame.servers.map((server) => ({
    ...server,
    peers: [],
    leaderState: null,
    unrecorded: ['commit' as const],
  }))
  const container = draw({ hasStateMachines: false }, { ...moment, frame: { ...moment.frame, servers } })
  expect(container.querySelector('.tally, .logs-machine')).toBeNull()
  expect(namesOf(cellsOf('S1'))[1]).toMatch(/commitIndex unknown$/)
})

test('without the ring, a row tells its server’s role and term, as far as they are not omitted', () => {
  const [leader, second, third, ...others] = moment.frame.servers
  if (!leader || !second || !third) expect.unreachable()
  const servers = [
    leader,
    { ...second, role: 'candidate' } as const,
    { ...third, state: 'down' } as const,
    ...others,
  ]
  const readNames = (...omitted: OmittableDetail[]) =>
    [
      ...draw({ ...SLIDE, omitted }, { ...moment, frame: { ...moment.frame, servers } }).querySelectorAll(
        '.logs-name',
      ),
    ]
      .slice(0, 4)
      .map((name) => [...name.querySelectorAll('text')].map(({ textContent }) => textContent).join(', '))
  expect(readNames('ring')).toEqual([
    'S1, leader, term 1',
    'S2, candidate, term 1',
    'S3, crashed, term 1',
    'S4, term 1',
  ])
  expect(readNames('ring', 'terms', 'crown')).toEqual(['S1', 'S2', 'S3, crashed', 'S4'])
})

test('“crashed” stands under a name only where it stays out of the cells', () => {
  const servers = moment.frame.servers.map((server) => ({ ...server, state: 'down' }) as const)
  const crashed = { ...moment, frame: { ...moment.frame, servers } }
  const shown = range(340, 1300, 40).filter((width) => {
    cleanup()
    const options = { ...SLIDE, width, minFontSize: 14 }
    const isShown = within(draw(options, crashed)).queryAllByText('crashed').length > 0
    const [row = expect.unreachable()] = buildRunScene(run, crashed, options).rows
    const end = row.nameBox.x + estimateLabelWidth('crashed', options.minFontSize)
    if (isShown) expect(end, `${width} px`).toBeLessThanOrEqual(rightOf(row.nameBox))
    return isShown
  })
  expect(shown).toContain(1260)
})

test('on a slide, the rows get the room of the title and the legend', () => {
  const omitted = ['ring', 'stateMachines'] as const
  const container = draw({ ...SLIDE, omitted })
  expect(container.querySelector('.logs-machine, .logs-text.title')).toBeNull()
  const heights = buildRunScene(run, moment, { ...SLIDE, omitted }).rows.map(({ nameBox }) => nameBox.height)
  expect(Math.min(...heights)).toBeGreaterThan(60)
})

test('it uses only the elements that an export can copy', () => {
  const used = new Set([...draw().querySelectorAll('svg *')].map(({ localName }) => localName))
  expect(
    [...used].filter((name) => !['g', 'rect', 'circle', 'path', 'text', 'title'].includes(name)),
  ).toEqual([])
})

test.for([0, 40, 58, 90])('a pane that is only %i pixels wide still gives valid SVG', (width) => {
  const rects = [...draw({ width, height: width }).querySelectorAll('rect')]
  const sizes = rects.flatMap((rect) => [rect.getAttribute('width'), rect.getAttribute('height')])
  expect(sizes.length).toBeGreaterThan(0)
  expect(sizes.filter((size) => Number(size) < 0)).toEqual([])
})

test.for([0, 3.4, 1000.2])(
  'logs that have scrolled by %f columns draw each entry at its box',
  (scrollOffset) => {
    const scene = buildRunScene(run, moment)
    render(<LogsDrawing scene={{ ...scene, columns: { ...scene.columns, scrollOffset } }} />)
    const readX = (element?: Element | null) =>
      Number(element?.getAttribute('transform')?.match(/-?[\d.]+/) ?? 0)
    const [cell] = cellsOf('S1')
    expect(readX(cell) + readX(cell?.parentElement)).toBeCloseTo(
      scene.rows[0]?.cells[0]?.box.x ?? Number.NaN,
      1,
    )
  },
)
