import type { TraceConventions } from '../../../analysis/trace/normalize/conventions.ts'
import { locateTraceLine, type ParsedTrace } from '../../../analysis/trace/parsing/parser.ts'
import type { TraceReport } from './report.ts'

/** The headline for each overall result of a trace check. Only `clean` is an all-clear. */
export const TRACE_OUTCOME_TEXT = {
  empty: 'No events were found, so nothing was checked',
  problems: 'This trace breaks a safety rule of Raft',
  warnings: 'No safety problems were found, but there are warnings',
  partial: 'No problems were found, but not everything could be checked',
  clean: 'No problems were found in this trace',
} as const

/** Returns the overall result of a trace check. */
export function getTraceOutcome(report: TraceReport): keyof typeof TRACE_OUTCOME_TEXT {
  if (report.events === 0) return 'empty'
  if (report.problems.length > 0) return 'problems'
  if (report.warnings.length > 0) return 'warnings'
  return report.notChecked.length + report.unreadable.length > 0 ? 'partial' : 'clean'
}

const MAX_LISTED_LINES = 8

/**
 * Formats places in a trace as "Line 58" or "Lines 58, 59, and 20 more", or as "a.log:58" for merged files.
 * `count` is the total if `lines` holds only the first few.
 */
export function formatTraceLines(
  trace: Pick<ParsedTrace, 'files'>,
  lines: readonly number[],
  count = lines.length,
): string {
  const isMerged = trace.files.length > 1
  const items = lines.slice(0, MAX_LISTED_LINES).map((merged) => {
    const { file, line } = locateTraceLine(trace, merged)
    return isMerged ? `${file}:${line}` : line.toLocaleString('en')
  })
  if (count > items.length) items.push(`${(count - items.length).toLocaleString('en')} more`)
  const list = new Intl.ListFormat('en').format(items)
  return isMerged ? list : count === 1 ? `Line ${list}` : `Lines ${list}`
}

/** The label of each convention of a trace. */
export const TRACE_CONVENTION_LABELS: Readonly<Record<keyof TraceConventions, string>> = {
  firstIndex: 'First log index',
  firstCommitIndex: 'First index in commitIndex',
  firstVoteIndex: 'First index in lastLogIndex',
  firstAppliedIndex: 'First index on apply lines',
  firstTerm: 'First term',
  dummyEntry: 'Log starts with a dummy entry',
  snapshotLayout: 'Log after a snapshot',
  logsBeforeHandling: 'Lines show the state before handling',
  timeUnit: 'Time unit',
  splitRuns: 'A fresh start begins a new run',
  linesLost: 'Lines may be missing',
  types: 'Message types',
  fields: 'Message fields',
  roles: 'Roles',
}

const VALUE_LABELS: Readonly<Record<string, string>> = {
  true: 'yes',
  false: 'no',
  null: 'not recognized',
  after: 'later entries only',
  dummy: 'starts with a dummy',
  whole: 'keeps all entries',
  unlogged: 'start unknown',
  us: 'µs',
}

/** Formats the value of a convention. A table of names becomes "yours = Raft's, …". */
export function formatTraceConvention(
  value: TraceConventions[keyof TraceConventions] | string | null,
): string {
  if (value === null || typeof value !== 'object') return VALUE_LABELS[String(value)] ?? String(value)
  return Object.entries(value)
    .filter(([name, meaning]) => name.replaceAll('_', '').toLowerCase() !== meaning?.toLowerCase())
    .map(([name, meaning]) => `${name} = ${formatTraceConvention(meaning)}`)
    .join(', ')
}

/** Describes how a trace was read, as "label: value" items. Redundant items are omitted. */
export const describeTraceConventions = (conventions: TraceConventions): string[] =>
  Object.entries(TRACE_CONVENTION_LABELS).flatMap(([key, label]) => {
    const value = formatTraceConvention(conventions[key as keyof TraceConventions])
    const repeatsFirstIndex = /^first.+Index$/.test(key) && value === `${conventions.firstIndex}`
    return value === '' || repeatsFirstIndex ? [] : [`${label}: ${value}`]
  })
