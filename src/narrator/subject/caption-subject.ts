import type { Beat } from '#analysis/story/beat.ts'
import { isEssentialFact, isFaultTopic } from '#analysis/story/topics.ts'
import { findMostImportantFact } from '#content/narration/fact-highlights.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import { type FactRecord, isCutOrRestoration } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { combineSimultaneousFacts } from './combine-facts.ts'
import { canShareSentence } from './similar-facts.ts'

/** The event that has just run. */
export type DisplayedEvent = NonNullable<Frame['lastEvent']>

/** What a caption is about: a beat, or else a single event to which the user has moved. */
export interface CaptionSubject
  extends Partial<Pick<Beat, 'topic' | 'stage' | 'entries' | 'messages' | 'isSummary' | 'failedTerm'>> {
  /** The index of the first of the events that share the caption. */
  readonly firstEvent: number
  /** The fact in the headline, or else an event whose facts are not recorded, such as a heartbeat. */
  readonly record: FactRecord | DisplayedEvent
  /** The facts of all the events that share the caption. */
  readonly neighbors: readonly FactRecord[]
  readonly phase: PlaybackMoment['phase']
}

/** A subject whose headline is about a recorded fact, as every beat's is. */
export interface FactSubject extends CaptionSubject {
  readonly record: FactRecord
}

/**
 * The faults that a caption lists server by server if they strike at once. Crashes and restarts are not among
 * them, because `combineSimultaneousFacts` merges those into one fact.
 */
const SERVER_FAULTS: readonly FactKind[] = [
  'ServerPaused',
  'ServerResumed',
  'Isolated',
  'DiskStalled',
  'DiskChanged',
  'ClockChanged',
]

/** Returns the subject at a moment, or `null` before the first beat. */
export function findCaptionSubject(moment: PlaybackMoment): CaptionSubject | null {
  const { beat, frame, phase, now } = moment
  // The events of one instant, such as the cuts of one stroke, are one action.
  const isWholeBeat = beat?.at === now && beat.position.eventCount === frame.eventCount
  if (phase === 'event' && !isWholeBeat && frame.lastEvent !== null)
    return findSubjectOfEvent(frame.lastEvent, moment)
  return beat && { ...toCaptionSubject(beat, moment), phase }
}

/**
 * Lists the facts of a subject that its caption describes. These are the headline's fact, those that resemble
 * or mirror it, and the essential ones, such as a change of role. For a stage, it lists all the facts.
 */
export function listDescribedFacts({
  record,
  neighbors,
  stage,
}: Pick<CaptionSubject, 'record' | 'neighbors' | 'stage'>): FactRecord[] {
  // The subject may be an event without recorded facts, such as a heartbeat.
  if (!('fact' in record)) return []
  if (stage !== undefined) return [...neighbors]
  const all = neighbors.includes(record) ? neighbors : [record, ...neighbors]
  return all.filter(
    (other) =>
      canShareSentence(other, record) ||
      isEssentialFact(other.fact) ||
      isCounterpart(other, record) ||
      isTermOfSnapshot(other),
  )
}

/** Whether a server takes a term from a snapshot. That has no stage of its own, because an installation is told whole. */
const isTermOfSnapshot = ({ fact }: FactRecord): boolean =>
  fact.kind === 'TermAdopted' && fact.message === 'InstallSnapshot'

/**
 * Whether a fact mirrors the headline's: a vote for a rival, or the same fault on another server at the same
 * instant.
 */
function isCounterpart({ fact, at }: FactRecord, headline: FactRecord): boolean {
  const main = headline.fact
  if (fact.kind === 'VoteGranted' && main.kind === 'VoteGranted') return fact.candidate !== main.candidate
  const isSameFault = fact.kind === main.kind && at === headline.at && SERVER_FAULTS.includes(fact.kind)
  return isSameFault && 'server' in fact && 'server' in main && fact.server !== main.server
}

/** Returns the subject that consists of the last event alone. */
function findSubjectOfEvent(lastEvent: DisplayedEvent, { facts }: PlaybackMoment): CaptionSubject {
  const first = countLeadingMatches(facts, ({ event }) => event < lastEvent.event)
  const eventFacts = facts.slice(first)
  const record = pickHeadlineRecord(eventFacts, facts, facts.length) ?? lastEvent
  return { firstEvent: lastEvent.event, record, neighbors: eventFacts, phase: 'event' }
}

/** Returns a beat as a subject, as far as its events have happened. */
export function toCaptionSubject(beat: Beat, moment: PlaybackMoment): FactSubject {
  const { topic, stage, entries, messages, isSummary, failedTerm, recap = [], event: firstEvent } = beat
  const neighbors = beat.facts.filter(({ event }) => event < moment.frame.eventCount)
  const fields = {
    topic,
    stage,
    entries,
    messages,
    ...(isSummary && { isSummary }),
    ...(failedTerm && { failedTerm }),
    firstEvent,
    phase: 'new',
  } as const
  const keyRecords = neighbors.filter(({ fact }) => fact.kind === beat.kind || isCutOrRestoration(fact))
  // A round of votes that has only begun may have nothing but refusals so far.
  const first = keyRecords[0] ?? (neighbors[0] as FactRecord)
  if (stage !== undefined) return { ...fields, record: first, neighbors }
  // Take the latest of the similar facts, because the picture shows that one. Among faults, take the latest of all,
  // which the user has just caused.
  const keyRecord =
    keyRecords.findLast((record) => isFaultTopic(beat.topic) || canShareSentence(record, first)) ?? first
  // A more important fact of the same event, such as a bug, becomes the headline. Adopting a term never does,
  // because it only precedes the vote or the append that the beat is about.
  const sameEventRecords = neighbors.filter(
    ({ event, fact }) => event === keyRecord.event && fact.kind !== 'TermAdopted',
  )
  const record =
    pickHeadlineRecord([keyRecord, ...sameEventRecords], moment.facts, moment.facts.length) ?? keyRecord
  return { ...fields, record, neighbors: [...neighbors, ...recap] }
}

/**
 * Finds the latest event that has a fact of `notable` importance, and returns its most important fact,
 * combined with similar changes made at the same instant. Returns `null` if there is no such event.
 * @param end How many of `facts` have happened.
 */
export function findCaptionFact(facts: readonly FactRecord[], end: number): FactRecord | null {
  let last = end - 1
  while (last >= 0 && factImportance((facts[last] as FactRecord).fact) !== 'notable') last--
  const lastNotable = facts[last]
  if (lastNotable === undefined) return null
  const first = countLeadingMatches(facts, ({ event }) => event < lastNotable.event)
  return pickHeadlineRecord(facts.slice(first, last + 1), facts, end)
}

/**
 * Returns the most important of `candidates`, combined with the similar changes of the same instant among the
 * first `count` facts. Returns `null` if there is none.
 */
function pickHeadlineRecord(
  candidates: readonly FactRecord[],
  facts: readonly FactRecord[],
  count: number,
): FactRecord | null {
  const fact = findMostImportantFact(candidates.map((record) => record.fact))
  const record = candidates.find((candidate) => candidate.fact === fact)
  if (record === undefined) return null
  const first = countLeadingMatches(facts, ({ at }) => at < record.at)
  const end = countLeadingMatches(facts, ({ at }) => at <= record.at)
  return combineSimultaneousFacts(record, facts.slice(first, Math.min(count, end)))
}
