import { describe, expect, it } from 'vitest'
import { clientId, logIndex, serverId, term } from '../../base/ids.ts'
import type { EntryPayload } from '../model/commands.ts'
import type { LogEntry } from '../model/log.ts'
import { copyServer, initialConfiguration, startServer } from '../model/server.ts'
import { type ApplyEntryResult, applyEntry, type StateMachine } from '../model/state-machine.ts'
import { acknowledgeEntries } from '../testing/membership-fixtures.ts'
import {
  buildAppendEntries,
  buildClientRequest,
  createFollowerBench,
  createLeaderBench,
  type ServerTestBench,
} from '../testing/server-test-bench.ts'
import { buildInstallSnapshot } from '../testing/snapshot-fixtures.ts'

const settings = { sessions: true }
const empty = (): StateMachine => ({ store: new Map(), sessions: new Map() })

/** Shorthand for a log entry that either opens a session or writes its own serial number to x. */
type RequestSpec =
  | { readonly opens: number; readonly most?: number }
  | {
      readonly serial: number
      readonly session: number | null
      readonly firstOpen?: number
      readonly by?: number
    }

function entryOf(asked: RequestSpec, index: number): LogEntry {
  const of = term(4)
  const base = { index: logIndex(index), term: of }
  if ('opens' in asked) {
    const request = { client: clientId(asked.opens), serial: 1, session: null, firstOpen: 1 }
    return { ...base, command: { kind: 'OpenSession', most: asked.most ?? 8 }, request }
  }
  const { serial, session, firstOpen = serial, by = 11 } = asked
  const command: EntryPayload = { kind: 'Put', key: 'x', value: `${serial}` }
  const request = {
    client: clientId(by),
    serial,
    firstOpen,
    session: session === null ? null : logIndex(session),
  }
  return { ...base, command, request }
}

/** Applies the entries in order from index 1 and returns the last outcome. */
function apply(state: StateMachine, ...asked: readonly RequestSpec[]): ApplyEntryResult {
  const outcomes = asked.map((one, i) => applyEntry(state, entryOf(one, i + 1)))
  return outcomes.at(-1) as ApplyEntryResult
}

const opened: RequestSpec = { opens: 11 }

