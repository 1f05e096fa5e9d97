// The scenario that version 0.1 left in a browser after a teacher had written three steps for “Crash, week 5”, and
// opened the comparison of its what-if question.

import type { SavedScenario } from '../../persistence/scenario-repository.ts'
import dump from './saved-by-version-0.1.json' with { type: 'json' }

interface SavedWork {
  readonly scenarioFile: string
  /** The records of each database. */
  readonly indexedDB: { readonly whitewater: readonly [SavedScenario] }
  readonly localStorage: Readonly<Record<string, string>>
  /** The tab that showed the comparison. */
  readonly tab: { readonly sessionStorage: Readonly<Record<string, string>>; readonly historyState: unknown }
}

export const SAVED_WORK = dump as unknown as SavedWork
