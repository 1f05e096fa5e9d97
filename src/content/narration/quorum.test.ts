import { expect, test } from 'vitest'
import { summarizeCluster } from '#analysis/queries/world.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { findNoQuorumWarning } from './facts/quorum-warning.ts'
import { describeRunningVoterShortage } from './quorum.ts'

/** Builds a cluster from one letter per server: `u`p, `p`aused, `d`own or `l`eader. */
function cluster(states: string, countMinority = false) {
  const settings = { ...DEFAULT_SETTINGS, countMinority }
  const world = new World({ seed: 1, servers: states.length, settings, initial: null, script: [] })
  for (const [i, host] of world.hosts.entries()) {
    host.up = states[i] !== 'd'
    host.paused = states[i] === 'p'
    if (states[i] === 'l') host.server.role = 'leader'
  }
  return summarizeCluster(world)
}

test.for([
  ['uuudd', undefined, undefined],
  ['uuddd', 'noLeaderPossible', { count: 2, size: 5, needed: 3 }],
  ['upddu', 'noLeaderPossible', { count: 2, size: 5, needed: 3 }],
  ['luddd', 'noMajorityUp', { count: 2, size: 5, needed: 3 }],
  ['ud', 'noLeaderPossible', { count: 1, size: 2, needed: 2 }],
  ['ppd', 'noLeaderPossible', { count: 0, size: 3, needed: 2 }],
  ['d', 'everyServerDown', undefined],
] as const)('%s: %s', ([states, id, shortage]) => {
  const warning = findNoQuorumWarning(cluster(states))
  expect({ id: warning?.id, shortage: warning?.values.shortage }).toMatchObject({ id, shortage })
})

test('reports no quorum loss if a bug lets a minority decide', () => {
  expect(findNoQuorumWarning(cluster('uuddd', true))).toBeNull()
})

const describeShortage = (count: number, size: number) =>
  describeRunningVoterShortage({ set: 'only', count, size, needed: (size + 1) / 2 }, size)

test('the verb is singular if either number is 1', () => {
  expect([describeShortage(0, 1), describeShortage(0, 3), describeShortage(1, 3)]).toMatchInlineSnapshot(`
    [
      "0 of 1 server is up; a quorum requires 1.",
      "0 of 3 servers are up; a quorum requires 2.",
      "1 of 3 servers is up; a quorum requires 2.",
    ]
  `)
})