describe('a command in a session is applied once (§8, Thesis §6.3)', () => {
  const counter = (serial: number, expected: string, value: string, firstOpen = serial): LogEntry => ({
    ...{ index: logIndex(serial + 1), term: term(4) },
    command: { kind: 'CompareAndSet', key: 'x', expected, value },
    request: { client: clientId(11), serial, session: logIndex(1), firstOpen },
  })

  it('a retry returns the cached result and changes nothing', () => {
    const state = empty()
    apply(state, opened)
    state.store.set('x', '0')
    expect(applyEntry(state, counter(2, '0', '1'))).toMatchObject({ result: { kind: 'Done' }, skipped: null })
    const again = applyEntry(state, { ...counter(2, '0', '1'), index: logIndex(9) })
    expect(again).toEqual({ result: { kind: 'Done' }, skipped: 'Repeated', ended: [] })
    expect(state.store.get('x')).toBe('1')
  })

  it('detects a retry after intervening writes', () => {
    const state = empty()
    apply(state, opened, { serial: 2, session: 1 }, { serial: 9, session: null }, { serial: 2, session: 1 })
    expect(state.store.get('x')).toBe('9')
  })

  it('a retried Get returns its original value', () => {
    const state = empty()
    apply(state, opened, { serial: 2, session: 1 })
    const read: LogEntry = { ...entryOf({ serial: 3, session: 1 }, 3), command: { kind: 'Get', key: 'x' } }
    expect(applyEntry(state, read).result).toEqual({ kind: 'Found', value: '2' })
    state.store.set('x', 'later')
    expect(applyEntry(state, { ...read, index: logIndex(4) })).toMatchObject({
      ...{ result: { kind: 'Found', value: '2' }, skipped: 'Repeated' },
    })
  })

  it('a retry without a session is applied again', () => {
    const state = empty()
    apply(state, { serial: 2, session: null }, { serial: 9, session: null }, { serial: 2, session: null })
    expect(state.store.get('x')).toBe('2')
  })

  it.each<{
    why: string
    log: readonly RequestSpec[]
    skipped: string | null
    answer: object | null
    x: string | null
  }>([
    {
      why: 'serials may come out of order',
      log: [opened, { serial: 3, session: 1, firstOpen: 2 }, { serial: 2, session: 1 }],
      ...{ skipped: null, answer: { kind: 'Done' }, x: '2' },
    },
    {
      why: 'retries may come out of order',
      log: [
        ...[opened, { serial: 3, session: 1, firstOpen: 2 }, { serial: 2, session: 1 }],
        { serial: 3, session: 1, firstOpen: 2 },
      ],
      ...{ skipped: 'Repeated', answer: { kind: 'Done' }, x: '2' },
    },
    {
      why: 'a late duplicate below firstOpen changes nothing, and gets no answer',
      log: [opened, { serial: 2, session: 1 }, { serial: 3, session: 1 }, { serial: 2, session: 1 }],
      ...{ skipped: 'Repeated', answer: null, x: '3' },
    },
    {
      why: 'an unapplied request below firstOpen is skipped',
      log: [opened, { serial: 5, session: 1, firstOpen: 5 }, { serial: 4, session: 1 }],
      ...{ skipped: 'Repeated', answer: null, x: '5' },
    },
    {
      why: 'a late duplicate never lowers firstOpen',
      log: [
        ...[opened, { serial: 2, session: 1 }, { serial: 5, session: 1, firstOpen: 5 }],
        ...[
          { serial: 6, session: 1, firstOpen: 1 },
          { serial: 2, session: 1, firstOpen: 1 },
        ],
      ],
      ...{ skipped: 'Repeated', answer: null, x: '6' },
    },
    {
      why: 'the answer at firstOpen itself is kept',
      log: [
        opened,
        { serial: 2, session: 1 },
        { serial: 3, session: 1, firstOpen: 2 },
        { serial: 2, session: 1 },
      ],
      ...{ skipped: 'Repeated', answer: { kind: 'Done' }, x: '3' },
    },
    {
      why: 'another session has serials of its own',
      log: [opened, { opens: 12 }, { serial: 2, session: 1 }, { serial: 2, session: 2, by: 12 }],
      ...{ skipped: null, answer: { kind: 'Done' }, x: '2' },
    },
    {
      why: 'a session that was never opened',
      log: [opened, { serial: 2, session: 9 }],
      ...{ skipped: 'SessionExpired', answer: { kind: 'SessionExpired' }, x: null },
    },
  ])('$why', ({ log, skipped, answer, x }) => {
    const state = empty()
    expect(apply(state, ...log)).toEqual({ result: answer, skipped, ended: [] })
    expect(state.store.get('x') ?? null).toBe(x)
  })

  it('discards cached results below firstOpen', () => {
    const state = empty()
    apply(
      state,
      opened,
      { serial: 2, session: 1 },
      { serial: 3, session: 1, firstOpen: 2 },
      { serial: 4, session: 1, firstOpen: 3 },
    )
    const session = state.sessions.get(logIndex(1))
    expect([...(session?.answers.keys() ?? [])]).toEqual([3, 4])
    expect(session).toMatchObject({ firstOpen: 3, usedAt: 4 })
  })
})

describe('opening and evicting sessions (Thesis §6.3)', () => {
  it('returns the entry’s index as the session ID', () => {
    const state = empty()
    expect(apply(state, { serial: 1, session: null }, opened)).toEqual({
      ...{ result: { kind: 'SessionOpened', session: 2 }, skipped: null, ended: [] },
    })
    expect([...state.sessions.keys()]).toEqual([2])
  })

  it('a duplicate request opens a second session', () => {
    const state = empty()
    apply(state, opened, opened)
    expect([...state.sessions.keys()]).toEqual([1, 2])
  })

  it.each<{ why: string; log: readonly RequestSpec[]; ended: object[]; left: number[] }>([
    {
      why: 'evicts the least recently used session',
      log: [{ opens: 1 }, { opens: 2 }, { opens: 3, most: 2 }],
      ...{ ended: [{ session: 1, client: 1 }], left: [2, 3] },
    },
    {
      why: 'a command counts as use',
      log: [{ opens: 1 }, { opens: 2 }, { serial: 2, session: 1 }, { opens: 3, most: 2 }],
      ...{ ended: [{ session: 2, client: 2 }], left: [1, 4] },
    },
    {
      why: 'a retry counts as use',
      log: [
        { opens: 1 },
        { serial: 2, session: 1 },
        { opens: 2 },
        { serial: 2, session: 1 },
        { opens: 3, most: 2 },
      ],
      ...{ ended: [{ session: 3, client: 2 }], left: [1, 5] },
    },
    {
      why: 'evicts nothing within the limit',
      log: [{ opens: 1 }, { opens: 2, most: 2 }],
      ...{ ended: [], left: [1, 2] },
    },
    {
      why: 'a lowered limit evicts several sessions',
      log: [{ opens: 1 }, { opens: 2 }, { opens: 3 }, { opens: 4 }, { opens: 5, most: 2 }],
      ended: [1, 2, 3].map((session) => ({ session, client: session })),
      left: [4, 5],
    },
    {
      why: 'there is always room for one',
      log: [{ opens: 1 }, { opens: 2, most: 1 }],
      ...{ ended: [{ session: 1, client: 1 }], left: [2] },
    },
  ])('$why', ({ log, ended, left }) => {
    const state = empty()
    expect(apply(state, ...log).ended).toEqual(ended)
    expect([...state.sessions.keys()]).toEqual(left)
  })

  it('an expired session rejects even retries', () => {
    const state = empty()
    const log: RequestSpec[] = [
      opened,
      { serial: 2, session: 1 },
      { opens: 12, most: 1 },
      { serial: 9, session: 3 },
    ]
    expect(apply(state, ...log, { serial: 2, session: 1 })).toMatchObject({
      ...{ result: { kind: 'SessionExpired' }, skipped: 'SessionExpired' },
    })
    expect(state.store.get('x')).toBe('9')
  })
})

