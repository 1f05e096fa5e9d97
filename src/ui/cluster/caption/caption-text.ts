import { formatClaim } from '#content/narration/facts/claim.ts'
import {
  describeEventWithoutFacts,
  describeFact,
  listClaimsWithoutFacts,
  listFactClaims,
} from '#content/narration/facts/describe-fact.ts'
import { formatNoQuorumWarning } from '#content/narration/quorum.ts'
import { describeDuration, type EventSentence, formatSentenceParts } from '#content/narration/sentence.ts'
import type { Micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { MANUAL_CLIENT_ID } from '#core/simulation/cluster/clients.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import {
  ELECTION_TOPICS,
  findKeyEventSubject,
  type KeyEventTopic,
} from '#engine/client/schedule/key-event-topics.ts'
import type { CaptionSubject, DisplayedEvent } from './caption-subject.ts'
import { listCurrentClaims } from './describe-caption.ts'
import { describeSubject } from './describe-subject.ts'
import { describeClusterStatus } from './status/cluster-status.ts'
import { isElectionDue } from './status/unsettled.ts'

/** The text of the caption below the ring. */
export interface CaptionText {
  /** The main sentence. It is in the past tense if it may no longer be true. */
  readonly headline: string
  /** What follows the headline: what else happened with it, or a sentence that elaborates on it. May be empty. */
  readonly detail: string
  /** The technical line: the event's time and its description in Raft terminology. */
  readonly event: string
  /** The relevant section of the Raft paper or thesis, such as `§5.2`, if any. */
  readonly rule: string | null
  /** Set if the sentences describe the state of the cluster, because the event is old or routine. */
  readonly isStatus?: true
  /** Set if that state is one leader with a quorum, and nothing unsettled. */
  readonly isIdle?: true
  /** Whether that state includes a leader or a candidate that lacks a quorum. */
  readonly isCutOff?: boolean
  /** Set if the sentences name a duplicate, which the lesson on client sessions explains. */
  readonly namesDuplicate?: true
}

/** A caption without its technical line. */
type CaptionSentences = Omit<CaptionText, 'event' | 'rule'>

/** The viewing time after which a caption gives way to the state of the cluster, if it still holds and if not. */
const LIFETIME_MS = { current: 6000, outdated: 3000 } as const
/** The same while an election is due, which would interrupt the state of the cluster before it could be read. */
const LIFETIME_BEFORE_ELECTION_MS = 12_000
/** If several things are unsettled, they take turns of this much viewing time. */
const STATUS_TURN_MS = 8000
/** How many facts back to look for the latest commit. */
const MAX_LOOKBACK = 100
/** When these keep repeating, as under load or without a majority, the state of the cluster sums them up. */
const SUMMARIZED_TOPICS: readonly (KeyEventTopic | undefined)[] = [
  ...ELECTION_TOPICS,
  'append',
  'commit',
  'catchUp',
  'reply',
  'retry',
  'gaveUp',
]

/**
 * Returns the caption for a subject as it is true at a moment. Once nothing new has happened for a while, it says who
 * leads or what is still unsettled instead.
 * @param options.isTrace A trace may not show every server's role, so its caption never describes the whole cluster.
 * @param options.hasProgram Raft's guarantees are not promised for the user's own program, nor for a trace.
 * @param options.isScripted A timeout that a lesson has scripted is not said to be forced.
 */
export function buildCaptionText(
  subject: CaptionSubject,
  moment: PlaybackMoment,
  { isTrace = false, hasProgram = false, isScripted = false } = {},
): CaptionText {
  const { record, neighbors } = subject
  if (!('fact' in record))
    return { ...describeRoutineEvent(record), detail: formatNoQuorumWarning(moment.frame) ?? '' }
  const restMs = isTrace ? 0 : measureRest(record, subject, moment)
  const turns = restMs > 0 ? listCaptionsAtRest(moment, hasProgram) : []
  const omitted = [
    ...(isTrace || hasProgram ? ['neverLost'] : []),
    ...(isScripted ? ['wasForcedToTimeOut'] : []),
  ]
  const status = turns[Math.floor(restMs / STATUS_TURN_MS) % turns.length]
  return {
    ...(status ? { ...status, isStatus: true } : describeEvents(record, neighbors, moment, omitted)),
    ...formatTechnicalLine(record.at, describeFact(record.fact)),
  }
}

/** The user's duplicate stays in the caption until the next commit, so that there is time to follow its link. */
function listCaptionsAtRest(moment: PlaybackMoment, hasProgram: boolean): CaptionSentences[] {
  const statuses = describeClusterStatus(moment.frame, { hasProgram })
  const latest = moment.facts
    .slice(Math.max(0, moment.factCount - MAX_LOOKBACK), moment.factCount)
    .findLast(({ fact }) => fact.kind === 'Committed' || fact.kind === 'CommandDuplicated')
  if (latest?.fact.kind !== 'CommandDuplicated' || latest.fact.client !== MANUAL_CLIENT_ID) return statuses
  return [
    describeEvents(latest, [latest], moment, hasProgram ? ['neverLost'] : []),
    ...statuses.filter(({ isIdle }) => !isIdle),
  ]
}

/** Returns for how much viewing time there has been nothing new to tell. It is not positive while the subject is news. */
function measureRest(
  record: FactRecord,
  { neighbors, routineMs }: CaptionSubject,
  moment: PlaybackMoment,
): number {
  if (routineMs !== undefined && SUMMARIZED_TOPICS.includes(findKeyEventSubject([record])?.topic))
    return routineMs
  const ageMs = moment.ageOf(neighbors.at(-1) ?? record)
  if (isElectionDue(moment.frame)) return ageMs - LIFETIME_BEFORE_ELECTION_MS
  const isCurrent = listCurrentClaims(record, moment.frame).length > 0
  return ageMs - LIFETIME_MS[isCurrent ? 'current' : 'outdated']
}

/**
 * A lost majority matters more than the reason for an event, but not more than what else happened.
 * @param omittedReasons The IDs of the claims that are not given as a reason.
 */
function describeEvents(
  record: FactRecord,
  neighbors: readonly FactRecord[],
  moment: PlaybackMoment,
  omittedReasons: readonly (string | null)[],
): CaptionSentences {
  const { statements, detail } = describeSubject(record, neighbors, moment)
  const [headline = '', ...rest] = statements.map(formatClaim)
  const reason = detail && !omittedReasons.includes(detail.id) ? formatClaim(detail) : ''
  return {
    headline,
    detail: joinSentences(...rest, formatNoQuorumWarning(moment.frame) ?? reason),
    ...(statements.some(({ id }) => id === 'committedAgain') && { namesDuplicate: true }),
  }
}

const formatTechnicalLine = (
  at: Micros,
  { parts, rule }: EventSentence,
): Pick<CaptionText, 'event' | 'rule'> => ({
  event: t('At {time}: {event}', { time: describeDuration(at), event: formatSentenceParts(parts) }),
  rule,
})

/** Describes an event that only a step stops at, such as a heartbeat or the reply to one. */
function describeRoutineEvent({ at, what, facts: [fact] }: DisplayedEvent): Omit<CaptionText, 'detail'> {
  // A trace has no `what`, but each of its events has a fact.
  const [sentence, { statement }] =
    fact === undefined && what !== undefined
      ? [describeEventWithoutFacts(what), listClaimsWithoutFacts(what)]
      : [describeFact(fact as Fact), listFactClaims(fact as Fact)]
  return { headline: formatClaim(statement), ...formatTechnicalLine(at, sentence) }
}
