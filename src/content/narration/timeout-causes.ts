// Sentences about why a timer ran out.

import type { TimeoutCause, TimeoutCauseOrigin } from '../../analysis/causes/timeout-causes.ts'
import { unreachable } from '../../core/base/assert.ts'
import { formatNodeName, type ServerId } from '../../core/base/ids.ts'
import { describeDuration, formatNodeList, spellOutNumber } from './sentence.ts'

/** Describes one reason why `server` did not get a heartbeat, or enough votes or replies, in time. */
export function describeTimeoutCause(timeoutCause: TimeoutCause, server: ServerId): string {
  if ('message' in timeoutCause) return describeMessageFate(timeoutCause)
  const waiting = formatNodeName(server)
  switch (timeoutCause.kind) {
    case 'Crashed':
      return timeoutCause.role === 'leader'
        ? `The leader, ${formatNodeName(timeoutCause.server)}, crashed and sent no more heartbeats`
        : `${formatNodeName(timeoutCause.server)}, which ${waiting} voted for, crashed without becoming leader`
    case 'Paused':
      return timeoutCause.role === 'leader'
        ? `The leader, ${formatNodeName(timeoutCause.server)}, sent no heartbeats while it was paused`
        : `${formatNodeName(timeoutCause.server)}, which ${waiting} voted for, was paused before it could become leader`
    case 'SteppedDown':
      return `${formatNodeName(timeoutCause.server)} sent no more heartbeats, because it was no longer leader`
    case 'StaleLeader':
      return `Once ${waiting} was in term ${timeoutCause.term}, heartbeats from ${formatNodeName(timeoutCause.leader)} no longer reset its timer`
    case 'Removed':
      return `${formatNodeName(timeoutCause.leader)} sends no heartbeats to ${waiting}, which is not in its configuration`
    case 'JustElected':
      return `${formatNodeName(timeoutCause.leader)} had been elected, but its first heartbeat had not yet reached ${waiting}`
    case 'RareHeartbeats':
      return `${formatNodeName(timeoutCause.leader)} sends a heartbeat only every ${describeDuration(timeoutCause.interval)}`
    case 'FastClock':
      return `The clock on ${waiting} runs fast, so its timer ran out early`
    case 'SlowClock':
      return `The clock on ${formatNodeName(timeoutCause.server)} runs slow, so it sends heartbeats less often`
    case 'SplitVote':
      return `The vote was split: ${formatNodeList(timeoutCause.voters)} had already voted and refused ${formatNodeName(timeoutCause.candidate)}`
    case 'Refused':
      return `${formatNodeList(timeoutCause.voters)} refused to vote for ${formatNodeName(timeoutCause.candidate)}`
    case 'NoLeader':
      return timeoutCause.term === 0
        ? `There was no leader to send ${waiting} heartbeats`
        : `There was no leader in term ${timeoutCause.term} or later to send ${waiting} heartbeats`
    default:
      return unreachable(timeoutCause)
  }
}

function describeMessageFate(timeoutCause: Extract<TimeoutCause, { message: string }>): string {
  const { kind, message, count } = timeoutCause
  const [from, to] = [formatNodeName(timeoutCause.from), formatNodeName(timeoutCause.to)]
  // Heartbeats are counted by message, and requests and replies by the server that they concern.
  const isPlural = message === 'heartbeat' && count > 1
  const subject = isPlural
    ? `Heartbeats from ${from} to ${to} were`
    : `A ${message} from ${from} to ${to} was`
  const sentence = {
    Cut: `${subject} lost because the link was cut`,
    Loss: `${subject} lost in the network`,
    Dropped: `${subject} dropped`,
    Delayed: `${subject} held up in the network`,
    InFlight: `${subject} still in flight when time ran out`,
    Disk: `${subject} held back until ${from} could finish writing to its disk`,
    RecipientDown: `${subject} lost because ${to} was down`,
    RecipientPaused: `${subject} left waiting because ${to} was paused`,
  }[kind]
  if (message === 'heartbeat' || count === 1) return sentence
  return count === 2
    ? `${sentence}. The same happened with one other server`
    : `${sentence}. The same happened with ${spellOutNumber(count - 1)} other servers`
}

/** Describes the initial state or setting at which a chain of causes ends. */
export function describeOrigin(origin: Exclude<TimeoutCauseOrigin, { kind: 'event' }>): string {
  switch (origin.kind) {
    case 'start':
      return 'Every server starts as a follower, with its election timer running'
    case 'diskLatency':
      return `A disk write takes ${describeDuration(origin.latency)}`
    case 'loss':
      return `The network loses ${origin.link.loss / 10_000}% of messages`
    case 'latency': {
      const { latencyMin, latencyMax, reorder } = origin.link
      const range = `${describeDuration(latencyMin)} to ${describeDuration(Math.max(latencyMin, latencyMax))}`
      return reorder > 0
        ? `A message takes ${range}, or longer if it is reordered`
        : `A message takes ${range}`
    }
    case 'timing':
      return `The heartbeat interval is ${describeDuration(origin.interval)}, and an election timeout can be as short as ${describeDuration(origin.shortestTimeout)}`
    default:
      return unreachable(origin)
  }
}
