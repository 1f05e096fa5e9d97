// Chooses the rows of the debugger's event list. Each fact becomes one row.
//
// A run can have far too many facts to render, so the list is a slice around the current event. Normally the slice
// moves with playback. When the user scrolls away, the slice is *pinned*: its first fact stays fixed.

import {
  describeEventWithoutFacts,
  describeFact,
  findFactSubject,
} from '#content/narration/facts/describe-fact.ts'
import type { EventSentence } from '#content/narration/sentence.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { isServer, type Micros, type ServerId } from '#core/base/ids.ts'
import type { FactRecord, ServerStatusChange } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { memoizeByObject } from '../../pictures/common/memoize.ts'

/** Which facts the event list shows. */
export interface EventListFilter {
  /** Whether to show only notable facts, or minor ones too. */
  readonly importance: 'notable' | 'all'
  /** The server whose facts to show, or `null` to show all facts. */
  readonly server: ServerId | null
}

/** One row of the event list. An event with several facts has several rows. */
export interface EventListRow {
  readonly key: string
  /** Zero-based event number. */
  readonly event: number
  readonly at: Micros
  /** Number of the event that caused this one, or −1 for the start of the run. */
  readonly cause: number
  readonly sentence: EventSentence
  /** The server that this row is about, if any. */
  readonly server: ServerId | null
  /** Whether the row's event is before, at or after the current event. */
  readonly tense: 'past' | 'now' | 'ahead'
}

/** The usual number of rows up to the current event. */
const PAST_ROWS = 40
/** The number of rows after the current event. */
const FUTURE_ROWS = 8
/** The number of past rows that the event list keeps when events arrive too fast to read. */
export const MAX_PAST_EVENT_ROWS_WHEN_BUSY = 14
/**
 * A slice of the usual length starts at a fact whose index is a multiple of this. Old rows are therefore dropped in
 * batches, so that the remaining rows rarely shift.
 */
const START_ALIGNMENT = 20
/** The maximum number of facts to scan, before or after the current event, for rows that pass the filter. */
const MAX_FACTS_SCANNED = 1000
/** The maximum number of past facts in a pinned slice. */
const MAX_PINNED_FACTS = 240

/** The slice of the event list that is rendered. */
export interface EventListSlice {
  readonly rows: readonly EventListRow[]
  /** The index, among the run's recorded facts, of the first fact that the slice covers. */
  readonly firstFactIndex: number
  /** Whether there are facts before the slice. */
  readonly hasEarlier: boolean
  /** Whether the past rows are left out, because the facts just before the current event are still loading. */
  readonly isPastLoading: boolean
  /** Whether a pinned slice ends before the current event, because it is full or the next facts are still loading. */
  readonly isTruncated: boolean
}

interface SliceOptions {
  /** The number of facts at or before the current event. */
  readonly pastFactCount: number
  readonly filter: EventListFilter
  /** Whether to list every fact of the current event, regardless of the filter. */
  readonly expandCurrent?: boolean
  /** The index of the first fact of a pinned slice. By default, the slice is not pinned. */
  readonly pinnedFirst?: number | null
  /** Whether the facts just before the current event have yet to arrive from the simulation worker. */
  readonly isLoading?: boolean
  /** The number of past rows to aim for, unless the slice is pinned. Defaults to `PAST_ROWS`. */
  readonly pastRows?: number | undefined
}

/** Builds the rows around the current event, which is the last one that `frame` has processed. */
export function buildEventListSlice(
  facts: readonly FactRecord[],
  frame: Pick<Frame, 'eventCount' | 'lastEvent'>,
  options: SliceOptions,
): EventListSlice {
  const { pastFactCount, filter, expandCurrent = false, pinnedFirst = null, isLoading = false } = options
  const isPinned = pinnedFirst !== null
  const endIndex = isPinned ? Math.min(pastFactCount, pinnedFirst + MAX_PINNED_FACTS) : pastFactCount
  // While facts are loading, the past rows do not connect to the current event, so only one side is shown. A
  // pinned slice keeps its past rows and stops there. Any other slice leaves its past rows out.
  const isPastLoading = isLoading && !isPinned
  const isTruncated = isPinned && (isLoading || endIndex < pastFactCount)
  const { past, first } = isPastLoading
    ? { past: [], first: endIndex }
    : collectPastRows(facts, endIndex, frame.eventCount - 1, options)
  const hasEarlier = first > 0 || isPastLoading
  if (isTruncated) return { rows: past, firstFactIndex: first, hasEarlier, isPastLoading, isTruncated }

  const current = expandCurrent ? currentEventRows(frame) : []
  const rows = [...past, ...current, ...futureRows(facts, pastFactCount, filter)]
  return { rows, firstFactIndex: first, hasEarlier, isPastLoading, isTruncated }
}

