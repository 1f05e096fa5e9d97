import { describeEventWithoutFacts, describeFact } from '../../../content/narration/facts/describe-fact.ts'
import type { EventSentence } from '../../../content/narration/sentence.ts'
import { countWhile } from '../../../core/base/count-while.ts'
import { type Micros, type ServerId, serverId } from '../../../core/base/ids.ts'
import type { FactRecord, ServerStatusChange } from '../../../core/simulation/columns.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'

export type EventListFilter = 'main' | 'all'

/** One line of the story. */
export interface EventListRow {
  readonly key: string
  /** Which event it tells of. */
  readonly event: number
  readonly at: Micros
  /** The event that led to this one; −1 for the start of the run. */
  readonly cause: number
  readonly sentence: EventSentence
  /** The server it is about. */
  readonly server: ServerId | null
  readonly tense: 'past' | 'now' | 'ahead'
}

/** How many lines of the past and of the known future are shown. */
const PAST_ROWS = 40
const FUTURE_ROWS = 8
/** As many of the past are shown while they come faster than anybody reads: enough to fill the view. */
export const PAST_ROWS_UNDER_LOAD = 14
/** The first line changes only after so many facts: until then, all lines keep their place while more are added. */
const START_ALIGNMENT = 20
/** How many facts are looked at for those that pass the filter. */
const MAX_FACTS_SCANNED = 1000

/** How many facts a list goes on for that the viewer has scrolled back to. */
const MAX_PINNED_FACTS = 240

export interface EventListWindow {
  readonly rows: readonly EventListRow[]
  /** The first fact shown, as an index: to hold it, or to show more before it. */
  readonly first: number
  /** There is more before it. */
  readonly more: boolean
  /** What comes right before the present is not known yet, so nothing stands there as if it did. */
  readonly gap: boolean
  /** The list ends before the present. */
  readonly cut: boolean
}

/**
 * The lines around the present: those of the past from fact `from` on, or so many as are worth showing; what the
 * present event did, with its quiet parts if `whole`; and what is known to follow. `lacking` facts are those that
 * should be the last of the `upTo`. Of the past there are about `most` lines.
 */
export function buildEventListWindow(
  facts: readonly FactRecord[],
  upTo: number,
  frame: Pick<Frame, 'events' | 'happened'>,
  filter: EventListFilter,
  expandCurrent: boolean,
  from: number | null,
  isLoading = false,
  pastRows = PAST_ROWS,
): EventListWindow {
  const currentEvent = frame.events - 1
  const passesFilter = ({ fact }: FactRecord): boolean =>
    filter === 'all' || describeFactCached(fact).weight === 'beat'
  const end = from === null ? upTo : Math.min(upTo, from + MAX_PINNED_FACTS)
  const past: EventListRow[] = []
  let first = end
  const gap = isLoading && from === null
  const until = gap ? first : Math.max(0, from ?? upTo - MAX_FACTS_SCANNED)
  while (
    first > until &&
    (from !== null || past.length < pastRows || (pastRows === PAST_ROWS && first % START_ALIGNMENT !== 0))
  ) {
    const record = facts[--first]
    if (record === undefined || !passesFilter(record) || (expandCurrent && record.event === currentEvent))
      continue
    past.push(rowOf(record, first, record.event === currentEvent ? 'now' : 'past'))
  }
  past.reverse()
  const more = first > 0 || gap
  if (end < upTo || (isLoading && !gap)) return { rows: past, first, more, gap, cut: true }
  if (expandCurrent) past.push(...currentEventRows(frame))
  return { rows: [...past, ...futureRows(facts, upTo, passesFilter)], first, more, gap, cut: false }
}

function futureRows(
  facts: readonly FactRecord[],
  upTo: number,
  passesFilter: (record: FactRecord) => boolean,
): readonly EventListRow[] {
  const ahead: EventListRow[] = []
  for (
    let i = upTo;
    i < Math.min(facts.length, upTo + MAX_FACTS_SCANNED) && ahead.length < FUTURE_ROWS;
    i++
  ) {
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
  return { key: `f${i}`, event, at, cause, sentence, server: subjectOf(sentence), tense }
}

/** All that the present event did, the quiet parts too; where that is nothing, that. */
function currentEventRows({ happened }: Pick<Frame, 'happened'>): EventListRow[] {
  if (happened === null) return []
  const { event, at, cause, facts, what } = happened
  const sentences =
    facts.length > 0 || what === undefined ? facts.map(describeFactCached) : [describeEventWithoutFacts(what)]
  return sentences.map((sentence, i) => {
    return { key: `e${event}.${i}`, event, at, cause, sentence, server: subjectOf(sentence), tense: 'now' }
  })
}

const sentenceCache = new WeakMap<Fact, EventSentence>()

/** Facts never change, so each is told once. */
export function describeFactCached(fact: Fact): EventSentence {
  let sentence = sentenceCache.get(fact)
  if (sentence === undefined) {
    sentence = describeFact(fact)
    sentenceCache.set(fact, sentence)
  }
  return sentence
}

/** Who the sentence is about, if that is a server. */
function subjectOf({ subject }: EventSentence): ServerId | null {
  return subject.startsWith('S') ? serverId(Number(subject.slice(1))) : null
}

/** The term that a server led in when an event was over; `null` if it did not lead. */
export function findLeaderTermAt(
  changes: readonly ServerStatusChange[],
  server: ServerId,
  event: number,
): number | null {
  const over = countWhile(changes, (change) => change.event <= event)
  for (let i = over - 1; i >= 0; i--) {
    const change = changes[i]
    if (change?.server === server)
      return change.role === 'leader' && change.state !== 'down' ? change.term : null
  }
  return null
}
