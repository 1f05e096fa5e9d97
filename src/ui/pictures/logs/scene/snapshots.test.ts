import { expect, test } from 'vitest'
import { libraryRun, watchScenes } from '../testing/logs-runs.ts'
import type { LogsScene } from './logs-scene.ts'

/** Lists the numbers in each note that names a range of entries or a size. */
const readNumbers = ({ marks }: LogsScene) =>
  marks.flatMap((shape) => {
    const numbers = shape.kind === 'text' ? /(\d+)(?:–| of )(\d+)/.exec(shape.text) : null
    return numbers === null ? [] : [numbers.slice(1).map(Number)]
  })

test('a snapshot travels with the state that the follower then loads (§7)', () => {
  const stages = watchScenes(libraryRun('long-absent-snapshot'), (scene) => {
    const { snapshot, machine, server } = scene.rows[2] ?? {}
    const copy = scene.snapshotCopy?.shapes.find((shape) => shape.kind === 'snapshot')
    if (copy !== undefined) return { at: 'message', store: copy.store, notes: readNumbers(scene) }
    return snapshot && server?.lastIndex === 10 && machine?.highlight === 1
      ? { at: 'state machine', store: machine.store, notes: readNumbers(scene) }
      : null
  })
  const store = stages[0]?.store
  expect(store).toHaveLength(3)
  // The follower has one entry, and the leader has discarded ten.
  const lacking = [2, 10]
  expect(stages).toEqual([
    { at: 'message', store, notes: [lacking, lacking] },
    { at: 'state machine', store, notes: [] },
  ])
})

test('the chunks of a snapshot add up', { tags: 'slow' }, () => {
  const sizes = watchScenes(libraryRun('long-absent-chunks'), (scene) => readNumbers(scene)[2] ?? null)
  expect(sizes).toEqual([
    [0, 44],
    [16, 44],
    [32, 44],
  ])
})
