// Copies the work that earlier releases of the app saved into the store of lessons: lectures, the steps that
// users wrote for their scenarios ("tours"), and lessons in localStorage.
//
// It is safe to repeat this, after an interruption or in a second tab: see `saveCopy`. Once a copy is stored, a
// mark in localStorage keeps it from being made again, so that a deleted lesson stays deleted.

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
  /** Whether any lecture or tour needed converting. If so, a list of lessons read meanwhile may lack the copies. */
  readonly hasAdded: boolean
  /** What could not be converted. It stays where it is, and the next visit tries again. */
  readonly unreadable: readonly UnreadableStoredRecord[]
}

/** Identifies a copy. `revision` grows when a tab that still runs an earlier release saves the original again. */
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
    void saveCopy({ id, savedAt, revision: savedAt }, text).then(
      (isStored) => isStored && removeLocalStorageLesson(id, text),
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
  void saveCopy(copyOfLecture(record), converted.text)
}

async function convertScenarioRecord(record: SavedScenario): Promise<void> {
  const read = parseEditJournal(record.journal, record.view)
  if (!read.ok) throw new Error(read.sentence)
  const { scenario, undoable } = read.edits
  // Only steps that the user has written are worth a copy, not those that the scenario was opened with.
  // The bottom of the undo stack has the scenario from before the first edit.
  const original = undoable[0]?.scenario ?? scenario
  if (scenario.steps.length > 0 && !dequal(scenario.steps, original.steps))
    void saveCopy(copyOfScenario(record), (await loadConverter()).convertTour(scenario).text)
}

const copyOfLecture = ({ id, savedAt }: LectureRecord): Copy => ({ id, savedAt, revision: savedAt })

/**
 * A tour's revision is always 1, not `savedAt`. This release still saves scenarios, which changes `savedAt`,
 * but it cannot edit their steps. The prefix `my-` is the one that the IDs of new lessons get.
 */
const copyOfScenario = ({ id, savedAt }: SavedScenario): Copy => ({ id: `my-${id}`, savedAt, revision: 1 })

const MARK_PREFIX = 'whitewater.converted.'

/** Whether this revision of a copy, or a later one, has been saved. The mark holds the last saved revision. */
function isConverted({ id, revision }: Copy): boolean {
  const mark = safeLocalStorage.get(MARK_PREFIX + id)
  return mark !== null && Number(mark) >= revision
}

/**
 * Saves a copy, unless that has been done. Resolves to whether it is stored in the database. Callers need not
 * wait: the repository lists a lesson as soon as its save has started.
 */
async function saveCopy(copy: Copy, text: string): Promise<boolean> {
  if (isConverted(copy)) return true
  const { id, savedAt, revision } = copy
  // `version` is a version vector, in which the conversion counts as a writer named `converted`. A user's edit
  // adds another writer. The edited lesson is then newer than this copy, so saving the copy again changes nothing.
  const lesson = { id, savedAt, text, version: { converted: revision }, undo: [], redo: [] }
  // If the copy and its original have both been edited, the new revision is saved as a separate lesson.
  const idOnConflict = `${id}-${revision}`
  const { problem } = await lessonRepository.save(lesson, idOnConflict)
  if (problem === null) safeLocalStorage.set(MARK_PREFIX + id, `${revision}`)
  return problem === null
}
