// `whitewater trace`: checks traces from a real Raft implementation against the protocol's rules, and prints a report
// on each. Implementations differ in their conventions for traces, so the checker infers them, and a mapping file can
// override what it infers.

import { createReadStream, existsSync } from 'node:fs'
import { parseJson } from '#core/base/parse-json.ts'
import { escapeControlChars } from '#core/base/visible.ts'
import { parseTraceMapping, type TraceMapping } from '#tools/trace/model/normalize/conventions.ts'
import { locateTraceLine, type ParsedTrace, TraceParser } from '#tools/trace/model/parsing/parser.ts'
import { readTraceFiles } from '#tools/trace/model/parsing/read-files.ts'
import {
  buildTraceReport,
  type ReportedTraceProblem,
  type TraceProblemSummary,
  type TraceReport,
} from '#tools/trace/model/text/report.ts'
import type { ReportedProgress } from '#tools/trace/model/text/run-progress.ts'
import {
  describeTraceConventions,
  formatTraceLines,
  getTraceOutcome,
  TRACE_OUTCOME_TEXT,
} from '#tools/trace/model/text/summary.ts'
import {
  formatCount,
  messageOf,
  parseArguments,
  printError,
  printOutput,
  runCliCommand,
  UsageError,
} from './command.ts'
import { readTextFile } from './read-text-file.ts'

const USAGE = `Usage: trace FILE... [--merge] [--mapping FILE] [--json]
  FILE            a trace of a Raft program (docs/trace.md), or a log of etcd/raft or CCF; may be gzipped
  --merge         check the files as one trace, such as one file per server
  --mapping FILE  override the inferred conventions with those in a JSON file
  --json          print one JSON object for each trace
The exit code is 1 if a safety rule is violated, 2 if a file cannot be read to its end or has no events,
and otherwise 0, even if there are warnings.`

const EXIT_CODES = { passed: 0, violated: 1, incomplete: 2 } as const

async function main(): Promise<void> {
  const { values, positionals } = parseArguments(USAGE, {
    allowPositionals: true,
    options: { json: { type: 'boolean' }, merge: { type: 'boolean' }, mapping: { type: 'string' } },
  })
  if (positionals.length === 0) throw new UsageError(USAGE)
  const mapping = values.mapping === undefined ? {} : readMapping(values.mapping)
  const filesByTrace = values.merge ? [[...new Set(positionals)]] : positionals.map((file) => [file])
  let hasViolation = false
  let isIncomplete = false
  for (const [traceIndex, files] of filesByTrace.entries()) {
    const { trace, isWhole, error } = await readTrace(files, mapping)
    const report = buildTraceReport(trace)
    if (error !== undefined) printError(error)
    if (values.json)
      printOutput(JSON.stringify({ error, ...(values.merge ? locateInFiles(trace, report) : report) }))
    else if (error === undefined) {
      if (traceIndex > 0) printOutput('')
      const prefix = filesByTrace.length > 1 ? `${files[0]}: ` : ''
      printOutput(formatReport(prefix, trace, report))
    }
    hasViolation ||= report.problems.length > 0
    isIncomplete ||= report.events === 0 || !isWhole
  }
  if (hasViolation) process.exitCode = EXIT_CODES.violated
  else process.exitCode = isIncomplete ? EXIT_CODES.incomplete : EXIT_CODES.passed
}

function readMapping(file: string): TraceMapping {
  const text = readTextFile(file)
  const json = parseJson(text)
  if (!json.ok) throw new UsageError(`${file} is not a valid mapping. ${json.sentence}`)
  try {
    return parseTraceMapping(json.value)
  } catch (error) {
    throw new UsageError(`${file} is not a valid mapping. ${messageOf(error)}`)
  }
}

/** Reads files as one trace. If one of them cannot be read, the trace is empty, and `error` says why. */
async function readTrace(
  files: readonly string[],
  mapping: TraceMapping,
): Promise<{ trace: ParsedTrace; isWhole: boolean; error?: string }> {
  // Remember which file is being read, so that an error can name it.
  let lastOpened = ''
  const open = (name: string) => {
    lastOpened = name
    return createReadStream(name)
  }
  try {
    return await readTraceFiles(
      files.map((name) => ({ name, open: () => open(name) })),
      { mapping },
    )
  } catch (cause) {
    const error = existsSync(lastOpened)
      ? `${lastOpened} cannot be read: ${messageOf(cause)}`
      : `There is no file ${lastOpened}.`
    return { trace: new TraceParser().end(), isWhole: false, error }
  }
}

