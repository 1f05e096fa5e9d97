// From top to bottom, a board's rows of log entries are:
//
// 1. The request's entries, or the candidate's log. A reply has no row.
// 2. The user's own log, with a preview of the selected answer.
// 3. If the user is a leader deciding what to commit, what each follower has confirmed.
// 4. Once the answer is revealed, the user's log afterward, if it has changed.
//
// A decision's `kind` is the question, and the answer is always a number:
//
//   kind      question                                       answer
//   vote      Grant this RequestVote?                        a code for grant or refuse
//   append    Accept this AppendEntries, and erase what?     `APPEND_ANSWERS` or `acceptAndErase(index)`
//   commit    What does this AppendEntries or reply commit?  the new commitIndex
//   reply     What to do with this reply?                    a code for ignore, use or step down
//   snapshot  Keep the log after this InstallSnapshot?       `SNAPSHOT_ANSWERS`

import { range } from 'd3-array'
import {
  APPEND_ANSWERS,
  acceptAndErase,
  type DecisionAnswer,
  getFirstErasedIndex,
  SNAPSHOT_ANSWERS,
} from '#analysis/decisions/answers.ts'
import type { Decision } from '#analysis/decisions/decision.ts'
import { DECISION_OPTIONS } from '#content/decisions/answer-text.ts'
import { formatNodeName, logIndex } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { entryAt, type Log, termAt } from '#core/raft/model/log.ts'
import type { AppendEntriesReply, RequestVote } from '#core/raft/model/messages.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'
import { ROLE_NAMES } from '../../components/selectors/roles.ts'
import { formatEntryLabel } from '../logs/scene/shapes.ts'
import type { StaticEntry, StaticLog } from '../logs/static-scene.ts'
import { findVerdict, type Verdict } from './verdict.ts'

/** The picture of a decision, in which the user plays a server: the message, and the logs that bear on it. */
export interface Board {
  readonly title: string
  /** The message's arguments, under their names in Figure 2. */
  readonly fields: readonly (readonly [name: string, value: string | number])[]
  readonly logs: readonly StaticLog[]
  /** The position of the user's log in `logs`. */
  readonly ownRow: number
  /** The first log index that matters to the decision. It is the same before and after the answer. */
  readonly firstIndex: number
  /** A sentence below the logs, or an empty string. */
  readonly note: string
  /** The comparison that settles the decision. `null` until the answer is revealed. */
  readonly verdict: Verdict | null
}

/** How far the user is with a decision. */
export interface BoardState {
  /** The answer that the user has selected, which the board previews until the right one is revealed. */
  readonly chosen: DecisionAnswer | undefined
  readonly isRevealed: boolean
  /** Whether to leave out terms and the names of Figure 2, for a lesson that has not introduced them. */
  readonly isPlain: boolean
  /** Whether a class is watching. The server that decides is then labeled with its role, not "you". */
  readonly hasAudience?: boolean
}

/** With more entries than this in a log, a phone has no space for their commands. */
const MAX_LABELED_ENTRIES = 5
/** The term of an entry that is drawn as a question mark. */
const UNKNOWN_TERM = 0
/** The commitIndex to pass for a log that should show no entry as committed. */
const NOTHING_COMMITTED = 0

/** Builds the board for a decision. Until the answer is revealed, nothing on the board gives it away. */
export function buildBoard(decision: Decision, state: BoardState): Board {
  const { kind, message } = decision
  const { isPlain, isRevealed } = state
  const verdict = isRevealed ? findVerdict(decision) : null
  const isLeaderCommit = kind === 'commit' && message.kind === 'AppendEntriesReply'
  const incoming = listIncomingLogs(decision)
  const followers = isLeaderCommit ? listFollowerLogs(decision, message, isRevealed) : []
  const logs = [
    ...incoming.map((log) => annotateLog(log, verdict?.senderIndex, isPlain)),
    ...[buildOwnLog(decision, state), ...followers].map((log) =>
      annotateLog(log, verdict?.ownIndex, isPlain),
    ),
    ...(isRevealed && changesLog(decision) ? [buildResultingLog(decision)] : []),
  ]
  return {
    title: formatTitle(decision, isPlain),
    fields: isPlain ? [] : listFields(decision),
    logs: omitNeedlessDetail(decision, logs),
    ownRow: incoming.length,
    firstIndex: findFirstIndex(decision),
    note: formatNote(decision, isLeaderCommit),
    verdict,
  }
}

