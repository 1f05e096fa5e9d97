// Chooses which messages on the ring may have a label, and which of them get space first. That depends on a message's
// kind, the subject, and the beat that the caption describes.

import { isRepairStage } from '#core/scenario/stages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import { isStageCurrent, type PlaybackMoment } from '#engine/client/playback/moment.ts'
import type { TimedBeat } from '#engine/client/schedule/telling.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { listUndelivered } from '../../../components/selectors/messages.ts'
import { listNamedBallots, pickCarriers } from '../../common/ballots.ts'
import type { PictureSubject } from '../../common/subject.ts'
import { isMessageHeld } from './recent-facts.ts'

/** The order in which messages get space for their labels, the lowest first. */
export const MESSAGE_RANK = {
  subject: 0,
  /** A ballot that the caption names. */
  namedBallot: 1,
  /** Any other answer to a vote request, or the TimeoutNow of a leadership transfer. */
  voteOrTransfer: 2,
  voteRequest: 3,
  held: 4,
  client: 5,
  ordinary: 6,
  appendReply: 7,
  /** On a cut link, or on the way to a crashed server. */
  undeliverable: 8,
  /** A heartbeat or its acceptance, or any message that would distract from a lesson's subject. */
  routine: 9,
} as const

/** A message with its priority for a label. */
export interface RankedMessage {
  readonly flight: InFlightMessage
  /** A value of `MESSAGE_RANK`. */
  readonly rank: number
  /** If false, it is only a dot. */
  readonly mayHaveLabel: boolean
}

/** With more messages than this, only those that rank as `voteRequest` or better may have a label. */
const HEAVY_LOAD_MESSAGES = 32

/**
 * Lists the messages in flight and those queued at paused servers, by rank and then in sending order. While the user
 * steps through the run, the messages sent by the events that the caption describes come right after the subject's,
 * unless they are routine or undeliverable.
 */
export function rankMessages(
  moment: PlaybackMoment,
  subject: PictureSubject,
  beat: TimedBeat | null,
): RankedMessage[] {
  const { frame } = moment
  // An acceptance would cover the tip of the request that it answers, so it appears once it leaves.
  const coversRequest = (flight: InFlightMessage) =>
    moment.request !== null &&
    wasJustSent(flight, frame) &&
    'success' in flight.message &&
    flight.message.success
  // `placeHandledRequest` draws the request itself.
  const flights = listUndelivered(frame).filter(
    (flight) => flight.serial !== moment.request?.serial && !coversRequest(flight),
  )
  const isHeavyLoad = flights.length > HEAVY_LOAD_MESSAGES
  const named = pickCarriers(flights, listNamedBallots(beat))
  const captionEvents = new Set(subject.caption?.facts.map(({ event }) => event)).add(
    subject.caption?.start.event ?? -1,
  )
  const comesFirst = ({ flight, rank }: RankedMessage) =>
    rank <= MESSAGE_RANK.namedBallot ||
    (rank < MESSAGE_RANK.undeliverable && captionEvents.has(flight.sentIn))
  return flights
    .map((flight) => {
      if (isSubjectMessage(subject, flight, frame))
        return { flight, rank: MESSAGE_RANK.subject, mayHaveLabel: true }
      if (distractsFromSubject(subject, flight, frame))
        return { flight, rank: MESSAGE_RANK.routine, mayHaveLabel: false }
      const rank = isMessageHeld(flight, moment) ? MESSAGE_RANK.held : rankMessage(flight, frame)
      if (named.includes(flight)) return { flight, rank: MESSAGE_RANK.namedBallot, mayHaveLabel: true }
      if (distractsFromElection(flight, moment, beat) || distractsFromCaption(flight, moment, subject))
        return { flight, rank, mayHaveLabel: false }
      return { flight, rank, mayHaveLabel: !isHeavyLoad || rank <= MESSAGE_RANK.voteRequest }
    })
    .sort(
      (a, b) =>
        Number(comesFirst(b)) - Number(comesFirst(a)) || a.rank - b.rank || a.flight.serial - b.flight.serial,
    )
}

/** Whether a message, which is none of the named ballots, would draw the eye away from a vote or a victory. */
function distractsFromElection(
  { message }: InFlightMessage,
  moment: PlaybackMoment,
  beat: TimedBeat | null,
): boolean {
  const isAnswer = 'voteGranted' in message
  if (beat?.topic === 'newLeader') return isAnswer && !message.voteGranted
  if (listNamedBallots(beat).length === 0) return false
  // Unless the election has stages, the votes' caption follows the campaign's, which the requests are part of.
  return isAnswer || beat === moment.beat || beat?.stage === 'vote'
}

