import type { Page } from '@playwright/test'
import { sourceText } from '#dev/testing/source-text.ts'
import {
  actionBar,
  click,
  clickPlay,
  crashServers,
  debuggerPanel,
  expectPaused,
  failurePanel,
  leaderButton,
  openApp,
  openDebugger,
  openExport,
  openPaused,
  openTimeline,
  playbackControls,
  press,
  readTimeMs,
  ringPane,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  speedUp,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'
import {
  blockWorkerScript,
  breakSimulationWorker,
  clearWorkerFaults,
  injectMalformedFrames,
  injectSafetyViolation,
} from '../support/worker-faults.ts'

/** Asserts that the paused cluster can be played. */
async function expectToPlay(page: Page): Promise<void> {
  const from = await readTimeMs(page)
  await clickPlay(page)
  await expect.poll(() => readTimeMs(page)).toBeGreaterThan(from)
}

/** Removes the injected faults, and leaves the failure panel by one of its buttons. */
async function recover(page: Page, button = 'Restart from here'): Promise<void> {
  await expect(failurePanel(page)).toBeVisible()
  await clearWorkerFaults(page)
  await click(failurePanel(page).getByRole('button', { name: button }))
  await expect(failurePanel(page)).toBeHidden()
  await expect(serverButton(page, 1)).toBeVisible()
}

async function expectToSaveScenario(page: Page): Promise<void> {
  const download = page.waitForEvent('download')
  await failurePanel(page).getByRole('button', { name: 'Save the scenario' }).click()
  expect((await download).suggestedFilename()).toBe('fresh-cluster.whitewater.json')
}

test.describe('a simulation worker failure', () => {
  test.use({ expectedErrors: /injected fault|404/ })

  test('is reported, with options to save the scenario and restart at the same time', async ({ page }) => {
    await openPaused(page)
    await press(page, 'Shift+ArrowRight')
    const at = await readTimeMs(page)
    await breakSimulationWorker(page, 'throw')
    await press(page, 'ArrowRight')
    await expect(failurePanel(page)).toContainText('injected fault')
    await expectNoAxeViolations(page, 'the failure panel', '.failure')
    await expectToSaveScenario(page)
    await recover(page)
    expect(await readTimeMs(page)).toBe(at)
    await expectToPlay(page)
  })

  test('is detected when the worker hangs, and the run restarts at the same time', async ({ page }) => {
    await page.clock.install()
    await openPaused(page)
    const at = await readTimeMs(page)
    await breakSimulationWorker(page, 'hang')
    await page.keyboard.press('Home')
    await page.clock.runFor(11_000)
    await expect(failurePanel(page)).toContainText(sourceText('workerUnresponsive', { seconds: 10 }))
    await recover(page)
    expect(await readTimeMs(page)).toBe(at)
    await expectToPlay(page)
  })

  test('is reported when the script fails to load, with an option to open a fresh cluster', async ({
    page,
  }) => {
    await blockWorkerScript(page)
    await page.goto(`/${await scenarioLinkAt({ ...scenarioWithServers(3), name: 'Three' }, 0)}`)
    await recover(page, 'Open a fresh cluster')
    await expect(serverButton(page, 5)).toBeVisible()
    await expect(page.getByRole('button', { name: 'Fresh cluster' })).toBeVisible()
  })

  test('is reported in a lesson, which can be restarted', async ({ page }) => {
    await blockWorkerScript(page)
    await page.goto('/#/learn/two-leaders')
    await recover(page)
  })
})

test.describe('a malformed frame', () => {
  test.use({ expectedErrors: /injected fault|undefined|null/ })

  // The decoder, the playhead and the views each notice one of these.
  for (const [what, mutation] of [
    ['has a message that was never sent', 'frame.inFlightMessages = [1e6]'],
    ['lacks its time', 'frame.time = undefined'],
    ['has servers without logs', 'for (const server of frame.servers) server.tailTerms = undefined'],
  ] as const) {
    test(`that ${what} shows the recovery options`, async ({ page }) => {
      await injectMalformedFrames(page, 100, mutation)
      await openPaused(page, scenarioWithServers(5), 99)
      await speedUp(page)
      await clickPlay(page)
      await expectToSaveScenario(page)
      await recover(page)
      await expectToPlay(page)
    })
  }

  test('that breaks only the timeline leaves the rest of the page working', async ({ page }) => {
    await injectMalformedFrames(page, 401, 'frame.safety.findings = undefined')
    await openPaused(page)
    await openTimeline(page)
    await clickPlay(page)
    await expect(page.getByText(sourceText('partStoppedWorking', { name: 'The timeline' }))).toBeVisible()
    await expect(leaderButton(page)).toBeVisible()
    await clearWorkerFaults(page)
    await page.getByRole('alert').getByRole('button', { name: 'Restart from here' }).first().click()
    await expect(page.locator('.timeline canvas')).toBeVisible()
  })
})

test.describe('a top-level error', () => {
  test.use({ expectedErrors: /injected fault/ })

  test('shows the recovery options and preserves edits', async ({ page }) => {
    await openPaused(page)
    await crashServers(page, 1)
    await page.evaluate(() => {
      Element.prototype.requestFullscreen = () => {
        throw new Error('injected fault')
      }
    })
    await page.keyboard.press('p')
    const panel = failurePanel(page)
    await expect(panel).toContainText('injected fault')
    await panel.getByRole('button', { name: 'Restart from here' }).click()
    await expect(serverButton(page, 1, 'crashed')).toBeVisible()
    await page.keyboard.press('Control+z')
    await expect(serverButton(page, 1, 'crashed')).toBeHidden()
  })
})

test.describe('an error on every animation frame', () => {
  test.use({ expectedErrors: /injected fault/ })

  test('is reported once, and playback continues', async ({ page, context }) => {
    const errors: string[] = []
    context.on('weberror', (thrown) => errors.push(thrown.error().message))
    await openApp(page)
    // The debugger's clock sets the data of a text node on every frame.
    await openDebugger(page)
    await page.evaluate(() => {
      Object.defineProperty(CharacterData.prototype, 'data', {
        set() {
          throw new Error('injected fault')
        },
      })
    })
    const toast = page
      .getByRole('alert')
      .filter({ hasText: sourceText('partFailed', { error: 'injected fault' }) })
    await expect(toast).toBeVisible()
    await speedUp(page)
    await expect(leaderButton(page)).toBeVisible()
    expect(errors.length).toBeLessThan(4)
  })
})

test.describe('a chunk that fails to load', () => {
  test.use({ expectedErrors: /404|dynamically imported|lazy|Dialog/ })

  test('leaves the rest of the page working', async ({ page }) => {
    await page.route('**/assets/ExportPanel-*.js', (route) => route.fulfill({ status: 404 }))
    await openPaused(page)
    const dialog = await openExport(page)
    await expect(dialog.getByRole('alert')).toContainText(sourceText('paneNotLoaded'))
    await page.keyboard.press('Escape')
    await expectToPlay(page)
  })

  test('is reported if it holds the captions, and the cluster still runs', async ({ page }) => {
    await page.route('**/assets/caption-text-*.js', (route) => route.fulfill({ status: 404 }))
    await page.goto('/')
    await expect(page.getByText(sourceText('partNotLoaded'))).toBeVisible()
    await expect.poll(() => readTimeMs(page)).toBeGreaterThan(0)
  })

  for (const file of ['main', 'react', 'start'])
    test(`is reported if it is the ${file} chunk`, async ({ page }) => {
      await page.route(`**/assets/${file}-*.js`, (route) => route.fulfill({ status: 404 }))
      await page.goto('/')
      await expect(page.getByRole('alert')).toContainText(sourceText('pageNotLoaded'))
    })
})

test('playback continues after servers are added in quick succession', async ({ page }) => {
  await openPaused(page)
  await speedUp(page)
  await clickPlay(page)
  await page.keyboard.press('m')
  const add = actionBar(page).getByRole('button', { name: /^Add S\d/ })
  for (let i = 0; i < 3; i++) await add.click()
  await expect(serverButton(page, 8)).toBeVisible()
  const at = await readTimeMs(page)
  await expect.poll(() => readTimeMs(page)).toBeGreaterThan(at + 20)
})

test('a long seek shows its progress and pauses where it is canceled', async ({ page }) => {
  await page.goto(`/${await scenarioLinkAt({ ...scenarioWithServers(5), name: 'Far' }, 1e9)}`)
  const panel = ringPane(page).locator('div').filter({ hasText: 'Simulating…' }).last()
  await expect(panel).toContainText('of 1,000,000 s')
  await panel.getByRole('button', { name: 'Stop' }).click()
  await expect(panel).toBeHidden()
  await expectPaused(page)
  const at = await readTimeMs(page)
  expect(at).toBeLessThan(1e9)
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  await page.keyboard.press('Control+z')
  await expect(serverButton(page, 1, 'crashed')).toBeHidden()
  await expect.poll(() => readTimeMs(page)).toBeCloseTo(at)
})

test('a violation stops the run, names the property, and clears on rewind', async ({ page }) => {
  await injectSafetyViolation(page, 401)
  await openPaused(page)
  await clickPlay(page)
  const banner = page.getByRole('alert').filter({ hasText: sourceText('runStops') })
  await expect(banner).toContainText(sourceText('twoLeadersInTerm', { server: 'S3', other: 'S4', term: 1 }))
  await expectPaused(page)
  await expect(playbackControls(page).getByRole('button', { name: 'Play', exact: true })).toBeDisabled()
  await expect(playbackControls(page).getByRole('button', { name: 'Step forward' })).toBeDisabled()
  await banner.getByRole('button', { name: 'Details' }).click()
  const safety = debuggerPanel(page, 'Safety')
  await expect(safety).toContainText('4 of 5 safety properties hold')
  await expect(safety).toContainText(sourceText('propertyViolated', { property: 'Election Safety' }))
  await expect(page.getByRole('button', { name: /^1 violated/ })).toBeVisible()
  await expectNoAxeViolations(page, 'the end of a run')
  await page.keyboard.press('Home')
  await expect(banner).toBeHidden()
  await expect(safety).toContainText('5 of 5 safety properties hold')
})
