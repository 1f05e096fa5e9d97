import { expect, test } from 'vitest'
import { type HighlightTarget, highlightEntry, highlightServers } from '#core/scenario/step.ts'
import { getStepSubject } from '../../scene/subject.ts'
import { buildRunScene, libraryRun, listMoments, watchScenes } from '../testing/logs-runs.ts'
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
  const read = ({ erasures }: LogsScene) => erasures.map(({ server }) => server)
  expect(watchScenes(run, read).at(-1)).not.toContain(7)
  expect(watchScenes(run, read, about(highlightServers(7)))).toEqual([[], [7]])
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
    if (buildRunScene(run, moment).check?.matches !== false) continue
    const later = {
      ...moment,
      ageOf: (record: { event: number; at: number }) => moment.ageOf(record) + 60_000,
    }
    expect(buildRunScene(run, later).check).toBeNull()
    expect(buildRunScene(run, later, about(highlightServers(7))).check).toMatchObject({
      server: 7,
      matches: false,
    })
    return
  }
  expect.fail('no request is refused')
})
