import { dequal } from 'dequal'
import { msg } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { Bookmark } from '#core/scenario/bookmark.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import type { ScenarioStep } from '#core/scenario/step.ts'
import { afterEventsAt } from '#core/simulation/history/position.ts'
import type { ReasonId } from '../reasons/reason-ids.ts'

/** The course's chapter titles, in order. They are also identifiers, so show them with `t`. */
export const LESSON_CHAPTERS = [
  msg('Foundations'),
  msg('Elections'),
  msg('The log'),
  msg('Crashes and recovery'),
  msg('Clients and reads'),
  msg('Snapshots and membership'),
] as const

/** A sequence of steps to read, present, print, share or assign. It is written in Markdown (docs/lessons.md). */
export interface Lesson {
  /**
   * What follows `#/learn/` in the lesson's link. A built-in lesson's ID must never change, because saved progress
   * refers to it too. A user's lesson has either its `savedId` here, or its whole text in encoded form.
   * The ID is empty if the lesson only explains the scenario that is open in the simulator.
   */
  readonly id: string
  /** The IDs of the lessons that this one has replaced. They still open it, and count as progress. */
  readonly formerIds?: readonly string[]
  /** The lesson's heading, usually a common question about Raft. */
  readonly title: string
  /** A short subtitle for the lesson list. */
  readonly description: string
  /** Who wrote or presents the lesson, and in which course. The title slide has a line for each. */
  readonly author?: string
  readonly course?: string
  /** The picture on the title slide, such as a logo. */
  readonly image?: LessonImage
  /** The course chapter that lists the lesson, or `null` if none does. Lessons on real outages have their own page. */
  readonly chapter: (typeof LESSON_CHAPTERS)[number] | 'Outages' | null
  /** Sorts the lessons of a chapter, lowest first. */
  readonly order: number
  /** How long a built-in lesson takes. */
  readonly minutes: number
  /**
   * A compact description of the cluster drawn on the card that offers the lesson. For example, `L1 f1 x` is a leader and a
   * follower in term 1, and a crashed server.
   */
  readonly thumbnail: string
  /** The mistaken belief that the lesson corrects. */
  readonly misconception: string
  readonly steps: readonly LessonStep[]
  /** A few sentences that sum up the lesson. They are shown with the score and may use step markup. */
  readonly recap: readonly string[]
  /** The usual names of what the whole lesson teaches. A search for one leads to the lesson's start. */
  readonly topics?: readonly string[]
  /** Search terms that the lesson's text does not contain, such as synonyms. */
  readonly keywords?: readonly string[]
  /** The ID of a built-in experiment that measures what the lesson shows. It is linked from the recap. */
  readonly experiment?: string
  /** The ID under which this browser has saved the lesson's text, if the user wrote it. */
  readonly savedId?: string
  /**
   * Whether the steps are written as slides. If so, their titles are shown even outside a presentation, and the
   * options of their questions normally keep their written order.
   */
  readonly isDeck?: boolean
  /**
   * The name under which the learner's unfinished attempt is stored, which then continues by itself after a reload. Only
   * a lesson with a single goal can have this name.
   */
  readonly attemptName?: string
  /** Set if the lesson is homework: the IDs of the items that its teacher chose to grade. See `listLessonPoints`. */
  readonly countedIds?: readonly string[]
  /** A message to show when the lesson opens, such as that an included step no longer exists. */
  readonly notice?: string
  /** The reports that an outage is modeled on, the main one first. */
  readonly sources?: readonly LessonSource[]
}

/** The fields of a lesson that its title slide shows. */
export const TITLE_SLIDE_FIELDS = ['title', 'description', 'author', 'course', 'image'] as const
export type TitleSlideFields = Pick<Lesson, (typeof TITLE_SLIDE_FIELDS)[number]>

