import { micros, serverId } from '#core/base/ids.ts'
import { msg } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { buildScenario, type ScenarioOptions } from '#core/scenario/script-builders.ts'
import type { HighlightTarget, TourPanelId, TourQuestion, TourStep } from '#core/scenario/tour-step.ts'
import type { Intervention } from '#core/simulation/script.ts'

/** The course's chapter titles, in order. They are also identifiers, so show them with `t`. */
export const LESSON_CHAPTERS = [
  msg('Foundations'),
  msg('Elections'),
  msg('The log'),
  msg('Crashes'),
  msg('Clients and reads'),
  msg('Snapshots and membership'),
] as const

/** A guided lesson: one or more scenarios with narrated steps and quiz questions. */
export interface Lesson {
  /** The lesson's unique ID. Must never change: URLs and saved progress refer to it. */
  readonly id: string
  /** The lesson's heading, usually a common question about Raft. */
  readonly title: string
  /** A short subtitle for the lesson list. */
  readonly description: string
  /** The course chapter that lists the lesson; `null` for the introductory lesson. Outages have their own page. */
  readonly chapter: (typeof LESSON_CHAPTERS)[number] | 'Outages' | null
  readonly minutes: number
  /**
   * A compact description of the cluster drawn on the lesson's card. For example, `L1 f1 x` is a leader and a
   * follower in term 1, and a crashed server.
   */
  readonly thumbnail: string
  /** The mistaken belief that the lesson corrects. */
  readonly misconception: string
  /** The lesson's scenarios, in playing order. Later ones usually repeat the first with one thing changed. */
  readonly scenes: readonly LessonScene[]
  /** Two to four sentences that sum up the lesson. They are shown with the score and may use step markup. */
  readonly recap: readonly string[]
  /** Search terms that the lesson's text does not contain, such as synonyms. Build them with `listSearchTerms`. */
  readonly keywords?: readonly string[]
  /** The ID of a built-in experiment that measures what the lesson shows. It is linked from the recap. */
  readonly experiment?: string
  /** The reports that an outage is modeled on, the main one first. */
  readonly sources?: readonly LessonSource[]
}

/** A public report that a lesson cites. Its title and publisher are not translated. */
export interface LessonSource {
  readonly kind: 'Postmortem' | 'Analysis' | 'Bug report' | 'Pull request' | 'Test report' | 'Design document'
  readonly title: string
  readonly publisher: string
  /** The date of publication, as in `2020-11-27`, or `2020-11` if the day is unknown. */
  readonly date: string
  readonly url: string
}

/** One scenario within a lesson. Its tour holds the lesson's steps. */
export interface LessonScene {
  readonly scenario: Scenario
  /** The cluster state that tests expect at each step of this scene, in step order. */
  readonly claims: readonly LessonStepAssertions[]
  /** The rules that each step teaches, in step order. */
  readonly rules: readonly (readonly RuleId[])[]
  /** The named properties and concepts that each step teaches, in step order. */
  readonly teaches: readonly (readonly string[])[]
}

/**
 * The cluster state that tests expect at a lesson step. A log is written as its entries' terms, such as
 * `'112'`.
 */
export interface LessonStepAssertions {
  /** The IDs of all running servers in the leader role, including stale leaders. */
  readonly leaders?: readonly number[]
  readonly terms?: Readonly<Record<number, number>>
  readonly down?: readonly number[]
  /** The highest committed log index. */
  readonly committed?: number
  /** A log entry's index and term, and the IDs of the servers that are expected to store it. */
  readonly stored?: { readonly index: number; readonly term: number; readonly on: readonly number[] }
  readonly logs?: Readonly<Record<number, string>>
  /** The servers that could win an election at this step. */
  readonly winners?: readonly number[]
  /** Values in each server's key-value store; `null` means the key is absent. */
  readonly data?: readonly (readonly [server: number, key: string, value: string | null])[]
  /** The voting members in each server's latest configuration. */
  readonly voters?: Readonly<Record<number, readonly number[]>>
  /** The last index in each server's snapshot; 0 if it has none. */
  readonly snapshots?: Readonly<Record<number, number>>
  /** The last index in each server's log. */
  readonly lastIndexes?: Readonly<Record<number, number>>
  /**
   * What has become of each of C1's commands, in the order sent: `waiting`, the value that a read returned
   * (`null` if the key is absent), or the kind of any other result, such as `Done`.
   */
  readonly replies?: readonly (string | null)[]
  /** The safety properties violated so far. */
  readonly violations?: readonly string[]
  /** The expected state at the end of the alternative run, if the step asks a what-if question. */
  readonly afterWhatIf?: LessonStepAssertions
}

