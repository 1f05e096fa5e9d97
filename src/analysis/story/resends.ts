import { countLeadingMatches } from '#core/base/count-while.ts'
import type { NodeId } from '#core/base/ids.ts'
import type { MessageRecord } from '#core/simulation/history/records.ts'

/** The entries from `first` through `last`, which a leader sends to a follower again after a random loss. */
interface Resend {
  readonly to: NodeId
  readonly first: number
  readonly last: number
  /** The previous request, or else its reply. */
  readonly loss: MessageRecord
}

/** Bounds the search for the previous request. */
const MAX_SEARCHED_MESSAGES = 200

/** Lists what an event sends again because of random loss. The simulation records no fact for that. */
export function listResends(event: number, messages: readonly MessageRecord[]): Resend[] {
  const start = countLeadingMatches(messages, (message) => message.event < event)
  const end = countLeadingMatches(messages, (message) => message.event <= event)
  const earlier = messages.slice(Math.max(0, start - MAX_SEARCHED_MESSAGES), start)
  return messages.slice(start, end).flatMap(({ from, to, entries, sentAt, copy }) => {
    const request = earlier.findLast((other) => other.from === from && other.to === to && other.entries)
    if (!entries || !request?.entries || copy > 0) return []
    const loss = request.lossReason ? request : findReply(request, earlier)
    if (loss?.lossReason !== 'Loss' || loss.endsAt >= sentAt) return []
    const first = Math.max(entries.first, request.entries.first)
    const last = Math.min(entries.last, request.entries.last)
    return first <= last ? { to, first, last, loss } : []
  })
}

/** Returns the latest message, unless routine, that a request's receiver has sent back since the request arrived. */
const findReply = ({ from, to, endsAt }: MessageRecord, messages: readonly MessageRecord[]) =>
  messages.findLast(
    (other) => other.from === to && other.to === from && other.sentAt >= endsAt && !other.routine,
  )
