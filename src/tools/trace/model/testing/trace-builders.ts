import { checkTrace } from '../checks/checker.ts'
import type { TraceMapping } from '../normalize/conventions.ts'
import { buildTraceReport, describeTraceFinding, type TraceReport } from '../text/report.ts'
import { parseTraceLines } from './helpers.ts'

/** A trace line as a JSON object. */
export type TestTraceLine = Readonly<Record<string, unknown>>

/** Parses and checks a trace, and returns its report. */
export const reportOnTrace = (lines: readonly (string | object)[], mapping?: TraceMapping): TraceReport =>
  buildTraceReport(parseTraceLines(lines, mapping))

/** Checks a trace and formats every finding, without grouping, as `line severity: sentence`. */
export function listTraceFindings(lines: readonly (string | object)[], mapping?: TraceMapping): string[] {
  const trace = parseTraceLines(lines, mapping)
  return checkTrace(trace).findings.map(
    (finding) => `${finding.line} ${finding.severity}: ${describeTraceFinding(trace, finding).sentence}`,
  )
}

/** Like `listTraceFindings`, but leaves out the warnings. */
export const listTraceProblems = (lines: readonly (string | object)[], mapping?: TraceMapping): string[] =>
  listTraceFindings(lines, mapping).filter((finding) => !/^\d+ warning/.test(finding))

/** Returns the `start` line of a follower. `state` overrides its fields. */
export const startLine = (node: number, state: TestTraceLine = {}): TestTraceLine => ({
  node,
  event: 'start',
  term: 1,
  vote: null,
  role: 'follower',
  commit: 0,
  log: [],
  ...state,
})

/** Returns `start` lines for three followers with the same state. */
export const clusterStartLines = (state: TestTraceLine = {}): TestTraceLine[] =>
  [1, 2, 3].map((node) => startLine(node, state))

/** Returns a line that only reports changed state. */
export const stateLine = (node: number, state: TestTraceLine = {}): TestTraceLine => ({
  node,
  event: 'state',
  ...state,
})

/** Returns a line in which `node` applies an entry. */
export const applyLine = (node: number, index: number, command?: string): TestTraceLine => ({
  node,
  event: 'apply',
  index,
  command,
})

/** Returns a line in which `node` starts the election for `term`. */
export const timeoutLine = (node: number, term: number): TestTraceLine => ({
  node,
  event: 'timeout',
  term,
  vote: node,
  role: 'candidate',
})

/** The `type` and `msg` fields of a trace line. */
interface TestMessage {
  readonly type: string
  readonly msg: TestTraceLine
}

/** Returns a line in which `node` sends a message to `peer`. */
export const sendLine = (node: number, peer: number, message: TestMessage): TestTraceLine => ({
  node,
  event: 'send',
  peer,
  ...message,
})

/** Returns a line in which `node` receives a message from `peer`. `after` holds the fields that changed. */
export const receiveLine = (
  node: number,
  peer: number,
  message: TestMessage,
  after: TestTraceLine = {},
): TestTraceLine => ({ node, event: 'recv', peer, ...message, ...after })

/** Like `receiveLine`, with a reply in the request's term that grants the vote or accepts the entries. */
export const acceptLine: typeof receiveLine = (node, peer, request, after) =>
  receiveLine(node, peer, request, { reply: replyTo(request, true), ...after })

/** Like `receiveLine`, with a reply in the request's term that refuses the vote or rejects the entries. */
export const rejectLine: typeof receiveLine = (node, peer, request, after) =>
  receiveLine(node, peer, request, { reply: replyTo(request, false), ...after })

const replyTo = ({ type, msg }: TestMessage, outcome: boolean) =>
  (type === 'RequestVote' ? voteReply : appendReply)(Number(msg['Term']), outcome).msg

type IndexAndTerm = readonly [index: number, term: number]

/** Returns a RequestVote from a candidate whose log ends with `last`. */
export const requestVote = (Term: number, last: IndexAndTerm = [0, 0]): TestMessage => ({
  type: 'RequestVote',
  msg: { Term, LastLogIndex: last[0], LastLogTerm: last[1] },
})

/** Returns an AppendEntries whose entries have the given terms. */
export const appendEntries = (
  Term: number,
  prev: IndexAndTerm = [0, 0],
  entryTerms: readonly number[] = [],
  LeaderCommit = 0,
): TestMessage => ({
  type: 'AppendEntries',
  msg: {
    Term,
    PrevLogIndex: prev[0],
    PrevLogTerm: prev[1],
    Entries: entryTerms.map((term) => ({ Term: term })),
    LeaderCommit,
  },
})

/** Returns an InstallSnapshot whose snapshot ends with `last`. */
export const installSnapshot = (Term: number, last: IndexAndTerm): TestMessage => ({
  type: 'InstallSnapshot',
  msg: { Term, LastIncludedIndex: last[0], LastIncludedTerm: last[1] },
})

/** Returns a reply to RequestVote. */
export const voteReply = (Term: number, VoteGranted = true): TestMessage => ({
  type: 'RequestVoteReply',
  msg: { Term, VoteGranted },
})

/** Returns a reply to AppendEntries. */
export const appendReply = (Term: number, Success = true): TestMessage => ({
  type: 'AppendEntriesReply',
  msg: { Term, Success },
})

/** Returns three lines in which `node`, whose log ends with `last`, wins `term` with the vote of `voter`. */
export const electionLines = (
  node: number,
  voter: number,
  term: number,
  last?: IndexAndTerm,
): TestTraceLine[] => [
  timeoutLine(node, term),
  acceptLine(voter, node, requestVote(term, last), { term, vote: node, role: 'follower' }),
  receiveLine(node, voter, voteReply(term), { role: 'leader' }),
]