function findFirstIndex({ kind, server, message }: Decision): number {
  if (kind === 'commit') return server.commitIndex
  if (message.kind === 'AppendEntries') return message.prevLogIndex
  if (message.kind === 'InstallSnapshot') return message.lastIncludedIndex
  if (message.kind === 'RequestVote') return Math.min(message.lastLogIndex, server.log.length)
  return server.log.length
}

/**
 * Highlights the entry that the verdict compares. A cell with the look `expected` is only a placeholder for a
 * missing entry, and is not highlighted. A board for beginners (`isPlain`) keeps only the row's first note.
 */
function annotateLog(log: StaticLog, decisiveIndex: number | null | undefined, isPlain: boolean): StaticLog {
  const { entries, notes = [] } = log
  const mark = (entry: StaticEntry): StaticEntry =>
    entry.index === decisiveIndex && entry.look !== 'expected' ? { ...entry, outline: 'highlighted' } : entry
  return { ...log, entries: entries.map(mark), notes: isPlain ? notes.slice(0, 1) : notes }
}

/** Builds the row for the user's log afterward. */
const buildResultingLog = ({ server, after }: Decision): StaticLog => ({
  name: formatNodeName(server.id),
  disc: { role: after.role, term: after.currentTerm },
  entries: listEntries(after.log, after.commitIndex),
  notes: [t('afterward')],
})

/** Leaves out the logs if they do not matter to the decision, and their commands if those do not matter or fit. */
function omitNeedlessDetail({ kind, server, message }: Decision, logs: StaticLog[]): StaticLog[] {
  // Among the questions about a reply, only an AppendEntries reply to a server with entries shows the logs.
  const isReplyAboutEntries = message.kind === 'AppendEntriesReply' && server.log.length > 0
  if (kind === 'reply' && !isReplyAboutEntries) return []
  const needsCommands = kind === 'append' || kind === 'reply'
  const doCommandsFit = logs.every(({ entries }) => entries.length <= MAX_LABELED_ENTRIES)
  return needsCommands && doCommandsFit ? logs : logs.map(withoutCommands)
}

function formatTitle({ message }: Decision, isPlain: boolean): string {
  const values = { rpc: message.kind.replace(/Reply$/, ''), sender: formatNodeName(message.from) }
  if (isPlain) return t('Message from {sender}', values)
  return message.kind.endsWith('Reply')
    ? t('{rpc} reply from {sender}', values)
    : t('{rpc} from {sender}', values)
}

function formatNote({ kind, server }: Decision, isLeaderCommit: boolean): string {
  if (isLeaderCommit) return t('Followers’ rows show what they have confirmed.')
  if (kind !== 'reply') return ''
  return t('You are {server}, a {role} in term {term}.', {
    server: formatNodeName(server.id),
    role: ROLE_NAMES[server.role],
    term: server.currentTerm,
  })
}

/** Returns how many columns the board has: one for each index up to the end of the user's log or of the request. */
export const countColumns = ({ server, message }: Decision): number =>
  Math.max(
    server.log.length,
    message.kind === 'RequestVote' ? message.lastLogIndex : 0,
    message.kind === 'AppendEntries' ? message.prevLogIndex + message.entries.length : 0,
  )

/** The most buttons that offer a higher commitIndex. */
const MAX_COMMIT_OPTIONS = 3

/**
 * Lists the answers that get a button. Other answers are given by clicking an entry in the log, such as the first
 * one to erase. Such an answer gets a button once it is `chosen`.
 * @param hasAudience Whether a class is watching. The class is not told that entries can be clicked, so the
 * likeliest entries get buttons from the start.
 */
export function listOptions(
  decision: Decision,
  chosen: DecisionAnswer | undefined,
  hasAudience: boolean,
): readonly DecisionAnswer[] {
  const { kind, server, message } = decision
  const { commitIndex, log } = server
  if (kind === 'commit') {
    const laterIndexes = hasAudience ? range(commitIndex + 1, countColumns(decision) + 1) : []
    const offered = [commitIndex, ...laterIndexes.slice(-MAX_COMMIT_OPTIONS)]
    return chosen === undefined || offered.includes(chosen) ? offered : [...offered, chosen]
  }
  if (kind !== 'append' || message.kind !== 'AppendEntries') return DECISION_OPTIONS[kind]

  const { accept, reject } = APPEND_ANSWERS
  const { prevLogIndex } = message
  const chosenErasure = chosen !== undefined && getFirstErasedIndex(chosen) !== null ? chosen : undefined
  const hasEntriesToErase = prevLogIndex >= log.lastCompactedIndex && prevLogIndex < log.length
  if (hasAudience && hasEntriesToErase)
    return [accept, chosenErasure ?? acceptAndErase(prevLogIndex + 1), reject]
  return [chosenErasure ?? accept, reject]
}

