// What each message says on its way across the ring.

import { unreachable } from '#core/base/assert.ts'
import type { ServerId } from '#core/base/ids.ts'
import { displayIndex, displayTerm } from '#core/base/numbering.ts'
import { t } from '#core/i18n/translate.ts'
import type { ClientCommand, CommandResult } from '#core/raft/model/commands.ts'
import { formatCommandAsInLog, formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type {
  AppendEntries,
  AppendEntriesReply,
  ClientReply,
  InstallSnapshot,
  InstallSnapshotReply,
  PreVote,
  PreVoteReply,
  RequestVote,
  RequestVoteReply,
} from '#core/raft/model/messages.ts'
import { isInFirstReadRound } from '#core/raft/model/read-round.ts'
import type { InFlightMessage } from '#core/simulation/cluster/network.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { Frame, ServerViewModel } from '#engine/protocol/protocol.ts'
import { formatServerName } from '../../../components/format.ts'
import { formatEntryLabel } from '../../logs/scene/shapes.ts'
import { formatRefusalReason, formatStaleTerm } from './decision-cards.ts'
import { type Label, type LabelPart, pill, strong, termChip, words } from './label.ts'
import { findVoteRefusal, type VoteRefusal } from './recent-facts.ts'

/** The state against which a message is news or routine. */
export interface MessageContext {
  readonly servers: Frame['servers']
  readonly facts: readonly FactRecord[]
}

/**
 * Returns a message's labels from the longest to the shortest, which is a plain shape. Returns none for a routine
 * heartbeat or its reply.
 */
export function listMessageLabels(flight: InFlightMessage, context: MessageContext): Label[] {
  const { message } = flight
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote':
      return describeVoteRequest(message, context)
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return describeVoteReply(message, findVoteRefusal(context.facts, flight))
    case 'AppendEntries':
      if (message.entries.length > 0) return describeEntries(message.entries)
      return flight.lost === 'Cut' && !opensReadRound(message, context)
        ? []
        : describeHeartbeat(message, context)
    case 'AppendEntriesReply':
      return describeAppendReply(message, context)
    case 'InstallSnapshot':
      return describeSnapshot(message)
    case 'InstallSnapshotReply':
      return describeSnapshotReply(message)
    case 'TimeoutNow':
      return [
        card(message.term, [{ kind: 'crown' }, strong(t('Take over'))]),
        { rows: [[{ kind: 'crown' }]], color: message.term },
      ]
    case 'ReadIndex':
      return notice('readIndex?', message.term)
    case 'ReadIndexReply':
      return message.readIndex === null
        ? reply('refused', t('refused'))
        : reply('granted', `readIndex ${displayIndex(message.readIndex)}`)
    case 'ClientRequest':
      return [
        row({ kind: 'entry', term: 0, label: formatCommand(message.command), look: 'command' }),
        row(DOT),
      ]
    case 'ClientReply': {
      const { tone, text } = describeReplyToClient(message)
      return reply(tone, text)
    }
    default:
      return unreachable(message)
  }
}

/** Returns the labels of a message for which `listMessageLabels` has none, for when it is the subject. */
export function listRoutineLabels({ message }: InFlightMessage): Label[] {
  const term = 'term' in message ? message.term : 0
  return notice(message.kind === 'AppendEntries' ? t('heartbeat') : t('reply'), term)
}

type Outcome = 'granted' | 'refused'

const DOT: LabelPart = { kind: 'dot' }
const row = (...parts: LabelPart[]): Label => ({ rows: [parts] })
const reply = (tone: Outcome, text: string): Label[] => [row(pill(text, tone)), row(pill('', tone))]
const dot = (color: number): Label => ({ ...row(DOT), color })

/** Rows on a card in a term's color. */
const card = (color: number, ...rows: LabelPart[][]): Label => ({ rows, isFramed: true, color })

const notice = (text: string, color: number): Label[] => [{ ...row(pill(text)), color }, dot(color)]

