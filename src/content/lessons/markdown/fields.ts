// The YAML fields of a lesson's Markdown file. Those of the whole lesson are in the front matter, and those of a step
// are in a block quote below its `##` heading. The fields are described for authors in docs/lessons.md.

import { t } from '#core/i18n/translate.ts'
import type { RuleId } from '#core/raft/model/rules.ts'
import type { ClusterConditions } from '#core/scenario/conditions.ts'
import type { Stage } from '#core/scenario/stages.ts'
import type { HighlightTarget, PictureId } from '#core/scenario/step.ts'
import type { StoredPosition } from '#core/simulation/history/position.ts'
import { RULE_IDS } from '../../algorithm/rule-text.ts'
import { REASON_IDS, type ReasonId } from '../../reasons/reason-ids.ts'
import { BUILT_IN_EXPERIMENT_IDS } from '../experiment-ids.ts'
import { formatImage, parseImage } from '../image-text.ts'
import {
  LESSON_CHAPTERS,
  LESSON_SOURCE_KINDS,
  type Lesson,
  type LessonImage,
  type LessonSource,
  type LessonStepAssertions,
  OMITTABLE_DETAILS,
  type StepDetails,
} from '../lesson.ts'
import { assertionsSyntax, conditionsSyntax } from './conditions.ts'
import { MarkdownError } from './error.ts'
import { QUESTION_FIELD_SYNTAXES, type QuestionFields } from './questions.ts'
import { stageSyntax } from './stage.ts'
import {
  booleanSyntax,
  choiceSyntax,
  type FieldSyntaxes,
  integerSyntax,
  listSyntax,
  objectSyntax,
  patternSyntax,
  type Syntax,
  textSyntax,
} from './syntax.ts'
import { focusSyntax, highlightSyntax } from './targets.ts'
import { positionSyntax } from './values.ts'

/** The ID of the section that lists a lesson's recap instead of being a step. */
export const RECAP_ID = 'recap'

/** Text that matches `pattern`, whose first group must capture all of it. `example` is shown in errors. */
const matching = (pattern: RegExp, example: string) =>
  patternSyntax(pattern, example, (text = '') => text, String)

const lessonIdSyntax = matching(/^([\w-]{1,60})$/, 'two-leaders')

const imageSyntax: Syntax<LessonImage> = {
  read: (node) => parseImage(textSyntax.read(node)) ?? rejectImage(node.line),
  write: formatImage,
}

/** Says what is wrong with an image whose data is not in the file, or is not usable. */
export const describeUnsupportedImage = (): string =>
  t(
    /* id: unsupportedImage */ 'An image must be a PNG, JPEG or GIF of up to 1 MB that is stored in the lesson, on a line of its own. Remove this one, and paste or drop it onto the slide instead.',
  )

function rejectImage(line: number): never {
  throw new MarkdownError(line, describeUnsupportedImage())
}

const sourceSyntax = objectSyntax<LessonSource>(
  {
    kind: choiceSyntax(LESSON_SOURCE_KINDS),
    title: textSyntax,
    publisher: textSyntax,
    date: matching(/^(\d{4}-(?:0[1-9]|1[0-2])(?:-(?:0[1-9]|[12]\d|3[01]))?)$/, '2020-11-27'),
    url: matching(/^(https:\/\/\S+)$/, 'https://raft.github.io/raft.pdf'),
  },
  ['kind', 'title', 'publisher', 'date', 'url'],
)

/** The fields of a `Lesson` that come from the body of its file, or that the app sets. */
type NonFrontMatterField = 'steps' | 'recap' | 'savedId' | 'isDeck' | 'attemptName' | 'countedIds' | 'notice'

/** What a lesson's front matter can say. Only the title is required. */
export type FrontMatterFields = Pick<Lesson, 'title'> &
  Partial<Omit<Lesson, NonFrontMatterField | 'chapter'>> & {
    readonly chapter?: NonNullable<Lesson['chapter']>
  }

/** A lesson's front matter. */
export const frontMatterSyntax = objectSyntax<FrontMatterFields>(
  {
    id: lessonIdSyntax,
    formerIds: listSyntax(lessonIdSyntax),
    title: textSyntax,
    description: textSyntax,
    author: textSyntax,
    course: textSyntax,
    image: imageSyntax,
    chapter: choiceSyntax([...LESSON_CHAPTERS, 'Outages']),
    order: integerSyntax,
    minutes: integerSyntax,
    thumbnail: textSyntax,
    misconception: textSyntax,
    topics: listSyntax(textSyntax),
    keywords: listSyntax(textSyntax),
    experiment: matching(/^([\w-]{1,60})$/, 'figure-16'),
    sources: listSyntax(sourceSyntax),
  },
  ['title'],
)

/** What the block quote below a step's title can say. */
export interface StepFields extends QuestionFields {
  /** Where in the run the step pauses. By default, that is where the previous step ended. */
  readonly at?: StoredPosition
  /** The stage at which the step stops there. By default, it shows whole events. */
  readonly stage?: Stage
  /** The pictures to show, or `text` for none. */
  readonly focus?: readonly PictureId[] | 'text'
  /** The ID or encoding of the experiment to show in place of a cluster. */
  readonly experiment?: string
  /** The servers, entries, messages and so on that the picture emphasizes. */
  readonly highlight?: readonly HighlightTarget[]
  /** The details to leave out of the picture. */
  readonly omit?: NonNullable<StepDetails['omits']>
  /** The rules of Raft to show beside the step. */
  readonly rules?: readonly RuleId[]
  /** The answer to "Why?" at the step. */
  readonly reason?: ReasonId
  /** The concepts that the step introduces. */
  readonly teaches?: readonly string[]
  /** Whether the question comes before its answer is taught, and so is not graded. */
  readonly predict?: boolean
  /** Conditions after which the learner can no longer reach the step's goal. */
  readonly deadEnd?: ClusterConditions
  /** Assertions about the run, which the editor checks. */
  readonly expect?: LessonStepAssertions
  /** The editor's mark on a step whose run has changed. */
  readonly review?: boolean
}

/** Matches an encoded experiment, as it follows `#/experiments/` in a link. Unlike an ID, it contains a period. */
const ENCODED_EXPERIMENT = /^\w+\.[\w-]+$/

/** An encoded experiment, or the ID of a built-in one. */
const experimentSyntax: Syntax<string> = {
  read(node) {
    const text = textSyntax.read(node)
    return ENCODED_EXPERIMENT.test(text) ? text : choiceSyntax(BUILT_IN_EXPERIMENT_IDS).read(node)
  },
  write: (source) => source,
}

const STEP_FIELD_SYNTAXES: FieldSyntaxes<StepFields> = {
  at: positionSyntax,
  stage: stageSyntax,
  focus: focusSyntax,
  experiment: experimentSyntax,
  highlight: highlightSyntax,
  omit: listSyntax(choiceSyntax(OMITTABLE_DETAILS)),
  rules: listSyntax(choiceSyntax(RULE_IDS)),
  reason: choiceSyntax(REASON_IDS),
  teaches: listSyntax(textSyntax),
  predict: booleanSyntax,
  ...QUESTION_FIELD_SYNTAXES,
  deadEnd: conditionsSyntax,
  expect: assertionsSyntax,
  review: booleanSyntax,
}

/** A step's fields. */
export const stepFieldsSyntax = objectSyntax(STEP_FIELD_SYNTAXES)

/** The names of a step's fields. */
export const STEP_FIELD_NAMES = Object.keys(STEP_FIELD_SYNTAXES)
