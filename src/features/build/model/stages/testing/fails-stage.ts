import { playLabTest } from '../../failed-run.ts'
import { ProgramSandbox } from '../../sandbox/sandbox.ts'
import { LAB_STAGE_TESTS } from '../stage-tests.ts'

/** Whether a program fails one of a stage's own tests. Those of the earlier stages are skipped. */
export async function failsStage(source: string, stage: number): Promise<boolean> {
  const sandbox = await ProgramSandbox.load(source)
  return LAB_STAGE_TESTS[stage - 1]?.some((test) => playLabTest(sandbox, stage, test) !== null) ?? false
}
