import type { FactSamples } from './samples.ts'

const put = { kind: 'Put', key: 'x', value: '3' } as const
const get = { kind: 'Get', key: 'x' } as const
const add = { kind: 'ChangeMembers', add: [6], remove: [2] } as const
const atS3 = { server: 3, rule: '§8', client: 11, command: put } as const
const c1 = { client: 11, server: 3, command: put } as const
const answer = { ...c1, took: 48_030, stale: false, result: { kind: 'Done' } } as const
const session = { server: 1, rule: 'D 6.3', client: 11, session: 2 } as const
const skipped = { server: 1, rule: 'D 6.3', client: 11, index: 5, serial: 3 } as const
const read = { server: 1, rule: 'D 6.4', client: 11, key: 'x' } as const
const found = { ...read, value: '3', index: 5 } as const

export const CLIENT_FACT_SAMPLES = {
  CommandAppended: [{ ...atS3, rule: '§5.3', index: 7, term: 4 }],
  CommandRedirected: [
    { ...atS3, leader: 2 },
    { ...atS3, leader: null },
  ],
  CommandAnswered: [
    { ...atS3, index: 7, result: { kind: 'Done' }, skipped: null },
    { ...atS3, index: 7, result: { kind: 'Done' }, skipped: 'Repeated' },
    { ...atS3, index: 7, result: { kind: 'SessionExpired' }, skipped: 'SessionExpired' },
  ],
  CommandHeldOff: [{ ...atS3, rule: 'D 3.10', to: 1 }],
  CommandSkipped: [
    { ...skipped, why: 'Repeated' },
    { ...skipped, why: 'SessionExpired' },
  ],
  SessionOpened: [session],
  SessionEnded: [session],
  ClientSent: [
    { ...c1, attempt: 1 },
    { ...c1, attempt: 2 },
    { ...c1, command: add, attempt: 1 },
  ],
  ClientIgnoredRedirect: [{ ...c1, leader: 2, next: 4 }],
  ClientSentOn: [{ ...c1, leader: 2 }],
  ClientToldNoLeader: [c1],
  ClientToldToWait: [c1],
  ClientNeedsSession: [c1],
  ClientLostSession: [c1],
  ClientTimedOut: [{ ...c1, waited: 250_000 }],
  ClientGaveUp: [{ ...c1, waited: 10_000_000 }],
  ClientAnswered: [
    answer,
    { ...answer, command: get, result: { kind: 'Found', value: null } },
    { ...answer, command: get, result: { kind: 'Found', value: '1' }, stale: true },
    { ...answer, command: { kind: 'OpenSession' }, result: { kind: 'SessionOpened', session: 2 } },
    { ...answer, command: add, result: { kind: 'ChangeRefused', why: 'NotCaughtUp' } },
  ],
  ClientReplyIgnored: [{ client: 12, server: 3, serial: 4 }],

  ReadStarted: [
    { ...read, index: 5 },
    { ...read, index: 5, askedOf: 'Majorities' },
    { ...read, index: 5, askedOf: 'Minority' },
  ],
  ReadHeld: [{ ...read, term: 4 }],
  LeaseOver: [{ ...read, rule: 'D 6.4.1' }],
  ReadAnswered: [
    { ...found, way: { kind: 'readIndex', heard: [2, 3] } },
    { ...found, way: { kind: 'readIndex', heard: [] } },
    { ...found, way: { kind: 'readIndex', heard: [2], unchecked: true } },
    { ...found, rule: 'D 6.4.1', way: { kind: 'lease', left: 90_000 } },
    { ...found, value: null, way: { kind: 'local' } },
  ],
  ReadsDropped: [{ ...read, count: 1 }],
} satisfies Partial<FactSamples>
