import { expect, test } from 'vitest'
import { clientId, logIndex, term } from '../base/ids.ts'
import type { EntryPayload } from '../raft/model/commands.ts'
import type { LogEntry } from '../raft/model/log.ts'
import { ReferenceSessionTable } from './reference-store.ts'

const put: EntryPayload = { kind: 'Put', key: 'x', value: '1' }

function entry(
  index: number,
  command: EntryPayload,
  serial: number,
  session: number | null = null,
): LogEntry {
  const of = session === null ? null : logIndex(session)
  const request = { client: clientId(11), serial, session: of, firstOpen: 1 }
  return { index: logIndex(index), term: term(1), command, request }
}

test('applies a command once, and again after its entry is undone (Thesis §6.3)', () => {
  const sessions = new ReferenceSessionTable()
  expect(sessions.apply(entry(1, { kind: 'OpenSession', most: 2 }, 1))).toBe(false)
  expect([2, 3].map((index) => sessions.apply(entry(index, put, 2, 1)))).toEqual([true, false])
  sessions.undo()
  sessions.undo()
  expect(sessions.apply(entry(2, put, 2, 1))).toBe(true)
})

test('evicts several sessions at once after the limit is lowered (Thesis §6.3)', () => {
  const sessions = new ReferenceSessionTable()
  sessions.apply(entry(1, { kind: 'OpenSession', most: 2 }, 1))
  sessions.apply(entry(2, { kind: 'OpenSession', most: 2 }, 1))
  sessions.apply(entry(3, { kind: 'OpenSession', most: 1 }, 1))
  expect([1, 2, 3].map((session, i) => sessions.apply(entry(4 + i, put, 2, session)))).toEqual([
    false,
    false,
    true,
  ])
})
