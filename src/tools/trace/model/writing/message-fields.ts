// Serializes the simulator's messages for the `msg` and `reply` fields of a trace line, as in
// `"msg":{"Term":2,"CandidateId":3,"LastLogIndex":1,"LastLogTerm":1}`.

import { formatEntryPayload } from '#core/raft/model/format-command.ts'
import type { LogEntry } from '#core/raft/model/log.ts'
import type { Message } from '#core/raft/model/messages.ts'

/** Returns a message's fields for a trace line, under the paper's names in PascalCase. Client messages give `{}`. */
export function serializeMessageFields(message: Message): object {
  if (message.kind === 'ClientRequest' || message.kind === 'ClientReply') return {}
  const { term: Term } = message
  switch (message.kind) {
    case 'RequestVote':
    case 'PreVote': {
      const { candidateId: CandidateId, lastLogIndex: LastLogIndex, lastLogTerm: LastLogTerm } = message
      return { Term, CandidateId, LastLogIndex, LastLogTerm }
    }
    case 'RequestVoteReply':
    case 'PreVoteReply':
      return { Term, VoteGranted: message.voteGranted }
    case 'AppendEntries': {
      const { prevLogIndex: PrevLogIndex, prevLogTerm: PrevLogTerm, leaderCommit: LeaderCommit } = message
      const { leaderId: LeaderId, entries } = message
      return {
        Term,
        LeaderId,
        PrevLogIndex,
        PrevLogTerm,
        Entries: entries.map(serializeLogEntry),
        LeaderCommit,
      }
    }
    case 'AppendEntriesReply':
      return { Term, Success: message.success }
    case 'InstallSnapshot': {
      const { leaderId: LeaderId, lastIncludedIndex, lastIncludedTerm } = message
      return { Term, LeaderId, LastIncludedIndex: lastIncludedIndex, LastIncludedTerm: lastIncludedTerm }
    }
    case 'InstallSnapshotReply':
    case 'TimeoutNow':
    case 'ReadIndex':
    case 'ReadIndexReply':
      return { Term }
  }
}

/** Serializes a log entry as `[term, command text]`. */
export const serializeLogEntry = ({ term, command }: LogEntry): readonly [number, string] => [
  term,
  formatEntryPayload(command),
]
