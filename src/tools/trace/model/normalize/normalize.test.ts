import { describe, expect, test } from 'vitest'
import { checkTrace } from '../checks/checker.ts'
import { NO_VOTE, UNKNOWN_SERVER_STATE } from '../events/event.ts'
import { parseTraceLines } from '../testing/helpers.ts'
import { parseTraceMapping, type TRACE_CONVENTION_CHOICES, type TraceMapping } from './conventions.ts'

const start = (node: number, more = {}) => ({
  node,
  event: 'start',
  term: 0,
  role: 'follower',
  log: [],
  ...more,
})
const state = (more: object) => ({ node: 2, event: 'state', ...more })
const receive = (type: string, msg: object, more = {}) => ({
  node: 2,
  event: 'recv',
  peer: 1,
  type,
  msg,
  ...more,
})
const append = (prevLogIndex: number, prevLogTerm: number, entries: number[], more = {}) =>
  receive(
    'AppendEntries',
    { term: 1, prevLogIndex, prevLogTerm, entries, leaderCommit: 0 },
    { term: 1, ...more },
  )
const lastEvent = (lines: readonly object[], mapping?: TraceMapping) =>
  parseTraceLines(lines, mapping).events.at(-1)

/** A 0-based follower stores its first entry. */
const ZERO_BASED = [start(2), append(-1, -1, [1], { log: [1] })]
/** A follower has four entries, and then shows `log` after a snapshot of three. */
const compaction = (log: number[], more = {}) => [
  start(2),
  append(0, 0, [1, 1, 1, 1], { log: [1, 1, 1, 1], commit: 3 }),
  state({ snap: [3, 1], log, ...more }),
]
const lengthAsLastLogIndex = [2, 3, 4].flatMap((term) => [
  { node: 2, event: 'timeout', term },
  { ...receive('RequestVote', { term, lastLogIndex: 1, lastLogTerm: 1 }), event: 'send' },
])
const loggedEarly = [start(2), append(0, 0, [1], { term: 0 }), state({ term: 1, log: [1] })]
const twoClusters = [1, 2].flatMap(() => [
  start(1),
  start(2),
  { node: 1, event: 'timeout', term: 1 },
  state({ term: 1 }),
])

interface ConventionCase {
  readonly lines: readonly object[]
  /** Reads the value that the convention affects. */
  readonly read: (trace: ReturnType<typeof parseTraceLines>) => unknown
  /** The convention's value and the result of `read`, first as inferred and then as overridden. */
  readonly inferred: readonly [unknown, unknown]
  readonly overridden: readonly [unknown, unknown]
}

const CONVENTION_CASES: Record<keyof typeof TRACE_CONVENTION_CHOICES, ConventionCase> = {
  firstIndex: {
    lines: [...ZERO_BASED, append(0, 1, [])],
    read: ({ events }) => events.at(-1)?.message,
    inferred: [0, { prev: { index: 1 } }],
    overridden: [1, { prev: { index: 0 } }],
  },
  firstCommitIndex: {
    lines: [...ZERO_BASED, state({ commit: 1 })],
    read: ({ events }) => events.at(-1)?.after.commit,
    inferred: [1, 1],
    overridden: [0, 2],
  },
  firstVoteIndex: {
    lines: [...ZERO_BASED, ...lengthAsLastLogIndex],
    read: ({ events }) => events.at(-1)?.message,
    inferred: [1, { last: { index: 1 } }],
    overridden: [0, { last: { index: 2 } }],
  },
  firstAppliedIndex: {
    lines: [...ZERO_BASED, { node: 2, event: 'apply', index: 1 }],
    read: ({ events }) => events.at(-1)?.index,
    inferred: [1, 1],
    overridden: [0, 2],
  },
  firstTerm: {
    lines: [start(2, { term: -1 }), state({ term: 0 })],
    read: ({ events }) => events.at(-1)?.after.term,
    inferred: [0, 1],
    overridden: [1, 0],
  },
  dummyEntry: {
    lines: [start(2, { log: [0] })],
    read: ({ events }) => events.at(-1)?.after.log?.length,
    inferred: [true, 0],
    overridden: [false, 1],
  },
  snapshotLayout: {
    lines: compaction([1, 1]),
    read: ({ events }) => events.at(-1)?.after.log?.length,
    inferred: ['dummy', 4],
    overridden: ['after', 5],
  },
  logsBeforeHandling: {
    lines: loggedEarly,
    read: ({ events }) => events[1]?.isLoggedBeforeHandling,
    inferred: [true, true],
    overridden: [false, false],
  },
  timeUnit: {
    lines: [start(2, { t: 1.7e12 })],
    read: ({ events }) => events[0]?.at,
    inferred: ['ms', 1.7e15],
    overridden: ['us', 1.7e12],
  },
  splitRuns: {
    lines: twoClusters,
    read: ({ runs }) => runs.length,
    inferred: [true, 2],
    overridden: [false, 1],
  },
  linesLost: {
    lines: ZERO_BASED,
    read: ({ events }) => events[1]?.followsGap,
    inferred: [false, false],
    overridden: [true, true],
  },
}

