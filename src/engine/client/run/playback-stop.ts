import type { Frame } from '../../protocol/protocol.ts'

/** Where playback stops on its way to a new frame. */
export type PlaybackStop =
  /** It pauses after this many events, which may be fewer than the frame has. */
  | { readonly kind: 'atEvent'; readonly eventCount: number }
  /** It shows the frame, and pauses once the transition of its last event has run. */
  | { readonly kind: 'afterTransition' }

interface Approach {
  /** The number of events in the frame that playback comes from. */
  readonly fromEventCount: number
  /** Whether playback arrives before the transition of the new frame's last event has run. */
  readonly isInTransition: boolean
  readonly stopsAtViolations: boolean
}

/** Finds the first safety violation or breakpoint on the way to `frame`. Returns `null` if playback goes on. */
export function findPlaybackStop(frame: Frame, approach: Approach): PlaybackStop | null {
  const { eventCount, breakpoint, safety } = frame
  const violation = approach.stopsAtViolations
    ? safety.pauseEvents.find((event) => event >= approach.fromEventCount && event < eventCount)
    : undefined
  if (violation === undefined) return breakpoint ? { kind: 'atEvent', eventCount } : null
  // A violation is shown happening first.
  if (violation === eventCount - 1 && approach.isInTransition && !breakpoint)
    return { kind: 'afterTransition' }
  return { kind: 'atEvent', eventCount: violation + 1 }
}