/** A request shows the last term in its candidate's log, unless the log is empty or rivals would fill the ring with cards. */
function describeVoteRequest(request: RequestVote | PreVote, { servers }: MessageContext): Label[] {
  const hasRival = servers.some(
    ({ id, role, currentTerm }) =>
      id !== request.from && role === 'candidate' && currentTerm === request.term,
  )
  const { lastLogIndex: index, lastLogTerm: term } = request
  const isHypothetical = request.kind === 'PreVote'
  const candidate = formatServerName(request.candidateId)
  const style = { isFramed: true, color: request.term, isHypothetical }
  const question = isHypothetical ? t('Would you vote?') : t('Vote for {candidate}?', { candidate })
  const log = [words(t('last term')), termChip(term)]
  return [
    ...(index === 0 || hasRival ? [] : [{ ...style, rows: [[strong(question)], log] }]),
    { ...style, rows: [[strong(question)]] },
    { ...style, rows: [[strong(isHypothetical ? t('PreVote?') : t('Vote?'))]] },
    dot(request.term),
  ]
}

function describeVoteReply(
  { kind, voteGranted }: RequestVoteReply | PreVoteReply,
  refusal: VoteRefusal | null,
): Label[] {
  const isHypothetical = kind === 'PreVoteReply'
  const labels = voteGranted
    ? reply('granted', isHypothetical ? t('would vote') : t('vote'))
    : reply('refused', refusal === null ? t('refused') : formatRefusalReason(refusal))
  return labels.map((label) => ({ ...label, isHypothetical }))
}

/** The longest command that is written out. */
const MAX_COMMAND_LENGTH = 14

/** Cuts a command, key or value that is too long for a label, without splitting a character. */
export function shorten(text: string): string {
  const characters = [...text]
  return characters.length > MAX_COMMAND_LENGTH
    ? `${characters.slice(0, MAX_COMMAND_LENGTH - 1).join('')}…`
    : text
}

/** Formats a command as it will appear in a log, and a membership change as `+S4 −S1`. */
export function formatCommand(command: ClientCommand): string {
  switch (command.kind) {
    case 'Get':
      return shorten(formatEntryPayload(command))
    case 'ChangeMembers': {
      const list = (sign: string, ids: readonly number[]) =>
        ids.length === 0 ? [] : sign + ids.map(formatServerName).join()
      return shorten([list('+', command.add), list('−', command.remove)].flat().join(' '))
    }
    case 'AddLearner':
      return `+${formatServerName(command.server)}`
    default:
      return shorten(formatCommandAsInLog(command))
  }
}

function describeEntries(entries: readonly LogEntry[]): Label[] {
  const labeled = ({ term, command }: LogEntry): LabelPart => ({
    kind: 'entry',
    term,
    look: 'stored',
    label: shorten(formatEntryLabel(command)),
  })
  const tiles = (count: number): Label =>
    row(
      ...entries.slice(0, count).map(({ term }): LabelPart => ({ kind: 'tile', term })),
      ...(entries.length > count ? [pill(`+${entries.length - count}`)] : []),
    )
  return [
    ...(entries.length <= 2 ? [row(...entries.map(labeled))] : []),
    ...(entries.length > 1 ? [tiles(entries.length <= 4 ? 4 : 3)] : []),
    ...(entries.length > 2 ? [tiles(1)] : []),
    row({ kind: 'tile', term: entries[0]?.term ?? 0 }),
  ]
}

/** A heartbeat is routine unless it will change its receiver, will be refused, or has to confirm a read. */
function describeHeartbeat(message: AppendEntries, { servers }: MessageContext): Label[] {
  const { term, prevLogIndex, leaderCommit } = message
  const receiver = servers[message.to - 1]
  if (receiver === undefined || receiver.state === 'down' || (receiver.unknown?.length ?? 0) > 0) return []
  if (isConfirmingRead(servers[message.from - 1], message.to, message.rpcId))
    return notice(t('Still leader?'), term)
  if (term !== receiver.currentTerm || receiver.role !== 'follower')
    return [card(term, [{ kind: 'crown' }, strong(t('term {term}', { term: displayTerm(term) }))]), dot(term)]
  const termThere = receiver.tail.at(prevLogIndex - receiver.lastIndex - 1)
  if (prevLogIndex > receiver.lastIndex || (termThere ?? message.prevLogTerm) !== message.prevLogTerm) {
    const question = [strong(t('Have entry {index}?', { index: displayIndex(prevLogIndex) }))]
    const expected = [words(t('from term')), termChip(message.prevLogTerm)]
    return [card(term, question, expected), card(term, question), dot(term)]
  }
  const isNew = Math.min(leaderCommit, prevLogIndex) > receiver.commitIndex
  return isNew ? notice(t('commit #{index}', { index: displayIndex(leaderCommit) }), term) : []
}

