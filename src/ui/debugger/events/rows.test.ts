import { expect, onTestFinished, test } from 'vitest'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { activateDisplayFormat } from '#core/base/display-format.ts'
import { type Micros, serverId, term, WORKLOAD_CLIENT_ID } from '#core/base/ids.ts'
import type { FactRecord, ServerStatusChange } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { buildEventListSlice, type EventListFilter, findServerLeadershipTermAtEvent } from './rows.ts'

const crashed = (server: number): Fact => ({
  kind: 'ServerCrashed',
  server: serverId(server),
  lastIndex: 0 as never,
  unwritten: 0,
})
const moved = (server: number): Fact => ({
  kind: 'TermAdopted',
  server: serverId(server),
  rule: '§5.1',
  oldTerm: term(1),
  term: term(2),
  role: 'follower',
  from: serverId(9),
  message: 'RequestVote',
})
const quiet: Fact = {
  kind: 'HeartbeatAccepted',
  server: serverId(4),
  rule: '§5.2',
  leader: serverId(1),
  upTo: 0 as never,
}

const ALL = { importance: 'all', server: null } as const
const NOTABLE = { importance: 'notable', server: null } as const

const record = (event: number, fact: Fact): FactRecord => ({
  event,
  at: event as Micros,
  cause: event - 1,
  fact,
})
/** Every tenth fact is notable. */
const facts = Array.from({ length: 300 }, (_, i) => record(i, i % 10 === 0 ? crashed(1) : moved(2)))

const at = (eventCount: number, own: readonly Fact[] = []) => {
  const event = eventCount - 1
  return {
    eventCount,
    lastEvent: { event, at: event as Micros, cause: event - 1, trigger: null as never, facts: own },
  }
}

test('lists past rows, the current event, then recorded future rows', () => {
  const { rows, hasEarlier, isTruncated } = buildEventListSlice(facts, at(100), {
    pastFactCount: 100,
    filter: ALL,
  })
  const tenses = rows.map(({ tense }) => tense)
  expect(tenses).toEqual([...Array(39).fill('past'), 'now', ...Array(8).fill('ahead')])
  expect(rows[39]?.event).toBe(99)
  expect({ hasEarlier, isTruncated }).toEqual({ hasEarlier: true, isTruncated: false })
})

test('the key events filter keeps only notable facts', () => {
  const { rows } = buildEventListSlice(facts, at(100), { pastFactCount: 100, filter: NOTABLE })
  expect(rows.map(({ event }) => event).filter((event) => event % 10 !== 0)).toEqual([])
  expect(rows.filter(({ tense }) => tense === 'past')).toHaveLength(10)
})

test('expanding the current event adds its routine facts without duplicates', () => {
  const { rows } = buildEventListSlice(facts, at(100, [moved(2), quiet]), {
    pastFactCount: 100,
    filter: NOTABLE,
    expandCurrent: true,
  })
  const now = rows.filter(({ tense }) => tense === 'now')
  expect(now.map(({ sentence }) => sentence.subject)).toEqual(['S2', 'S4'])
  expect(new Set(rows.map(({ key }) => key)).size).toBe(rows.length)
})

test('a current event without facts still gets a row', () => {
  const idle = {
    ...at(100),
    lastEvent: { ...at(100).lastEvent, trigger: { kind: 'Client', client: WORKLOAD_CLIENT_ID } as never },
  }
  const now = buildEventListSlice(facts, idle, {
    pastFactCount: 100,
    filter: NOTABLE,
    expandCurrent: true,
  }).rows.filter(({ tense }) => tense === 'now')
  expect(now.map(({ event, sentence }) => [event, formatEventSentenceAsText(sentence)])).toEqual([
    [99, `${sourceText('sentNoCommandStatement', { client: 'C2' })} ${sourceText('tooManyWaiting')}`],
  ])
})

test('narrowed to a server, lists its facts before and after the current event', () => {
  const list = (filter: EventListFilter) =>
    buildEventListSlice(facts, at(35), { pastFactCount: 35, filter }).rows
  const events = list({ ...ALL, server: serverId(1) }).map(({ event }) => event)
  expect(events).toEqual([0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 100, 110])
  expect(list({ ...NOTABLE, server: serverId(2) })).toEqual([])
})

test('shows a gap instead of older rows while the preceding facts are loading', () => {
  const known = facts.slice(0, 50)
  const { rows, hasEarlier, isPastLoading, isTruncated } = buildEventListSlice(
    known,
    at(300, [moved(2), quiet]),
    {
      pastFactCount: 50,
      filter: ALL,
      expandCurrent: true,
      isLoading: true,
    },
  )
  expect(rows.map(({ event, tense }) => [event, tense])).toEqual([
    [299, 'now'],
    [299, 'now'],
  ])
  expect({ hasEarlier, isPastLoading, isTruncated }).toEqual({
    hasEarlier: true,
    isPastLoading: true,
    isTruncated: false,
  })
  const held = buildEventListSlice(known, at(300), {
    pastFactCount: 50,
    filter: ALL,
    expandCurrent: true,
    pinnedFirst: 20,
    isLoading: true,
  })
  expect([held.rows.length, held.rows.at(-1)?.event, held.isPastLoading, held.isTruncated]).toEqual([
    30,
    49,
    false,
    true,
  ])
})

test('a pinned list keeps its first row and is truncated if the current event is far ahead', () => {
  const near = buildEventListSlice(facts, at(100), { pastFactCount: 100, filter: ALL, pinnedFirst: 30 })
  expect([near.rows[0]?.event, near.firstFactIndex, near.isTruncated]).toEqual([30, 30, false])
  const far = buildEventListSlice(facts, at(300), {
    pastFactCount: 300,
    filter: ALL,
    expandCurrent: true,
    pinnedFirst: 0,
  })
  expect([far.rows[0]?.event, far.hasEarlier, far.isTruncated]).toEqual([0, false, true])
  expect(far.rows.every(({ tense }) => tense === 'past')).toBe(true)
})

test('a server counts as leader from its election until its next status change', () => {
  const condition = (
    event: number,
    server: number,
    role: ServerStatusChange['role'],
    t: number,
  ): ServerStatusChange => ({
    event,
    at: event as Micros,
    server: serverId(server),
    role,
    term: t,
    state: 'up',
  })
  const conditions = [
    condition(-1, 1, 'follower', 0),
    condition(-1, 2, 'follower', 0),
    condition(5, 1, 'leader', 3),
    condition(7, 2, 'candidate', 4),
    condition(9, 1, 'follower', 4),
  ]
  const terms = [4, 5, 8, 9].map((event) => findServerLeadershipTermAtEvent(conditions, serverId(1), event))
  expect(terms).toEqual([null, 3, 3, null])
  expect(findServerLeadershipTermAtEvent(conditions, serverId(3), 9)).toBeNull()
})

test.for([
  ['S0', 'S1', 'S2'],
  ['S3', 'S1', 'S2'],
  ['a', 'b', 'c'],
  ['Sam', 'C1', 'S10'],
])('a row belongs to its server, whatever a trace calls it: %s %s %s', (names) => {
  onTestFinished(activateDisplayFormat({ serverNames: names }))
  const records = [1, 2, 3].map((server, i) => record(i, crashed(server)))
  const { rows } = buildEventListSlice(records, at(2, [crashed(2)]), {
    pastFactCount: 2,
    filter: ALL,
    expandCurrent: true,
  })
  expect(rows.map(({ server, sentence }) => [server, sentence.subject])).toEqual(
    names.map((name, i) => [i + 1, name]),
  )
})
