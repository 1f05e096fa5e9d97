// Chooses what a caption is about. An event of the simulation reports facts, of which the *notable* ones are listed in
// the debugger. *Key* events are the few at which Auto speed holds, in groups (see `engine/client/schedule`). When
// they repeat too often it stops holding, and they count as *routine*.

import { listServersWithQuorum } from '#analysis/queries/cluster.ts'
import { findMostImportantFact } from '#content/narration/fact-highlights.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { RestKind } from '#engine/client/run/state.ts'
import type { KeyEventGroup } from '#engine/client/schedule/key-event-groups.ts'
import { ELECTION_TOPICS, isEssentialFact, isFaultTopic } from '#engine/client/schedule/key-event-topics.ts'
import { comparePositions } from '#engine/client/schedule/playback-position.ts'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'
import type { Stage } from '#engine/client/schedule/stages.ts'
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
  /** Set if a step has stopped exactly at this event, which must then be described and not summarized. */
  readonly isPausedHere?: true
  /** Set if a step has found that nothing more will happen, so that the state of the cluster is all there is to tell. */
  readonly isOver?: true
  /** Set if a step rests after these events at a state that will not change by itself. */
  readonly isStuck?: true
  /** Set if the events are told as a stage of a command or a repair. */
  readonly stage?: Stage
}

/** How often the caption moves on while Auto speed hurries through routine work, in milliseconds of viewing time. */
const ROUTINE_INTERVAL_MS = 3000

/** Routine work takes over the caption once the latest group is this old. */
const ROUTINE_DELAY_MS = 6000
/** What happens this soon after a group is its consequence, and not routine work. */
const AFTERMATH_MS = 3000

const COMMAND_FATES: readonly FactKind[] = ['Committed', 'CommandDuplicated', 'CommandLost']

/** The faults of single servers that `combineSimultaneousFacts` has no sentence for. */
const SERVER_FAULTS: readonly FactKind[] = [
  'ServerPaused',
  'ServerResumed',
  'Isolated',
  'DiskStalled',
  'DiskChanged',
  'ClockChanged',
]

interface SubjectOptions {
  readonly schedule: PlaybackSchedule
  /** A step can stop exactly at an event that playback would pass without a caption. That event is then the subject. */
  readonly isPaused: boolean
  /** What the current step shows, if the user is stepping. */
  readonly stepping?: RestKind | null
}

/**
 * Returns the subject of the caption at a position: the single event at which playback is paused, or else the latest step
 * or group of key events. It is `null` before the first.
 */
export function findCaptionSubject(
  moment: PlaybackMoment,
  { schedule, isPaused, stepping = null }: SubjectOptions,
): CaptionSubject | null {
  const step = schedule.findKeyEventGroup(moment.position)
  const event = isPaused ? findEventJustShown(moment) : null
  if (event === null && (stepping === null || stepping === 'heartbeats')) {
    const latest = findLatestSubject(moment, schedule) ?? findSubjectWithoutKeyEvent(moment)
    return latest && stepping === 'heartbeats' ? { ...latest, isOver: true } : latest
  }
  const subject = step && findSubjectOfGroup(step, moment)
  if (subject !== null && stepping === 'stuck' && isPaused)
    return { ...subject, isPausedHere: true, isStuck: true }
  const isOfStep =
    event === null ||
    subject?.record.event === event.event ||
    (step !== null &&
      (stepping !== null || step.stage !== undefined) &&
      comparePositions(moment.position, step.rest) <= 0)
  if (!isOfStep) return { ...findSubjectOfEvent(event, moment), isPausedHere: true }
  return subject && { ...subject, isPausedHere: true }
}

/** Lists the facts that a caption tells, in order. It passes over the others of its group. */
export function listDescribedFacts({
  record,
  neighbors,
  stage,
}: Pick<CaptionSubject, 'record' | 'neighbors' | 'stage'>): FactRecord[] {
  if (!('fact' in record)) return []
  if (stage !== undefined) return [...neighbors]
  const all = neighbors.includes(record) ? neighbors : [record, ...neighbors]
  return all.filter(
    (other) => canShareSentence(other, record) || isEssentialFact(other.fact) || isCounterpart(other, record),
  )
}

/** Whether a fact does to another server what the headline's does: a vote for a rival, or the same fault at that instant. */
function isCounterpart({ fact, at }: FactRecord, headline: FactRecord): boolean {
  const other = headline.fact
  if (fact.kind === 'VoteGranted' && other.kind === 'VoteGranted') return fact.candidate !== other.candidate
  const isSameFault = fact.kind === other.kind && at === headline.at && SERVER_FAULTS.includes(fact.kind)
  return isSameFault && 'server' in fact && 'server' in other && fact.server !== other.server
}

