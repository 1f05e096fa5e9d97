import { INNER_STAGES, type InnerStage } from '../episodes/stages.ts'

/** A position of playback. Unlike a `RunPosition`, it can lie inside an event, and be compared with another. */
export interface PlaybackPosition {
  /** The simulated time in µs. It may be fractional. */
  readonly at: number
  /**
   * The number of events that have begun. If it is absent, all events up to `at` have run. It is needed only
   * where playback stands still among the events of one instant.
   */
  readonly eventCount?: number | undefined
  /** Set inside an event that is shown in stages, such as "delete, then append": the last stage shown so far. */
  readonly stage?: InnerStage | undefined
}

/** Orders two positions of one run. A position without an event count equals any other at its time. */
export function comparePositions(a: PlaybackPosition, b: PlaybackPosition): number {
  if (a.at !== b.at) return a.at - b.at
  if (a.eventCount === undefined || b.eventCount === undefined) return 0
  return a.eventCount - b.eventCount || rankStage(a) - rankStage(b)
}

/** Orders the positions within one event. The end of the event, which has no stage, comes last. */
const rankStage = ({ stage }: PlaybackPosition): number =>
  stage === undefined ? INNER_STAGES.length : INNER_STAGES.indexOf(stage)
