// Whether the election timeouts suit the network and the disks (§5.6), and which timeouts would. All times are in µs.

import { millis } from '#core/base/ids.ts'
import { MAX_ELECTION_TIMEOUT } from '#core/scenario/settings/table.ts'
import { getLongestLatency } from '#core/simulation/cluster/network.ts'
import { toLatencyRange } from '#core/simulation/model/topology.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** Election timeouts should be well above the time that heartbeats and replies take: this many times. */
const TIMEOUT_MARGIN = 3
const SUGGESTED_TIMEOUT_STEP = millis(50)

/** Whether a timer can run out before a heartbeat or a vote arrives, or the timers are too alike to break a tie. */
export function areTimeoutsTooTight(frame: Frame): boolean {
  const { electionTimeoutMin, electionTimeoutMax, heartbeatInterval } = frame.settings
  const delay = getLongestDelay(frame)
  return (
    electionTimeoutMin <= delay + Math.max(delay, heartbeatInterval) ||
    electionTimeoutMax - electionTimeoutMin < delay
  )
}

/** Whether the range of timeouts is so wide that a series of split votes is mere chance (§5.2). */
export const areTiesChance = (frame: Frame): boolean =>
  frame.settings.electionTimeoutMax - frame.settings.electionTimeoutMin >=
  TIMEOUT_MARGIN * getRoundTrip(frame)

/** Returns a range that leaves room for a heartbeat interval and for a round trip, or `null` if none can be set. */
export function chooseTimeouts(frame: Frame): { timeout: number; longestTimeout: number } | null {
  const { settings } = frame
  const needed = TIMEOUT_MARGIN * Math.max(getRoundTrip(frame), settings.heartbeatInterval)
  const steps = Math.ceil(Math.max(needed, settings.electionTimeoutMax) / SUGGESTED_TIMEOUT_STEP)
  const timeout = steps * SUGGESTED_TIMEOUT_STEP
  const longestTimeout = 2 * timeout
  return longestTimeout > MAX_ELECTION_TIMEOUT ? null : { timeout, longestTimeout }
}

const getRoundTrip = (frame: Frame): number => 2 * getLongestDelay(frame)

/** Returns the time for a write on the slowest disk, followed by a message on the slowest link. */
function getLongestDelay({ settings, servers, links, topology }: Frame): number {
  const betweenSites = topology.latencies.flat().map((mean) => ({ ...settings, ...toLatencyRange(mean) }))
  const allLinks = [settings, ...betweenSites, ...links.map((link) => link.settings)]
  const slowestDisk = Math.max(...servers.map(({ diskLatency }) => diskLatency ?? settings.diskLatency))
  return slowestDisk + Math.max(...allLinks.map(getLongestLatency))
}
