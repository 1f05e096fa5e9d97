import { checkTraceLines } from '../../../../analysis/trace/testing/test-kit.ts'
import { describeTraceProblem, type TraceProblemDescription } from '../problems.ts'

/** Checks a trace and describes each problem, with its line number. */
export function checkAndDescribeTrace(
  lines: readonly (string | object)[],
): (TraceProblemDescription & { line: number })[] {
  const { problems, names } = checkTraceLines(lines)
  return problems.map((problem) => ({ ...describeTraceProblem(problem, names), line: problem.line }))
}

/** A line of a trace. The time is the line's place. */
export type TestTraceLine = Readonly<Record<string, unknown>>

/** Three servers that start with the same log in term 1. */
export const clusterStartLines = (log: readonly number[] = [], term = 1): TestTraceLine[] =>
  [1, 2, 3].map((node) => ({ node, event: 'start', term, vote: null, role: 'follower', commit: 0, log }))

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
export const requestVoteArgs = (Term: number, LastLogIndex: number, LastLogTerm: number) => ({
  Term,
  LastLogIndex,
  LastLogTerm,
})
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
export const successReply = (Term: number) => ({ Term, VoteGranted: true, Success: true })
export const rejectionReply = (Term: number) => ({ Term, VoteGranted: false, Success: false })
export const becomeLeaderLines = (node: number, term: number, more: TestTraceLine = {}): TestTraceLine[] => [
  { node, event: 'timeout', term, vote: node, role: 'candidate' },
  { node, event: 'state', role: 'leader', ...more },
]

/** `line: sentence section` of each problem. */
export const listTraceProblems = (...lines: readonly TestTraceLine[]): string[] =>
  checkAndDescribeTrace(lines.map((line, i) => JSON.stringify({ t: i, ...line }))).map(
    ({ line, sentence, section }) => `${line}: ${sentence} ${section}`,
  )
