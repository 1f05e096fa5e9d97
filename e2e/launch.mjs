import { findBrowser } from './browser.mjs'

/** With each visit, the browser would load pages for its address bar, which takes it as long as to load ours. */
const ADDRESS_BAR = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'WebUIOmniboxFullPopup']
/** Only the last list of features counts, so Playwright's own has to be repeated. */
const SWITCHED_OFF = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'SuppressFullscreenFromUnfocusedView',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
]
// Nothing the page does needs these, and each could reach for a network or a graphics card.
const QUIET = [
  '--disable-gpu',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-quic',
]

/** A process that is started ahead serves only its own profile, and each test has a new one. */
const SPARE_PROCESS = 'SpareRendererForSitePerProcess'
/** Under a debugger, the first `Error()` would have its whole script parsed again to find its line. */
const KEEP_LINES = '--js-flags=--no-enable-lazy-source-positions'

const FEWER_PROCESSES = ['--in-process-gpu', '--enable-features=NetworkServiceInProcess2']

/** How the browser is started. Tests save work that benchmarks must not: a visitor's browser does it too. */
export function launchOptions({ isForTests = false } = {}) {
  const features = [...SWITCHED_OFF, ...ADDRESS_BAR, ...(isForTests ? [SPARE_PROCESS] : [])]
  const args = [...QUIET, `--disable-features=${features.join()}`]
  if (isForTests) args.push(KEEP_LINES, ...FEWER_PROCESSES)
  // Chromium refuses to sandbox itself under root.
  if (process.getuid?.() === 0) args.push('--no-sandbox')
  return { executablePath: findBrowser(), args }
}
