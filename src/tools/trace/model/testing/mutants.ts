/** A deliberate bug in the Raft core, given as a text replacement, for mutation testing of the trace checker. */
export interface RaftMutant {
  readonly name: string
  /** The file in `src/core/raft`. */
  readonly file: string
  /** The source text to replace. It must occur exactly once in the file. */
  readonly from: string
  readonly to: string
}

const IS_UP_TO_DATE = 'compareLogEnds(candidateLast, voterLast) >= 0'

/** The mutations, keyed by source file. */
const IN: Readonly<Record<string, readonly (readonly [name: string, from: string, to: string])[]>> = {
  'election/request-vote.ts': [
    ['a vote compares only lengths', IS_UP_TO_DATE, 'candidateLast.index >= voterLast.index'],
    ['a vote compares only terms', IS_UP_TO_DATE, 'candidateLast.term >= voterLast.term'],
    [
      'a vote wants both to be behind',
      IS_UP_TO_DATE,
      'candidateLast.term >= voterLast.term || candidateLast.index >= voterLast.index',
    ],
    ['a log may be shorter by one', 'voterLast) >= 0', '{ ...voterLast, index: voterLast.index - 1 }) >= 0'],
    [
      'a vote compares what is committed',
      'voterLast) >= 0',
      '{ ...voterLast, index: server.commitIndex }) >= 0',
    ],
    ['a second vote in a term', 'hasVoted = server.votedFor !== null &&', 'hasVoted = false &&'],
    [
      'only a candidate keeps its vote',
      'server.votedFor !== request.candidateId',
      'server.votedFor === server.id',
    ],
    [
      'a vote in the last term',
      'request.term < server.currentTerm\n',
      'request.term < server.currentTerm - 1\n',
    ],
    ['a vote is not written down', 'server.votedFor = candidate\n', '{}\n'],
    ['a vote is not saved', 'context.out.persist(server)', '{}'],
  ],
  'election/election.ts': [
    ['a candidate keeps its term', 'nextTerm(server.currentTerm)', 'server.currentTerm'],
    ['a candidacy is not saved', 'out.persist(server)', '{}'],
    ['votes of the last election stay', 'resetPeers(server)', '{}'],
    ['a refusal counts as a vote', "voteGranted ? 'granted' : 'refused'", "'granted'"],
    [
      'a candidate claims a longer log',
      'lastLogIndex: lastIndex(server.log)',
      'lastLogIndex: lastIndex(server.log) + 1',
    ],
    [
      'a candidate claims a newer log',
      'lastLogTerm: lastTerm(server.log)',
      'lastLogTerm: server.currentTerm',
    ],
  ],
  'model/configuration.ts': [
    ['half of the servers is a majority', 'Math.floor(set.length / 2) + 1', 'Math.ceil(set.length / 2)'],
    ['a candidate counts itself twice', 'set.filter(agrees).length', 'set.filter(agrees).length + 1'],
    ['an entry is committed with one copy too few', '[size(set) - 1]', '[Math.max(0, size(set) - 2)]'],
  ],
  'model/majority.ts': [['a leader counts nextIndex', '?.matchIndex ?? 0', '?.nextIndex ?? 0']],
  'election/terms.ts': [
    [
      'a server follows lower terms',
      'message.term > server.currentTerm',
      'message.term !== server.currentTerm',
    ],
    [
      'a leader stays leader in a higher term',
      "server.role = 'follower'\n  if (wasLeader)",
      'if (wasLeader)',
    ],
    ['a higher term is not saved', 'context.out.persist(server)', '{}'],
    [
      'terms of answers are ignored',
      'if (!isHigher) return',
      "if (!isHigher || message.kind.endsWith('Reply')) return",
    ],
  ],
  'replication/append-entries.ts': [
    [
      'entries of a deposed leader',
      'request.term < server.currentTerm\n',
      'request.term < server.currentTerm - 1\n',
    ],
    ['entries after an older one', '=== prevLogTerm', '<= prevLogTerm'],
    ['entries after a newer one', '=== prevLogTerm', '>= prevLogTerm'],
    ['entries after a gap', 'prevLogIndex <= lastIndex(log) &&', 'prevLogIndex > lastIndex(log) ||'],
    ['entries are kept by length', 'termAt(log, index) !== term', 'false'],
    ['entries are kept by term alone', 'termAt(log, index) !== term', 'termAt(log, index) > term'],
    [
      'a conflict erases one entry too few',
      'conflict.index, context)',
      'Math.min(conflict.index + 1, log.length), context)',
    ],
    [
      'a heartbeat erases what follows',
      'if (conflict === undefined) return',
      'const last = Math.max(indexOfLastNewEntry(request), log.lastCompactedIndex)\n  if (conflict === undefined) return last < log.length ? deleteEntriesFrom(server, request, last + 1, context) :',
    ],
    ['entries are not saved', 'context.out.persist(server)', '{}'],
    [
      'a refused request is answered with success',
      'reply(server, request, false, hint, context)',
      'reply(server, request, true, null, context)',
    ],
    [
      'commitIndex follows leaderCommit alone',
      'request.leaderCommit, indexOfLastNewEntry(request)',
      'request.leaderCommit, server.log.length',
    ],
    [
      'commitIndex follows the entries alone',
      'request.leaderCommit, indexOfLastNewEntry(request)',
      'indexOfLastNewEntry(request)',
    ],
    [
      'commitIndex is the greater of both',
      'request.leaderCommit, indexOfLastNewEntry(request)',
      'Math.max(request.leaderCommit, indexOfLastNewEntry(request)), server.log.length',
    ],
  ],
  'replication/commit.ts': [
    ['a leader commits what it has', 'highestOnMajority(server, matchIndexOf, context)', 'server.log.length'],
    ['old entries are counted', 'termAt(server.log, n) === server.currentTerm', 'true'],
    [
      'one entry too many is applied',
      'if (server.commitIndex > server.lastApplied) applyUpTo(server, server.commitIndex,',
      'const last = Math.min(server.log.length, server.commitIndex + 1)\n  if (last > server.lastApplied) applyUpTo(server, last,',
    ],
  ],
  'replication/append-replies.ts': [
    [
      'a success vouches for the whole log',
      'setMatchIndex(follower, index)',
      'setMatchIndex(follower, lastIndex(server.log))',
    ],
    ['matchIndex is one too high', 'peer.matchIndex = to\n', 'peer.matchIndex = logIndex(to + 1)\n'],
    [
      'matchIndex follows refusals',
      'const backUp =',
      'follower.matchIndex = reply.prevLogIndex\n  const backUp =',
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
      'request.lastIncludedIndex <= server.commitIndex',
      'request.lastIncludedIndex <= server.log.lastCompactedIndex',
    ],
    ['entries stay whatever the snapshot ends with', ') === snapshot.lastIncludedTerm', ') !== null'],
    [
      'a snapshot of a deposed leader',
      'request.term < server.currentTerm\n',
      'request.term < server.currentTerm - 1\n',
    ],
    [
      'a snapshot gets the present term',
      'snapshot.lastIncludedIndex, snapshot.lastIncludedTerm)',
      'snapshot.lastIncludedIndex, server.currentTerm)',
    ],
  ],
  'replication/compaction.ts': [
    [
      'a snapshot holds one entry more than is applied',
      'server.snapshot = context.procedures.createSnapshot(server, context)',
      'server.snapshot = createSnapshot({ ...server, lastApplied: logIndex(Math.min(log.length, lastApplied + 1)) }); compactLogTo(log, server.snapshot.lastIncludedIndex)',
    ],
  ],
}

/** The deliberate Raft bugs that the trace checker is expected to detect. */
export const RAFT_MUTANTS: readonly RaftMutant[] = Object.entries(IN).flatMap(([file, mutants]) =>
  mutants.map(([name, from, to]) => ({ name, file, from, to })),
)
