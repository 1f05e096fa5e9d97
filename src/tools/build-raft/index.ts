// What the homework feature uses to store and grade the Raft programs that students write in Build Raft.
// The editor has its own entry point, `views/index.ts`, so that it loads on demand.

export { MAX_PROGRAM_LENGTH } from './model/sandbox/program-error.ts'
export type { ProgramVerdict } from './model/stages/check-program.ts'
export { BUILD_RAFT_STAGES } from './model/stages/stages.ts'
export { checkProgramInWorker } from './state/program-workers.ts'
export {
  listEarlierPrograms,
  loadProgram,
  PROGRAM_VALUES,
  replaceProgram,
  saveProgramStage,
} from './state/saved-programs.ts'
