// What homework uses to show the editor.

export { STARTER_PROGRAM } from '../model/stages/programs.ts'
export type { LabOptions } from '../state/lab-session.ts'
export { LabPage } from './LabPage.tsx'
export { useLab, useLabState } from './lab-context.ts'
