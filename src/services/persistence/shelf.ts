import { MAX_SERVERS } from '../../core/base/ids.ts'
import {
  MAX_SCENARIO_NAME_LENGTH,
  type Scenario,
  type ScenarioViewState,
} from '../../core/scenario/scenario.ts'
import type { Step } from '../../engine/client/run/edits.ts'
import { Repository } from './repository.ts'

/** A scenario that was changed here, as the browser keeps it. */
export interface Work {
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
export const journalOf = (opened: string, steps: readonly Step[]): string =>
  [opened, ...steps.map((step) => JSON.stringify(step))].join('\n')

/** A scenario's file in one line. */
export const compactFile = (scenario: Scenario): string => JSON.stringify({ whitewater: 1, ...scenario })

/** The scenarios saved in this browser. */
export class Shelf extends Repository<Work> {
  constructor() {
    super('whitewater', { isValid: isWork, supersedes })
  }

  /** The work that was saved last, unless it was left. */
  async inProgress(): Promise<Work | null> {
    const work = await this.latest()
    return work?.left === false ? work : null
  }
}

const supersedes = (work: Work, other: Work): boolean =>
  work.journal === other.journal ? work.savedAt >= other.savedAt : work.journal.startsWith(other.journal)

export const isBehind = (work: Work, kept: unknown): boolean =>
  isWork(kept) && kept.journal.length > work.journal.length && kept.journal.startsWith(work.journal)

const LATEST_DATE = 8.64e15

export function isWork(value: unknown): value is Work {
  if (typeof value !== 'object' || value === null) return false
  const { id, name, servers, acts, savedAt, link, left, view, journal } = value as Record<string, unknown>
  return (
    [id, name, journal].every((part) => typeof part === 'string') &&
    (name as string).length <= MAX_SCENARIO_NAME_LENGTH &&
    isWholeFrom(1, MAX_SERVERS, servers) &&
    isWholeFrom(0, Infinity, acts) &&
    isWholeFrom(0, LATEST_DATE, savedAt) &&
    (link === null || typeof link === 'string') &&
    typeof left === 'boolean' &&
    typeof view === 'object'
  )
}

const isWholeFrom = (least: number, most: number, value: unknown): boolean =>
  typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most

/** This browser's. */
export const shelf = new Shelf()
