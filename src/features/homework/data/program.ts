// Build Raft as an item of an assignment. Its stages are cumulative, and each is worth one point.

import { isJsonObject } from '#core/scenario/encoding/codec.ts'
import { checkProgramInWorker, type ProgramVerdict } from '../../build-raft/index.ts'
import { type Assignment, stageCodec } from './assignment.ts'

/** A student's code. */
export interface SubmittedProgram {
  /** The version that is graded: the latest of those that passed the most stages. */
  readonly source: string
  /** 0 means none. In a result file this is only a claim, which `gradeFile` replaces. */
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

/** Returns the last stage that a check passed, or 0. */
export const getPassedStage = ({ passed, stage }: ProgramVerdict): number => (passed ? stage : stage - 1)

/** Checks untrusted code. Resolves to `null` if the check could not run, which says nothing about the code. */
export type ProgramChecker = (source: string) => Promise<ProgramVerdict | null>

/** Returns a checker that remembers its verdicts. It runs one program at a time, since checks have time limits. */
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
