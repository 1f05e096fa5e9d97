import { range } from 'd3-array'
import type { TraceRuleId } from '../checks/finding.ts'
import {
  acceptLine,
  appendEntries,
  appendReply,
  applyLine,
  clusterStartLines,
  electionLines,
  receiveLine,
  rejectLine,
  requestVote,
  startLine,
  stateLine,
  type TestTraceLine,
  timeoutLine,
  voteReply,
} from './trace-builders.ts'

/** A trace that makes no progress, its only finding, and similar traces by title that must have none. */
interface ProgressExample {
  readonly finding: string
  readonly lines: readonly TestTraceLine[]
  readonly innocent: Readonly<Record<string, readonly TestTraceLine[]>>
}

const HEARTBEAT_MS = 100
const at = (ms: number, ...lines: readonly TestTraceLine[]) =>
  lines.map((line) => ({ t: 1000 * ms, ...line }))
const everyHeartbeat = (count: number, linesOf: (round: number) => TestTraceLine[]) =>
  range(count).flatMap((round) => at((round + 1) * HEARTBEAT_MS, ...linesOf(round)))

/** In six lines, S1 becomes leader of term 2 with the vote of S2. */
const S1_LEADS = at(0, ...clusterStartLines(), ...electionLines(1, 2, 2))
const S1_PROPOSES = [...S1_LEADS, { node: 1, event: 'propose', log: [2] }]

const S1_REPLACES_S3 = at(
  0,
  ...clusterStartLines({ term: 0 }),
  ...electionLines(3, 2, 1),
  ...electionLines(1, 2, 2),
)

const heartbeats = (count: number) =>
  everyHeartbeat(count, () => [acceptLine(2, 1, appendEntries(2)), receiveLine(1, 2, appendReply(2))])

const unheardHeartbeats = (count: number) =>
  everyHeartbeat(count, () => [2, 3].map((node) => acceptLine(node, 1, appendEntries(2), { term: 2 })))

/** In nine lines, S1 commits an entry with S2. Then a follower receives the same request `count` times. */
const afterCommit = (count: number, request: TestTraceLine) => [
  ...S1_PROPOSES,
  acceptLine(2, 1, appendEntries(2, [0, 0], [2]), { log: [2] }),
  receiveLine(1, 2, appendReply(2), { commit: 1 }),
  ...everyHeartbeat(count, () => [request]),
]

const loneElections = (count: number) => everyHeartbeat(count, (round) => [timeoutLine(3, round + 3)])

/** S1 and S2 depose each other in turn, each time long after the leader's only heartbeat, if there is one. */
const takeTurns = (count: number, hasHeartbeat: boolean) => [
  ...S1_LEADS,
  ...range(count).flatMap((round) => {
    const [leader, follower] = round % 2 === 0 ? [1, 2] : [2, 1]
    const requests = hasHeartbeat ? [acceptLine(follower, leader, appendEntries(round + 2))] : []
    return [
      ...at(500 * round + 10, ...requests),
      ...at(500 * (round + 1), ...electionLines(follower, leader, round + 3)),
    ]
  }),
]

/** S3 has none of the leader's eight entries, and rejects each request. */
function rejections(prevLogIndexOf: (round: number) => number, isHeard = (_round: number) => true) {
  const log = Array(8).fill(1)
  return [
    ...at(0, startLine(1, { log }), startLine(2, { log }), startLine(3), ...electionLines(1, 2, 2, [8, 1])),
    ...everyHeartbeat(8, (round) => [
      rejectLine(3, 1, appendEntries(2, [prevLogIndexOf(round), 1]), { term: 2 }),
      ...(isHeard(round) ? [receiveLine(1, 3, appendReply(2, false))] : []),
    ]),
  ]
}

const timeoutAfterHeartbeats = (delayMs: number) => [
  ...S1_LEADS,
  ...everyHeartbeat(5, () => [acceptLine(2, 1, appendEntries(2))]),
  ...at(5 * HEARTBEAT_MS + delayMs, timeoutLine(2, 3)),
]

/** S1 times out every 300 ms. Then it refuses S3, whose log is older, every 200 ms, before timing out again. */
const refusals = (count: number, timeoutMs: number) => [
  ...at(0, startLine(1, { log: [1] }), startLine(2, { log: [1] }), startLine(3)),
  ...[1, 2, 3].flatMap((i) => at(300 * i, timeoutLine(1, 1 + i))),
  ...range(count).flatMap((i) =>
    at(1100 + 200 * i, rejectLine(1, 3, requestVote(5 + i), { term: 5 + i, vote: null, role: 'follower' })),
  ),
  ...at(timeoutMs, timeoutLine(1, 5 + count)),
]

