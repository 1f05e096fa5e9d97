import type { Frame } from '../../protocol/protocol.ts'

/** Where playback stops on its way to a new frame. */
export type PlaybackStop =
  /** It pauses after this many events, which may be fewer than the frame has. */
  | { readonly kind: 'atEvent'; readonly eventCount: number }
  /** It shows the frame, and pauses once its last event has been animated. */
  | { readonly kind: 'afterTransition' }

/** How playback arrives at the new frame. */
interface Approach {
  /** The number of events in the frame that playback comes from. */
  readonly fromEventCount: number
  /** Whether playback arrives before the animation of the new frame's last event has finished. */
  readonly isInTransition: boolean
  readonly stopsAtViolations: boolean
}

/**
 * Finds the first safety violation or breakpoint on the way to `frame`, which can be several events away. Returns
 * `null` if playback goes on.
 */
export function findPlaybackStop(frame: Frame, approach: Approach): PlaybackStop | null {
  const { eventCount, breakpoint, safety } = frame
  const violationEvent = approach.stopsAtViolations
    ? safety.pauseEvents.find((event) => event >= approach.fromEventCount && event < eventCount)
    : undefined
  if (violationEvent === undefined) return breakpoint ? { kind: 'atEvent', eventCount } : null
  // If the violation is in the event that is being animated, let the user see it happen before pausing.
  if (violationEvent === eventCount - 1 && approach.isInTransition && !breakpoint)
    return { kind: 'afterTransition' }
  return { kind: 'atEvent', eventCount: violationEvent + 1 }
}
