import type { TraceRuleId } from '../checks/finding.ts'
import {
  acceptLine,
  appendEntries,
  appendReply,
  applyLine,
  clusterStartLines,
  electionLines,
  installSnapshot,
  receiveLine,
  rejectLine,
  requestVote,
  sendLine,
  startLine,
  stateLine,
  type TestTraceLine,
  timeoutLine,
  voteReply,
} from './trace-builders.ts'

/** A finding in the format of `listTraceFindings`, and a trace that produces it. */
type RuleExample = readonly [finding: string, lines: readonly TestTraceLine[]]

const EMPTY = clusterStartLines()
const ONE_ENTRY = clusterStartLines({ log: [1] })
const THREE_ENTRIES = clusterStartLines({ log: [1, 1, 1] })
const COMMITTED = clusterStartLines({ log: [1, 1, 1], commit: 3 })
const COMPACTED = clusterStartLines({ term: 3, commit: 4, snap: [4, 3] })
/** In six lines, S1 becomes leader of term 2 with the vote of S2. */
const S1_LEADS = [...EMPTY, ...electionLines(1, 2, 2)]
const S1_LEADS_WITH_ENTRY = [...ONE_ENTRY, ...electionLines(1, 2, 2, [1, 1])]
const ALL_MATCH_OLD_ENTRY = [
  ...S1_LEADS_WITH_ENTRY,
  ...[2, 3].map((node) => acceptLine(node, 1, appendEntries(2, [1, 1]), { term: 2 })),
]
const S2_VOTES_FOR_S3 = acceptLine(2, 3, requestVote(2), { term: 2, vote: 3 })
const S1_PROPOSES = { node: 1, event: 'propose', log: [2] }
const S2_STORES = acceptLine(2, 1, appendEntries(2, [0, 0], [2]), { log: [2] })

