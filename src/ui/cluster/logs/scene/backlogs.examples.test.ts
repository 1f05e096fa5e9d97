import { expect, test } from 'vitest'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { Backlogs } from './backlogs.ts'

test('a backlog is what was appended before a restart, and grows only while requests are full', () => {
  const frame = { servers: [{ id: 2 }, { id: 3 }], settings: { maxEntries: 2 } }
  const backlogs = new Backlogs(frame as unknown as Frame)
  const note = (event: number, fact: object) => backlogs.note({ event, fact } as unknown as FactRecord, true)
  note(1, { kind: 'CommandAppended', index: 2 })
  note(2, { kind: 'ServerRestarted', server: 2 })
  note(3, { kind: 'CommandAppended', index: 3 })
  expect([1, 2, 3].map((index) => backlogs.hasMissed(2, index))).toEqual([true, true, false])
  expect(backlogs.hasMissed(3, 1)).toBe(false)
  expect([1, 2].map((last) => backlogs.isCatchUp(2, 1, last))).toEqual([false, true])

  note(4, { kind: 'EntriesAppended', server: 2, first: 1, last: 2 })
  expect(backlogs.isCatchUp(2, 3, 3)).toBe(true)
  note(5, { kind: 'EntriesAppended', server: 2, first: 3, last: 3 })
  expect(backlogs.hasMissed(2, 4)).toBe(false)
})
