import { msg } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import type { Scenario } from '#core/scenario/scenario.ts'

/** The course's chapter titles, in order. They are also identifiers, so show them with `t`. */
export const LESSON_CHAPTERS = [
  msg('Foundations'),
  msg('Elections'),
  msg('The log'),
  msg('Crashes'),
  msg('Clients and reads'),
  msg('Snapshots and membership'),
] as const

/** A guided lesson: one or more scenarios with narrated steps and questions. It is written in Markdown (docs/lessons.md). */
export interface Lesson {
  /** The lesson's unique ID. Must never change: URLs and saved progress refer to it. */
  readonly id: string
  /** The IDs of the lessons that this one has replaced. They still open it, and count as progress. */
  readonly formerIds?: readonly string[]
  /** The lesson's heading, usually a common question about Raft. */
  readonly title: string
  /** A short subtitle for the lesson list. */
  readonly description: string
  /** The course chapter that lists the lesson; `null` for the introductory lesson. Outages have their own page. */
  readonly chapter: (typeof LESSON_CHAPTERS)[number] | 'Outages' | null
  /** Sorts the lessons of a chapter, lowest first. */
  readonly order: number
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
  /** Search terms that the lesson's text does not contain, such as synonyms. */
  readonly keywords?: readonly string[]
  /** The ID of a built-in experiment that measures what the lesson shows. It is linked from the recap. */
  readonly experiment?: string
  /** The ID under which this browser has saved the lesson's text, if the user wrote it. */
  readonly savedId?: string
  /** The reports that an outage is modeled on, the main one first. */
  readonly sources?: readonly LessonSource[]
}

/** The kinds of report that a lesson can cite. */
export const LESSON_SOURCE_KINDS = [
  'Postmortem',
  'Analysis',
  'Bug report',
  'Pull request',
  'Test report',
  'Design document',
] as const

/** A public report that a lesson cites. Its title and publisher are not translated. */
export interface LessonSource {
  readonly kind: (typeof LESSON_SOURCE_KINDS)[number]
  readonly title: string
  readonly publisher: string
  /** The date of publication, as in `2020-11-27`, or `2020-11` if the day is unknown. */
  readonly date: string
  readonly url: string
}

/** One scenario within a lesson. Its tour holds the lesson's steps. */
export interface LessonScene {
  readonly scenario: Scenario
  /** What the lesson adds to each of the tour's steps, in step order. */
  readonly steps: readonly LessonStepDetails[]
}

/**
 * The details that a step can leave out of the picture. `commitment` is what the logs say about it, `names` are the
 * names from Figure 2, and `warnings` are those about broken rules and violations.
 */
export const OMITTABLE_DETAILS = ['crown', 'terms', 'timers', 'commitment', 'names', 'warnings'] as const
export type OmittableDetail = (typeof OMITTABLE_DETAILS)[number]

/** The parts of a lesson's step that a scenario's tour does not store. */
export interface LessonStepDetails {
  /** Unique within the lesson. Translations, links and the FAQ refer to it. */
  readonly id: string
  /** A few words that name the step in an outline. */
  readonly title: string
  /** The title of the part of a long lesson that the step is in, or an empty string. */
  readonly section: string
  readonly claims: LessonStepAssertions
  /** The rules that the step teaches. The Algorithm panel is shown beside the step with these marked. */
  readonly rules: readonly RuleId[]
  /** The properties of Figure 3 and other named concepts that the step teaches, such as `Log Matching`, in English. */
  readonly teaches: readonly string[]
  /** Whether the step's question comes before its answer has been taught, so that it is not graded. */
  readonly isPrediction: boolean
  /** What the picture leaves out, because the lesson has not explained it yet. */
  readonly omits?: readonly OmittableDetail[]
  /** Once these conditions have held, no further move reaches the step's goal. */
  readonly deadEnd?: ClusterConditions
}

/** What a lesson's step claims about its run. `findLessonProblems` checks it. */
export interface LessonStepAssertions extends ClusterConditions {
  /** The servers that could win an election at this step. */
  readonly winners?: readonly number[]
  /** The expected state at the end of the alternative run, if the step asks a what-if question. */
  readonly afterWhatIf?: LessonStepAssertions
}
