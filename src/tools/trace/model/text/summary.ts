// The parts of a trace's report that the page and the command line word alike: the headline, references to lines, and
// the list of conventions.

import { formatList } from '#core/i18n/join.ts'
import { activeCatalog, t } from '#core/i18n/translate.ts'
import type { TraceConventions } from '../normalize/conventions.ts'
import { locateTraceLine, type ParsedTrace } from '../parsing/parser.ts'
import type { TraceReport } from './report.ts'

/** The headline for each overall result of a trace check. Only `clean` is an all-clear. */
export const TRACE_OUTCOME_TEXT = {
  empty: t('No events were found, so nothing was checked'),
  problems: t('This trace violates a Raft safety rule'),
  warnings: t('No safety problems were found, but there are warnings'),
  stalled: t('No safety problems were found, but not all servers were making progress at the end'),
  partial: t(/* id: tracePartlyChecked */ 'No problems were found, but not everything could be checked'),
  clean: t('No problems were found in this trace'),
} as const

/** Returns the overall result of a trace check. */
export function getTraceOutcome(report: TraceReport): keyof typeof TRACE_OUTCOME_TEXT {
  if (report.events === 0) return 'empty'
  if (report.problems.length > 0) return 'problems'
  if (report.warnings.length > 0) return 'warnings'
  const statuses = report.progress.map(({ status }) => status)
  if (statuses.includes('stalled') || statuses.includes('partial')) return 'stalled'
  const isIncomplete =
    report.notChecked.length > 0 || report.unreadable.length > 0 || statuses.includes('unknown')
  return isIncomplete ? 'partial' : 'clean'
}

const MAX_LISTED_LINES = 8

/**
 * Formats line numbers of a trace as "Line 58" or "Lines 58, 59 and 20 more", or as "a.log:58" for merged files.
 * `count` is the total if `lines` holds only the first few.
 */
export function formatTraceLines(
  trace: Pick<ParsedTrace, 'files'>,
  lines: readonly number[],
  count = lines.length,
): string {
  const isMerged = trace.files.length > 1
  const { locale } = activeCatalog()
  const items = lines.slice(0, MAX_LISTED_LINES).map((merged) => {
    const { file, line } = locateTraceLine(trace, merged)
    return isMerged ? `${file}:${line}` : line.toLocaleString(locale)
  })
  if (count <= items.length) {
    const list = formatList(items)
    return isMerged ? list : t('{count, plural, one {Line} other {Lines}} {list}', { count, list })
  }
  // The narrow style leaves out the final "and".
  const values = {
    list: new Intl.ListFormat(locale, { style: 'narrow' }).format(items),
    count: count - items.length,
  }
  return isMerged
    ? t('{list} and {count, plural, other {# more}}', values)
    : t('Lines {list} and {count, plural, other {# more}}', values)
}

/** The label of each convention of a trace. */
export const TRACE_CONVENTION_LABELS: Readonly<Record<keyof TraceConventions, string>> = {
  firstIndex: t('First log index'),
  firstCommitIndex: t('First index in commitIndex'),
  firstVoteIndex: t('First index in lastLogIndex'),
  firstAppliedIndex: t('First index on apply lines'),
  firstTerm: t('First term'),
  dummyEntry: t('Log starts with a dummy entry'),
  snapshotLayout: t('Log after a snapshot'),
  logsBeforeHandling: t('Lines show the state before handling'),
  timeUnit: t('Time unit'),
  splitRuns: t('A fresh start begins a new run'),
  linesLost: t('Lines may be missing'),
  types: t('Message types'),
  fields: t('Message fields'),
  roles: t('Roles'),
}

/** The labels of conventions' values, keyed by the value as a string. Other values are shown as they are. */
const VALUE_LABELS: Readonly<Record<string, string>> = {
  true: t('yes'),
  false: t('no'),
  null: t('not recognized'),
  after: t('later entries only'),
  dummy: t('starts with a dummy'),
  whole: t('keeps all entries'),
  unlogged: t('start unknown'),
  us: 'µs',
}

/**
 * Formats the value of a convention. A table of names becomes a list such as "Ballot = RequestVote, Push =
 * AppendEntries". It leaves out the names that differ from the paper's only in case and underscores.
 */
export function formatTraceConvention(
  value: TraceConventions[keyof TraceConventions] | string | null,
): string {
  if (value === null || typeof value !== 'object') return VALUE_LABELS[String(value)] ?? String(value)
  return Object.entries(value)
    .filter(([name, meaning]) => name.replaceAll('_', '').toLowerCase() !== meaning?.toLowerCase())
    .map(([name, meaning]) => `${name} = ${formatTraceConvention(meaning)}`)
    .join(', ')
}

/**
 * Describes how a trace was read, as "label: value" items. It omits empty tables, and `firstCommitIndex`,
 * `firstVoteIndex` and `firstAppliedIndex` where they equal `firstIndex`.
 */
export const describeTraceConventions = (conventions: TraceConventions): string[] =>
  Object.entries(TRACE_CONVENTION_LABELS).flatMap(([key, label]) => {
    const value = formatTraceConvention(conventions[key as keyof TraceConventions])
    const repeatsFirstIndex = /^first.+Index$/.test(key) && value === `${conventions.firstIndex}`
    return value === '' || repeatsFirstIndex ? [] : [t('{label}: {value}', { label, value })]
  })
