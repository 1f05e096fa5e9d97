import { describe, expect, test } from 'vitest'
import { millis, serverId } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import {
  applyEditOperation,
  createEditHistory,
  type EditHistory,
  type EditOperation,
  type ScenarioChange,
} from '#engine/client/run/edit-history.ts'
import { parseEditJournal } from './journal.ts'
import { serializeEditJournal, serializeScenarioCompact } from './scenario-repository.ts'

const at = (ms: number) => ({ at: millis(ms), skip: 0 })

/** Builds a change that adds a crash after the first `done` script items and removes the rest. */
function crash(server: number, ms: number, done: number, length = done): ScenarioChange {
  const item = { ...at(ms), act: { kind: 'Crash', server: serverId(server) } }
  const cut = Array.from({ length: Math.max(0, length - done - 1) }, (_, i) => ({
    op: 'remove' as const,
    path: ['script', length - 1 - i],
  }))
  const op = done < length ? 'replace' : 'add'
  return {
    patches: [{ op, path: ['script', done], value: item }, ...cut],
    before: at(ms),
    after: { at: millis(ms), skip: 1 },
  }
}

const played = (operations: readonly EditOperation[]): EditHistory =>
  operations.reduce(applyEditOperation, createEditHistory(DEFAULT_SCENARIO))
const opened = serializeScenarioCompact(DEFAULT_SCENARIO)

const STEPS: readonly EditOperation[] = [
  crash(1, 100, 0),
  crash(2, 200, 1),
  crash(3, 300, 2),
  crash(4, 50, 0, 3),
  'undo',
  'undo',
  crash(5, 400, 2),
]

test('a journal round-trips with its undo and redo stacks', () => {
  for (let length = 0; length <= STEPS.length; length++) {
    const edits = played(STEPS.slice(0, length))
    const read = parseEditJournal(serializeEditJournal(opened, edits.operations), DEFAULT_SCENARIO.view)
    expect(read).toEqual({ ok: true, edits })
  }
})

test('one undo restores the interventions that an edit in the past removed', () => {
  const cutOff = played(STEPS.slice(0, 4))
  expect(cutOff.scenario.script).toHaveLength(1)
  expect(applyEditOperation(cutOff, 'undo').scenario).toEqual(played(STEPS.slice(0, 3)).scenario)
})

test('restores the saved view', () => {
  const view = { ...DEFAULT_SCENARIO.view, at: millis(123) }
  const read = parseEditJournal(serializeEditJournal(opened, STEPS), view)
  expect(read.ok && read.edits.scenario.view).toEqual(view)
})

test('parses a journal from before steps had notes', () => {
  const step = { at: 0, skip: null, text: 'S1 leads.', targets: [], shows: [], question: null }
  const patches = [{ op: 'replace' as const, path: ['steps'], value: [step] }]
  const read = parseEditJournal(
    serializeEditJournal(opened, [{ patches, before: at(0), after: at(0) }]),
    DEFAULT_SCENARIO.view,
  )
  expect(read.ok && read.edits.scenario.steps).toEqual([{ ...step, notes: '' }])
})

test('a journal grows linearly with the number of edits', () => {
  const many = Array.from({ length: 500 }, (_, i) => crash(1 + (i % 5), i, i))
  const text = serializeEditJournal(opened, many)
  expect(text.length).toBeLessThan(opened.length + 500 * 200)
})

describe('rejects an invalid journal:', () => {
  const evil = (change: object): ScenarioChange => ({ ...crash(1, 100, 0), ...change })
  const put = (path: (string | number)[], value: unknown): ScenarioChange =>
    evil({ patches: [{ op: 'replace', path, value }] })

  test.for<[string, readonly unknown[]]>([
    ['no scenario', []],
    ['an unknown operation', ['jump']],
    ['a step without patches', [{ before: at(0), after: at(0) }]],
    ['a patch with an invalid path', [put(['a', 'b', 'c'], 1)]],
    ['a patch of the prototype', [put(['__proto__', 'polluted'], true)]],
    ['a time out of range', [evil({ after: { at: 1e300, skip: null } })]],
    ['an unknown intervention', [put(['script'], [{ ...at(1), act: { kind: 'Explode' } }])]],
    ['a script that is not an array', [put(['script'], 7)]],
    ['an invalid version that was undone', [put(['servers'], 1e9), 'undo']],
    ['an invalid version that was later fixed', [put(['seed'], 'x'), put(['seed'], 1)]],
    [
      'an earlier line that changes while the last stays',
      [...STEPS.slice(0, 2), put(['script', 0, 'at'], -1)],
    ],
  ])('%s', ([, operations]) => {
    const first = operations.length === 0 ? '{}' : opened
    const text = serializeEditJournal(first, operations as readonly EditOperation[])
    expect(parseEditJournal(text, DEFAULT_SCENARIO.view)).toMatchObject({
      ok: false,
      sentence: expect.stringMatching(/\.$/),
    })
    expect({}).not.toHaveProperty('polluted')
  })

  test('a selection that does not exist', () => {
    const view: Scenario['view'] = {
      ...DEFAULT_SCENARIO.view,
      selection: { kind: 'server', server: serverId(9) },
    }
    expect(parseEditJournal(opened, view).ok).toBe(false)
  })
})

test('a scenario that was saved with a fixed speed opens', () => {
  const view = { ...DEFAULT_SCENARIO.view, at: millis(123), slowdown: 50 }
  const journal = JSON.stringify({ whitewater: 1, ...DEFAULT_SCENARIO, view })
  expect(parseEditJournal(journal, view)).toMatchObject({
    edits: { scenario: { view: { at: millis(123) } } },
  })
})
