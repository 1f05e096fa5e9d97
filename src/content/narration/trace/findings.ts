import type { TraceFindingDetails, TraceRuleId } from '../../../analysis/trace/checks/finding.ts'
import type { TraceConventions } from '../../../analysis/trace/normalize/conventions.ts'
import type { RecordedEntryId } from '../../../analysis/trace/parsed-line.ts'
import { formatList } from '../../../core/i18n/join.ts'
import { describeDuration, pluralize } from '../sentence.ts'

/** Formats servers, indexes and terms the way the traced program writes them. */
export function createTraceFormatter(names: readonly string[], { firstIndex, firstTerm }: TraceConventions) {
  const server = (node: number | null) => (names[node ?? -1] ?? '?').replace(/^\d+$/, 'S$&')
  const index = (value: number) => value + firstIndex - 1
  const term = (value: number) => value + firstTerm - 1
  const entry = (id: RecordedEntryId) =>
    `entry ${index(id.index)}${id.term > 0 ? ` from term ${term(id.term)}` : ''}`
  return {
    server,
    index,
    term,
    entry,
    servers: (nodes: readonly number[]) => formatList(nodes.map(server)) || 'nobody',
    entries: (first: number, last: number) =>
      first >= last ? `entry ${index(last)}` : `entries ${index(first)}–${index(last)}`,
    logEnd: (last: RecordedEntryId) => (last.index === 0 ? 'is empty' : `ends with ${entry(last)}`),
  }
}

/** How a rule is named, and how a violation of it is explained to the program's author. */
interface TraceRuleText<Rule extends TraceRuleId> {
  readonly name: string
  /** The trace field to highlight, if a single one is at fault. */
  readonly field?: string
  /** Which part of the implementation to inspect. */
  readonly hint: string
  /** `self` is the name of the server at fault. The detail gives the evidence or the consequence. */
  readonly describe: (
    self: string,
    details: TraceFindingDetails<Rule>,
    format: ReturnType<typeof createTraceFormatter>,
  ) => readonly [sentence: string, detail: string]
}

const nameOther = (other: string, self: string) => (other === self ? 'itself' : other)
const nameMessage = (kind = '') => kind.replace(/Reply$/, ' reply')
const quote = (text = '') => `“${text.length > 40 ? `${text.slice(0, 39)}…` : text}”`

