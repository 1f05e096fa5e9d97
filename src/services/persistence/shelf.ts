import { MAX_SERVERS } from '../../core/base/ids.ts'
import {
  MAX_SCENARIO_NAME_LENGTH,
  type Scenario,
  type ScenarioViewState,
} from '../../core/scenario/scenario.ts'
import type { EditOperation } from '../../engine/client/run/edits.ts'
import { DocumentRepository } from './repository.ts'

/** A scenario that was changed here, as the browser keeps it. */
export interface SavedScenario {
  readonly id: string
  readonly name: string
  readonly servers: number
  /** How many interventions there are. */
  readonly acts: number
  /** When it was last saved, in ms since 1970. */
  readonly savedAt: number
  /** The link that it came from. */
  readonly link: string | null
  /** It was left for another scenario, so the next visit does not begin with it. */
  readonly left: boolean
  /** Where the viewer was. */
  readonly view: ScenarioViewState
  /** See `journalOf`. */
  readonly journal: string
}

/**
 * A scenario as it was opened, and each step since: one line each. A journal only grows, so where two differ in more than
 * their length, each has steps that the other lacks.
 */
export const serializeEditJournal = (opened: string, steps: readonly EditOperation[]): string =>
  [opened, ...steps.map((step) => JSON.stringify(step))].join('\n')

/** A scenario's file in one line. */
export const serializeScenarioCompact = (scenario: Scenario): string =>
  JSON.stringify({ whitewater: 1, ...scenario })

/** The scenarios saved in this browser. */
export class ScenarioRepository extends DocumentRepository<SavedScenario> {
  constructor() {
    super('whitewater', { isValid: isSavedScenario, supersedes })
  }

  /** The work that was saved last, unless it was left. */
  async inProgress(): Promise<SavedScenario | null> {
    const saved = await this.latest()
    return saved?.left === false ? saved : null
  }
}

const supersedes = (saved: SavedScenario, other: SavedScenario): boolean =>
  saved.journal === other.journal ? saved.savedAt >= other.savedAt : saved.journal.startsWith(other.journal)

export const isOutdatedSave = (saved: SavedScenario, stored: unknown): boolean =>
  isSavedScenario(stored) &&
  stored.journal.length > saved.journal.length &&
  stored.journal.startsWith(saved.journal)

const MAX_DATE_MS = 8.64e15

export function isSavedScenario(value: unknown): value is SavedScenario {
  if (typeof value !== 'object' || value === null) return false
  const { id, name, servers, acts, savedAt, link, left, view, journal } = value as Record<string, unknown>
  return (
    [id, name, journal].every((part) => typeof part === 'string') &&
    (name as string).length <= MAX_SCENARIO_NAME_LENGTH &&
    isIntegerInRange(1, MAX_SERVERS, servers) &&
    isIntegerInRange(0, Infinity, acts) &&
    isIntegerInRange(0, MAX_DATE_MS, savedAt) &&
    (link === null || typeof link === 'string') &&
    typeof left === 'boolean' &&
    typeof view === 'object'
  )
}

const isIntegerInRange = (min: number, max: number, value: unknown): boolean =>
  typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max

/** This browser's. */
export const scenarioRepository = new ScenarioRepository()
