// Finds or downloads a Chromium for the browser tests and benchmarks.
import { spawnSync } from 'node:child_process'
import { existsSync } from 'node:fs'
import { createRequire } from 'node:module'
import { delimiter, join } from 'node:path'
import { chromium } from '@playwright/test'

/** The script behind `npx playwright`. Running it with Node needs no shell. */
export const PLAYWRIGHT_CLI = createRequire(import.meta.url).resolve('@playwright/test/cli')

const INSTALL_TIMEOUT_MS = 5 * 60_000
const IS_ROOT = process.getuid?.() === 0

/** Chromium reads only the last `--disable-features`, so this replaces the list that Playwright passes. */
const DISABLED_FEATURES = [
  // Each test's window would load the address bar's popups, which costs about a second of CPU time.
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  // Playwright disables these because they interfere with automation or use the network.
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'SuppressFullscreenFromUnfocusedView',
  'ThirdPartyStoragePartitioning',
]

/**
 * Returns Playwright launch options: its defaults, without the GPU and background network traffic.
 * @param {string} [executablePath] defaults to the full browser
 */
export function chromiumLaunchOptions(executablePath = findOrInstallChromium()) {
  const args = [
    '--disable-gpu',
    '--disable-background-networking',
    '--disable-component-update',
    '--disable-sync',
    '--disable-quic',
    // Otherwise the headless shell rounds the width of each glyph.
    '--font-render-hinting=none',
    `--disable-features=${DISABLED_FEATURES}`,
  ]
  return { executablePath, args }
}

/**
 * Returns the path of Chromium's headless shell, which opens a page with a third less CPU time than the full browser.
 * Returns `undefined` if it is not installed, or if `WHITEWATER_CHROMIUM` chooses the browser.
 */
export const findHeadlessShell = () =>
  process.env['WHITEWATER_CHROMIUM'] ? undefined : within('PATH', 'chromium-headless-shell').find(canStart)

/**
 * Returns the path of a working browser: `WHITEWATER_CHROMIUM`, an installed one, or Playwright's download.
 * Debian's package is the last resort, and only if this process already runs as root.
 * @throws with instructions if there is none.
 */
function findOrInstallChromium() {
  const chosen = process.env['WHITEWATER_CHROMIUM']
  if (chosen && !canStart(chosen))
    throw new Error(`WHITEWATER_CHROMIUM is set, but ${chosen} does not start.`)
  const found = chosen || findInstalled() || download() || installDebianPackage()
  if (found) return found
  throw new Error(
    'No working Chromium could be found or downloaded. Install Chromium or Chrome, or set WHITEWATER_CHROMIUM to its path.',
  )
}

/** @type {(variable: string, file: string) => string[]} */
const within = (variable, file) =>
  process.env[variable]?.split(delimiter).map((folder) => join(folder, file)) ?? []

function findInstalled() {
  return [
    ...['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'].flatMap((name) =>
      within('PATH', name),
    ),
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
    '/Applications/Chromium.app/Contents/MacOS/Chromium',
    ...['PROGRAMFILES', 'PROGRAMFILES(X86)', 'LOCALAPPDATA'].flatMap((variable) =>
      within(variable, 'Google/Chrome/Application/chrome.exe'),
    ),
    chromium.executablePath(),
  ].find(canStart)
}

function download() {
  run(process.execPath, PLAYWRIGHT_CLI, 'install', '--no-shell', 'chromium')
  return findInstalled()
}

function installDebianPackage() {
  if (!IS_ROOT || !existsSync('/etc/debian_version')) return undefined
  if (run('apt-get', 'update')) run('apt-get', 'install', '-y', 'chromium')
  return findInstalled()
}

/**
 * An existing file may still be a stub for a snap, or lack its shared libraries.
 * @param {string} path
 */
function canStart(path) {
  // On Windows, `--version` opens a browser window.
  if (process.platform === 'win32') return existsSync(path)
  return existsSync(path) && spawnSync(path, ['--version'], { stdio: 'ignore', timeout: 30_000 }).status === 0
}

/**
 * Runs a command with its output on stderr, and returns whether it succeeded.
 * @param {string} command
 * @param {string[]} args
 */
function run(command, ...args) {
  console.error(`> ${command} ${args.join(' ')}`)
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  return spawnSync(command, args, { env, stdio: ['ignore', 2, 2], timeout: INSTALL_TIMEOUT_MS }).status === 0
}