describe('sessions are replicated state: the same on every server (Thesis §6.3)', () => {
  const log = [1, 2, 3].map((opens, i) => entryOf({ opens, most: 2 }, i + 1))
  const put = entryOf({ serial: 2, session: 1 }, 4)

  it('the limit is the entry’s, not the one in the server’s settings', () => {
    const [one, two] = [1, 5].map((mostSessions) => {
      const bench = createFollowerBench({ term: 4, settings: { ...settings, mostSessions } })
      const request = buildAppendEntries({ term: 4, leaderCommit: 4 })
      bench.receive({ ...request, entries: [...log, put] })
      expect(bench.server.lastApplied).toBe(4)
      return bench.server.sessions
    })
    expect([...(one?.keys() ?? [])]).toEqual([2, 3])
    expect(two).toEqual(one)
  })

  it('do not depend on how commits are grouped', () => {
    const ways = [[1, 2, 3, 4], [4], [2, 4]].map((commits) => {
      const bench = createFollowerBench({ term: 4, settings })
      for (const leaderCommit of commits)
        bench.receive({ ...buildAppendEntries({ term: 4, leaderCommit }), entries: [...log, put] })
      return bench.server.sessions
    })
    expect(ways[1]).toEqual(ways[0])
    expect(ways[2]).toEqual(ways[0])
  })

  it('a follower sends no replies and reports no skipped commands', () => {
    const bench = createFollowerBench({ term: 4, settings })
    const request = buildAppendEntries({ term: 4, leaderCommit: 4 })
    bench.receive({ ...request, entries: [...log, put] })
    expect(bench.sent('ClientReply')).toEqual([])
    expect(bench.factsOfKind('CommandSkipped')).toEqual([])
  })

  it('a copy of a server has independent sessions', () => {
    const bench = withSession()
    const copy = copyServer(bench.server)
    bench.receive(put1(2))
    expect(copy.sessions.get(logIndex(1))?.answers.size).toBe(0)
    expect(bench.server.sessions.get(logIndex(1))?.answers.size).toBe(1)
  })
})

/** A single-server leader with an open session for C1. */
function withSession(more: object = {}): ServerTestBench {
  const bench = createLeaderBench({ term: 4, servers: 1, settings: { ...settings, ...more } })
  return bench.receive(buildClientRequest(1, { kind: 'OpenSession' })).clearEffects()
}
const put1 = (serial: number, firstOpen = serial) =>
  buildClientRequest(serial, { kind: 'Put', key: 'x', value: `${serial}` }, { session: 1, firstOpen })

