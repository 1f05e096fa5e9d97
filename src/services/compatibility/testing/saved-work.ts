// What version 0.1 left in a browser after a teacher had:
// - crashed a server in the library's scenario “The leader crashes”, without touching its tour;
// - written a tour of three steps for “Crash, week 5”, shared it, and opened the comparison of its what-if question;
// - written the lessons “Week 1” and “Unfinished”, which has a mistake;
// - put together and shared the lecture “Raft: week 5”, with one part of each kind and notes on each;
// - started the lecture “Only in the log” while IndexedDB was hanging.
// Only the lecture's undo history has been shortened.

import type { SavedScenario } from '../../persistence/scenario-repository.ts'
import type { LectureRecord } from '../earlier-work.ts'
import dump from './saved-by-version-0.1.json' with { type: 'json' }

interface SavedWork {
  readonly scenarioLink: string
  readonly scenarioFile: string
  readonly lectureLink: string
  /** The records of each database. */
  readonly indexedDB: {
    readonly whitewater: readonly [withTour: SavedScenario, fromLibrary: SavedScenario]
    readonly 'whitewater-lectures': readonly [LectureRecord]
  }
  readonly localStorage: Readonly<Record<string, string>>
  /** The tab that showed the comparison. */
  readonly tab: { readonly sessionStorage: Readonly<Record<string, string>>; readonly historyState: unknown }
}

export const SAVED_WORK = dump as unknown as SavedWork

/** “Raft: week 5”. Its `file` is also what *Save to file* downloaded. */
export const [LECTURE] = SAVED_WORK.indexedDB['whitewater-lectures']

/** The titles of the lessons that all this becomes, most recently edited first. */
export const CONVERTED_TITLES = ['Only in the log', 'Crash, week 5', 'Raft: week 5', 'Unfinished', 'Week 1']
