// Describes the faults that a working cluster copes with, such as message loss or a slow disk, for the caption that is
// shown when nothing new happens. They are worth a sentence because coping with them is what Raft is for. Each function
// returns no claims if its fault is absent.

import { greatest, sort } from 'd3-array'
import { type Claim, remark, stateClaim } from '#content/narration/facts/claim.ts'
import { DEFAULT_SETTINGS } from '#core/simulation/model/settings.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { describeLoss } from './election-causes.ts'
import { type Cluster, describeHeldMessages, nameLinks, nameServers } from './problem.ts'
import { NORMAL_CLOCK_RATE } from './timing.ts'

/** The shortest delay of the network, or of all disks, that is worth mentioning, in µs. */
const NOTABLE_DELAY = 3 * DEFAULT_SETTINGS.latencyMax

/** Lists the lasting faults of a cluster whose leader reaches every running member, in one or two sentences each. */
export function listToleratedFaults(cluster: Cluster): Claim[][] {
  const { frame } = cluster
  return [
    describeHeldMessages(frame.inFlightMessages),
    describeStalledDisks(cluster.members),
    describeLoss(frame),
    describeCutLinks(cluster),
    describeLatency(frame),
    frame.settings.reorder > 0 ? [stateClaim('networkReorders')] : [],
    describeClock(cluster),
    describeDisk(cluster),
  ].filter((claims) => claims.length > 0)
}

/**
 * Describes a cut between running followers: the one link that is cut both ways, or else whom one server
 * cannot hear.
 */
function describeCutLinks({ frame, members }: Cluster): Claim[] {
  const running = members.filter(({ state }) => state === 'up').map(({ id }) => id)
  const cuts = frame.cuts.filter((link) => link.every((id) => running.includes(id)))
  const [firstCut] = cuts
  if (firstCut === undefined) return []
  const [, server] = firstCut
  const unheardServers = cuts.flatMap(([sender, recipient]) => (recipient === server ? sender : []))
  const ends = sort(new Set(cuts.flat()))
  const isOneLink = ends.length === 2 && cuts.length === 2
  return [
    isOneLink
      ? stateClaim('linkStaysCut', { servers: ends })
      : stateClaim('cannotHear', { server, servers: unheardServers, count: unheardServers.length }),
    remark('Followers talk to each other only in elections.'),
  ]
}

/** Names all the links that are notably slow and slower than the network. Otherwise, says so if the network is slow. */
function describeLatency(frame: Frame): Claim[] {
  const { settings, linkOverrides } = frame
  const delay = Math.max(settings.latencyMax, ...linkOverrides.map((link) => link.settings.latencyMax))
  if (delay < NOTABLE_DELAY) return []
  if (delay === settings.latencyMax) return [stateClaim('networkIsSlow', { delay })]
  const links = nameLinks(
    frame,
    ({ latencyMax }) => latencyMax >= NOTABLE_DELAY && latencyMax > settings.latencyMax,
  )
  return [stateClaim('linksAreSlow', { ...links, delay })]
}

function describeClock({ members }: Cluster): Claim[] {
  const server = members.find(({ clockRate }) => clockRate !== NORMAL_CLOCK_RATE)
  if (server === undefined) return []
  return [
    stateClaim(server.clockRate > NORMAL_CLOCK_RATE ? 'clockIsFast' : 'clockIsSlow', { server: server.id }),
  ]
}

/** Names the slowest disk if it is slower than the cluster's setting. Otherwise, says so if all disks are slow. */
function describeDisk({ frame, members }: Cluster): Claim[] {
  const slowest = greatest(members, ({ diskLatency }) => diskLatency ?? 0)
  const delay = slowest?.diskLatency ?? 0
  const { diskLatency } = frame.settings
  if (slowest && delay > diskLatency) return [stateClaim('diskIsSlow', { server: slowest.id, delay })]
  return diskLatency < NOTABLE_DELAY ? [] : [stateClaim('disksAreSlow', { delay: diskLatency })]
}

/** Names those of `servers` that are running with a stalled disk. */
export function describeStalledDisks(servers: readonly ServerViewModel[]): Claim[] {
  const stalled = servers.filter(({ state, stalledUntil }) => state === 'up' && stalledUntil !== null)
  return stalled.length === 0 ? [] : [stateClaim('disksHaveStalled', nameServers(stalled))]
}
