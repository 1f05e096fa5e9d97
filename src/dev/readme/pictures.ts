// Regenerates the pictures of the README and the guide from the built app (`npm run pictures`).

import { writeFile } from 'node:fs/promises'
import { chromium, type Page } from '@playwright/test'
import { logIndex, millis, serverId } from '#core/base/ids.ts'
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
import { loadLinkedRun } from '#narrator/summary/testing/runs.ts'
import { openLink, QUESTIONS } from '#narrator/testing/about/questions.ts'
import type { Box } from '#ui/pictures/common/geometry.ts'
import { chromiumLaunchOptions } from '../../../e2e/support/chromium.mjs'
import { locate } from '../../../e2e/support/gestures.ts'
import { startStaticServer } from '../../../e2e/support/serve.mjs'
import { Film } from './film.ts'

/** The slides of the lecture to show, each with the keys to press first, such as one that reveals an answer. */
const SLIDES = [
  { id: 'leader', keys: [] },
  { id: 'timeout', keys: [] },
  { id: 'vote-behind', keys: ['PageDown'] },
  { id: 'figure-8-e', keys: [] },
]
const FILM_SIZE = { width: 1200, height: 640 }
/** Hides the controls beside the caption, which play no part in the film. */
const FILM_STYLE = '.walkthrough-buttons, .welcome-prompt, .live-caption .button { display: none !important }'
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
  await saveAnimation('docs/crash-during-a-write.gif')
  await saveAnswer('docs/why.png')
  await saveSummary('docs/summary.png')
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

/** Returns the part of the simulator between its header and its playback bar: the cluster and what is said about it. */
function measureStage(page: Page): Promise<Box> {
  return page.evaluate(() => {
    const top = Math.ceil(document.querySelector('header')?.getBoundingClientRect().bottom ?? 0)
    const bottom = Math.floor(document.querySelector('.playback-bar')?.getBoundingClientRect().top ?? 0)
    return { x: 0, y: top, width: innerWidth, height: bottom - top }
  })
}

/** Saves a screenshot of *Why?* about an entry that two of five servers store, while the others are down. */
async function saveAnswer(path: string): Promise<void> {
  const scenario = await openLink(
    QUESTIONS.find(({ question }) => question.includes('dead servers'))?.link ?? '',
  )
  const why = { kind: 'entry', server: serverId(5), index: logIndex(4) } as const
  const page = await browser.newPage({ locale: 'en', viewport: FILM_SIZE, bypassCSP: true })
  await page.goto(
    site.url + (await encodeScenarioLink({ ...scenario, view: { ...scenario.view, why } }, null)),
  )
  await page.getByRole('button', { name: 'Watch it get lost' }).waitFor()
  await page.waitForTimeout(FADE_OUT_MS)
  await page.screenshot({
    path,
    clip: await measureStage(page),
    style: '.walkthrough-buttons { display: none !important }',
  })
}

/** Saves a screenshot of the summary of the paper's Figure 8. */
async function saveSummary(path: string): Promise<void> {
  const { setup } = await loadLinkedRun('figure-8-directed')
  const scenario = { ...FRESH_SCENARIO, ...setup, name: 'Figure 8' }
  const page = await open(await encodeScenarioLink(scenario, null, { opensSummary: true }))
  const legend = await locate(page.locator('.summary-legend'))
  await page.screenshot({ path, clip: { x: 0, y: 0, width: 1280, height: Math.round(legend.y) + 24 } })
}

/** Films a user who directs a story: S1's entry reaches only S2, S1 crashes, and S5 wins and replaces the entry. */
async function saveAnimation(path: string): Promise<void> {
  const script = [scriptItemAtMs(10, expireElectionTimer(1))]
  const view = { ...FRESH_SCENARIO.view, at: millis(100) }
  const page = await browser.newPage({ locale: 'en', viewport: FILM_SIZE, bypassCSP: true })
  const button = (name: string | RegExp) => page.getByRole('button', { name })
  const server = (id: number) => button(new RegExp(`^S${id},`)).first()
  const caption = (text: RegExp) => page.getByRole('region', { name: 'Now' }).filter({ hasText: text })
  await page.clock.install()
  await page.goto(site.url + (await encodeScenarioLink({ ...FRESH_SCENARIO, script, view }, null)))
  await page.addStyleTag({ content: FILM_STYLE })
  await page.waitForTimeout(FADE_OUT_MS)
  await button('Send a command').click()
  await page.clock.pauseAt(Date.now() + FADE_OUT_MS)
  await page.keyboard.press('Space')
  await button('Send a command').blur()

  const film = new Film(page, await measureStage(page), { x: 700, y: 400 })
  await film.skipTo(caption(/leaderCommit/))
  await film.skipTo(caption(/^(?!.*leaderCommit)/))
  await page.clock.runFor(1000) // The arrows to the state machines fade out.
  await film.click(button('More actions'))
  await film.wait(300)
  await film.click(page.getByRole('menuitem', { name: 'Crash during a write…' }))
  await film.wait(500)
  await film.click(server(2))
  await film.wait(700)
  await film.click(button('Send and crash'))
  await film.waitFor(button('Elect a server.'), 3)
  await film.wait(1500)
  await film.click(server(5))
  await film.wait(400)
  await film.click(button('Elect S5'))
  await film.waitFor(caption(/S5 is the leader/), 3)
  await film.wait(1000)
  await film.click(button('Send a command'))
  await film.waitFor(caption(/deletes/), 5)
  await film.waitFor(caption(/^(?!.*deletes)/), 2)
  await film.wait(2500)
  await writeFile(path, await film.encodeGif())
  await page.close()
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

/** Saves a screenshot of the scenario after its repair, with the debugger open. */
async function saveScreenshot(path: string): Promise<void> {
  const view = { ...SCENARIO.view, at: millis(770) }
  const page = await open(await encodeScenarioLink({ ...SCENARIO, view }, null), DEBUGGER_KEY)
  await page.screenshot({ path })
}
