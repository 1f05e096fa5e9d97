import { canServerReachQuorum } from '#analysis/queries/cluster.ts'
import { findMostImportantFact } from '#content/narration/fact-highlights.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { KeyEventGroup } from '#engine/client/schedule/key-event-groups.ts'
import { ELECTION_TOPICS, isEssentialFact, isFaultTopic } from '#engine/client/schedule/key-event-topics.ts'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { combineSimultaneousFacts } from './combine-facts.ts'
import { canShareSentence } from './similar-facts.ts'

/** The event that has just run. */
export type DisplayedEvent = NonNullable<Frame['lastEvent']>

/** What a caption is about. */
export interface CaptionSubject {
  /** The index of the first of the events that share the caption. It identifies the subject as more of them happen. */
  readonly firstEvent: number
  /** The fact that the headline is about, or a routine event, such as a heartbeat, whose facts are not recorded. */
  readonly record: FactRecord | DisplayedEvent
  /** The facts of all of those events so far. */
  readonly neighbors: readonly FactRecord[]
  /** Set if `record` is one of many like it: for how much viewing time such routine work has been going on. */
  readonly routineMs?: number
}

/** How often the caption moves on while Auto speed hurries through routine work, in milliseconds of viewing time. */
const ROUTINE_INTERVAL_MS = 3000

const COMMAND_FATES: readonly FactKind[] = ['Committed', 'CommandDuplicated', 'CommandLost']

interface SubjectOptions {
  readonly schedule: PlaybackSchedule
  /** A step can stop exactly at an event that playback would pass without a caption. That event is then the subject. */
  readonly isPaused: boolean
}

/**
 * Returns the subject of the caption at a position: the event that a step has stopped at, or else the latest group of
 * key events. It is `null` before the first.
 */
export function findCaptionSubject(
  moment: PlaybackMoment,
  { schedule, isPaused }: SubjectOptions,
): CaptionSubject | null {
  const latest = findLatestSubject(moment, schedule)
  const step = isPaused ? findEventJustShown(moment) : null
  if (step !== null && (step.event !== latest?.record.event || latest.routineMs !== undefined))
    return findSubjectOfStep(step, moment)
  return latest ?? findSubjectWithoutKeyEvent(moment)
}

function findLatestSubject(moment: PlaybackMoment, schedule: PlaybackSchedule): CaptionSubject | null {
  const group = schedule.findKeyEventGroup(moment.frame.eventCount)
  const subject = group && (sampleRoutineEvent(group, moment) ?? findSubjectOfGroup(group, moment))
  if (!group || !subject) return null
  const repeat = findFirstFutileRepeat(moment.frame, schedule)
  if (repeat) return { ...subject, firstEvent: repeat.event, routineMs: moment.ageOf(repeat) }
  if (subject.routineMs !== undefined) return subject
  return { ...subject, neighbors: [...subject.neighbors, ...listInterruptedFates(group, moment)] }
}

/**
 * The user's action takes the caption at once, even while playback holds at the fate of an earlier command. Returns the
 * fates from that instant, so that they can still be read.
 */
function listInterruptedFates({ topic, event, at }: KeyEventGroup, { facts }: PlaybackMoment): FactRecord[] {
  if (topic !== 'request' && !isFaultTopic(topic)) return []
  const first = countLeadingMatches(facts, (record) => record.at < at)
  const end = countLeadingMatches(facts, (record) => record.event < event)
  return facts
    .slice(first, end)
    .filter(({ fact }) => COMMAND_FATES.includes(fact.kind) && isEssentialFact(fact))
}

/** If the latest key events are all elections that no majority can hear, returns the start of the second one. */
function findFirstFutileRepeat(frame: Frame, schedule: PlaybackSchedule): KeyEventGroup | undefined {
  const isFutile = ({ topic, facts: [first] }: KeyEventGroup) => {
    const server = first && 'server' in first.fact ? frame.servers[first.fact.server - 1] : undefined
    return ELECTION_TOPICS.includes(topic) && server !== undefined && !canServerReachQuorum(frame, server)
  }
  const newestFirst: KeyEventGroup[] = []
  let group = schedule.findKeyEventGroup(frame.eventCount)
  while (group !== null && isFutile(group)) {
    if (group.term !== undefined) newestFirst.push(group)
    group = schedule.findKeyEventGroup(group.event)
  }
  return newestFirst.findLast(({ term = 0 }) => term > (newestFirst.at(-1)?.term ?? 0))
}

