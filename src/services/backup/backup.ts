// Saves all of a browser's work as one file, and adds such a file to any browser's work. Both report in a toast.

import { listImageIds } from '#content/lessons/image-text.ts'
import type { ReadableFile } from '#core/base/file-text.ts'
import { Hasher } from '#core/base/hash.ts'
import { formatList, joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { trackWork } from '#engine/client/pending-work.ts'
import { IMAGE_LEFT_OUT_MESSAGE, readImages, storeImages } from '../lessons/images.ts'
import { lessonRepository, listLessonTexts, type SavedLesson } from '../lessons/lesson-repository.ts'
import { loadSavedLessons, peekLessonTitle, savedLessonStore } from '../lessons/saved-lessons.ts'
import { STORAGE_TIMEOUT_MS, withTimeout } from '../persistence/database.ts'
import { markInFile } from '../persistence/filed-work.ts'
import { downloadFile } from '../persistence/files.ts'
import { createRandomId } from '../persistence/random.ts'
import type { StoredRecord } from '../persistence/repository.ts'
import { type SavedScenario, scenarioRepository } from '../persistence/scenario-repository.ts'
import { pickNewer } from '../persistence/version-vector.ts'
import { askToKeepStorage } from '../storage/eviction.ts'
import { withProgressToast } from '../ui-state/progress-toast.ts'
import { showToast, type ToastMessage } from '../ui-state/ui-store.ts'
import { type BackedUpWork, MAX_BACKUP_BYTES, readBackup, serializeBackup } from './backup-file.ts'
import {
  addLocalEntries,
  countAssignmentLinks,
  listEntryLessons,
  listEntryNames,
  listOverruled,
  listWorkTexts,
  readLocalEntries,
} from './local-entries.ts'

/** Downloads a backup. If storage does not respond, there is none, because it might lack something. */
export async function downloadBackup(): Promise<void> {
  const [lessons, scenarios] = await Promise.all([lessonRepository.all(), scenarioRepository.all()])
  if (lessons.isPartial || scenarios.isPartial) return notifyUnresponsive()
  const entries = readLocalEntries(lessons.records.map(({ id }) => id))
  // Storage also keeps the images of deleted lessons.
  const usedIds = new Set((await listEntryLessons(entries)).flatMap(listImageIds))
  for (const lesson of lessons.records)
    for (const text of listLessonTexts(lesson)) for (const id of listImageIds(text)) usedIds.add(id)
  const images = await waitForStorage(readImages([...usedIds]))
  const work = { lessons: lessons.records, scenarios: scenarios.records, images, entries }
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
  markInFile([...texts, ...listWorkTexts(entries)])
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

/** Says what was added, and where this browser's own work stayed. Offers the backup's versions of that. */
function confirmRestore(work: BackedUpWork): void {
  const overruled = listOverruled(work.entries)
  const savedTexts = new Set(savedLessonStore.getState().all?.map(({ text }) => text))
  const olderLessons = work.lessons.filter(({ text }) => !savedTexts.has(text))
  const offers = overruled.flatMap(({ stored: { backup }, value }) =>
    backup?.offer ? { ...backup.offer, run: () => backup.offer?.open(value) } : [],
  )
  const lessonOffer = {
    notice: t(/* id: backupLessonsOlder */ 'Lessons that you have edited since keep those edits.'),
    label: t('Add their older versions'),
    run: () =>
      void trackWork(
        addLessons(olderLessons.map((lesson) => toSecondVersion(lesson, `my-${createRandomId()}`))).then(
          loadSavedLessons,
        ),
      ),
  }
  const summary = joinSentences(
    t(/* id: backupRestored */ 'The backup is added to your work.'),
    describeContents(work),
    overruled.length > offers.length
      ? t(/* id: backupProgressDiffers */ 'Where its answers or progress differ, this browser keeps its own.')
      : '',
  )
  showOffers(summary, [...(olderLessons.length > 0 ? [lessonOffer] : []), ...offers])
}

/** A toast has one button, so taking an offer brings up the next. */
function showOffers(
  summary: string,
  offers: readonly (NonNullable<ToastMessage['action']> & { notice: string })[],
): void {
  const [first, ...others] = offers
  const run = () => {
    first?.run()
    if (others.length > 0) showOffers('', others)
  }
  showToast(
    joinSentences(summary, ...offers.map(({ notice }) => notice)),
    'plain',
    first ? { label: first.label, run } : null,
  )
}

async function addWork({ lessons, scenarios, images, entries }: BackedUpWork): Promise<boolean> {
  const results = await Promise.all([
    storeImages(images).then((problem) => problem === null),
    addLessons(lessons),
    ...scenarios.map(addScenario),
    addLocalEntries(entries),
  ])
  markInFile([...lessons.map(({ text }) => text), ...listWorkTexts(entries)])
  // A lesson that was deleted on this page would otherwise still be listed as deleted.
  savedLessonStore.setState(({ deleted }) => ({
    deleted: deleted.filter(({ id }) => !lessons.some((lesson) => lesson.id === id)),
  }))
  await loadSavedLessons()
  // The page follows changes to localStorage as it does another tab's.
  dispatchEvent(new StorageEvent('storage'))
  return results.every(Boolean)
}

/** Restoring the same backup again finds the same copy. */
const getCopyId = (record: StoredRecord): string =>
  `${record.id}-${new Hasher().string(JSON.stringify(record)).value().toString(36)}`

/** The repository keeps whichever version has the other's edits, or else both. */
async function addScenario(backedUp: SavedScenario): Promise<boolean> {
  // The next visit is not to reopen a scenario just because another browser had it open.
  const scenario = { ...backedUp, left: true }
  return (await scenarioRepository.save(scenario, getCopyId(scenario), { hasEdits: false })).problem === null
}

/** Returns a backup's lesson as one that stands beside the browser's own version. */
const toSecondVersion = (lesson: SavedLesson, id: string): SavedLesson => ({
  ...lesson,
  id,
  isFromBackup: true,
})

/** Like `addScenario`. Lessons with one title are numbered by `createdAt`, and those that are here keep their numbers. */
async function addLessons(lessons: readonly SavedLesson[]): Promise<boolean> {
  const { records } = await lessonRepository.all()
  const titles = new Set(records.map(({ text }) => peekLessonTitle(text)))
  const nextTime = records.reduce((time, { createdAt = 0 }) => Math.max(time, createdAt + 1), Date.now())
  const oldestFirst = lessons.toSorted((a, b) => (a.createdAt ?? 0) - (b.createdAt ?? 0))
  const saves = oldestFirst.map((backedUp, i) => {
    const namesake = records.find(({ id }) => id === backedUp.id)
    const isConflict = namesake && pickNewer(namesake, backedUp, ({ version }) => version) === null
    const lesson = isConflict ? toSecondVersion(backedUp, getCopyId(backedUp)) : backedUp
    const own = records.find(({ id }) => id === lesson.id)
    const title = peekLessonTitle(lesson.text)
    const isListed = own !== undefined && peekLessonTitle(own.text) === title
    const createdAt = isListed ? own.createdAt : titles.has(title) ? nextTime + i : lesson.createdAt
    return lessonRepository.save({ ...lesson, createdAt }, getCopyId(lesson), { hasEdits: false })
  })
  return (await Promise.all(saves)).every(({ problem }) => problem === null)
}

/** Waits for storage for as long as it takes, which is seconds with many images, and says so meanwhile. */
async function waitForStorage<T>(working: Promise<T>): Promise<T> {
  await withTimeout(working, STORAGE_TIMEOUT_MS, () => showToast(t('Waiting for this browser’s storage…')))
  return working
}

const notifyUnresponsive = (): void =>
  showToast(t('This browser’s storage is not responding. Reload the page to try again.'), 'bad')

function describeContents({ lessons, scenarios, entries }: BackedUpWork): string {
  const names = formatList(listEntryNames(entries))
  return joinSentences(
    t(
      /* id: backupContents */ 'It has {lessons, plural, one {# lesson} other {# lessons}}, {scenarios, plural, one {# scenario} other {# scenarios}} and {assignments, plural, one {# assignment link} other {# assignment links}}.',
      { lessons: lessons.length, scenarios: scenarios.length, assignments: countAssignmentLinks(entries) },
    ),
    names && t('It also has {names}.', { names }),
  )
}
