import { type ToldProblem, tellProblem } from '../../../content/narration/trace/problems.ts'
import type { World } from '../../../core/simulation/world.ts'
import { judge } from '../checks/judge.ts'
import { Reading } from '../reading/reading.ts'
import { RunWriter, type WrittenLine } from '../writing/run-writer.ts'

/** A problem with its line and the server's name. */
export type Found = ToldProblem & { readonly line: number; readonly node: string; readonly kind: string }

/** What is found in a trace, given as its lines, or as the objects in them. */
export function problemsIn(lines: readonly (string | object)[]): Found[] {
  const reading = new Reading()
  for (const line of lines) reading.take(line)
  const recording = reading.end()
  return judge(recording)
    .filter(({ isDoubtful }) => !isDoubtful)
    .map((problem) => ({
      ...tellProblem(problem, recording.names),
      line: problem.line,
      node: recording.names[problem.server - 1] ?? '',
      kind: problem.what.kind,
    }))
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