/** Returns the last event if its transition has finished and no simulated time has passed since. */
const findEventJustShown = ({ frame, now, transition }: PlaybackMoment): DisplayedEvent | null =>
  transition === 1 && now === frame.at ? frame.lastEvent : null

function findSubjectWithoutKeyEvent({ frame, facts, factCount }: PlaybackMoment): CaptionSubject | null {
  const record = findCaptionFact({ facts, factsUpTo: () => factCount }, frame.eventCount)
  // What sets a scenario up, such as its sites, does not replace the opening caption.
  return record === null || record.at === 0 ? null : { firstEvent: record.event, record, neighbors: [record] }
}

function findSubjectOfStep(step: DisplayedEvent, { facts, factCount }: PlaybackMoment): CaptionSubject {
  const first = countLeadingMatches(facts, ({ event }) => event < step.event)
  const neighbors = facts.slice(first, factCount)
  return { firstEvent: step.event, record: pickRecord(neighbors, facts, factCount) ?? step, neighbors }
}

/**
 * Returns the latest notable event as of the last whole interval since `group`, or `null` if nothing has happened
 * apart from the group's aftermath. It keeps the group's identity, so that screen readers do not announce it.
 */
function sampleRoutineEvent(group: KeyEventGroup, moment: PlaybackMoment): CaptionSubject | null {
  const { frame, facts, factCount } = moment
  const groupAgeMs = moment.ageOf(group.facts.findLast(({ event }) => event < frame.eventCount) ?? group)
  if (groupAgeMs < 2 * ROUTINE_INTERVAL_MS) return null
  const sampleAgeMs = groupAgeMs % ROUTINE_INTERVAL_MS
  const count = countLeadingMatches(facts, (record) => moment.ageOf(record) > sampleAgeMs)
  const record = findCaptionFact({ facts, factsUpTo: () => Math.min(count, factCount) }, frame.eventCount)
  if (record === null || groupAgeMs - moment.ageOf(record) < ROUTINE_INTERVAL_MS) return null
  return {
    firstEvent: group.event,
    record,
    neighbors: [record],
    routineMs: groupAgeMs - 2 * ROUTINE_INTERVAL_MS,
  }
}

/** Returns the subject of a group's events up to a moment, or `null` if none of them has happened yet. */
export function findSubjectOfGroup(
  group: Omit<KeyEventGroup, 'at' | 'viewingMs'>,
  { frame, facts, factCount }: PlaybackMoment,
): CaptionSubject | null {
  const neighbors = group.facts.filter(({ event }) => event < frame.eventCount)
  const keys = neighbors.filter(({ fact }) => fact.kind === group.kind)
  const [first] = keys
  // The sentence stays with what happened first, so that it can be read. A fault always gets its answer, though.
  const followsLatest = isFaultTopic(group.topic)
  const key = keys.findLast(
    (other) => followsLatest || (first !== undefined && canShareSentence(other, first)),
  )
  if (key === undefined) return null
  // A bug or a lost disk explains the key event. A candidate that gives up its own election does not.
  const others = neighbors.filter(({ event, fact }) => event === key.event && fact.kind !== 'TermAdopted')
  const record = pickRecord([key, ...others], facts, factCount)
  return record && { firstEvent: group.event, record, neighbors }
}

/**
 * Picks the most important thing that happened in the latest notable event, or `null` if there is none. Like changes
 * made at the same instant are combined.
 * @param eventCount How many events have run.
 */
export function findCaptionFact(
  records: { readonly facts: readonly FactRecord[]; factsUpTo(eventCount: number): number },
  eventCount: number,
): FactRecord | null {
  const { facts } = records
  const end = records.factsUpTo(eventCount)
  let last = end - 1
  while (last >= 0 && factImportance((facts[last] as FactRecord).fact) !== 'notable') last--
  const first = countLeadingMatches(facts, ({ event }) => event < (facts[last]?.event ?? 0))
  return pickRecord(facts.slice(first, last + 1), facts, end)
}

/** Returns the most important of `candidates`, combined with like changes among the first `count` facts. */
function pickRecord(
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
