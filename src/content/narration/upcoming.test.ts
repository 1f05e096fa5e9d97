import { expect, test } from 'vitest'
import { clientId, logIndex, type Micros, serverId, term } from '#core/base/ids.ts'
import type { Message } from '#core/raft/model/messages.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { formatEventSentenceAsText } from './sentence.ts'
import { describeUpcomingEvent, type UpcomingEventInfo } from './upcoming.ts'

const [s2, s3, s5] = [serverId(2), serverId(3), serverId(5)]

const entry = (index: number) =>
  ({ index: logIndex(index), term: term(3), command: { kind: 'Get', key: 'x' }, request: null }) as const

const append = (...indexes: number[]): Message => ({
  kind: 'AppendEntries',
  from: s3,
  to: s5,
  leader: s3,
  term: term(4),
  leaderId: s3,
  prevLogIndex: logIndex(4),
  prevLogTerm: term(2),
  entries: indexes.map(entry),
  leaderCommit: logIndex(4),
  rpcId: 9,
})

const flight = (message: Message, lost: InFlightMessage['lost'] = null): InFlightMessage => ({
  at: 20 as Micros,
  seq: 0,
  name: { from: 3, to: 5, n: 1, copy: 0 },
  message,
  sentAt: 0 as Micros,
  cause: 0,
  serial: 0,
  copies: 0,
  legAt: 0 as Micros,
  legFrom: 0,
  arrivesAt: 20 as Micros,
  lossPlace: 0,
  lost,
})

const wait = (state: ClientOperation['state']): UpcomingEventInfo => ({
  kind: 'ClientWait',
  client: clientId(11),
  operation: { server: s2, state } as ClientOperation,
})

const cases: readonly (readonly [UpcomingEventInfo, string])[] = [
  [{ kind: 'Arrival', flight: flight(append(5, 6)) }, 'S5 will receive S3’s AppendEntries with entries 5–6.'],
  [
    { kind: 'Loss', flight: flight(append(), 'Cut') },
    'S5 will not receive S3’s heartbeat, because the link is cut.',
  ],
  [
    { kind: 'Arrival', flight: flight({ kind: 'TimeoutNow', from: s3, to: s5, leader: s3, term: term(4) }) },
    'S5 will receive S3’s TimeoutNow for term 4.',
  ],
  [{ kind: 'Election', server: s2 }, 'S2 will time out unless it hears from a leader.'],
  [{ kind: 'Heartbeat', server: s3, to: [s2, s5] }, 'S3 will send heartbeats to S2 and S5.'],
  [
    { kind: 'Heartbeat', server: s3, to: [s2], mayWaitForDisk: true },
    'S3 will prepare heartbeats for S2. The heartbeats may have to wait for a disk write.',
  ],
  [
    { kind: 'Retry', server: s3, peer: s5, mayWaitForDisk: true },
    'S3 will prepare a retry for S5. The request may have to wait for a disk write.',
  ],
  [
    { kind: 'Batch', server: s3, mayWaitForDisk: true },
    'S3 will prepare a batch of commands. The batch may have to wait for a disk write.',
  ],
  [{ kind: 'Retry', server: s3, peer: s5 }, 'S3 will resend its request to S5, which has not replied yet.'],
  [wait('waiting'), 'C1 will stop waiting for S2.'],
  [wait('backing off'), 'C1 was told to wait and will try again.'],
  [wait('no session'), 'C1 will stop waiting for a session.'],
  [{ kind: 'Written', server: s2 }, 'S2 will finish writing to disk.'],
  [{ kind: 'Snapshot', server: s2 }, 'S2 will take a snapshot, because its log has reached the threshold.'],
  [{ kind: 'QuorumCheck', server: s3 }, 'S3 will check whether a majority is still replying.'],
  [{ kind: 'Batch', server: s3 }, 'S3 will send the commands it has collected.'],
  [{ kind: 'TransferEnd', server: s3, to: s5 }, 'S3 will abandon the transfer unless S5 takes over.'],
  [{ kind: 'CatchUpEnd', server: s3, learners: [s5] }, 'S3 will give up adding S5 unless S5 catches up.'],
  [{ kind: 'ClientCommand', client: clientId(12) }, 'C2 will send its next command.'],
  [{ kind: 'Act', act: { kind: 'Crash', server: s5 } }, 'Script: S5 crashes.'],
]

test.for(cases)('%#: $1', ([event, sentence]) => {
  expect(formatEventSentenceAsText(describeUpcomingEvent(event))).toBe(sentence)
})

test('quotes a command that is a phrase', () => {
  const request: Message = {
    kind: 'ClientRequest',
    from: clientId(11),
    to: s5,
    leader: null,
    serial: 1,
    session: null,
    firstOpen: 1,
    command: { kind: 'ChangeMembers', add: [s2], remove: [s3] },
  }
  const sentence = describeUpcomingEvent({ kind: 'Arrival', flight: flight(request) })
  expect(formatEventSentenceAsText(sentence)).toMatch(/“.*S2.*S3”/)
})

test('names the server that an event will happen to', () => {
  expect(describeUpcomingEvent({ kind: 'Arrival', flight: flight(append()) }).subject).toBe('S5')
  expect(describeUpcomingEvent({ kind: 'Heartbeat', server: s3, to: [s2] }).subject).toBe('S3')
  expect(describeUpcomingEvent({ kind: 'Act', act: { kind: 'Crash', server: s5 } }).subject).toBe('')
})