/** Replaces each line number in the report of a merged trace with a `file` and the `line` in that file. */
function locateInFiles(trace: ParsedTrace, report: TraceReport): object {
  const locate = (line: number) => locateTraceLine(trace, line)
  const withFile = (item: { readonly line: number }) => ({ ...item, ...locate(item.line) })
  const locateFinding = (finding: ReportedTraceProblem) => {
    const then = finding.then.map(withFile)
    return { ...withFile(finding), again: finding.again.map(locate), then }
  }
  return {
    ...report,
    problems: report.problems.map(locateFinding),
    warnings: report.warnings.map(locateFinding),
    progress: report.progress.map((run) => ({
      ...run,
      since: run.since.map(withFile),
      lastActions: run.lastActions.map(withFile),
    })),
    notChecked: report.notChecked.map((item) => ({ ...withFile(item), lines: item.lines.map(locate) })),
    unreadable: report.unreadable.map(withFile),
  }
}

/** Returns the text report on one trace. `prefix` begins its first line, to tell the reports of several files apart. */
function formatReport(prefix: string, trace: ParsedTrace, report: TraceReport): string {
  const { servers, events, problems, warnings, progress, notChecked, unreadable, conventions } = report
  const runs = trace.runs.length > 1 ? `, ${formatCount(trace.runs.length, 'run')}` : ''
  const missingFields = notChecked.filter(({ isEssential }) => isEssential)
  const otherUnchecked = notChecked.filter(({ isEssential }) => !isEssential)
  const formatUnchecked = ({ sentence, hint, lines, count }: TraceReport['notChecked'][number]) => [
    sentence,
    ...indent([`${formatTraceLines(trace, lines, count)}.`, hint]),
  ]
  const lines = [
    `${prefix}${formatCount(servers, 'server')}, ${formatCount(events, 'event')}${runs}.`,
    ...formatSection('Missing fields', missingFields.flatMap(formatUnchecked)),
    ...formatSection(
      'Problems',
      problems.flatMap((problem) => formatFinding(trace, problem)),
    ),
    ...formatSection(
      'Warnings',
      warnings.flatMap((warning) => formatFinding(trace, warning)),
    ),
    ...formatSection(
      'Progress',
      progress.flatMap((run) => formatProgress(trace, run)),
    ),
    ...formatSection('Not checked', otherUnchecked.flatMap(formatUnchecked)),
    ...formatSection(
      'Unreadable lines',
      unreadable.length === 0
        ? []
        : [
            `${formatCount(unreadable.length, 'line')} could not be read.`,
            ...listFirstFew(unreadable, ({ line, why }) => `${formatTraceLines(trace, [line])}: ${why}`),
          ],
    ),
    ...formatSection(
      'Conventions (override with --mapping)',
      events === 0 ? [] : indent(describeTraceConventions(conventions)),
    ),
    '',
    `${TRACE_OUTCOME_TEXT[getTraceOutcome(report)]}.`,
    ...(events === 0 ? ['docs/trace.md describes the format.'] : []),
  ]
  // Escape each line separately, so that a line break in a server or file name cannot fake a line of the report.
  return lines.map(escapeControlChars).join('\n')
}

/** Returns the lines for a problem or warning: where it first occurs, where it recurs, and what it led to. */
function formatFinding(trace: ParsedTrace, finding: ReportedTraceProblem): string[] {
  const { detail, hint, again: laterLines, then: consequences } = finding
  const headline = ({ line, sentence, section }: TraceProblemSummary) =>
    `${formatTraceLines(trace, [line])}: ${sentence} ${section}`
  return [
    headline(finding),
    ...indent([
      detail,
      hint,
      ...(laterLines.length > 0 ? [`Later occurrences: ${formatTraceLines(trace, laterLines)}.`] : []),
      ...(consequences.length > 0 ? ['This led to:', ...indent(listFirstFew(consequences, headline))] : []),
    ]),
  ]
}

/**
 * Returns the lines that say whether the cluster was making progress at the end of a run. If it was not, `since` has
 * the line of the trace at which the cluster, or each lagging server, stopped.
 */
function formatProgress(trace: ParsedTrace, { sentence, since, lastActions }: ReportedProgress): string[] {
  const formatNote = (note: (typeof since)[number]) =>
    `${formatTraceLines(trace, [note.line])}: ${note.sentence}`
  return [
    sentence,
    ...indent([
      ...listFirstFew(since, formatNote),
      'What each server did last:',
      ...indent(listFirstFew(lastActions, formatNote)),
    ]),
  ]
}

const MAX_LISTED_ITEMS = 10

function listFirstFew<Item>(items: readonly Item[], format: (item: Item) => string): string[] {
  const omittedCount = items.length - MAX_LISTED_ITEMS
  const lines = items.slice(0, MAX_LISTED_ITEMS).map(format)
  return omittedCount > 0 ? [...lines, `… and ${omittedCount.toLocaleString('en')} more`] : lines
}

const formatSection = (title: string, lines: readonly string[]) =>
  lines.length === 0 ? [] : ['', `${title}:`, ...lines]

/** Indents the lines, and drops the empty ones. */
const indent = (lines: readonly string[]) => lines.filter((line) => line !== '').map((line) => `  ${line}`)

runCliCommand(USAGE, main)
