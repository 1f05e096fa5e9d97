import { expect, test } from 'vitest'
import { findHighlightTargetsForFact } from '#content/narration/fact-highlights.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import { HeadlessPlayback } from '#engine/client/schedule/testing/play-moments.ts'
import { toSubject } from '../../common/subject.ts'
import { buildRunScene, growingRun, playRun, playToEnd } from '../testing/logs-runs.ts'
import type { LogsSceneOptions } from './options.ts'

function buildLastScene(length: number, options: Partial<LogsSceneOptions>, servers?: number) {
  const run = growingRun(length, servers)
  return buildRunScene(run, playToEnd(run), options)
}

test.for([
  { screen: '1280 × 720', servers: 3, width: 704, height: 507 },
  { screen: '1366 × 650', servers: 9, width: 751, height: 437 },
  { screen: '1920 × 1080', servers: 5, width: 1056, height: 855 },
])('a dozen commands of $servers servers fit at $screen', ({ servers, width, height }) => {
  const { columns } = buildLastScene(12, { width, height }, servers)
  expect(columns).toMatchObject({
    firstVisibleIndex: 1,
    lastVisibleIndex: 12,
    maxScrollOffset: 0,
    hasLabels: true,
  })
})

test.for([
  { scrollOffset: null, counts: ['« 8 more'] },
  { scrollOffset: 3, counts: ['« 3 more', '+5 »'] },
  { scrollOffset: 0, counts: ['+8 »'] },
])('20 entries that are scrolled to $scrollOffset say $counts', ({ scrollOffset, counts }) => {
  const { titles } = buildLastScene(20, { scrollOffset })
  const texts = titles.flatMap((shape) => (shape.kind === 'text' ? shape.text : []))
  expect(texts.filter((text) => /\d/.test(text))).toEqual(counts)
})

test('logs that show only their terms narrow further before they scroll', () => {
  const { columns } = buildLastScene(15, { initialLength: 12 })
  expect(columns).toMatchObject({ firstVisibleIndex: 1, maxScrollOffset: 0, hasLabels: false })
})

test('logs that are wanted whole give up their commands instead of scrolling', () => {
  const pane = { width: 520, height: 640, plannedLength: 23 }
  expect(buildLastScene(12, pane).columns.firstVisibleIndex).toBeGreaterThan(1)
  expect(buildLastScene(12, { ...pane, prefersWholeLogs: true }).columns).toMatchObject({
    firstVisibleIndex: 1,
    lastVisibleIndex: 12,
  })
})

test('a slide with eight entries keeps their commands on a phone', () => {
  const options = { width: 390, height: 340, initialLength: 8, plannedLength: 8, omitted: ['ring'] } as const
  expect(buildLastScene(8, options).columns).toMatchObject({
    firstVisibleIndex: 1,
    lastVisibleIndex: 8,
    hasLabels: true,
  })
})

test.for([
  { width: 390, omitted: ['ring'], plannedLength: 12 },
  { width: 360, omitted: ['ring'], plannedLength: 13 },
  { width: 390, omitted: [], plannedLength: 12, prefersWholeLogs: true },
  { width: 360, omitted: [] },
] as const)('a phone presents all twelve initial entries with %j', (options) => {
  const { columns } = buildLastScene(12, { ...options, height: 340, minFontSize: 14, initialLength: 12 })
  expect(columns).toMatchObject({ firstVisibleIndex: 1, maxScrollOffset: 0 })
})

test('growing logs move smoothly, and hide no entry beside an empty column', { tags: 'slow' }, () => {
  const run = growingRun(20, 3)
  let before: { scrollOffset: number; visibleCount: number } | undefined
  for (const moment of playRun(run, 25)) {
    const { columns } = buildRunScene(run, moment)
    const { scrollOffset, visibleCount } = before ?? columns
    expect(
      Math.abs(columns.scrollOffset - scrollOffset) + Math.abs(columns.visibleCount - visibleCount),
    ).toBeLessThan(0.2)
    if (columns.firstVisibleIndex > 1)
      expect(columns.lastVisibleIndex).toBeLessThanOrEqual(moment.frame.servers[0]?.lastIndex ?? 0)
    before = columns
  }
})

test('a pause at an append shows the entry, even if no viewing time has passed', () => {
  const run = growingRun(13)
  const playback = new HeadlessPlayback(run.scenario)
  const { facts } = playToEnd(run)
  const append = facts.findLast(({ fact }) => fact.kind === 'CommandAppended') as FactRecord
  playback.frameAt({ kind: 'events', eventCount: append.event + 1 })
  const moment = { ...playback.momentAt(playback.schedule.viewingTimeOfEvent(append) + 1), transition: 1 }
  const subject = toSubject(findHighlightTargetsForFact(append.fact))
  expect(buildRunScene(run, moment, { subject }).columns.lastVisibleIndex).toBe(13)
})

test('nextIndex stays marked when the logs fill every column', () => {
  const { marks } = buildLastScene(12, { selected: 1 })
  const markers = marks.filter((shape) => shape.kind === 'path' && shape.style === 'next')
  expect(markers.map(({ opacity }) => opacity)).toEqual([1, 1, 1, 1])
})
