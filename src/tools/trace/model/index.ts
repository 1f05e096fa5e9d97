// The trace checker's interface for Build Raft, which records a simulation of the learner's code with `TraceWriter`,
// parses and checks those lines, and describes what is wrong.

export { checkTrace } from './checks/checker.ts'
export type { TraceFinding, TraceRuleId } from './checks/finding.ts'
export { TRACE_RULES } from './checks/rules/rules.ts'
export { DEFAULT_TRACE_CONVENTIONS } from './normalize/conventions.ts'
export { type ParsedTrace, TraceParser } from './parsing/parser.ts'
export { describeTraceFinding } from './text/report.ts'
export { type TraceOutputLine, TraceWriter } from './writing/trace-writer.ts'
