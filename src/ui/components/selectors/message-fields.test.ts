import { expect, test } from 'vitest'
import { clientId, logIndex, serverId, term } from '#core/base/ids.ts'
import type { Message } from '#core/raft/model/messages.ts'
import { listMessageFields } from './message-fields.ts'

const [s1, s2] = [serverId(1), serverId(2)]
const textOf = (message: Message): string =>
  listMessageFields(message)
    .map(({ name, value }) => `${name} ${value}`)
    .join(', ')

test('RequestVote lists the four fields of Figure 2 and the leader hint', () => {
  const request: Message = {
    kind: 'RequestVote',
    from: s1,
    to: s2,
    leader: null,
    term: term(3),
    candidateId: s1,
    lastLogIndex: logIndex(5),
    lastLogTerm: term(2),
    transfer: false,
  }
  expect(textOf(request)).toBe('term 3, candidateId S1, lastLogIndex 5, lastLogTerm 2, leader none known')
})

test('AppendEntriesReply lists the conflict on failure and the matched index on success (§5.3)', () => {
  const reply = {
    kind: 'AppendEntriesReply',
    from: s2,
    to: s1,
    leader: s1,
    term: term(3),
    rpcId: 7,
    requestTerm: term(3),
    prevLogIndex: logIndex(6),
    lastNewEntryIndex: logIndex(8),
  } as const
  const refusal = textOf({
    ...reply,
    success: false,
    conflict: { conflictTerm: term(2), conflictIndex: logIndex(4) },
  })
  expect(refusal).toContain('success false, rpcId 7')
  expect(refusal).toContain('conflictTerm 2, conflictIndex 4')
  expect(refusal).not.toContain('lastNewEntryIndex')
  expect(textOf({ ...reply, success: true, conflict: null })).toContain('lastNewEntryIndex 8')
})

test('a follower’s ClientReply names the leader', () => {
  const reply: Message = {
    kind: 'ClientReply',
    from: s2,
    to: clientId(11),
    leader: s1,
    serial: 4,
    result: null,
    upTo: logIndex(0),
  }
  expect(textOf(reply)).toBe('result none: the sender is not the leader, serial 4, leader S1')
})

const peer = { from: s1, to: s2, leader: s1, term: term(3) } as const

test('InstallSnapshot lists the fields of Figure 13 and the snapshot contents', () => {
  const text = textOf({
    ...peer,
    kind: 'InstallSnapshot',
    leaderId: s1,
    lastIncludedIndex: logIndex(9),
    lastIncludedTerm: term(2),
    offset: 40,
    bytes: 40,
    done: false,
    snapshot: {
      lastIncludedIndex: logIndex(9),
      lastIncludedTerm: term(2),
      store: new Map([['x', '3']]),
      sessions: new Map(),
      configuration: { index: logIndex(0), configuration: { voters: [s1, s2], next: null } },
      bytes: 116,
    },
    rpcId: 5,
  })
  expect(text).toContain(
    'term 3, leaderId S1, lastIncludedIndex 9, lastIncludedTerm 2, offset 40, data[] 40 bytes, done false',
  )
  expect(text).toContain('store x = 3, sessions 0, members S1,2')
})

test('RequestVote lists the leadership transfer flag (Thesis §3.10)', () => {
  const request = {
    ...peer,
    kind: 'RequestVote',
    candidateId: s1,
    lastLogIndex: logIndex(5),
    lastLogTerm: term(2),
  } as const
  expect(textOf({ ...request, transfer: true })).toContain('transfer true')
})

test('ClientRequest lists session and firstOpen only if it has a session (Thesis §6.3)', () => {
  const request = {
    kind: 'ClientRequest',
    from: clientId(11),
    to: s1,
    leader: s1,
    serial: 4,
    firstOpen: 3,
    command: { kind: 'Get', key: 'x' },
  } as const
  expect(textOf({ ...request, session: logIndex(2) })).toBe(
    'command get x, serial 4, session 2, firstOpen 3, leader S1',
  )
  expect(textOf({ ...request, session: null })).not.toContain('firstOpen')
})

test('a busy leader’s ClientReply is not described as a redirect', () => {
  const reply = {
    kind: 'ClientReply',
    from: s1,
    to: clientId(11),
    leader: s1,
    serial: 4,
    result: null,
    upTo: logIndex(0),
  } as const
  expect(textOf(reply)).toContain('none: temporarily unavailable')
})
