import { expect, test } from 'vitest'

import { buildRunScene, libraryRun, listStageNotes, playRun, watchScenes } from '../testing/logs-runs.ts'
import type { LogsScene } from './logs-scene.ts'

/** Reads the note of the follower that is followed, once no other is in view. */
function readNote(scene: LogsScene): string | null {
  const [note, ...others] = listStageNotes(scene)
  return note === undefined || others.length > 0 ? null : `S${scene.followed}: ${note.replace(/^S\d: /, '')}`
}

test('Figure 7 follows the follower with the most to repair back to the last shared entry (§5.3)', () => {
  expect(watchScenes(libraryRun('figure-7'), readNote).slice(0, 5)).toEqual([
    'S7: S1 has term 6 at index 10, not 3',
    'S7: nextIndex back from 11 to 7',
    'S7: S1 has term 5 at index 6, not 2',
    'S7: nextIndex back from 7 to 4',
    expect.stringMatching(/^S7: .*replaced by S1’s$/),
  ])
})

test('the selected server is followed instead, here one whose log is merely short', () => {
  expect(watchScenes(libraryRun('figure-7'), readNote, { selected: 3 }).slice(0, 3)).toEqual([
    'S3: no entry 10',
    'S3: nextIndex back from 11 to 5',
    'S3: copied from S1',
  ])
})

test.for([
  { width: 390, height: 230 },
  { width: 480, height: 260 },
  { width: 590, height: 520, minFontSize: 20 },
])('all of Figure 7 fits into $width × $height', { tags: 'slow' }, (size) => {
  expect(
    watchScenes(
      libraryRun('figure-7'),
      ({ columns }) => columns.firstVisibleIndex === 1 && columns.lastVisibleIndex >= 12,
      size,
    ),
  ).toEqual([true])
})

test('Figure 8 shows an entry from an earlier term past the majority line, but not committed (§5.4.2)', {
  tags: 'slow',
}, () => {
  const held = watchScenes(libraryRun('figure-8-overwritten'), ({ tallies, rows }) => {
    const count = tallies.find(({ status }) => status === 'held')
    return count
      ? [count.index, count.tallies[0]?.granted, rows[count.leader - 1]?.cells[count.index - 1]?.look]
      : null
  })
  expect(held).toContainEqual([2, 3, 'stored'])
})

test('Figure 8 says when a commit takes an earlier entry with it', { tags: 'slow' }, () => {
  const commits = watchScenes(
    libraryRun('figure-8'),
    ({ tallies }) => tallies.find(({ commitsEarlier }) => commitsEarlier)?.index ?? null,
  )
  expect(commits).toEqual([3])
})

test('a commit that only the crashed leader knew of is explained, unless a trace lacks the commitIndex', () => {
  const run = libraryRun('old-tail')
  const indexes = new Set<number>()
  for (const moment of playRun(run, 1000)) {
    const { forgottenCommit } = buildRunScene(run, moment)
    if (forgottenCommit === null) continue
    indexes.add(forgottenCommit.index)
    expect(buildRunScene(run, moment, { hasOpenQuestion: true }).forgottenCommit).toBeNull()
    const servers = moment.frame.servers.map((server) => ({ ...server, unrecorded: ['commit' as const] }))
    expect(buildRunScene(run, { ...moment, frame: { ...moment.frame, servers } }).forgottenCommit).toBeNull()
  }
  expect([...indexes]).toEqual([1])
})

test('the key explains an entry that is not on disk only while there is one', { tags: 'slow' }, () => {
  const states = watchScenes(libraryRun('unwritten'), ({ rows, titles }) => [
    rows.some(({ cells }) => cells.some(({ look }) => look === 'unwritten')),
    titles.some((shape) => shape.kind === 'rect' && shape.style === 'unwritten'),
  ])
  expect(states).toContainEqual([true, true])
  expect(states.filter(([isDrawn, isExplained]) => isDrawn !== isExplained)).toEqual([])
})

test('a write to the minority never crosses the line, and is named at both logs that lose it', () => {
  const run = libraryRun('minority-leader')
  const counts = watchScenes(
    run,
    ({ tallies }) =>
      tallies.find(({ leader, index }) => leader === 1 && index > 1)?.tallies[0]?.granted ?? null,
  )
  expect(counts).toEqual([1, 2])
  const notes = watchScenes(run, listStageNotes, { width: 1400 })
  expect(notes).toContainEqual([
    expect.stringMatching(/^x←2 .*replaced/),
    expect.stringMatching(/^x←2 .*replaced/),
  ])
})

test('with reduced motion, the picture changes only at events and when marks expire', {
  tags: 'slow',
}, () => {
  const run = libraryRun('figure-7')
  const read = ({ rows, stageMarks }: LogsScene) => [rows.map(({ nameBox }) => nameBox), stageMarks]
  const countChangesBetweenEvents = (reducedMotion: boolean) => {
    const pictures = new Map<number, Set<string>>()
    for (const moment of playRun(run, 50)) {
      const seen = pictures.get(moment.frame.eventCount) ?? new Set()
      pictures.set(
        moment.frame.eventCount,
        seen.add(JSON.stringify(read(buildRunScene(run, moment, { reducedMotion })))),
      )
    }
    return Math.max(...[...pictures.values()].map(({ size }) => size - 1))
  }
  expect(countChangesBetweenEvents(true)).toBeLessThanOrEqual(1)
  expect(countChangesBetweenEvents(false)).toBeGreaterThan(5)
})

test('a repair keeps every row at its height, with its commands', () => {
  const rows = watchScenes(libraryRun('minority-leader'), (scene) =>
    scene.rows.map(({ nameBox, opacity, cells }) => ({
      height: nameBox.height,
      isPlain: opacity === 1 && cells.every(({ hasLabel }) => hasLabel),
    })),
  ).flat()
  const heights = rows.map(({ height }) => height)
  expect(Math.min(...heights)).toBeCloseTo(Math.max(...heights))
  expect(rows.filter(({ isPlain }) => !isPlain)).toEqual([])
})

test('the rejections of the followers that are not followed are never shown', () => {
  const read = (scene: LogsScene) => readNote(scene)?.match(/^(S\d): .*(has term|no entry)/)?.[1] ?? null
  expect(watchScenes(libraryRun('figure-7'), read)).toEqual(['S7'])
})
