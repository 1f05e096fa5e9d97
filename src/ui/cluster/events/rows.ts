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
import { memoizeByObject } from '../scene/memoize.ts'

/** Which facts the event list shows. */
export interface EventListFilter {
  /** Whether only notable facts, or minor ones too. */
  readonly importance: 'notable' | 'all'
  /** The server that they must be about, or `null` for any subject. */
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
  readonly tense: 'past' | 'now' | 'ahead'
}

const PAST_ROWS = 40
const FUTURE_ROWS = 8
/** The number of past rows that the event list keeps when events arrive too fast to read. */
export const MAX_PAST_EVENT_ROWS_WHEN_BUSY = 14
/**
 * The number of old items that the event list drops at a time. Dropping them in batches keeps its rows from
 * shifting often.
 */
const START_ALIGNMENT = 20
/**
 * The maximum number of recorded items that the event list scans in each direction for rows that match its
 * filter.
 */
const MAX_FACTS_SCANNED = 1000

/**
 * The maximum number of past items in the event list while the user has scrolled away from the current event.
 */
const MAX_PINNED_FACTS = 240

/** The slice of the event list that is rendered. */
export interface EventListSlice {
  readonly rows: readonly EventListRow[]
  /** The index, among the run's recorded facts, of the first one that the event list renders. */
  readonly first: number
  /** Whether the event list has earlier items that are not rendered. */
  readonly hasEarlier: boolean
  /** Whether the event list's items just before the current event are still loading from the worker. */
  readonly hasGap: boolean
  /** Whether the rendered rows end before the current event. */
  readonly isTruncated: boolean
}

/**
 * Builds the event list's rows around the current event.
 * @param upTo Number of `facts` at or before the current event.
 * @param expandCurrent Lists every fact of the current event, regardless of the filter.
 * @param from Index of the first fact to show, or `null` to show about `pastRows` past rows.
 * @param isLoading Whether the facts just before the current event are still missing from `facts`.
 */
export function buildEventListSlice(
  facts: readonly FactRecord[],
  upTo: number,
  frame: Pick<Frame, 'eventCount' | 'lastEvent'>,
  filter: EventListFilter,
  expandCurrent: boolean,
  from: number | null,
  isLoading = false,
  pastRows = PAST_ROWS,
): EventListSlice {
  const currentEvent = frame.eventCount - 1
  const passesFilter = ({ fact }: FactRecord): boolean =>
    (filter.server === null || getFactServer(fact) === filter.server) &&
    (filter.importance === 'all' || describeFactCached(fact).importance === 'notable')
  const isPinned = from !== null
  const end = isPinned ? Math.min(upTo, from + MAX_PINNED_FACTS) : upTo
  const past: EventListRow[] = []
  let first = end
  const hasGap = isLoading && !isPinned
  const earliest = hasGap ? end : Math.max(0, from ?? upTo - MAX_FACTS_SCANNED)
  while (first > earliest && (isPinned || needsEarlierRow(past.length, pastRows, first))) {
    const record = facts[--first]
    if (record === undefined || !passesFilter(record) || (expandCurrent && record.event === currentEvent))
      continue
    past.push(rowOf(record, first, record.event === currentEvent ? 'now' : 'past'))
  }
  past.reverse()
  const hasEarlier = first > 0 || hasGap
  if (end < upTo || (isLoading && isPinned))
    return { rows: past, first, hasEarlier, hasGap, isTruncated: true }
  if (expandCurrent) past.push(...currentEventRows(frame))
  const rows = [...past, ...futureRows(facts, upTo, passesFilter)]
  return { rows, first, hasEarlier, hasGap, isTruncated: false }
}

/** A list of the usual length goes back beyond the rows that it wants, until its `first` fact is aligned. */
const needsEarlierRow = (count: number, wanted: number, first: number): boolean =>
  count < wanted || (wanted === PAST_ROWS && first % START_ALIGNMENT !== 0)

function futureRows(
  facts: readonly FactRecord[],
  upTo: number,
  passesFilter: (record: FactRecord) => boolean,
): readonly EventListRow[] {
  const ahead: EventListRow[] = []
  const end = Math.min(facts.length, upTo + MAX_FACTS_SCANNED)
  for (let i = upTo; i < end && ahead.length < FUTURE_ROWS; i++) {
    const record = facts[i]
    if (record !== undefined && passesFilter(record)) ahead.push(rowOf(record, i, 'ahead'))
  }
  return ahead
}

function rowOf(
  { event, at, cause, fact }: FactRecord,
  i: number,
  tense: EventListRow['tense'],
): EventListRow {
  const sentence = describeFactCached(fact)
  return { key: `f${i}`, event, at, cause, sentence, server: getFactServer(fact), tense }
}

/**
 * Returns the event list's rows for everything that happened in the current event, or one row saying that it
 * had no effect.
 */
function currentEventRows({ lastEvent }: Pick<Frame, 'lastEvent'>): EventListRow[] {
  if (lastEvent === null) return []
  const { event, at, cause, facts, what } = lastEvent
  const contents =
    facts.length > 0 || what === undefined
      ? facts.map((fact) => ({ sentence: describeFactCached(fact), server: getFactServer(fact) }))
      : [{ sentence: describeEventWithoutFacts(what), server: 'server' in what ? what.server : null }]
  return contents.map((content, i) => ({ key: `e${event}.${i}`, event, at, cause, ...content, tense: 'now' }))
}

/** Returns the sentence for a fact, memoized by object identity. Facts are immutable. */
const describeFactCached = memoizeByObject((fact: Fact) => describeFact(fact))

function getFactServer(fact: Fact): ServerId | null {
  const id = findFactSubject(fact)
  return id !== null && isServer(id) ? id : null
}

/**
 * Returns the term in which `server` was leader just after event number `event`, or `null` if it was not a
 * leader.
 */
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
