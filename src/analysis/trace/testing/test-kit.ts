import type { World } from '../../../core/simulation/world.ts'
import { judge } from '../checks/judge.ts'
import type { Problem } from '../checks/problem.ts'
import { Reading } from '../reading/reading.ts'
import { RunWriter, type WrittenLine } from '../writing/run-writer.ts'

/** Parses and checks a trace, given as lines or as their JSON objects. Inconclusive problems are left out. */
export function checkTraceLines(lines: readonly (string | object)[]): {
  problems: Problem[]
  names: readonly string[]
} {
  const reading = new Reading()
  for (const line of lines) reading.take(line)
  const recording = reading.end()
  return { problems: judge(recording).filter(({ isDoubtful }) => !isDoubtful), names: recording.names }
}

/** Writes the trace of a run into `lines`. */
export class Lines extends RunWriter {
  readonly lines: WrittenLine[]

  constructor(world: World, whole = false) {
    const lines: WrittenLine[] = []
    super(world, (line) => lines.push(line), whole)
    this.lines = lines
  }
}