/** Violations of the rules in Figure 2 for all servers and for elections. */
export const SERVER_RULE_EXAMPLES = {
  TermIncreases: [
    [
      '4 problem: S3 went from term 4 back to term 3.',
      [...clusterStartLines({ term: 4 }), stateLine(3, { term: 3 })],
    ],
    [
      '5 problem: S2 restarted in term 1, though it had reached term 2.',
      [...ONE_ENTRY, acceptLine(2, 1, appendEntries(2), { term: 2 }), startLine(2, { log: [1] })],
    ],
  ],
  VoteIsKept: [
    [
      '7 problem: S2 cleared its vote for S1 without leaving term 2.',
      [...S1_LEADS, rejectLine(2, 3, requestVote(2), { vote: null })],
    ],
    [
      '7 warning: S2 cleared its vote for S1 without leaving term 2.',
      [...S1_LEADS, acceptLine(2, 1, appendEntries(2), { vote: null })],
    ],
    [
      '6 problem: S2 lost its vote for S3 in term 2 when it restarted.',
      [...EMPTY, S2_VOTES_FOR_S3, { node: 2, event: 'crash' }, startLine(2, { term: 2 })],
    ],
    [
      '7 warning: S1 cleared its vote for itself without leaving term 2.',
      [...S1_LEADS, stateLine(1, { vote: null })],
    ],
  ],
  LogIsKept: [
    [
      '10 problem: S2 lost entry 1 when it restarted.',
      [
        ...S1_LEADS,
        S1_PROPOSES,
        S2_STORES,
        acceptLine(2, 3, requestVote(3, [1, 2]), { term: 3, vote: 3 }),
        startLine(2, { term: 3, vote: 3 }),
      ],
    ],
    [
      '9 problem: S2 lost entry 1 when it restarted.',
      [...S1_LEADS, S1_PROPOSES, S2_STORES, startLine(2, { term: 2, vote: 1 })],
    ],
  ],
  StartsAsFollower: [
    [
      '7 warning: S1 restarted as a leader.',
      [...S1_LEADS, startLine(1, { term: 2, vote: 1, role: 'leader' })],
    ],
  ],
  AdoptsHigherTerm: [
    [
      '7 problem: S1 stayed in term 2, though S3’s AppendEntries reply has term 4.',
      [...S1_LEADS, receiveLine(1, 3, appendReply(4, false), { role: 'follower', vote: null })],
    ],
    [
      '4 problem: S2 stayed in term 1, though S1’s AppendEntries has term 2.',
      [...EMPTY, receiveLine(2, 1, appendEntries(2), { reply: appendReply(1).msg })],
    ],
    [
      '9 warning: S1 stayed in term 2, though S3’s AppendEntries reply has term 5.',
      [
        ...S1_LEADS,
        timeoutLine(3, 5),
        receiveLine(3, 1, appendEntries(2), { reply: appendReply(5, false).msg }),
        receiveLine(1, 3, appendReply(5, false)),
        S1_PROPOSES,
      ],
    ],
  ],
  CommitIndexIncreases: [
    [
      '4 warning: S2 lowered its commitIndex from 3 to 1.',
      [...COMMITTED, acceptLine(2, 1, appendEntries(1, [1, 1], [], 3), { commit: 1 })],
    ],
  ],
  AppliesCommitted: [
    [
      '4 problem: S1 applied entry 1, though its commitIndex was 0.',
      [...ONE_ENTRY, applyLine(1, 1), stateLine(1)],
    ],
  ],
  AppliesInOrder: [
    [
      '5 problem: S1 applied entry 3 right after entry 1.',
      [...COMMITTED, applyLine(1, 1), applyLine(1, 3), applyLine(1, 2)],
    ],
    [
      '6 problem: S1 applied entry 2 twice.',
      [...COMMITTED, applyLine(1, 1), applyLine(1, 2), applyLine(1, 2)],
    ],
    [
      '8 problem: S1 applied entry 3 twice.',
      [
        ...COMMITTED,
        ...[1, 2, 3].map((index) => applyLine(1, index)),
        acceptLine(1, 2, appendEntries(2, [3, 1], [], 2), { term: 2, commit: 2 }),
        applyLine(1, 3),
        acceptLine(1, 2, appendEntries(2, [3, 1], [], 3), { commit: 3 }),
      ],
    ],
  ],
  RejectsStaleTerm: [
    [
      '4 problem: S2 accepted S1’s InstallSnapshot from term 2, though it was already in term 3.',
      [
        ...clusterStartLines({ term: 3 }),
        acceptLine(2, 1, installSnapshot(2, [3, 1]), { snap: [3, 1], log: [], commit: 3 }),
      ],
    ],
  ],
  VotesOncePerTerm: [
    [
      '5 problem: S2 voted for S1 in term 2, though it had voted for S3.',
      [...EMPTY, S2_VOTES_FOR_S3, acceptLine(2, 1, requestVote(2), { vote: 1 })],
    ],
    [
      '7 problem: S1 voted for S3 in term 2, though it had voted for itself.',
      [...S1_LEADS, acceptLine(1, 3, requestVote(2), { vote: 3 })],
    ],
  ],
  VotesForUpToDateLog: [
    [
      '4 problem: S2 voted for S3, though S2’s log is more up-to-date.',
      [...THREE_ENTRIES, acceptLine(2, 3, requestVote(2, [1, 1]), { term: 2, vote: 3 })],
    ],
    [
      '4 problem: S1 voted for S3, though S1’s log is more up-to-date.',
      [...COMPACTED, acceptLine(1, 3, requestVote(4, [9, 2]), { term: 4, vote: 3 })],
    ],
  ],
  RecordsVote: [
    [
      '5 problem: S1 voted for S3 in term 2, but did not record the vote in votedFor.',
      [...EMPTY, S2_VOTES_FOR_S3, acceptLine(1, 3, requestVote(2), { term: 2, vote: null })],
    ],
  ],
  GrantsVote: [
    [
      '4 warning: S2 refused to vote for S3 in term 2, though Figure 2 says to grant the vote.',
      [...EMPTY, rejectLine(2, 3, requestVote(2), { term: 2 })],
    ],
  ],
  ElectionIncrementsTerm: [
    [
      '5 warning: S3 started an election without advancing beyond term 2.',
      [
        ...EMPTY,
        acceptLine(3, 1, appendEntries(2), { term: 2 }),
        timeoutLine(3, 2),
        sendLine(3, 1, requestVote(2)),
      ],
    ],
  ],
  VotesForItself: [
    [
      '4 problem: S3 asked for votes in term 2, but did not record its own vote in votedFor.',
      [...EMPTY, { ...timeoutLine(3, 2), vote: null }, sendLine(3, 2, requestVote(2)), S2_VOTES_FOR_S3],
    ],
    [
      '5 problem: S3 asked for votes in term 2, but did not record its own vote in votedFor.',
      [...EMPTY, stateLine(1), { ...timeoutLine(3, 2), vote: null }, S2_VOTES_FOR_S3],
    ],
    [
      '4 warning: S3 asked for votes in term 2, but did not record its own vote in votedFor.',
      [...EMPTY, { ...timeoutLine(3, 2), vote: null }, S2_VOTES_FOR_S3, rejectLine(3, 1, requestVote(2))],
    ],
  ],
  LeaderStartsNoElection: [
    [
      '7 warning: S1 started an election while it was the leader of term 2.',
      [...S1_LEADS, timeoutLine(1, 3)],
    ],
  ],
  NewTermClearsVote: [
    [
      '7 warning: S2 entered term 3, but its votedFor still names S1, from an earlier term.',
      [...S1_LEADS, rejectLine(2, 3, requestVote(3), { term: 3 })],
    ],
  ],
  RepliesWithCurrentTerm: [
    [
      '4 warning: S2’s RequestVote reply to S3 has term 1, though S2 was in term 2.',
      [...EMPTY, { ...S2_VOTES_FOR_S3, reply: voteReply(1).msg }],
    ],
    [
      '7 warning: S2’s AppendEntries reply to S3 has term 1, though S2 was in term 2.',
      [...S1_LEADS, rejectLine(2, 3, appendEntries(1))],
    ],
  ],
  RequestVoteMatchesLog: [
    [
      '5 problem: S3’s RequestVote says that its log ends with entry 2 from term 1, but the log ends with entry 1 from term 1.',
      [...ONE_ENTRY, timeoutLine(3, 2), sendLine(3, 1, requestVote(2, [2, 1]))],
    ],
  ],
  ElectedByMajority: [
    [
      '5 problem: S1 became leader of term 2 without a majority of votes.',
      [...EMPTY, timeoutLine(1, 2), stateLine(1, { role: 'leader' }), stateLine(2), stateLine(3)],
    ],
    [
      '7 problem: S1 remained leader when it moved to term 3.',
      [...S1_LEADS, acceptLine(1, 3, requestVote(3), { term: 3, vote: 3 })],
    ],
  ],
  ElectedAsCandidate: [
    [
      '7 warning: S1 went from follower to leader within term 2.',
      [
        ...S1_LEADS.slice(0, 5),
        startLine(1, { term: 2, vote: 1 }),
        receiveLine(1, 2, voteReply(2), { role: 'leader' }),
      ],
    ],
  ],
  CandidateStepsDown: [
    [
      '8 warning: S3 remained a candidate after receiving S1’s AppendEntries in term 2.',
      [...S1_LEADS, timeoutLine(3, 2), acceptLine(3, 1, appendEntries(2))],
    ],
  ],
} satisfies { readonly [Rule in TraceRuleId]?: readonly RuleExample[] }

