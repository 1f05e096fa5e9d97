// Earlier versions had two formats that lessons have replaced. A *lecture* was a list of parts, each a lesson, scenario
// or experiment. A *tour* was a list of steps that a user wrote for one scenario. This file converts both to a lesson's
// Markdown, so that old files, links and saved work still open.

import { findIncludable } from '#content/built-in/find-includable.ts'
import { EXPERIMENT_SUMMARIES, isBuiltInExperimentId } from '#content/experiments/experiment-summaries.ts'
import { includeSteps, makeUniqueStepId } from '#content/lessons/include.ts'
import { BLANK_LESSON, BLANK_STEP, type Lesson, type LessonStep } from '#content/lessons/lesson.ts'
import { formatNotes } from '#content/lessons/markdown/document.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'
import { toLesson } from '#content/lessons/scenario-lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { withSharedLessonBudget } from '#content/user-lessons/read-lesson-file.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { describeOlderEngine, type Scenario } from '#core/scenario/scenario.ts'
import { MAX_STEP_NOTES_LENGTH } from '#core/scenario/step.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import {
  decodeLectureLink,
  type Lecture,
  type LecturePart,
  type LectureValidationResult,
  parseLectureFile,
} from './lecture-format.ts'

/** A lesson's Markdown. `notice` says how it differs from what it was converted from, or is empty. */
export interface ConvertedLesson {
  readonly text: string
  readonly notice: string
}

/** Converts the text of a lecture file. Returns an error message if it is not one. */
export const convertLectureFile = (text: string): ConvertedLesson | string =>
  convertIfValid(parseLectureFile(text))

/** Converts an encoded lecture, such as `l1.…`. Resolves to an error message if it is damaged. */
export const convertLectureLink = async (link: string): Promise<ConvertedLesson | string> =>
  convertIfValid(await decodeLectureLink(link))

const convertIfValid = (read: LectureValidationResult) =>
  read.ok ? convertLecture(read.lecture) : read.sentence

/** Converts a scenario's tour. */
export const convertTour = (scenario: Scenario): ConvertedLesson =>
  convertLecture({
    name: translateStoredName(scenario.name),
    about: '',
    parts: [{ kind: 'own', scenario, notes: '' }],
  })

/**
 * Converts a lecture by joining the steps of its parts, so that each step keeps its number. Text that has no
 * place in a lesson is kept in a comment below the front matter. If anything is different, an extra last step
 * explains it.
 */
export function convertLecture({ name, about, parts }: Lecture): ConvertedLesson {
  const title = name || t('Untitled lesson')
  // The parts may come from an untrusted link, so they share one limit on the work of parsing them.
  const converted = withSharedLessonBudget(() => parts.map(convertPart))
  const notice = joinSentences(
    ...new Set(converted.map(({ problem }) => problem)),
    describeOlderEngine(...parts.flatMap((part) => (part.kind === 'own' ? part.scenario : []))),
  )
  const leftovers = converted.flatMap(({ leftover }) => leftover || [])
  const steps = converted.flatMap(({ lesson }) => lesson.steps)
  if (notice !== '') steps.push(explainDifferences(notice, leftovers.length > 0))
  if (steps.length === 0) steps.push({ ...BLANK_STEP, id: 'title', title })
  const sources = converted.flatMap(({ lesson }) => lesson.sources ?? [])
  const text = formatLesson({
    ...BLANK_LESSON,
    title,
    description: about,
    steps: withUniqueIds(steps).map((step) => {
      const isSectionRedundant = parts.length === 1 && step.section === title
      return isSectionRedundant ? { ...step, section: '' } : step
    }),
    recap: converted.flatMap(({ lesson }) => lesson.recap),
    ...(sources.length > 0 && { sources }),
  })
  const comments = leftovers.map((leftover) => `\n${formatNotes(leftover)}\n`).join('')
  return { text: text.replace(FRONT_MATTER_END, (end) => end + comments), notice }
}

const FRONT_MATTER_END = '\n---\n'

const explainDifferences = (notice: string, hasLeftovers: boolean): LessonStep => ({
  ...BLANK_STEP,
  id: 'left-out',
  title: t('Left out or changed'),
  text: joinSentences(
    notice.slice(0, MAX_NOTICE_LENGTH),
    hasLeftovers ? t('The text is kept in a comment at the top of this lesson’s Markdown.') : '',
  ),
})

