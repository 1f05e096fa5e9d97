import { expect, test } from 'vitest'
import { BUILT_IN_LESSONS, listRestingPictures } from '../../testing/resting-pictures.ts'
import { buildLogsScene } from './logs-scene.ts'

/** Builds the logs on which each step of a lesson rests. */
function listScenes(lesson: string) {
  const { steps } = BUILT_IN_LESSONS.find(({ id }) => id === lesson) ?? expect.unreachable()
  return listRestingPictures(steps).map(({ name, moment, subject }) => ({
    name,
    ...buildLogsScene(moment, { width: 745, height: 420, subject, isAtRest: true }),
  }))
}

test('a duplicate and a command of an expired session are struck through once a server has passed them (Thesis §6.3)', () => {
  const skipped = listScenes('carried-out-twice').flatMap(({ name, rows }) =>
    rows.flatMap(({ server, cells }) =>
      cells
        .filter(({ look }) => look === 'skipped')
        .map(({ entry }) => `${name}: S${server.id}[${entry.index}]`),
    ),
  )
  expect(skipped).toEqual(['step 6: S2[3]', 'step 6: S3[3]', 'step 8: S1[5]'])
})

test('a highlighted entry that a log lacks is marked in its place (Figure 7)', { tags: 'slow' }, () => {
  const scene = listScenes('raft-in-90-minutes').find(({ rows }) => rows.length === 7)
  expect(scene?.rows.map(({ missing }) => missing.length)).toEqual([0, 1, 6, 0, 0, 3, 0])
})

test('a leader that lacks a committed entry is marked with its gap, and no other server is', {
  tags: 'slow',
}, () => {
  const scene = listScenes('raft-in-90-minutes').find(({ rows }) => rows.some((row) => row.isInViolation))
  const marks = scene?.rows.map(({ isInViolation, cells, missing }) => [
    isInViolation,
    cells.filter(({ outline }) => outline === 'violation').length,
    missing.filter(({ isViolation }) => isViolation).length,
  ])
  expect(marks).toEqual([
    [false, 0, 0],
    [false, 0, 0],
    [true, 0, 1],
  ])
})

test('an entry that a follower discards beyond a snapshot stays in the picture as erased (§7)', () => {
  const scene = listScenes('install-snapshot').find(({ name }) => name === 'step 6')
  const erased = scene?.losses.flatMap(({ server, shapes }) =>
    shapes.flatMap((shape) => (shape.kind === 'entry' ? [[server, shape.label]] : [])),
  )
  expect(erased).toEqual([[3, 'y←1']])
})
