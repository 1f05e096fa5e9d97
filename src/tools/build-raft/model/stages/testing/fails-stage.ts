import { playStageTest } from '../../failed-run.ts'
import { ProgramSandbox } from '../../sandbox/sandbox.ts'
import { TESTS_BY_STAGE } from '../stage-tests.ts'

/** Whether a program fails one of a stage's own tests. Those of the earlier stages are skipped. */
export async function failsStage(source: string, stage: number): Promise<boolean> {
  const sandbox = await ProgramSandbox.load(source)
  return TESTS_BY_STAGE[stage - 1]?.some((test) => playStageTest(sandbox, stage, test) !== null) ?? false
}
