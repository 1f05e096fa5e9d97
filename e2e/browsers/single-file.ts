import { resolve } from 'node:path'
import { runNpm } from '#tooling/testing/npm.ts'

/** The folder of the single-file build that both engines open. */
export const SINGLE_FILE_DIR = resolve('node_modules/.cache/whitewater/single-file')

/** Vitest's global setup: makes that build. */
export function setup(): void {
  runNpm(['run', 'build:single', '--', '--outDir', SINGLE_FILE_DIR])
}
