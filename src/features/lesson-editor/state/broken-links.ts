// Checks the links from a lesson's Markdown to pages of this app, such as `[elections](#/learn/…)`, so that the editor
// can warn the author. Only built-in content counts as existing, because readers do not have the author's saved work.

import { findLesson } from '#content/built-in/find-lesson.ts'
import { isBuiltInExperimentId } from '#content/experiments/experiment-summaries.ts'
import { FULL_LECTURE } from '#content/lessons/lesson.ts'
import type { LessonMistake } from '#content/user-lessons/read-lesson-file.ts'
import { ellipsize } from '#core/base/ellipsize.ts'
import { t } from '#core/i18n/translate.ts'
import { hasStep, resolveLessonStep } from '#services/lessons/load-lesson.ts'
import { findLibraryEntry } from '#services/persistence/library.ts'
import { getScenarioLink, parseRoute, type RouteOfKind } from '#services/routing/routes.ts'
import { describeMissingStep } from '#services/sharing/link-notices.ts'

/** Captures the address in `](#…)`. The first alternative consumes inline code, in which a link is only text. */
const PAGE_LINK = /`[^`]*`|\]\((#[^\s()]*)\)/g

/** Lists the `#/…` links in a lesson's text that lead to a page or step that not every reader has. */
export const listBrokenLinks = (text: string): LessonMistake[] =>
  text.split('\n').flatMap((line, i) =>
    [...line.matchAll(PAGE_LINK)].flatMap(([, address]) => {
      // An address with a period holds a whole lesson or scenario, so it is not looked up.
      if (address === undefined || address.includes('.')) return []
      const sentence =
        findLinkNotice(address) ??
        t('There is no page at “{address}”. Open the page that you mean, and copy its address.', {
          address: ellipsize(address),
        })
      return sentence === '' ? [] : [{ line: i + 1, sentence }]
    }),
  )

/**
 * Returns the notice that a reader would get on opening an address, such as that its step is missing. Returns an empty
 * string if the page opens normally, and `null` if there is no such page.
 */
function findLinkNotice(address: string): string | null {
  const route = parseRoute(address)
  if (route.kind === 'print') return findLinkNotice(route.source)
  if (route.kind === 'lesson') return findLessonLinkNotice(route)
  const source = getScenarioLink(route)?.source
  if (source !== undefined) {
    if (source.kind !== 'library') return null
    const steps = findLibraryEntry(source.id)?.scenario.steps
    return steps === undefined ? null : describeMissingStep(source.stepNumber, steps.length)
  }
  if (route.kind === 'experiments' && route.source !== null)
    return isBuiltInExperimentId(route.source) ? '' : null
  return route.kind === 'unknown' ? null : ''
}

function findLessonLinkNotice(route: RouteOfKind<'lesson'>): string | null {
  const lesson = findLesson(route.id)
  if (lesson === undefined) return null
  // The shorter lectures (slide decks) are excerpts of the full one, which opens instead if only it has the step.
  const lectures = lesson.isDeck ? [lesson, findLesson(FULL_LECTURE.id) ?? lesson] : []
  const opened = lectures.find((lecture) => hasStep(lecture, route.stepId)) ?? lesson
  const { stepNumber, notice } = resolveLessonStep(opened, route)
  return notice || describeMissingStep(stepNumber, lesson.steps.length)
}
