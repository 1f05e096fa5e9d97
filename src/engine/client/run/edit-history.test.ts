import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import {
  applyEditOperation,
  createEditHistory,
  type EditOperation,
  type ScenarioChange,
} from './edit-history.ts'

/** Sets the seed, and moves from `seed` ms to ten times that. */
const edit = (seed: number): ScenarioChange => ({
  patches: [{ op: 'replace', path: ['seed'], value: seed }],
  before: { at: millis(seed), skip: 0 },
  after: { at: millis(10 * seed), skip: 0 },
})
const drag = (seed: number): ScenarioChange => ({ ...edit(seed), joins: true })

test.for<[rule: string, operations: EditOperation[], seed: number, ms: number, abandoned: number[]]>([
  ['a drag is undone as a whole', [edit(1), drag(2), 'undo'], 0, 1, []],
  ['a drag is redone to its end', [edit(1), drag(2), 'undo', 'redo'], 2, 20, []],
  ['a drag after an undo stands alone', [edit(1), edit(2), 'undo', drag(3), 'undo'], 1, 3, [2]],
  ['a redo can be undone', [edit(1), edit(2), 'undo', 'undo', 'redo', 'redo', 'undo'], 1, 2, []],
  ['an edit abandons the newest version', [edit(1), edit(2), 'undo', 'undo', edit(3), 'redo'], 3, 30, [2]],
])('%s', ([, operations, seed, ms, abandoned]) => {
  const history = operations.reduce(applyEditOperation, createEditHistory({ ...FRESH_SCENARIO, seed: 0 }))
  expect([history.scenario.seed, history.positionAfterEdit.at]).toEqual([seed, millis(ms)])
  expect(history.abandoned.map(({ scenario }) => scenario.seed)).toEqual(abandoned)
})
