import { expect, test } from 'vitest'
import { logIndex, serverId } from '#core/base/ids.ts'
import type { PeerViewModel } from '#engine/protocol/protocol.ts'
import { formatReplicationMode, formatVoteTally } from './PeersTable.tsx'

const ids = (...numbers: number[]) => numbers.map(serverId)
const votes = (granted: readonly number[]) =>
  [1, 2, 3, 4, 5].map(
    (id) => ({ id: serverId(id), vote: granted.includes(id) ? 'granted' : 'awaited' }) as PeerViewModel,
  )
const members = (voters: number[], next: number[] | null) => ({
  index: logIndex(1),
  voters: ids(...voters),
  next: next === null ? null : ids(...next),
  committed: true,
})

test('the tally counts only voters, and each set separately in joint consensus (§6)', () => {
  const id = serverId(1)
  const peers = votes([2, 5]).filter((peer) => peer.id !== id)
  expect(formatVoteTally({ id, peers, members: members([1, 2, 3, 4], null) })).toBe(
    '2 of the 3 it needs, including its own',
  )
  expect(formatVoteTally({ id, peers, members: members([1, 2, 3], [3, 4, 5]) })).toBe(
    '2 of 2 in C-old and 1 of 2 in C-new, including its own',
  )
  expect(formatVoteTally({ id, peers, members: members([2, 3, 4], null) })).toBe('1 of the 2 it needs')
})

test('the replication mode includes snapshot progress', () => {
  expect(formatReplicationMode({ mode: 'replicate', sending: null })).toBe('replicate')
  expect(formatReplicationMode({ mode: 'snapshot', sending: { offset: 40, bytes: 116 } })).toBe(
    'snapshot 40 of 116 B',
  )
})
