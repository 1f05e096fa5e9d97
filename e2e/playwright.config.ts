import { fileURLToPath } from 'node:url'
import { defineConfig } from '@playwright/test'
import { CLASSROOM_HOST, PORT } from './support/addresses.ts'
import { chromiumLaunchOptions, findHeadlessShell } from './support/chromium.mjs'

const ROOT = fileURLToPath(new URL('..', import.meta.url))
const URL_BASE = `http://127.0.0.1:${PORT}/`
/** Set `WHITEWATER_DIST` to test a build in another folder. */
const DIST = process.env['WHITEWATER_DIST'] || 'dist'
/** Screenshots for manual review are opt-in: `WHITEWATER_SHOTS=some/folder npm run test:e2e -- screenshots`. */
const hasShots = Boolean(process.env['WHITEWATER_SHOTS'])
const isCi = Boolean(process.env['CI'])
const { executablePath, args } = chromiumLaunchOptions(findHeadlessShell())

export default defineConfig({
  testDir: '.',
  testIgnore: hasShots ? [] : ['screenshots.spec.ts'],
  outputDir: '../node_modules/.cache/whitewater/e2e',
  reporter: [['list'], ['./support/retry-reporter.ts']],
  // On two cores, more workers are barely faster and cause timeouts.
  workers: 2,
  // Otherwise the last file runs alone.
  fullyParallel: true,
  // Generous, because speed is measured by the benchmarks.
  timeout: 120_000,
  expect: { timeout: 15_000 },
  // A test that needs its retry has a race, which must be fixed. The reporter names it.
  retries: isCi ? 1 : 0,
  forbidOnly: isCi,
  use: {
    baseURL: URL_BASE,
    // Tracing slows a test down, so only a retry is traced. test.yml uploads the traces from `outputDir`.
    trace: 'on-first-retry',
    // Every test starts with empty storage, so saving the app would only waste time.
    serviceWorkers: 'block',
    launchOptions: {
      executablePath,
      args: [...args, `--host-resolver-rules=MAP ${CLASSROOM_HOST} 127.0.0.1`],
    },
  },
  webServer: {
    command: `node e2e/support/serve.mjs "${DIST}" ${PORT}`,
    cwd: ROOT,
    url: URL_BASE,
    reuseExistingServer: false,
  },
})
