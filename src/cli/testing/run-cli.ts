import { execFileSync, type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { join } from 'node:path'

/** Each of Vitest's workers has its own build, so that none reads another's while it is written. */
const FOLDER = join(process.cwd(), `node_modules/.cache/whitewater/cli-${process.env['VITEST_POOL_ID']}`)
const BUILD = ['node_modules/rolldown/bin/cli.mjs', '--config', 'src/dev/cli-package.config.ts']
let isBuilt = false

/** Runs a command such as `sim` in a new process. It uses the package's build, which starts sooner than the sources. */
export function runCli(command: string, args: readonly string[], cwd?: string): SpawnSyncReturns<string> {
  if (!isBuilt) execFileSync(process.execPath, [...BUILD, '--dir', FOLDER])
  isBuilt = true
  const executable = join(FOLDER, 'whitewater.js')
  return spawnSync(process.execPath, [executable, command, ...args], { cwd, encoding: 'utf8' })
}
