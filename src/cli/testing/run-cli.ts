import { execFileSync, type SpawnSyncReturns, spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

const RUN = fileURLToPath(new URL('../../dev/bundle/run.mjs', import.meta.url))
const BUNDLES = new URL('../../../node_modules/.cache/whitewater/cli/', import.meta.url)
const bundled = new Set<string>()

/** Runs a command such as `sim` in a new process. Bundling takes longer than most runs, so it is done once. */
export function runCli(command: string, args: readonly string[], cwd?: string): SpawnSyncReturns<string> {
  if (!bundled.has(command)) execFileSync(process.execPath, [RUN, `cli/${command}`, '--help'])
  bundled.add(command)
  const bundle = fileURLToPath(new URL(`${command}.mjs`, BUNDLES))
  return spawnSync(process.execPath, [bundle, ...args], { cwd, encoding: 'utf8' })
}
