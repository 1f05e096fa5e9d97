// Runs the browser tests against the built page. `--journeys` selects those of `npm test`, and other arguments
// go to Playwright.
import { spawnSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { PLAYWRIGHT_CLI } from './support/chromium.mjs'
import { findFreePort } from './support/free-port.mjs'

const config = fileURLToPath(new URL('playwright.config.ts', import.meta.url))
const env = { ...process.env, WHITEWATER_PORT: await findFreePort() }
const selection = process.argv.slice(2).flatMap((arg) => (arg === '--journeys' ? selectJourneys() : arg))
const args = [PLAYWRIGHT_CLI, 'test', '--config', config, ...selection]
process.exit(spawnSync(process.execPath, args, { stdio: 'inherit', env }).status ?? 1)

/** Returns Playwright's arguments for the journeys. They name the files, because loading all of them takes long. */
function selectJourneys() {
  const files = readdirSync(new URL('.', import.meta.url), { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.spec.ts'))
    .filter((path) => readFileSync(new URL(path, import.meta.url), 'utf8').includes('@journey'))
  return [...files, '--grep', '@journey']
}