/** Returns the subject during playback: the latest group of key events, unless routine work has gone on since. */
function findLatestSubject(moment: PlaybackMoment, schedule: PlaybackSchedule): CaptionSubject | null {
  const group = schedule.findKeyEventGroup(moment.position)
  if (group === null) return null
  const routine = sampleRoutineEvent(group, moment)
  const subject = routine ?? findSubjectOfGroup(group, moment)
  if (subject === null) return null
  // Elections that cannot succeed are routine from the second one on.
  const repeat = findFirstFutileRepeat(moment, schedule)
  if (repeat) return { ...subject, firstEvent: repeat.event, routineMs: moment.ageOf(repeat) }
  return routine ?? { ...subject, neighbors: [...subject.neighbors, ...listInterruptedFates(group, moment)] }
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
function findFirstFutileRepeat(
  { frame, position }: PlaybackMoment,
  schedule: PlaybackSchedule,
): KeyEventGroup | undefined {
  const withQuorum = listServersWithQuorum(frame)
  const isInMinority = ({ fact }: FactRecord) =>
    'server' in fact && !withQuorum.some(({ id }) => id === fact.server)
  // Candidates of one term share a group, even across a partition.
  const isFutile = ({ topic, facts }: KeyEventGroup) =>
    ELECTION_TOPICS.includes(topic) &&
    facts.filter(({ event, fact }) => event < frame.eventCount && 'server' in fact).every(isInMinority)
  const groups = schedule.keyEventGroups.slice(0, schedule.countGroupsUpTo(position))
  const futile = groups.slice(groups.findLastIndex((group) => !isFutile(group)) + 1)
  const firstTerm = futile.find(({ term }) => term !== undefined)?.term ?? Infinity
  return futile.find(({ term }) => term !== undefined && term > firstTerm)
}

/** Returns the last event if its transition has finished and no simulated time has passed since. */
const findEventJustShown = ({ frame, now, transition }: PlaybackMoment): DisplayedEvent | null =>
  transition === 1 && now === frame.at ? frame.lastEvent : null

function findSubjectWithoutKeyEvent({ facts, factCount }: PlaybackMoment): CaptionSubject | null {
  const record = findCaptionFact(facts, factCount)
  // What sets a scenario up, such as its sites, does not replace the opening caption.
  return record === null || record.at === 0 ? null : { firstEvent: record.event, record, neighbors: [record] }
}

function findSubjectOfEvent(step: DisplayedEvent, { facts, factCount }: PlaybackMoment): CaptionSubject {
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
  if (groupAgeMs < ROUTINE_DELAY_MS) return null
  const sampleAgeMs = groupAgeMs % ROUTINE_INTERVAL_MS
  const count = countLeadingMatches(facts, (record) => moment.ageOf(record) > sampleAgeMs)
  const record = findCaptionFact(facts, Math.min(count, factCount))
  if (record === null || groupAgeMs - moment.ageOf(record) < AFTERMATH_MS) return null
  return {
    firstEvent: group.event,
    record,
    neighbors: [record],
    routineMs: groupAgeMs - ROUTINE_DELAY_MS,
  }
}

/** Returns the subject of a group's events up to a moment, or `null` if none of them has happened yet. */
export function findSubjectOfGroup(
  group: Pick<KeyEventGroup, 'topic' | 'kind' | 'stage' | 'event' | 'facts'>,
  { frame, facts, factCount }: PlaybackMoment,
): CaptionSubject | null {
  const neighbors = group.facts.filter(({ event }) => event < frame.eventCount)
  const keys = neighbors.filter(({ fact }) => fact.kind === group.kind)
  const [first] = keys
  const { stage } = group
  if (first !== undefined && stage !== undefined)
    return { firstEvent: group.event, record: first, neighbors, stage }
  // The sentence stays with what happened first, so that it can be read. Of several faults, it shows the
  // latest, because the user has just caused that one.
  const followsLatest = isFaultTopic(group.topic)
  const key = keys.findLast(
    (other) => followsLatest || (first !== undefined && canShareSentence(other, first)),
  )
  if (key === undefined) return null
  // A more important fact of the same event, such as a bug, becomes the headline. Adopting a term never does, because
  // it only precedes the vote or the append that the group is about.
  const others = neighbors.filter(({ event, fact }) => event === key.event && fact.kind !== 'TermAdopted')
  const record = pickRecord([key, ...others], facts, factCount)
  return record && { firstEvent: group.event, record, neighbors }
}

/**
 * Picks the most important thing that happened in the latest notable event, or `null` if there is none. Similar changes
 * made at the same instant are combined.
 * @param end How many of `facts` have happened.
 */
export function findCaptionFact(facts: readonly FactRecord[], end: number): FactRecord | null {
  let last = end - 1
  while (last >= 0 && factImportance((facts[last] as FactRecord).fact) !== 'notable') last--
  const first = countLeadingMatches(facts, ({ event }) => event < (facts[last]?.event ?? 0))
  return pickRecord(facts.slice(first, last + 1), facts, end)
}

/** Returns the most important of `candidates`, combined with similar changes among the first `count` facts. */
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
