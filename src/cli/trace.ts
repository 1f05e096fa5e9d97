// `whitewater trace`: checks traces from a real Raft implementation against the protocol's rules.

import { createReadStream, existsSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { type ParsedTrace, TraceParser } from '../analysis/trace/parsing/parser.ts'
import { pluralForm } from '../content/narration/sentence.ts'
import {
  buildTraceReport,
  type ReportedTraceProblem,
  type TraceProblemSummary,
  type TraceReport,
} from '../content/narration/trace/report.ts'
import { escapeControlChars } from '../core/base/visible.ts'
import { printError, printOutput, runCliCommand, UsageError } from './command.ts'

const USAGE = `Usage: trace FILE... [--json]
  FILE    a trace that a Raft program has written (docs/trace.md), or a log of etcd/raft or CCF
  --json  print one JSON object for each file
The exit code is 0 if Raft allows everything in the traces, 1 if not, and 2 if a file cannot be read.`

async function main(args: readonly string[]): Promise<void> {
  const { values, positionals } = parseArguments(args)
  if (positionals.length === 0) throw new UsageError(USAGE)
  let code = 0
  for (const file of positionals) {
    const recording = await readTraceFile(file)
    const report = buildTraceReport(recording ?? new TraceParser().end())
    if (values.json) printOutput(JSON.stringify(report))
    else if (recording !== null) printOutput(formatReport(positionals.length > 1 ? `${file}: ` : '', report))
    if (report.problems.length > 0) code = 1
    else if (report.events === 0 && code === 0) code = 2
  }
  process.exitCode = code
}

function parseArguments(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: { json: { type: 'boolean', default: false } },
    })
  } catch (error) {
    throw new UsageError(error instanceof Error ? error.message : String(error))
  }
}

/** Parses a trace file. Prints an error and returns `null` if it cannot be read. */
async function readTraceFile(file: string): Promise<ParsedTrace | null> {
  const parser = new TraceParser()
  try {
    for await (const chunk of createReadStream(file, { encoding: 'utf8' })) parser.write(chunk)
  } catch (error) {
    const reason = error instanceof Error ? error.message : error
    printError(existsSync(file) ? `${file} cannot be read: ${reason}` : `There is no file ${file}.`)
    return null
  }
  return parser.end()
}

function formatReport(
  file: string,
  { servers, events, problems, unreadable, undecided }: TraceReport,
): string {
  const lines = [`${file}${servers} servers, ${formatCount(events)} events.`]
  for (const problem of problems) lines.push('', ...formatProblem(problem))
  if (unreadable.length > 0) lines.push('')
  for (const { line, why } of unreadable.slice(0, MAX_LISTED_LINES))
    lines.push(`Line ${formatCount(line)} cannot be read. ${why}`)
  if (unreadable.length > MAX_LISTED_LINES)
    lines.push(`${formatCount(unreadable.length - MAX_LISTED_LINES)} more lines cannot be read.`)
  if (events === 0)
    lines.push('There is no line that says what a server did. docs/trace.md shows the format.')
  else if (undecided !== undefined) lines.push('', `Undecided. ${undecided}`)
  else if (problems.length === 0) lines.push('Raft allows everything in this trace.')
  // A line break in a server or file name must not forge a line of the report.
  return lines.map(escapeControlChars).join('\n')
}

const MAX_LISTED_LINES = 10

function formatProblem(problem: ReportedTraceProblem): string[] {
  const { detail, hint, again, then } = problem
  const listed = again.slice(0, MAX_LISTED_LINES).map(formatCount).join(', ')
  const more =
    again.length > MAX_LISTED_LINES ? ` and ${formatCount(again.length - MAX_LISTED_LINES)} more` : ''
  return [
    formatHeadline(problem),
    `  ${detail}`,
    `  ${hint}`,
    ...(again.length > 0
      ? [`  The same mistake shows again in ${pluralForm(again.length, 'line')} ${listed}${more}.`]
      : []),
    ...(then.length > 0 ? ['  It led to this:', ...then.map((other) => `    ${formatHeadline(other)}`)] : []),
  ]
}

const formatHeadline = ({ line, sentence, section }: TraceProblemSummary): string =>
  `Line ${formatCount(line)}: ${sentence} ${section}`

const formatCount = (count: number): string => count.toLocaleString('en')

runCliCommand(USAGE, main)