describe('sessions on the leader (§8)', () => {
  it('appends OpenSession to the log with the current session limit', () => {
    const bench = createLeaderBench({ term: 4, settings: { ...settings, mostSessions: 3 } })
    bench.receive(buildClientRequest(1, { kind: 'OpenSession' }))
    expect(bench.server.log.buffer[0]?.command).toEqual({ kind: 'OpenSession', most: 3 })
    expect(bench.sent('ClientReply')).toEqual([])
    expect(acknowledgeEntries(bench, 2).sent('ClientReply')).toMatchObject([
      { serial: 1, result: { kind: 'SessionOpened', session: 1 } },
    ])
    expect(bench.factsOfKind('SessionOpened')).toMatchObject([
      { client: 11, session: 1, rule: 'Thesis §6.3' },
    ])
  })

  it('a duplicate command is appended twice, applied once and answered twice', () => {
    const bench = withSession().receive(put1(2))
    bench.server.store.set('x', 'since then')
    bench.receive(put1(2))
    expect(bench.log).toBe('444')
    expect(bench.server.store.get('x')).toBe('since then')
    const done = { serial: 2, result: { kind: 'Done' } }
    expect(bench.sent('ClientReply')).toMatchObject([done, done])
    expect(bench.factsOfKind('CommandSkipped')).toMatchObject([{ index: 3, serial: 2, why: 'Repeated' }])
  })

  it('a duplicate command is applied twice without sessions', () => {
    const bench = createLeaderBench({ term: 4, servers: 1 }).receive(buildClientRequest(2))
    bench.server.store.set('x', 'since then')
    expect(bench.receive(buildClientRequest(2)).server.store.get('x')).toBe('1')
  })

  it('a new leader recognizes a retry', () => {
    const old = withSession().receive(put1(2))
    const entries = old.server.log.buffer
    const bench = createFollowerBench({ id: 1, term: 4, settings, servers: 2 })
    bench.receive({ ...buildAppendEntries({ term: 4, leaderCommit: 2 }), entries })
    bench.wait(200_000).receive({
      ...{ kind: 'RequestVoteReply', from: serverId(2), to: serverId(1), leader: null },
      ...{ term: term(5), voteGranted: true, requestTerm: term(5) },
    })
    bench.server.store.set('x', 'since then')
    bench.clearEffects().receive(put1(2))
    acknowledgeEntries(bench, 2)
    expect(bench.sent('ClientReply')).toMatchObject([{ serial: 2, result: { kind: 'Done' } }])
    expect(bench.server.store.get('x')).toBe('since then')
  })

  it('reports which client’s session was evicted', () => {
    const bench = withSession({ mostSessions: 1 })
    bench.receive({ ...buildClientRequest(1, { kind: 'OpenSession' }), from: clientId(12) }, put1(2))
    expect(bench.factsOfKind('SessionEnded')).toMatchObject([{ client: 11, session: 1 }])
    expect(bench.sent('ClientReply')[1]).toMatchObject({ serial: 2, result: { kind: 'SessionExpired' } })
    expect(bench.factsOfKind('CommandSkipped')).toMatchObject([{ serial: 2, why: 'SessionExpired' }])
    expect(bench.server.store.get('x')).toBeUndefined()
  })
})

describe('snapshots include sessions (§7, Thesis §6.3)', () => {
  /** A leader whose session and commands have been compacted into a snapshot. */
  const compacted = () => withSession({ snapshotAt: 2 }).receive(put1(2), put1(3, 2)).wait(0)

  it('restores cached results after a restart', () => {
    const { server } = compacted()
    expect(server.log.lastCompactedIndex).toBeGreaterThanOrEqual(2)
    const again = startServer(serverId(1), initialConfiguration([serverId(1)]), server)
    expect(again.sessions).toEqual(server.snapshot?.sessions)
    expect(again.sessions.get(logIndex(1))?.answers.get(2)).toEqual({ kind: 'Done' })
  })

  it('a follower recognizes retries after installing the snapshot', () => {
    const { server } = compacted()
    const { snapshot } = server
    if (snapshot === null) throw new Error('there is one')
    const bench = createFollowerBench({ term: 4, settings })
    const { lastIncludedIndex, lastIncludedTerm, bytes } = snapshot
    const request = buildInstallSnapshot({ term: 4, log: '44' })
    bench.receive({ ...request, lastIncludedIndex, lastIncludedTerm, bytes, done: true, snapshot })
    expect(bench.server.sessions).toEqual(snapshot.sessions)
    bench.server.store.set('x', 'since then')
    const repeated = entryOf({ serial: 2, session: 1 }, lastIncludedIndex + 1)
    bench.receive({
      ...buildAppendEntries({ term: 4, leaderCommit: lastIncludedIndex + 1 }),
      ...{ prevLogIndex: lastIncludedIndex, prevLogTerm: lastIncludedTerm, entries: [repeated] },
    })
    expect(bench.server.lastApplied).toBe(lastIncludedIndex + 1)
    expect(bench.server.store.get('x')).toBe('since then')
  })

  it('later session activity does not mutate the snapshot', () => {
    const bench = compacted()
    const before = JSON.stringify([...(bench.server.snapshot?.sessions ?? [])])
    const { snapshot } = bench.server
    bench.change({ snapshotAt: 0 }).receive(put1(4), buildClientRequest(5, { kind: 'OpenSession' }))
    expect(JSON.stringify([...(snapshot?.sessions ?? [])])).toBe(before)
  })
})
