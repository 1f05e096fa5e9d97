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
  Message,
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

/** The frame and the run's records, which decide what a message means now. */
export interface MessageContext {
  readonly servers: Frame['servers']
  readonly facts: readonly FactRecord[]
}

type Outcome = 'granted' | 'refused'

/** The term of something that has none, such as a client's command. */
const NO_TERM = 0

const DOT: LabelPart = { kind: 'dot' }
const row = (...parts: LabelPart[]): Label => ({ rows: [parts] })
/** Two labels: words in a pill with a check mark or a cross, and the mark alone. */
const outcomeLabels = (tone: Outcome, text: string): Label[] => [row(pill(text, tone)), row(pill('', tone))]
/** A dot in a term's color. */
const dot = (term: number): Label => ({ ...row(DOT), color: term })
/** Rows on a card in a term's color. */
const card = (term: number, ...rows: LabelPart[][]): Label => ({ rows, isFramed: true, color: term })
/** Two labels in a term's color: words in a pill, and a dot. */
const noticeLabels = (text: string, term: number): Label[] => [{ ...row(pill(text)), color: term }, dot(term)]

/**
 * Returns a message's labels, such as "Vote for S1?", from the longest to the shortest, which is a shape without words.
 * The caller draws the longest that fits. Returns none for a routine heartbeat or its reply.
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
      // A heartbeat that a cut link will stop changes nothing, so it is routine unless a read depends on it.
      if (flight.lossReason === 'Cut' && !opensReadRound(message, context)) return []
      return describeHeartbeat(message, context)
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
      return noticeLabels('readIndex?', message.term)
    case 'ReadIndexReply':
      return message.readIndex === null
        ? outcomeLabels('refused', t('refused'))
        : outcomeLabels('granted', `readIndex ${displayIndex(message.readIndex)}`)
    case 'ClientRequest':
      return [
        row({ kind: 'entry', term: NO_TERM, label: formatCommand(message.command), look: 'command' }),
        row(DOT),
      ]
    case 'ClientReply': {
      const { tone, text } = describeReplyToClient(message)
      return outcomeLabels(tone, text)
    }
    default:
      return unreachable(message)
  }
}

/** Returns the labels of a message that its recipient is handling. The longer ones say whose it is. */
export function listHandledRequestLabels(message: Message): Label[] {
  if (message.kind !== 'AppendEntries') return listTermLabels(message)
  const { from, term, entries } = message
  const sender: LabelPart[] = [{ kind: 'crown' }, strong(formatServerName(from))]
  const heading = [...sender, words(t('term {term}', { term: displayTerm(term) }))]
  if (entries.length === 0) return [card(term, heading), card(term, sender), dot(term)]
  const labels = describeEntries(entries)
  const contents = [...(labels[0]?.rows[0] ?? [])]
  return [
    card(term, heading, contents),
    card(term, sender, contents),
    ...labels.map((label) => ({ ...label, color: term })),
  ]
}

/** Shows the term that a message brings, and what it asks or answers. */
function listTermLabels(message: Message): Label[] {
  const term = 'term' in message ? message.term : NO_TERM
  const termText = words(t('term {term}', { term: displayTerm(term) }))
  const heading = [strong(formatServerName(message.from)), termText]
  const purpose = message.kind === 'RequestVote' ? [[words(t('Vote?'))]] : []
  return [card(term, heading, ...purpose), card(term, heading), card(term, [termText]), dot(term)]
}

/** Returns labels for a routine message, which needs words only when a lesson or caption points it out. */
export function listRoutineLabels({ message }: InFlightMessage): Label[] {
  const term = 'term' in message ? message.term : NO_TERM
  return noticeLabels(message.kind === 'AppendEntries' ? t('heartbeat') : t('reply'), term)
}

/**
 * The longest label of a vote request shows the last term in the candidate's log. It is left out if the
 * log is empty, or if there is a rival candidate, since the cards of both would fill the ring.
 */
function describeVoteRequest(request: RequestVote | PreVote, { servers }: MessageContext): Label[] {
  const hasRival = servers.some(
    ({ id, role, currentTerm }) =>
      id !== request.from && role === 'candidate' && currentTerm === request.term,
  )
  const { lastLogIndex, lastLogTerm } = request
  const isHypothetical = request.kind === 'PreVote'
  const candidate = formatServerName(request.candidateId)
  const style = { isFramed: true, color: request.term, isHypothetical }
  const question = isHypothetical ? t('Would you vote?') : t('Vote for {candidate}?', { candidate })
  const lastTermRow = [words(t('last term')), termChip(lastLogTerm)]
  return [
    ...(lastLogIndex === 0 || hasRival ? [] : [{ ...style, rows: [[strong(question)], lastTermRow] }]),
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
    ? outcomeLabels('granted', isHypothetical ? t('would vote') : t('vote'))
    : outcomeLabels('refused', refusal === null ? t('refused') : formatRefusalReason(refusal))
  return labels.map((label) => ({ ...label, isHypothetical }))
}

/** The most characters of a command, key or value that a label shows. */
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

/** The most entries that are drawn with their commands. */
const MAX_LABELED_ENTRIES = 2
/** The most entries that are drawn as tiles. With more entries, the last tile's place goes to a count. */
const MAX_TILES = 4

/**
 * Shows entries with their commands or, in the shorter labels, as tiles that have only their terms' colors.
 * Five entries, for example, are three tiles and "+2", then one tile and "+4", and finally one tile.
 */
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
  const labels: Label[] = []
  if (entries.length <= MAX_LABELED_ENTRIES) labels.push(row(...entries.map(labeled)))
  if (entries.length > MAX_TILES) labels.push(tiles(MAX_TILES - 1))
  else if (entries.length > 1) labels.push(tiles(entries.length))
  if (entries.length > 2) labels.push(tiles(1))
  labels.push(row({ kind: 'tile', term: entries[0]?.term ?? NO_TERM }))
  return labels
}