/** The text for each rule that traces are checked against. */
export const TRACE_RULE_TEXT: { readonly [Rule in TraceRuleId]: TraceRuleText<Rule> } = {
  TermIncreases: {
    name: 'currentTerm never decreases',
    field: 'term',
    hint: 'Check every place that sets currentTerm, and that it is saved before the server sends a message.',
    describe: (self, { term, oldTerm, isRestart }, f) => [
      isRestart
        ? `${self} restarted in term ${f.term(term)}, though it had reached term ${f.term(oldTerm)}.`
        : `${self} went from term ${f.term(oldTerm)} back to term ${f.term(term)}.`,
      'A server that returns to an earlier term can vote twice, or accept a leader that has been replaced.',
    ],
  },
  VoteIsKept: {
    name: 'votedFor is kept',
    field: 'vote',
    hint: 'Clear votedFor only when currentTerm increases, and save it before the server sends a message.',
    describe: (self, { term, candidate, isRestart }, f) => [
      isRestart
        ? `${self} lost its vote for ${nameOther(f.server(candidate), self)} in term ${f.term(term)} when it restarted.`
        : `${self} cleared its vote for ${nameOther(f.server(candidate), self)} without leaving term ${f.term(term)}.`,
      'It can now vote again in the same term, which can produce two leaders.',
    ],
  },
  LogIsKept: {
    name: 'the log survives a restart',
    field: 'log',
    hint: 'Check that the log is saved whenever it changes, before the server replies, and how it is read back.',
    describe: (self, { first, last, isCounted }, f) => [
      `${self} lost ${f.entries(first, last)} when it restarted.`,
      isCounted
        ? `It had acknowledged or committed entry ${f.index(first)}, so a leader may have counted it toward a majority.`
        : 'This is safe only if no leader has counted that copy toward a majority.',
    ],
  },
  StartsAsFollower: {
    name: 'servers start as followers',
    field: 'role',
    hint: 'Do not save or restore the role. Only currentTerm, votedFor and the log are persistent.',
    describe: (self, { role }) => [`${self} restarted as a ${role}.`, 'Every server starts as a follower.'],
  },
  AdoptsHigherTerm: {
    name: 'higher terms are adopted',
    field: 'term',
    hint: 'Compare the term of every request and every reply with currentTerm before doing anything else.',
    describe: (self, { peer, kind, term, messageTerm }, f) => [
      `${self} stayed in term ${f.term(term)}, though ${f.server(peer)}’s ${nameMessage(kind)} has term ${f.term(messageTerm)}.`,
      'A server that sees a higher term adopts it and becomes a follower.',
    ],
  },
  CommitIndexIncreases: {
    name: 'commitIndex never decreases',
    field: 'commit',
    hint: 'Set commitIndex only to a higher value. If the server restarted here, add a “start” line.',
    describe: (self, { commit, oldCommit }, f) => [
      `${self} lowered its commitIndex from ${f.index(oldCommit)} to ${f.index(commit)}.`,
      'A committed entry stays committed, even if a late or short request does not mention it.',
    ],
  },
  AppliesCommitted: {
    name: 'only committed entries are applied',
    field: 'index',
    hint: 'Check that the loop that applies entries stops at commitIndex.',
    describe: (self, { index, commit }, f) => [
      `${self} applied entry ${f.index(index)}, though its commitIndex was ${f.index(commit)}.`,
      'A new leader can still replace an entry that is not committed.',
    ],
  },
  AppliesInOrder: {
    name: 'entries are applied in order',
    field: 'index',
    hint: 'Check how lastApplied is updated, also by snapshots, and that only one thread applies entries.',
    describe: (self, { index, lastIndex }, f) => [
      index === lastIndex
        ? `${self} applied entry ${f.index(index)} twice.`
        : `${self} applied entry ${f.index(index)} right after entry ${f.index(lastIndex)}.`,
      'State machines stay identical only if each applies every entry once, in log order.',
    ],
  },
  RejectsStaleTerm: {
    name: 'requests from earlier terms are rejected',
    field: 'Term',
    hint: 'Begin each handler by rejecting a request whose term is lower than currentTerm.',
    describe: (self, { peer, kind, term, messageTerm }, f) => [
      `${self} accepted ${f.server(peer)}’s ${kind} from term ${f.term(messageTerm)}, though it was already in term ${f.term(term)}.`,
      'The sender’s term is over, and a later leader may have made other decisions.',
    ],
  },
  VotesOncePerTerm: {
    name: 'one vote per term',
    field: 'VoteGranted',
    hint: 'Check how the RequestVote handler tests votedFor, and where votedFor is cleared, saved and restored.',
    describe: (self, { first, candidate, term }, f) => [
      `${self} voted for ${nameOther(f.server(candidate), self)} in term ${f.term(term)}, though it had voted for ${nameOther(f.server(first), self)}.`,
      'If a server votes twice in a term, two candidates can each get a majority.',
    ],
  },
  VotesForUpToDateLog: {
    name: 'the election restriction',
    field: 'VoteGranted',
    hint: 'In the RequestVote handler, compare lastLogTerm first, and lastLogIndex only if the terms are equal.',
    describe: (self, { peer, own, theirs, isLogKnown }, f) => [
      `${self} voted for ${f.server(peer)}, though its own log is more up-to-date.`,
      isLogKnown
        ? `${self}’s log ${f.logEnd(own)}; ${f.server(peer)}’s ${f.logEnd(theirs)}.`
        : `${self} had acknowledged ${f.entry(own)}; ${f.server(peer)}’s log ${f.logEnd(theirs)}.`,
    ],
  },
  RecordsVote: {
    name: 'votes are recorded',
    field: 'vote',
    hint: 'Check that the RequestVote handler sets votedFor before it replies.',
    describe: (self, { peer, term }, f) => [
      `${self} voted for ${f.server(peer)} in term ${f.term(term)}, but did not record it in votedFor.`,
      'It can now vote again in the same term, which can produce two leaders.',
    ],
  },
  GrantsVote: {
    name: 'votes are not refused without reason',
    field: 'VoteGranted',
    hint: 'Clear votedFor in a new term, and grant the vote for an equally up-to-date log or a repeated request.',
    describe: (self, { peer, term, staleVote }, f) => [
      `${self} refused to vote for ${f.server(peer)} in term ${f.term(term)}, though Figure 2 says to grant the vote.`,
      staleVote === null
        ? 'It had not voted for anyone else in this term, and the candidate’s log is at least as up-to-date.'
        : `Its votedFor still names ${f.server(staleVote)}, from an earlier term.`,
    ],
  },
  ElectionIncrementsTerm: {
    name: 'each election has a new term',
    field: 'term',
    hint: 'Increment currentTerm at every election timeout, even if the server is already a candidate.',
    describe: (self, { term }, f) => [
      `${self} started an election without leaving term ${f.term(term)}.`,
      'Servers that have already voted in that term cannot vote again, so a split vote never ends.',
    ],
  },
  RequestVoteMatchesLog: {
    name: 'RequestVote describes the candidate’s log',
    field: 'LastLogIndex',
    hint: 'Take lastLogIndex and lastLogTerm from the last entry in the log, or from the snapshot if there is none.',
    describe: (self, { own, claimed }, f) => [
      claimed.index === 0 && claimed.term > 0
        ? `${self}’s RequestVote has lastLogTerm ${f.term(claimed.term)}, but its log ${f.logEnd(own)}.`
        : `${self}’s RequestVote says that its log ${f.logEnd(claimed)}, but it ${f.logEnd(own)}.`,
      'Voters rely on these values to decide whose log is more up-to-date.',
    ],
  },
  ElectedByMajority: {
    name: 'a leader needs a majority of votes',
    field: 'role',
    hint: 'Count each server once, count only replies to this term’s requests, and step down on a higher term.',
    describe: (self, { term, supporters, servers, keptRole, isHarmless }, f) => [
      keptRole
        ? `${self} remained leader when it moved to term ${f.term(term)}.`
        : isHarmless
          ? `${self} became leader of term ${f.term(term)} before it had received a majority of votes.`
          : `${self} became leader of term ${f.term(term)} without a majority.`,
      isHarmless
        ? `Of ${servers} servers, it had the votes of ${f.servers(supporters)}. Enough others had voted for it, but their replies had not arrived.`
        : `Of ${servers} servers, it could count only on ${f.servers(supporters)} in that term.`,
    ],
  },
  ElectedAsCandidate: {
    name: 'only a candidate becomes leader',
    field: 'role',
    hint: 'Count a vote only if the server is still a candidate in the term of the request.',
    describe: (self, { term }, f) => [
      `${self} went from follower to leader within term ${f.term(term)}.`,
      'A server that has stepped down or restarted needs a new election.',
    ],
  },
  CandidateStepsDown: {
    name: 'candidates step down',
    field: 'role',
    hint: 'Become a follower on a higher term, and on AppendEntries whose term equals currentTerm.',
    describe: (self, { peer, term, kind }, f) => [
      `${self} remained a candidate after ${f.server(peer)}’s ${nameMessage(kind)} in term ${f.term(term)}.`,
      kind === 'AppendEntries'
        ? 'The term already has a leader, which another election would disrupt.'
        : 'It did not start an election in that term, so it should be a follower.',
    ],
  },
  ConsistencyCheck: {
    name: 'the consistency check',
    field: 'Success',
    hint: 'Reject AppendEntries, including heartbeats, unless the log has prevLogTerm at prevLogIndex.',
    describe: (self, { peer, prev, ownTerm, length }, f) => [
      `${self} accepted ${f.server(peer)}’s AppendEntries, though its log does not match at prevLogIndex.`,
      ownTerm === null
        ? `prevLogIndex is ${f.index(prev.index)}, but ${self}’s log ${f.logEnd({ index: length, term: 0 })}.`
        : `prevLogTerm is ${f.term(prev.term)}, but ${self}’s entry ${f.index(prev.index)} is from term ${f.term(ownTerm)}.`,
    ],
  },
  AcceptsMatchingEntries: {
    name: 'matching entries are accepted',
    field: 'Success',
    hint: 'Check the test of prevLogIndex and prevLogTerm, also at a snapshot, and that only conflicts truncate the log.',
    describe: (self, { peer, prev, acknowledgedIndex }, f) =>
      acknowledgedIndex === null
        ? [
            `${self} rejected ${f.server(peer)}’s AppendEntries, though its log matches at prevLogIndex.`,
            `The request’s term is current, and prevLogIndex is ${f.index(prev.index)}.`,
          ]
        : [
            `${self} rejected prevLogIndex ${f.index(prev.index)} after acknowledging entry ${f.index(acknowledgedIndex)} in the same term.`,
            'It may have deleted entries that the leader counts on. Add “log” to the trace to find out.',
          ],
  },
  DeletesOnlyConflicts: {
    name: 'only conflicting entries are deleted',
    field: 'log',
    hint: 'Truncate the log only at an entry whose term differs from the leader’s. Keep the entries after a snapshot.',
    describe: (self, { first, last, trigger, peer, isHarmless }, f) => [
      {
        appendEntries: `${self} deleted ${f.entries(first, last)}, though ${f.server(peer)}’s request showed no conflict there.`,
        installSnapshot: `${self} deleted ${f.entries(first, last)} when it installed a snapshot that its log already covered.`,
        compaction: `${self} deleted ${f.entries(first, last)}, which its new snapshot does not cover.`,
        election: `${self} deleted ${f.entries(first, last)} when it became leader.`,
        other: `${self} deleted ${f.entries(first, last)} without a request from a leader.`,
      }[trigger],
      isHarmless
        ? 'No leader needed them here, but the same code can delete committed entries when requests are reordered.'
        : 'A leader may already have counted this copy toward a majority.',
    ],
  },
  StoresEntries: {
    name: 'accepted entries are stored',
    field: 'log',
    hint: 'Compare each new entry with the log. At the first difference, truncate the log and append the rest.',
    describe: (self, { peer, entry, fault }, f) =>
      fault === 'missing'
        ? [
            `${self} acknowledged ${f.entry(entry)}, but does not have it.`,
            `${f.server(peer)} will count ${self} as a server that stores it.`,
          ]
        : [
            `${self} replaced a conflicting entry, but kept ${f.entry(entry)} after it.`,
            'All entries that follow a conflict have to be deleted too.',
          ],
  },
  AppendsOnlyLeaderEntries: {
    name: 'followers append only the leader’s entries',
    field: 'log',
    hint: 'Skip entries that the log already has, and accept client commands only as leader.',
    describe: (self, { index, term, isProposal }, f) => [
      isProposal
        ? `${self} appended a command at index ${f.index(index)}, though it is not the leader.`
        : `${self} appended ${f.entry({ index, term })}, though the leader’s request has no entry at that index.`,
      'Its log can now differ from the leader’s in a way that the consistency check does not detect.',
    ],
  },
  FollowerCommitIndex: {
    name: 'a follower’s commitIndex',
    field: 'commit',
    hint: 'A follower sets commitIndex to min(leaderCommit, prevLogIndex + number of entries), and only on success.',
    describe: (self, { commit, limit, peer, leaderCommit }, f) =>
      peer === null
        ? [
            `${self} advanced its commitIndex to ${f.index(commit)} without a request from a leader.`,
            'Only a leader decides what is committed.',
          ]
        : [
            limit === 0
              ? `${self} advanced its commitIndex to ${f.index(commit)}, though ${f.server(peer)}’s request confirms no committed entry in its log.`
              : `${self} advanced its commitIndex to ${f.index(commit)}, though ${f.server(peer)}’s request allows only ${f.index(limit)}.`,
            leaderCommit !== null && leaderCommit < commit
              ? `leaderCommit is ${f.index(leaderCommit)}.`
              : 'Entries that a request has not matched can differ from the leader’s.',
          ],
  },
  SnapshotIsCommitted: {
    name: 'snapshots cover committed entries',
    field: 'snap',
    hint: 'Check where lastIncludedIndex and lastIncludedTerm are set, and which entries stay in the log.',
    describe: (self, { fault, index, term, other }, f) =>
      (
        ({
          wrongTerm: [
            `${self}’s snapshot gives term ${f.term(term)} for entry ${f.index(index)}, which is from term ${f.term(other)}.`,
            'Elections and the consistency check compare this term.',
          ],
          keptAfterConflict: [
            `${self} kept the entries after a snapshot that conflicts with its log.`,
            `The snapshot ends with ${f.entry({ index, term })}, but ${self}’s entry there was from term ${f.term(other)}.`,
          ],
          uncommitted: [
            `${self} took a snapshot through entry ${f.index(index)}, though its commitIndex was ${f.index(other)}.`,
            'A new leader can still replace an entry that is not committed.',
          ],
        }) as const
      )[fault],
  },
  AppendsInOwnTerm: {
    name: 'new entries have the leader’s term',
    field: 'log',
    hint: 'Give each new entry the leader’s currentTerm.',
    describe: (self, { index, entryTerm, term }, f) => [
      `${self} appended entry ${f.index(index)} with term ${f.term(entryTerm)}, though it leads term ${f.term(term)}.`,
      'Another leader may have created a different entry with the same index and term.',
    ],
  },
  RequestMatchesLeader: {
    name: 'requests match the leader’s state',
    hint: 'Build the whole request under the lock, after checking that the server is still the leader.',
    describe: (self, { fault, peer, index, value, own }, f) =>
      fault === 'entry'
        ? [
            `${self}’s request to ${f.server(peer)} names ${f.entry({ index, term: value })}, which was not in its log as leader.`,
            own < 0
              ? 'Its log had no entry at that index.'
              : `Its entry at that index was from term ${f.term(own)}.`,
          ]
        : [
            `${self} sent ${f.server(peer)} leaderCommit ${f.index(index)}, though its own commitIndex was at most ${f.index(own)}.`,
            `${f.server(peer)} may apply entries that a later leader replaces.`,
          ],
  },
  CommitsOwnTerm: {
    name: 'leaders commit entries of their own term',
    field: 'commit',
    hint: 'Advance commitIndex to N only if log[N].term equals currentTerm.',
    describe: (self, { index, entryTerm, term }, f) => [
      `${self} committed ${f.entry({ index, term: entryTerm })} directly, though it leads term ${f.term(term)}.`,
      'An entry from an earlier term can be overwritten even when a majority stores it (Figure 8).',
    ],
  },
  CommitsOnMajority: {
    name: 'commitment needs a majority',
    field: 'commit',
    hint: 'Set matchIndex from the request that was acknowledged, not from the current log, and check the majority’s size.',
    describe: (self, { index, supporters, servers, isHarmless }, f) =>
      isHarmless
        ? [
            `${self} committed entry ${f.index(index)} before a majority had acknowledged it.`,
            `Of ${servers} servers, it could count only ${f.servers(supporters)}. Enough others had the entry, but their replies had not arrived.`,
          ]
        : [
            `${self} committed entry ${f.index(index)}, though no majority stored it.`,
            `Of ${pluralize(servers, 'server')}, ${supporters.length > 0 ? `only ${f.servers(supporters)}` : 'none'} had the entry.`,
          ],
  },
  ElectionSafety: {
    name: 'Election Safety',
    hint: 'Check how votes are granted and counted, and that a server stops sending as leader once it steps down.',
    describe: (self, { other, term }, f) => [
      `${self} and ${f.server(other)} both acted as leader in term ${f.term(term)}.`,
      'At most one leader can be elected in a term.',
    ],
  },
  LeaderAppendOnly: {
    name: 'Leader Append-Only',
    field: 'log',
    hint: 'Check every place that shortens the log, and which of them a leader can reach.',
    describe: (self, { first, last }, f) => [
      `${self} deleted or overwrote ${f.entries(first, last)} while it was leader.`,
      'A leader only appends to its log.',
    ],
  },
  LogMatching: {
    name: 'Log Matching',
    field: 'log',
    hint: 'Check how the AppendEntries handler uses prevLogIndex and prevLogTerm, and where it stores entries.',
    describe: (self, { other, index, term, differsBefore }, f) => [
      differsBefore
        ? `${self} has ${f.entry({ index, term })}, which ${f.server(other)} had after a different entry.`
        : `${self} has ${f.entry({ index, term })}, which ${f.server(other)} had with a different command.`,
      'Logs that share an entry’s index and term must be identical up to that entry.',
    ],
  },
  LeaderCompleteness: {
    name: 'Leader Completeness',
    hint: 'Check how votes compare logs, when the leader advances commitIndex, and that logs are saved.',
    describe: (self, { term, index, other }, f) => [
      `${self} became leader of term ${f.term(term)} without entry ${f.index(index)}, which ${f.server(other)} had committed.`,
      'It will overwrite that entry on the other servers.',
    ],
  },
  StateMachineSafety: {
    name: 'State Machine Safety',
    hint: 'Check when servers advance commitIndex, and the loop that applies entries.',
    describe: (self, { other, index, commands, terms }, f) =>
      terms === null
        ? [
            `${self} and ${f.server(other)} applied different commands at index ${f.index(index)}.`,
            `${self} applied ${quote(commands[0])}, and ${f.server(other)} applied ${quote(commands[1])}.`,
          ]
        : [
            `${self} and ${f.server(other)} committed different entries at index ${f.index(index)}.`,
            `One is from term ${f.term(terms[0])}, and the other from term ${f.term(terms[1])}.`,
          ],
  },
  NextIndexBacksOff: {
    name: 'nextIndex backs off',
    field: 'PrevLogIndex',
    hint: 'Decrease nextIndex when a follower rejects AppendEntries in the current term, and check the follower’s hint.',
    describe: (self, { follower, index, count }, f) => [
      `${self} never backed off below prevLogIndex ${f.index(index)}, though ${f.server(follower)} rejected ${count} requests in a row.`,
      `${f.server(follower)} cannot catch up until the leader finds an entry on which their logs agree.`,
    ],
  },
  HeartbeatResetsTimer: {
    name: 'heartbeats reset the election timer',
    hint: 'Reset the election timer on every AppendEntries from the current leader, even one that is rejected.',
    describe: (self, { peer, micros, interval }, f) => [
      `${self} timed out ${describeDuration(micros)} after hearing from its leader, ${f.server(peer)}.`,
      `Requests were arriving about every ${describeDuration(interval)}, so no election was needed.`,
    ],
  },
  TimerResetsOnlyForCause: {
    name: 'other events do not reset the election timer',
    hint: 'Reset the election timer only on granting a vote, starting an election, or hearing from the current leader.',
    describe: (self, { micros, count, longest }) => [
      `${self} waited ${describeDuration(micros)} without hearing from a leader, granting a vote or starting an election.`,
      `It refused ${pluralize(count, 'request')} meanwhile, which seems to have reset its timer. Undisturbed timeouts took at most ${describeDuration(longest)}.`,
    ],
  },
  ElectionsSucceed: {
    name: 'elections produce a leader',
    hint: 'Draw a new random timeout for each election, from a range much wider than a round trip, and check how votes are counted.',
    describe: (_, { cause, term, count }, f) => [
      `${count} elections in a row produced no leader, starting in term ${f.term(term)}.`,
      cause === 'splitVote'
        ? 'Each time, several candidates ran at once and split the vote.'
        : 'Each time, a candidate received votes from a majority but did not become leader.',
    ],
  },
  LeaderMakesProgress: {
    name: 'leaders replicate and commit',
    hint: 'Check which entries the leader sends, and that each reply updates matchIndex and then commitIndex.',
    describe: (self, { cause, index, count }, f) => [
      cause === 'uncommitted'
        ? `${self} never committed entry ${f.index(index)}, though a majority stored it.`
        : `${self} never replicated entry ${f.index(index)} to a majority, though a majority was replying.`,
      `It received ${count} more successful replies before its term or the trace ended.`,
    ],
  },
  FollowerLearnsCommit: {
    name: 'followers learn the commitIndex',
    field: 'commit',
    hint: 'Update commitIndex from leaderCommit on every successful AppendEntries, including heartbeats.',
    describe: (self, { commit, leaderCommit, count }, f) => [
      `${self} left its commitIndex at ${f.index(commit)}, though leaderCommit was ${f.index(leaderCommit)}.`,
      `It accepted ${count} requests that allowed it to advance.`,
    ],
  },
  AppliesCommittedEntries: {
    name: 'committed entries are applied',
    field: 'commit',
    hint: 'Wake the code that applies entries wherever commitIndex advances, and check that it is not blocked.',
    describe: (self, { index, count }, f) => [
      `${self} committed entry ${f.index(index)}, but never applied it.`,
      `It handled ${count} more events afterward.`,
    ],
  },
}
