// Runs the browser tests against the built page. Its arguments go to Playwright.
import { spawnSync } from 'node:child_process'
import { fileURLToPath } from 'node:url'
import { PLAYWRIGHT_CLI } from './support/chromium.mjs'
import { findFreePort } from './support/free-port.mjs'

const config = fileURLToPath(new URL('playwright.config.ts', import.meta.url))
const env = { ...process.env, WHITEWATER_PORT: await findFreePort() }
// Tests import modules of the page, whose first read of `localStorage` would make Node warn.
const args = [
  '--no-experimental-webstorage',
  PLAYWRIGHT_CLI,
  'test',
  '--config',
  config,
  ...process.argv.slice(2),
]
process.exit(spawnSync(process.execPath, args, { stdio: 'inherit', env }).status ?? 1)
