import { unreachable } from '#core/base/assert.ts'
import { type ClientId, formatNodeName, type NodeId, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientReply, Message } from '#core/raft/model/messages.ts'
import type { ClientOperation } from '#core/simulation/cluster/clients.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import { describeIntervention } from './interventions.ts'
import {
  type EventSentence,
  formatCommandInSentence,
  formatEntryRange,
  formatNodeList,
  type SentencePart,
  tSentence,
} from './sentence.ts'

/** The fields of a scheduled event that are needed to describe it. */
export type UpcomingEventInfo = { readonly mayWaitForDisk?: boolean } & (
  | { readonly kind: 'Arrival'; readonly flight: InFlightMessage }
  | { readonly kind: 'Loss'; readonly flight: InFlightMessage }
  | { readonly kind: 'Election'; readonly server: ServerId }
  | { readonly kind: 'Heartbeat'; readonly server: ServerId; readonly to: readonly ServerId[] }
  | { readonly kind: 'Retry'; readonly server: ServerId; readonly peer: ServerId }
  | {
      readonly kind: 'Written' | 'DiskRecovery' | 'Snapshot' | 'QuorumCheck' | 'Batch'
      readonly server: ServerId
    }
  | { readonly kind: 'TransferEnd'; readonly server: ServerId; readonly to: ServerId }
  | { readonly kind: 'CatchUpEnd'; readonly server: ServerId; readonly learners: readonly ServerId[] }
  | { readonly kind: 'ClientWait'; readonly client: ClientId; readonly operation: ClientOperation }
  | { readonly kind: 'ClientCommand'; readonly client: ClientId }
  | { readonly kind: 'Act'; readonly act: Intervention }
)

/** Describes a scheduled event in the future tense, as in `S2 will time out unless it hears from a leader.` */
export function describeUpcomingEvent(event: UpcomingEventInfo): EventSentence {
  const node = findSubject(event)
  const subject = node === null ? '' : formatNodeName(node)
  return { summary: [], subject, parts: describeOutlook(event, subject), rule: null, importance: 'minor' }
}

/** Returns the server or client to which an event will happen, or `null` for an intervention. */
function findSubject(event: UpcomingEventInfo): NodeId | null {
  if ('flight' in event) return event.flight.message.to
  if ('client' in event) return event.client
  return 'server' in event ? event.server : null
}

function describeOutlook(event: UpcomingEventInfo, node: string): SentencePart[] {
  switch (event.kind) {
    case 'Arrival':
      return tSentence('{node} <b>will receive</b> {message}.', {
        node,
        message: describeMessage(event.flight.message),
      })
    case 'Loss': {
      const values = { node, message: describeMessage(event.flight.message) }
      return event.flight.lost === 'Cut'
        ? tSentence('{node} <b>will not receive</b> {message}, because the link is cut.', values)
        : tSentence('{node} <b>will not receive</b> {message}, which will be lost in transit.', values)
    }
    case 'Election':
      return tSentence('{node} <b>will time out</b> unless it hears from a leader.', { node })
    case 'Heartbeat': {
      const values = { node, peers: formatNodeList(event.to) }
      return event.mayWaitForDisk
        ? tSentence(
            '{node} <b>will prepare heartbeats</b> for {peers}. The heartbeats may have to wait for a disk write.',
            values,
          )
        : tSentence('{node} <b>will send heartbeats</b> to {peers}.', values)
    }
    case 'Retry': {
      const values = { node, peer: formatNodeName(event.peer) }
      return event.mayWaitForDisk
        ? tSentence(
            '{node} <b>will prepare a retry</b> for {peer}. The request may have to wait for a disk write.',
            values,
          )
        : tSentence('{node} <b>will resend</b> its request to {peer}, which has not replied yet.', values)
    }
    case 'Written':
      return tSentence('{node} <b>will finish writing</b> to disk.', { node })
    case 'DiskRecovery':
      return tSentence('{node} <b>will recover from its disk stall</b>.', { node })
    case 'Snapshot':
      return tSentence('{node} <b>will take a snapshot</b>, because its log has reached the threshold.', {
        node,
      })
    case 'QuorumCheck':
      return tSentence('{node} <b>will check</b> whether a majority is still replying.', { node })
    case 'Batch':
      return event.mayWaitForDisk
        ? tSentence(
            '{node} <b>will prepare a batch</b> of commands. The batch may have to wait for a disk write.',
            {
              node,
            },
          )
        : tSentence('{node} <b>will send</b> the commands it has collected.', { node })
    case 'TransferEnd':
      return tSentence('{node} <b>will abandon the transfer</b> unless {target} takes over.', {
        node,
        target: formatNodeName(event.to),
      })
    case 'CatchUpEnd':
      return tSentence(
        '{node} <b>will give up adding {learners}</b> unless {count, plural, one {{learners} catches} other {they catch}} up.',
        { node, learners: formatNodeList(event.learners), count: event.learners.length },
      )
    case 'ClientWait': {
      const { server, state } = event.operation
      if (state === 'backing off')
        return tSentence('{node} was told to wait and <b>will try again</b>.', { node })
      return state === 'no session'
        ? tSentence('{node} <b>will stop waiting</b> for a session.', { node })
        : tSentence('{node} <b>will stop waiting</b> for {server}.', { node, server: formatNodeName(server) })
    }
    case 'ClientCommand':
      return tSentence('{node} <b>will send</b> its next command.', { node })
    case 'Act':
      return tSentence('Script: <b>{intervention}</b>.', { intervention: describeIntervention(event.act) })
    default:
      return unreachable(event)
  }
}

