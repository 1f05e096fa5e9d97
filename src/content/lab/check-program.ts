import { type LabFailure, LabRun } from '#analysis/lab/lab-run.ts'
import { ProgramError } from '#analysis/lab/sandbox/program-error.ts'
import { ProgramSandbox } from '#analysis/lab/sandbox/sandbox.ts'
import { describeLabFailure, type LabFinding } from './findings.ts'
import { LAB_STAGES } from './stages.ts'

/** The result of checking a program. `whitewater lab --json` prints it, so the field names must not change. */
export type LabVerdict =
  | { readonly passed: true; readonly stage: number; readonly finding: null }
  /** `stage` is the first that fails, and `test` names the run. It is `null` if the program does not compile. */
  | {
      readonly passed: false
      readonly stage: number
      readonly finding: LabFinding
      readonly test: string | null
    }

/**
 * Runs one test, and returns `'timedOut'` if it had to be stopped. The interpreter interrupts endless loops itself,
 * but not a built-in function that takes very long.
 */
export type Watchdog = <Result>(runTest: () => Result) => Result | 'timedOut'

/** Checks a learner's program stage by stage, up to its first failure. The same source gets the same verdict. */
export async function checkLabProgram(source: string, watchdog: Watchdog): Promise<LabVerdict> {
  try {
    return runStages(await ProgramSandbox.load(source), watchdog)
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error
    const finding = describeLabFailure({ kind: 'error', fault: error.fault, line: error.line })
    return { passed: false, stage: 1, finding, test: null }
  }
}

function runStages(sandbox: ProgramSandbox, watchdog: Watchdog): LabVerdict {
  for (const [i, { tests }] of LAB_STAGES.entries()) {
    const stage = i + 1
    for (const { name, play } of tests) {
      const result = watchdog(() => play((setup) => new LabRun(sandbox, stage, setup)).finish())
      const failure: LabFailure | null =
        result === 'timedOut'
          ? { kind: 'error', fault: { kind: 'tooSlow' }, line: sandbox.currentLine() }
          : result
      if (failure !== null) return { passed: false, stage, finding: describeLabFailure(failure), test: name }
    }
  }
  return { passed: true, stage: LAB_STAGES.length, finding: null }
}
