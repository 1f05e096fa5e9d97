// The answer about a message: one that is on its way, has arrived or was lost.

import { type Claim, remark } from '#content/narration/facts/claim.ts'
import type { ReasonId } from '#content/reasons/reason-ids.ts'
import { isServer } from '#core/base/ids.ts'
import {
  type AppendEntries,
  indexOfLastNewEntry,
  type Message,
  type MessageKind,
} from '#core/raft/model/messages.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'
import { isSameMessageId, type MessageId } from '#core/simulation/model/script.ts'
import { nameRange } from '../beats/name-entries.ts'
import { getServer } from '../subject/conditions.ts'
import { hasEnded } from './delivery.ts'
import { holds } from './fate.ts'
import { explainVote, reportFact } from './last-change.ts'
import { BACKING_UP, describeRejection, RESENDING } from './missing-entry.ts'
import { predictArrival } from './prediction.ts'
import { findLast, type Point, type Points, point, say, type View } from './view.ts'

export function listMessagePoints(view: View, id: MessageId): Points {
  const { inFlightMessages, servers } = view.frame
  const flight = [...inFlightMessages, ...servers.flatMap(({ waiting }) => waiting)].find((other) =>
    isSameMessageId(other.id, id),
  )
  // An obstacle is told even if the servers break a rule, because the network works the same.
  if (flight !== undefined && view.conformance !== 'unknown') {
    const obstacle = explainObstacle(view, flight)
    if (obstacle) return [obstacle, view.conformance === 'correct' && explainPurpose(view, flight)]
    if (view.conformance === 'correct') return listFlightPoints(view, flight)
  }
  const record = view.messages.findLast((other) => isSameMessageId(other, id))
  const known = flight?.message ?? record
  if (known === undefined) return [point('unreliableMessages', say('isNotSentNow', {}))]
  const values = nameMessage(known)
  if (record === undefined || !hasEnded(view, record))
    return [point('unreliableMessages', say('isUnderWay', values))]
  if (record.lossReason !== null) return [explainLoss(view, record)]
  const effects = view.facts.filter(
    ({ at, cause, fact }) =>
      at === record.endsAt && cause === record.event && 'server' in fact && fact.server === record.to,
  )
  return [
    point('unreliableMessages', say('hasReached', values)),
    ...effects.map(({ fact }) => reportFact(fact)),
  ]
}

const nameMessage = ({ kind, from, to }: Pick<MessageRecord, 'kind' | 'from' | 'to'>) => ({
  message: { kind, from },
  sender: from,
  recipient: to,
})

function explainLoss(view: View, record: MessageRecord): Point {
  const { lossReason, kind, tone, from, to, entries } = record
  const wasDown = lossReason === 'ServerDown' || lossReason === 'ServerCrashed'
  const loss = say(
    lossReason === 'Cut' ? 'wasBlocked' : wasDown ? 'foundRecipientDown' : 'wasLostOnTheWay',
    nameMessage(record),
  )
  if (!isServer(from) || !isServer(to))
    return point(
      'noReply',
      loss,
      remark('The client only notices that no reply comes, and cannot tell whether its command ran.'),
    )
  const reason = lossReason === 'Cut' ? 'partition' : wasDown ? 'crash' : 'unreliableMessages'
  if (view.conformance !== 'correct') return point(reason, loss)
  if (kind.endsWith('Reply'))
    return point(
      reason,
      loss,
      remark(
        'Its sender has handled the request, but the other server cannot know that until it asks again.',
      ),
    )
  return point(
    reason,
    loss,
    entries ? say('carriedEntries', { entries }) : tone === 'heartbeat' && say('carriedHeartbeat', {}),
    remark('Nobody is told. Its sender notices only that no reply comes.'),
    kind === 'RequestVote' && remark('A candidate asks again for as long as its election lasts.'),
    tone !== 'heartbeat' && (kind === 'AppendEntries' || kind === 'InstallSnapshot') && RESENDING,
    tone === 'heartbeat' &&
      remark('A follower starts an election only if no heartbeat arrives for a whole timeout.'),
  )
}

/** Says what will keep a message from being handled, as things stand. */
function explainObstacle({ frame }: View, { message, lossReason }: InFlightMessage): Point | null {
  const values = nameMessage(message)
  if (lossReason === 'Cut') return point('partition', say('willBeBlocked', values))
  if (lossReason === 'Loss') return point('unreliableMessages', say('willBeLost', values))
  const state = isServer(message.to) ? getServer(frame, message.to).state : 'up'
  if (state === 'up') return null
  const cause = say('headsForStopped', { ...values, state })
  return state === 'down'
    ? point('crash', say('willFindDown', values), cause)
    : point('pause', say('awaitsResumption', values), cause)
}

function listFlightPoints(view: View, flight: InFlightMessage): Points {
  const { message } = flight
  const values = nameMessage(message)
  const purpose = explainPurpose(view, flight)
  const hasLostSender = isServer(message.from) && getServer(view.frame, message.from).state === 'down'
  const change = hasLostSender
    ? point('crash', say('outlivesSender', values))
    : describeSenderChange(view, message)
  if (message.kind === 'ClientReply') return [purpose, change]
  const recipient = getServer(view.frame, message.to)
  // For a reply, say first what its sender decided. For a request, say first what its recipient will decide.
  const predictions = predictArrival(view, message, recipient)
  return message.kind.endsWith('Reply')
    ? [purpose, ...predictions, change]
    : [...predictions, change, purpose]
}

