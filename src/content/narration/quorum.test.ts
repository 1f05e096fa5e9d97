import { expect, test } from 'vitest'
import { summarizeCluster } from '#analysis/queries/world.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import { World } from '#core/simulation/world.ts'
import { formatNoQuorumWarning } from './quorum.ts'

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
  ['uuudd', null],
  ['uuddd', 'No leader possible: 2 of 5 servers are up; a quorum requires 3.'],
  ['upddu', 'No leader possible: 2 of 5 servers are up; a quorum requires 3.'],
  ['luddd', 'No majority: 2 of 5 servers are up; a quorum requires 3.'],
  ['ud', 'No leader possible: 1 of 2 servers is up; a quorum requires 2.'],
  ['ppd', 'No leader possible: 0 of 3 servers are up; a quorum requires 2.'],
  ['d', 'No leader possible: every server is down.'],
] as const)('%s: %s', ([states, sentence]) => {
  expect(formatNoQuorumWarning(cluster(states))).toBe(sentence)
})

test('reports no quorum loss if a bug lets a minority decide', () => {
  expect(formatNoQuorumWarning(cluster('uuddd', true))).toBeNull()
})
