import type { World } from '../../../core/simulation/world.ts'
import { findTraceProblems } from '../checks/checker.ts'
import type { TraceProblem } from '../checks/problem.ts'
import { TraceParser } from '../parsing/parser.ts'
import { type TraceOutputLine, TraceWriter } from '../writing/trace-writer.ts'

/** Parses and checks a trace, given as lines or as their JSON objects. Inconclusive problems are left out. */
export function checkTraceLines(lines: readonly (string | object)[]): {
  problems: TraceProblem[]
  names: readonly string[]
} {
  const reading = new TraceParser()
  for (const line of lines) reading.take(line)
  const recording = reading.end()
  return {
    problems: findTraceProblems(recording).filter(({ isInconclusive }) => !isInconclusive),
    names: recording.names,
  }
}

/** A trace writer for tests that collects its output in `lines`. */
export class InMemoryTraceWriter extends TraceWriter {
  readonly lines: TraceOutputLine[]

  constructor(world: World, whole = false) {
    const lines: TraceOutputLine[] = []
    super(world, (line) => lines.push(line), whole)
    this.lines = lines
  }
}