/** Whether a message's label would draw the eye away from what the caption describes. */
function distractsFromCaption(
  { message, sentIn, sentAt }: InFlightMessage,
  moment: PlaybackMoment,
  { caption }: PictureSubject,
): boolean {
  // The stage whose caption is on screen, if any.
  const stage = moment.stages.find(isStageCurrent)
  // While the caption describes a commit, hide the label of the reply just sent to the client. The next
  // caption describes that reply.
  if (stage?.kind === 'commit' && message.kind === 'ClientReply') return sentAt === moment.now
  // Beside the request that a follower is handling, only its rejection may have a label.
  if (moment.request !== null) return sentIn !== moment.frame.eventCount - 1
  // Playback can also stop partway through one event. If it has just shown a server's change of role there, only
  // vote requests keep their labels.
  const stageInsideEvent = moment.position.stage
  if (stageInsideEvent === 'roleChange') return message.kind !== 'RequestVote'

  // The records of what the caption describes. Outside a stage, they are known only while the user is stepping.
  const captionFacts = stage?.facts ?? caption?.facts
  if (captionFacts === undefined) return false
  const wasSentByCaptionEvent = captionFacts.some(({ event }) => event === sentIn)
  if (wasSentByCaptionEvent) return false
  // A late vote would look like the deciding one.
  if (stage?.kind === 'outcome') return true

  // The message comes from some other event. Outside a log repair, it keeps its label unless it is a refusal of
  // an AppendEntries.
  const isAboutRepair = stage !== undefined && isRepairStage(stage.kind)
  if (!isAboutRepair) return message.kind === 'AppendEntriesReply' && !message.success
  // In a repair, everything distracts but the next AppendEntries to the server that the caption describes.
  const isNextBatch =
    message.kind === 'AppendEntries' &&
    captionFacts.some(
      ({ fact }) =>
        'leader' in fact && fact.leader === message.from && 'server' in fact && fact.server === message.to,
    )
  return !isNextBatch
}

/** Whether a message was sent by the latest event, the one that led to the state in `frame`. */
export const wasJustSent = ({ sentIn }: InFlightMessage, frame: Frame): boolean =>
  sentIn === frame.eventCount - 1

/**
 * Whether a message is itself the subject. The subject may list its ID. Or the subject may be an `exchange`, in
 * which `server` handles a request from `sender`, and this message is the reply.
 */
function isSubjectMessage(
  { messages, exchange }: PictureSubject,
  flight: InFlightMessage,
  frame: Frame,
): boolean {
  const messageId = flight.id
  const isReply =
    messageId.from === exchange?.server && messageId.to === exchange.sender && wasJustSent(flight, frame)
  return isReply || messages.some((id) => isSameMessageId(id, messageId))
}

/** Whether a message answers the AppendEntries of a server that no longer leads. */
const isReplyToFormerLeader = ({ message }: InFlightMessage, { servers }: Frame): boolean =>
  message.kind === 'AppendEntriesReply' && servers[message.to - 1]?.role !== 'leader'

/** Whether a message should be drawn as routine, so that it does not compete with a lesson's subject. */
function distractsFromSubject(subject: PictureSubject, flight: InFlightMessage, frame: Frame): boolean {
  // The picture of a goal's outcome plays down the messages that have only just been sent, and the replies to a former
  // leader.
  if (subject.showsGoalOutcome && (wasJustSent(flight, frame) || isReplyToFormerLeader(flight, frame)))
    return true
  // A subject that a lesson's author chose is exclusive: unrelated messages get no labels.
  return subject.isChosenByLesson && !isPartOf(subject, flight)
}

/**
 * Whether a message has to do with the subject's servers, links or entries. Any reply to a client counts as
 * having to do with the entries. Always false for a subject that lists its messages (see `isSubjectMessage`).
 */
function isPartOf(subject: PictureSubject, flight: InFlightMessage): boolean {
  const { servers, entries, links, messages, exchange } = subject
  if (messages.length > 0 || exchange !== null) return false
  const { message } = flight
  const isEnd = (server: number) => server === message.from || server === message.to
  const carries = (index: number) =>
    message.kind === 'AppendEntries' &&
    index > message.prevLogIndex &&
    index <= message.prevLogIndex + message.entries.length
  return (
    servers.some(isEnd) ||
    links.some(({ from, to }) => isEnd(from) && isEnd(to)) ||
    entries.some(({ index }) => carries(index) || message.kind === 'ClientReply')
  )
}

function rankMessage({ message, lossReason }: InFlightMessage, { servers }: Frame): number {
  if (message.kind === 'AppendEntries' && message.entries.length === 0) return MESSAGE_RANK.routine
  if (lossReason === 'Cut' || servers[message.to - 1]?.state === 'down') return MESSAGE_RANK.undeliverable
  switch (message.kind) {
    case 'RequestVoteReply':
    case 'PreVoteReply':
    case 'TimeoutNow':
      return MESSAGE_RANK.voteOrTransfer
    case 'RequestVote':
    case 'PreVote':
      return MESSAGE_RANK.voteRequest
    case 'ClientRequest':
    case 'ClientReply':
      return MESSAGE_RANK.client
    case 'AppendEntriesReply': {
      const acceptsHeartbeat = message.success && message.lastNewEntryIndex === message.prevLogIndex
      return acceptsHeartbeat ? MESSAGE_RANK.routine : MESSAGE_RANK.appendReply
    }
    default:
      return MESSAGE_RANK.ordinary
  }
}