const withoutCommands = (log: StaticLog): StaticLog => ({
  ...log,
  entries: log.entries.map(({ label: _, ...entry }) => entry),
})

const changesLog = ({ kind, server, after, rightAnswer }: Decision): boolean =>
  kind === 'snapshot' ||
  (kind === 'append' && (after.log.length !== server.log.length || getFirstErasedIndex(rightAnswer) !== null))

/**
 * Lists a log's entries for drawing. A snapshot appears as one committed entry at its last index,
 * `log.lastCompactedIndex`.
 */
const listEntries = (log: Log, commitIndex: number): StaticEntry[] =>
  range(Math.max(1, log.lastCompactedIndex), log.length + 1).map((index) => ({
    index,
    term: termAt(log, logIndex(index)),
    look: index <= Math.max(commitIndex, log.lastCompactedIndex) ? 'committed' : 'stored',
    ...(index === log.lastCompactedIndex
      ? { isSnapshot: true }
      : { label: formatEntryLabel(entryAt(log, logIndex(index)).command) }),
  }))

const formatTerm = (term: number): string => t('term {term}', { term })

/**
 * Lists the message's arguments for the heading. A request's term is left out, because it is shown beside the
 * request's row, where it can be compared with the receiver's.
 */
function listFields({ kind, message, server }: Decision): Board['fields'] {
  switch (message.kind) {
    case 'RequestVote': {
      const { lastLogIndex, lastLogTerm } = message
      // Two empty logs leave nothing to compare.
      return lastLogIndex === 0 && server.log.length === 0
        ? []
        : Object.entries({ lastLogIndex, lastLogTerm })
    }
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm, leaderCommit } = message
      return Object.entries({ prevLogIndex, prevLogTerm, ...(kind === 'commit' && { leaderCommit }) })
    }
    case 'InstallSnapshot': {
      const { lastIncludedIndex, lastIncludedTerm } = message
      return Object.entries({ lastIncludedIndex, lastIncludedTerm })
    }
    case 'RequestVoteReply':
      return [
        ['term', message.term],
        ['voteGranted', `${message.voteGranted}`],
        [t('request’s term'), message.requestTerm],
      ]
    case 'AppendEntriesReply': {
      const showsRequestTerm = kind === 'reply' || message.requestTerm !== message.term
      return [
        ['term', message.term],
        kind === 'commit' ? [t('up to index'), message.lastNewEntryIndex] : ['success', `${message.success}`],
        ...(showsRequestTerm ? [[t('request’s term'), message.requestTerm] as const] : []),
      ]
    }
    default:
      return []
  }
}

/** Returns the row for a request, or nothing for a reply. */
function listIncomingLogs({ message, senderLog }: Decision): StaticLog[] {
  const sender = formatNodeName(message.from)
  const isHeartbeat = message.kind === 'AppendEntries' && message.entries.length === 0
  const { term } = message
  const notes = [formatTerm(term), ...(isHeartbeat ? [t('no entries')] : [])]
  const buildRequestRow = (...entries: StaticEntry[]): StaticLog[] => [
    {
      name: sender,
      disc: { role: 'leader', term },
      leaderTerm: term,
      notes: [t('request'), ...notes],
      // A prevLogIndex of 0 refers to no entry, and gets no cell.
      entries: entries.filter(({ index }) => index > 0),
    },
  ]
  switch (message.kind) {
    case 'RequestVote':
      return [
        {
          name: sender,
          disc: { role: 'candidate', term },
          notes: [ROLE_NAMES.candidate, ...notes],
          entries: listCandidateEntries(message, senderLog),
        },
      ]
    case 'AppendEntries':
      // The first cell, the `probe`, is the consistency check: does the entry at prevLogIndex have this term?
      return buildRequestRow(
        {
          index: message.prevLogIndex,
          term: message.prevLogTerm,
          look: 'probe',
          label: t('term {term}?', { term: message.prevLogTerm }),
        },
        ...message.entries.map(({ index, term, command }) => ({
          index,
          term,
          label: formatEntryLabel(command),
        })),
      )
    case 'InstallSnapshot':
      return buildRequestRow({
        index: message.lastIncludedIndex,
        term: message.lastIncludedTerm,
        isSnapshot: true,
      })
    default:
      return []
  }
}