interface StepOptions {
  readonly targets?: readonly HighlightTarget[]
  readonly shows?: readonly TourPanelId[]
  readonly question?: TourQuestion
  readonly claims?: LessonStepAssertions
  /** The rules that the step teaches. The Algorithm panel is shown beside the step with these marked. */
  readonly rules?: readonly RuleId[]
  /** The properties of Figure 3 and other named concepts that the step teaches, such as `Log Matching`, in English. */
  readonly teaches?: readonly string[]
}

/** One step of a lesson, with the cluster state that tests expect at that step. */
export interface LessonStep {
  readonly step: TourStep
  readonly claims: LessonStepAssertions
  readonly rules: readonly RuleId[]
  readonly teaches: readonly string[]
}

/** Creates a lesson step that pauses at `ms` milliseconds of simulated time and shows `text`. */
export const createLessonStep = (ms: number, text: string, options: StepOptions = {}): LessonStep => ({
  step: {
    at: micros(Math.round(ms * 1000)),
    skip: null,
    text,
    targets: options.targets ?? [],
    shows: options.shows ?? [],
    question: options.question ?? null,
    notes: '',
  },
  claims: options.claims ?? {},
  rules: options.rules ?? [],
  teaches: options.teaches ?? [],
})

/** Creates one part of a lesson: a scenario that opens at time 0, with the given steps as its tour. */
export const createLessonScene = (
  definition: Omit<ScenarioOptions, 'name' | 'view'>,
  ...steps: readonly LessonStep[]
): LessonScene => ({
  scenario: {
    ...buildScenario({
      ...definition,
      name: '',
      view: { at: micros(0), skip: null, selection: null, slowdown: 'auto' },
    }),
    stops: steps.map(({ step }) => step),
  },
  claims: steps.map(({ claims }) => claims),
  rules: steps.map(({ rules }) => rules),
  teaches: steps.map(({ teaches }) => teaches),
})

/** An answer and the feedback shown when it is chosen. `'right'` marks the correct answer. */
type Option = readonly [text: string, reply: string, right?: 'right']

/** Creates a multiple-choice question. If no option is marked `'right'`, the question is ungraded. */
export const multipleChoiceQuestion = (text: string, ...options: readonly Option[]): TourQuestion => {
  const right = options.findIndex(([, , mark]) => mark === 'right')
  return {
    kind: 'choice',
    text,
    options: options.map(([text, reply]) => ({ text, reply })),
    right: right === -1 ? null : right,
  }
}

/** Creates a question that the user answers by selecting servers. `right` lists the correct server IDs. */
export const pickServersQuestion = (text: string, right: readonly number[], reply = ''): TourQuestion => ({
  kind: 'servers',
  text,
  right: right.map(serverId),
  reply,
})

/** Creates a question about which servers can win an election. The simulator computes the correct answer. */
export const electionWinnersQuestion = (text: string, reply = ''): TourQuestion => ({
  kind: 'winners',
  text,
  reply,
})

/**
 * Creates a "What if…?" question, answered by simulating with and without an intervention.
 * @param until When both simulations stop, in milliseconds.
 */
export const whatIfQuestion = (text: string, act: Intervention, until: number, reply = ''): TourQuestion => ({
  kind: 'what if',
  text,
  act,
  until: micros(until * 1000),
  reply,
})

/**
 * Creates a prompt to press a button or click a server. The click only advances the lesson, so the scenario's
 * script must perform the action itself.
 */
export const lessonActionPrompt = (text: string, button: string, server?: number): TourQuestion => ({
  kind: 'do',
  text,
  button,
  server: server === undefined ? null : serverId(server),
})
