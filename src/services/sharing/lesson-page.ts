import { removeSpeakerNotes } from '#content/lessons/markdown/speaker-notes.ts'
import { toLessonFile } from '../lessons/images.ts'
import { encodeLesson } from '../lessons/lesson-links.ts'
import { peekLessonTitle } from '../lessons/saved-lessons.ts'
import { lessonUrlFragment } from '../routing/routes.ts'
import type { WebPageDocument } from './web-page.ts'

/**
 * Prepares a user's lesson to be saved as a standalone web page. The result has the lesson twice: encoded in
 * the URL fragment that opens it, and as a file, which adds the images that a fragment lacks.
 * @param text The lesson's Markdown.
 * @param includesNotes Whether to keep the speaker notes, which anyone who opens the page can then read.
 */
export const createLessonPage = async (text: string, includesNotes: boolean): Promise<WebPageDocument> => ({
  title: peekLessonTitle(text),
  fragment: lessonUrlFragment(await encodeLesson(text)),
  lessons: [await toLessonFile(includesNotes ? text : removeSpeakerNotes(text))],
})
