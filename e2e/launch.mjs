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
  `--disable-features=${[...SWITCHED_OFF, ...ADDRESS_BAR].join()}`,
  '--disable-gpu',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--disable-quic',
]

/** How tests and benchmarks start the browser. */
export function launchOptions() {
  const isRoot = process.getuid?.() === 0 // Chromium refuses to sandbox itself under root
  return { executablePath: findBrowser(), args: isRoot ? ['--no-sandbox', ...QUIET] : QUIET }
}
