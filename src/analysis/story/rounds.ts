// Four votes are four events, but one thing to tell. This file joins the similar events of a round into one beat, and
// works out where stepping rests for it.

import { min } from 'd3-array'
import { dequal } from 'dequal'
import { isRepairStage } from '#core/scenario/stages.ts'
import { findRecord, isOneLinkChange, type RecordedEvent } from '#core/simulation/history/records.ts'
import { type Beat, type BeatContent, joinBeats } from './beat.ts'
import { ALL_EVENTS, cursorAt } from './cursor.ts'
import { isBallot, isCampaign } from './elections.ts'
import { findServer } from './fact-fields.ts'
import { HORIZON_EVENTS } from './look-ahead.ts'
import { getTraits, isFaultTopic, needsCaption } from './topics.ts'

/** The fraction of its path that a message has covered when stepping stops to show it in flight. */
const UNDER_WAY_FRACTION = 0.45
/** A caption waits for at most this many transitions, so that it is not late for the first. */
const MAX_TRANSITIONS = 4

/** Whether two beats are of one kind, and close enough to share a caption. `roundMicros` is the length of a round. */
export function isSameRound(earlier: Beat, later: Beat, roundMicros: number): boolean {
  const { topic, kind, reason, stage, term, position } = later
  if (position.eventCount - earlier.event > HORIZON_EVENTS) return false
  if (isOneLinkChange(earlier.facts.at(-1), later.facts[0])) return true
  const isAlike = topic === earlier.topic && kind === earlier.kind && reason === earlier.reason
  if (!isAlike && !(usesOneVoteRule(earlier) && usesOneVoteRule(later))) return false
  if (stage !== earlier.stage || term !== earlier.term) return false
  if (isFaultTopic(topic) || position.at === earlier.at) return position.at === earlier.at
  const isFull =
    getTraits(topic).showsEveryTransition && earlier.changes.length + later.changes.length > MAX_TRANSITIONS
  return !isFull && position.at - earlier.at <= roundMicros
}

/** Whether voters grant their vote, or refuse because they have. The refusals make sense only along with the votes. */
const usesOneVoteRule = ({ stage, kind, reason }: Beat): boolean =>
  stage === 'vote' && (kind === 'VoteGranted' || reason === 'AlreadyVoted')

/** What a voter has refused, and why. */
interface Refusal {
  readonly voter: number
  readonly candidate: number
  readonly term: Beat['term']
  readonly reason: Beat['reason']
}

/** Builds the beats of the `detail` level. */
export class RoundBuilder {
  /** The beats that have no level yet, in the order of their positions. The story takes them from the front. */
  readonly beats: Beat[] = []
  /** When the last of the significant messages sent so far arrives, in µs. It never decreases. */
  private busyUntil = 0
  /** By voter, the latest refusal that `add` could have left out, so that it can leave out a repeat. */
  private readonly latestRefusals = new Map<number, Refusal>()
  private readonly selected: number | null

  constructor(selected: number | null) {
    this.selected = selected
  }

  /** Adds what there is to tell of the next event, which may be nothing. */
  read(event: RecordedEvent, contents: readonly BeatContent[], roundMicros: number): void {
    const transitTimes = event.sent.flatMap(({ significantTransitTime }) => significantTransitTime ?? [])
    this.busyUntil = Math.max(this.busyUntil, event.at + Math.max(0, ...transitTimes))
    // A round takes longer on a slow link, as the event's own reply shows.
    const ownRoundMicros = Math.max(roundMicros, min(transitTimes) ?? 0)
    for (const content of contents) this.add(createBeat(content, event, this.busyUntil), ownRoundMicros)
    if (transitTimes.length > 0) this.postponeQuiet(event.at)
  }

