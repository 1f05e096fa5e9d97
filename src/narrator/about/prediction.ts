// What a message does to its recipient if it arrives now, by the rules of Figure 2. Only the checks of the term hold
// whenever it arrives, because terms never fall.

import { isLeaderStickinessEnabled } from '#core/raft/election/check-quorum.ts'
import { isKeyValueWrite } from '#core/raft/model/commands.ts'
import { majoritySize } from '#core/raft/model/configuration.ts'
import { compareLogEnds } from '#core/raft/model/log-end.ts'
import {
  type AppendEntries,
  type AppendEntriesReply,
  type ClientRequest,
  indexOfLastNewEntry,
  type RequestVote,
  type RequestVoteReply,
  type ServerMessage,
} from '#core/raft/model/messages.ts'
import type { ServerViewModel } from '#engine/protocol/protocol.ts'
import { findEntryTerm } from '../arguments/evidence.ts'
import { findVoters } from '../arguments/majorities.ts'
import { nameRange } from '../beats/name-entries.ts'
import { holds, nameEntry } from './fate.ts'
import { LAST_TERM, NEW_VOTE } from './last-change.ts'
import { listCountedVoters } from './server.ts'
import { type Point, type Points, point, say, type View } from './view.ts'

export function predictArrival(view: View, message: ServerMessage, recipient: ServerViewModel): Points {
  if (message.kind === 'ClientRequest') return [predictCommand(message, recipient)]
  const { kind, term, from: sender } = message
  const values = { sender, recipient: recipient.id }
  const isRequest = kind === 'AppendEntries' || kind === 'RequestVote' || kind === 'InstallSnapshot'
  if (isRequest && term < recipient.currentTerm)
    return [
      point(
        kind === 'RequestVote' ? 'requestVote.term' : 'appendEntries.term',
        say('willRejectOldTerm', { ...values, oldTerm: term }),
      ),
    ]
  // Predict nothing for a pre-vote, which only proposes its term, or for a RequestVote that a server with a leader may
  // disregard (Thesis §4.2.3).
  if (kind === 'PreVote' || (kind === 'RequestVote' && isLeaderStickinessEnabled(view.frame.settings)))
    return []
  const effect = predictEffect(view, message, recipient)
  const bringsLaterTerm = term > recipient.currentTerm
  if (!bringsLaterTerm) return [effect]
  const getsNewVote = kind === 'RequestVote' && recipient.votedFor !== null
  const newTerm = point(
    recipient.role === 'leader' ? 'stepDown' : 'server.higherTerm',
    say('wouldTakeTerm', { ...values, term }),
    getsNewVote && NEW_VOTE,
  )
  return recipient.role === 'follower' && !getsNewVote ? [effect, newTerm] : [newTerm, effect]
}

function predictEffect(view: View, message: ServerMessage, recipient: ServerViewModel): Point | null {
  switch (message.kind) {
    case 'AppendEntries':
      return predictAppend(view, message, recipient)
    case 'RequestVote':
      return predictVote(message, recipient)
    case 'RequestVoteReply':
    case 'AppendEntriesReply':
      return predictReply(view, message, recipient)
    default:
      return null
  }
}

