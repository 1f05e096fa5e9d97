import { describe, expect, test } from 'vitest'
import { findServerWithCurrentMembership } from '#analysis/queries/cluster.ts'
import { logIndex, type Micros, serverId, term } from '#core/base/ids.ts'
import type { Role } from '#core/raft/model/server.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { IDLE_LEADER_STATE } from '../../pictures/testing/fixtures.ts'
import {
  describeRequiredMajority,
  formatCompactConfiguration,
  formatServerIdRanges,
  getMembershipStatus,
} from './members.ts'

type ServerView = Pick<
  ServerViewModel,
  'id' | 'state' | 'role' | 'currentTerm' | 'lastIndex' | 'lastTerm' | 'members' | 'leaderState'
>

const ids = (...numbers: number[]) => numbers.map(serverId)
const members = (index: number, voters: number[], next: number[] | null = null) => ({
  index: logIndex(index),
  voters: ids(...voters),
  next: next === null ? null : ids(...next),
  committed: true,
})
const server = (
  id: number,
  role: Role,
  currentTerm: number,
  configuration: ServerView['members'],
  overrides: Partial<ServerView> = {},
): ServerView => ({
  id: serverId(id),
  state: 'up',
  role,
  currentTerm: term(currentTerm),
  lastIndex: logIndex(1),
  lastTerm: term(1),
  members: configuration,
  leaderState: role === 'leader' ? IDLE_LEADER_STATE : null,
  ...overrides,
})

const first = members(0, [1, 2, 3])
const joint = members(4, [1, 2, 3], [2, 3, 4])

describe('the displayed configuration (§6)', () => {
  test('comes from the latest leader', () => {
    const servers = [
      server(1, 'leader', 1, first),
      server(2, 'leader', 3, joint),
      server(3, 'follower', 3, first),
    ]
    expect(findServerWithCurrentMembership(servers)?.id).toBe(2)
  })

  test('without a leader, comes from the most up-to-date log that has a configuration', () => {
    const servers = [
      server(1, 'follower', 2, first, { lastIndex: logIndex(9) }),
      server(2, 'candidate', 2, joint, { lastTerm: term(2) }),
      server(3, 'leader', 2, first, { state: 'down' }),
      server(4, 'follower', 2, members(0, []), { lastTerm: term(5) }),
    ]
    expect(findServerWithCurrentMembership(servers)?.id).toBe(2)
  })
})

