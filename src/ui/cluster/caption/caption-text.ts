import { type Claim, formatClaim } from '#content/narration/facts/claim.ts'
import {
  describeEventWithoutFacts,
  describeFact,
  listClaimsWithoutFacts,
  listFactClaims,
} from '#content/narration/facts/describe-fact.ts'
import { findNoQuorumWarning } from '#content/narration/facts/quorum-warning.ts'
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
  isUserCommandMilestone,
  type KeyEventTopic,
} from '#engine/client/schedule/key-event-topics.ts'
import { MAX_READING_MS } from '#engine/client/schedule/reading-time.ts'
import type { CaptionSubject, DisplayedEvent } from './caption-subject.ts'
import { describeStage, describeStuckWrite } from './describe-stage.ts'
import { describeSubject } from './describe-subject.ts'
import { explainByRandomTimeouts } from './random-timeouts.ts'
import { canShareSentence } from './similar-facts.ts'
import { type Caption, describeClusterStatus, describeRepeatedElections } from './status/cluster-status.ts'
import { describeObstacle } from './status/election-causes.ts'
import { isElectionDue } from './status/unsettled.ts'

/** The text of the caption below the ring. */
export interface CaptionText extends Omit<ChosenCaption, 'claims'> {
  /** The main sentence. It is in the past tense if it may no longer be true. */
  readonly headline: string
  /** What follows the headline: what else happened with it, or a sentence that elaborates on it. May be empty. */
  readonly detail: string
  /** In an idle cluster, what a view with the controls shows in place of the empty `detail`. */
  readonly invitation?: string
  /** The technical line: the event's time and its description in Raft terminology. */
  readonly event: string
  /** The relevant section of the Raft paper or thesis, such as `§5.2`, if any. */
  readonly rule: string | null
}

/** The caption of one moment, before it is translated. */
export interface ChosenCaption extends Caption {
  /** Set if the sentences describe the state of the cluster, because the event is old or routine. */
  readonly isStatus?: true
}

/** Where a run comes from, which limits what can be said about it. */
interface RunSource {
  /** A trace may not show every server's role, so its caption never describes the whole cluster. */
  readonly isTrace?: boolean
  /** Raft's guarantees are not promised for the user's own program, nor for a trace. */
  readonly hasProgram?: boolean
  /** A timeout that a lesson has scripted is not said to be forced. */
  readonly isScripted?: boolean
}

/** The viewing time after which a caption gives way to the state of the cluster. */
const LIFETIME_MS = MAX_READING_MS
/** The same while an election is due, which would interrupt the state of the cluster before it could be read. */
const LIFETIME_BEFORE_ELECTION_MS = 12_000
/** If several things are unsettled, they take turns of this much viewing time. */
const STATUS_TURN_MS = 7000
/** How many facts back to look for the latest commit, or for the first candidate of a term. */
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

/** Of what happens while elections keep repeating, only these and the user's own commands get a caption. */
const TOLD_AMID_ELECTIONS: readonly (KeyEventTopic | undefined)[] = [
  'violation',
  'erasure',
  'lostWrite',
  'duplicate',
]

/** Returns the caption that `chooseCaption` picks, in the user's language and with its technical line. */
export function buildCaptionText(
  subject: CaptionSubject,
  moment: PlaybackMoment,
  source: RunSource = {},
): CaptionText {
  const { claims, ...caption } = chooseCaption(subject, moment, source)
  const [headline = '', ...details] = claims.map(formatClaim)
  const { record } = subject
  const sentence = 'fact' in record ? describeFact(record.fact) : describeRoutineEvent(record).sentence
  const rest = joinSentences(...details)
  return {
    ...caption,
    headline,
    ...(caption.isIdle ? { detail: '', invitation: rest } : { detail: rest }),
    ...formatTechnicalLine(record.at, sentence),
  }
}

/**
 * Returns the sentences about a subject, as they are true at a moment. While elections keep repeating, they name the
 * cause instead. Once nothing new has happened for a while, they say who leads or what is still unsettled.
 */
export function chooseCaption(
  subject: CaptionSubject,
  moment: PlaybackMoment,
  source: RunSource = {},
): ChosenCaption {
  const { record, neighbors } = subject
  if (!('fact' in record)) {
    const claims = [describeRoutineEvent(record).statement, findNoQuorumWarning(moment.frame)]
    return { claims: claims.filter((claim) => claim !== null) }
  }
  const status = subject.isStuck
    ? describeStuckState(record, subject, moment)
    : chooseStatus(record, subject, moment, source)
  if (status) return { ...status, isStatus: true }
  const caption = describeEvents(record, neighbors, moment, source)
  const { stage } = subject
  return stage ? { ...caption, claims: describeStage(stage, neighbors, moment, caption.claims) } : caption
}

/** After a stage of a command that cannot be committed, says why. Otherwise, sums up the state of the cluster. */
function describeStuckState(
  { fact }: FactRecord,
  { stage }: CaptionSubject,
  { frame }: PlaybackMoment,
): Caption | undefined {
  const leader = fact.kind === 'EntriesAppended' ? fact.leader : 'server' in fact ? fact.server : null
  const claims = stage !== undefined && leader !== null ? describeStuckWrite(leader, frame) : null
  if (claims !== null) return { claims, isCutOff: true }
  return describeClusterStatus(frame).find((status) => status.claims[0]?.id !== 'workload')
}

