// Regenerates the pictures of the README and the guide from the built app (`npm run pictures`).

import { chromium, type Page } from '@playwright/test'
import { millis } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  HEAL_NETWORK,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { chromiumLaunchOptions } from '../../../e2e/support/chromium.mjs'
import { startStaticServer } from '../../../e2e/support/serve.mjs'

/** The slides of the lecture to show, each with the keys to press first, such as one that reveals an answer. */
const SLIDES = [
  { id: 'leader', keys: [] },
  { id: 'timeout', keys: [] },
  { id: 'vote-behind', keys: ['PageDown'] },
  { id: 'figure-8-e', keys: [] },
]
/** The simulated time that the animation covers. */
const RANGE_MS = { from: 590, to: 770 }
const PRESENT_KEY = 'p'
const DEBUGGER_KEY = 'd'
/** Long enough for the presenter's controls to fade out, so that they are not in the picture. */
const FADE_OUT_MS = 5000

/** Returns a client's request to set a key. The client does not resend it if no reply comes. */
const write = (server: number, key: string, value: string) => ({
  ...clientRequest(server, buildPutCommand(key, value)),
  once: true as const,
})

/**
 * S2 accepts two writes that it cannot commit. The majority moves on through two terms, so that after healing the
 * leader's first AppendEntries to S2 is refused (§5.3).
 */
const SCENARIO: Scenario = {
  ...FRESH_SCENARIO,
  seed: 1,
  servers: 3,
  script: [
    scriptItemAtMs(10, expireElectionTimer(2)),
    scriptItemAtMs(100, write(2, 'x', '1')),
    scriptItemAtMs(200, partitionNetwork([2])),
    scriptItemAtMs(220, write(2, 'x', '2')),
    scriptItemAtMs(240, write(2, 'x', '3')),
    scriptItemAtMs(260, expireElectionTimer(3)),
    scriptItemAtMs(340, write(3, 'x', '4')),
    scriptItemAtMs(420, expireElectionTimer(1)),
    scriptItemAtMs(500, write(1, 'x', '5')),
    scriptItemAtMs(663, HEAL_NETWORK),
  ],
}

const site = await startStaticServer('dist')
const browser = await chromium.launch(chromiumLaunchOptions())
try {
  await saveAnimation('docs/repair.gif')
  await saveSlides('docs/slides.png')
  await saveScreenshot('public/screenshot.png')
} finally {
  await browser.close()
  site.close()
}

/** Opens a URL fragment in a new tab, presses keys, and waits until the page is ready for a picture. */
async function open(fragment: string, ...keys: string[]): Promise<Page> {
  const page = await browser.newPage({ locale: 'en', viewport: { width: 1280, height: 720 } })
  await page.goto(site.url + fragment)
  for (const key of keys) {
    await page.waitForSelector('html[data-settled]')
    await page.keyboard.press(key)
  }
  await page.waitForTimeout(FADE_OUT_MS)
  return page
}

/** Saves the scenario's log repair as a GIF, with the app's own Share dialog. */
async function saveAnimation(path: string): Promise<void> {
  const page = await open(await encodeScenarioLink(SCENARIO, null))
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await page.getByRole('tab', { name: 'Image or video' }).click()
  await page.getByRole('radio', { name: 'GIF' }).check()
  await page.getByLabel('From (ms)').fill(String(RANGE_MS.from))
  await page.getByLabel('To (ms)').fill(String(RANGE_MS.to))
  const download = page.waitForEvent('download', { timeout: 600_000 })
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await (await download).saveAs(path)
}

/** Saves screenshots of the four slides as one image, in two rows of two. */
async function saveSlides(path: string): Promise<void> {
  let images = ''
  for (const { id, keys } of SLIDES) {
    const page = await open(`#/learn/raft-in-90-minutes/${id}`, PRESENT_KEY, ...keys)
    const slide = await page.screenshot()
    images += `<img src="data:image/png;base64,${slide.toString('base64')}" width="640">`
  }
  // The viewport fits two by two slides of 640 × 360 pixels, with 6 pixels between and around them.
  const sheet = await browser.newPage({ viewport: { width: 1298, height: 738 } })
  await sheet.setContent(
    `<body style="margin:6px; display:flex; flex-wrap:wrap; gap:6px; background:#dfe3ea">${images}`,
  )
  await sheet.screenshot({ path })
}

/** Saves a screenshot of the scenario at the end of the animation, with the debugger open. */
async function saveScreenshot(path: string): Promise<void> {
  const view = { ...SCENARIO.view, at: millis(RANGE_MS.to) }
  const page = await open(await encodeScenarioLink({ ...SCENARIO, view }, null), DEBUGGER_KEY)
  await page.screenshot({ path })
}
