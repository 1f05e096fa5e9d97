// Checks whether the election timeouts suit the network and the disks (§5.6), and finds settings that would.
// Captions use this to give advice when elections keep repeating. All times are in µs.

import type { Remedy } from '#content/narration/remedies.ts'
import { millis } from '#core/base/ids.ts'
import { MAX_ELECTION_TIMEOUT } from '#core/scenario/settings/table.ts'
import { getLongestLatency } from '#core/simulation/model/settings.ts'
import { toLatencyRange } from '#core/simulation/model/topology.ts'
import type { Frame } from '#engine/protocol/protocol.ts'

/** The rate of an accurate clock, in thousandths. */
export const NORMAL_CLOCK_RATE = 1000

/** How many times longer than a round trip or a heartbeat interval an election timeout should be. */
const TIMEOUT_MARGIN = 3
/** Suggested times are multiples of the first of these, or of the second if they are shorter than the first. */
const ROUNDING = { usual: millis(50), fine: millis(5) }

/** Whether a timer can run out before a heartbeat or a vote arrives, or the timeouts vary too little to break a tie. */
export function areTimeoutsTooTight(
  frame: Frame,
  heartbeatInterval: number = frame.settings.heartbeatInterval,
): boolean {
  const { electionTimeoutMin, electionTimeoutMax } = frame.settings
  const delay = getLongestDelay(frame)
  // A vote takes two delays. The next heartbeat takes one interval and one delay.
  const longestWait = delay + Math.max(delay, heartbeatInterval)
  const spread = electionTimeoutMax - electionTimeoutMin
  return electionTimeoutMin <= longestWait || spread < delay
}

/** Whether the range of timeouts is so wide that a series of split votes is mere chance (§5.2). */
export const areSplitVotesMereChance = (frame: Frame): boolean =>
  frame.settings.electionTimeoutMax - frame.settings.electionTimeoutMin >=
  TIMEOUT_MARGIN * getRoundTrip(frame)

/**
 * Suggests more frequent heartbeats if they alone would do, since longer timeouts also make every failover slower
 * (§5.6). Otherwise, suggests longer timeouts, or returns `null` if there are none long enough.
 */
export function chooseTimingRemedy(frame: Frame): Remedy | null {
  const longest = frame.settings.electionTimeoutMin / TIMEOUT_MARGIN
  const step = longest < ROUNDING.usual ? ROUNDING.fine : ROUNDING.usual
  const interval = Math.floor(longest / step) * step
  const isEnough = interval > 0 && areTimeoutsTooTight(frame) && !areTimeoutsTooTight(frame, interval)
  return isEnough ? { kind: 'shortenHeartbeats', interval } : chooseTimeouts(frame)
}

/**
 * Suggests a range of election timeouts that is well above both a heartbeat interval and a round trip, and
 * that starts no lower than the current range ends. Returns `null` if the settings do not allow timeouts that
 * long.
 */
function chooseTimeouts(frame: Frame): Remedy | null {
  const { settings } = frame
  const needed = TIMEOUT_MARGIN * Math.max(getRoundTrip(frame), settings.heartbeatInterval)
  const unrounded = Math.max(needed, settings.electionTimeoutMax)
  const timeout = Math.ceil(unrounded / ROUNDING.usual) * ROUNDING.usual
  const longestTimeout = 2 * timeout
  return longestTimeout > MAX_ELECTION_TIMEOUT ? null : { kind: 'raiseTimeouts', timeout, longestTimeout }
}

/** Returns the longest time that a request and its reply can take. */
export const getRoundTrip = (frame: Frame): number => 2 * getLongestDelay(frame)

/** Returns the time for a write on the slowest disk, followed by a message on the slowest link. */
function getLongestDelay({ settings, servers, linkOverrides, topology }: Frame): number {
  const betweenSites = topology.latencies.flat().map((mean) => ({ ...settings, ...toLatencyRange(mean) }))
  const allLinks = [settings, ...betweenSites, ...linkOverrides.map((link) => link.settings)]
  const slowestDisk = Math.max(...servers.map(({ diskLatency }) => diskLatency ?? settings.diskLatency))
  return slowestDisk + Math.max(...allLinks.map(getLongestLatency))
}
