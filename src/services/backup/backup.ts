// Saves all of a browser's work as one file, and adds such a file to any browser's work. Both report in a toast.

import { listImageIds } from '#content/lessons/image-text.ts'
import type { ReadableFile } from '#core/base/file-text.ts'
import { Hasher } from '#core/base/hash.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { markLessonsInFile } from '../lessons/filed-lessons.ts'
import { IMAGE_LEFT_OUT_MESSAGE, readAllImages, storeImages } from '../lessons/images.ts'
import { lessonRepository } from '../lessons/lesson-repository.ts'
import { addLesson, loadSavedLessons, savedLessonStore } from '../lessons/saved-lessons.ts'
import { STORAGE_TIMEOUT_MS, withTimeout } from '../persistence/database.ts'
import { downloadFile } from '../persistence/files.ts'
import type { DocumentRepository, StoredRecord } from '../persistence/repository.ts'
import { scenarioRepository } from '../persistence/scenario-repository.ts'
import { navigate } from '../routing/navigation.ts'
import { LOG_BOARD_URL_FRAGMENT } from '../routing/routes.ts'
import { askToKeepStorage } from '../storage/eviction.ts'
import { withProgressToast } from '../ui-state/progress-toast.ts'
import { showToast } from '../ui-state/ui-store.ts'
import { type BackedUpWork, MAX_BACKUP_BYTES, readBackup, serializeBackup } from './backup-file.ts'
import {
  addLocalEntries,
  countAssignmentLinks,
  listOverruledKeys,
  readLocalEntries,
} from './local-entries.ts'

const BOARD_KEY = 'whitewater.board'

/** Downloads a backup. If storage does not respond, there is none, because it might lack something. */
export async function downloadBackup(): Promise<void> {
  const [lessons, scenarios] = await Promise.all([lessonRepository.all(), scenarioRepository.all()])
  if (lessons.isPartial || scenarios.isPartial) return notifyUnresponsive()
  const images = await waitForStorage(readAllImages())
  const work = { lessons: lessons.records, scenarios: scenarios.records, images, entries: readLocalEntries() }
  const file = toFile(work)
  if (file === null)
    return showToast(
      t('Your work is too large for one backup of {maxSize} MB. Save each lesson to a file of its own.', {
        maxSize: MAX_BACKUP_BYTES / 1e6,
      }),
      'bad',
    )
  // Swedish dates have the form 2027-01-05, which sorts well.
  const name = `whitewater-${new Date().toLocaleDateString('sv')}.backup.json`
  downloadFile(name, file)
  const texts = work.lessons.map(({ text }) => text)
  markLessonsInFile(texts)
  const confirmation = joinSentences(t('Saved as {name}.', { name }), describeContents(work))
  if (texts.flatMap(listImageIds).every((id) => id in images)) showToast(confirmation)
  else showToast(joinSentences(confirmation, IMAGE_LEFT_OUT_MESSAGE), 'bad')
}

/** Returns `null` if the file would be too large to restore. */
function toFile(work: BackedUpWork): Blob | null {
  const imageBytes = Object.values(work.images).reduce((sum, url) => sum + url.length, 0)
  if (imageBytes > MAX_BACKUP_BYTES) return null
  const file = new Blob([serializeBackup(work)])
  return file.size > MAX_BACKUP_BYTES ? null : file
}

/** Adds a backup to this browser's work, and resolves to whether that worked. An invalid file changes nothing. */
export async function restoreBackup(file: ReadableFile): Promise<boolean> {
  const work = await withProgressToast(
    (done) => t('Checking the backup… {done, number, percent}', { done }),
    (onProgress) => readBackup(file, onProgress),
  )
  if (work === null) return false
  if (typeof work === 'string') {
    showToast(work, 'bad')
    return false
  }
  askToKeepStorage()
  const isStored = await waitForStorage(addWork(work))
  if (isStored) confirmRestore(work)
  else
    showToast(
      t(
        /* id: backupNotStored */ 'This browser could not store all of the backup, because its storage is full or turned off. Keep the file.',
      ),
      'bad',
    )
  return isStored
}

