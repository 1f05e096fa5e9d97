// Chooses which messages on the ring may have a label, and which of them get room first.

import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import { isSameMessageId } from '#core/simulation/model/script.ts'
import { isStageCurrent, type PlaybackMoment } from '#engine/client/run/moment.ts'
import { isRepairStage } from '#engine/client/schedule/stages.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import type { PictureSubject } from '../../scene/subject.ts'
import { listUndelivered } from '../../selectors/messages.ts'

/** The order in which messages get room for their labels, the lowest first. */
export const MESSAGE_RANK = {
  subject: 0,
  voteOrTransfer: 1,
  voteRequest: 2,
  client: 3,
  ordinary: 4,
  appendReply: 5,
  undeliverable: 6,
  routine: 7,
} as const

/** A message with its claim to a label. */
export interface RankedMessage {
  readonly flight: InFlightMessage
  /** A value of `MESSAGE_RANK`. */
  readonly rank: number
  /** If false, it is only a dot. */
  readonly mayHaveLabel: boolean
}

/** With more messages than this in flight, only the subject's and those of an election are more than dots. */
const HEAVY_LOAD_MESSAGES = 32

/**
 * Lists the messages in flight and those queued at paused servers, by rank and then in sending order. While the user is
 * stepping, the news that the caption's events have sent comes right after the subject.
 */
export function rankMessages(moment: PlaybackMoment, subject: PictureSubject): RankedMessage[] {
  const { frame } = moment
  const flights = listUndelivered(frame)
  const isHeavyLoad = flights.length > HEAVY_LOAD_MESSAGES
  const toldEvents = new Set(subject.caption?.told.map(({ event }) => event))
  const comesFirst = ({ flight, rank }: RankedMessage) =>
    rank === MESSAGE_RANK.subject || (rank < MESSAGE_RANK.undeliverable && toldEvents.has(flight.cause))
  return flights
    .map((flight) => {
      if (isNamedBy(subject, flight, frame)) return { flight, rank: MESSAGE_RANK.subject, mayHaveLabel: true }
      if (distractsFrom(subject, flight, frame))
        return { flight, rank: MESSAGE_RANK.routine, mayHaveLabel: false }
      const rank = rankMessage(flight, frame)
      if (distractsFromCaption(flight, moment, subject)) return { flight, rank, mayHaveLabel: false }
      return { flight, rank, mayHaveLabel: !isHeavyLoad || rank <= MESSAGE_RANK.voteRequest }
    })
    .sort(
      (a, b) =>
        Number(comesFirst(b)) - Number(comesFirst(a)) || a.rank - b.rank || a.flight.serial - b.flight.serial,
    )
}

/** Whether a message's label would draw the eye away from the step or the stage that the caption tells. */
function distractsFromCaption(
  { message, cause, sentAt }: InFlightMessage,
  moment: PlaybackMoment,
  { caption }: PictureSubject,
): boolean {
  const stage = moment.stages.find(isStageCurrent)
  // The reply to the client has a caption of its own, after that of the commit.
  if (stage?.kind === 'commit' && message.kind === 'ClientReply') return sentAt === moment.now
  if (moment.position.stage === 'roleChange') return message.kind !== 'RequestVote'
  const told = stage?.facts ?? caption?.told
  if (told === undefined || told.some(({ event }) => event === cause)) return false
  if (stage === undefined || !isRepairStage(stage.kind))
    return message.kind === 'AppendEntriesReply' && !message.success
  const isNextBatch =
    message.kind === 'AppendEntries' &&
    told.some(({ fact }) => 'server' in fact && fact.server === message.to)
  return !isNextBatch
}

/** Whether the frame's last event sent a message. */
export const wasJustSent = ({ cause }: InFlightMessage, frame: Frame): boolean =>
  cause === frame.eventCount - 1

/** Whether the subject is this very message, or the exchange in which it has just been sent as the reply. */
function isNamedBy({ messages, exchange }: PictureSubject, flight: InFlightMessage, frame: Frame): boolean {
  const { name } = flight
  const isReply = name.from === exchange?.server && name.to === exchange.sender && wasJustSent(flight, frame)
  return isReply || messages.some((id) => isSameMessageId(id, name))
}

/** Whether a message answers the AppendEntries of a server that no longer leads. */
const isReplyToFormerLeader = ({ message }: InFlightMessage, { servers }: Frame): boolean =>
  message.kind === 'AppendEntriesReply' && servers[message.to - 1]?.role !== 'leader'

/** Whether a message comes too late to be part of a goal's outcome, or has nothing to do with an exclusive subject. */
const distractsFrom = (subject: PictureSubject, flight: InFlightMessage, frame: Frame): boolean =>
  (subject.isOutcome && (wasJustSent(flight, frame) || isReplyToFormerLeader(flight, frame))) ||
  (subject.isExclusive && !isPartOf(subject, flight))

/** Whether a message has to do with a subject that does not name it. If that names others, it does not. */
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

function rankMessage({ message, lost }: InFlightMessage, { servers }: Frame): number {
  if (message.kind === 'AppendEntries' && message.entries.length === 0) return MESSAGE_RANK.routine
  if (lost === 'Cut' || servers[message.to - 1]?.state === 'down') return MESSAGE_RANK.undeliverable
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
    case 'AppendEntriesReply':
      return message.success && message.lastNewEntryIndex === message.prevLogIndex
        ? MESSAGE_RANK.routine
        : MESSAGE_RANK.appendReply
    default:
      return MESSAGE_RANK.ordinary
  }
}
