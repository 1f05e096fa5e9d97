import { identifyImages, MAX_LESSON_IMAGES } from '#content/lessons/image-text.ts'
import { foldLessonSyntax } from '#content/lessons/markdown/fold-lesson.ts'
import { parseLessonFile } from '#content/user-lessons/lesson-file.ts'
import { t } from '#core/i18n/translate.ts'
import { MAX_SCENARIO_FILE_LENGTH } from '#core/scenario/file.ts'
import { MAX_LESSON_FILE_LENGTH } from '#core/scenario/lesson-text.ts'
import { offerNewerVersionForFile } from '../offline/outdated-page.ts'
import { markInFile } from '../persistence/filed-work.ts'
import { navigate } from '../routing/navigation.ts'
import { lessonEditorUrlFragment, lessonUrlFragment } from '../routing/routes.ts'
import { withProgressToast } from '../ui-state/progress-toast.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { saveImages, takeImages } from './images.ts'
import { addLesson, loadSavedLessons, savedLessonStore } from './saved-lessons.ts'

/** Opens a Markdown file, which may have been typed by hand, with `openStoredLesson`. */
export const openLessonMarkdown = (markdown: string): Promise<boolean> =>
  openStoredLesson(foldLessonSyntax(markdown.replace(/\r\n?/g, '\n')))

/**
 * Saves a lesson in this browser, so that its notes and images survive a reload, and navigates to it. It
 * opens for reading, because the editor would show the answers. Only a lesson with a mistake opens in the
 * editor. If the lesson is too large, this shows a toast. It then resolves to false, as it does if the user cancels.
 * @param markdown The lesson's text, followed by the data of its images.
 */
export async function openStoredLesson(markdown: string): Promise<boolean> {
  const imageIds = await withProgressToast(
    (done) => t('Reading the images… {done, number, percent}', { done }),
    (onProgress) => identifyImages(markdown, onProgress),
  )
  if (imageIds === null) return false
  const text = takeImages(markdown.replace(/\r\n?/g, '\n'), imageIds)
  if (text.length > MAX_SCENARIO_FILE_LENGTH) return rejectLargeLesson()
  markInFile([text])
  const id = await saveUnlessPresent(text)
  const { ok } = parseLessonFile(text)
  navigate(ok ? lessonUrlFragment(id) : lessonEditorUrlFragment(id))
  // What looks like a mistake may be syntax from a newer version of the app.
  if (!ok) void offerNewerVersionForFile()
  return true
}

/** Says that a file is too large to be a lesson, and returns false. */
export function rejectLargeLesson(): false {
  const sentence = t(
    /* id: lessonFileTooLarge */ 'This file is too large to be a lesson. The limit is {characters, number} characters, and {images} images of about 1 MB each.',
    { characters: MAX_LESSON_FILE_LENGTH, images: MAX_LESSON_IMAGES },
  )
  showToast(sentence, 'bad')
  return false
}

/** Saves a lesson unless one with the same text is saved already. Resolves to the saved lesson's ID. */
async function saveUnlessPresent(text: string): Promise<string> {
  await loadSavedLessons()
  const existing = savedLessonStore.getState().all?.find((saved) => saved.text === text)
  if (existing === undefined) return addLesson(text)
  // Store the images anyway: the existing lesson may have come from a link, which was too small to hold them.
  void saveImages(text)
  return existing.id
}
