// The simulated network, the trace checker and the ring understand only the simulator's message types, so a learner's
// requests and replies are converted into those.

import { logIndex, type ServerId, serverId, term } from '#core/base/ids.ts'
import type {
  AppendEntries,
  AppendEntriesReply,
  RequestVote,
  RequestVoteReply,
} from '#core/raft/model/messages.ts'
import type { Server } from '#core/raft/model/server.ts'
import type { ProgramReply, SentRequest } from '../sandbox/handler-call.ts'
import type { CommandTable } from './command-table.ts'

/** Converts a program's request. A missing number becomes 0. AppendEntries takes the next RPC ID from `sender`. */
export function toSimulatedRequest(
  sender: Server,
  { kind, peer, request }: SentRequest,
  commands: CommandTable,
): RequestVote | AppendEntries {
  const {
    lastLogIndex = 0,
    lastLogTerm = 0,
    prevLogIndex = 0,
    prevLogTerm = 0,
    leaderCommit = 0,
    entries = [],
  } = request
  const envelope = { from: sender.id, to: serverId(peer), leader: sender.leaderId, term: term(request.term) }
  if (kind === 'RequestVote')
    return {
      ...envelope,
      kind,
      candidateId: sender.id,
      lastLogIndex: logIndex(lastLogIndex),
      lastLogTerm: term(lastLogTerm),
      transfer: false,
    }
  return {
    ...envelope,
    kind,
    leaderId: sender.id,
    prevLogIndex: logIndex(prevLogIndex),
    prevLogTerm: term(prevLogTerm),
    entries: entries.map((entry, i) => commands.decode(entry, prevLogIndex + 1 + i)),
    leaderCommit: logIndex(leaderCommit),
    rpcId: ++sender.lastRpcId,
  }
}

/** Converts a program's reply to `request`. `leader` is the leader that the replying server knows of. */
export function toSimulatedReply(
  request: RequestVote | AppendEntries,
  reply: ProgramReply,
  leader: ServerId | null,
): RequestVoteReply | AppendEntriesReply {
  const envelope = {
    from: request.to,
    to: request.from,
    leader,
    term: term(reply.term),
    requestTerm: request.term,
  }
  if (request.kind === 'RequestVote')
    return { ...envelope, kind: 'RequestVoteReply', voteGranted: reply.voteGranted === true }
  const { rpcId, prevLogIndex, entries } = request
  const lastNewEntryIndex = logIndex(prevLogIndex + entries.length)
  return {
    ...envelope,
    kind: 'AppendEntriesReply',
    success: reply.success === true,
    rpcId,
    prevLogIndex,
    lastNewEntryIndex,
    conflict: null,
  }
}
