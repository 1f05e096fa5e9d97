// Copies the work that earlier versions saved into the store of lessons: lectures, the steps that users wrote
// for their scenarios ("tours"), and lessons in localStorage.
//
// A copy's ID and version are derived from its original. So saving the copy again, after an interruption or
// in a second tab, changes nothing, even if the user has edited it. Once a copy is committed, a mark in
// localStorage keeps it from being made again, so that a deleted lesson stays deleted.

import { dequal } from 'dequal'
import { trackWork } from '#engine/client/pending-work.ts'
import {
  hasTourEdits,
  LECTURE_REPOSITORY,
  type LectureRecord,
  listLocalStorageLessons,
  removeLocalStorageLesson,
} from '../compatibility/earlier-work.ts'
import { parseEditJournal } from '../persistence/journal.ts'
import {
  DocumentRepository,
  type StoredDocumentListing,
  type UnreadableStoredRecord,
} from '../persistence/repository.ts'
import { type SavedScenario, scenarioRepository } from '../persistence/scenario-repository.ts'
import { safeLocalStorage } from '../storage/safe-storage.ts'
import { lessonRepository } from './lesson-repository.ts'

/** The outcome of `convertSavedWork`. */
export interface Conversion {
  /** Whether lessons were added after the call returned, so that a list requested in the meantime may lack them. */
  readonly hasAdded: boolean
  /** What could not be converted. It stays where it is, and the next visit tries again. */
  readonly unreadable: readonly UnreadableStoredRecord[]
}

/** Identifies a copy. `revision` grows when a tab that still runs the earlier version saves the original again. */
interface Copy {
  readonly id: string
  readonly savedAt: number
  readonly revision: number
}

const lectureRepository = new DocumentRepository(LECTURE_REPOSITORY.name, LECTURE_REPOSITORY)

/**
 * Converts whatever has not been converted yet. It never rejects. If storage hangs, it resolves without the
 * records that it could not read, and calls `onLate` once storage responds.
 */
export async function convertSavedWork(onLate: () => void): Promise<Conversion> {
  for (const { id, savedAt, text } of listLocalStorageLessons())
    void save({ id, savedAt, revision: savedAt }, text).then(
      (isCommitted) => isCommitted && removeLocalStorageLesson(id, text),
    )
  const [lectures, scenarios] = await Promise.all([
    lectureRepository.all(onLate),
    scenarioRepository.all(onLate),
  ])
  const { hasAdded, unreadable } = await convertRecords(lectures, scenarios)
  return { hasAdded, unreadable: [...lectures.unreadable, ...unreadable] }
}

async function convertRecords(
  allLectures: StoredDocumentListing<LectureRecord>,
  allScenarios: StoredDocumentListing<SavedScenario>,
): Promise<Conversion> {
  const lectures = allLectures.records.filter((record) => !isConverted(copyOfLecture(record)))
  const scenarios = allScenarios.records.filter(
    (record) => !isConverted(copyOfScenario(record)) && hasTourEdits(record.journal),
  )
  const unreadable: UnreadableStoredRecord[] = []
  // One record that fails, or a failed download, must not keep the other lessons from opening.
  const awaitOrListAsUnreadable = (record: UnreadableStoredRecord, converting: Promise<void>) =>
    trackWork(converting).catch(() => unreadable.push(record))
  for (const record of lectures) await awaitOrListAsUnreadable(record, convertLectureRecord(record))
  for (const record of scenarios) await awaitOrListAsUnreadable(record, convertScenarioRecord(record))
  return { hasAdded: lectures.length + scenarios.length > 0, unreadable }
}

const loadConverter = () => import('../compatibility/convert-lecture.ts')

async function convertLectureRecord(record: LectureRecord): Promise<void> {
  const converted = (await loadConverter()).convertLectureFile(record.file)
  if (typeof converted === 'string') throw new Error(converted)
  void save(copyOfLecture(record), converted.text)
}

async function convertScenarioRecord(record: SavedScenario): Promise<void> {
  const read = parseEditJournal(record.journal, record.view)
  if (!read.ok) throw new Error(read.sentence)
  const { scenario, undoable } = read.edits
  // Only steps that the user has written are worth a copy, not those that the scenario was opened with.
  const original = undoable[0]?.scenario ?? scenario
  if (scenario.steps.length > 0 && !dequal(scenario.steps, original.steps))
    void save(copyOfScenario(record), (await loadConverter()).convertTour(scenario).text)
}

const copyOfLecture = ({ id, savedAt }: LectureRecord): Copy => ({ id, savedAt, revision: savedAt })

/**
 * The revision is fixed, because the current version still saves the scenario, which changes `savedAt`, but
 * cannot edit its steps.
 */
const copyOfScenario = ({ id, savedAt }: SavedScenario): Copy => ({ id: `my-${id}`, savedAt, revision: 1 })

const MARK_PREFIX = 'whitewater.converted.'

/** Whether this revision of a copy, or a later one, has been saved. The mark holds the last saved revision. */
function isConverted({ id, revision }: Copy): boolean {
  const mark = safeLocalStorage.get(MARK_PREFIX + id)
  return mark !== null && Number(mark) >= revision
}

/** Saves a copy, unless that has been done. Resolves to whether it is committed. */
async function save(copy: Copy, text: string): Promise<boolean> {
  if (isConverted(copy)) return true
  const { id, savedAt, revision } = copy
  const lesson = { id, savedAt, text, version: { converted: revision }, undo: [], redo: [] }
  const idOnConflict = `${id}-${revision}`
  const { problem } = await lessonRepository.save(lesson, idOnConflict)
  if (problem === null) safeLocalStorage.set(MARK_PREFIX + id, `${revision}`)
  return problem === null
}