/** A heartbeat is routine unless it will change its receiver, will be refused, or has to confirm a read. */
function describeHeartbeat(message: AppendEntries, { servers }: MessageContext): Label[] {
  const { term, prevLogIndex, leaderCommit } = message
  const receiver = servers[message.to - 1]
  if (receiver === undefined || receiver.state === 'down') return []
  // A trace may lack some of the receiver's variables. Without them, the heartbeat's effect cannot be predicted.
  if (receiver.unrecorded !== undefined && receiver.unrecorded.length > 0) return []
  if (isConfirmingRead(servers[message.from - 1], message.to, message.rpcId))
    return noticeLabels(t('Still leader?'), term)
  if (term !== receiver.currentTerm || receiver.role !== 'follower')
    return [card(term, [{ kind: 'crown' }, strong(t('term {term}', { term: displayTerm(term) }))]), dot(term)]
  if (failsConsistencyCheck(message, receiver)) {
    const question = [strong(t('Have entry {index}?', { index: displayIndex(prevLogIndex) }))]
    const expected = [words(t('from term')), termChip(message.prevLogTerm)]
    return [card(term, question, expected), card(term, question), dot(term)]
  }
  const advancesCommitIndex = Math.min(leaderCommit, prevLogIndex) > receiver.commitIndex
  return advancesCommitIndex
    ? noticeLabels(t('commit #{index}', { index: displayIndex(leaderCommit) }), term)
    : []
}

/**
 * Whether the receiver lacks the entry at prevLogIndex, or has one from another term (§5.3). Only the terms
 * of its last few entries are known here. An entry before those is assumed to match.
 */
function failsConsistencyCheck(
  { prevLogIndex, prevLogTerm }: AppendEntries,
  receiver: ServerViewModel,
): boolean {
  if (prevLogIndex > receiver.lastIndex) return true
  const lastTerms = receiver.tailTerms
  const distanceFromEnd = receiver.lastIndex - prevLogIndex
  const receiverTerm = lastTerms.at(-1 - distanceFromEnd)
  return receiverTerm !== undefined && receiverTerm !== prevLogTerm
}

/**
 * Whether a read at the leader still lacks a peer's confirmation, and the reply to this RPC would give it
 * (§8). A read can be confirmed once it has a readIndex, and only by RPCs sent after it started.
 */
const isConfirmingRead = (leader: ServerViewModel | undefined, peer: ServerId, rpcId: number): boolean =>
  (leader?.leaderState?.reads ?? []).some(
    ({ index: readIndex, afterRpcId, confirmedBy }) =>
      readIndex !== null && rpcId > afterRpcId && !confirmedBy.includes(peer),
  )

/**
 * Whether a heartbeat is in the first round that a leader sends to confirm a read. If a cut stops such a heartbeat,
 * its label shows the user why the read stays unconfirmed.
 */
function opensReadRound({ from, rpcId }: AppendEntries, { servers }: MessageContext): boolean {
  const { leaderState, peers = [] } = servers[from - 1] ?? {}
  return (leaderState?.reads ?? []).some((read) => isInFirstReadRound(read, rpcId, peers.length))
}

function describeAppendReply(message: AppendEntriesReply, { servers }: MessageContext): Label[] {
  const { lastNewEntryIndex, prevLogIndex, conflict } = message
  if (!message.success) {
    if (message.term > message.requestTerm) return outcomeLabels('refused', formatStaleTerm(message.to))
    if (conflict === null) return outcomeLabels('refused', t('refused'))
    return outcomeLabels(
      'refused',
      conflict.conflictTerm === null
        ? t('lacks #{index}', { index: displayIndex(prevLogIndex) })
        : t('#{index} differs', { index: displayIndex(prevLogIndex) }),
    )
  }
  const leader = servers[message.to - 1]
  const peer = leader?.role === 'leader' ? leader.peers.find(({ id }) => id === message.from) : undefined
  const acknowledgesEntries = lastNewEntryIndex > prevLogIndex
  const raisesMatchIndex = peer !== undefined && lastNewEntryIndex > peer.matchIndex
  // This reply gets no check mark, which would suggest that one copy commits the entry.
  if (acknowledgesEntries || raisesMatchIndex)
    return noticeLabels(t('has #{index}', { index: displayIndex(lastNewEntryIndex) }), message.term)
  return isConfirmingRead(leader, message.from, message.rpcId)
    ? outcomeLabels('granted', t('still leader'))
    : []
}

function describeSnapshot(message: InstallSnapshot): Label[] {
  const { lastIncludedIndex, lastIncludedTerm, offset, bytes, snapshot } = message
  const icon: LabelPart = { kind: 'snapshot' }
  const range = words(`#${displayIndex(1)}–${displayIndex(lastIncludedIndex)}`)
  const percent = Math.round((100 * (offset + bytes)) / snapshot.bytes)
  const detail = bytes < snapshot.bytes ? [range, words(`${percent}%`)] : [range]
  return [
    card(lastIncludedTerm, [icon, strong(t('Snapshot'))], detail),
    card(lastIncludedTerm, [icon, range]),
    { ...row(icon), color: lastIncludedTerm },
  ]
}

function describeSnapshotReply(message: InstallSnapshotReply): Label[] {
  if (message.term > message.requestTerm) return outcomeLabels('refused', formatStaleTerm(message.to))
  return message.done
    ? noticeLabels(t('has #{index}', { index: displayIndex(message.lastIncludedIndex) }), message.term)
    : noticeLabels(t('has {bytes} bytes', { bytes: message.received }), message.term)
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
