import { expect, test } from 'vitest'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { describeCell, describeLog, describeStateMachine } from './describe-log.ts'
import type { LogCell } from './scene/rows.ts'

const compacted = (lastCompactedIndex: number) => ({ snapshot: { lastIncludedIndex: 5, lastCompactedIndex } })

test.for<[string, object, RegExp]>([
  ['a crash', { state: 'down' }, /^S2, crashed.*1 to 5/],
  ['the commitIndex', { commitIndex: 3 }, /committed up to 3$/],
  ['a retained entry', compacted(4), /snapshot up to 5, entries 5 to 5/],
  ['no entries if all are compacted', compacted(5), /snapshot up to 5, known/],
])('a log’s description mentions %s', ([, fields, expected]) => {
  const server = { id: 2, lastIndex: 5, commitIndex: 5, snapshot: null, ...fields }
  expect(describeLog({ server: server as unknown as ServerViewModel })).toMatch(expected)
})

test.for<[object, RegExp]>([
  [{}, /^S2, entry 4.*term 3, committed$/],
  [{ status: 'doomed' }, /deleted$/],
  [{ isWritten: false }, /disk/],
  [{ isRetained: true }, /retained/],
  [{ look: 'skipped' }, /skipped/],
])('an entry with %j is described as %s', ([fields, expected]) => {
  const entry = { index: 4, term: 3, command: { kind: 'Put', key: 'x', value: '1' } }
  const cell = { entry, status: 'committed', isWritten: true, isRetained: false, ...fields }
  expect(describeCell(2, cell as unknown as LogCell)).toMatch(expected)
})

test('a lost state machine differs from an empty one', () => {
  expect(describeStateMachine(1, null)).toMatch(/lost/)
  expect(describeStateMachine(1, [])).toMatch(/empty/)
})
