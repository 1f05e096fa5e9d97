import { findLesson } from '#content/built-in/find-lesson.ts'
import { isBuiltInExperimentId } from '#content/lessons/experiment-ids.ts'
import { FULL_LECTURE, type Lesson } from '#content/lessons/lesson.ts'
import type { LessonMistake } from '#content/user-lessons/read-lesson-file.ts'
import { ellipsize } from '#core/base/ellipsize.ts'
import { t } from '#core/i18n/translate.ts'
import { hasStep, resolveLessonStep } from '#services/lessons/load-lesson.ts'
import { findLibraryEntry } from '#services/persistence/library.ts'
import { getScenarioLink, parseRoute, type RouteOfKind } from '#services/routing/routes.ts'
import { describeMissingStep } from '#services/sharing/link-notices.ts'

/** Captures the address in `](#…)`. The first alternative consumes inline code, in which a link is only text. */
const PAGE_LINK = /`[^`]*`|\]\((#[^\s()]*)\)/g

/**
 * Lists the `#/…` links in a lesson's text that lead to a page or step that not every reader has. Only built-in content
 * counts, because readers do not have the author's saved work.
 */
export const listBrokenLinks = (text: string): LessonMistake[] =>
  text.split('\n').flatMap((line, i) =>
    [...line.matchAll(PAGE_LINK)].flatMap(([, address]) => {
      // An address with a period holds a whole lesson or scenario, so it is not looked up.
      if (address === undefined || address.includes('.')) return []
      const sentence = describeBrokenLink(address)
      return sentence === null ? [] : [{ line: i + 1, sentence }]
    }),
  )

/** Says what is wrong with a link, or returns `null` if it works. */
function describeBrokenLink(address: string): string | null {
  const outcome = followLink(address)
  if (outcome.kind === 'opens') return null
  if (outcome.kind === 'opensWithNotice') return outcome.notice
  return t('There is no page at “{address}”. Open the page that you mean, and copy its address.', {
    address: ellipsize(address),
  })
}

/** What a reader gets on following a link. A notice says, for example, that the linked step is missing. */
type LinkOutcome =
  | { readonly kind: 'opens' }
  | { readonly kind: 'opensWithNotice'; readonly notice: string }
  | { readonly kind: 'noSuchPage' }

const OPENS: LinkOutcome = { kind: 'opens' }
const NO_SUCH_PAGE: LinkOutcome = { kind: 'noSuchPage' }

/** Returns the outcome for a page that exists. `notice` is empty if the page shows none. */
const opensWith = (notice: string): LinkOutcome =>
  notice === '' ? OPENS : { kind: 'opensWithNotice', notice }

function followLink(address: string): LinkOutcome {
  const route = parseRoute(address)
  if (route.kind === 'print') return followLink(route.source)
  if (route.kind === 'lesson') return followLessonLink(route)
  const source = getScenarioLink(route)?.source
  if (source !== undefined) {
    if (source.kind !== 'library') return NO_SUCH_PAGE
    const steps = findLibraryEntry(source.id)?.scenario.steps
    return steps === undefined
      ? NO_SUCH_PAGE
      : opensWith(describeMissingStep(source.stepNumber, steps.length))
  }
  if (route.kind === 'experiments' && route.source !== null)
    return isBuiltInExperimentId(route.source) ? OPENS : NO_SUCH_PAGE
  return route.kind === 'unknown' ? NO_SUCH_PAGE : OPENS
}

function followLessonLink(route: RouteOfKind<'lesson'>): LinkOutcome {
  const lesson = findLesson(route.id)
  if (lesson === undefined) return NO_SUCH_PAGE
  const { stepNumber, notice } = resolveLessonStep(findOpenedLesson(lesson, route), route)
  // A step ID that is missing, or has moved to the full lecture, gets a notice. A step number still has to be checked.
  return opensWith(notice || describeMissingStep(stepNumber, lesson.steps.length))
}

/**
 * Returns the lesson that a link to `lesson` opens. The short lectures (slide decks) are excerpts of the full lecture.
 * If a short one lacks the linked step and the full one has it, the full one opens.
 */
function findOpenedLesson(lesson: Lesson, { stepId }: RouteOfKind<'lesson'>): Lesson {
  if (!lesson.isDeck || hasStep(lesson, stepId)) return lesson
  const fullLecture = findLesson(FULL_LECTURE.id)
  return fullLecture !== undefined && hasStep(fullLecture, stepId) ? fullLecture : lesson
}