/** Returns a noun phrase such as `S3’s AppendEntries with entries 5–6`. */
function describeMessage(message: Message): string {
  const sender = formatNodeName(message.from)
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
    case 'TimeoutNow':
      return t('{sender}’s {rpc} for term {term}', { sender, rpc: message.kind, term: message.term })
    case 'RequestVoteReply': {
      const values = { sender, term: message.requestTerm }
      return message.voteGranted
        ? t('{sender}’s vote for term {term}', values)
        : t('{sender}’s vote refusal for term {term}', values)
    }
    case 'PreVoteReply': {
      const values = { sender, term: message.requestTerm }
      return message.voteGranted
        ? t('{sender}’s pre-vote for term {term}', values)
        : t('{sender}’s pre-vote refusal for term {term}', values)
    }
    case 'AppendEntries': {
      const [first, last] = [message.entries[0], message.entries.at(-1)]
      return first === undefined || last === undefined
        ? t('{sender}’s heartbeat', { sender })
        : t('{sender}’s AppendEntries with {entries}', {
            sender,
            entries: formatEntryRange(first.index, last.index),
          })
    }
    case 'AppendEntriesReply':
      return message.success
        ? t('{sender}’s acknowledgment up to index {index}', { sender, index: message.lastVouchedIndex })
        : t('{sender}’s rejection of the entries after index {index}', {
            sender,
            index: message.prevLogIndex,
          })
    case 'InstallSnapshot':
      return t('{sender}’s InstallSnapshot up to entry {index}', { sender, index: message.lastIncludedIndex })
    case 'InstallSnapshotReply':
      return t('{sender}’s snapshot reply ({count, plural, one {# byte} other {# bytes}} received)', {
        sender,
        count: message.received,
      })
    case 'ReadIndex':
      return t('{sender}’s ReadIndex for get {key}', { sender, key: message.key })
    case 'ReadIndexReply':
      return message.readIndex === null
        ? t('{sender}’s ReadIndex refusal', { sender })
        : t('{sender}’s ReadIndex reply with index {index}', { sender, index: message.readIndex })
    case 'ClientRequest':
      return t('{sender}’s command {command}', { sender, command: formatCommandInSentence(message.command) })
    case 'ClientReply':
      return describeClientReply(message)
    default:
      return unreachable(message)
  }
}

function describeClientReply({ from, result, leader }: ClientReply): string {
  const sender = formatNodeName(from)
  if (result !== null) return t('{sender}’s reply', { sender })
  if (leader === from) return t('{sender}’s reply (try again later)', { sender })
  if (leader === null) return t('{sender}’s reply (no known leader)', { sender })
  return t('{sender}’s redirect to {leader}', { sender, leader: formatNodeName(leader) })
}
