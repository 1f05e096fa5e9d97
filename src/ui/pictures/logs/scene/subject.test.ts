import { expect, test } from 'vitest'
import { type HighlightTarget, highlightEntry, highlightServers } from '#core/scenario/step.ts'
import { getStepSubject } from '../../common/subject.ts'
import { buildRunScene, libraryRun, listMoments, listStageNotes, watchScenes } from '../testing/logs-runs.ts'
import type { LogsScene } from './logs-scene.ts'

const about = (targets: readonly HighlightTarget[]) => ({
  subject: getStepSubject({ targets, question: null }),
})

test.for([
  { targets: highlightServers(3), followed: [3] },
  { targets: highlightEntry(6, 6), followed: [6] },
  { targets: highlightEntry(2), followed: [] },
])('a step about $targets follows only the repairs of $followed', ({ targets, followed }) => {
  expect(watchScenes(libraryRun('figure-7'), (scene) => scene.followed, about(targets))).toEqual(followed)
})

test('only the erased entries of the subject are shown, and they do not time out', () => {
  const run = libraryRun('figure-7')
  const read = (scene: LogsScene) =>
    listStageNotes(scene).join().includes('replaced') ? scene.followed : null
  expect(watchScenes(run, read, about(highlightServers(7)))).toEqual([7])
  const end = listMoments(run).at(-1) ?? expect.unreachable()
  const isStruck = (options = {}) =>
    buildRunScene(run, end, options).stageMarks.some((shape) => shape.kind === 'entry' && shape.term === 7)
  expect(isStruck()).toBe(false)
  expect(isStruck(about(highlightServers(5)))).toBe(true)
})

test('a step about an entry counts only its copies, and keeps the count that committed it', () => {
  const run = libraryRun('figure-7')
  const read = ({ tallies }: LogsScene) => tallies.map(({ index, status }) => [index, status])
  expect(watchScenes(run, read).at(-1)).toEqual([])
  expect(watchScenes(run, read, about(highlightEntry(11)))).toEqual([
    [],
    [[11, 'waiting']],
    [[11, 'committed']],
  ])
})

test('a refusal stays in a step about its follower, however long the leader takes to try again', () => {
  const run = libraryRun('figure-7')
  for (const moment of listMoments(run)) {
    if (!listStageNotes(buildRunScene(run, moment)).join().includes('has term')) continue
    const later = {
      ...moment,
      ageOf: (record: { event: number; at: number }) => moment.ageOf(record) + 60_000,
    }
    expect(listStageNotes(buildRunScene(run, later))).toEqual([])
    expect(listStageNotes(buildRunScene(run, later, about(highlightServers(7))))).toEqual([
      'S7: S1 has term 6 at index 10, not 3',
    ])
    return
  }
  expect.fail('no request is refused')
})

test('a step about a replaced entry shows it struck out, and outlines its replacement only as part of a column', () => {
  const run = libraryRun('figure-7')
  const end = listMoments(run).at(-1) ?? expect.unreachable()
  const read = (targets: readonly HighlightTarget[]) => {
    const { losses, rows } = buildRunScene(run, end, about(targets))
    const shapes = losses.find(({ server }) => server === 7)?.shapes ?? []
    return {
      isStruck: shapes.some(
        (shape) => shape.kind === 'entry' && shape.look === 'erased' && shape.index === 4,
      ),
      isOutlined: rows[6]?.cells.some(({ outline }) => outline === 'highlighted'),
    }
  }
  expect(read(highlightEntry(4))).toEqual({ isStruck: true, isOutlined: true })
  expect(read(highlightEntry(4, 7))).toEqual({ isStruck: true, isOutlined: false })
  // The replacement's copies are not counted either.
  expect(buildRunScene(run, end, about(highlightEntry(11, 4))).tallies).toEqual([])
})
