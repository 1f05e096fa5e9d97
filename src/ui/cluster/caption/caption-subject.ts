import type { Stage } from '#analysis/episodes/stages.ts'
import { listServersWithQuorum } from '#analysis/queries/cluster.ts'
import { findMostImportantFact } from '#content/narration/fact-highlights.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import { type FactRecord, isCutOrRestoration } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { RestKind } from '#engine/client/run/state.ts'
import type { KeyEventGroup } from '#engine/client/schedule/key-event-groups.ts'
import { ELECTION_TOPICS, isEssentialFact, isFaultTopic } from '#engine/client/schedule/key-event-topics.ts'
import { comparePositions } from '#engine/client/schedule/playback-position.ts'
import type { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { combineSimultaneousFacts } from './combine-facts.ts'
import { canShareSentence } from './similar-facts.ts'

/** The event that has just run. */
export type DisplayedEvent = NonNullable<Frame['lastEvent']>

/** The events that a caption is about: normally the latest group. */
export interface CaptionSubject {
  /** The index of the first of the events that share the caption. It stays the same as more of them happen. */
  readonly firstEvent: number
  /** The fact in the headline, or else an event whose facts are not recorded, such as a heartbeat. */
  readonly record: FactRecord | DisplayedEvent
  /** The facts of all the events that share the caption, as far as they have happened. */
  readonly neighbors: readonly FactRecord[]
  /** Set if events like `record` have repeated so often that they are routine: how long ago that began. */
  readonly routineMs?: number
  /**
   * Set if the user paused at these events or stepped to them. The caption must then describe the events, and not
   * replace them with the state of the cluster.
   */
  readonly isPausedHere?: true
  /** Set if the user is stepping and only heartbeats lie ahead, so that there is only the cluster's state to report. */
  readonly hasNothingAhead?: true
  /** Set if stepping has stopped after these events at a problem that will not go away by itself. */
  readonly isStuck?: true
  /** Set if the caption covers one stage of a command or a log repair. */
  readonly stage?: Stage
}

// Events that repeat too often are *routine*: they get no group, and the caption only shows samples of them.
// These durations, and all ages in this file, are in milliseconds of playback at the default speed.

/** How often the caption samples a new event while only routine events happen. */
const ROUTINE_INTERVAL_MS = 3000

/** Routine events take over the caption once the latest group is this old. */
const ROUTINE_DELAY_MS = 6000
/** An event this soon after a group counts as the group's consequence, and is not sampled as routine. */
const AFTERMATH_MS = 3000

/** A moment's `transition`, the progress of the last event's animation, runs from 0 to this value. */
const TRANSITION_FINISHED = 1

const COMMAND_OUTCOMES: readonly FactKind[] = ['Committed', 'CommandDuplicated', 'CommandLost']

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

interface SubjectOptions {
  readonly schedule: PlaybackSchedule
  /** Whether playback is paused. If so, even a minor event such as a heartbeat can be the subject. */
  readonly isPaused: boolean
  /**
   * While the user is stepping, the kind of rest that playback is at or is moving to. Otherwise `null`.
   * - `keyEvents`: a group of important events.
   * - `stuck`: a problem that will not go away by itself, such as the lack of a majority.
   * - `heartbeats`: a round of heartbeats, when nothing else will happen.
   */
  readonly stepping?: RestKind | null
}

/**
 * Returns the subject at a moment: the single event at which playback is paused, or else the latest group. Returns
 * `null` if nothing worth a caption has happened yet.
 */
export function findCaptionSubject(
  moment: PlaybackMoment,
  { schedule, isPaused, stepping = null }: SubjectOptions,
): CaptionSubject | null {
  const group = schedule.findKeyEventGroup(moment.position)
  const pausedEvent = isPaused ? findEventJustShown(moment) : null
  const isSteppingToEvents = stepping !== null && stepping !== 'heartbeats'
  if (pausedEvent !== null || isSteppingToEvents) {
    const chosen = findSubjectChosenByUser(moment, { group, pausedEvent, stepping, isPaused })
    return chosen && { ...chosen, isPausedHere: true }
  }
  const latest = findLatestSubject(moment, schedule) ?? findSubjectBeforeFirstGroup(moment)
  return latest && stepping === 'heartbeats' ? { ...latest, hasNothingAhead: true } : latest
}

/** Where the user has paused or is stepping to. */
interface UserStop {
  /** The latest group at that position. */
  readonly group: KeyEventGroup | null
  /** The event that has just been shown, if playback is paused exactly there. */
  readonly pausedEvent: DisplayedEvent | null
  readonly stepping: RestKind | null
  readonly isPaused: boolean
}

/** Returns the subject that the user has singled out: the latest group, unless paused at an event outside it. */
function findSubjectChosenByUser(
  moment: PlaybackMoment,
  { group, pausedEvent, stepping, isPaused }: UserStop,
): CaptionSubject | null {
  const groupSubject = group && findSubjectOfGroup(group, moment)
  const hasStoppedAtProblem = stepping === 'stuck' && isPaused
  if (groupSubject !== null && hasStoppedAtProblem) return { ...groupSubject, isStuck: true }
  if (pausedEvent === null) return groupSubject

  const isPausedAtHeadline = groupSubject?.record.event === pausedEvent.event
  if (isPausedAtHeadline || keepsCaptionWhilePaused(group, moment, stepping)) return groupSubject
  return findSubjectOfEvent(pausedEvent, moment)
}

/**
 * Whether a group keeps the caption although playback is paused at an event other than the headline's. That happens
 * only if the user is stepping or the group is a stage, and only up to `group.rest`.
 */
function keepsCaptionWhilePaused(
  group: KeyEventGroup | null,
  { position }: PlaybackMoment,
  stepping: RestKind | null,
): boolean {
  if (group === null) return false
  return (stepping !== null || group.stage !== undefined) && comparePositions(position, group.rest) <= 0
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
    (other) => canShareSentence(other, record) || isEssentialFact(other.fact) || isCounterpart(other, record),
  )
}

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

