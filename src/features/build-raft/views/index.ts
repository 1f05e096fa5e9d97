// What homework uses to show the editor.

export { STARTER_PROGRAM } from '../model/stages/programs.ts'
export type { BuildRaftOptions } from '../state/program-session.ts'
export { BuildRaftPage } from './BuildRaftPage.tsx'
export { useProgramSession, useProgramState } from './program-context.ts'
