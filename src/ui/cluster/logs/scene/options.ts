import type { OmittableDetail } from '#content/lessons/lesson.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { Run } from '#engine/client/run/run.ts'
import type { PictureSubject } from '../../scene/subject.ts'

/** Everything that the picture of the logs depends on, apart from the playback moment. */
export interface LogsSceneOptions {
  /** The size to fill, in CSS pixels. */
  readonly width: number
  readonly height: number
  /** The smallest font size, in CSS pixels. The default is 10. */
  readonly minFontSize?: number | undefined
  /** The server that the user selected. Its repair is followed in preference to any other. If it leads, its indexes are marked. */
  readonly selected?: number | null
  /**
   * What the picture is about. Its entries are outlined, and the logs scroll to them if necessary. If it is exclusive,
   * it also decides which tally, repair and notes are shown, and its evidence does not time out.
   */
  readonly subject?: PictureSubject
  /** Whether playback has come to rest at a step. Each mark is then drawn whole or not at all. */
  readonly isAtRest?: boolean
  /** Whether to mark the leader's nextIndex and matchIndex in every row, even if it is not selected. */
  readonly hasIndexMarkers?: boolean
  /** False for a recorded trace, which does not show the state machines. */
  readonly hasStateMachines?: boolean
  readonly reducedMotion?: boolean
  /** Leaves out what no server knows yet, because a lesson may be asking about it. */
  readonly hasOpenQuestion?: boolean
  /** What a lesson has not explained yet. */
  readonly omitted?: readonly OmittableDetail[]
  /** The length of the longest log at the start of the scenario. The columns narrow if that makes it fit. */
  readonly initialLength?: number
  /** How long the logs will get, if that is known, as in a lesson. The picture is then sized for that many entries. */
  readonly plannedLength?: number | undefined
  /** Whether logs that outgrow the pane give up their commands before they scroll. */
  readonly prefersWholeLogs?: boolean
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

/** Whether terms and indexes are shown. Until a lesson needs them, a log is just a list of commands. */
export const hasNumbers = (options: LogsSceneOptions): boolean => !omits(options, 'terms')

/**
 * Whether the logs are the picture of a slide, or a step's only picture. They then have no title or legend, and are as
 * large as the room allows.
 */
export const isSlide = (options: LogsSceneOptions): boolean =>
  omits(options, 'ring') || (options.minFontSize !== undefined && options.plannedLength !== undefined)

/** How the logs of one run relate to those of the run beside it. */
export interface LogsComparison {
  /** The entries that the other run does not have. They are outlined in place of the highlights. */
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
    // A scenario's own steps explain how its logs came about, and argue from their terms.
    prefersWholeLogs: scenario.steps.length > 0,
    hasStateMachines: !run.isRecorded,
  }
}

/** Returns the length of the longest log at the start of a scenario. */
export const measureInitialLength = ({ initial }: Scenario): number =>
  Math.max(0, ...(initial ?? []).map(({ log }) => log.length))

/**
 * Estimates from its script how long a scenario's logs get, by a step if one is given, without simulating it. The picture adapts if they get
 * longer. Returns `undefined` if a steady workload lets them grow without end.
 */
export function estimateLogLength(scenario: Scenario, step?: ScenarioStep): number | undefined {
  if (scenario.settings.clientRate > 0) return undefined
  const whole = countEntries(scenario)
  // The user can play on from a goal or a decision.
  if (step === undefined || step.question?.kind === 'goal' || step.question?.kind === 'decide') return whole
  const soFar = countEntries({ ...scenario, script: scenario.script.filter(({ at }) => at <= step.at) })
  return Math.min(whole, Math.max(STEADY_LENGTH, soFar))
}

/** Logs up to this length keep their size from step to step. */
const STEADY_LENGTH = 4

function countEntries(scenario: Scenario): number {
  const { script, settings } = scenario
  const count = (kind: Intervention['kind']) => script.filter(({ act }) => act.kind === kind).length
  // Joint consensus takes two entries (§6), and each new leader may append a no-op (§8).
  const noOps = settings.noOp ? Math.max(1, count('TimeOut')) : 0
  return Math.max(1, measureInitialLength(scenario) + count('Command') + 2 * count('ChangeMembers') + noOps)
}