  /** Leaves a beat out, joins it to a similar one of its round, or appends it. */
  private add(beat: Beat, roundMicros: number): void {
    const { beats } = this
    if (this.isCrowdedOut(beat, roundMicros)) return
    const continuesEvent = beats.at(-1)?.position.eventCount === beat.position.eventCount
    if (beat.topic === 'voteRefused' && !needsRest(beat)) {
      const addsNothing = this.isVoteSplit(beat) || this.repeatsRefusal(beat)
      // If earlier stages of its event are told, the refusal must be too, or they would lack their end.
      if (addsNothing && !continuesEvent) return
      if (!addsNothing) this.noteRefusal(beat)
    }
    const similar = this.findSimilar(beat, roundMicros)
    if (similar === undefined) {
      this.append(beat)
      return
    }
    const between = beats.slice(beats.lastIndexOf(similar) + 1)
    if (between.every((other) => this.canWaitBehind(similar, other))) this.join(similar, beat)
    else if ((continuesEvent && isBallot(beat)) || isStragglerTold(beat, between)) this.append(beat)
  }

  /** Whether a beat is minor, and comes right after one of another topic. */
  private isCrowdedOut({ topic, at }: Beat, roundMicros: number): boolean {
    const latest = this.beats.at(-1)
    if (latest === undefined || !getTraits(topic).isMinor) return false
    return latest.topic !== topic && at - latest.at <= roundMicros
  }

  private isVoteSplit({ term }: Beat): boolean {
    return this.beats.some((other) => other.topic === 'splitVote' && other.term === term)
  }

  /** Whether a voter only gives the same answer again, as it does to a candidate's retry. */
  private repeatsRefusal(beat: Beat): boolean {
    const refusal = findRefusal(beat)
    return refusal !== undefined && dequal(this.latestRefusals.get(refusal.voter), refusal)
  }

  private noteRefusal(beat: Beat): void {
    const refusal = findRefusal(beat)
    if (refusal !== undefined) this.latestRefusals.set(refusal.voter, refusal)
  }

  /** Returns the latest beat that could share its caption with a new one. */
  private findSimilar(beat: Beat, roundMicros: number): Beat | undefined {
    if (beat.repair || beat.messages || isAboutOneServer(beat)) return undefined
    return this.beats.findLast(
      (other) => isSameRound(other, beat, roundMicros) && dequal(other.entries, beat.entries),
    )
  }

  /** Whether a beat can wait for the rest of its round, although the later beat `other` is then told first. */
  private canWaitBehind(beat: Beat, other: Beat): boolean {
    if (isBallot(beat) && other.topic === 'electionRule')
      return other.stage === 'newTerm' || other.stage === 'compare'
    if (needsCaption(beat)) return false
    if (beat.topic === 'followers' && other.topic === 'electionRule') return other.stage === 'newTerm'
    if (isBallot(beat)) return isBallot(other) && other.term === beat.term
    const isSelected = beat.facts.some(({ fact }) => findServer(fact) === this.selected)
    return beat.topic === 'followers' && other.topic === 'followers' && !isSelected
  }

  private append(beat: Beat): void {
    this.endLatestBefore(beat)
    this.beats.push(beat)
  }

  /** Replaces an earlier beat by one that also covers a new beat, at the end of the list. */
  private join(earlier: Beat, beat: Beat): void {
    const { beats } = this
    const index = beats.lastIndexOf(earlier)
    const movesBehindOthers = index < beats.length - 1
    beats.splice(index, 1)
    if (movesBehindOthers) {
      this.moveRestEarlier(index - 1)
      this.endLatestBefore(beat)
    }
    beats.push(joinBeats(earlier, beat))
  }

  /** Keeps the latest beat's `rest` and `quietAt` from lying beyond the start of the next. */
  private endLatestBefore({ at, event }: Beat): void {
    const beat = this.beats.pop()
    if (beat === undefined) return
    const justBefore = at === beat.position.at ? beat.position : { at, eventCount: event }
    const restsTooLate = beat.rest.eventCount === ALL_EVENTS && beat.rest.at >= at
    const rest = restsTooLate ? justBefore : beat.rest
    const isQuietTooLate = beat.quietAt !== null && beat.quietAt > at
    // Stepping looks for a stuck cluster at `quietAt`, and on a slow network, endless elections never fall quiet.
    const earlierQuietAt = isCampaign(beat) && rest.at < at ? rest.at + 1 : null
    this.beats.push({ ...beat, rest, quietAt: isQuietTooLate ? earlierQuietAt : beat.quietAt })
  }

