// Puts the caption below the ring into words. While its subject is new, the caption describes those events. Later, it
// switches to the cluster's status.

import { findCategory, isUserCommandMilestone, type Topic } from '#analysis/story/topics.ts'
import { type Claim, formatClaim } from '#content/narration/facts/claim.ts'
import {
  describeEventWithoutFacts,
  describeFact,
  listClaimsWithoutFacts,
  listFactClaims,
} from '#content/narration/facts/describe-fact.ts'
import { findNoQuorumWarning } from '#content/narration/facts/quorum-warning.ts'
import { describeDuration, type EventSentence, formatSentenceParts } from '#content/narration/sentence.ts'
import { MANUAL_CLIENT_ID, type Micros, type ServerId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { t } from '#core/i18n/translate.ts'
import { isElectionStage } from '#core/scenario/stages.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Fact } from '#core/simulation/model/facts.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import type { PlaybackMoment } from '#engine/client/playback/moment.ts'
import { type RunCapabilities, SIMULATION } from '#engine/client/run/capabilities.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { describeStuckWrite } from './beats/commands.ts'
import { describeBeat } from './beats/describe-beat.ts'
import { describeWholeEvents } from './beats/whole-events.ts'
import {
  type Caption,
  describeClusterStatus,
  describeRepeatedElections,
  isAdvice,
} from './status/cluster-status.ts'
import { advisesCommand, listAdvisedInterventions } from './status/remedies.ts'
import type { CaptionSubject, DisplayedEvent, FactSubject } from './subject/caption-subject.ts'
import { isSummaryStillTrue } from './subject/still-true.ts'

/** A translated caption. */
export interface CaptionText extends Omit<ChosenCaption, 'claims'> {
  /** The main sentence. It is in the past tense if it may no longer be true. */
  readonly headline: string
  /** What else happened with the headline's event, or a sentence that elaborates on it. May be empty. */
  readonly detail: string
  /** The sentences of `detail` that advise an action, in order. */
  readonly advice?: readonly Advice[]
  /** Set for an idle cluster, whose `detail` is empty: what is going on and what to try, for the main view. */
  readonly idleDetail?: string
  /** Set if the caption tells the outcome of a directed action, at which playback waits for the user. */
  readonly isPlanRest?: boolean
  /** The technical line: the event's time and its description in Raft terminology. */
  readonly event: string
  /** The relevant section of the Raft paper or thesis, such as `§5.2`, if any. */
  readonly rule: string | null
}

/** A sentence that asks the user to act, and what following it takes. */
export interface Advice {
  readonly sentence: string
  readonly interventions: readonly Intervention[]
  /** Whether a new command must be sent first. */
  readonly needsCommand: boolean
}

/** The caption of one moment, before it is translated. */
export interface ChosenCaption extends Caption {
  /** Set if the sentences describe the state of the cluster, because the event is old or routine. */
  readonly isStatus?: true
}

/** Where a run and its events come from, which limits what can be said about them. */
export interface RunSource {
  /** By default, those of the simulator. A status needs the whole state to be known, and a promise the rules. */
  readonly capabilities?: RunCapabilities
  /**
   * Whether a lesson made a server's timer run out early in these events. That stands for a natural timeout, so the
   * caption does not say that it was forced.
   */
  readonly isScripted?: boolean
  /** Whether the viewer cannot act on the cluster, or would discard the rest of the script by doing so. */
  readonly omitsAdvice?: boolean
  /** Whether an idle cluster invites a drag instead of a command. */
  readonly suggestsDrag?: boolean
}

/** If the status has several captions, each is shown for this long in turn. */
const STATUS_TURN_MS = 7000
/** How many facts back to look for the latest commit. */
const MAX_LOOKBACK = 100
/** The topics that interrupt the status even while elections keep repeating, as the user's own commands do. */
const TOPICS_SHOWN_AMID_ELECTIONS: readonly (Topic | undefined)[] = [
  'violation',
  'erasure',
  'lostWrite',
  'duplicate',
  'lostRequest',
  'actionOutcome',
]

/**
 * The claims that hold only for the built-in Raft. Another one may lose committed entries, or choose timeouts
 * differently.
 */
const RELIES_ON_RULES: readonly Claim['id'][] = [
  'neverLost',
  'randomTimeoutWasFirst',
  'randomTimeoutsEndedSplit',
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
  const detail = joinSentences(...details)
  const advice = caption.isIdle ? [] : claims.slice(1).filter(isAdvice)
  return {
    ...caption,
    headline,
    ...(caption.isIdle ? { detail: '', idleDetail: detail } : { detail }),
    ...formatTechnicalLine(record.at, sentence),
    ...(advice.length > 0 && { advice: advice.map((claim) => describeAdvice(claim, moment.frame)) }),
  }
}

const describeAdvice = (claim: Claim, frame: Frame): Advice => ({
  sentence: formatClaim(claim),
  interventions: listAdvisedInterventions(claim, frame),
  needsCommand: advisesCommand(claim),
})

/**
 * Returns the sentences about a subject, as they are true at a moment of playback. While elections keep
 * repeating, they name the cause instead. Once nothing new has happened for a while, they give the status.
 */
export function chooseCaption(
  subject: CaptionSubject,
  moment: PlaybackMoment,
  source: RunSource = {},
): ChosenCaption {
  const { record } = subject
  if (!('fact' in record)) {
    const claims = [describeRoutineEvent(record).statement, findNoQuorumWarning(moment.frame)]
    return { claims: claims.filter((claim) => claim !== null) }
  }
  const told = { ...subject, record }
  const status =
    subject.phase === 'stuck'
      ? describeStuckState(record, subject, moment)
      : chooseStatus(told, moment, source)
  // Tell a beat that is over by its facts, because only their sentences have a past tense.
  const claims =
    status?.claims ?? (subject.phase === 'past' ? describeWholeEvents : describeBeat)(told, moment)
  return {
    ...(status ? { ...status, isStatus: true } : findLesson(claims)),
    claims: claims.filter((claim) => appliesToSource(claim, source)),
  }
}

const findLesson = (claims: readonly Claim[]): Pick<Caption, 'lesson'> =>
  claims.some(({ id }) => id === 'committedAgain') ? { lesson: 'carried-out-twice' } : {}

/**
 * Describes a lasting problem, such as the lack of a majority, at which the ‹ or › button has stopped playback. If a
 * command is being shown in stages and cannot be committed, says why. Otherwise, returns the first status caption other
 * than `workload`, and prefers one about a missing majority.
 */
function describeStuckState(
  { fact }: FactRecord,
  { stage }: CaptionSubject,
  { frame }: PlaybackMoment,
): Caption | undefined {
  const possibleLeader = findPossibleLeader(fact)
  const claims =
    stage !== undefined && possibleLeader !== null ? describeStuckWrite(possibleLeader, frame) : null
  if (claims !== null) return { claims, isCutOff: true }
  const statuses = describeClusterStatus(frame).filter((status) => status.claims[0]?.id !== 'workload')
  return statuses.find(({ isCutOff }) => isCutOff) ?? statuses[0]
}

/** Returns the sender of appended entries, or else the fact's own server, if it has one. */
function findPossibleLeader(fact: Fact): ServerId | null {
  if (fact.kind === 'EntriesAppended') return fact.leader
  return 'server' in fact ? fact.server : null
}

/** Returns the status caption whose turn it is, or `undefined` if the subject should be described instead. */
function chooseStatus(
  { phase, stage, record, neighbors }: FactSubject,
  moment: PlaybackMoment,
  source: RunSource,
): Caption | undefined {
  if (source.capabilities?.isStateKnown === false || phase === 'event') return undefined
  const repeatedElections = describeRepeatedElections(moment.frame) ?? undefined
  if (phase === 'new' && !isOvertaken(record, moment)) {
    // At Auto speed, one more election does not interrupt the caption about all of them.
    const isOwnRule = (stage && !isElectionStage(stage)) || moment.schedule.telling.level === 'detail'
    return isOwnRule || neighbors.some(isShownAmidElections) ? undefined : repeatedElections
  }
  const turns = repeatedElections ? [repeatedElections] : listStatusCaptions(moment, source)
  const statusMs = Math.max(0, moment.viewingMs - (moment.beat?.endMs ?? 0))
  // The story leaves out the repeats of a futile election, so the status that follows one begins by summing them up.
  // The cause must come first, though, unless the election's own caption has named it.
  const sumsUpRepeats = ({ claims }: Caption) =>
    claims.some(({ id }) => id === 'keepTimingOut' || id === 'termKeepsRising')
  const isCauseTold = moment.beat?.topic === 'timeout' && findNoQuorumWarning(moment.frame) !== null
  const first = isCauseTold ? Math.max(0, turns.findIndex(sumsUpRepeats)) : 0
  return turns[(first + Math.floor(statusMs / STATUS_TURN_MS)) % turns.length]
}

/**
 * Whether a caption is out of date at a constant speed, where playback does not wait for it: it is no longer true, or
 * it is about a write that has become stuck.
 */
function isOvertaken(record: FactRecord, { schedule, frame }: PlaybackMoment): boolean {
  if (schedule.telling.rate === undefined) return false
  const { fact } = record
  const isStuck = fact.kind === 'ClientSent' && describeStuckWrite(fact.server, frame) !== null
  return isStuck || !isSummaryStillTrue(record, frame)
}

const isShownAmidElections = (record: FactRecord): boolean =>
  isUserCommandMilestone(record.fact) || TOPICS_SHOWN_AMID_ELECTIONS.includes(findCategory([record])?.topic)

/**
 * Lists the captions that take turns once the subject has expired. If one of the user's commands was
 * committed twice, a caption about that stays among them until the next commit, so that there is time to
 * follow its link to a lesson.
 */
function listStatusCaptions(moment: PlaybackMoment, source: RunSource): Caption[] {
  const statuses = describeClusterStatus(moment.frame, { ...source, facts: moment.facts })
  const latest = moment.facts
    .slice(-MAX_LOOKBACK)
    .findLast(({ fact }) => fact.kind === 'Committed' || fact.kind === 'CommandDuplicated')
  if (latest?.fact.kind !== 'CommandDuplicated' || latest.fact.client !== MANUAL_CLIENT_ID) return statuses
  const claims = describeWholeEvents(
    { firstEvent: latest.event, record: latest, neighbors: [latest], phase: 'past' },
    moment,
  )
  return [{ claims, ...findLesson(claims) }, ...statuses.filter(({ isIdle }) => !isIdle)]
}

/** Whether a sentence may be shown for a run from this source. `RunSource` gives the reasons. */
function appliesToSource(
  claim: Claim,
  { capabilities = SIMULATION, isScripted, omitsAdvice }: RunSource,
): boolean {
  if (isAdvice(claim)) return !omitsAdvice
  const { id } = claim
  if (RELIES_ON_RULES.includes(id)) return capabilities.areRulesKnown
  return !(id === 'wasForcedToTimeOut' && isScripted)
}

const formatTechnicalLine = (
  at: Micros,
  { parts, rule }: EventSentence,
): Pick<CaptionText, 'event' | 'rule'> => ({
  event: t('At {time}: {event}', { time: describeDuration(at), event: formatSentenceParts(parts) }),
  rule,
})

/** Describes an event that gets a caption only if playback is paused at it, such as a heartbeat or its reply. */
function describeRoutineEvent({ trigger, facts: [fact] }: DisplayedEvent) {
  // An event without facts is described by its trigger. A trace lacks triggers, but each of its
  // events has a fact.
  return fact === undefined && trigger !== undefined
    ? { sentence: describeEventWithoutFacts(trigger), statement: listClaimsWithoutFacts(trigger).statement }
    : { sentence: describeFact(fact as Fact), statement: listFactClaims(fact as Fact).statement }
}
