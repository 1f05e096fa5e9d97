// The "Shared with you" list on the Learn page. A lesson that someone sent as a link, or as a saved web page, is in no
// other list, so this one lets the user find it again.

import type { Lesson } from '#content/lessons/lesson.ts'
import { hasLink } from '#content/lessons/lesson-address.ts'
import { getPageDocument } from '#services/routing/page-document.ts'
import { lessonUrlFragment } from '#services/routing/routes.ts'
import { type ReceivedLesson, receivedLessons, uniteReceivedLessons } from './stored-values.ts'

/** Kept low because each entry's fragment encodes a whole lesson, in up to 16 kB. */
const MAX_STORED_LESSONS = 12

/**
 * The lesson of this saved web page, kept only in memory. All pages at one host share localStorage, so a stored entry
 * would be listed on other pages too, and they lack the lesson's images.
 */
let pageLesson: ReceivedLesson | null = null

/** Remembers where the user is in a lesson, unless that is built in or their own. */
export function rememberReceivedLesson(lesson: Lesson, fragment: string): void {
  const { id, savedId, title, author, course } = lesson
  const received = { title, credits: [author, course].filter(Boolean).join(' · '), fragment }
  if (lessonUrlFragment(id) === getPageDocument()?.fragment) {
    pageLesson = received
    return
  }
  const isFromSomeoneElse = savedId === undefined && isEncodedLesson(id)
  // `hasLink` is false if the encoded lesson is too long to work as a link.
  if (isFromSomeoneElse && hasLink(lesson))
    receivedLessons.set(uniteReceivedLessons([received], receivedLessons.get()).slice(0, MAX_STORED_LESSONS))
}

/** The ID of a lesson from a link is the encoded lesson itself. Only such an ID contains a period. */
const isEncodedLesson = (lessonId: string): boolean => lessonId.includes('.')

/** Lists the document of this saved web page, whatever its kind, and then the lessons from links, latest first. */
export function listReceivedLessons(): ReceivedLesson[] {
  const pageDocument = getPageDocument()
  if (pageDocument === null) return receivedLessons.get()
  return [pageLesson ?? { ...pageDocument, credits: '' }, ...receivedLessons.get()]
}
