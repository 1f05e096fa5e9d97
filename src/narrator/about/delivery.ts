// A server knows only what messages have told it. Where it knows less than the picture shows, this file finds the
// message that would have told it, and says what became of that.

import { groups } from 'd3-array'
import type { AboutClaimId } from '#content/narration/facts/about-claims.ts'
import type { Claim } from '#content/narration/facts/claim.ts'
import type { MessageKind } from '#core/raft/model/messages.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { isCut } from '../subject/conditions.ts'
import { nameServers, say, type View } from './view.ts'

/** Which messages would carry some news. */
export interface News {
  readonly kinds: readonly MessageKind[]
  /** The index of the event from which the sender has had the news, if the records show it. */
  readonly since: number | undefined
}

type Delivery =
  'down' | 'paused' | 'onItsWay' | 'blocked' | 'lost' | 'missed' | 'unwritten' | 'unsent' | 'unknown'

const REPLY_CLAIMS: Partial<Record<Delivery, AboutClaimId>> = {
  onItsWay: 'repliesOnTheirWay',
  blocked: 'linksInAreCut',
  lost: 'repliesWereLost',
  unwritten: 'repliesAwaitDisk',
}

const MESSAGE_CLAIMS: Partial<Record<Delivery, AboutClaimId>> = {
  down: 'areStoppedNow',
  paused: 'areStoppedNow',
  onItsWay: 'messagesOnTheirWay',
  blocked: 'linksOutAreCut',
  lost: 'messagesWereLost',
  missed: 'messagesWereMissed',
  unsent: 'messagesNotSent',
}

/** Says why `server` lacks the replies of some `peers`, in one sentence for each cause. */
export const explainMissingReplies = (
  view: View,
  server: ServerViewModel,
  peers: readonly ServerViewModel[],
  getNews: (peer: ServerViewModel) => News,
): Claim[] =>
  describe(REPLY_CLAIMS, server, peers, (peer) =>
    findDelivery(view, peer, server, getNews(peer), server.currentTerm),
  )

/** Says why some `peers` lack news from `server`, in one sentence for each cause. */
export const explainMissingMessages = (
  view: View,
  server: ServerViewModel,
  peers: readonly ServerViewModel[],
  news: News,
): Claim[] =>
  describe(MESSAGE_CLAIMS, server, peers, (peer) =>
    findDelivery(view, server, peer, news, server.currentTerm),
  )

function describe(
  ids: Partial<Record<Delivery, AboutClaimId>>,
  { id: server }: ServerViewModel,
  peers: readonly ServerViewModel[],
  classify: (peer: ServerViewModel) => Delivery,
): Claim[] {
  return groups(peers, classify).flatMap(([delivery, group]) => {
    const id = ids[delivery]
    const isStopped = delivery === 'down' || delivery === 'paused'
    return id ? say(id, { server, ...nameServers(group), ...(isStopped && { state: delivery }) }) : []
  })
}

/** @param term The term of the news. A message of an earlier one may leave after it, if it had to wait for the disk. */
function findDelivery(
  view: View,
  from: ServerViewModel,
  to: ServerViewModel,
  { kinds, since }: News,
  term: number,
): Delivery {
  if (to.state !== 'up') return to.state
  const sent = view.messages.filter(
    (record) =>
      record.from === from.id &&
      record.to === to.id &&
      record.event >= (since ?? 0) &&
      kinds.includes(record.kind),
  )
  const isArriving = view.frame.inFlightMessages.some(
    ({ serial, lossReason, message }) =>
      lossReason !== 'Cut' &&
      'term' in message &&
      message.term >= term &&
      sent.some((record) => record.serial === serial),
  )
  if (isArriving) return 'onItsWay'
  if (isCut(view.frame, from.id, to.id)) return 'blocked'
  if (from.writing?.heldMessageCount) return 'unwritten'
  const last = sent.at(-1)
  const isDue = since !== undefined && from.peers.some(({ id }) => id === to.id)
  if (last === undefined) return isDue ? 'unsent' : 'unknown'
  if (!hasEnded(view, last) || last.lossReason === null) return 'unknown'
  return last.lossReason === 'ServerDown' || last.lossReason === 'ServerCrashed' ? 'missed' : 'lost'
}

/** Whether a message has arrived or been lost. Before that, its record may already have an outcome from the future. */
export const hasEnded = ({ frame, now }: View, { serial, endsAt }: MessageRecord): boolean =>
  endsAt <= now &&
  [...frame.inFlightMessages, ...frame.servers.flatMap(({ waiting }) => waiting)].every(
    (flight) => flight.serial !== serial,
  )
