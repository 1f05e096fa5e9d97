/**
 * A deliberate bug in the Raft core, given as a text replacement, for mutation testing of the trace checker.
 */
export interface RaftMutant {
  readonly name: string
  /** The file in `src/core/raft`. */
  readonly file: string
  /** The source text to replace. It must occur exactly once in the file. */
  readonly from: string
  readonly to: string
}

/** The mutations, keyed by source file. */
const IN: Readonly<Record<string, readonly (readonly [name: string, from: string, to: string])[]>> = {
  'election/ballot.ts': [
    [
      'a vote compares only lengths',
      'theirs.term < mine.term || (theirs.term === mine.term && theirs.index < mine.index)',
      'theirs.index < mine.index',
    ],
    [
      'a vote compares only terms',
      'theirs.term < mine.term || (theirs.term === mine.term && theirs.index < mine.index)',
      'theirs.term < mine.term',
    ],
    ['a vote wants both to be behind', 'theirs.term < mine.term || (', 'theirs.term < mine.term && ('],
    ['a log may be shorter by one', 'theirs.index < mine.index)', 'theirs.index < mine.index - 1)'],
    [
      'a vote compares what is committed',
      'mine: { index: lastIndex(server.log), term',
      'mine: { index: server.commitIndex, term',
    ],
    ['a second vote in a term', 'isTaken = votedFor !== null', 'isTaken = false'],
  ],
  'election/election.ts': [
    [
      'any second candidate counts as the first',
      'votedFor === request.candidateId ? null : votedFor',
      'null',
    ],
    ['a vote in the last term', 'request.term < currentTerm\n', 'request.term < currentTerm - 1\n'],
    ['a vote is not written down', 'server.votedFor = candidate\n', '{}\n'],
    [
      'a vote is not saved',
      'server.votedFor = candidate\n  context.out.persist(server)',
      'server.votedFor = candidate',
    ],
    ['a candidate keeps its term', 'nextTerm(currentTerm)', 'currentTerm'],
    [
      'a candidacy is not saved',
      'server.leaderId = null\n  context.out.persist(server)',
      'server.leaderId = null',
    ],
    ['votes of the last election stay', 'resetPeers(server)', '{}'],
    ['a refusal counts as a vote', "reply.voteGranted ? 'granted' : 'refused'", "'granted'"],
    [
      'a candidate claims a longer log',
      'lastLogIndex: lastIndex(server.log)',
      'lastLogIndex: (lastIndex(server.log) + 1) as ReturnType<typeof lastIndex>',
    ],
    [
      'a candidate claims a newer log',
      'lastLogTerm: lastTerm(server.log)',
      'lastLogTerm: server.currentTerm',
    ],
  ],
  'model/configuration.ts': [
    ['half of the servers is a majority', 'Math.floor(set.length / 2) + 1', 'Math.ceil(set.length / 2)'],
    [
      'a candidate counts itself twice',
      'let count = 0\n  for (const id of set) if (agrees',
      'let count = 1\n  for (const id of set) if (agrees',
    ],
    [
      'an entry is committed with one copy too few',
      'quorumSize(set, shortfall) - 1]',
      'quorumSize(set, shortfall + 1) - 1]',
    ],
  ],
  'election/terms.ts': [
    ['a server follows lower terms', 'message.term > was', 'message.term !== was'],
    [
      'a leader stays leader in a higher term',
      "server.role = 'follower'\n  if (!wasLeader) return",
      'if (!wasLeader) return',
    ],
    [
      'a higher term is not saved',
      'server.leaderId = null\n  context.out.persist(server)',
      'server.leaderId = null',
    ],
    [
      'terms of answers are ignored',
      "message.kind === 'PreVote'",
      "message.kind.endsWith('Reply') || message.kind === 'PreVote'",
    ],
  ],
  'replication/append-entries.ts': [
    [
      'entries of a deposed leader',
      'request.term < server.currentTerm\n',
      'request.term < server.currentTerm - 1\n',
    ],
    ['entries after an older one', 'mine !== prevLogTerm', 'mine > prevLogTerm'],
    ['entries after a newer one', 'mine !== prevLogTerm', 'mine < prevLogTerm'],
    ['entries after a gap', "return { kind: 'LogTooShort', prevLogIndex, lastLogIndex }", 'return null'],
    ['entries are kept by length', '(index >= log.base && termAt(log, index) !== term)', 'false'],
    ['entries are kept by term alone', 'termAt(log, index) !== term', 'termAt(log, index) > term'],
    [
      'a conflict erases one entry too few',
      'eraseConflictingEntries(server, request, from, context)',
      'eraseConflictingEntries(server, request, logIndex(Math.min(from + 1, server.log.length)), context)',
    ],
    [
      'entries are not saved',
      'appendToLog(server.log, entry)\n  }\n  out.persist(server)',
      'appendToLog(server.log, entry)\n  }',
    ],
    [
      'commitIndex runs to the end of the log',
      'learnCommitIndex(server, request, vouched, context)',
      'learnCommitIndex(server, request, lastIndex(server.log), context)',
    ],
    [
      'a refused request is answered with success',
      'refuse(server, request, why, conflictOf(server, why), context)',
      'reply(server, request, true, null, context)',
    ],
  ],
  'replication/injected-append-bugs.ts': [
    [
      'a heartbeat erases what follows',
      'last === log.length || !triggerBugIfEnabled',
      'last === log.length || triggerBugIfEnabled',
    ],
  ],
  'replication/commit.ts': [
    [
      'commitIndex follows leaderCommit alone',
      'Math.min(leaderCommit, vouched)',
      'Math.min(leaderCommit, server.log.length)',
    ],
    ['commitIndex follows the entries alone', 'Math.min(leaderCommit, vouched)', 'vouched'],
    [
      'commitIndex is the greater of both',
      'Math.min(leaderCommit, vouched)',
      'Math.min(Math.max(leaderCommit, vouched), server.log.length)',
    ],
    [
      'a leader commits what it has',
      'const index = highestOnMajority(server, allowedQuorumShortfall(context.settings))',
      'const index = logIndex(server.log.length)',
    ],
    ['a leader counts nextIndex', '?.matchIndex ?? 0', '?.nextIndex ?? 0'],
    ['old entries are counted', 'entryTerm !== null && entryTerm !== term', 'false'],
    [
      'one entry too many is applied',
      'lastIndex(server.log) : commitIndex',
      'lastIndex(server.log) : logIndex(Math.min(server.log.length, commitIndex + 1))',
    ],
  ],
  'replication/replication.ts': [
    [
      'a success vouches for the whole log',
      'advanceMatchIndex(peer, to)',
      'advanceMatchIndex(peer, lastIndex(log))',
    ],
    ['matchIndex is one too high', 'peer.matchIndex = to\n', 'peer.matchIndex = logIndex(to + 1)\n'],
    [
      'matchIndex follows refusals',
      "resetPipeline(server, peer, 'Refused'",
      "peer.matchIndex = logIndex(prevLogIndex)\n  resetPipeline(server, peer, 'Refused'",
    ],
  ],
  'replication/send-entries.ts': [
    [
      'a leader announces more than it committed',
      'leaderCommit: server.commitIndex',
      'leaderCommit: logIndex(server.log.length)',
    ],
    [
      'a leader names its own term before new entries',
      'prevLogTerm: termAt(server.log, prevLogIndex)',
      'prevLogTerm: server.currentTerm',
    ],
  ],
  'election/leadership.ts': [
    [
      'new entries get the term before',
      'term: server.currentTerm, command',
      'term: (server.currentTerm - 1) as typeof server.currentTerm, command',
    ],
  ],
  'replication/install-snapshot.ts': [
    [
      'a stale snapshot is installed',
      'isObsolete = lastIncludedIndex <= commitIndex',
      'isObsolete = lastIncludedIndex <= server.log.base',
    ],
    ['entries stay whatever the snapshot ends with', 'ownTerm === lastIncludedTerm', 'isInLog'],
    ['a snapshot of a deposed leader', 'request.term < mine\n', 'request.term < mine - 1\n'],
    [
      'a snapshot gets the present term',
      'emptyLogAfterSnapshot(index, term)',
      'emptyLogAfterSnapshot(index, server.currentTerm)',
    ],
  ],
  'replication/compaction.ts': [
    [
      'a snapshot holds one entry more than is applied',
      'server.snapshot = createSnapshot(server)',
      'server.snapshot = createSnapshot({ ...server, lastApplied: logIndex(Math.min(log.length, lastApplied + 1)) }); compactLogTo(log, server.snapshot.lastIncludedIndex)',
    ],
  ],
}

/** The deliberate Raft bugs that the trace checker is expected to detect. */
export const RAFT_MUTANTS: readonly RaftMutant[] = Object.entries(IN).flatMap(([file, mutants]) =>
  mutants.map(([name, from, to]) => ({ name, file, from, to })),
)