function predictAppend(view: View, request: AppendEntries, server: ServerViewModel): Point | null {
  const { from: sender, prevLogIndex, prevLogTerm, entries, leaderCommit } = request
  const values = { sender, recipient: server.id }
  const previous = { index: prevLogIndex, term: prevLogTerm }
  if (prevLogIndex > server.lastIndex)
    return point('appendEntries.prevLog', say('wouldRejectGap', { ...values, ...previous }))
  // A compacted entry counts as matching (§7).
  const compacted = server.snapshot?.lastCompactedIndex ?? 0
  const has = (entry: typeof previous) =>
    entry.index === 0 || entry.index < compacted || holds(view, server, entry)
  if ([previous, ...entries].some((entry) => has(entry) === undefined)) return null
  if (!has(previous))
    return point('appendEntries.prevLog', say('wouldRejectMismatch', { ...values, ...previous }))
  const last = indexOfLastNewEntry(request)
  const firstNew = entries.find((entry) => !has(entry))?.index
  if (firstNew !== undefined)
    return firstNew <= server.lastIndex
      ? point('appendEntries.truncate', say('wouldDelete', { ...values, index: firstNew }))
      : point(
          'appendEntries.append',
          say('wouldAppend', { ...values, ...nameRange(entries, { first: firstNew, last }, view.frame) }),
        )
  const nameOwn = (index: number) => {
    const term = findEntryTerm(server, index)
    return term === undefined ? null : { ...values, ...nameEntry(view, { index, term }) }
  }
  const newCommitIndex = Math.min(leaderCommit, last)
  const committed = newCommitIndex > server.commitIndex ? nameOwn(newCommitIndex) : null
  const kept = server.lastIndex > last ? nameOwn(last + 1) : null
  return point(
    kept ? 'strayEntries' : committed ? 'appendEntries.commit' : 'leader.heartbeat',
    kept && say('wouldKeepEntries', kept),
    committed && say('wouldLearnCommit', committed),
    !kept && !committed && say('wouldOnlyResetTimer', values),
  )
}

function predictVote(
  { from: sender, term, lastLogTerm, lastLogIndex }: RequestVote,
  voter: ServerViewModel,
): Point {
  const values = { sender, recipient: voter.id }
  const other = term === voter.currentTerm ? voter.votedFor : null
  if (other !== null && other !== sender)
    return point(
      'requestVote.votedFor',
      say('wouldRefuseSpent', { ...values, other, isSelf: other === voter.id }),
    )
  const candidateLast = { index: lastLogIndex, term: lastLogTerm }
  const voterLast = { index: voter.lastIndex, term: voter.lastTerm }
  if (compareLogEnds(candidateLast, voterLast) < 0)
    return point('requestVote.upToDate', say('wouldRefuseLog', values), LAST_TERM)
  return point('requestVote.grant', other === null && say('wouldGrantVote', values))
}

function predictReply(
  view: View,
  reply: RequestVoteReply | AppendEntriesReply,
  server: ServerViewModel,
): Point | null {
  const { from: sender, term, requestTerm } = reply
  const values = { sender, recipient: server.id }
  if (term > server.currentTerm) return null
  if (requestTerm < server.currentTerm)
    return point('server.staleReply', say('willIgnoreOldReply', { ...values, oldTerm: requestTerm }))
  const peer = server.peers.find(({ id }) => id === sender)
  if (peer === undefined) return null
  if (reply.kind === 'AppendEntriesReply') {
    const index = reply.lastNewEntryIndex
    const raisesMatchIndex = server.role === 'leader' && reply.success && index > peer.matchIndex
    const entryTerm = findEntryTerm(server, index)
    if (!raisesMatchIndex || !entryTerm) return null
    const copy = { ...values, ...nameEntry(view, { index, term: entryTerm }) }
    return point(
      'leader.success',
      say('wouldCountCopy', copy),
      index <= server.commitIndex && index > reply.prevLogIndex && say('copyIsSurplus', copy),
    )
  }
  if (server.role === 'leader') return point('candidate.majority', say('voteIsSurplus', values))
  const voters = findVoters(server.id, view.frame)
  const isAwaited = server.role === 'candidate' && reply.voteGranted && peer.vote === 'awaited'
  if (!isAwaited || !voters?.includes(server.id)) return null
  return point(
    'candidate.majority',
    say('wouldCountVote', {
      ...values,
      votes: listCountedVoters(server).length + 1,
      needed: majoritySize(voters),
    }),
  )
}

function predictCommand({ from: client, command }: ClientRequest, server: ServerViewModel): Point | null {
  if (!isKeyValueWrite(command) || server.leaderState?.transfer) return null
  const values = { client, recipient: server.id }
  return server.role === 'leader'
    ? point('leader.append', say('wouldAppendCommand', values))
    : point('follower.redirect', say('wouldRedirect', values))
}
