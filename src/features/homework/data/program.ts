import { isJsonObject } from '#core/base/json.ts'
import { checkProgramInWorker, type ProgramVerdict } from '#tools/build-raft/index.ts'
import { type Assignment, stageCodec } from './assignment.ts'

/** The code that a student hands in for Build Raft. */
export interface SubmittedProgram {
  /** The version that is graded: the latest of those that passed the most stages. */
  readonly source: string
  /** The last stage that `source` passes, or 0. A result file may overstate it, so `gradeFile` runs the code again. */
  readonly passedStage: number
  /** The text in the editor, if it differs. It lets the student continue elsewhere, and is not graded. */
  readonly draft?: string
}

/** Whether untrusted data has the shape of a student's code. */
export function isSubmittedProgram(value: unknown): value is SubmittedProgram {
  if (!isJsonObject(value)) return false
  const { source, passedStage, draft = '' } = value
  return typeof source === 'string' && typeof draft === 'string' && stageCodec.validate(passedStage) === null
}

/** Returns the last stage that a check passed, or 0. The `stage` of a failed check is the first one that failed. */
export const getPassedStage = ({ passed, stage }: ProgramVerdict): number => (passed ? stage : stage - 1)

/** Checks untrusted code. Resolves to `null` if the check could not run, which says nothing about the code. */
export type ProgramChecker = (source: string) => Promise<ProgramVerdict | null>

/**
 * Returns a checker that caches its verdicts by source. It runs one program at a time, because checks have time limits
 * and would slow each other down.
 */
export function createProgramChecker(
  { lastStage }: Assignment,
  options: Pick<Parameters<typeof checkProgramInWorker>[1], 'signal' | 'onTestStarted'> = {},
): ProgramChecker {
  const verdicts = new Map<string, ProgramVerdict>()
  let queue: Promise<ProgramVerdict | null> = Promise.resolve(null)
  async function check(source: string): Promise<ProgramVerdict> {
    const verdict =
      verdicts.get(source) ?? (await checkProgramInWorker(source, { ...options, lastStage })).verdict
    verdicts.set(source, verdict)
    return verdict
  }
  return (source) => {
    queue = queue.then(() => check(source)).catch(() => null)
    return queue
  }
}