/** Returns the subject during playback: the latest group, unless routine events have gone on since. */
function findLatestSubject(moment: PlaybackMoment, schedule: PlaybackSchedule): CaptionSubject | null {
  const group = schedule.findKeyEventGroup(moment.position)
  if (group === null) return null
  const routine = sampleRoutineEvent(group, moment)
  const subject = routine ?? findSubjectOfGroup(group, moment)
  if (subject === null) return null
  // Elections that cannot succeed count as routine from the second one on, and then all share one caption.
  const repeat = findFirstFutileRepeat(moment, schedule)
  if (repeat) return { ...subject, firstEvent: repeat.event, routineMs: moment.ageOf(repeat) }
  if (routine !== null) return routine
  return { ...subject, neighbors: [...subject.neighbors, ...listInterruptedOutcomes(group, moment)] }
}

/**
 * A request or a fault takes over the caption at once, and can cut short the caption of a command's outcome.
 * For example, "x←3 is committed" is showing when the user crashes S1, and no simulated time passes in between.
 * Given the group of that request or fault, returns such outcomes, so that the new caption can repeat them.
 */
function listInterruptedOutcomes(
  { topic, event, at }: KeyEventGroup,
  { facts }: PlaybackMoment,
): FactRecord[] {
  if (topic !== 'request' && !isFaultTopic(topic)) return []
  const first = countLeadingMatches(facts, (record) => record.at < at)
  const end = countLeadingMatches(facts, (record) => record.event < event)
  return facts
    .slice(first, end)
    .filter(({ fact }) => COMMAND_OUTCOMES.includes(fact.kind) && isEssentialFact(fact))
}

/**
 * An election is futile if its servers cannot reach a quorum. If the latest groups are all futile elections,
 * returns the group at which they began to repeat. For futile elections in terms 4, 5 and 6, that is the first
 * group of term 5.
 */
function findFirstFutileRepeat(
  { frame, position }: PlaybackMoment,
  schedule: PlaybackSchedule,
): KeyEventGroup | undefined {
  const serversWithQuorum = listServersWithQuorum(frame)
  const isInMinority = ({ fact }: FactRecord) =>
    'server' in fact && !serversWithQuorum.some(({ id }) => id === fact.server)
  // Candidates of one term share a group, even across a partition, so check every server in the group.
  const isFutile = ({ topic, facts }: KeyEventGroup) =>
    ELECTION_TOPICS.includes(topic) &&
    facts.filter(({ event, fact }) => event < frame.eventCount && 'server' in fact).every(isInMinority)
  const groups = schedule.keyEventGroups.slice(0, schedule.countGroupsUpTo(position))
  const trailingFutileGroups = groups.slice(groups.findLastIndex((group) => !isFutile(group)) + 1)
  const firstTerm = trailingFutileGroups.find(({ term }) => term !== undefined)?.term
  if (firstTerm === undefined) return undefined
  return trailingFutileGroups.find(({ term }) => term !== undefined && term > firstTerm)
}

