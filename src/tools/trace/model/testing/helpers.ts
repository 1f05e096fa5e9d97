import type { World } from '#core/simulation/world.ts'
import { checkTrace } from '../checks/checker.ts'
import type { TraceFinding } from '../checks/finding.ts'
import type { TraceMapping } from '../normalize/conventions.ts'
import { type ParsedTrace, TraceParser } from '../parsing/parser.ts'
import { type TraceOutputLine, TraceWriter } from '../writing/trace-writer.ts'

/** Parses a trace that is given as lines or as their JSON objects. */
export function parseTraceLines(lines: readonly (string | object)[], mapping?: TraceMapping): ParsedTrace {
  const parser = new TraceParser(mapping)
  for (const line of lines) parser.take(line)
  return parser.end()
}

/** Parses and checks a trace, and returns its findings other than warnings. */
export const findTraceProblems = (
  lines: readonly (string | object)[],
  mapping?: TraceMapping,
): TraceFinding[] =>
  checkTrace(parseTraceLines(lines, mapping)).findings.filter(({ severity }) => severity !== 'warning')

/** A trace writer for tests that collects its output in `lines`. */
export class InMemoryTraceWriter extends TraceWriter {
  readonly lines: TraceOutputLine[]

  constructor(world: World, whole = false) {
    const lines: TraceOutputLine[] = []
    super(world, (line) => lines.push(line), whole)
    this.lines = lines
  }
}