/** Returns the caption about the state of the cluster whose turn it is, or `undefined` while the subject is news. */
function chooseStatus(
  record: FactRecord,
  subject: CaptionSubject,
  moment: PlaybackMoment,
  source: RunSource,
): Caption | undefined {
  if (source.isTrace || subject.isPausedHere) return undefined
  const restMs = measureRest(record, subject, moment)
  const repeatedElections = describeRepeatedElections(moment.frame)
  if (repeatedElections !== null)
    return restMs <= 0 && (subject.stage || subject.neighbors.some(isToldAmidElections))
      ? undefined
      : repeatedElections
  if (restMs <= 0) return undefined
  const turns = listCaptionsAtRest(moment, source)
  return turns[Math.floor(restMs / STATUS_TURN_MS) % turns.length]
}

const isToldAmidElections = (record: FactRecord): boolean =>
  isUserCommandMilestone(record.fact) || TOLD_AMID_ELECTIONS.includes(findKeyEventSubject([record])?.topic)

/** The user's duplicate stays in the caption until the next commit, so that there is time to follow its link. */
function listCaptionsAtRest(moment: PlaybackMoment, source: RunSource): Caption[] {
  const statuses = describeClusterStatus(moment.frame, source)
  const latest = moment.facts
    .slice(Math.max(0, moment.factCount - MAX_LOOKBACK), moment.factCount)
    .findLast(({ fact }) => fact.kind === 'Committed' || fact.kind === 'CommandDuplicated')
  if (latest?.fact.kind !== 'CommandDuplicated' || latest.fact.client !== MANUAL_CLIENT_ID) return statuses
  return [describeEvents(latest, [latest], moment, source), ...statuses.filter(({ isIdle }) => !isIdle)]
}

/** Returns for how much viewing time there has been nothing new to tell. It is not positive while the subject is news. */
function measureRest(
  record: FactRecord,
  { neighbors, routineMs, isOver }: CaptionSubject,
  moment: PlaybackMoment,
): number {
  if (routineMs !== undefined && SUMMARIZED_TOPICS.includes(findKeyEventSubject([record])?.topic))
    return routineMs
  const ageMs = moment.ageOf(neighbors.at(-1) ?? record)
  if (isOver) return ageMs
  return ageMs - (isElectionDue(moment.frame) ? LIFETIME_BEFORE_ELECTION_MS : LIFETIME_MS)
}

/** A lost majority matters more than the reason for an event, but not more than what else happened. */
function describeEvents(
  record: FactRecord,
  neighbors: readonly FactRecord[],
  moment: PlaybackMoment,
  source: RunSource,
): Caption {
  const { statements, detail } = describeSubject(record, neighbors, moment)
  // A trace or the user's own program may choose its timeouts in any way.
  const chance =
    detail === undefined || source.isTrace || source.hasProgram
      ? null
      : explainByRandomTimeouts(
          neighbors.filter((other) => canShareSentence(other, record)),
          moment,
        )
  const reason =
    findNoQuorumWarning(moment.frame) ?? findElectionCause(record, neighbors, moment) ?? chance ?? detail
  return {
    claims: reason && canBeSaid(reason, source) ? [...statements, reason] : statements,
    ...(statements.some(({ id }) => id === 'committedAgain') && { lesson: 'carried-out-twice' }),
  }
}

/** Says what was in the way, if a record is of a timer that ran out. The diagnosis is about the first of several rivals. */
function findElectionCause(
  { fact, cause }: FactRecord,
  neighbors: readonly FactRecord[],
  { frame: { diagnosis }, facts, factCount }: PlaybackMoment,
): Claim | null {
  if (fact.kind !== 'BecameCandidate' && fact.kind !== 'PreVoteStarted') return null
  if (!diagnosis?.obstacle || diagnosis.term !== fact.term) return null
  const first = facts
    .slice(Math.max(0, factCount - MAX_LOOKBACK), factCount)
    .find(
      (other) =>
        other.event > cause && other.fact.kind === 'BecameCandidate' && other.fact.term === fact.term,
    )
  return first === undefined || neighbors.includes(first) ? describeObstacle(diagnosis.obstacle) : null
}

function canBeSaid({ id }: Claim, { isTrace, hasProgram, isScripted }: RunSource): boolean {
  if (id === 'neverLost') return !isTrace && !hasProgram
  return !(id === 'wasForcedToTimeOut' && isScripted)
}

const formatTechnicalLine = (
  at: Micros,
  { parts, rule }: EventSentence,
): Pick<CaptionText, 'event' | 'rule'> => ({
  event: t('At {time}: {event}', { time: describeDuration(at), event: formatSentenceParts(parts) }),
  rule,
})

/** Describes an event that only a step stops at, such as a heartbeat or the reply to one. */
function describeRoutineEvent({ what, facts: [fact] }: DisplayedEvent) {
  // A trace has no `what`, but each of its events has a fact.
  return fact === undefined && what !== undefined
    ? { sentence: describeEventWithoutFacts(what), statement: listClaimsWithoutFacts(what).statement }
    : { sentence: describeFact(fact as Fact), statement: listFactClaims(fact as Fact).statement }
}
