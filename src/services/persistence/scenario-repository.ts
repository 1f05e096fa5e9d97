import { dequal } from 'dequal'
import { MAX_SERVERS } from '#core/base/ids.ts'
import { isJsonObject } from '#core/base/json.ts'
import { type Encoded, encodeBookmark } from '#core/scenario/bookmark-codec.ts'
import { MAX_SCENARIO_NAME_LENGTH, type Scenario, type ScenarioViewState } from '#core/scenario/scenario.ts'
import type { EditOperation } from '#engine/client/run/edit-history.ts'
import { upgradeJournal } from '../compatibility/journals.ts'
import { DocumentRepository } from './repository.ts'
import { isNumberRecord, pickNewer, type VersionVector } from './version-vector.ts'

/** Where a link opens: at the shared position, a little before it to play up to it, or on the summary up to it. */
export type LinkOpening = 'moment' | 'leadIn' | 'summary'

/** What the user has entered under Share to introduce a run's links. */
export interface LinkIntroductionDraft {
  readonly title: string
  readonly note: string
  readonly opening: LinkOpening
}

/** A draft as it is stored. Version 2.0 knows only `hasLeadIn`. */
export interface StoredIntroduction extends Omit<LinkIntroductionDraft, 'opening'> {
  readonly hasLeadIn: boolean
  readonly opensSummary?: true
}

export const encodeIntroduction = ({ opening, ...text }: LinkIntroductionDraft): StoredIntroduction => ({
  ...text,
  hasLeadIn: opening === 'leadIn',
  ...(opening === 'summary' && { opensSummary: true }),
})

export function decodeIntroduction({
  title,
  note,
  hasLeadIn,
  opensSummary,
}: StoredIntroduction): LinkIntroductionDraft {
  if (hasLeadIn) return { title, note, opening: 'leadIn' }
  return { title, note, opening: opensSummary ? 'summary' : 'moment' }
}

/** An edited scenario as stored in the browser: its edit journal, plus a summary for listing it. */
export interface SavedScenario {
  readonly id: string
  readonly name: string
  readonly servers: number
  /** The number of interventions in the scenario's script. */
  readonly acts: number
  /** When the scenario was last saved, in ms since the Unix epoch. */
  readonly savedAt: number
  /** The URL fragment that the scenario was opened from, if any. */
  readonly link: string | null
  /** Whether the user switched to another scenario. If so, the next visit does not reopen this one. */
  readonly left: boolean
  /** The position and selection to restore. */
  readonly view: Encoded<ScenarioViewState>
  /** The original scenario and its edit history, as JSON lines (see `serializeEditJournal`). */
  readonly journal: string
  /**
   * The version of the simulation engine with which the user last worked on the scenario. If it is missing,
   * the version in the journal applies.
   */
  readonly engine?: number
  /** Missing unless the user has entered one. */
  readonly introduction?: StoredIntroduction | undefined
  /** Missing up to version 2.0. Read it with `getIntroductionVersion`. */
  readonly introductionVersion?: VersionVector | undefined
}

/**
 * Serializes an edit history as a journal, which is JSON lines: first the original scenario, then one line per edit,
 * undo or redo. Lines are only ever appended, so two journals conflict unless one starts with the other.
 */
export const serializeEditJournal = (originalJson: string, operations: readonly EditOperation[]): string =>
  [originalJson, ...operations.map((operation) => JSON.stringify(encodeOperation(operation)))].join('\n')

const encodeOperation = (operation: EditOperation): unknown =>
  typeof operation === 'string'
    ? operation
    : { ...operation, before: encodeBookmark(operation.before), after: encodeBookmark(operation.after) }

/** Serializes a scenario in the file format, on a single line. `whitewater` is the format's version. */
export const serializeScenarioCompact = (scenario: Scenario): string =>
  JSON.stringify({ whitewater: 1, ...scenario, view: encodeBookmark(scenario.view) })

/** Stores edited scenarios in IndexedDB, comparing their journals to detect conflicts between tabs. */
export class ScenarioRepository extends DocumentRepository<SavedScenario> {
  constructor() {
    super('whitewater', { isValid: isSavedScenario, merge: mergeScenarios })
  }

  /** Returns the most recently saved scenario, or `null` if there is none or the user switched away from it. */
  async inProgress(): Promise<SavedScenario | null> {
    const saved = await this.latest()
    return saved?.left === false ? saved : null
  }
}

/** Returns the edits that a scenario's introduction has had. One without a version counts as a single edit. */
export const getIntroductionVersion = ({
  introduction,
  introductionVersion,
}: Pick<SavedScenario, 'introduction' | 'introductionVersion'>): VersionVector =>
  introductionVersion ?? (introduction ? { unknown: 1 } : {})

/** Takes the run and the introduction each from the copy that has the other's edits to it. */
function mergeScenarios(own: SavedScenario, other: SavedScenario): SavedScenario | null {
  const [ownJournal, otherJournal] = [upgradeJournal(own.journal), upgradeJournal(other.journal)]
  if (!ownJournal.startsWith(otherJournal) && !otherJournal.startsWith(ownJournal)) return null
  // With the same edits, the later save has the position to restore.
  const isOwnAhead = (ownJournal.length - otherJournal.length || own.savedAt - other.savedAt) >= 0
  const [ahead, behind] = isOwnAhead ? [own, other] : [other, own]
  const introduced = pickNewer(ahead, behind, getIntroductionVersion)
  if (introduced === null) return dequal(own.introduction, other.introduction) ? ahead : null
  const { introduction, introductionVersion } = introduced
  return introduced === ahead ? ahead : { ...ahead, introduction, introductionVersion }
}

/** Returns a tab's own copy of a scenario with the further edits that the repository has, or `null` if it has none. */
export function catchUpScenario(own: SavedScenario, stored: SavedScenario): SavedScenario | null {
  const withOwnPosition = { ...own, savedAt: stored.savedAt }
  const merged = mergeScenarios(withOwnPosition, stored)
  return merged === withOwnPosition ? null : merged
}

/** The latest time that a JavaScript `Date` can hold. */
const MAX_DATE_MS = 8.64e15

/** Checks the shape of a stored scenario record, without parsing its journal. */
export function isSavedScenario(value: unknown): value is SavedScenario {
  if (!isJsonObject(value)) return false
  const {
    id,
    name,
    servers,
    acts,
    savedAt,
    link,
    left,
    view,
    journal,
    introduction,
    introductionVersion = {},
  } = value
  return (
    [id, name, journal].every((part) => typeof part === 'string') &&
    (name as string).length <= MAX_SCENARIO_NAME_LENGTH &&
    isIntegerInRange(1, MAX_SERVERS, servers) &&
    isIntegerInRange(0, Infinity, acts) &&
    isIntegerInRange(0, MAX_DATE_MS, savedAt) &&
    (link === null || typeof link === 'string') &&
    typeof left === 'boolean' &&
    typeof view === 'object' &&
    isNumberRecord(introductionVersion) &&
    (introduction === undefined || isIntroduction(introduction))
  )
}

const isIntroduction = (value: unknown): boolean =>
  isJsonObject(value) && typeof value['title'] === 'string' && typeof value['note'] === 'string'

const isIntegerInRange = (min: number, max: number, value: unknown): boolean =>
  typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max

/** The scenarios saved in this browser. */
export const scenarioRepository = new ScenarioRepository()
