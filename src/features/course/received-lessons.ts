// The "Shared with you" list on the Learn page. A lesson that someone sent as a link, or as a saved web page, is in no
// other list, so this one lets the user find it again.

import { hasLink, type Lesson } from '#content/lessons/lesson.ts'
import { isJsonObject } from '#core/base/json.ts'
import { getPageDocument } from '#services/routing/page-document.ts'
import { lessonUrlFragment, parseRoute } from '#services/routing/routes.ts'
import { safeLocalStorage } from '#services/storage/safe-storage.ts'

/** An entry of the list. */
export interface ReceivedLesson {
  readonly title: string
  /** The author and the course, as far as they are given. */
  readonly credits: string
  /** The URL fragment of the step that was shown last. */
  readonly fragment: string
}

const STORAGE_KEY = 'whitewater.received-lessons'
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
  if (isFromSomeoneElse && hasLink(lesson)) storeAsLatest(received, id)
}

/** The ID of a lesson from a link is the encoded lesson itself. Only such an ID contains a period. */
const isEncodedLesson = (lessonId: string): boolean => lessonId.includes('.')

/** Puts a lesson at the top of the stored list, and removes its earlier entry. */
function storeAsLatest(received: ReceivedLesson, lessonId: string): void {
  // Compare fragments, because edited copies of a lesson can share a title. A fragment may end in `/<step>`.
  const lessonFragment = lessonUrlFragment(lessonId)
  const isSameLesson = ({ fragment }: ReceivedLesson) =>
    fragment === lessonFragment || fragment.startsWith(`${lessonFragment}/`)
  const others = loadStored().filter((other) => !isSameLesson(other))
  safeLocalStorage.set(STORAGE_KEY, JSON.stringify([received, ...others].slice(0, MAX_STORED_LESSONS)))
}

/** Lists the document of this saved web page, whatever its kind, and then the lessons from links, latest first. */
export function listReceivedLessons(): ReceivedLesson[] {
  const pageDocument = getPageDocument()
  if (pageDocument === null) return loadStored()
  return [pageLesson ?? { ...pageDocument, credits: '' }, ...loadStored()]
}

function loadStored(): ReceivedLesson[] {
  const stored = safeLocalStorage.getJson(STORAGE_KEY)
  return Array.isArray(stored) ? stored.filter(isReceivedLesson) : []
}

function isReceivedLesson(value: unknown): value is ReceivedLesson {
  const { title, credits, fragment } = isJsonObject(value) ? value : {}
  return (
    typeof title === 'string' &&
    typeof credits === 'string' &&
    typeof fragment === 'string' &&
    parseRoute(fragment).kind === 'lesson'
  )
}