describe('membership status', () => {
  const change = {
    target: ids(1, 2, 3, 5),
    learners: ids(5),
    round: 2,
    upTo: logIndex(7),
    due: 0 as Micros,
  }
  const clusterWith = (observer: ServerView) => [
    observer,
    ...[1, 2, 3, 4, 5]
      .filter((id) => id !== observer.id)
      .map((id) => server(id, 'follower', 1, id <= 3 ? first : members(0, []))),
  ]
  const statuses = (servers: readonly ServerView[]) =>
    [...servers]
      .sort((a, b) => a.id - b.id)
      .map((subject) => {
        const { membership, recognizedBy } = getMembershipStatus(servers, subject)
        const names = recognizedBy.map((id) => (id === subject.id ? 'itself' : `S${id}`))
        return names.length === 0 ? membership : `${membership} to ${names.join(', ')}`
      })

  test.for<[string, ServerView, readonly string[]]>([
    [
      'in the initial configuration',
      server(1, 'leader', 1, first),
      ['voter', 'voter', 'voter', 'outside', 'outside'],
    ],
    ['in joint consensus', server(1, 'leader', 1, joint), ['old', 'both', 'both', 'new', 'outside']],
    [
      'with a learner',
      server(1, 'leader', 1, first, { leaderState: { ...IDLE_LEADER_STATE, change } }),
      ['voter', 'voter', 'voter', 'outside', 'joining'],
    ],
  ])('%s', ([, observer, expected]) => {
    expect(statuses(clusterWith(observer))).toEqual(expected)
  })

  test('a server counts itself as a member until its removal is committed', () => {
    const removing = { ...members(4, [1, 2]), committed: false }
    expect(statuses(clusterWith(server(1, 'leader', 1, removing)))[2]).toBe('voter to itself')
    expect(statuses(clusterWith(server(1, 'leader', 1, { ...removing, committed: true })))[2]).toBe('outside')
  })

  test('without a leader, a server stays a member if its own later configuration includes it', () => {
    const ahead = server(1, 'follower', 1, members(4, [1, 2]), { lastIndex: logIndex(9) })
    const later = server(3, 'follower', 1, members(5, [1, 2, 3]))
    expect(statuses([ahead, server(2, 'follower', 1, first), later])).toEqual([
      'voter',
      'voter',
      'voter to itself',
    ])
  })

  test('names the leaders that count a server when they disagree (Figure 10)', () => {
    const [jumped, old] = [members(3, [1, 4, 5]), first]
    const all = (second: Role) => [
      server(1, 'leader', 1, jumped),
      server(2, 'follower', 2, old),
      server(3, second, 2, old),
      server(4, 'follower', 1, jumped),
      server(5, 'follower', 1, jumped),
    ]
    expect(statuses(all('candidate'))).toEqual(['voter', 'outside', 'outside', 'voter', 'voter'])
    expect(statuses(all('leader'))).toEqual([
      'voter',
      'voter to S3',
      'voter to itself',
      'voter to S1',
      'voter to S1',
    ])
  })

  test('a conflicting configuration at the same index is not a removal (2015 membership bug)', () => {
    const [added, removed] = [{ ...members(2, [1, 2, 3, 4, 5]), committed: false }, members(2, [2, 3, 4])]
    const servers = [
      server(1, 'candidate', 2, added),
      server(2, 'leader', 2, removed),
      server(3, 'follower', 2, removed),
      server(4, 'follower', 2, members(0, [1, 2, 3, 4])),
      server(5, 'follower', 2, added),
    ]
    expect(statuses(servers)).toEqual(['voter to itself', 'voter', 'voter', 'voter', 'voter to itself'])
  })
})

describe('the required majority', () => {
  const three = (configuration: ServerView['members']) =>
    [1, 2, 3].map((id) => server(id, id === 1 ? 'leader' : 'follower', 1, configuration))

  test('is omitted for the initial configuration', () => {
    expect(describeRequiredMajority(three(first))).toBe('')
  })

  test('is shown if there is a non-member or membership has changed', () => {
    expect(describeRequiredMajority([...three(first), server(4, 'follower', 0, members(0, []))])).toBe(
      '2 of S1–S3',
    )
    expect(describeRequiredMajority(three(members(5, [1, 2, 3])))).toBe('2 of S1–S3')
  })

  test('is shown per set in joint consensus', () => {
    expect(describeRequiredMajority(three(joint))).toBe('2 of S1–S3 and 2 of S2–S4')
  })

  test('is shown per leader if their configurations differ', () => {
    const servers = [server(1, 'leader', 1, first), server(4, 'leader', 2, members(3, [1, 2, 3, 4, 5]))]
    expect(describeRequiredMajority(servers)).toBe('S4: 3 of S1–S5, S1: 2 of S1–S3')
  })
})

test.for<[number[], string]>([
  [[1, 2, 3], 'S1–S3'],
  [[1, 2, 4, 5, 6, 9], 'S1, S2, S4–S6, S9'],
  [[7], 'S7'],
])('formats servers %j as ranges', ([set, text]) => {
  expect(formatServerIdRanges(set)).toBe(text)
})

test('formats a configuration compactly', () => {
  expect(formatCompactConfiguration(members(3, [1, 2, 3, 5]))).toBe('S1–3,5')
  expect(formatCompactConfiguration(members(3, [1, 2, 3], [1, 2]))).toBe('1–3+1,2')
})

test('a server is removed once a leader that has stepped down has committed that', () => {
  const last = members(5, [2, 4])
  const removed = server(3, 'follower', 1, joint)
  const servers = [
    server(2, 'follower', 1, { ...last, committed: false }, { lastIndex: logIndex(5) }),
    removed,
  ]
  expect(getMembershipStatus(servers, removed).membership).toBe('both')
  expect(getMembershipStatus([...servers, server(1, 'follower', 1, last)], removed).membership).toBe(
    'outside',
  )
})
