import { canServerReachQuorum, listOneWayLinks, runningLeaders } from '#analysis/queries/cluster.ts'
import { type Claim, formatClaim } from '#content/narration/facts/claim.ts'
import {
  describeEventWithoutFacts,
  describeFact,
  listClaimsWithoutFacts,
  listFactClaims,
} from '#content/narration/facts/describe-fact.ts'
import { summarizeFactGroup } from '#content/narration/facts/groups.ts'
import { describeOneWayLinks } from '#content/narration/one-way-links.ts'
import {
  describeDuration,
  type EventSentence,
  formatNodeList,
  formatSentenceParts,
} from '#content/narration/sentence.ts'
import { formatNodeName, type Micros } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { PlaybackMoment } from '#engine/client/run/moment.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { CaptionSubject, DisplayedEvent } from './caption-subject.ts'
import { listCurrentClaims } from './describe-caption.ts'
import { groupSimilarFacts } from './group-facts.ts'

/** The text of the caption below the ring. */
export interface CaptionText {
  /** The main sentence. It is in the past tense if it may no longer be true. */
  readonly headline: string
  /** The sentence that follows the headline and elaborates on it. May be empty. */
  readonly detail: string
  /** The technical line: the event's time and its description in Raft terminology. */
  readonly event: string
  /** The relevant section of the Raft paper or thesis, such as `§5.2`, if any. */
  readonly rule: string | null
  /** Set once the event is old, and the cluster has one leader with a quorum. */
  readonly isIdle?: true
  /** Whether the event is old, and the caption is about a leader or a candidate that lacks a quorum instead. */
  readonly isCutOff?: boolean
}

/** The viewing time after which a caption gives way to the state of the cluster, if it still holds and if not. */
const LIFETIME_MS = { current: 6000, outdated: 3000 } as const

/**
 * Returns the caption for a subject as it is true at a moment. Once nothing has happened for a while, it says who
 * leads instead.
 * @param options.isTrace A trace may not show every server's role, so its caption never describes the whole cluster.
 * @param options.hasProgram Raft's guarantees are not promised for the user's own program, nor for a trace.
 */
export function buildCaptionText(
  { record, neighbors }: CaptionSubject,
  moment: PlaybackMoment,
  { isTrace = false, hasProgram = false } = {},
): CaptionText {
  if (!('fact' in record)) return describeRoutineEvent(record)
  const technicalLine = formatTechnicalLine(record.at, describeFact(record.fact))
  const isBuiltInRaft = !isTrace && !hasProgram
  const current = listCurrentClaims(record, moment.frame).filter(
    ({ id }) => isBuiltInRaft || id !== 'neverLost',
  )
  const isOld = moment.ageOf(record) > LIFETIME_MS[current.length > 0 ? 'current' : 'outdated']
  const status = isOld && !isTrace ? describeLeadership(moment.frame) : null
  return { ...(status ?? describeSubject(record, neighbors, current, moment)), ...technicalLine }
}

/** A caption without its technical line. */
type CaptionSentences = Omit<CaptionText, 'event' | 'rule'>

/**
 * Chooses the two sentences. What several servers did together is preferred to what one did, and the present tense to
 * the past. Other news from the same events takes the place of the detail, since it gets no caption of its own.
 * @param current The sentences about `record` that are still true.
 */
function describeSubject(
  record: FactRecord,
  neighbors: readonly FactRecord[],
  current: readonly Claim[],
  moment: PlaybackMoment,
): CaptionSentences {
  const [groupHeadline, groupDetail] = summarizeFactGroup(groupSimilarFacts(record, neighbors, moment.facts))
  const [ownHeadline, ownDetail] = current
  const headline = groupHeadline ?? ownHeadline ?? listFactClaims(record.fact).statement
  const detail =
    describeLostCommand(record, neighbors, moment) ??
    describeRivalVotes(record, neighbors, moment) ??
    groupDetail ??
    ownDetail
  return { headline: formatClaim(headline), detail: detail === undefined ? '' : formatClaim(detail) }
}

const formatTechnicalLine = (
  at: Micros,
  { parts, rule }: EventSentence,
): Pick<CaptionText, 'event' | 'rule'> => ({
  event: t('At {time}: {event}', { time: describeDuration(at), event: formatSentenceParts(parts) }),
  rule,
})

/** Describes an event that only a step stops at, such as a heartbeat or the reply to one. */
function describeRoutineEvent({ at, what, facts: [fact] }: DisplayedEvent): CaptionText {
  // A trace has no `what`, but each of its events has a fact.
  const [sentence, { statement }] =
    fact === undefined && what !== undefined
      ? [describeEventWithoutFacts(what), listClaimsWithoutFacts(what)]
      : [describeFact(fact as Fact), listFactClaims(fact as Fact)]
  return { headline: formatClaim(statement), detail: '', ...formatTechnicalLine(at, sentence) }
}

/** Says that a command was lost. It is usually lost by an erasure or a commit, which takes the headline. */
function describeLostCommand(
  record: FactRecord,
  neighbors: readonly FactRecord[],
  { frame }: PlaybackMoment,
): Claim | undefined {
  const loss = neighbors.find(({ fact }) => fact.kind === 'CommandLost' && fact !== record.fact)
  return loss && listCurrentClaims(loss, frame)[0]
}

/** In a split vote, says who votes for another candidate than the one in the headline. */
function describeRivalVotes(
  record: FactRecord,
  neighbors: readonly FactRecord[],
  { facts }: PlaybackMoment,
): Claim | undefined {
  const vote = record.fact
  if (vote.kind !== 'VoteGranted') return undefined
  const rival = neighbors.find(({ fact }) => fact.kind === 'VoteGranted' && fact.candidate !== vote.candidate)
  return (
    rival &&
    (summarizeFactGroup(groupSimilarFacts(rival, neighbors, facts))[0] ??
      listFactClaims(rival.fact).summary?.[0])
  )
}

/** Says who leads. Returns `null` while a leader is paused, which is too uncertain a state to sum up. */
function describeLeadership(frame: Frame): CaptionSentences | null {
  if (frame.servers.some(({ role, state }) => role === 'leader' && state === 'paused')) return null
  const leaders = runningLeaders(frame.servers)
  const [leader] = leaders
  const oneWay = joinSentences(...listOneWayLinks(frame).map(describeOneWayLinks))
  // A bug may do without a majority.
  const explain = (rule: string) => oneWay || (frame.safety.hasHadUnsafeSetting ? '' : rule)
  const isCutOff = oneWay !== '' || leaders.some((other) => !canServerReachQuorum(frame, other))
  if (leader === undefined)
    return {
      headline: t(/* id: statusNoLeader */ 'There is no leader.'),
      detail: explain(t('A candidate needs the votes of a majority.')),
      isCutOff,
    }
  const detail = explain(t('A leader needs a majority to commit a command.'))
  if (leaders.length > 1) {
    const servers = formatNodeList(leaders.map(({ id }) => id).sort((a, b) => a - b))
    const headline = t(/* id: statusRivals */ '{servers} each think they are the leader.', { servers })
    return { headline, detail, isCutOff }
  }
  const server = formatNodeName(leader.id)
  if (canServerReachQuorum(frame, leader))
    return {
      headline: t(/* id: statusLeads */ '{server} leads the cluster.', { server }),
      detail: '',
      isIdle: true,
    }
  const headline =
    oneWay === ''
      ? t(/* id: statusCutOff */ '{server} leads, but it cannot reach a majority.', { server })
      : t(/* id: statusOneWay */ '{server} leads, but it cannot exchange messages with a majority.', {
          server,
        })
  return { headline, detail, isCutOff }
}
