// The format of a backup: `{"whitewaterBackup": 1, "checksum": …, "work": {…}}`. The work holds the browser's records
// as they are stored, so whatever reads an earlier version's storage also reads its backups.

import { extractImages } from '#content/lessons/image-text.ts'
import { type ReadableFile, readFileText } from '#core/base/file-text.ts'
import { Hasher } from '#core/base/hash.ts'
import { isJsonObject } from '#core/base/json.ts'
import { parseJson } from '#core/base/parse-json.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isSavedLesson, type SavedLesson } from '../lessons/lesson-repository.ts'
import { isSavedScenario, type SavedScenario } from '../persistence/scenario-repository.ts'

/** What a backup holds. */
export interface BackedUpWork {
  readonly lessons: readonly SavedLesson[]
  readonly scenarios: readonly SavedScenario[]
  /** Data URLs, by the image's ID. */
  readonly images: Readonly<Record<string, string>>
  /** Values from localStorage, by key. */
  readonly entries: Readonly<Record<string, string>>
}

const FILE_VERSION = 1
/** The size limit in bytes. The file is read as one string, and Chrome's can have about 536 million characters. */
export const MAX_BACKUP_BYTES = 400_000_000

const DAMAGED_MESSAGE = t(
  /* id: backupDamaged */ 'This backup is damaged or incomplete, so nothing was restored. Try another copy, or make a new backup.',
)

const getChecksum = (json: string): number => new Hasher().string(json).value()

/** Formats a backup file. */
export function serializeBackup(work: BackedUpWork): string {
  const json = JSON.stringify(work)
  return `{"whitewaterBackup":${FILE_VERSION},"checksum":${getChecksum(json)},"work":${json}}\n`
}

/**
 * Reads and validates a whole backup. Resolves to an error message if any part of it is wrong. Never rejects.
 * @param onProgress Awaited between the steps, with the fraction of the images that have been checked, since they take
 * most of the time. If it rejects, reading ends as for a damaged file.
 */
export async function readBackup(
  file: ReadableFile,
  onProgress?: (done: number) => Promise<void>,
): Promise<BackedUpWork | string> {
  if (file.size > MAX_BACKUP_BYTES)
    return t(
      /* id: backupTooLarge */ 'This file is too large to be a backup, so nothing was restored. The limit is {maxSize} MB.',
      { maxSize: MAX_BACKUP_BYTES / 1e6 },
    )
  const read = await readFileText(file)
  if (!read.ok) return read.sentence
  const { text } = read
  // A backup whose beginning is damaged still has its last field, and one that failed to download is empty.
  if (text !== '' && !/"(whitewaterBackup|entries)"\s*:/.test(text))
    return t(
      /* id: notBackup */ 'This file is not a backup, so nothing was restored. Choose a file that Back up has saved. Its name ends in .backup.json.',
    )
  try {
    await onProgress?.(0)
    const json = parseJson(text)
    if (!json.ok) return joinSentences(DAMAGED_MESSAGE, json.finding)
    await onProgress?.(0)
    const { whitewaterBackup: version, checksum, work } = Object(json.value)
    if (version > FILE_VERSION)
      return t('This file was saved by a newer version of Whitewater. Reload this page and try again.')
    const isIntact = version === FILE_VERSION && checksum === getChecksum(JSON.stringify(work))
    if (!isIntact || !isWork(work)) return DAMAGED_MESSAGE
    const images = Object.entries(work.images)
    for (const [i, image] of images.entries()) {
      await onProgress?.(i / images.length)
      if (!isImage(image)) return DAMAGED_MESSAGE
    }
    return work
  } catch {
    return DAMAGED_MESSAGE
  }
}

/** Leaves the images' contents to `isImage`. */
function isWork(value: unknown): value is BackedUpWork {
  const { lessons, scenarios, images, entries } = isJsonObject(value) ? value : {}
  return (
    Array.isArray(lessons) &&
    lessons.every((lesson) => isSavedLesson(lesson) && /^[\w-]+$/.test(lesson.id)) &&
    Array.isArray(scenarios) &&
    scenarios.every(isSavedScenario) &&
    isJsonObject(images) &&
    isJsonObject(entries) &&
    Object.values(entries).every((entry) => typeof entry === 'string')
  )
}

/** An image passes the checks of one in a lesson's file, so that a backup cannot replace another lesson's. */
const isImage = ([id, url]: [string, unknown]): boolean => extractImages(`![](${url})`).images.get(id) === url