describe.each(Object.entries(CONVENTION_CASES))('%s', (key, { lines, read, inferred, overridden }) => {
  const parse = (mapping: TraceMapping) => {
    const trace = parseTraceLines(lines, mapping)
    return [trace.conventions[key as keyof TraceMapping], read(trace)]
  }
  test('is inferred', () => expect(parse({})).toMatchObject(inferred))
  test('can be overridden', () =>
    expect(parse(parseTraceMapping({ [key]: overridden[0] }))).toMatchObject(overridden))
})

test('a mapping with an unknown setting or value is rejected with the choices', () => {
  expect(() => parseTraceMapping({ firstindex: 0 })).toThrow('There is no setting "firstindex".')
  expect(() => parseTraceMapping({ firstTerm: 2 })).toThrow('"firstTerm" cannot be 2. Use one of 1, 0.')
  expect(() => parseTraceMapping({ roles: { boss: 'chief' } })).toThrow('"roles.boss" cannot be "chief".')
})

describe('a log after a snapshot', () => {
  test.each([
    ['after', [1]],
    ['dummy', [1, 1]],
    ['whole', [1, 1, 1, 1]],
  ])('is aligned in the layout %s', (snapshotLayout, log) => {
    const { conventions, events } = parseTraceLines(compaction(log))
    expect(conventions).toMatchObject({ snapshotLayout })
    expect(events.at(-1)?.after.log).toMatchObject({ lastCompactedIndex: 3, length: 4 })
  })

  test('is unknown if it keeps some entries from before the snapshot', () => {
    const trace = parseTraceLines(compaction([1, 1, 1]))
    expect(trace.conventions.snapshotLayout).toBe('unlogged')
    expect(trace.events.at(-1)?.after.log).toBeNull()
    expect(checkTrace(trace).unchecked.map(({ missing }) => missing)).toContain('log')
  })

  test('can keep such entries if logFrom says where it starts', () => {
    expect(lastEvent(compaction([1, 1, 1], { logFrom: 2 }))?.after.log).toMatchObject({
      lastCompactedIndex: 3,
      length: 4,
    })
  })
})

test('a higher term on the next line is no warning if lines are logged before handling', () => {
  const lines = [...loggedEarly, append(1, 1, [1]), append(2, 1, [], { log: [1, 1] })]
  expect(checkTrace(parseTraceLines(lines)).findings).toEqual([])
})

describe('roles', () => {
  const election = (follower: unknown, candidate: unknown, leader: unknown) => [
    start(2, { role: follower }),
    { node: 2, event: 'timeout', term: 1, role: candidate },
    state({ role: leader }),
  ]
  const rolesIn = (lines: readonly object[], mapping?: TraceMapping) =>
    parseTraceLines(lines, mapping).events.map(({ after }) => after.role)

  test.each([
    ['numbers from Go’s iota', 0, 1, 2],
    ['numbers in another order', 2, 1, 0],
    [
      'Rust variants with data',
      'Follower { leader: Some(1) }',
      'Candidate(Votes { for_leader: 1 })',
      'Leader(State { followers: [1] })',
    ],
    ['qualified enum names', 'Role.FOLLOWER', 'Role.CANDIDATE', 'Role.LEADER'],
    ['private names', 'backup', 'hopeful', 'primary'],
  ])('can be %s', (_, follower, candidate, leader) => {
    expect(rolesIn(election(follower, candidate, leader))).toEqual(['follower', 'candidate', 'leader'])
  })

  test('are unknown if nothing shows their meaning, unless they are mapped', () => {
    expect(rolesIn([state({ role: 7 })])).toEqual([null])
    expect(rolesIn([state({ role: 7 })], { roles: { 7: 'leader' } })).toEqual(['leader'])
  })
})