/**
 * Lists the candidate's log as it was when it asked for the vote. If that log is unknown or has been
 * overwritten since, only the last entry's term is known, from the request.
 */
function listCandidateEntries(
  { lastLogIndex, lastLogTerm }: RequestVote,
  log: Log | undefined,
): StaticEntry[] {
  const entries =
    log === undefined ? [] : listEntries(log, NOTHING_COMMITTED).filter(({ index }) => index <= lastLogIndex)
  const last = entries.at(-1)
  if (last?.index === lastLogIndex && last.term === lastLogTerm) return entries
  return range(1, lastLogIndex + 1).map((index) => ({
    index,
    term: index === lastLogIndex ? lastLogTerm : UNKNOWN_TERM,
  }))
}

/** Builds the row for the user's log, showing what the selected or the revealed answer commits or erases. */
function buildOwnLog(decision: Decision, { chosen, isRevealed, hasAudience }: BoardState): StaticLog {
  const { kind, server } = decision
  const answer = isRevealed ? decision.rightAnswer : chosen
  const { id, votedFor, currentTerm, role } = server
  const vote =
    votedFor === null ? t('no vote yet') : t('voted for {server}', { server: formatNodeName(votedFor) })
  const roleName = kind === 'vote' ? t('voter') : ROLE_NAMES[role]
  return {
    name: formatNodeName(id),
    disc: { role, term: currentTerm },
    leaderTerm: role === 'leader' ? currentTerm : undefined,
    notes: [hasAudience ? roleName : t('you'), formatTerm(currentTerm), ...(kind === 'vote' ? [vote] : [])],
    entries:
      kind === 'commit' ? previewCommit(decision, answer, isRevealed) : previewErasure(decision, answer),
  }
}

/** Lists the user's entries, committed up to `newCommitIndex`, which is `undefined` until one is selected. */
function previewCommit(
  { server, message, after }: Decision,
  newCommitIndex: number | undefined,
  isRevealed: boolean,
): StaticEntry[] {
  const { log } = server
  const entries = listEntries(isRevealed ? after.log : log, newCommitIndex ?? server.commitIndex)
  // A follower can commit entries that arrive with the same request, so they get placeholders (`expected`).
  const arriving = message.kind === 'AppendEntries' && !isRevealed ? message.entries : []
  const placeholders = arriving
    .filter(({ index }) => index > log.length)
    .map(
      ({ index, term }): StaticEntry => ({
        index,
        term,
        look: index <= (newCommitIndex ?? NOTHING_COMMITTED) ? 'committed' : 'expected',
      }),
    )
  return [...entries, ...placeholders]
}

/** Lists the user's entries, with those struck out that `answer` erases. */
function previewErasure({ kind, server }: Decision, answer: DecisionAnswer | undefined): StaticEntry[] {
  const erasesAll = kind === 'snapshot' && answer === SNAPSHOT_ANSWERS.discard
  const firstErased = kind === 'append' ? getFirstErasedIndex(answer ?? APPEND_ANSWERS.reject) : null
  const strike = (entry: StaticEntry): StaticEntry =>
    erasesAll || (firstErased !== null && entry.index >= firstErased) ? { ...entry, look: 'erased' } : entry
  // A vote ignores what is committed, and the candidate's row could not show it, so neither row does.
  return listEntries(server.log, kind === 'vote' ? NOTHING_COMMITTED : server.commitIndex).map(strike)
}

/**
 * Returns a row for each other voter, with the leader's entries that it has confirmed. Until the answer is
 * revealed, the sender's row shows what its reply says, with the new entries highlighted, even if the leader
 * should ignore that reply.
 */
function listFollowerLogs(
  { server, after }: Decision,
  reply: AppendEntriesReply,
  isRevealed: boolean,
): StaticLog[] {
  const { voters } = currentConfiguration(server)
  const entries = listEntries(server.log, NOTHING_COMMITTED).map(({ index, term }) => ({ index, term }))
  const { peers } = isRevealed ? after : server
  return peers
    .filter(({ id }) => voters.includes(id))
    .map(({ id, matchIndex }) => {
      const confirmedIndex = id === reply.from && !isRevealed ? reply.lastNewEntryIndex : matchIndex
      return {
        name: formatNodeName(id),
        disc: { role: 'follower', term: server.currentTerm },
        entries: entries.map((entry): StaticEntry => {
          if (entry.index > confirmedIndex) return { ...entry, look: 'expected' }
          return entry.index > matchIndex ? { ...entry, outline: 'highlighted' } : entry
        }),
      }
    })
}
