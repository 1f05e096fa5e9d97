import { expect, test } from 'vitest'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { listMessageLabels, shorten } from './message-labels.ts'

/** S1 leads term 2, and knows that S2 has 3 entries. A read waits for the RPCs after the 7th. */
const SERVERS = [
  {
    id: 1,
    role: 'leader',
    currentTerm: 2,
    peers: [{ id: 2, matchIndex: 3 }],
    leaderState: { reads: [{ index: 2, afterRpcId: 7, confirmedBy: [] }] },
  },
  {
    id: 2,
    role: 'follower',
    state: 'up',
    currentTerm: 2,
    lastIndex: 3,
    tailTerms: [1, 1, 2],
    commitIndex: 2,
  },
  { id: 3, role: 'candidate', state: 'up', currentTerm: 2 },
  { id: 4, state: 'down' },
] as unknown as ServerViewModel[]

/** Reads a message's longest label, in which ▪ is an entry. A routine message has none. */
function readLabel(message: object): string | undefined {
  const flight = { message, lossReason: null } as unknown as InFlightMessage
  const [label] = listMessageLabels(flight, { servers: SERVERS, facts: [] })
  const parts = label?.rows.flat().flatMap((part) => {
    if (part.kind === 'pill' && part.tone !== 'plain') return `${part.tone}: ${part.text}`
    if ('text' in part) return part.text
    return 'term' in part ? `▪${part.term}` : []
  })
  return parts?.join(' ')
}

type Case = [name: string, fields: object, label: string | undefined]
const REQUEST = { from: 1, to: 2, term: 2, rpcId: 7, prevLogIndex: 3, prevLogTerm: 2, leaderCommit: 2 }
const REPLY = { from: 2, to: 1, term: 2, rpcId: 7, requestTerm: 2, prevLogIndex: 3, lastNewEntryIndex: 3 }
const entries = (...terms: number[]) => ({ entries: terms.map((term) => ({ term })) })

test.for<Case>([
  ['changes nothing', {}, undefined],
  ['announces a commit', { leaderCommit: 3 }, 'commit #3'],
  ['matches too little to commit', { leaderCommit: 3, prevLogIndex: 2, prevLogTerm: 1 }, undefined],
  ['starts beyond the log', { prevLogIndex: 4 }, 'Have entry 4? from term ▪2'],
  ['conflicts with the log', { prevLogIndex: 2 }, 'Have entry 2? from term ▪2'],
  ['brings a new term', { term: 3 }, 'term 3'],
  ['is stale', { term: 1 }, 'term 1'],
  ['ends a candidacy', { to: 3 }, 'term 2'],
  ['goes to a crashed server', { to: 4 }, undefined],
  ['can confirm a read', { rpcId: 8 }, 'Still leader?'],
  ['has four entries', entries(1, 1, 2, 2), '▪1 ▪1 ▪2 ▪2'],
  ['has five entries', entries(1, 1, 2, 2, 2), '▪1 ▪1 ▪2 +2'],
])('an AppendEntries that %s', ([, fields, label]) => {
  expect(readLabel({ ...REQUEST, kind: 'AppendEntries', entries: [], ...fields })).toBe(label)
})

test.for<Case>([
  ['changes nothing', {}, undefined],
  ['acknowledges entries', { prevLogIndex: 2 }, 'has #3'],
  ['raises matchIndex', { prevLogIndex: 4, lastNewEntryIndex: 4 }, 'has #4'],
  ['confirms a read', { rpcId: 8 }, 'granted: still leader'],
  ['has a later term', { success: false, term: 3 }, 'refused: S1’s term is stale'],
  ['reports a gap', { success: false, conflict: { conflictTerm: null } }, 'refused: lacks #3'],
  ['reports a conflict', { success: false, conflict: { conflictTerm: 1 } }, 'refused: #3 differs'],
])('a reply to AppendEntries that %s', ([, fields, label]) => {
  expect(readLabel({ ...REPLY, kind: 'AppendEntriesReply', success: true, ...fields })).toBe(label)
})

const VOTE = { kind: 'RequestVote', from: 3, candidateId: 3, term: 2, lastLogIndex: 3, lastLogTerm: 1 }
const CHUNK = { kind: 'InstallSnapshot', lastIncludedIndex: 9, snapshot: { bytes: 200 } }
const CHUNK_REPLY = { ...REPLY, kind: 'InstallSnapshotReply', lastIncludedIndex: 9, received: 50 }
const TO_CLIENT = { kind: 'ClientReply', from: 2, result: null, leader: null }

test.for<Case>([
  ['a vote request', VOTE, 'Vote for S3? last term ▪1'],
  ['a vote request with an empty log', { ...VOTE, lastLogIndex: 0 }, 'Vote for S3?'],
  ['a vote request with a rival', { ...VOTE, from: 2, candidateId: 2 }, 'Vote for S2?'],
  ['a pre-vote', { kind: 'PreVoteReply', voteGranted: true }, 'granted: would vote'],
  ['a whole snapshot', { ...CHUNK, offset: 0, bytes: 200 }, 'Snapshot #1–9'],
  ['a chunk', { ...CHUNK, offset: 100, bytes: 50 }, 'Snapshot #1–9 75%'],
  ['the reply to a chunk', { ...CHUNK_REPLY, done: false }, 'has 50 bytes'],
  ['the reply to the last chunk', { ...CHUNK_REPLY, done: true }, 'has #9'],
  ['a readIndex of 0', { kind: 'ReadIndexReply', readIndex: 0 }, 'granted: readIndex 0'],
  ['a redirect', { ...TO_CLIENT, leader: 1 }, 'refused: ask S1'],
  ['a busy leader’s reply', { ...TO_CLIENT, leader: 2 }, 'refused: try later'],
  ['a reply without a leader', TO_CLIENT, 'refused: no leader'],
  ['a value', { ...TO_CLIENT, result: { kind: 'Found', value: '5' } }, 'granted: = 5'],
  ['a failed comparison', { ...TO_CLIENT, result: { kind: 'Mismatch' } }, 'refused: not done'],
])('the label of %s', ([, message, label]) => {
  expect(readLabel(message)).toBe(label)
})

test('text is cut to 14 whole characters', () => {
  expect([14, 15].map((count) => shorten('😀'.repeat(count)))).toEqual([
    '😀'.repeat(14),
    `${'😀'.repeat(13)}…`,
  ])
})
