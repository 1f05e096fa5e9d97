import type { OmittableDetail } from '#content/lessons/lesson.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { Subject } from '../../scene/subject.ts'

/** Everything that the picture of the logs depends on, apart from the playback moment. */
export interface LogsSceneOptions {
  /** The size to fill, in CSS pixels. */
  readonly width: number
  readonly height: number
  /** The smallest font size, in CSS pixels. The default is 10. */
  readonly minFontSize?: number | undefined
  /** The server that the user selected. Its repair is followed in preference to any other. If it leads, its indexes are marked. */
  readonly selected?: number | null
  /** What the picture is about. Its entries are outlined, and the logs scroll to them if necessary. */
  readonly subject?: Subject
  /** Whether playback has come to rest at a step. Each mark is then drawn whole or not at all. */
  readonly isAtRest?: boolean
  /** Whether to mark the leader's nextIndex and matchIndex in every row, even if it is not selected. */
  readonly hasIndexMarkers?: boolean
  /** False for a recorded trace, which does not show the state machines. */
  readonly hasStateMachines?: boolean
  readonly reducedMotion?: boolean
  /** Leaves out the note on what no server knows, because a lesson may be asking about it. */
  readonly hasOpenQuestion?: boolean
  /** What a lesson has not explained yet. */
  readonly omitted?: readonly OmittableDetail[]
  /** The length of the longest log at the start of the scenario. The columns narrow if that makes it fit. */
  readonly initialLength?: number
  /** How many columns the user has scrolled out on the left, or `null` to follow the action. */
  readonly scrollOffset?: number | null
  /** What to say while all logs are empty and there is a leader, or the run has ended. */
  readonly emptyText?: string
  /** Set if these are the logs of one of two runs that are shown side by side. */
  readonly comparison?: LogsComparison | undefined
}

/** Whether the picture leaves out a detail. */
export const omits = ({ omitted = [] }: LogsSceneOptions, detail: OmittableDetail): boolean =>
  omitted.includes(detail)

/** How the logs of one run relate to those of the run beside it. */
export interface LogsComparison {
  /** The entries that the other run does not have. They are outlined in place of the highlights. */
  readonly differences: readonly { readonly server: number; readonly index: number }[]
  /** The length of the longest log in either run, which keeps their columns aligned. */
  readonly longest: number
}

/** Returns the options that follow from a run itself, and so are the same wherever its logs are drawn. */
export function getRunLogsOptions(run: Run): Pick<LogsSceneOptions, 'initialLength' | 'hasStateMachines'> {
  const { initial } = run.state.getState().scenario
  return {
    initialLength: Math.max(0, ...(initial ?? []).map(({ log }) => log.length)),
    hasStateMachines: !run.isRecorded,
  }
}