/** Whether a read at the leader still lacks a peer's confirmation, and the reply to this RPC would give it. */
const isConfirmingRead = (leader: ServerViewModel | undefined, peer: ServerId, rpcId: number): boolean =>
  (leader?.leaderState?.reads ?? []).some(
    ({ index, after, confirmedBy }) => index !== null && rpcId > after && !confirmedBy.includes(peer),
  )

/** Whether a heartbeat is among the first that a read sent. Its loss shows why the read goes unconfirmed. */
function opensReadRound({ from, rpcId }: AppendEntries, { servers }: MessageContext): boolean {
  const { leaderState, peers = [] } = servers[from - 1] ?? {}
  return (leaderState?.reads ?? []).some((read) => isInFirstReadRound(read, rpcId, peers.length))
}

function describeAppendReply(message: AppendEntriesReply, { servers }: MessageContext): Label[] {
  const { lastNewEntryIndex, prevLogIndex: index, conflict } = message
  if (!message.success) {
    if (message.term > message.requestTerm) return reply('refused', formatStaleTerm(message.to))
    if (conflict === null) return reply('refused', t('refused'))
    return reply(
      'refused',
      conflict.conflictTerm === null
        ? t('lacks #{index}', { index: displayIndex(index) })
        : t('#{index} differs', { index: displayIndex(index) }),
    )
  }
  const leader = servers[message.to - 1]
  const peer = leader?.role === 'leader' ? leader.peers.find(({ id }) => id === message.from) : undefined
  // A check mark on one copy would be read as a commit.
  if (lastNewEntryIndex > Math.min(index, peer?.matchIndex ?? index))
    return notice(t('has #{index}', { index: displayIndex(lastNewEntryIndex) }), message.term)
  return isConfirmingRead(leader, message.from, message.rpcId) ? reply('granted', t('still leader')) : []
}

function describeSnapshot(message: InstallSnapshot): Label[] {
  const { lastIncludedIndex, lastIncludedTerm: color, offset, bytes, snapshot } = message
  const icon: LabelPart = { kind: 'snapshot' }
  const range = words(`#${displayIndex(1)}–${displayIndex(lastIncludedIndex)}`)
  const percent = Math.round((100 * (offset + bytes)) / snapshot.bytes)
  const detail = bytes < snapshot.bytes ? [range, words(`${percent}%`)] : [range]
  return [
    card(color, [icon, strong(t('Snapshot'))], detail),
    card(color, [icon, range]),
    { ...row(icon), color },
  ]
}

function describeSnapshotReply(message: InstallSnapshotReply): Label[] {
  if (message.term > message.requestTerm) return reply('refused', formatStaleTerm(message.to))
  return message.done
    ? notice(t('has #{index}', { index: displayIndex(message.lastIncludedIndex) }), message.term)
    : notice(t('has {bytes} bytes', { bytes: message.received }), message.term)
}

/** Says in a word or two what a server replies to a client. */
export function describeReplyToClient({ result, leader, from }: ClientReply): {
  tone: Outcome
  text: string
} {
  if (result !== null) return { tone: isSuccess(result) ? 'granted' : 'refused', text: formatResult(result) }
  if (leader === null) return { tone: 'refused', text: t('no leader') }
  const text = leader === from ? t('try later') : t('ask {server}', { server: formatServerName(leader) })
  return { tone: 'refused', text }
}

/** Whether a command did what its client asked. */
export const isSuccess = ({ kind }: CommandResult): boolean =>
  kind === 'Done' || kind === 'Found' || kind === 'SessionOpened'

/** Says in a word or two what became of a command. */
export function formatResult(result: CommandResult): string {
  if (result.kind === 'Found') return result.value === null ? t('not found') : shorten(`= ${result.value}`)
  if (result.kind === 'SessionExpired') return t('expired')
  return isSuccess(result) ? t('done') : t('not done')
}
