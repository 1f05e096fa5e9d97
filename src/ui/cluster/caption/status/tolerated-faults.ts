// A fault that no longer disturbs the leader is still worth a sentence: coping with it is what Raft is for.

import { greatest, sort } from 'd3-array'
import { type Claim, remark, stateClaim } from '#content/narration/facts/claim.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { describeLoss } from './election-causes.ts'
import type { Cluster } from './problem.ts'

/** A delay of the network or of all disks is worth mentioning from this length on, in µs. */
const NOTABLE_DELAY = 3 * DEFAULT_SETTINGS.latencyMax
/** The rate of an accurate clock, in thousandths. */
export const NORMAL_CLOCK_RATE = 1000

/** Lists the lasting faults of a cluster whose leader reaches every running member. Each has one or two sentences. */
export function listToleratedFaults(cluster: Cluster): Claim[][] {
  const { frame } = cluster
  return [
    describeLoss(frame),
    describeCutLinks(cluster),
    describeLatency(frame),
    frame.settings.reorder > 0 ? [stateClaim('networkReorders')] : [],
    describeClock(cluster),
    describeDisk(cluster),
  ].filter((claims) => claims.length > 0)
}

function describeCutLinks({ frame, members }: Cluster): Claim[] {
  const running = members.filter(({ state }) => state === 'up').map(({ id }) => id)
  const cuts = frame.cuts.filter((link) => link.every((id) => running.includes(id)))
  const server = cuts[0]?.[1]
  if (server === undefined) return []
  const servers = cuts.flatMap(([sender, recipient]) => (recipient === server ? sender : []))
  const ends = sort(new Set(cuts.flat()))
  const isOneLink = ends.length === 2 && cuts.length === 2
  return [
    isOneLink
      ? stateClaim('linkStaysCut', { servers: ends })
      : stateClaim('cannotHear', { server, servers, count: servers.length }),
    remark('Followers talk to each other only in elections.'),
  ]
}

function describeLatency({ settings, links }: Frame): Claim[] {
  const slowest = greatest(links, (link) => link.settings.latencyMax)
  const delay = Math.max(settings.latencyMax, slowest?.settings.latencyMax ?? 0)
  if (delay < NOTABLE_DELAY) return []
  return slowest === undefined || delay === settings.latencyMax
    ? [stateClaim('networkIsSlow', { delay })]
    : [stateClaim('linkIsSlow', { sender: slowest.from, recipient: slowest.to, delay })]
}

function describeClock({ members }: Cluster): Claim[] {
  const server = members.find(({ clockRate }) => clockRate !== NORMAL_CLOCK_RATE)
  if (server === undefined) return []
  return [
    stateClaim(server.clockRate > NORMAL_CLOCK_RATE ? 'clockIsFast' : 'clockIsSlow', { server: server.id }),
  ]
}

function describeDisk({ frame, members }: Cluster): Claim[] {
  const slowest = greatest(members, ({ diskLatency }) => diskLatency ?? 0)
  const delay = slowest?.diskLatency ?? 0
  const { diskLatency } = frame.settings
  if (slowest && delay > diskLatency) return [stateClaim('diskIsSlow', { server: slowest.id, delay })]
  return diskLatency < NOTABLE_DELAY ? [] : [stateClaim('disksAreSlow', { delay: diskLatency })]
}
