// At a high fixed speed, a message is gone before its label can be read, and drawing that label is only flicker.

import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { RunState } from './state.ts'

/** The real time that a message must be on the screen for to be worth a label. */
const MIN_READABLE_MS = 250
/** Beyond this many messages in flight, nobody follows a single one. */
export const MAX_FOLLOWED_MESSAGES = 100

type Playback = Pick<RunState, 'playing' | 'slowdown' | 'frame'>

/**
 * Returns the shortest simulated time, in µs, that is on the screen long enough to read. It is 0 while paused and at
 * Auto speed, which waits for the viewer.
 */
export const getMinReadableTime = ({ playing, slowdown }: Playback): number =>
  playing && slowdown !== 'auto' ? (1000 * MIN_READABLE_MS) / slowdown : 0

/** Whether a message's whole flight is shorter than `minReadableTime` µs. */
export const isFleeting = ({ sentAt, arrivesAt }: InFlightMessage, minReadableTime: number): boolean =>
  arrivesAt - sentAt < minReadableTime

/** Whether playback runs at a fixed speed with messages that are too fast or too many to follow one by one. */
export function isTooFastToFollow(playback: Playback): boolean {
  const { frame } = playback
  const minReadableTime = getMinReadableTime(playback)
  if (frame === null || minReadableTime === 0) return false
  return frame.settings.latencyMax < minReadableTime || frame.inFlightCount > MAX_FOLLOWED_MESSAGES
}
