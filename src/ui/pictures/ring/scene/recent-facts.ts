// Some events leave a *mark* on the ring for a few seconds: a card that explains a decision, a tally of votes, a fallen
// crown. This file lists the recent facts with their ages. Ages are in viewing time, so the same position always gives
// the same picture.

import { countLeadingMatches } from '#core/base/count-while.ts'
import { isHeld } from '#core/simulation/cluster/message-progress.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import { getTransitionOf, listRecentFacts, type PlaybackMoment } from '#engine/client/playback/moment.ts'
import { smoothstep } from '../../common/geometry.ts'
import { NO_SUBJECT, type PictureSubject } from '../../common/subject.ts'

/** How long the marks of an event stay on the ring, in milliseconds of viewing time. */
export const MARK_DURATION_MS = { decision: 3200, tally: 5000, crown: 6000, loss: 2500 } as const
const LONGEST_MARK_MS = MARK_DURATION_MS.crown
/** The cards of a lesson's subject do not fade, and outlast the two captions that may follow a vote. */
const LESSON_CARD_MS = 7500
const FADE_MS = 400

/** Returns a mark's opacity: 1 until shortly before the end of its duration, and 0 after it. */
export const fadeOut = (ageMs: number, durationMs: number): number =>
  smoothstep((durationMs - ageMs) / FADE_MS)

/** A fact that may still have a mark on the ring. */
export interface RecentFact {
  readonly fact: Fact
  /** The index of the event that reported it. */
  readonly event: number
  /** How long ago playback reached it, in milliseconds of viewing time. */
  readonly ageMs: number
  /** How far the change that it reports has been drawn, from 0 to 1. */
  readonly transition: number
}

/** The kinds of fact that add a mark, change one or remove one. */
const MARKED_KINDS: ReadonlySet<Fact['kind']> = new Set<Fact['kind']>([
  'VoteGranted',
  'VoteRefused',
  'PreVoteGranted',
  'PreVoteRefused',
  'BecameCandidate',
  'BecameLeader',
  'VoteReplyIgnored',
  'TermAdopted',
  'SteppedDown',
  'VariableEdited',
  'ServerCrashed',
  'AppendRefused',
  'PreVoteStarted',
  'ReadStarted',
  'ReadAnswered',
  'ReadIndexGranted',
  'CommandAppended',
  'Partitioned',
  'Healed',
  'ConfigurationAppended',
])

/**
 * Lists the facts that may still have a mark, newest first.
 * @param isScriptedTimeout Picks the timeouts that a lesson has forced, but which should look ordinary.
 * @param subject Extends the list back to the start of its caption, however old that is.
 */
export const listMarkedFacts = (
  moment: PlaybackMoment,
  isScriptedTimeout?: (record: FactRecord) => boolean,
  { caption, isChosenByLesson }: PictureSubject = NO_SUBJECT,
): RecentFact[] =>
  listRecentFacts(
    moment,
    Math.max(isChosenByLesson ? LESSON_CARD_MS : LONGEST_MARK_MS, caption ? moment.ageOf(caption.start) : 0),
  )
    .filter(({ fact }) => MARKED_KINDS.has(fact.kind))
    .map((record) => ({
      fact: isScriptedTimeout?.(record) ? toOrdinaryTimeout(record.fact) : record.fact,
      event: record.event,
      ageMs: moment.ageOf(record),
      transition: getTransitionOf(moment, record),
    }))
    .reverse()

function toOrdinaryTimeout(fact: Fact): Fact {
  if (fact.kind === 'BecameCandidate') return { ...fact, why: 'TimedOut' }
  return fact.kind === 'PreVoteStarted' ? { ...fact, forced: false } : fact
}

/** A server's refusal of a vote or pre-vote. */
export type VoteRefusal = Extract<Fact, { kind: 'VoteRefused' | 'PreVoteRefused' }>

/** How many facts may lie between a refusal and its reply, which can wait for a disk write. */
const MAX_FACTS_BEFORE_REPLY = 200

/**
 * Finds the fact that says why a vote reply is a refusal. Returns `null` for any other message, and if there is no such
 * fact, as can happen in a trace.
 */
export function findVoteRefusal(
  facts: readonly FactRecord[],
  { message, sentIn }: InFlightMessage,
): VoteRefusal | null {
  if ((message.kind !== 'RequestVoteReply' && message.kind !== 'PreVoteReply') || message.voteGranted)
    return null
  const kind = message.kind === 'PreVoteReply' ? 'PreVoteRefused' : 'VoteRefused'
  const countUpToReply = countLeadingMatches(facts, ({ event }) => event <= sentIn)
  const oldestSearched = Math.max(0, countUpToReply - MAX_FACTS_BEFORE_REPLY)
  for (let i = countUpToReply - 1; i >= oldestSearched; i--) {
    const { fact } = facts[i] as FactRecord
    if (fact.kind !== kind || fact.server !== message.from || fact.candidate !== message.to) continue
    if (fact.term === message.requestTerm) return fact
  }
  return null
}

/** Whether a message is held, or is still on its way after an intervention has delayed it. */
export function isMessageHeld(flight: InFlightMessage, { facts, now }: PlaybackMoment): boolean {
  if (isHeld(flight)) return true
  const { id, message, legStartsAt, arrivesAt } = flight
  // A delay starts a new leg of the trip.
  const first = countLeadingMatches(facts, ({ at }) => at < legStartsAt)
  for (let i = first; facts[i]?.at === legStartsAt; i++) {
    const { fact } = facts[i] as FactRecord
    if (fact.kind !== 'MessageDelayed' || fact.from !== id.from || fact.to !== id.to) continue
    if ((fact.copy ?? 0) !== id.copy) continue
    if (fact.message === message.kind && legStartsAt + fact.by <= arrivesAt) return now < arrivesAt
  }
  return false
}
