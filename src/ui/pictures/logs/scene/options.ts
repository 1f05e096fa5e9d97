// The options of the picture that shows all servers' logs, and functions that derive them from a run or a scenario.
// Many serve lessons, whose steps can hide details and direct attention to a few entries.

import type { OmittableDetail } from '#content/lessons/lesson.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { PictureSubject } from '../../common/subject.ts'

/** Everything that the picture of the logs depends on, apart from the position of playback. */
export interface LogsSceneOptions {
  /** The size to fill, in CSS pixels. */
  readonly width: number
  readonly height: number
  /** The smallest font size, in CSS pixels. The default is 10. */
  readonly minFontSize?: number | undefined
  /**
   * The server that the user selected. The repair of its log is shown in preference to any other. If it is a
   * leader, its nextIndex and matchIndex are marked in each follower's row.
   */
  readonly selected?: number | null
  /**
   * The servers and entries to emphasize. The entries are outlined, and the logs scroll to them if necessary.
   * If a step's author chose them, notes about anything else are hidden. Notes about the chosen ones, such as
   * why an entry was erased, then stay instead of timing out.
   */
  readonly subject?: PictureSubject
  /** The index of the entry that the user is asking about. The logs keep it in view, unless the user scrolls them. */
  readonly askedIndex?: number | undefined
  /** True if stepping has stopped at a rest. Fades then skip to their end. */
  readonly isAtRest?: boolean
  /** Fades also skip to their end in any other pause, unless the user has scrubbed into a transition. */
  readonly isPaused?: boolean
  /** Whether to mark the leader's nextIndex and matchIndex in every row, even if it is not selected. */
  readonly hasIndexMarkers?: boolean
  /** False for a recorded trace, which does not show the state machines. */
  readonly hasStateMachines?: boolean
  readonly reducedMotion?: boolean
  /** Whether a lesson is waiting for the answer to a question. Notes that could give it away are then left out. */
  readonly hasOpenQuestion?: boolean
  /** Whether the open question withholds the counts of copies even while the lesson does not choose the subject. */
  readonly hidesCounts?: boolean
  /** The details to leave out, for instance because a lesson has not explained them yet. */
  readonly omitted?: readonly OmittableDetail[] | undefined
  /** The length of the longest log at the start of the scenario. The columns narrow if that makes it fit. */
  readonly initialLength?: number
  /** How long the logs will get, if that is known, as in a lesson. The picture is sized for that length. */
  readonly plannedLength?: number | undefined
  /** Whether to keep long logs wholly in view by showing only their terms. They scroll if even that is too wide. */
  readonly prefersWholeLogs?: boolean
  /** How many columns the user has scrolled out on the left, or `null` to scroll automatically. */
  readonly scrollOffset?: number | null
  /** Set if these are the logs of one of two runs that are shown side by side. */
  readonly comparison?: LogsComparison | undefined
}

/** Whether the picture leaves out a detail. */
export const omits = (
  { omitted = [] }: Pick<LogsSceneOptions, 'omitted'>,
  detail: OmittableDetail,
): boolean => omitted.includes(detail)

/** Whether terms and indexes are shown. Until a lesson needs them, a log is just a list of commands. */
export const hasNumbers = (options: LogsSceneOptions): boolean => !omits(options, 'terms')

/**
 * Whether the logs are laid out as a slide: without a title or legend, and as large as the space allows. That
 * is so if a step omits the ring of servers, which leaves the logs as its only picture, or if a lesson is
 * being presented.
 */
export function isSlide(options: LogsSceneOptions): boolean {
  // No option says so directly, but presenting a lesson sets both of these.
  const isPresentingLesson = options.minFontSize !== undefined && options.plannedLength !== undefined
  return omits(options, 'ring') || isPresentingLesson
}

/** How the logs of one run relate to those of the run beside it. */
export interface LogsComparison {
  /** The entries that the other run does not have. They are outlined instead of the subject's entries. */
  readonly differences: readonly { readonly server: number; readonly index: number }[]
  /** The length of the longest log in either run, which keeps their columns aligned. */
  readonly longest: number
}

/** Returns the options that follow from a run itself, and so are the same wherever its logs are drawn. */
export function getRunLogsOptions(
  run: Run,
): Pick<LogsSceneOptions, 'initialLength' | 'hasStateMachines' | 'prefersWholeLogs'> {
  const { scenario } = run.state.getState()
  return {
    initialLength: measureInitialLength(scenario),
    // A scenario's steps explain its logs by the entries' terms, so all terms should stay in view.
    prefersWholeLogs: scenario.steps.length > 0,
    hasStateMachines: run.capabilities.isStateKnown,
  }
}

/** Returns the length of the longest log at the start of a scenario. */
export const measureInitialLength = ({ initial }: Scenario): number =>
  Math.max(0, ...(initial ?? []).map(({ log }) => log.length))

/**
 * Estimates how long a scenario's logs get, from its script and without simulating it. Given a step, it
 * estimates their length at that step. The picture adapts if they get longer. Returns `undefined` if a steady
 * workload lets them grow without end.
 */
export function estimateLogLength(scenario: Scenario, step?: ScenarioStep): number | undefined {
  if (scenario.settings.clientRate > 0) return undefined
  const finalLength = countEntries(scenario)
  // If a step sets the user a goal or asks for a decision, the run can go on beyond the step's time.
  if (step === undefined || step.question?.kind === 'goal' || step.question?.kind === 'decide')
    return finalLength
  const lengthAtStep = countEntries({
    ...scenario,
    script: scenario.script.filter(({ at }) => at <= step.at),
  })
  return Math.min(finalLength, Math.max(MIN_PLANNED_LENGTH, lengthAtStep))
}

/** Early steps plan for this many entries, so that short logs are not resized from one step to the next. */
const MIN_PLANNED_LENGTH = 4

/** Counts the initial entries of a scenario, and those that its script will add. The result is at least 1. */
function countEntries(scenario: Scenario): number {
  const { script, settings } = scenario
  const count = (kind: Intervention['kind']) => script.filter(({ act }) => act.kind === kind).length
  // Joint consensus takes two entries (§6), and each new leader may append a no-op (§8).
  const noOps = settings.noOp ? Math.max(1, count('TimeOut')) : 0
  return Math.max(1, measureInitialLength(scenario) + count('Command') + 2 * count('ChangeMembers') + noOps)
}
