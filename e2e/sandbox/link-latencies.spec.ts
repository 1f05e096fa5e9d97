import type { Page } from '@playwright/test'
import { millis, serverId, term } from '#core/base/ids.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { crashServer, scriptItemAtMs } from '#core/scenario/script-builders.ts'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  actionBar,
  chooseClusterOption,
  clickPause,
  clusterStage,
  dialogByTitle,
  openApp,
  playbackControls,
  readShareLink,
  readTimeMs,
  runCommand,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

/** An exam question: S1 has crashed, the other links have these latencies, and S2 and S3 time out at 150 ms. */
const LATENCIES_MS = { '2 3': 25, '2 4': 10, '2 5': 30, '3 4': 15, '3 5': 5, '4 5': 20 }
const CLUSTER = {
  ...scenarioWithServers(5, {
    noOp: false,
    electionTimeoutMin: millis(400),
    electionTimeoutMax: millis(500),
  }),
  initial: Array.from({ length: 5 }, () => ({ currentTerm: term(1), votedFor: serverId(1), log: [] })),
  script: [scriptItemAtMs(0, crashServer(1))],
}

/** Keeps the number of clicks from now on in the body's `data-clicks`. */
const countClicks = (page: Page): Promise<void> =>
  page.evaluate(() => {
    let clicks = 0
    addEventListener('pointerdown', () => document.body.setAttribute('data-clicks', `${++clicks}`), true)
  })

test('six latencies and two timeouts at an exact time take nine clicks', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(CLUSTER, 0))
  // A link to time 0 starts playing. The count starts paused, just after the crash.
  await clickPause(page)
  await page.keyboard.press('Home')
  await expect(serverButton(page, 1, 'follower')).toBeVisible()
  await page.keyboard.press('ArrowRight')
  await expect(serverButton(page, 1, 'follower')).toHaveCount(0)
  await countClicks(page)
  await chooseClusterOption(page, 'Settings')
  const settings = dialogByTitle(page, 'Settings')
  await settings.getByRole('button', { name: 'Links', exact: true }).click()
  await settings.getByRole('textbox', { name: 'S2 and S3' }).click()
  for (const latency of Object.values(LATENCIES_MS)) await page.keyboard.type(`${latency}\n`)
  await expect(clusterStage(page).locator('.link-latency')).toHaveText(
    Object.values(LATENCIES_MS).map((ms) => `${ms} ms`),
  )

  await playbackControls(page).getByRole('button', { name: 'Simulated time' }).click()
  await page.keyboard.type('150\n')
  await expect.poll(() => readTimeMs(page)).toBe(150)
  for (const id of [2, 3]) {
    await serverButton(page, id).click()
    await actionBar(page)
      .getByRole('button', { name: `Time out S${id}` })
      .click()
    await expect(serverButton(page, id, 'candidate')).toBeVisible()
  }
  await expect(page.locator('body')).toHaveAttribute('data-clicks', '9')

  const link = await decodeScenarioLink(new URL(await readShareLink(page)).hash)
  const links = Object.entries(LATENCIES_MS).flatMap(([pair, ms]) => {
    const [a, b] = pair.split(' ').map(Number)
    const act = { kind: 'SetLink', settings: { latencyMin: millis(ms), latencyMax: millis(ms), loss: 0 } }
    return [
      { at: 0, act: { ...act, from: a, to: b } },
      { at: 0, act: { ...act, from: b, to: a } },
    ]
  })
  const timeouts = [2, 3].map((server) => ({ at: millis(150), act: { kind: 'TimeOut', server } }))
  expect(link.ok && link.scenario.script).toMatchObject([{ act: { kind: 'Crash' } }, ...links, ...timeouts])
})

test.describe('with the debugger closed', () => {
  test('from the home page, a crash, six latencies and two timers take nine clicks', async ({ page }) => {
    await openApp(page)
    await page.keyboard.press('Home')
    await countClicks(page)
    await serverButton(page, 1).click()
    await actionBar(page).getByRole('button', { name: 'Crash S1' }).click()
    await runCommand(page, 'Edit link latencies')
    await expect(page.getByRole('textbox', { name: 'S2 and S3' })).toBeFocused()
    for (const latency of Object.values(LATENCIES_MS)) await page.keyboard.type(`${latency}\n`)
    for (const id of [2, 3]) {
      await serverButton(page, id).click()
      if (id === 2) await actionBar(page).getByRole('button', { name: 'Details' }).click()
      await page.getByTitle(sourceText('timerOfServer', { server: `S${id}` })).click()
      await page.keyboard.type('150\n')
    }
    await expect(page.locator('body')).toHaveAttribute('data-clicks', '9')
    await expect(clusterStage(page).locator('.link-latency')).toHaveCount(6)

    await runCommand(page, 'Go to a time')
    await expect(playbackControls(page).getByRole('textbox')).toBeFocused()
    await page.keyboard.type('150\n')
    for (const id of [2, 3]) await expect(serverButton(page, id, 'candidate')).toBeVisible()
    for (const id of [4, 5]) await expect(serverButton(page, id, 'follower')).toBeVisible()
  })

  test('the palette leads to the table of latencies and to the clock', async ({ page }) => {
    await openApp(page, await scenarioLinkAt(CLUSTER, 0))
    await runCommand(page, 'Edit link latencies')
    const settings = dialogByTitle(page, 'Settings')
    const cell = settings.getByRole('textbox', { name: 'S2 and S3' })
    await cell.fill('0')
    await cell.press('Enter')
    await expect(settings.getByRole('alert')).toContainText(sourcePattern('invalidLinkLatency'))
    await expect(cell).toBeFocused()
    await expectNoAxeViolations(page, 'the table of latencies', '.dialog')
    await cell.press('Escape')
    await expect(cell).toHaveValue('')
    await cell.fill('25/40')
    await cell.press('Tab')
    await expect(clusterStage(page).locator('.link-latency')).toHaveText('S2→S3 25 msS3→S2 40 ms')
    await settings.getByRole('button', { name: 'Reset this page' }).click()
    await expect(cell).toHaveValue('')
    await settings.getByRole('button', { name: 'Close' }).click()

    await runCommand(page, 'Go to a time')
    const clock = playbackControls(page).getByRole('textbox')
    await expect(clock).toBeFocused()
    await page.keyboard.type('soon\n')
    await expect(clock).toHaveValue('soon')
    await expect(clock).toHaveAccessibleDescription(sourcePattern('invalidTime'))
    await expectNoAxeViolations(page, 'the clock with an error')
    await clock.clear()
    await page.keyboard.type('20000.5\n')
    await expect.poll(() => readTimeMs(page)).toBe(20_000.5)

    await playbackControls(page).getByRole('button', { name: 'Jump to' }).click()
    await page.getByRole('menuitem', { name: 'Go to a time' }).click()
    await expect(page.getByRole('menu')).toHaveCount(0)
    await expect(clock).toBeFocused()
  })
})
