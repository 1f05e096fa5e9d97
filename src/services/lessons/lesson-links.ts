// Encodes and loads written lessons: those that users write, as opposed to the built-in ones. Such a lesson has two
// kinds of address: the ID under which this browser has saved it, and a link that holds its whole Markdown, as in
// `#/learn/m1.…`. Only a link works in other browsers. A link leaves out the speaker notes.

import { omitEmptyQuestions } from '#content/lessons/incomplete-questions.ts'
import type { Lesson } from '#content/lessons/lesson.ts'
import { removeSpeakerNotes } from '#content/lessons/markdown/speaker-notes.ts'
import { describeLessonMistake, loadLessonFile } from '#content/user-lessons/read-lesson-file.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { WEB_PAGE_LIMITS } from '#core/scenario/encoding/fragment-size.ts'
import { decodeUrlFragment, encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { MAX_LESSON_FILE_LENGTH } from '#core/scenario/lesson-text.ts'
import { isRetiredLectureLink, RETIRED_LECTURE_MESSAGE } from '../compatibility/retired-lectures.ts'
import { takeImages } from './images.ts'
import { describeIncludedChanges } from './included-changes.ts'
import type { SavedLesson } from './lesson-repository.ts'
import { findSavedLesson, loadSavedLessons, savedLessonStore, watchSavedLessons } from './saved-lessons.ts'
import { findWebPageLesson } from './web-page-lessons.ts'

const LINK_PREFIX = 'm'

/** Encodes a lesson file as URL-safe text of any length, without its speaker notes. */
export async function encodeLesson(text: string): Promise<string> {
  const bytes = new TextEncoder().encode(removeSpeakerNotes(text))
  const fragment = await encodeUrlFragment(LINK_PREFIX, bytes)
  return fragment.slice('#'.length)
}

/** Like `encodeLesson`, but resolves to `null` if the result is too long to be sent as a link. */
export async function encodeLessonLink(text: string): Promise<string | null> {
  // With its images, a file can have many megabytes.
  if (text.length > MAX_LESSON_FILE_LENGTH) return null
  const link = await encodeLesson(text)
  // The decoder enforces the limits on a link's length, and reports a failure as a string.
  const decoded = await decodeUrlFragment(LINK_PREFIX, `#${link}`)
  return typeof decoded === 'string' ? null : link
}

/** The Markdown that an address leads to. */
export interface LessonText {
  readonly text: string
  /** The saved lesson with this text, if this browser has one. */
  readonly saved?: SavedLesson | undefined
}

/**
 * Resolves to the text of a saved lesson or of the lesson in a link, or to an error message. In its author's
 * browser, a link leads to the saved lesson, which has the speaker notes.
 */
export async function loadLessonText(idOrLink: string): Promise<LessonText | string> {
  // A link always contains a period, and an ID never does.
  if (!idOrLink.includes('.')) {
    await loadSavedLessons()
    const saved = findSavedLesson(idOrLink)
    return saved === undefined ? describeMissingLesson(idOrLink) : { text: saved.text, saved }
  }
  if (isRetiredLectureLink(idOrLink)) return RETIRED_LECTURE_MESSAGE
  // Allow more than a link's usual length, because the link may come from a lesson saved as a web page.
  const payload = await decodeUrlFragment(LINK_PREFIX, idOrLink, WEB_PAGE_LIMITS)
  if (payload === 'cut short') return t('The end of this link is missing. Copy the whole link and try again.')
  if (typeof payload === 'string') return t('This link is damaged. Check that it was copied correctly.')
  const linkText = takeImages(new TextDecoder().decode(payload))
  await loadSavedLessons()
  return restoreSpeakerNotes(linkText)
}

/**
 * Looks for a copy of a link's lesson that still has its speaker notes. It tries the lessons that are embedded
 * in the running web page, and then the saved ones. If there is no such copy, returns the link's text.
 */
function restoreSpeakerNotes(linkText: string): LessonText {
  const fromWebPage = findWebPageLesson(linkText)
  if (fromWebPage !== undefined) return { text: fromWebPage }
  const matches =
    savedLessonStore.getState().all?.filter(({ text }) => removeSpeakerNotes(text) === linkText) ?? []
  // If saved lessons differ only in their notes, the link does not say which it came from, so none is used.
  const saved = matches.every(({ text }) => text === matches[0]?.text) ? matches[0] : undefined
  return { text: saved?.text ?? linkText, saved }
}

function describeMissingLesson(id: string): string {
  // The list of saved lessons is partial if reading it has timed out.
  const { unreadable, isPartial } = savedLessonStore.getState()
  if (isPartial) return t('This browser’s storage is not responding. Reload the page to try again.')
  return unreadable.some((record) => record.id === id)
    ? t('The lesson is damaged or was saved by a newer version of Whitewater.')
    : t(
        'There is no lesson at this address. If someone wrote it in another browser, ask them for a link or a file.',
      )
}

/**
 * Like `loadLessonText`, but parses the lesson. The lesson's `id` is its encoded link, so that every address
 * made from the `id` works in any browser. A saved lesson that is too long for a link uses its `savedId`
 * instead.
 */
export async function loadWrittenLesson(idOrLink: string): Promise<Lesson | string> {
  const loaded = await loadLessonText(idOrLink)
  if (typeof loaded === 'string') return loaded
  const { text, saved } = loaded
  const parsed = await loadLessonFile(text)
  if (!parsed.ok) return joinSentences(t('This lesson has a mistake.'), describeLessonMistake(parsed))
  // Drop `formerIds`, with which a built-in lesson takes over the addresses of those that it has replaced.
  const { formerIds: _, ...written } = parsed.lesson
  const lesson = { ...written, title: written.title || t('Untitled lesson') }
  // A lesson that is not saved here came from a link.
  if (saved === undefined) return { ...omitEmptyQuestions(lesson), id: idOrLink }

  const wasOpenedById = idOrLink === saved.id
  const link = wasOpenedById ? await encodeLessonLink(text) : idOrLink
  const id = link ?? saved.id
  // The lesson may include built-in steps. Tell its author if an update of the app has changed them.
  const updateNotice = describeIncludedChanges(saved.included, lesson)
  const notice = joinSentences(lesson.notice ?? '', updateNotice)
  return { ...lesson, id, savedId: saved.id, notice }
}

/**
 * Calls `onEdit` with each new version of a saved lesson, such as one from another tab, unless it has a
 * mistake. Returns a cleanup function.
 */
export function watchWrittenLesson(savedId: string, onEdit: (lesson: Lesson) => void): () => void {
  let latest = findSavedLesson(savedId)
  const unsubscribe = savedLessonStore.subscribe(async () => {
    const saved = findSavedLesson(savedId)
    if (saved === undefined || saved.savedAt === latest?.savedAt) return
    latest = saved
    const lesson = await loadWrittenLesson(savedId)
    if (typeof lesson !== 'string' && saved === latest) onEdit(lesson)
  })
  const stopWatching = watchSavedLessons()
  return () => {
    unsubscribe()
    stopWatching()
  }
}
