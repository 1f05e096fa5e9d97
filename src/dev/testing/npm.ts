import { execFileSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'

const ROOT = fileURLToPath(new URL('../../..', import.meta.url))

/**
 * Runs npm, by default in the project's root, and returns its standard output.
 * @throws if npm exits with an error.
 */
export function runNpm(args: readonly string[], cwd = ROOT): string {
  // On Windows `npm` is a batch file that needs a shell. `npm run` and `npx` tell us the script behind it.
  const script = process.env['npm_execpath']
  return execFileSync(script ? process.execPath : 'npm', script ? [script, ...args] : args, {
    cwd,
    // Vitest sets this to "test", which would put React's development version into builds.
    env: { ...process.env, NODE_ENV: 'production' },
    encoding: 'utf8',
    stdio: 'pipe',
  })
}
