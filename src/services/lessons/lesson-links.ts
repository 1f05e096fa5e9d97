// A link to a user's lesson holds the lesson's Markdown in place of an ID, as in `#/learn/m1.…`.

import type { Lesson } from '#content/lessons/lesson.ts'
import { describeLessonMistake, parseLessonFile } from '#content/lessons/markdown/lesson-file.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { decodeUrlFragment, encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { removeSpeakerNotes } from '#core/scenario/lesson-text.ts'
import { listOwnLessons } from './own-lessons.ts'

const LINK_PREFIX = 'm'

/**
 * Encodes a lesson file as URL-safe text, without its speaker notes. Resolves to `null` if the link would be too long
 * to open.
 */
export async function encodeLessonLink(text: string): Promise<string | null> {
  const fragment = await encodeUrlFragment(LINK_PREFIX, new TextEncoder().encode(removeSpeakerNotes(text)))
  return typeof (await decodeUrlFragment(LINK_PREFIX, fragment)) === 'string' ? null : fragment.slice(1)
}

/**
 * Reverses `encodeLessonLink`. The lesson's ID is `encoded`, so that links to its steps work like those of the
 * course. In its author's browser, it has its speaker notes. Resolves to an error message if the link is invalid.
 */
export async function decodeLessonLink(encoded: string): Promise<Lesson | string> {
  const payload = await decodeUrlFragment(LINK_PREFIX, encoded)
  if (payload === 'cut short') return t('The end of this link is missing. Copy the whole link and try again.')
  if (typeof payload === 'string') return t('This link is damaged. Check that it was copied correctly.')
  const shared = new TextDecoder().decode(payload)
  const own = listOwnLessons().find(({ text }) => removeSpeakerNotes(text) === shared)
  const parsed = parseLessonFile(own?.text ?? shared)
  return parsed.ok
    ? { ...parsed.lesson, id: encoded, ...(own && { savedId: own.id }) }
    : joinSentences(t('The lesson in this link has a mistake.'), describeLessonMistake(parsed))
}
