import { EXPERIMENT_SUMMARIES, isBuiltInExperimentId } from '#content/lectures/experiment-summaries.ts'
import { withSharedLessonBudget } from '#content/lessons/markdown/lesson-file.ts'
import { micros } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { Lecture, LecturePart } from '#core/scenario/lecture.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { translateStoredName } from '#core/scenario/stored-text.ts'
import { readEmbeddedLesson } from '../lessons/embedded-lessons.ts'
import { findLesson, lessonToTourPart } from '../lessons/lesson-parts.ts'
import { findLibraryEntry } from '../persistence/library.ts'
import { formatScenarioTitle } from '../persistence/names.ts'
import { experimentUrlFragment, scenarioUrlFragment } from '../routing/routes.ts'
import { countTourSteps, type TourPartWithScenarios } from '../tour/tour.ts'
import { estimatePresentationMinutes } from './duration.ts'

/** A lecture part with its scenarios looked up, ready to be played in a tour. */
export interface ResolvedLecturePart extends TourPartWithScenarios {
  /** The estimated duration, not rounded. */
  readonly minutes: number
}

const MINUTES_PER_EXPERIMENT = 3

/**
 * Looks up the scenarios of a lecture part and estimates its duration. Returns `null` for an unknown lesson,
 * library or experiment id, and for a lesson's text that has a mistake.
 */
export function resolveLecturePart(part: LecturePart): ResolvedLecturePart | null {
  const { notes } = part
  if (part.kind === 'experiment') return resolveExperimentPart(part)
  if (part.kind === 'lesson' || part.kind === 'markdown') {
    const lesson = part.kind === 'lesson' ? findLesson(part.id) : readEmbeddedLesson(part.text)
    if (lesson === undefined) return null
    const tourPart = lessonToTourPart(lesson)
    const fragment = part.kind === 'lesson' ? tourPart.fragment : null
    return {
      ...tourPart,
      title: lesson.title,
      notes,
      fragment,
      minutes: estimatePresentationMinutes(tourPart.scenes),
    }
  }
  const scenario = part.kind === 'library' ? findLibraryEntry(part.id)?.scenario : part.scenario
  if (scenario === undefined) return null
  const minutes = estimatePresentationMinutes([scenario])
  const fragment = part.kind === 'library' ? scenarioUrlFragment(part.id) : null
  return { title: formatScenarioTitle(scenario.name), scenes: [scenario], notes, fragment, minutes }
}

/** An experiment is one step of the tour. A step needs a scenario, but this one is never shown. */
function resolveExperimentPart({
  source,
  title,
  notes,
}: LecturePart & { kind: 'experiment' }): ResolvedLecturePart | null {
  const builtIn = isBuiltInExperimentId(source) ? EXPERIMENT_SUMMARIES[source] : undefined
  // An encoded experiment, unlike an ID, contains a period.
  if (builtIn === undefined && !source.includes('.')) return null
  const text = builtIn?.finding ?? t('Each point on the plot is one simulated run.')
  const step = { at: micros(0), skip: null, text, targets: [], shows: [], question: null, notes: '' }
  return {
    title: translateStoredName(builtIn?.title ?? title) || t('Experiment'),
    scenes: [{ ...DEFAULT_SCENARIO, stops: [step] }],
    experiment: source,
    notes,
    fragment: experimentUrlFragment(source),
    minutes: MINUTES_PER_EXPERIMENT,
  }
}

/** Returns a string that is equal for parts that show the same thing. A user's scenario is known only by its name. */
export function getLecturePartKey(part: LecturePart): string {
  if (part.kind === 'own') return `own ${part.scenario.name}`
  if (part.kind === 'markdown') return `markdown ${part.text}`
  return `${part.kind} ${part.kind === 'experiment' ? part.source : part.id}`
}

/** Returns the playable parts of a lecture, skipping those that `resolveLecturePart` cannot look up. */
export const resolveLectureParts = ({ parts }: Lecture): readonly ResolvedLecturePart[] =>
  withSharedLessonBudget(() => parts.map(resolveLecturePart)).filter((part) => part !== null)

/** Says how many parts `resolveLectureParts` skips. Returns an empty string if there are none. */
export function describeMissingLectureParts(lecture: Lecture): string {
  const count = lecture.parts.length - resolveLectureParts(lecture).length
  if (count === 0) return ''
  return t(
    '{count, plural, one {# part of this lecture is} other {# parts of this lecture are}} not available in this version of Whitewater.',
    { count },
  )
}

/** Estimates how long a lecture takes to present, in whole minutes. */
export const estimateLectureMinutes = (lecture: Lecture): number =>
  Math.ceil(resolveLectureParts(lecture).reduce((sum, { minutes }) => sum + minutes, 0))

/** Summarizes a lecture's length, as in "6 parts, 34 steps, about 40 minutes". */
export function describeLectureLength(lecture: Lecture): string {
  const steps = resolveLectureParts(lecture).reduce((sum, part) => sum + countTourSteps(part), 0)
  if (lecture.parts.length === 0) return t('No parts yet')
  return t(
    '{parts, plural, one {# part} other {# parts}}, {steps, plural, one {# step} other {# steps}}, about {minutes, plural, one {# minute} other {# minutes}}',
    { parts: lecture.parts.length, steps, minutes: estimateLectureMinutes(lecture) },
  )
}