/**
 * Scans backward from just before the fact at `endIndex`, until it has enough rows or reaches the pinned fact.
 * Returns the rows, oldest first, and the index of the earliest fact that it scanned.
 */
function collectPastRows(
  facts: readonly FactRecord[],
  endIndex: number,
  currentEvent: number,
  { filter, expandCurrent = false, pinnedFirst = null, pastRows = PAST_ROWS }: SliceOptions,
): { past: EventListRow[]; first: number } {
  const isPinned = pinnedFirst !== null
  const minIndex = Math.max(0, pinnedFirst ?? endIndex - MAX_FACTS_SCANNED)
  const past: EventListRow[] = []
  let factIndex = endIndex
  while (factIndex > minIndex && (isPinned || needsEarlierRow(past.length, pastRows, factIndex))) {
    factIndex--
    const record = facts[factIndex]
    if (record === undefined || !passesFilter(record, filter)) continue
    const isCurrent = record.event === currentEvent
    // An expanded current event gets its rows from `currentEventRows` instead.
    if (isCurrent && expandCurrent) continue
    past.push(rowOf(record, factIndex, isCurrent ? 'now' : 'past'))
  }
  return { past: past.reverse(), first: factIndex }
}

/** Whether to scan further back, either for more rows or to reach a multiple of `START_ALIGNMENT`. */
function needsEarlierRow(rowCount: number, wantedCount: number, factIndex: number): boolean {
  if (rowCount < wantedCount) return true
  // The shorter slice that is shown while events arrive too fast to read is not aligned.
  const hasUsualLength = wantedCount === PAST_ROWS
  return hasUsualLength && factIndex % START_ALIGNMENT !== 0
}

const passesFilter = ({ fact }: FactRecord, { server, importance }: EventListFilter): boolean =>
  (server === null || getFactServer(fact) === server) &&
  (importance === 'all' || describeFactCached(fact).importance === 'notable')

/** Returns the first few rows from index `start` on. They exist where the simulation is ahead of playback. */
function futureRows(
  facts: readonly FactRecord[],
  start: number,
  filter: EventListFilter,
): readonly EventListRow[] {
  const ahead: EventListRow[] = []
  const end = Math.min(facts.length, start + MAX_FACTS_SCANNED)
  for (let i = start; i < end && ahead.length < FUTURE_ROWS; i++) {
    const record = facts[i]
    if (record !== undefined && passesFilter(record, filter)) ahead.push(rowOf(record, i, 'ahead'))
  }
  return ahead
}

function rowOf(
  { event, at, cause, fact }: FactRecord,
  factIndex: number,
  tense: EventListRow['tense'],
): EventListRow {
  const sentence = describeFactCached(fact)
  return { key: `f${factIndex}`, event, at, cause, sentence, server: getFactServer(fact), tense }
}

/**
 * Returns the event list's rows for everything that happened in the current event, or one row saying that it
 * had no effect.
 */
function currentEventRows({ lastEvent }: Pick<Frame, 'lastEvent'>): EventListRow[] {
  if (lastEvent === null) return []
  // A trace's events have no trigger.
  const { event, at, cause, facts, trigger } = lastEvent
  if (facts.length === 0 && trigger !== undefined) {
    const sentence = describeEventWithoutFacts(trigger)
    const server = 'server' in trigger ? trigger.server : null
    return [{ key: `e${event}.0`, event, at, cause, sentence, server, tense: 'now' }]
  }
  const contents = facts.map((fact) => ({ sentence: describeFactCached(fact), server: getFactServer(fact) }))
  return contents.map((content, i) => ({ key: `e${event}.${i}`, event, at, cause, ...content, tense: 'now' }))
}

/** Returns the sentence for a fact, memoized by object identity. Facts are immutable. */
const describeFactCached = memoizeByObject((fact: Fact) => describeFact(fact))

function getFactServer(fact: Fact): ServerId | null {
  const id = findFactSubject(fact)
  return id !== null && isServer(id) ? id : null
}

/** Returns the term in which `server` was leader just after event number `event`, or `null` if it was not a leader. */
export function findServerLeadershipTermAtEvent(
  changes: readonly ServerStatusChange[],
  server: ServerId,
  event: number,
): number | null {
  const pastCount = countLeadingMatches(changes, (change) => change.event <= event)
  for (let i = pastCount - 1; i >= 0; i--) {
    const change = changes[i]
    if (change?.server === server)
      return change.role === 'leader' && change.state !== 'down' ? change.term : null
  }
  return null
}
