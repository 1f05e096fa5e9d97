import { fileURLToPath } from 'node:url'
import { defineConfig } from '@playwright/test'
import { launchOptions } from './launch.mjs'

const ROOT = fileURLToPath(new URL('..', import.meta.url))
const PORT = process.env['WHITEWATER_PORT'] || '4179'
const URL_BASE = `http://127.0.0.1:${PORT}/`
/** Another build than dist can be tested: `WHITEWATER_DIST=some/folder`. */
const DIST = process.env['WHITEWATER_DIST'] || 'dist'
/** Pictures of the page for people to look at test nothing: `WHITEWATER_SHOTS=some/folder npm run test:e2e -- screenshots`. */
const hasShots = Boolean(process.env['WHITEWATER_SHOTS'])

export default defineConfig({
  testDir: '.',
  testIgnore: hasShots ? [] : ['screenshots.spec.ts'],
  outputDir: '../node_modules/.cache/whitewater/e2e',
  reporter: 'list',
  // More at a time are hardly faster on two cores, and some would wait too long for a picture.
  workers: 2,
  // Otherwise the last file runs alone.
  fullyParallel: true,
  timeout: 60_000,
  // There are no retries, and a flaky test fails the run even with `--retries`.
  failOnFlakyTests: true,
  forbidOnly: Boolean(process.env['CI']),
  use: {
    baseURL: URL_BASE,
    // Each test is a first visit: to keep the whole page for the next one would only take time.
    serviceWorkers: 'block',
    launchOptions: launchOptions(),
  },
  webServer: {
    command: `node e2e/serve.mjs "${DIST}" ${PORT}`,
    cwd: ROOT,
    url: URL_BASE,
    reuseExistingServer: false,
  },
})