/** Says what was added, and where this browser's own work stayed. Offers the backup's lessons or log board then. */
function confirmRestore(work: BackedUpWork): void {
  const overruled = listOverruledKeys(work.entries)
  const hasOtherBoard = overruled.includes(BOARD_KEY)
  const savedTexts = new Set(savedLessonStore.getState().all?.map(({ text }) => text))
  const olderLessons = work.lessons.filter(({ text }) => !savedTexts.has(text))
  const text = joinSentences(
    t(/* id: backupRestored */ 'The backup is added to your work.'),
    describeContents(work),
    olderLessons.length > 0
      ? t(/* id: backupLessonsOlder */ 'Lessons that you have edited since keep those edits.')
      : '',
    overruled.some((key) => key !== BOARD_KEY)
      ? t(/* id: backupProgressDiffers */ 'Where its answers or progress differ, this browser keeps its own.')
      : '',
    hasOtherBoard ? t(/* id: backupBoardDiffers */ 'Its log board does not replace yours.') : '',
  )
  const openBoard = () => navigate(`${LOG_BOARD_URL_FRAGMENT}/${work.entries[BOARD_KEY]}`)
  const addOlderLessons = () => {
    for (const lesson of olderLessons) addLesson(lesson.text)
  }
  if (olderLessons.length > 0)
    showToast(text, 'plain', { label: t('Add their older versions'), run: addOlderLessons })
  else showToast(text, 'plain', hasOtherBoard ? { label: t('Open it'), run: openBoard } : null)
}

async function addWork({ lessons, scenarios, images, entries }: BackedUpWork): Promise<boolean> {
  const results = await Promise.all([
    storeImages(images).then((problem) => problem === null),
    ...lessons.map((lesson) => addRecord(lessonRepository, lesson)),
    // The next visit is not to reopen a scenario just because another browser had it open.
    ...scenarios.map((scenario) => addRecord(scenarioRepository, { ...scenario, left: true })),
    addLocalEntries(entries),
  ])
  markLessonsInFile(lessons.map(({ text }) => text))
  // A lesson that was deleted on this page would otherwise still be listed as deleted.
  savedLessonStore.setState(({ deleted }) => ({
    deleted: deleted.filter(({ id }) => !lessons.some((lesson) => lesson.id === id)),
  }))
  await loadSavedLessons()
  // The page follows changes to localStorage as it does another tab's.
  dispatchEvent(new StorageEvent('storage'))
  return results.every(Boolean)
}

/** The repository keeps whichever version has the other's edits, or else both. */
async function addRecord<T extends StoredRecord>(
  repository: DocumentRepository<T>,
  record: T,
): Promise<boolean> {
  // Restoring the same backup again finds the same copy.
  const copyId = `${record.id}-${new Hasher().string(JSON.stringify(record)).value().toString(36)}`
  const { problem } = await repository.save(record, copyId, { hasEdits: false })
  return problem === null
}

/** Waits for storage for as long as it takes, which is seconds with many images, and says so meanwhile. */
async function waitForStorage<T>(working: Promise<T>): Promise<T> {
  await withTimeout(working, STORAGE_TIMEOUT_MS, () => showToast(t('Waiting for this browser’s storage…')))
  return working
}

const notifyUnresponsive = (): void =>
  showToast(t('This browser’s storage is not responding. Reload the page to try again.'), 'bad')

const describeContents = ({ lessons, scenarios, entries }: BackedUpWork): string =>
  t(
    /* id: backupContents */ 'It has {lessons, plural, one {# lesson} other {# lessons}}, {scenarios, plural, one {# scenario} other {# scenarios}} and {assignments, plural, one {# assignment link} other {# assignment links}}.',
    {
      lessons: lessons.length,
      scenarios: scenarios.length,
      assignments: countAssignmentLinks(entries),
    },
  )
