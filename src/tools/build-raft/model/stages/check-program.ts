import { type FailedRun, playStageTest } from '../failed-run.ts'
import type { ProgramFailure } from '../program-run.ts'
import { ProgramError } from '../sandbox/program-error.ts'
import { ProgramSandbox } from '../sandbox/sandbox.ts'
import { describeFailure, type ProgramFinding } from './findings.ts'
import type { PassedRuns } from './passed-runs.ts'
import { TESTS_BY_STAGE } from './stage-tests.ts'

/** The result of checking a program. `whitewater build-raft --json` prints it, so the field names must not change. */
export type ProgramVerdict =
  | { readonly passed: true; readonly stage: number; readonly finding: null; readonly runs: PassedRuns }
  /** `stage` is the first that fails. `test` names the failing run. It can be `null`, as for a syntax error. */
  | {
      readonly passed: false
      readonly stage: number
      readonly finding: ProgramFinding
      readonly test: string | null
    }

/** Identifies a test by its stage, from 1, and its place in that stage, from 0. */
export interface StageTestId {
  readonly stage: number
  readonly index: number
}

/**
 * Runs one test, and returns `'timedOut'` if it had to be stopped. The interpreter interrupts endless loops itself,
 * but not a built-in function that takes very long.
 */
export type Watchdog = <Result>(runTest: () => Result, test: StageTestId) => Result | 'timedOut'

interface CheckOptions {
  /** Counts from 1. By default, all stages are checked. */
  readonly lastStage?: number
  /** Called before each call of a handler, as a sign that the check has not hung. */
  readonly onCall?: ProgramSandbox['onCall']
  /** Receives the run that failed, if there is one to show. */
  readonly onFailedRun?: (failed: FailedRun, sandbox: ProgramSandbox) => void
}

/** Checks a learner's program stage by stage, up to its first failure. The same source gets the same verdict. */
export async function checkStages(
  source: string,
  watchdog: Watchdog,
  options: CheckOptions = {},
): Promise<ProgramVerdict> {
  try {
    const sandbox = await ProgramSandbox.load(source)
    sandbox.onCall = options.onCall
    return runStages(sandbox, watchdog, options)
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error
    const finding = describeFailure({ kind: 'error', fault: error.fault, line: error.line })
    return { passed: false, stage: 1, finding, test: null }
  }
}

function runStages(
  sandbox: ProgramSandbox,
  watchdog: Watchdog,
  { lastStage = TESTS_BY_STAGE.length, onFailedRun }: CheckOptions,
): ProgramVerdict {
  const runs = { scripted: 0, random: 0 }
  for (const [i, tests] of TESTS_BY_STAGE.slice(0, lastStage).entries()) {
    const stage = i + 1
    for (const [index, test] of tests.entries()) {
      const result = watchdog(() => playStageTest(sandbox, stage, test), { stage, index })
      runs[test.isRandom ? 'random' : 'scripted']++
      if (result === null) continue
      if (result !== 'timedOut') onFailedRun?.(result, sandbox)
      const failure: ProgramFailure =
        result === 'timedOut'
          ? { kind: 'error', fault: { kind: 'tooSlow' }, line: sandbox.currentLine() }
          : result.failure
      return { passed: false, stage, finding: describeFailure(failure), test: test.name }
    }
  }
  return { passed: true, stage: lastStage, finding: null, runs }
}