/** The notice is cut to this many characters, so that one more sentence still fits in a step's text. */
const MAX_NOTICE_LENGTH = 1000

function withUniqueIds(steps: readonly LessonStep[]): LessonStep[] {
  const unique: LessonStep[] = []
  for (const step of steps) unique.push({ ...step, id: makeUniqueStepId(step.id, unique) })
  return unique
}

/** What one part of a lecture adds to the lesson. */
interface ConvertedPart {
  readonly lesson: Lesson
  /** A sentence that tells the teacher what could not be converted, or an empty string. */
  readonly problem: string
  /** The user's text that is not in `lesson`. */
  readonly leftover: string
}

/** Converts a part, and moves its speaker notes to its first step if they fit there. */
function convertPart(part: LecturePart): ConvertedPart {
  const lesson = readPart(part)
  const [first, ...laterSteps] = lesson.steps
  if (first === undefined)
    return {
      lesson,
      problem: t(
        /* id: leftOutOfLecture */ '“{title}” was left out, because this version of Whitewater cannot show it.',
        { title: lesson.title },
      ),
      leftover: joinParagraphs(part.notes, part.kind === 'markdown' ? part.text : ''),
    }
  const notes = joinParagraphs(part.notes, first.notes)
  const leftover = joinParagraphs(lesson.description, lesson.misconception)
  if (notes.length <= MAX_STEP_NOTES_LENGTH)
    return { lesson: { ...lesson, steps: [{ ...first, notes }, ...laterSteps] }, problem: '', leftover }
  const problem = t(/* id: notesTooLong */ 'Some speaker notes were too long for their step.')
  return { lesson, problem, leftover: joinParagraphs(leftover, part.notes) }
}

const joinParagraphs = (...texts: string[]): string => texts.filter((text) => text.trim() !== '').join('\n\n')

/** Returns a part as a lesson, which has only a title if the part cannot be shown. */
function readPart(part: LecturePart): Lesson {
  switch (part.kind) {
    case 'lesson':
    case 'library': {
      const kind = part.kind === 'lesson' ? 'lesson' : 'scenario'
      const builtIn = findIncludable({ kind, id: part.id })
      return { ...BLANK_LESSON, title: part.id, steps: builtIn ? includeSteps(builtIn, kind) : [] }
    }
    case 'own':
      return asSection({
        ...toLesson(part.scenario),
        title: translateStoredName(part.scenario.name) || t('Unnamed'),
      })
    case 'markdown': {
      const parsed = parseLessonFile(part.text)
      const title = /^title: *(.{1,100})/m.exec(part.text)?.[1] ?? t('Untitled lesson')
      return parsed.ok ? asSection(parsed.lesson) : { ...BLANK_LESSON, title }
    }
    case 'experiment':
      return asSection(readExperiment(part))
  }
}

/** Puts a lesson's steps in a section named after the lesson. An existing section becomes "Lesson · Section". */
const asSection = (lesson: Lesson): Lesson => ({
  ...lesson,
  steps: lesson.steps.map((step) => ({
    ...step,
    section: step.section === '' ? lesson.title : `${lesson.title} · ${step.section}`,
  })),
})

/** An unknown experiment's ID serves as its title in the notice, cut to this length. */
const MAX_SHOWN_ID_LENGTH = 60

function readExperiment({ source, title: ownTitle }: LecturePart & { kind: 'experiment' }): Lesson {
  const builtIn = isBuiltInExperimentId(source) ? EXPERIMENT_SUMMARIES[source] : undefined
  // An encoded experiment, unlike an ID, contains a period.
  const isEncoded = source.includes('.')
  if (builtIn === undefined && !isEncoded)
    return { ...BLANK_LESSON, title: source.slice(0, MAX_SHOWN_ID_LENGTH) }
  const title = translateStoredName(builtIn?.title ?? ownTitle) || t('Experiment')
  const text = builtIn?.finding ?? t('Each point on the plot is one simulated run.')
  return {
    ...BLANK_LESSON,
    title,
    steps: [{ ...BLANK_STEP, id: 'experiment', title, text, experiment: source }],
  }
}
