import { checkTraceLines } from '../../../../analysis/trace/testing/test-kit.ts'
import { type ToldProblem, tellProblem } from '../problems.ts'

/** Checks a trace and describes each problem, with its line number. */
export function problemsIn(lines: readonly (string | object)[]): (ToldProblem & { line: number })[] {
  const { problems, names } = checkTraceLines(lines)
  return problems.map((problem) => ({ ...tellProblem(problem, names), line: problem.line }))
}

/** A line of a trace. The time is the line's place. */
export type Line = Readonly<Record<string, unknown>>

/** Three servers that start with the same log in term 1. */
export const start = (log: readonly number[] = [], term = 1): Line[] =>
  [1, 2, 3].map((node) => ({ node, event: 'start', term, vote: null, role: 'follower', commit: 0, log }))

export const recv = (
  node: number,
  peer: number,
  type: string,
  msg: Line,
  reply: Line | null,
  after: Line = {},
): Line => ({
  node,
  event: 'recv',
  peer,
  type,
  msg,
  reply,
  ...after,
})
export const vote = (Term: number, LastLogIndex: number, LastLogTerm: number) => ({
  Term,
  LastLogIndex,
  LastLogTerm,
})
export const append = (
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
export const yes = (Term: number) => ({ Term, VoteGranted: true, Success: true })
export const no = (Term: number) => ({ Term, VoteGranted: false, Success: false })
export const leads = (node: number, term: number, more: Line = {}): Line[] => [
  { node, event: 'timeout', term, vote: node, role: 'candidate' },
  { node, event: 'state', role: 'leader', ...more },
]

/** `line: sentence section` of each problem. */
export const found = (...lines: readonly Line[]): string[] =>
  problemsIn(lines.map((line, i) => JSON.stringify({ t: i, ...line }))).map(
    ({ line, sentence, section }) => `${line}: ${sentence} ${section}`,
  )
