import { createReadStream, existsSync } from 'node:fs'
import { parseArgs } from 'node:util'
import { Reading, type Recording } from '../analysis/trace/reading/reading.ts'
import { pluralForm } from '../content/narration/sentence.ts'
import {
  type ReportedProblem,
  reportOf,
  type ToldLine,
  type TraceReport,
} from '../content/narration/trace/report.ts'
import { escapeControls } from '../core/base/visible.ts'
import { Mistake, print, printError, runTool } from './tool.ts'

const USAGE = `Usage: trace FILE... [--json]
  FILE    a trace that a Raft program has written (docs/trace.md), or a log of etcd/raft or CCF
  --json  print one JSON object for each file
The exit code is 0 if Raft allows everything in the traces, 1 if not, and 2 if a file cannot be read.`

async function main(args: readonly string[]): Promise<void> {
  const { values, positionals } = parse(args)
  if (positionals.length === 0) throw new Mistake(USAGE)
  let code = 0
  for (const file of positionals) {
    const recording = await read(file)
    const report = reportOf(recording ?? new Reading().end())
    if (values.json) print(JSON.stringify(report))
    else if (recording !== null) print(asText(positionals.length > 1 ? `${file}: ` : '', report))
    if (report.problems.length > 0) code = 1
    else if (report.events === 0 && code === 0) code = 2
  }
  process.exitCode = code
}

function parse(args: readonly string[]) {
  try {
    return parseArgs({
      args: [...args],
      allowPositionals: true,
      options: { json: { type: 'boolean', default: false } },
    })
  } catch (error) {
    throw new Mistake(error instanceof Error ? error.message : String(error))
  }
}

/** `null` if the file cannot be opened: that is said, and the other files are still judged. */
async function read(file: string): Promise<Recording | null> {
  const reading = new Reading()
  try {
    for await (const piece of createReadStream(file, { encoding: 'utf8' })) reading.write(piece)
  } catch (error) {
    const why = error instanceof Error ? error.message : error
    printError(existsSync(file) ? `${file} cannot be read: ${why}` : `There is no file ${file}.`)
    return null
  }
  return reading.end()
}

function asText(file: string, { servers, events, problems, unreadable, undecided }: TraceReport): string {
  const lines = [`${file}${servers} servers, ${grouped(events)} events.`]
  for (const problem of problems) lines.push('', ...linesOf(problem))
  if (unreadable.length > 0) lines.push('')
  for (const { line, why } of unreadable.slice(0, MOST_LINES))
    lines.push(`Line ${grouped(line)} cannot be read. ${why}`)
  if (unreadable.length > MOST_LINES)
    lines.push(`${grouped(unreadable.length - MOST_LINES)} more lines cannot be read.`)
  if (events === 0)
    lines.push('There is no line that says what a server did. docs/trace.md shows the format.')
  else if (undecided !== undefined) lines.push('', `Undecided. ${undecided}`)
  else if (problems.length === 0) lines.push('Raft allows everything in this trace.')
  // A line break in a server or file name must not forge a line of the report.
  return lines.map(escapeControls).join('\n')
}

const MOST_LINES = 10

function linesOf(problem: ReportedProblem): string[] {
  const { detail, hint, again, then } = problem
  const some = again.slice(0, MOST_LINES).map(grouped).join(', ')
  const more = again.length > MOST_LINES ? ` and ${grouped(again.length - MOST_LINES)} more` : ''
  return [
    atLine(problem),
    `  ${detail}`,
    `  ${hint}`,
    ...(again.length > 0
      ? [`  The same mistake shows again in ${pluralForm(again.length, 'line')} ${some}${more}.`]
      : []),
    ...(then.length > 0 ? ['  It led to this:', ...then.map((other) => `    ${atLine(other)}`)] : []),
  ]
}

const atLine = ({ line, sentence, section }: ToldLine): string =>
  `Line ${grouped(line)}: ${sentence} ${section}`

/** `4,812` */
const grouped = (count: number): string => count.toLocaleString('en')

runTool(USAGE, main)