/** Returns the last event if its animation has finished and no simulated time has passed since. */
const findEventJustShown = ({ frame, now, transition }: PlaybackMoment): DisplayedEvent | null =>
  transition === TRANSITION_FINISHED && now === frame.lastEventAt ? frame.lastEvent : null

/** Until there is a group, the subject is the latest fact whose importance is `notable`. */
function findSubjectBeforeFirstGroup({ facts, factCount }: PlaybackMoment): CaptionSubject | null {
  const record = findCaptionFact(facts, factCount)
  // Facts at time 0 only set the scenario up, so they do not replace the sentence that introduces the
  // cluster.
  return record === null || record.at === 0 ? null : { firstEvent: record.event, record, neighbors: [record] }
}

/** Returns the subject that consists of the last event alone. */
function findSubjectOfEvent(lastEvent: DisplayedEvent, { facts, factCount }: PlaybackMoment): CaptionSubject {
  const first = countLeadingMatches(facts, ({ event }) => event < lastEvent.event)
  const eventFacts = facts.slice(first, factCount)
  const record = pickHeadlineRecord(eventFacts, facts, factCount) ?? lastEvent
  return { firstEvent: lastEvent.event, record, neighbors: eventFacts }
}

/**
 * Samples the routine events after `group`, once every `ROUTINE_INTERVAL_MS`. Returns the notable event that
 * was the latest at the last sampling, or `null` if the group is still recent or only its aftermath has
 * happened. The result keeps the group's `firstEvent`, so that screen readers do not announce every sample.
 */
function sampleRoutineEvent(group: KeyEventGroup, moment: PlaybackMoment): CaptionSubject | null {
  const { frame, facts, factCount } = moment
  const groupAgeMs = moment.ageOf(group.facts.findLast(({ event }) => event < frame.eventCount) ?? group)
  if (groupAgeMs < ROUTINE_DELAY_MS) return null
  const msSinceSample = groupAgeMs % ROUTINE_INTERVAL_MS
  const happenedBeforeSample = (record: FactRecord) => moment.ageOf(record) > msSinceSample
  const factCountAtSample = countLeadingMatches(facts, happenedBeforeSample)
  const record = findCaptionFact(facts, Math.min(factCountAtSample, factCount))
  if (record === null) return null
  // A pause in one follower's repair is no time to mention another's.
  const [explained, sampled] = [group.facts[0], record].map((one) => one && moment.findRepairOf(one))
  if (explained && sampled && explained !== sampled) return null
  const msFromGroupToRecord = groupAgeMs - moment.ageOf(record)
  if (msFromGroupToRecord < AFTERMATH_MS) return null
  return {
    firstEvent: group.event,
    record,
    neighbors: [record],
    routineMs: groupAgeMs - ROUTINE_DELAY_MS,
  }
}

/** Returns the subject of a group's events up to a moment, or `null` if none of them has happened yet. */
function findSubjectOfGroup(
  group: Pick<KeyEventGroup, 'topic' | 'kind' | 'stage' | 'event' | 'facts'>,
  { frame, facts, factCount }: PlaybackMoment,
): CaptionSubject | null {
  const neighbors = group.facts.filter(({ event }) => event < frame.eventCount)
  const keyRecords = neighbors.filter(({ fact }) => fact.kind === group.kind || isCutOrRestoration(fact))
  const [first] = keyRecords
  if (first === undefined) return null
  const { stage } = group
  if (stage !== undefined) return { firstEvent: group.event, record: first, neighbors, stage }

  // Pick the latest fact that can share a sentence with the first one, so that the headline keeps its meaning
  // for long enough to be read. Among faults, pick the latest of all, because the user has just caused it.
  const isFault = isFaultTopic(group.topic)
  const keyRecord = keyRecords.findLast((record) => isFault || canShareSentence(record, first)) ?? first

  // A more important fact of the same event, such as a bug, becomes the headline. Adopting a term never does,
  // because it only precedes the vote or the append that the group is about.
  const sameEventRecords = neighbors.filter(
    ({ event, fact }) => event === keyRecord.event && fact.kind !== 'TermAdopted',
  )
  const record = pickHeadlineRecord([keyRecord, ...sameEventRecords], facts, factCount)
  return record && { firstEvent: group.event, record, neighbors }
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
