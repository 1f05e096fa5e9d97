import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { millis, type ServerId, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { World } from '#core/simulation/world.ts'
import type { ClusterSummary, ServerSummary } from './cluster.ts'
import { listPartitionSides } from './partition.ts'
import { summarizeCluster } from './world.ts'

const ids = (...all: number[]): ServerId[] => all.map(serverId)
const partition = (...groups: number[][]): Intervention => ({
  kind: 'Partition',
  groups: groups.map((group) => ids(...group)),
})
const cut = (from: number, to: number): Intervention => ({
  kind: 'Cut',
  from: serverId(from),
  to: serverId(to),
})
const crash = (server: number): Intervention => ({ kind: 'Crash', server: serverId(server) })

/** Returns a new cluster just after `acts`, before any server has timed out. */
function worldAfter(servers: number, acts: readonly Intervention[]): World {
  const script = acts.map((act, i) => ({ at: millis(1 + i), skip: 0, act }))
  const world = new World({ ...DEFAULT_SCENARIO, servers, script })
  while (world.interventionCount < script.length) world.advance()
  return world
}

const clusterAfter = (servers: number, ...acts: Intervention[]) =>
  summarizeCluster(worldAfter(servers, acts).snapshot())

const describeSides = (cluster: ClusterSummary): string[] =>
  listPartitionSides(cluster).map(
    ({ servers, majorityStatus, voters }) =>
      `${servers.join('')} ${majorityStatus}${voters ? ` ${voters.running}/${voters.total}` : ''}`,
  )

test.for([
  ['two sides', 5, [partition([1, 2])], ['12 minority 2/5', '345 majority 3/5']],
  ['a crash', 5, [partition([1, 2]), crash(3)], ['12 minority 2/5', '345 minority 2/5']],
  ['an even split', 4, [partition([1, 3])], ['13 neither 2/4', '24 neither 2/4']],
  ['three sides', 5, [partition([1, 2], [3])], ['12 minority 2/5', '3 minority 1/5', '45 minority 2/5']],
  ['servers linked only through a third', 3, [cut(1, 2), cut(2, 1)], []],
  ['a server that can only listen', 3, [cut(1, 2), cut(1, 3)], []],
  ['a cut inside the larger side', 5, [partition([1, 2]), cut(3, 4)], ['12 minority 2/5']],
] as const)('%s', ([, servers, acts, expected]) => {
  expect(describeSides(clusterAfter(servers, ...acts))).toEqual(expected)
})

/** Returns five servers split into S1, S2 and S3, S4, S5, with the configuration that `known` gives for each. */
function splitWithMembers(
  known: (id: number) => readonly [voters: number[], next?: number[]],
): ClusterSummary {
  const cluster = clusterAfter(5, partition([1, 2]))
  const servers = cluster.servers.map((server): ServerSummary => {
    const [voters, next] = known(server.id)
    return {
      ...server,
      members: { ...server.members, voters: ids(...voters), next: next ? ids(...next) : null },
    }
  })
  return { ...cluster, servers }
}

test('servers that are not voters do not count', () => {
  const cluster = splitWithMembers((id) => [id <= 3 ? [1, 2, 3] : []])
  expect(describeSides(cluster)).toEqual(['12 majority 2/3', '345 minority 1/3'])
})

test('joint consensus needs a majority of both configurations (§6)', () => {
  expect(
    describeSides(
      splitWithMembers(() => [
        [1, 2, 3],
        [1, 2, 3, 4, 5],
      ]),
    ),
  ).toEqual(['12 neither', '345 neither'])
  expect(
    describeSides(
      splitWithMembers(() => [
        [2, 3, 4],
        [3, 4, 5],
      ]),
    ),
  ).toEqual(['12 minority', '345 majority'])
})

test('a direct switch between configurations can leave two majorities (Figure 10)', () => {
  const cluster = splitWithMembers((id) => [id <= 2 ? [1, 2, 3] : [1, 2, 3, 4, 5]])
  expect(describeSides(cluster)).toEqual(['12 majority 2/3', '345 majority 3/5'])
})

test('a side claims only what holds in the configuration of each of its servers', () => {
  const cluster = splitWithMembers((id) => [id === 1 ? [1, 2, 3] : id === 5 ? [1, 2, 3, 4, 5] : [1, 2, 3, 4]])
  expect(describeSides(cluster)).toEqual(['12 disputed', '345 disputed'])
  const agreeing = splitWithMembers((id) => [id === 5 ? [2, 3, 4, 5] : [1, 2, 3, 4, 5]])
  expect(describeSides(agreeing)).toEqual(['12 minority 2/5', '345 majority'])
})

const faultyCluster = fc.integer({ min: 2, max: 7 }).chain((servers) => {
  const id = fc.integer({ min: 1, max: servers })
  return fc.record({
    servers: fc.constant(servers),
    groups: fc.array(fc.integer({ min: 0, max: 2 }), { minLength: servers, maxLength: servers }),
    cuts: fc.array(
      fc.tuple(id, id).filter(([from, to]) => from !== to),
      { maxLength: 2 },
    ),
    crashes: fc.uniqueArray(id, { maxLength: 2 }),
  })
})

test('in simulation, a side elects a leader exactly if it is labeled a majority, and no message leaves it', {
  tags: 'slow',
}, async () => {
  const shares = new Set<string>()
  await fc.assert(
    fc.property(faultyCluster, ({ servers, groups, cuts, crashes }) => {
      const drawn = [0, 1, 2].map((n) => groups.flatMap((group, i) => (group === n ? [i + 1] : [])))
      const world = worldAfter(servers, [
        partition(...drawn.filter((group) => group.length > 0)),
        ...cuts.map(([from, to]) => cut(from, to)),
        ...crashes.map(crash),
      ])
      const sides = listPartitionSides(summarizeCluster(world.snapshot()))
      const leaders = new Set<ServerId>()
      while (world.nextAt() < millis(3000) && world.advance())
        for (const { id, server } of world.hosts) if (server.role === 'leader') leaders.add(id)
      for (const side of sides) {
        shares.add(side.majorityStatus)
        expect(side.servers.some((id) => leaders.has(id))).toBe(side.majorityStatus === 'majority')
        for (const outsider of world.ids().filter((id) => !side.servers.includes(id)))
          expect(
            side.servers.every(
              (id) => world.network.isCut(id, outsider) && world.network.isCut(outsider, id),
            ),
          ).toBe(true)
      }
    }),
    { seed: 1, numRuns: 150 },
  )
  expect(shares).toEqual(new Set(['majority', 'minority', 'neither']))
})
