import type { Beat } from '#analysis/story/beat.ts'
import { isEssentialFact, isFaultTopic } from '#analysis/story/topics.ts'
import { findMostImportantFact } from '#content/narration/fact-highlights.ts'
import { countLeadingMatches } from '#core/base/count-while.ts'
import { factImportance } from '#core/simulation/history/notable-events.ts'
import { type FactRecord, isCutOrRestoration } from '#core/simulation/history/records.ts'
import type { FactKind } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { RunState } from '#engine/client/run/state.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { combineSimultaneousFacts } from './combine-facts.ts'
import { canShareSentence } from './similar-facts.ts'

/** The event that has just run. */
export type DisplayedEvent = NonNullable<Frame['lastEvent']>

/** What a caption is about: a beat, or else a single event at which the user has paused. */
export interface CaptionSubject extends Pick<Beat, 'stage' | 'entries' | 'messages'> {
  /** The index of the first of the events that share the caption. */
  readonly firstEvent: number
  /** The fact in the headline, or else an event whose facts are not recorded, such as a heartbeat. */
  readonly record: FactRecord | DisplayedEvent
  /** The facts of all the events that share the caption. */
  readonly neighbors: readonly FactRecord[]
  /**
   * Why the caption is on screen.
   * - `chosen`: the user has paused at these events or stepped to them.
   * - `new`: playback has just shown them.
   * - `past`: their time is over, so the caption gives the cluster's status.
   * - `stuck`: stepping has stopped after them, at a problem that will not go away by itself.
   */
  readonly phase: 'chosen' | 'new' | 'past' | 'stuck'
}

/** While events pass untold, the subject moves on to the latest of them this often, in ms of viewing time. */
const SAMPLE_INTERVAL_MS = 3000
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

/** Returns the subject at a moment, or `null` if nothing worth a caption has happened yet. By default, playback is on. */
export function findCaptionSubject(
  moment: PlaybackMoment,
  { playing = true, stepping = null }: Partial<Pick<RunState, 'playing' | 'stepping'>> = {},
): CaptionSubject | null {
  const { beat, frame, position, transition, viewingMs, phase } = moment
  if (phase === 'event' && frame.lastEvent !== null) return findSubjectOfEvent(frame.lastEvent, moment)
  if (beat === null)
    return findUntoldSubject(moment, moment.beatsInView.length === 0 ? moment.facts.length : 0)
  if (phase === 'stuck') return toCaptionSubject(beat, moment, 'stuck')
  const isByEvents = stepping === null && moment.schedule.telling.unit === 'event'
  const isPausedAtEvent = isByEvents && !playing && transition === 1 && position.at === frame.lastEventAt
  if (phase === 'new' && (isPausedAtEvent || stepping !== null)) {
    const subject = toCaptionSubject(beat, moment, 'chosen')
    // Moving by single events describes each event, also if it ends a beat whose headline is about an earlier one.
    const isOther =
      isByEvents &&
      beat.position.eventCount === frame.eventCount &&
      subject.record.event < frame.eventCount - 1
    return isOther && frame.lastEvent !== null ? findSubjectOfEvent(frame.lastEvent, moment) : subject
  }
  if (phase === 'new') {
    const subject = toCaptionSubject(beat, moment, 'new')
    return { ...subject, neighbors: [...subject.neighbors, ...listInterruptedOutcomes(beat, moment)] }
  }
  const sampleAgeMs = (viewingMs - beat.endMs) % SAMPLE_INTERVAL_MS
  const sampledCount = countLeadingMatches(moment.facts, (record) => moment.ageOf(record) > sampleAgeMs)
  const sample = findUntoldSubject(moment, sampledCount)
  // A sample keeps the beat's `firstEvent`, so that screen readers do not announce it.
  return sample !== null && sample.firstEvent >= beat.position.eventCount
    ? { ...sample, firstEvent: beat.event }
    : toCaptionSubject(beat, moment, 'past')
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

/**
 * A request or a fault takes over the caption at once, and can cut short the caption of a command's outcome.
 * For example, "x←3 is committed" is showing when the user crashes S1, or is about to be shown.
 * Given the beat of that request or fault, returns such outcomes, so that the new caption can repeat them.
 */
function listInterruptedOutcomes(
  { topic, event, at }: Beat,
  { facts, frame, schedule }: PlaybackMoment,
): FactRecord[] {
  if (topic !== 'request' && !isFaultTopic(topic)) return []
  const previous = schedule.findBeat({ at, eventCount: event })
  // The caption of a commit may have been waiting to sum it up with that of the leader's next entry.
  const { leader = 0, last = 0 } = previous?.entries ?? {}
  const mayHaveWaited = last < (frame.servers[leader - 1]?.lastIndex ?? 0)
  const isCutShort =
    previous?.topic === 'commit' &&
    at - previous.position.at <= (topic === 'request' || mayHaveWaited ? frame.settings.latencyMin : 0)
  const first = countLeadingMatches(facts, (record) => record.at < (isCutShort ? previous.at : at))
  const end = countLeadingMatches(facts, (record) => record.event < event)
  return facts
    .slice(first, end)
    .filter(({ fact }) => COMMAND_OUTCOMES.includes(fact.kind) && isEssentialFact(fact))
}

/** Returns the latest notable one of the first `count` facts as a subject. */
function findUntoldSubject({ facts }: PlaybackMoment, count: number): CaptionSubject | null {
  const record = findCaptionFact(facts, count)
  // Facts at time 0 only set the scenario up, so they do not replace the sentence that introduces the cluster.
  if (record === null || record.at === 0) return null
  return { firstEvent: record.event, record, neighbors: [record], phase: 'past' }
}

/** Returns the subject that consists of the last event alone. */
function findSubjectOfEvent(lastEvent: DisplayedEvent, { facts }: PlaybackMoment): CaptionSubject {
  const first = countLeadingMatches(facts, ({ event }) => event < lastEvent.event)
  const eventFacts = facts.slice(first)
  const record = pickHeadlineRecord(eventFacts, facts, facts.length) ?? lastEvent
  return { firstEvent: lastEvent.event, record, neighbors: eventFacts, phase: 'chosen' }
}

/** Returns a beat as a subject, as far as its events have happened. */
export function toCaptionSubject(
  beat: Beat,
  moment: PlaybackMoment,
  phase: CaptionSubject['phase'],
): CaptionSubject {
  const { stage, entries, messages, event: firstEvent } = beat
  const neighbors = beat.facts.filter(({ event }) => event < moment.frame.eventCount)
  const keyRecords = neighbors.filter(({ fact }) => fact.kind === beat.kind || isCutOrRestoration(fact))
  const [first] = keyRecords as [FactRecord]
  if (stage !== undefined) return { firstEvent, record: first, neighbors, phase, stage, entries, messages }
  // The latest of the similar facts is the one that the picture shows. Among faults, the user has just caused it.
  const keyRecord =
    keyRecords.findLast((record) => isFaultTopic(beat.topic) || canShareSentence(record, first)) ?? first
  // A more important fact of the same event, such as a bug, becomes the headline. Adopting a term never does,
  // because it only precedes the vote or the append that the beat is about.
  const sameEventRecords = neighbors.filter(
    ({ event, fact }) => event === keyRecord.event && fact.kind !== 'TermAdopted',
  )
  const record =
    pickHeadlineRecord([keyRecord, ...sameEventRecords], moment.facts, moment.facts.length) ?? keyRecord
  return { firstEvent, record, neighbors, phase }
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
