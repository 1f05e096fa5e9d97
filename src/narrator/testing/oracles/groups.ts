import { logIndex } from '#core/base/ids.ts'
import { type ClientCommand, isKeyValueCommand } from '#core/raft/model/commands.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import { entryAt } from '#core/raft/model/log.ts'
import type { Server } from '#core/raft/model/server.ts'
import { type Evidence, isUpToDate, type Oracles, range, serverIn } from '../evidence.ts'
import { CLIENT_ORACLES } from './clients.ts'
import { CANDIDATE_ORACLES, votedForItself } from './elections.ts'
import { LEADER_ORACLES } from './replication.ts'

/** Oracles for the captions that name several servers or commands. Each is asked about every one of them, at its own event. */
export const GROUP_ORACLES = {
  groupStoodForElection: (e) => votedForItself(e) && { term: e.is.currentTerm },
  groupAskedForPreVotes: CANDIDATE_ORACLES.startedPreVote,
  groupVoted: (e) => listVoteReplies(e, true),
  groupRefusedVote: (e) => listVoteReplies(e, false),
  wasMoreUpToDate(e) {
    const request = e.got('RequestVote', 'PreVote')
    return (
      request &&
      !isUpToDate(request.lastLogTerm, request.lastLogIndex, e.was.log) && { candidate: request.from }
    )
  },
  groupHadVoted: (e) =>
    e.was.votedFor !== null && e.was.currentTerm === e.got('RequestVote', 'PreVote')?.term,
  groupHadLaterTerm: (e) => e.was.currentTerm > (e.got('RequestVote', 'PreVote')?.term ?? Infinity),
  groupHeardLeader: ({ was, clock, settings }) =>
    was.role === 'leader' || clock - was.heardAt < settings.electionTimeoutMin,
  groupFailedLogCheck(e) {
    const request = e.got('AppendEntries')
    return (
      request && e.termIn(e.was, request.prevLogIndex) !== request.prevLogTerm && { leader: request.from }
    )
  },
  groupBecameFollowers: ({ was, is }) =>
    was.role.endsWith('candidate') && is.role === 'follower' && { term: is.currentTerm },
  groupDeleted: describeDeletion,
  groupDeletedAndCaughtUp(e) {
    const [deletion, catchUp] = [describeDeletion(e), describeCatchUp(e)]
    return deletion && catchUp && { ...deletion, ...catchUp }
  },
  catchesUp: describeCatchUp,
  groupCaughtUp: describeCatchUp,
  commandIsCommitted: listCommittedCommands,
  commandsAreCommitted: listCommittedCommands,
  commandsWereSent: CLIENT_ORACLES.clientSent,
  commandsWereAppended: LEADER_ORACLES.appendedCommand,
  commandsSucceeded: CLIENT_ORACLES.commandSucceeded,
  commandsWereGivenUp: CLIENT_ORACLES.clientGaveUp,
  commandsWereLost: CLIENT_ORACLES.commandWasLost,
  groupWasAskedAgain: (e) =>
    e
      .sent('RequestVote', 'PreVote')
      .map(({ to }) => e.was.role === e.is.role && e.was.currentTerm === e.is.currentTerm && { peer: to }),
  groupWasSentEntriesAgain: (e) =>
    e.sent('AppendEntries').map(({ to, entries: [first] }) => {
      const wasSent = e.event.earlier
        .flatMap(({ flights }) => flights)
        .some(
          ({ message }) =>
            message.kind === 'AppendEntries' &&
            message.from === e.id &&
            message.to === to &&
            message.entries.some(({ index }) => index === first?.index),
        )
      return wasSent && { peer: to }
    }),
  messagesWereDropped: (e) => e.act('Drop') && e.event.lost.map(({ message }) => ({ sender: message.from })),
} satisfies Oracles

/** A follower deletes the first entry that conflicts and all that follow it, even one that the same request restores. */
function describeDeletion(e: Evidence) {
  const first = range(e.was.log.lastCompactedIndex + 1, e.was.log.length).find(
    (index) => !e.agree(e.was, e.is, index),
  )
  const deleted = first === undefined ? [] : range(first, e.was.log.length)
  return deleted.length > 0 && { commands: deleted.flatMap((index) => listCommand(findEntry(e.was, index))) }
}

/** A follower that has caught up lacks at most entries from its leader's own term. */
function describeCatchUp(e: Evidence) {
  const request = e.got('AppendEntries')
  const first = request?.entries.find(
    ({ index, term }) => index >= e.was.log.lastCompactedIndex && e.termIn(e.was, index) !== term,
  )
  if (request === undefined || first === undefined) return false
  const last = e.is.log.length
  const next = findEntry(serverIn(e.event.after, request.from), last + 1)
  return (
    (next?.term ?? Infinity) >= request.term && {
      leader: request.from,
      entries: { first: first.index, last },
    }
  )
}

const listVoteReplies = (e: Evidence, isGranted: boolean) =>
  e
    .made('RequestVoteReply')
    .map(({ voteGranted }) => voteGranted === isGranted && { candidate: e.got('RequestVote')?.from ?? e.id })

const findEntry = ({ log }: Server, index: number): LogEntry | undefined =>
  index > log.lastCompactedIndex && index <= log.length ? entryAt(log, logIndex(index)) : undefined

/** An entry can be compacted in the event that commits it, which for a lone server is the one that appends it. */
function listCommittedCommands(e: Evidence) {
  return range(e.was.commitIndex + 1, e.is.commitIndex)
    .flatMap((index) =>
      listCommand(findEntry(e.is, index) ?? findEntry(e.was, index) ?? e.got('ClientRequest')),
    )
    .map((command) => ({ command }))
}

const listCommand = (entry: { readonly command: LogEntry['command'] | ClientCommand } | undefined) =>
  entry !== undefined && isKeyValueCommand(entry.command) ? [entry.command] : []