  /**
   * If the beat at an index rests just before the next, moves that rest 1 µs earlier. The next beat has moved, so
   * playback no longer waits there, and the rest needs a time of its own.
   */
  private moveRestEarlier(index: number): void {
    const beat = this.beats[index]
    if (beat !== undefined && beat.rest.eventCount !== ALL_EVENTS && beat.rest.at > beat.position.at)
      this.beats[index] = { ...beat, rest: cursorAt(beat.rest.at - 1) }
  }

  /** Extends the latest beat's `quietAt` over messages that are sent before it, such as the replies to its requests. */
  private postponeQuiet(sentAt: number): void {
    const { beats, busyUntil } = this
    const beat = beats.at(-1)
    if (beat?.quietAt == null || sentAt >= beat.quietAt) return
    // A vote is split once all votes are cast, but the tallies show that only when they have arrived.
    const rest = beat.topic === 'splitVote' ? cursorAt(busyUntil) : beat.rest
    beats[beats.length - 1] = { ...beat, rest, quietAt: Math.max(beat.quietAt, busyUntil + 1) }
  }
}

/** Returns the beat of one event's content. If that has messages, stepping rests where they are under way. */
function createBeat(content: BeatContent, { event, at }: RecordedEvent, busyUntil: number): Beat {
  const position = { at, eventCount: event + 1, stage: content.endsAfter }
  const flightTimes = (content.messages ?? []).map(
    (message) => message.significantTransitTime ?? message.plannedEndsAt - at,
  )
  const underWayAt = at + Math.floor(UNDER_WAY_FRACTION * (min(flightTimes) ?? 0))
  const rest = underWayAt > at ? cursorAt(underWayAt) : position
  const quietAt = 1 + Math.max(busyUntil, at + Math.max(0, ...flightTimes))
  return { ...content, level: 'detail', event, at, changes: [position], position, rest, quietAt }
}

function findRefusal({ facts, term, reason }: Beat): Refusal | undefined {
  const fact = findRecord(facts, 'VoteRefused')?.fact
  return fact && { voter: fact.server, candidate: fact.candidate, term, reason }
}

/** Whether a beat's sentence has no plural: a rule as one server applies it, or a ballot that breaks one. */
const isAboutOneServer = ({ topic, stage, facts }: Beat): boolean =>
  topic === 'electionRule' ||
  topic === 'defeat' ||
  stage === 'newTerm' ||
  stage === 'announce' ||
  ((topic === 'voteGranted' || topic === 'voteRefused') && findRecord(facts, 'BugTriggered') !== undefined)

/** Whether stepping must not pass a beat. Unlike Auto speed, it tells of every server that takes a new term. */
const needsRest = (beat: Beat): boolean =>
  needsCaption(beat) || findRecord(beat.facts, 'TermAdopted') !== undefined

/**
 * Whether a beat that is too late to join its round, such as a vote after the victory, still gets its own caption.
 * @param since The beats that have been told since its round.
 */
function isStragglerTold(beat: Beat, since: readonly Beat[]): boolean {
  const isLoss = beat.topic === 'messageFault' && beat.kind === 'MessageLost'
  const followsFault = since.some(({ topic }) => isFaultTopic(topic))
  return needsRest(beat) || isLoss || followsFault || isStillAwaited(beat, since)
}

/**
 * Whether the viewer is still waiting for a late beat. Any vote may count until its term has a winner, and each follower
 * has to store an entry and learn of its commit. Only that last step is not worth interrupting a repair for.
 */
function isStillAwaited(beat: Beat, since: readonly Beat[]): boolean {
  if (beat.stage === 'vote')
    return !since.some(({ facts }) => findRecord(facts, 'BecameLeader')?.fact.term === beat.term)
  const interruptsRepair = beat.stage === 'learn' && isRepairUnderWay(since)
  return beat.topic === 'followers' && !interruptsRepair
}

/** Whether some beats tell only of a repair or of the new term that begins one, and are not a finished catch-up. */
function isRepairUnderWay(beats: readonly Beat[]): boolean {
  const isOfRepair = ({ stage, topic }: Beat) =>
    topic === 'stepDown' || stage === 'newTerm' || (stage !== undefined && isRepairStage(stage))
  const hasCaughtUp = beats.at(-1)?.stage === 'apply' && !beats.some(({ topic }) => topic === 'erasure')
  return beats.every(isOfRepair) && !hasCaughtUp
}