const failedElections = (count: number, linesOf: (term: number) => TestTraceLine[]) => [
  ...at(0, ...clusterStartLines()),
  ...range(count).flatMap((i) => at(300 * (i + 1), ...linesOf(i + 2))),
]
const splitVote = (term: number) => [
  timeoutLine(1, term),
  timeoutLine(2, term),
  rejectLine(1, 2, requestVote(term)),
  rejectLine(2, 1, requestVote(term)),
]
const grantedVote = (term: number) => [
  timeoutLine(1, term),
  acceptLine(2, 1, requestVote(term), { term, vote: 1 }),
]

/** S2 stores entry 1 and acknowledges twelve requests. Each reply leaves the leader at `commit`. */
const acknowledgments = (commit: number) => [
  ...S1_PROPOSES,
  ...everyHeartbeat(12, (round) => [
    acceptLine(2, 1, round === 0 ? appendEntries(2, [0, 0], [2]) : appendEntries(2, [1, 2], [], commit), {
      log: [2],
      commit: Math.min(round, commit),
    }),
    receiveLine(1, 2, appendReply(2), { commit }),
  ]),
]
const emptyHeartbeats = (count: number) => [...S1_PROPOSES, ...heartbeats(count)]

/** S2 has two entries, and receives heartbeats that match up to `prevLogIndex` and say that both are committed. */
const commitNotices = (count: number, prevLogIndex: number, commit: number, ...applies: TestTraceLine[]) => [
  ...at(0, startLine(2, { log: [1, 1] })),
  ...everyHeartbeat(count, (round) => [
    acceptLine(2, 1, appendEntries(1, [prevLogIndex, 1], [], 2), { commit }),
    ...(round === 0 ? applies : []),
  ]),
]

