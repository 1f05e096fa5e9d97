// Sentences for the *Why?* view about why a server's timer ran out. A cause is the direct reason, such as a lost
// heartbeat. Its origin is what lies behind the cause, such as the network's loss rate.

import type { TimeoutCause, TimeoutCauseOrigin } from '#analysis/causes/timeout-causes.ts'
import { unreachable } from '#core/base/assert.ts'
import { formatNodeName, type ServerId } from '#core/base/ids.ts'
import { joinSentences } from '#core/i18n/join.ts'
import { msg, t } from '#core/i18n/translate.ts'
import { formatNodeList } from './node-list.ts'
import { describeDuration } from './sentence.ts'

/** Probabilities are stored in parts per million. */
const PPM_PER_PERCENT = 10_000

/** Describes one reason why `server` did not get a heartbeat, or enough votes or replies, in time. */
export function describeTimeoutCause(timeoutCause: TimeoutCause, server: ServerId): string {
  if ('message' in timeoutCause) return describeMissedMessages(timeoutCause)
  // `waiting` names the server whose timer ran out. In the sentences, `{server}` is the server named by the cause.
  const waiting = formatNodeName(server)
  switch (timeoutCause.kind) {
    case 'Crashed': {
      const values = { server: formatNodeName(timeoutCause.server), waiting }
      return timeoutCause.role === 'leader'
        ? t('The leader, {server}, crashed and stopped sending heartbeats.', values)
        : t('{server}, which {waiting} voted for, crashed without becoming leader.', values)
    }
    case 'Paused': {
      const values = { server: formatNodeName(timeoutCause.server), waiting }
      return timeoutCause.role === 'leader'
        ? t('The leader, {server}, sent no heartbeats while it was paused.', values)
        : t('{server}, which {waiting} voted for, was paused before it could become leader.', values)
    }
    case 'SteppedDown':
      return t('{server} stopped sending heartbeats because it was no longer the leader.', {
        server: formatNodeName(timeoutCause.server),
      })
    case 'StaleLeader':
      return t('Once {waiting} was in term {term}, heartbeats from {leader} no longer reset its timer.', {
        waiting,
        term: timeoutCause.term,
        leader: formatNodeName(timeoutCause.leader),
      })
    case 'Removed':
      return t('{leader} sends no heartbeats to {waiting}, which is not in its configuration.', {
        leader: formatNodeName(timeoutCause.leader),
        waiting,
      })
    case 'JustElected':
      return t('{leader} had been elected, but its first heartbeat had not yet reached {waiting}.', {
        leader: formatNodeName(timeoutCause.leader),
        waiting,
      })
    case 'SkippedHeartbeats':
      return t('{leader} skipped heartbeats that were due.', { leader: formatNodeName(timeoutCause.leader) })
    case 'RareHeartbeats':
      return t('{leader} sends a heartbeat only every {interval}.', {
        leader: formatNodeName(timeoutCause.leader),
        interval: describeDuration(timeoutCause.interval),
      })
    case 'FastClock':
      return t('The clock on {waiting} runs fast, so its timer expired early.', { waiting })
    case 'SlowClock':
      return t('{server} has a slow clock, so it sends heartbeats less often.', {
        server: formatNodeName(timeoutCause.server),
      })
    case 'SplitVote':
      return t('The vote was split: {voters} had already voted and so rejected {candidate}’s request.', {
        voters: formatNodeList(timeoutCause.voters),
        candidate: formatNodeName(timeoutCause.candidate),
      })
    case 'Refused':
      return t('{voters} refused to vote for {candidate}.', {
        voters: formatNodeList(timeoutCause.voters),
        candidate: formatNodeName(timeoutCause.candidate),
      })
    case 'NoLeader':
      return timeoutCause.term === 0
        ? t('There was no leader to send heartbeats to {waiting}.', { waiting })
        : t('There was no leader in term {term} or later to send heartbeats to {waiting}.', {
            term: timeoutCause.term,
            waiting,
          })
    default:
      return unreachable(timeoutCause)
  }
}

/** A cause in which messages were lost or late. Its `kind` says what happened to them. */
type MissedMessages = Extract<TimeoutCause, { message: string }>

/** A noun phrase for the messages that did not arrive in time, to start a sentence with. */
const MESSAGE_PHRASES: Readonly<Record<MissedMessages['message'], string>> = {
  heartbeat: msg('{count, plural, one {A heartbeat} other {Heartbeats}} from {from} to {to}'),
  'vote request': msg('A vote request from {from} to {to}'),
  request: msg('A request from {from} to {to}'),
  reply: msg('A reply from {from} to {to}'),
}

/** What happened to the messages. `{messages}` stands for one of `MESSAGE_PHRASES`. */
const MESSAGE_OUTCOMES: Readonly<Record<MissedMessages['kind'], string>> = {
  Cut: msg('{messages} {count, plural, one {was} other {were}} lost because the link was cut.'),
  Loss: msg('{messages} {count, plural, one {was} other {were}} lost in the network.'),
  Dropped: msg('{messages} {count, plural, one {was} other {were}} dropped.'),
  Delayed: msg('{messages} {count, plural, one {was} other {were}} delayed in the network.'),
  InFlight: msg('{messages} {count, plural, one {was} other {were}} still in flight when the timer expired.'),
  Disk: msg(
    /* id: heldForDisk */ '{messages} {count, plural, one {was} other {were}} held back until {from} could finish writing to its disk.',
  ),
  RecipientDown: msg('{messages} {count, plural, one {was} other {were}} lost because {to} was down.'),
  RecipientPaused: msg(
    '{messages} {count, plural, one {was} other {were}} left waiting because {to} was paused.',
  ),
}

function describeMissedMessages({ kind, message, count, from, to }: MissedMessages): string {
  // For heartbeats, `count` is the number of messages on one link. For requests and replies, it is the number of
  // servers affected, so the sentence describes one message as an example, and a second sentence counts the rest.
  const isHeartbeat = message === 'heartbeat'
  const values = { from: formatNodeName(from), to: formatNodeName(to), count: isHeartbeat ? count : 1 }
  const sentence = t(MESSAGE_OUTCOMES[kind], { ...values, messages: t(MESSAGE_PHRASES[message], values) })
  if (isHeartbeat || count === 1) return sentence
  return joinSentences(
    sentence,
    t('The same thing happened with {count, plural, one {# other server} other {# other servers}}.', {
      count: count - 1,
    }),
  )
}

/** Describes the initial state or setting at which a chain of causes ends. */
export function describeOrigin(origin: Exclude<TimeoutCauseOrigin, { kind: 'event' }>): string {
  switch (origin.kind) {
    case 'start':
      return t('Every server starts as a follower, with its election timer running.')
    case 'diskLatency':
      return t('A disk write takes {duration}.', { duration: describeDuration(origin.latency) })
    case 'loss':
      return t('The network loses {percent}% of messages.', { percent: origin.link.loss / PPM_PER_PERCENT })
    case 'latency': {
      const { latencyMin, latencyMax, reorder } = origin.link
      const range = {
        min: describeDuration(latencyMin),
        max: describeDuration(Math.max(latencyMin, latencyMax)),
      }
      return reorder > 0
        ? t('A message takes {min} to {max} to arrive, or longer if it is reordered.', range)
        : t('A message takes {min} to {max} to arrive.', range)
    }
    case 'timing':
      return t(
        'The heartbeat interval is {interval}, and an election timeout can be as short as {timeout}.',
        { interval: describeDuration(origin.interval), timeout: describeDuration(origin.shortestTimeout) },
      )
    default:
      return unreachable(origin)
  }
}