/** Violations of the rules in Figures 2 and 13 for followers and leaders, and of the properties in Figure 3. */
export const LOG_RULE_EXAMPLES = {
  ConsistencyCheck: [
    [
      '4 problem: S2 accepted S1’s AppendEntries, though S2’s log does not match at prevLogIndex.',
      [...ONE_ENTRY, acceptLine(2, 1, appendEntries(2, [3, 1], [2]), { term: 2, log: [1, 2] })],
    ],
    [
      '4 problem: S3 accepted S1’s AppendEntries, though S3’s log does not match at prevLogIndex.',
      [...ONE_ENTRY, acceptLine(3, 1, appendEntries(3, [1, 2], [3]), { term: 3, log: [1, 3] })],
    ],
    [
      '4 problem: S1 accepted S2’s AppendEntries, though S1’s log does not match at prevLogIndex.',
      [...COMPACTED, acceptLine(1, 2, appendEntries(4, [4, 2], [4]), { term: 4, log: [4] })],
    ],
  ],
  AcceptsMatchingEntries: [
    [
      '4 warning: S2 rejected S1’s AppendEntries, though S2’s log matches at prevLogIndex.',
      [...ONE_ENTRY, rejectLine(2, 1, appendEntries(1, [1, 1], [1]))],
    ],
  ],
  DeletesOnlyConflicts: [
    [
      '4 problem: S2 deleted entries 2–3, though S1’s request showed no conflict there.',
      [...THREE_ENTRIES, acceptLine(2, 1, appendEntries(1, [0, 0], [1]), { log: [1] })],
    ],
    [
      '4 problem: S2 deleted entries 2–3 when it installed a snapshot whose last entry was already in its log.',
      [...COMMITTED, acceptLine(2, 1, installSnapshot(1, [1, 1]), { snap: [1, 1], log: [], commit: 1 })],
    ],
    [
      '5 problem: S2 deleted entry 2 when it installed a snapshot whose last entry was already in its log.',
      [
        ...clusterStartLines({ log: [1], commit: 1 }),
        acceptLine(2, 1, appendEntries(1, [1, 1], [1]), { log: [1, 1] }),
        acceptLine(2, 1, installSnapshot(1, [1, 1]), { snap: [1, 1], log: [] }),
      ],
    ],
  ],
  StoresEntries: [
    [
      '4 problem: S2 acknowledged entry 3 from term 1, but does not have it.',
      [...ONE_ENTRY, acceptLine(2, 1, appendEntries(1, [1, 1], [1, 1]), { log: [1, 1] })],
    ],
    [
      '4 problem: S2 replaced a conflicting entry, but kept entry 3 from term 1, which followed it.',
      [...THREE_ENTRIES, acceptLine(2, 1, appendEntries(2, [1, 1], [2]), { term: 2, log: [1, 2, 1] })],
    ],
  ],
  AppendsOnlyLeaderEntries: [
    [
      '4 problem: S2 appended a command at index 1, though it is not the leader.',
      [...EMPTY, { node: 2, event: 'propose', log: [1] }],
    ],
    [
      '9 problem: S2 appended entry 2 from term 2, though the leader’s request has no entry at that index.',
      [...S1_LEADS, S1_PROPOSES, S2_STORES, { ...S2_STORES, log: [2, 2] }],
    ],
  ],
  FollowerCommitIndex: [
    [
      '4 problem: S2 advanced its commitIndex to 2, though S1’s request allows at most 1.',
      [...THREE_ENTRIES, acceptLine(2, 1, appendEntries(2, [1, 1], [], 3), { term: 2, commit: 2 })],
    ],
  ],
  SnapshotIsCommitted: [
    [
      '4 problem: S2’s snapshot records term 2 for entry 3, but that entry is from term 1.',
      [...EMPTY, acceptLine(2, 1, installSnapshot(2, [3, 1]), { term: 2, snap: [3, 2], log: [], commit: 3 })],
    ],
    [
      '4 problem: S2 took a snapshot through entry 2, though its commitIndex was 1.',
      [...clusterStartLines({ log: [1, 1], commit: 1 }), stateLine(2, { snap: [2, 1], log: [] })],
    ],
  ],
  AppendsInOwnTerm: [
    [
      '7 problem: S1 appended entry 2 with term 1, though it is the leader of term 2.',
      [...S1_LEADS_WITH_ENTRY, { ...S1_PROPOSES, log: [1, 1] }],
    ],
  ],
  OnlyLeaderSendsRequests: [
    [
      '8 problem: S1 sent AppendEntries in term 3, though it had stepped down on entering that term.',
      [
        ...S1_LEADS,
        receiveLine(1, 3, appendReply(3, false), { term: 3, vote: null, role: 'follower' }),
        sendLine(1, 2, appendEntries(3)),
      ],
    ],
  ],
  RequestMatchesLeader: [
    [
      '8 problem: S1’s request to S3 refers to entry 1 from term 2, which was not in S1’s log while it was leader.',
      [
        ...S1_LEADS_WITH_ENTRY,
        { ...S1_PROPOSES, log: [1, 2] },
        sendLine(1, 3, appendEntries(2, [0, 0], [2])),
      ],
    ],
    [
      '7 problem: S1 sent S3 a leaderCommit of 1, though its own commitIndex was at most 0.',
      [...S1_LEADS_WITH_ENTRY, sendLine(1, 3, appendEntries(2, [1, 1], [], 1)), stateLine(1)],
    ],
  ],
  CommitsOwnTerm: [
    [
      '7 problem: S2 committed entry 3 from term 1 directly, though it is the leader of term 2.',
      [
        ...COMMITTED.slice(0, 1),
        ...THREE_ENTRIES.slice(1),
        ...electionLines(2, 3, 2, [3, 1]),
        stateLine(2, { commit: 3 }),
      ],
    ],
    [
      '10 warning: S1 committed entry 1 from term 1 directly, though it is the leader of term 2.',
      [
        ...ALL_MATCH_OLD_ENTRY,
        receiveLine(1, 3, appendReply(2)),
        receiveLine(1, 2, appendReply(2), { commit: 1 }),
      ],
    ],
    [
      '9 problem: S1 committed entry 1 from term 1 directly, though it is the leader of term 2.',
      [...ALL_MATCH_OLD_ENTRY, receiveLine(1, 2, appendReply(2), { commit: 1 })],
    ],
    [
      '8 problem: S1 committed entry 1 from term 1 directly, though it is the leader of term 2.',
      [
        ...S1_LEADS_WITH_ENTRY,
        acceptLine(2, 1, appendEntries(2, [1, 1])),
        receiveLine(1, 2, appendReply(2), { commit: 1 }),
      ],
    ],
  ],
  CommitsOnMajority: [
    [
      '8 problem: S1 committed entry 1, though it was not stored on a majority.',
      [...S1_LEADS, S1_PROPOSES, stateLine(1, { commit: 1 }), S2_STORES],
    ],
  ],
  ElectionSafety: [
    [
      '7 consequence: S2 and S1 both acted as leader in term 2.',
      [...EMPTY, ...[1, 2].flatMap((node) => [timeoutLine(node, 2), stateLine(node, { role: 'leader' })])],
    ],
    [
      '2 consequence: S3 and S1 both acted as leader in term 2.',
      [1, 3].map((node) => stateLine(node, { term: 2, role: 'leader' })),
    ],
  ],
  LeaderAppendOnly: [
    [
      '8 problem: S1 deleted or overwrote entry 1 while it was leader.',
      [...S1_LEADS, S1_PROPOSES, stateLine(1, { log: [] })],
    ],
  ],
  LogMatching: [
    [
      '2 consequence: S2 has entry 1 from term 1, but in S1’s log that entry held a different command.',
      [startLine(1, { log: [[1, 'x']] }), startLine(2, { log: [[1, 'y']] })],
    ],
    [
      '2 consequence: S2 has entry 2 from term 3, but in S1’s log that entry was preceded by a different entry.',
      [startLine(1, { term: 3, log: [1, 3] }), startLine(2, { term: 3, log: [2, 3] })],
    ],
  ],
  LeaderCompleteness: [
    [
      '6 consequence: S1 became leader of term 2 without entry 1, which S3 had committed.',
      [startLine(1), startLine(2), startLine(3, { log: [1], commit: 1 }), ...electionLines(1, 2, 2)],
    ],
  ],
  StateMachineSafety: [
    [
      '5 consequence: S2 and S1 applied different commands at index 1.',
      [...COMMITTED, applyLine(1, 1, 'x'), applyLine(2, 1, 'y')],
    ],
    [
      '3 consequence: S2 and S1 committed different entries at index 1.',
      [
        startLine(1, { log: [1], commit: 1 }),
        startLine(2, { term: 2, log: [2] }),
        acceptLine(2, 3, appendEntries(2, [1, 2], [], 1), { commit: 1 }),
      ],
    ],
  ],
} satisfies { readonly [Rule in TraceRuleId]?: readonly RuleExample[] }