/** Examples for the rules that explain a lack of progress. */
export const PROGRESS_EXAMPLES: { readonly [Rule in TraceRuleId]?: readonly ProgressExample[] } = {
  NextIndexBacksOff: [
    {
      finding: '7 warning: S1 never lowered prevLogIndex below 8, though S3 rejected 8 requests in a row.',
      lines: rejections(() => 8),
      innocent: {
        'a leader that backs off one entry at a time': rejections((round) => 8 - round),
        'a leader that receives only the last rejection': rejections(
          () => 8,
          (round) => round === 7,
        ),
        'a leader that receives none of the rejections': [
          ...rejections(
            () => 8,
            () => false,
          ),
          acceptLine(2, 1, appendEntries(2, [8, 1])),
          receiveLine(1, 2, appendReply(2)),
        ],
      },
    },
  ],
  HeartbeatResetsTimer: [
    {
      finding: '12 warning: S2 timed out 20.0 ms after hearing from its leader, S1.',
      lines: timeoutAfterHeartbeats(20),
      innocent: { 'a timeout after the heartbeats have stopped': timeoutAfterHeartbeats(300) },
    },
  ],
  TimerResetsOnlyForCause: [
    {
      finding:
        '11 warning: S1 waited 1100.0 ms without hearing from a leader, granting a vote or starting an election.',
      lines: refusals(4, 2000),
      innocent: { 'a timer that fires on time despite a refused vote': refusals(1, 1200) },
    },
  ],
  ClusterMakesProgress: [
    {
      finding:
        '6 warning: From here on, no leader reached a majority, and too many servers fell silent to form one.',
      lines: [...S1_LEADS, ...loneElections(9)],
      innocent: {
        'a few unanswered elections': [...S1_LEADS, ...loneElections(3)],
        'servers that have crashed': [
          ...S1_LEADS,
          ...at(1, { node: 1, event: 'crash' }, { node: 2, event: 'crash' }),
          ...loneElections(9),
        ],
        'one server that is cut off while the others go on': [
          ...S1_LEADS,
          ...loneElections(9),
          ...at(1000, acceptLine(2, 1, appendEntries(2)), receiveLine(1, 2, appendReply(2))),
        ],
      },
    },
  ],
  ServerKeepsRunning: [
    {
      finding: '3 warning: S3 fell silent after this line, while the others went on.',
      lines: [...S1_LEADS, ...heartbeats(20)],
      innocent: {
        'a short silence': [...S1_LEADS, ...heartbeats(8)],
        'a server that has crashed': [...S1_LEADS, ...at(1, { node: 3, event: 'crash' }), ...heartbeats(20)],
      },
    },
    {
      finding: '6 warning: S3 fell silent after this line, while the others went on.',
      lines: [
        ...S1_REPLACES_S3,
        receiveLine(2, 3, appendEntries(1), { reply: appendReply(2, false).msg }),
        ...heartbeats(20),
      ],
      innocent: { 'a leader that is cut off': [...S1_REPLACES_S3, ...heartbeats(20)] },
    },
  ],
  ServerReceivesMessages: [
    {
      finding: '8 warning: S1 received nothing after this line, though it kept sending requests.',
      lines: [...S1_LEADS, ...heartbeats(1), ...unheardHeartbeats(20)],
      innocent: {
        'a few lost replies': [...S1_LEADS, ...heartbeats(1), ...unheardHeartbeats(8)],
        'a trace that does not record the arrival of replies': [...S1_LEADS, ...unheardHeartbeats(20)],
      },
    },
  ],
  FollowerCatchesUp: [
    {
      finding: '10 warning: S3 never caught up with its leader, S1.',
      lines: afterCommit(12, acceptLine(3, 1, appendEntries(2, [0, 0], [], 1), { term: 2 })),
      innocent: {
        'a follower that has only just been reached': afterCommit(
          3,
          acceptLine(3, 1, appendEntries(2, [0, 0], [], 1), { term: 2 }),
        ),
        'a follower that gets the entry': afterCommit(
          12,
          acceptLine(3, 1, appendEntries(2, [0, 0], [2], 1), { term: 2, log: [2], commit: 1 }),
        ),
      },
    },
  ],
  LeaderSendsCommit: [
    {
      finding: '10 warning: S1 committed entry 1, but never told S2, which stores it.',
      lines: afterCommit(8, acceptLine(2, 1, appendEntries(2, [1, 2]))),
      innocent: { 'a few late requests': afterCommit(2, acceptLine(2, 1, appendEntries(2, [1, 2]))) },
    },
  ],
  LeadersStayInOffice: [
    {
      finding: '8 warning: 5 leaders in a row were deposed by their own followers, starting in term 2.',
      lines: takeTurns(5, true),
      innocent: {
        'two changes of leader': takeTurns(2, true),
      },
    },
    {
      finding: '7 warning: 4 leaders in a row were deposed by their own followers, starting in term 2.',
      lines: takeTurns(4, false),
      innocent: { 'three leaders whose first heartbeat is lost': takeTurns(3, false) },
    },
  ],
  ElectionsSucceed: [
    {
      finding: '6 warning: 6 elections in a row produced no leader, starting in term 2.',
      lines: failedElections(6, splitVote),
      innocent: {
        'a few split votes': failedElections(3, splitVote),
        'an isolated server that keeps timing out': [
          ...failedElections(8, (term) => [timeoutLine(1, term)]),
          stateLine(2),
          stateLine(3),
        ],
      },
    },
    {
      finding: '5 warning: 7 elections in a row produced no leader, starting in term 2.',
      lines: failedElections(7, (term) => [...grantedVote(term), receiveLine(1, 2, voteReply(term))]),
      innocent: { 'elections whose votes are lost': failedElections(7, grantedVote) },
    },
  ],
  LeaderMakesProgress: [
    {
      finding: '9 warning: S1 never committed entry 1, though a majority stored it.',
      lines: acknowledgments(0),
      innocent: {
        'a leader that commits the entry': acknowledgments(1),
        'a leader that cannot commit an entry from an earlier term': [
          ...at(0, ...clusterStartLines({ log: [1] }), ...electionLines(1, 2, 2, [1, 1])),
          ...everyHeartbeat(12, () => [
            acceptLine(2, 1, appendEntries(2, [1, 1])),
            receiveLine(1, 2, appendReply(2)),
          ]),
        ],
      },
    },
    {
      finding: '9 warning: S1 never replicated entry 1 to a majority, though a majority was replying.',
      lines: emptyHeartbeats(12),
      innocent: { 'a trace that ends before the entry is sent': emptyHeartbeats(2) },
    },
  ],
  FollowerLearnsCommit: [
    {
      finding: '6 warning: S2 left its commitIndex at 0, though leaderCommit was 2.',
      lines: commitNotices(8, 2, 0),
      innocent: { 'a follower that commits only as far as the requests match': commitNotices(8, 1, 1) },
    },
  ],
  AppliesCommittedEntries: [
    {
      finding: '4 warning: S2 committed entry 2, but never applied it.',
      lines: commitNotices(12, 2, 2, applyLine(2, 1)),
      innocent: {
        'a trace that ends before the entry is applied': commitNotices(2, 2, 2, applyLine(2, 1)),
        'a first entry that may be a no-op': [...commitNotices(12, 1, 1), applyLine(1, 2)],
      },
    },
  ],
}
