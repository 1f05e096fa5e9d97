import type { Decision } from '#analysis/decisions/decision.ts'
import { formatNodeName, logIndex, type ServerId } from '#core/base/ids.ts'
import { t } from '#core/i18n/translate.ts'
import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import { entryAt, termAt } from '#core/raft/model/log.ts'
import { currentConfiguration } from '#core/raft/model/server.ts'

/** A variable or an argument, under its name in Figure 2. */
export type BoardField = readonly [name: string, value: string | number]

/** An entry on the board. */
export interface BoardEntry {
  readonly index: number
  /** `null` for an entry that the message implies without giving its term. */
  readonly term: number | null
  /** Set where the decision is about keeping or erasing it. */
  readonly command?: string
  /** A `probe` is only described by the message. A `snapshot` stands for every entry up to its index. */
  readonly look: 'stored' | 'committed' | 'probe' | 'snapshot'
}

/** What a server knows when it decides: the message and its own state. It holds nothing of the outcome. */
export interface Board {
  readonly title: string
  readonly messageFields: readonly BoardField[]
  readonly messageEntries: readonly BoardEntry[]
  readonly ownFields: readonly BoardField[]
  readonly ownEntries: readonly BoardEntry[]
  /** For a leader, how far each other voter has acknowledged its log, before the message and with it. */
  readonly followers: readonly {
    readonly id: ServerId
    readonly matchIndex: number
    readonly claimed: number
  }[]
  /** The log indexes to draw, in order. */
  readonly indexes: readonly number[]
}

/** Leaves only the entries, for a lesson that has not introduced the names of Figure 2. */
export const omitNames = (board: Board, { message }: Decision): Board => ({
  ...board,
  title: t('Message from {sender}', { sender: formatNodeName(message.from) }),
  messageFields: [],
  ownFields: [],
})

/** Selects the fields and entries that bear on a decision. */
export function buildBoard(decision: Decision): Board {
  const { kind, server, message } = decision
  const { title, fields, entries } = describeMessage(decision)
  const ownEntries = kind === 'reply' ? [] : listOwnEntries(decision)
  const drawn = [...entries, ...ownEntries].map(({ index }) => index)
  const vote = server.votedFor === null ? t('nobody') : formatNodeName(server.votedFor)
  return {
    title,
    messageFields: [['term', message.term], ...fields],
    messageEntries: entries,
    ownFields: [
      ['currentTerm', server.currentTerm],
      ...(kind === 'vote' ? [['votedFor', vote] as const] : []),
      ...(kind === 'commit' ? [['commitIndex', server.commitIndex] as const] : []),
    ],
    ownEntries,
    followers: listFollowers(decision),
    indexes: drawn.length === 0 ? [] : range(Math.min(...drawn), Math.max(...drawn)),
  }
}

const range = (first: number, last: number): number[] =>
  Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i)

function describeMessage({ kind, message, server }: Decision): {
  title: string
  fields: readonly BoardField[]
  entries: readonly BoardEntry[]
} {
  const values = { rpc: message.kind.replace(/Reply$/, ''), sender: formatNodeName(message.from) }
  const title = message.kind.endsWith('Reply')
    ? t('{rpc} reply from {sender}', values)
    : t('{rpc} from {sender}', values)
  const describe = (fields: readonly BoardField[], entries: readonly BoardEntry[] = []) => ({
    title,
    fields,
    entries: entries.filter(({ index }) => index > 0),
  })
  switch (message.kind) {
    case 'RequestVote': {
      const { lastLogIndex, lastLogTerm } = message
      return describe(
        Object.entries({ lastLogIndex, lastLogTerm }),
        range(Math.min(lastLogIndex, Math.max(1, server.log.base)), lastLogIndex).map((index) => ({
          index,
          term: index === lastLogIndex ? lastLogTerm : null,
          look: 'stored',
        })),
      )
    }
    case 'AppendEntries': {
      const { prevLogIndex, prevLogTerm, leaderCommit } = message
      return describe(
        Object.entries({ prevLogIndex, prevLogTerm, ...(kind === 'commit' && { leaderCommit }) }),
        [
          { index: prevLogIndex, term: prevLogTerm, look: 'probe' },
          ...message.entries.map(
            ({ index, term, command }) =>
              ({
                index,
                term,
                look: 'stored',
                ...(kind === 'append' && { command: formatEntryPayload(command) }),
              }) as const,
          ),
        ],
      )
    }
    case 'InstallSnapshot': {
      const { lastIncludedIndex, lastIncludedTerm } = message
      return describe(Object.entries({ lastIncludedIndex, lastIncludedTerm }), [
        { index: lastIncludedIndex, term: lastIncludedTerm, look: 'snapshot' },
      ])
    }
    case 'RequestVoteReply':
      return describe([
        ['voteGranted', `${message.voteGranted}`],
        [t('request’s term'), message.requestTerm],
      ])
    case 'AppendEntriesReply':
      return describe([
        ['success', `${message.success}`],
        kind === 'commit'
          ? [t('up to index'), message.lastVouchedIndex]
          : [t('request’s term'), message.requestTerm],
      ])
    default:
      return describe([])
  }
}

const listOwnEntries = ({ kind, server: { log, commitIndex } }: Decision): BoardEntry[] =>
  range(Math.max(1, log.base), log.length).map((index) => ({
    index,
    term: termAt(log, logIndex(index)),
    ...(kind === 'append' &&
      index > log.base && { command: formatEntryPayload(entryAt(log, logIndex(index)).command) }),
    look: index === log.base ? 'snapshot' : index <= commitIndex ? 'committed' : 'stored',
  }))

function listFollowers({ kind, server, message }: Decision): Board['followers'] {
  if (kind !== 'commit' || message.kind !== 'AppendEntriesReply') return []
  const { voters } = currentConfiguration(server)
  return server.peers
    .filter(({ id }) => voters.includes(id))
    .map(({ id, matchIndex }) => ({
      id,
      matchIndex,
      claimed: id === message.from ? message.lastVouchedIndex : matchIndex,
    }))
}
