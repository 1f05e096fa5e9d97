import { checkTraceLines } from '../../../../analysis/trace/testing/helpers.ts'
import { describeTraceProblem, type TraceProblemDescription } from '../problems.ts'

/** Checks a trace and describes each problem, with its line number. */
export function checkAndDescribeTrace(
  lines: readonly (string | object)[],
): (TraceProblemDescription & { line: number })[] {
  const { problems, names } = checkTraceLines(lines)
  return problems.map((problem) => ({ ...describeTraceProblem(problem, names), line: problem.line }))
}

/** A trace line without a timestamp. `listTraceProblems` uses the line's index as its time. */
export type TestTraceLine = Readonly<Record<string, unknown>>

/** Returns `start` lines for three followers with the same log and term. */
export const clusterStartLines = (log: readonly number[] = [], term = 1): TestTraceLine[] =>
  [1, 2, 3].map((node) => ({ node, event: 'start', term, vote: null, role: 'follower', commit: 0, log }))

/** Returns a line in which `node` receives `msg` from `peer`. `after` holds the state fields that changed. */
export const receiveLine = (
  node: number,
  peer: number,
  type: string,
  msg: TestTraceLine,
  reply: TestTraceLine | null,
  after: TestTraceLine = {},
): TestTraceLine => ({
  node,
  event: 'recv',
  peer,
  type,
  msg,
  reply,
  ...after,
})
/** Returns the `msg` field of a RequestVote trace line. */
export const requestVoteArgs = (Term: number, LastLogIndex: number, LastLogTerm: number) => ({
  Term,
  LastLogIndex,
  LastLogTerm,
})
/** Returns the `msg` field of an AppendEntries trace line. `prev` is `[index, term]`; `Entries` lists terms. */
export const appendEntriesArgs = (
  Term: number,
  prev: readonly [number, number],
  Entries: readonly number[],
  LeaderCommit = 0,
) => ({
  Term,
  PrevLogIndex: prev[0],
  PrevLogTerm: prev[1],
  Entries: Entries.map((term) => ({ Term: term })),
  LeaderCommit,
})
/** Returns a reply that grants a vote or accepts entries. */
export const successReply = (Term: number) => ({ Term, VoteGranted: true, Success: true })
/** Returns a reply that refuses a vote or rejects entries. */
export const rejectionReply = (Term: number) => ({ Term, VoteGranted: false, Success: false })
/** Returns two lines in which `node` becomes a candidate and then the leader of `term`. */
export const becomeLeaderLines = (node: number, term: number, more: TestTraceLine = {}): TestTraceLine[] => [
  { node, event: 'timeout', term, vote: node, role: 'candidate' },
  { node, event: 'state', role: 'leader', ...more },
]

/** Checks a trace and formats each problem as `line: sentence section`. */
export const listTraceProblems = (...lines: readonly TestTraceLine[]): string[] =>
  checkAndDescribeTrace(lines.map((line, i) => JSON.stringify({ t: i, ...line }))).map(
    ({ line, sentence, section }) => `${line}: ${sentence} ${section}`,
  )
