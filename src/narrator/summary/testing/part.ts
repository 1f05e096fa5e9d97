import type { ServerId } from '#core/base/ids.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { SummaryClaimId, SummaryClaimValues } from '../sentences.ts'
import { type Change, type EntryChange, isSameEntry, type RunHistory } from './history.ts'
import type { ServerState, Step } from './replay.ts'

/**
 * An oracle's verdict. For a sentence about events, it is the steps at which the sentence may stand, and none if it is
 * false.
 */
export type Verdict = boolean | readonly Step[]

export type Oracles = {
  readonly [Id in SummaryClaimId]: (values: SummaryClaimValues<Id>, part: Part) => Verdict
}

/** The stretch of a run that a claim is about: the events after `start`, up to and including `end`. */
export class Part {
  readonly run: RunHistory
  readonly start: Step
  readonly end: Step
  readonly steps: readonly Step[]

  constructor(run: RunHistory, fromEventCount: number, toEventCount: number) {
    this.run = run
    this.start = run.steps[fromEventCount] as Step
    this.end = run.steps[toEventCount] as Step
    this.steps = run.steps.slice(fromEventCount + 1, toEventCount + 1)
  }

  /** Keeps the changes that happen in the part. */
  within<Item extends { readonly step: Step }>(changes: readonly Item[]): Item[] {
    return this.soFar(changes).filter(({ step }) => step.eventCount > this.start.eventCount)
  }

  /** Keeps the changes that have happened by the part's end. */
  soFar<Item extends { readonly step: Step }>(changes: readonly Item[]): Item[] {
    return changes.filter(({ step }) => step.eventCount <= this.end.eventCount)
  }

  /** Lists the states of leaders at any time in the part, with repeats. */
  listLeaders(): ServerState[] {
    return [this.start, ...this.steps].flatMap(({ servers }) =>
      servers.filter(({ role }) => role === 'leader'),
    )
  }

  /** Lists the servers that have had an entry by the part's end, in a log or a snapshot. */
  listHolders(entry: LogEntry): ServerId[] {
    return listServers(ofEntries(this.soFar(this.run.gains), [entry]))
  }

  /** Whether an entry has been committed by the part's end. */
  isCommitted(entry: LogEntry): boolean {
    return ofEntries(this.soFar(this.run.commits), [entry]).length > 0
  }
}

export const ofEntries = (changes: readonly EntryChange[], entries: readonly LogEntry[]): EntryChange[] =>
  changes.filter((change) => entries.some((entry) => isSameEntry(entry, change.entry)))

export const listServers = (changes: readonly Change[]): ServerId[] => [
  ...new Set(changes.map(({ after }) => after.id)),
]

export const listSteps = (changes: readonly Change[]): Step[] => changes.map(({ step }) => step)

/** Whether two lists have the same items, in any order. */
export const haveSameItems = <Item extends string | number>(
  a: readonly Item[],
  b: readonly Item[],
): boolean => a.toSorted().join() === b.toSorted().join()

/** Like `every`, but false for an empty list, about which no sentence can be. */
export const isTrueOfAll = <Item>(items: readonly Item[], test: (item: Item) => boolean): boolean =>
  items.length > 0 && items.every(test)

/** Returns the steps of the servers' changes, or none unless each of the servers has a change. */
export function listStepsOfEach(servers: readonly ServerId[], changes: readonly Change[]): Step[] {
  const own = changes.filter(({ after }) => servers.includes(after.id))
  return haveSameItems(listServers(own), servers) ? listSteps(own) : []
}
