import { describe, expect, it } from 'vitest'
import { serverId } from '../../base/ids.ts'
import { buildClusterConfiguration } from '../testing/membership-fixtures.ts'
import {
  hasQuorum,
  highestValueReachedByQuorum,
  isSameConfiguration,
  isVoter,
  listVoters,
  majoritySize,
  NO_CONFIGURATION,
} from './configuration.ts'

const ids = (list: readonly number[]) => list.map(serverId)

it.each([
  [1, 1],
  [2, 2],
  [3, 2],
  [4, 3],
  [5, 3],
  [9, 5],
])('a majority of %i servers is %i', (servers, majority) => {
  expect(majoritySize(ids(Array.from({ length: servers }, (_, i) => i + 1)))).toBe(majority)
})

describe('quorums (§6)', () => {
  it.each([
    { voters: [1, 2, 3], next: null, agree: [1, 2], quorum: true, why: 'a majority' },
    { voters: [1, 2, 3], next: null, agree: [1, 4, 5], quorum: false, why: 'those outside do not count' },
    { voters: [1, 2, 3, 4], next: null, agree: [1, 2], quorum: false, why: 'half is no majority' },
    {
      voters: [1, 2, 3],
      next: [1, 4, 5],
      agree: [1, 4, 5],
      quorum: false,
      why: 'a majority of the union only',
    },
    {
      voters: [1, 2, 3],
      next: [1, 4, 5],
      agree: [1, 2, 3],
      quorum: false,
      why: 'all the old ones, too few new ones',
    },
    { voters: [1, 2, 3], next: [1, 4, 5], agree: [1, 2, 4], quorum: true, why: 'majorities of both' },
    {
      voters: [1, 2, 3],
      next: [4, 5, 6],
      agree: [1, 2, 4, 5],
      quorum: true,
      why: 'of two sets that share no server',
    },
    { voters: [1, 2, 3], next: [4], agree: [1, 2, 3], quorum: false, why: 'without the only new one' },
    {
      voters: [1, 2, 3, 4],
      next: [1, 2],
      agree: [1, 2],
      quorum: false,
      why: 'all the new ones, half the old',
    },
    { voters: [], next: null, agree: [1, 2, 3], quorum: false, why: 'there are no members' },
  ])('voters $voters, next $next, agreeing $agree: $quorum ($why)', ({ voters, next, agree, quorum }) => {
    expect(hasQuorum(buildClusterConfiguration(voters, next), (id) => agree.includes(id))).toBe(quorum)
  })

  it.each([
    { values: [5, 4, 3, 9, 9], voters: [1, 2, 3], next: null, value: 4 },
    { values: [5, 4, 3, 2, 9], voters: [1, 2, 3, 4], next: null, value: 3 },
    { values: [5, 4, 0, 9, 0], voters: [1, 2, 3], next: [1, 4, 5], value: 4 },
    { values: [9, 9, 0, 1, 0], voters: [1, 2, 3], next: [1, 4, 5], value: 1 },
    { values: [9, 0, 0, 9, 9], voters: [1, 2, 3], next: [1, 4, 5], value: 0 },
    { values: [9, 9, 9, 9, 9], voters: [], next: null, value: 0 },
  ])(
    'values $values, voters $voters, next $next: the quorum value is $value',
    ({ values, voters, next, value }) => {
      expect(
        highestValueReachedByQuorum(buildClusterConfiguration(voters, next), (id) => values[id - 1] ?? 0),
      ).toBe(value)
    },
  )

  it('highestValueReachedByQuorum is consistent with hasQuorum', () => {
    const sets = [[1], [1, 2], [1, 2, 3], [2, 3, 4], [1, 2, 3, 4], [3, 4]]
    const differences: unknown[] = []
    let compared = 0
    for (const voters of sets)
      for (const next of [null, ...sets])
        for (let code = 0; code < 81; code++) {
          const amountOf = (id: number) => Math.floor(code / 3 ** (id - 1)) % 3
          const configuration = buildClusterConfiguration(voters, next)
          const reached = [2, 1, 0].find((value) => hasQuorum(configuration, (id) => amountOf(id) >= value))
          if (highestValueReachedByQuorum(configuration, amountOf) !== reached)
            differences.push([voters, next, code])
          compared++
        }
    expect(differences).toEqual([])
    expect(compared).toBe(6 * 7 * 81)
  })
})

describe('configurations', () => {
  it.each([
    { voters: [1, 2], next: null, all: [1, 2] },
    { voters: [2, 3], next: [1, 3, 5], all: [1, 2, 3, 5] },
    { voters: [10], next: [2], all: [2, 10] },
  ])('lists the voters of $voters and $next as $all', ({ voters, next, all }) => {
    const configuration = buildClusterConfiguration(voters, next)
    expect(listVoters(configuration)).toEqual(all)
    for (let id = 1; id <= 10; id++) expect(isVoter(configuration, serverId(id))).toBe(all.includes(id))
  })

  it.each([
    { one: buildClusterConfiguration([1, 2]), two: buildClusterConfiguration([1, 2]), same: true },
    { one: buildClusterConfiguration([1, 2]), two: buildClusterConfiguration([1, 3]), same: false },
    { one: buildClusterConfiguration([1, 2]), two: buildClusterConfiguration([1, 2, 3]), same: false },
    { one: buildClusterConfiguration([1, 2], [3]), two: buildClusterConfiguration([1, 2], [3]), same: true },
    { one: buildClusterConfiguration([1, 2], [3]), two: buildClusterConfiguration([1, 2]), same: false },
    { one: buildClusterConfiguration([1, 2], [3]), two: buildClusterConfiguration([1, 2], [4]), same: false },
    { one: NO_CONFIGURATION, two: buildClusterConfiguration([]), same: true },
  ])('isSameConfiguration of $one and $two is $same', ({ one, two, same }) => {
    expect([isSameConfiguration(one, two), isSameConfiguration(two, one)]).toEqual([same, same])
  })
})
