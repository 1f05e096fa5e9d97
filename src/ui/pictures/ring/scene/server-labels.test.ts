import { expect, test } from 'vitest'
import { clientId, logIndex, micros, serverId, term } from '#core/base/ids.ts'
import type { LeaderViewModel } from '#engine/protocol/protocol.ts'
import { IDLE_LEADER_STATE } from '../../testing/fixtures.ts'
import { listServerBacklogLabels } from './server-labels.ts'

const read = { client: clientId(11), serial: 1, key: 'x', index: null, afterRpcId: 0, confirmedBy: [] }
const transfer = { to: serverId(2), due: micros(90), told: false }
const writing = {
  until: micros(5),
  durableIndex: logIndex(3),
  durableTerm: term(1),
  durableVote: null,
  heldMessageCount: 2,
}

test.for<[string, Partial<LeaderViewModel>, typeof writing | null, string[]]>([
  ['nothing waits', {}, null, []],
  ['a pending batch', { batchDue: micros(9), firstBatchIndex: logIndex(4) }, null, ['batch of 2']],
  ['one read', { reads: [read] }, null, ['1 read pending']],
  ['several reads', { reads: [read, { ...read, serial: 2, index: logIndex(5) }] }, null, ['2 reads pending']],
  ['messages waiting for a disk write', {}, writing, ['writing to disk', '2 messages wait']],
  [
    'several kinds, leadership transfer first',
    { transfer, reads: [read] },
    writing,
    ['commands held', '1 read pending', 'writing to disk', '2 messages wait'],
  ],
])('%s', ([, overrides, pendingWrite, texts]) => {
  expect(
    listServerBacklogLabels({
      lastIndex: logIndex(5),
      leaderState: { ...IDLE_LEADER_STATE, ...overrides },
      writing: pendingWrite,
      stalledUntil: null,
    }),
  ).toEqual(texts)
})