/** Says that a message's sender has since given up its role, or moved to a later term. */
function describeSenderChange(view: View, message: Message): Point | null {
  if (!('term' in message) || message.kind.startsWith('PreVote')) return null
  const { currentTerm: term, role } = getServer(view.frame, message.from)
  if (role === 'follower' && (message.kind === 'RequestVote' || message.kind === 'AppendEntries')) {
    const formerRole = message.kind === 'RequestVote' ? 'candidate' : 'leader'
    return point('unreliableMessages', say('senderGaveUpRole', { sender: message.from, role: formerRole }))
  }
  return message.term < term
    ? point('unreliableMessages', say('keepsSentTerm', { sender: message.from, oldTerm: message.term, term }))
    : null
}

/** What the messages of the extensions are for. */
const PURPOSES: Partial<Record<MessageKind, readonly [ReasonId, Claim]>> = {
  PreVote: [
    'preVote.start',
    remark('A PreVote asks whether a server would get a vote. It changes nobody’s term or vote.'),
  ],
  PreVoteReply: [
    'preVote.grant',
    remark('This reply says whether its sender would vote for the other server. It is not a vote.'),
  ],
  InstallSnapshot: [
    'snapshot.send',
    remark('The leader has discarded entries that this follower needs, so it sends its snapshot instead.'),
  ],
  InstallSnapshotReply: ['snapshot.resume', remark('This reply says how much of the snapshot has arrived.')],
  TimeoutNow: [
    'transfer.timeoutNow',
    remark('The leader is handing over, and asks its successor to start an election at once.'),
  ],
  ReadIndex: [
    'read.askLeader',
    remark('A follower asks the leader how much it must apply before it can answer a read.'),
  ],
  ReadIndexReply: [
    'read.askLeader',
    remark('This reply says how much a follower must apply before it can answer a read.'),
  ],
}

/** Says why a message was sent, and what it says. */
function explainPurpose(view: View, { message, sentIn }: InFlightMessage): Point {
  const { from: sender, to: recipient } = message
  const values = { sender, recipient }
  const sofar = { ...view, facts: view.facts.filter(({ event }) => event <= sentIn) }
  const plain = point('unreliableMessages', say('isUnderWay', nameMessage(message)))
  switch (message.kind) {
    case 'AppendEntries':
      return explainAppend(view, message)
    case 'RequestVote':
      return point('candidate.start', say('asksForVote', { ...values, term: message.term }))
    case 'RequestVoteReply': {
      const kind = message.voteGranted ? 'VoteGranted' : 'VoteRefused'
      const vote = findLast(
        sofar,
        [kind],
        (fact) => fact.server === sender && fact.candidate === recipient && fact.term === message.requestTerm,
      )
      return vote ? explainVote(view, vote.fact) : plain
    }
    case 'AppendEntriesReply': {
      const { success, prevLogIndex, lastNewEntryIndex: last } = message
      if (success)
        return point(
          'leader.success',
          say(last > prevLogIndex ? 'confirmsMatch' : 'confirmsHeartbeat', { ...values, last }),
        )
      const refusal = findLast(
        sofar,
        ['AppendRefused'],
        (fact) => fact.server === sender && fact.leader === recipient,
      )
      if (refusal === undefined) return plain
      if (refusal.fact.why.kind === 'StaleTerm')
        return point('appendEntries.term', describeRejection(refusal.fact))
      return point('leader.backUp', describeRejection(refusal.fact), BACKING_UP)
    }
    case 'ClientRequest':
      return point('request', say('bringsCommand', { client: sender, recipient, command: message.command }))
    case 'ClientReply':
      return explainClientReply(message)
    default: {
      const [reason = plain.reason, purpose] = PURPOSES[message.kind] ?? []
      return point(reason, ...plain.claims, purpose)
    }
  }
}

function explainAppend(view: View, request: AppendEntries): Point {
  const { from: sender, to: recipient, entries, prevLogIndex } = request
  if (entries.length === 0) return point('leader.heartbeat', say('isHeartbeatFor', { sender, recipient }))
  const values = {
    sender,
    recipient,
    ...nameRange(entries, { first: prevLogIndex + 1, last: indexOfLastNewEntry(request) }, view.frame),
  }
  const isRedundant = entries.every((entry) => holds(view, getServer(view.frame, recipient), entry))
  return point(
    'leader.send',
    say(isRedundant ? 'recipientHasThem' : 'carriesUnconfirmed', values),
    remark('A leader repeats entries until they are confirmed, and a repeat does no harm.'),
  )
}

function explainClientReply({
  from: sender,
  to: client,
  result,
  leader,
}: Extract<Message, { kind: 'ClientReply' }>): Point {
  if (result !== null) return point('reply', say('bringsResult', { sender, client }))
  return leader !== null && leader !== sender
    ? point('follower.redirect', say('bringsRedirect', { sender, client, leader }))
    : point('request', say('bringsRefusal', { sender, client }))
}
