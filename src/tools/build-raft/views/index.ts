// What the homework feature uses to show the editor of Build Raft. It is apart from `../index.ts`, so that the editor
// loads on demand.

export { STARTER_PROGRAM } from '../model/stages/programs.ts'
export type { BuildRaftOptions } from '../state/program-session.ts'
export { BuildRaftPage } from './BuildRaftPage.tsx'
export { useProgramSession, useProgramState } from './program-context.ts'