describe('messages', () => {
  const request = {
    kind: 'AppendEntries',
    term: 3,
    prev: { index: 5, term: 2 },
    entries: [{ term: 3 }],
    leaderCommit: 4,
  }

  test.each([
    ['underscores', { _term: 3, _prev_log_index: 5, _prev_log_term: 2, _entries: [3], _leader_commit: 4 }],
    ['abbreviations', { leaderTerm: 3, prevIdx: 5, prevTerm: 2, batch: [3], commitIdx: 4 }],
    ['initials', { term: 3, pLI: 5, pLT: 2, entries: [3], lC: 4 }],
    ['nested objects', { term: 3, prevLog: { index: 5, term: 2 }, entries: [3], leaderCommit: 4 }],
  ])('can have field names with %s', (_, msg) => {
    expect(lastEvent([receive('AppendEntries', msg)])?.message).toMatchObject(request)
  })

  test('can have private names that a mapping explains', () => {
    const lines = [receive('Push', { a: 3, b: 5, c: 2, d: [3], e: 4 })]
    const fields = { a: 'term', b: 'prevLogIndex', c: 'prevLogTerm', e: 'leaderCommit' } as const
    expect(lastEvent(lines)?.message).toMatchObject({ kind: 'Other', isKnown: false })
    expect(lastEvent(lines, { types: { Push: 'AppendEntries' }, fields })?.message).toMatchObject(request)
  })

  test('of an unknown type are recognized by their fields', () => {
    const { conventions } = parseTraceLines([receive('Ballot', { term: 1, lastLogIndex: 0, lastLogTerm: 0 })])
    expect(conventions.types).toEqual({ Ballot: 'RequestVote' })
  })

  test('can omit zero values, as protobuf’s JSON encoders do', () => {
    const full = { term: 3, prevLogIndex: 5, prevLogTerm: 2, entries: [3], leaderCommit: 4 }
    const lines = [
      receive('AppendEntries', full, { reply: { term: 3, success: true } }),
      receive('AppendEntries', { term: 3 }, { reply: { term: 3 } }),
    ]
    expect(lastEvent(lines)).toMatchObject({
      message: { prev: { index: 0, term: 0 }, entries: [], leaderCommit: 0 },
      reply: { success: false },
    })
  })

  test('have an unknown value for an omitted field if the program writes zeros elsewhere', () => {
    expect(lastEvent([append(0, 0, []), receive('AppendEntries', { term: 1 })])?.message).toMatchObject({
      prev: null,
      leaderCommit: null,
    })
  })

  test('have unknown values for fields that never appear', () => {
    expect(lastEvent([receive('AppendEntries', { x: 1 })])?.message).toMatchObject({
      term: null,
      prev: null,
      entries: null,
      leaderCommit: null,
    })
  })

  test('without a peer come from the leader of their term, if there is one', () => {
    const anonymous = append(0, 0, [], { peer: undefined })
    expect(lastEvent([state({ node: 1, term: 1, role: 'leader' }), anonymous])?.peer).toBe(0)
    expect(lastEvent([state({ node: 1, term: 2, role: 'leader' }), anonymous])?.peer).toBe(-1)
  })
})

describe('state', () => {
  test('is unknown until a line shows it', () => {
    expect(lastEvent([state({})])?.after).toEqual(UNKNOWN_SERVER_STATE)
    expect(lastEvent([state({ term: 2 }), state({})])?.after).toEqual({ ...UNKNOWN_SERVER_STATE, term: 2 })
  })

  test.each([null, -1, '', 'None', 0])('has no vote if votedFor is %j', (vote) => {
    expect(lastEvent([state({ vote })])?.after.vote).toBe(NO_VOTE)
  })

  test('has a vote for server 0 if there is such a server', () => {
    expect(lastEvent([start(0), state({ term: 1, vote: 0 })])?.after.vote).toBe(0)
  })
})

describe('the run field', () => {
  const linesByRun = (...lines: readonly object[]) =>
    parseTraceLines(lines).runs.map(({ events }) => events.map(({ line }) => line))

  test('separates interleaved clusters', () => {
    const [a, b] = [{ run: 'a' }, { run: 'b' }]
    expect(linesByRun(start(2, a), start(2, b), state(a), state(b))).toEqual([
      [1, 3],
      [2, 4],
    ])
  })

  test('does not move a server that outlives its test into the next one', () => {
    const [a, b] = [{ run: 'a' }, { run: 'b' }]
    expect(
      linesByRun(start(1, a), start(2, a), start(1, b), state({ ...b, term: 5 }), start(2, b), state(b)),
    ).toEqual([
      [1, 2, 4],
      [3, 5, 6],
    ])
  })
})