/** An image in a user's lesson. Its data is kept apart from the lesson; see image-text.ts. */
export interface LessonImage {
  readonly id: string
  /** The alternative text, for those who cannot see the image. It may be empty. */
  readonly alt: string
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

/**
 * One page or slide of a lesson. It shows a position in a run, an experiment, or only its text and perhaps an image.
 */
export interface LessonStep extends ScenarioStep, Bookmark, StepDetails {
  /** The run that the step shows, or `null` if it shows none. The steps of one run share the object. */
  readonly scene: Scenario | null
  /** The ID or encoding of the experiment that the step shows. */
  readonly experiment?: string
  /** The image of a step that shows neither a run nor an experiment. */
  readonly image?: LessonImage
  /** Set if the lesson includes a built-in step by reference. The step may override some of its fields. */
  readonly origin?: StepOrigin
  /** Set when an edit changes the run before this step, whose text may now be wrong, until the author looks at it. */
  readonly needsReview?: boolean
}

/** Names a built-in lesson or a scenario of the library. The two can have the same ID. */
export interface BuiltInId {
  readonly kind: 'lesson' | 'scenario'
  readonly id: string
}

/** The longest built-in lecture. If an update drops a slide from a shorter one, the slide is looked up here. */
export const FULL_LECTURE: BuiltInId = { kind: 'lesson', id: 'raft-in-90-minutes' }

/** Where an included step comes from. */
interface StepOrigin extends BuiltInId, Pick<Lesson, 'title' | 'sources' | 'isDeck'> {
  /** The unchanged step in the built-in lesson or scenario, and its 1-based number there. */
  readonly step: LessonStep
  readonly stepNumber: number
}

/** The details that a step can leave out of the picture. */
export const OMITTABLE_DETAILS = [
  // The crown that marks the leader.
  'crown',
  'terms',
  'timers',
  // The words and counts that say which entries are committed.
  'commitment',
  // The names of Figure 2's fields and variables.
  'names',
  // The warnings about bugs and safety violations.
  'warnings',
  // The ring itself. The logs, or the panel in which the learner decides for a server, then fill the picture.
  'ring',
  // The state machines beside the logs.
  'stateMachines',
] as const
export type OmittableDetail = (typeof OMITTABLE_DETAILS)[number]

/** The fields that a step has in a lesson, but not in a scenario or its link. */
export interface StepDetails {
  /** Unique within the lesson. Translations, links and the FAQ refer to it. */
  readonly id: string
  /** Heads the step's slide, and names it in an outline. */
  readonly title: string
  /** The title of the section of a long lesson that the step is in, or an empty string. */
  readonly section: string
  /** What the author asserts about the run at this step. The Markdown calls this field `expect`. */
  readonly assertions: LessonStepAssertions
  /** The rules that the step teaches. The Algorithm panel is shown beside the step with these marked. */
  readonly rules: readonly RuleId[]
  /** The answer to "Why?" that the step names. See `getStepReason`. */
  readonly reason?: ReasonId
  /** The properties of Figure 3 and other named concepts that the step teaches, such as `Log Matching`, in English. */
  readonly teaches: readonly string[]
  /** Whether the step's question comes before its answer has been taught, so that it is not graded. */
  readonly isPrediction: boolean
  /** What the picture leaves out, because the lesson has not explained it yet or the step is not about it. */
  readonly omits?: readonly OmittableDetail[]
  /** The conditions under which an attempt at the step's goal has failed, even if they hold only for an instant. */
  readonly deadEnd?: ClusterConditions
}

/** What a step asserts about its run, so that its text stays true. `findStepProblems` checks it. */
export interface LessonStepAssertions extends ClusterConditions {
  /** The servers that could win an election at this step. */
  readonly winners?: readonly number[]
  /** The expected state at the end of the alternative run, if the step asks a what-if question. */
  readonly afterWhatIf?: LessonStepAssertions
}

/** A lesson without a title or steps, from which to build one. */
export const BLANK_LESSON: Lesson = {
  id: '',
  title: '',
  description: '',
  chapter: null,
  order: 0,
  minutes: 0,
  thumbnail: '',
  misconception: '',
  steps: [],
  recap: [],
}

/** A text step without any text, from which to build a step. */
export const BLANK_STEP: LessonStep = {
  id: '',
  title: '',
  section: '',
  scene: null,
  ...afterEventsAt(0 as ScenarioStep['at']),
  text: '',
  // Nothing is highlighted, and no particular picture is asked for.
  targets: [],
  shows: [],
  question: null,
  notes: '',
  assertions: {},
  rules: [],
  teaches: [],
  isPrediction: false,
}

/** Lists the runs that a lesson shows, in the order in which they first appear. */
export const listScenes = ({ steps }: Pick<Lesson, 'steps'>): Scenario[] => [
  ...new Set(steps.flatMap(({ scene }) => scene ?? [])),
]

/** Lists a lesson's images, starting with that of the title slide. One that is shown twice is listed twice. */
export const listImages = (lesson: Pick<Lesson, 'image' | 'steps'>): LessonImage[] =>
  [lesson, ...lesson.steps].flatMap(({ image }) => image ?? [])

/** Whether two scenes are both present, and are equal apart from their names. */
export const isSameScene = (a: Scenario | null | undefined, b: Scenario | null | undefined): boolean =>
  a != null && b != null && (a === b || dequal({ ...a, name: '' }, { ...b, name: '' }))

/**
 * Returns where to insert a new step that shows a run at some moment, so that the run's steps stay in time order:
 * after the run's last step at or before that moment, or else before its first step.
 * @param index An index in `steps`. A run can appear in several stretches of a lesson, and only the stretch around
 * this index is searched.
 * @param isReached Whether one of the run's steps is at or before the moment.
 * @param isThisRun Whether a step's scene is the run in question.
 */
export function findMomentInsertionIndex(
  steps: readonly LessonStep[],
  index: number,
  isReached: (step: LessonStep) => boolean,
  isThisRun: (scene: Scenario) => boolean,
): number {
  const { start, stretch } = findRunStretch(steps, index, isThisRun)
  const lastEarlierIndex = stretch.findLastIndex(
    (step) => step.scene !== null && isThisRun(step.scene) && isReached(step),
  )
  if (lastEarlierIndex !== -1) return start + lastEarlierIndex + 1
  const firstRunIndex = stretch.findIndex(({ scene }) => scene !== null)
  return firstRunIndex === -1 ? start : start + firstRunIndex
}

/**
 * Returns the consecutive steps around `index` that show this run or no run at all, and the index of the first of them.
 * The stretch ends on each side at the nearest step that shows another run.
 */
function findRunStretch(
  steps: readonly LessonStep[],
  index: number,
  isThisRun: (scene: Scenario) => boolean,
): { start: number; stretch: readonly LessonStep[] } {
  const isOtherRun = ({ scene }: LessonStep) => scene !== null && !isThisRun(scene)
  const start = steps.findLastIndex((step, i) => i < index && isOtherRun(step)) + 1
  const end = steps.findIndex((step, i) => i > index && isOtherRun(step))
  return { start, stretch: steps.slice(start, end === -1 ? undefined : end) }
}

/** Whether a step shows neither a run nor an experiment. */
export const isTextStep = ({ scene, experiment }: LessonStep): boolean =>
  scene === null && experiment === undefined

/** Returns the answer to "Why?" at a step, or `undefined` if that is left to its caption. */
export const getStepReason = ({ reason, rules }: LessonStep): ReasonId | undefined => reason ?? rules[0]

/** Some kinds of question continue the run from their step, which must therefore lie between two events. */
export const canStopAtStage = ({ question }: Pick<ScenarioStep, 'question'>): boolean =>
  question?.kind !== 'goal' && question?.kind !== 'decide' && question?.kind !== 'what if'

/** Whether two steps are included from the same lesson, or are both the lesson's own. */
export const haveSameOrigin = ({ origin: a }: LessonStep, { origin: b }: LessonStep): boolean =>
  a?.kind === b?.kind && a?.id === b?.id

/**
 * Whether a lesson's title slide says who it is from. Outside a presentation, the title slide is shown only if it
 * does, because the page's header already has the title.
 */
export const hasCredits = ({ author, course, image }: TitleSlideFields): boolean =>
  Boolean(author || course || image)

/** The IDs of the topics, the built-in lectures of a few slides each, in the order in which Teach lists them. */
export const TOPIC_IDS: readonly string[] = [
  'election',
  'split-vote',
  'leader-crash',
  'command',
  'partition',
  'figure-7',
  'figure-8',
  'joint-consensus',
  'figure-10',
  'snapshot',
  'applied-twice',
  'stale-read',
]

/** Whether an ID is that of a built-in lecture. This needs no download, unlike `findLessonEntry`. */
export const isLecture = (lessonId: string): boolean =>
  /^raft-in-\d+-minutes$/.test(lessonId) || TOPIC_IDS.includes(lessonId)

const DEMONSTRATION_PREFIX = 'bug-'

/** Returns the ID of the lesson that demonstrates a bug, given the bug's `name`. */
export const getDemonstrationId = (bugName: string): string => DEMONSTRATION_PREFIX + bugName

/** Whether a lesson's ID has the form of a bug's demonstration. */
export const isDemonstration = (lessonId: string): boolean => lessonId.startsWith(DEMONSTRATION_PREFIX)
