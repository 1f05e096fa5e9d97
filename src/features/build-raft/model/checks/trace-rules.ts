// Applies the trace checker to a run of a learner's program, and follows a finding back to a line of that program.

import {
  checkTrace,
  DEFAULT_TRACE_CONVENTIONS,
  type ParsedTrace,
  TRACE_RULES,
  type TraceFinding,
  type TraceOutputLine,
  TraceParser,
  type TraceRuleId,
} from '../../../trace/model/index.ts'
import type { HandlerStep } from '../cluster/program-cluster.ts'
import type { LineEffect } from '../sandbox/handler-call.ts'
import { STAGE } from './stage.ts'

const { vote, heartbeats, replicate, repair, keepCommitted, crash } = STAGE

/**
 * The stage from which each rule counts, and the effect whose line is at fault. The rules that are left out guess at
 * timers, disks, ignored messages or progress, which the handler rules and the goals test exactly.
 */
const STAGED_TRACE_RULES: {
  readonly [Rule in TraceRuleId]?: readonly [stage: number, blames: LineEffect | 'send' | 'first' | 'last']
} = {
  TermIncreases: [vote, 'currentTerm'],
  VoteIsKept: [vote, 'votedFor'],
  NewTermClearsVote: [vote, 'currentTerm'],
  RejectsStaleTerm: [vote, 'first'],
  RepliesWithCurrentTerm: [vote, 'last'],
  VotesOncePerTerm: [vote, 'votedFor'],
  RecordsVote: [vote, 'last'],
  GrantsVote: [vote, 'last'],
  ElectedByMajority: [vote, 'role'],
  ElectedAsCandidate: [vote, 'role'],
  ElectionSafety: [vote, 'role'],
  CandidateStepsDown: [heartbeats, 'first'],
  AppendsInOwnTerm: [replicate, 'log'],
  CommitsOnMajority: [replicate, 'commitIndex'],
  CommitIndexIncreases: [replicate, 'commitIndex'],
  LeaderAppendOnly: [replicate, 'truncate'],
  StateMachineSafety: [replicate, 'commitIndex'],
  RequestMatchesLeader: [replicate, 'send'],
  StoresEntries: [replicate, 'log'],
  AppendsOnlyLeaderEntries: [replicate, 'log'],
  FollowerCommitIndex: [replicate, 'commitIndex'],
  LogMatching: [replicate, 'log'],
  ConsistencyCheck: [repair, 'last'],
  AcceptsMatchingEntries: [repair, 'last'],
  DeletesOnlyConflicts: [repair, 'truncate'],
  RequestVoteMatchesLog: [keepCommitted, 'send'],
  VotesForUpToDateLog: [keepCommitted, 'votedFor'],
  CommitsOwnTerm: [keepCommitted, 'commitIndex'],
  LeaderCompleteness: [keepCommitted, 'role'],
  StartsAsFollower: [crash, 'role'],
}

/** A line of a run's trace, and the latest call of a handler on its server. */
export interface TracedCall {
  readonly output: TraceOutputLine
  readonly step: HandlerStep
}

/** A violation of one of the trace checker's rules. `line` is in the program, and `trace` has what describing it takes. */
export interface TracedFinding {
  readonly finding: TraceFinding
  readonly trace: Pick<ParsedTrace, 'names' | 'conventions'>
  readonly step: HandlerStep
  readonly line: number
}

/** Returns the first violation in a run of a rule up to `stage`, or `null`. */
export function findViolatedTraceRule(calls: readonly TracedCall[], stage: number): TracedFinding | null {
  const parser = new TraceParser({ ...DEFAULT_TRACE_CONVENTIONS, splitRuns: false })
  for (const { output } of calls) parser.take(output)
  const trace = parser.end()
  for (const finding of checkTrace(trace).findings) {
    const rule = STAGED_TRACE_RULES[finding.rule]
    const step = calls[finding.line - 1]?.step
    if (rule === undefined || step === undefined) continue
    if (isTolerated(finding, step) && !(finding.rule === 'ConsistencyCheck' && isReliedOn(step, calls)))
      continue
    const [firstStage, blames] = rule
    const line = (blames === 'send' ? step.sends[0]?.line : step.lines[blames]) ?? step.lines.first
    if (firstStage <= stage) return { finding, trace, step, line }
  }
  return null
}

/** Whether the reply to a call's AppendEntries made the leader count the follower's log as matching. */
function isReliedOn({ message: request }: HandlerStep, calls: readonly TracedCall[]): boolean {
  if (request?.kind !== 'AppendEntries') return false
  return calls.some(
    ({ step: { message, lines, matchIndexes, peers } }) =>
      message?.kind === 'AppendEntriesReply' &&
      message.requestTerm === request.term &&
      message.rpcId === request.rpcId &&
      lines.matchIndex !== undefined &&
      (matchIndexes[peers.indexOf(request.to)] ?? 0) >= request.prevLogIndex,
  )
}

/** Whether a working program can depart from Figure 2 in this way. If it does harm, another rule or a goal shows that. */
function isTolerated(
  { rule, severity, node, details }: TraceFinding,
  { state, message }: HandlerStep,
): boolean {
  // The trace checker excuses these two. But an understated log can prevent an election, and the leader for which
  // a server might refuse a second vote is forgotten in a restart.
  if (rule === 'RequestVoteMatchesLog') return false
  if (rule === 'VoteIsKept' && 'candidate' in details && details.candidate !== node) return false
  const isSafeVariant = severity !== TRACE_RULES[rule].severity
  const refusesRepeatedRequest = rule === 'GrantsVote' && state.votedFor === message?.from
  const hidesNoNewTerm = 'isSenderBehind' in details && !details.isSenderBehind
  return isSafeVariant || refusesRepeatedRequest || hidesNoNewTerm
}
