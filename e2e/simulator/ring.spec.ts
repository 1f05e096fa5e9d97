import type { Page } from '@playwright/test'
import { millis, serverId } from '#core/base/ids.ts'
import { DEFAULT_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { partitionNetwork, scriptItemAtMs } from '#core/simulation/model/script-builders.ts'
import {
  actionBar,
  expectPaused,
  findTextSmallerThan,
  finishAnimations,
  libraryScenarioWithoutSteps,
  logGrid,
  openApp,
  openPaused,
  playbackControls,
  press,
  quickActions,
  readShareLink,
  readTimeMs,
  ringPane,
  runCommand,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  settled,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

test.use({ viewport: { width: 1366, height: 650 } })

const toolbar = (page: Page, name: string) => actionBar(page).getByRole('toolbar', { name })
const site = (page: Page, name: string) => ringPane(page).getByRole('button', { name: `Site ${name}` })
const menuItem = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true })
const cutLinks = (page: Page) => ringPane(page).locator('.link.cut')

async function serverCenter(page: Page, id: number) {
  await finishAnimations(page)
  const box = await serverButton(page, id).locator('.server-disc').boundingBox()
  if (box === null) throw new Error(`S${id} is not visible`)
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 }
}

/** Returns the page coordinates of the point that is `fraction` of the way along a link. */
async function pointOnLink(page: Page, from: number, to: number, fraction = 0.5): Promise<[number, number]> {
  const [a, b] = [await serverCenter(page, from), await serverCenter(page, to)]
  return [a.x + (b.x - a.x) * fraction, a.y + (b.y - a.y) * fraction]
}

/** Five servers, paused before any message is sent. */
const quiet = await scenarioLinkAt(DEFAULT_SCENARIO, 50)

test.describe('links', () => {
  test('six cuts leave five servers connected only through a hub', async ({ page }) => {
    await openApp(page, quiet)
    const clicks = [
      [2, 3],
      [2, 4],
      [2, 5],
      [3, 4],
      [3, 5],
      [4, 5],
    ] as const
    for (const [i, [from, to]] of clicks.entries()) {
      await page.mouse.click(...(await pointOnLink(page, from, to)))
      await toolbar(page, `Link between S${from} and S${to}`)
        .getByRole('button', { name: 'Cut both' })
        .click()
      await expect(cutLinks(page)).toHaveCount(i + 1)
    }
    // The hub still joins all servers, so there are no sides to label.
    await expect(ringPane(page).getByText(/Majority|Minority/)).toHaveCount(0)
  })

  test('a link is cut, made one-way, restored and undone', async ({ page }) => {
    await openApp(page, quiet)
    const point = await pointOnLink(page, 3, 4)
    await page.mouse.move(...point)
    await expect(ringPane(page)).toHaveAttribute('title', 'Link between S3 and S4')
    await page.mouse.click(...point)
    const actions = toolbar(page, 'Link between S3 and S4')
    await settled(page)
    await expect(cutLinks(page)).toHaveCount(0)
    await actions.getByRole('button', { name: 'Cut both' }).click()
    await page.mouse.move(...point)
    for (const highlight of ['.link-selected', '.link-hovered'])
      await expect(page.locator(highlight)).not.toHaveCSS('stroke-dasharray', 'none')
    await expect(actions.getByRole('button', { pressed: true })).toHaveText('Cut both')
    await expectNoAxeViolations(page, 'a selected link', '.ring-pane, .action-bar')
    await actions.getByRole('button', { name: 'Cut S4→S3' }).click()
    await expect(actions.getByRole('button', { pressed: true })).toHaveText('Cut S4→S3')
    await actions.getByRole('button', { name: 'Restore' }).click()
    await expect(actions.getByRole('button', { name: 'Restore' })).toBeDisabled()
    for (const state of [['Cut S4→S3'], ['Cut both'], []]) {
      await press(page, 'Control+z')
      await expect(actions.getByRole('button', { pressed: true })).toHaveText(state)
    }
    await press(page, 'Escape')
    await expect(quickActions(page)).toBeVisible()
  })

  test('a click on the background only deselects, and one near a crossing selects the nearer link', async ({
    page,
  }) => {
    await openApp(page, quiet)
    await serverButton(page, 2).click()
    const [[x], [, y]] = [await pointOnLink(page, 3, 4), await pointOnLink(page, 2, 4)]
    await page.mouse.click(x, y - 15)
    await expect(serverButton(page, 2)).toHaveAttribute('aria-pressed', 'false')
    await expect(playbackControls(page).getByRole('button', { name: 'Undo' })).toHaveCount(0)

    // S1–S3 crosses S2–S5 a little more than a third of the way along.
    const [s1, s2, s3] = [
      await serverCenter(page, 1),
      await serverCenter(page, 2),
      await serverCenter(page, 3),
    ]
    await page.mouse.click(...(await pointOnLink(page, 1, 3, (s2.y + 5 - s1.y) / (s3.y - s1.y))))
    await expect(toolbar(page, 'Link between S1 and S3')).toBeVisible()
  })
})

test('a right-click or the menu key opens the actions of a server or link', async ({ page }) => {
  await openApp(page, quiet)
  await serverButton(page, 2).click({ button: 'right' })
  await expect(page.getByRole('menu', { name: 'S2' })).toBeVisible()
  await expectNoAxeViolations(page, 'a context menu', '.menu')
  await menuItem(page, 'Crash').click()
  await expect(serverButton(page, 2, 'crashed')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Send a command', exact: true })).toBeVisible()

  await page.mouse.click(...(await pointOnLink(page, 3, 4)), { button: 'right' })
  await menuItem(page, 'Cut both').click()
  await expect(cutLinks(page)).toHaveCount(1)
  await page.mouse.click(...(await pointOnLink(page, 3, 4)))
  await press(page, 'ContextMenu')
  await menuItem(page, 'Restore').press('Enter')
  await expect(cutLinks(page)).toHaveCount(0)

  await serverButton(page, 2).press('ContextMenu')
  await expect(menuItem(page, 'Restart')).toBeFocused()
  await press(page, 'Enter')
  await expect(serverButton(page, 2, 'follower')).toBeFocused()

  await serverButton(page, 1).click({ button: 'right' })
  await menuItem(page, 'More').click()
  await menuItem(page, 'Cut or restore links').click()
  await page.getByRole('menuitemcheckbox', { name: 'S1 → S2' }).click()
  await expect(page.getByRole('menuitemcheckbox', { checked: true })).toHaveCount(1)
})

test('with a menu open, a right-click on any server opens that one’s', async ({ page }) => {
  await openApp(page, quiet)
  for (const [id, delay] of [
    [1, 0],
    [4, 0],
    [4, 0],
    [5, 100],
    [2, 100],
    [2, 100],
  ] as const) {
    const { x, y } = await serverCenter(page, id)
    await page.mouse.click(x, y, { button: 'right', delay })
    await settled(page)
    await expect(page.getByRole('menu')).toHaveAccessibleName(`S${id}`)
    await expect(toolbar(page, `S${id}`)).toBeVisible()
  }
  await page.mouse.click(10, 300)
  await expect(page.getByRole('menu')).toHaveCount(0)
})

test('in present mode, a menu can be read from afar and leaves most of the picture in view', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1920, height: 1080 })
  await openPaused(page, DEFAULT_SCENARIO, 1000)
  await press(page, 'p')
  await serverButton(page, 3, 'leader').click({ button: 'right' })
  const menu = page.getByRole('menu')
  await expect(menu).toBeInViewport({ ratio: 0.99 })
  await expect(menuItem(page, 'Crash')).toHaveCSS('font-size', '30px')
  expect((await menu.boundingBox())?.width).toBeLessThan(1920 * 0.4)
})

test('a click on an entry asks about it, leaves the arrow keys to playback, and can be shared', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openPaused(page, DEFAULT_SCENARIO, 1000)
  const entry = logGrid(page).getByRole('gridcell', { name: /^S1, entry 1:/ })
  const expectAnswer = async () => {
    await expect(page.getByRole('region', { name: 'Why?' })).toBeVisible()
    await expect(async () => {
      const [cell, outline] = await Promise.all([
        entry.boundingBox(),
        page.locator('.logs-asked').boundingBox(),
      ])
      expect(
        Math.hypot((cell?.x ?? NaN) - (outline?.x ?? NaN), (cell?.y ?? NaN) - (outline?.y ?? NaN)),
      ).toBeLessThan(8)
    }).toPass()
  }
  await entry.dblclick()
  await expectAnswer()
  expect(await readTimeMs(page)).toBe(1000)
  await expectNoAxeViolations(page, 'an entry that is asked about')
  const link = await readShareLink(page)
  await page.goto('about:blank')
  await page.goto(link)
  await expectAnswer()
  await expectPaused(page)
  await press(page, 'ArrowLeft')
  await expect.poll(() => readTimeMs(page)).toBeLessThan(1000)
  await expectAnswer()

  await logGrid(page).press('ArrowRight')
  await expect(logGrid(page)).toHaveAttribute('aria-activedescendant')
})

/** S1's RequestVote to S2 leaves at 10 ms and is halfway at 20 ms. */
const election: Scenario = {
  ...scenarioWithServers(3, { latencyMin: millis(20), latencyMax: millis(20) }),
  script: [{ at: millis(10), skip: 0, act: { kind: 'TimeOut', server: serverId(1) } }],
}

test.describe('messages', () => {
  /** Returns a point on the message halfway from S1 to S2. */
  const pointOnMessage = (page: Page) => pointOnLink(page, 1, 2)

  test('a click pauses and offers the four actions once', async ({ page }) => {
    await page.clock.install({ time: 0 })
    await openPaused(page, election, 20)
    const point = await pointOnMessage(page)
    await page.clock.pauseAt(3_600_000)
    await page.keyboard.press('Space')
    await page.mouse.click(...point)
    await page.clock.resume()
    await expectPaused(page)
    await expect(toolbar(page, 'Message')).toContainText('RequestVote S1 → S2')
    for (const name of ['Drop', 'Hold', 'Duplicate', 'Deliver'])
      await expect(page.getByRole('button', { name, exact: true })).toHaveCount(1)
    await expectNoAxeViolations(page, 'a selected message', '.ring-pane, .action-bar')
    await toolbar(page, 'Message').getByRole('button', { name: 'Deliver' }).click()
    await expect(serverButton(page, 2, 'voted for S1')).toBeVisible()
    await expect(quickActions(page)).toBeVisible()
  })

  test('a right-click where a message just was catches it, and it waits for a choice', async ({ page }) => {
    await page.clock.install({ time: 0 })
    await openPaused(page, election, 20)
    await page.mouse.click(...(await pointOnMessage(page)))
    // The message moves away from its top left corner.
    const { x = 0, y = 0 } = (await page.locator('.message-selected').boundingBox()) ?? {}
    await press(page, 'Escape')
    await page.mouse.move(0, 0)
    await page.clock.pauseAt(3_600_000)
    await page.keyboard.press('Space')
    await page.clock.runFor(240)
    await page.mouse.click(x + 10, y + 10, { button: 'right' })
    await page.clock.resume()
    await expect(page.getByRole('menu', { name: 'S1 → S2 RequestVote' })).toBeVisible()
    // The slider lags behind the playhead.
    await page.clock.runFor(500)
    const openedAtMs = await readTimeMs(page)
    await page.clock.runFor(2000)
    expect(await readTimeMs(page)).toBe(openedAtMs)
    await expect(page.getByRole('menuitem')).toHaveText([
      'Drop',
      /^Drop others/,
      'Hold',
      'Duplicate',
      'Deliver',
      'Edit',
      'What if it is lost?',
    ])
    await page.getByRole('menuitem', { name: 'Drop', exact: true }).click()
    await expect(playbackControls(page).getByRole('button', { name: 'Pause' })).toBeVisible()
  })

  test('its menu opens it for editing, also in present mode', async ({ page }) => {
    await openPaused(page, election, 20)
    await press(page, 'p', 'n', 'n')
    await page.getByRole('region', { name: 'Cluster' }).press('ContextMenu')
    await menuItem(page, 'Edit').click()
    await expect(page.getByRole('menu')).toHaveCount(0)
    await expect(page.getByRole('dialog')).toContainText(/S1 → S3/)
    await expect(page.getByRole('dialog').locator('input')).toBeFocused()
  })

  test('pointing slows time until the pointer leaves', async ({ page }) => {
    await page.clock.install({ time: 0 })
    await openPaused(page, election, 20)
    const point = await pointOnMessage(page)
    // The test drives the page's clock, so the result does not depend on the frame rate.
    await page.clock.pauseAt(3_600_000)
    await page.mouse.move(...point)
    await page.keyboard.press('Space')
    await page.clock.runFor(240)
    await page.keyboard.press('Space')
    await page.clock.resume()
    // The message's 20 ms are stretched to 10 s, so 240 ms add 0.48 ms. The slider rounds down.
    await expect.poll(() => readTimeMs(page)).toBe(20.4)
    await page.mouse.move(0, 0)
    await page.clock.pauseAt(7_200_000)
    await page.keyboard.press('Space')
    await page.clock.runFor(240)
    expect(await readTimeMs(page)).toBeGreaterThan(21.5)
  })
})

test('a whole site can be crashed and disconnected, by keyboard and in present mode', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openPaused(page, libraryScenarioWithoutSteps('two-data-centers'), 1000)
  await site(page, 'East').press('Enter')
  const actions = page.getByRole('toolbar', { name: 'Site East' })
  await actions.getByRole('button', { name: 'Restart East' }).press('Enter')
  await expect(actions.getByRole('button', { name: 'Crash East' })).toBeFocused()
  await press(page, 'Enter')
  await expect(serverButton(page, 3)).toHaveAccessibleName(/down|crashed/i)
  await press(page, 'Escape')
  await expect(actions).toBeHidden()

  await runCommand(page, 'Present')
  await site(page, 'West').click()
  await page.getByRole('button', { name: 'Disconnect West' }).click()
  await expect(site(page, 'West')).toHaveAccessibleName(/disconnected$/)
  await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
  await runCommand(page, 'West: Reconnect')
  await expect(site(page, 'West')).not.toHaveAccessibleName(/disconnected$/)
})

test('the sides of a partition are legible in present mode', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openPaused(
    page,
    { ...DEFAULT_SCENARIO, script: [scriptItemAtMs(10, partitionNetwork([1, 2], [3, 4, 5]))] },
    50,
  )
  await expectNoAxeViolations(page, 'partition sides', '.ring-pane')
  await press(page, 'p')
  await expect(ringPane(page).getByRole('img', { name: /ority/ })).toHaveText([/^Majority/, /^Minority/])
  expect(await findTextSmallerThan(page, 19.9)).toEqual([])
})

test('servers do not animate into position when another scenario opens', async ({ page }) => {
  await openPaused(page, scenarioWithServers(1), 1)
  const positions = page.evaluate(async () => {
    const seen = new Set<string>()
    // Count from the first frame with nine servers, however long they take to appear.
    for (let frames = 0; frames < 20;) {
      const all = [...document.querySelectorAll('.server')]
      if (all.length === 9) seen.add(all.map((one) => one.getAttribute('transform')).join())
      if (seen.size > 0) frames++
      await new Promise(requestAnimationFrame)
    }
    return [...seen]
  })
  await page.goto(await scenarioLinkAt(scenarioWithServers(9), 1))
  expect(await positions).toHaveLength(1)
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })

  test('labeled server actions replace the one-click actions without moving the servers', async ({
    page,
  }) => {
    await openApp(page, quiet)
    expect((await playbackControls(page).boundingBox())?.height).toBeLessThanOrEqual(52)
    const [tools, s4] = [await quickActions(page).boundingBox(), await serverCenter(page, 4)]
    expect(tools?.height).toBeLessThanOrEqual(56)
    await serverButton(page, 2).tap()
    await expect(toolbar(page, 'S2').getByRole('button')).toHaveText([
      '',
      'Crash',
      'Elect',
      'Time out',
      'Isolate',
      'More',
      'Details',
    ])
    await expect(page.getByRole('button', { name: 'Crash' })).toHaveCount(1)
    expect(await toolbar(page, 'S2').boundingBox()).toEqual(tools)
    expect(await serverCenter(page, 4)).toEqual(s4)
    await page.getByRole('button', { name: 'More for S2' }).tap()
    await expect(menuItem(page, 'Command')).toBeVisible()
    await menuItem(page, 'Pause').tap()
    await expect(serverButton(page, 2, 'paused')).toBeVisible()
  })

  test('a long press opens a menu without a contextmenu event, and its release chooses nothing', async ({
    page,
  }) => {
    await page.clock.install()
    await openApp(page, quiet)
    await page.evaluate(() => addEventListener('contextmenu', (event) => event.stopPropagation(), true))
    const browser = await page.context().newCDPSession(page)
    await browser.send('Input.dispatchTouchEvent', {
      type: 'touchStart',
      touchPoints: [await serverCenter(page, 2)],
    })
    await page.clock.runFor(600)
    await browser.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
    await expect(page.getByRole('menu', { name: 'S2' })).toBeVisible()
    await settled(page)
    await expect(serverButton(page, 2, 'follower')).toHaveAttribute('aria-pressed', 'true')
    await menuItem(page, 'Crash').tap()
    await expect(serverButton(page, 2, 'crashed')).toBeVisible()
  })

  test('a message’s title is whole, and its details leave no part of the table in view', async ({ page }) => {
    await openPaused(page, election, 20)
    await page.touchscreen.tap(...(await pointOnLink(page, 1, 2)))
    const title = toolbar(page, 'Message').getByText('RequestVote S1 → S2')
    expect(await title.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0)
    await toolbar(page, 'Message').getByRole('button', { name: 'Details' }).tap()
    await expect(page.locator('.side-panel')).toBeInViewport({ ratio: 0.99 })
    await expect(page.locator('.state-tabs')).not.toBeInViewport({ ratio: 0.01 })
  })

  test('a tap on a link selects it, and its button cuts it', async ({ page }) => {
    await openApp(page, quiet)
    const point = await pointOnLink(page, 3, 4)
    await serverButton(page, 2).tap()
    await page.touchscreen.tap(...point)
    await toolbar(page, 'Link').getByRole('button', { name: 'Cut both', pressed: false }).tap()
    await expect(cutLinks(page)).toHaveCount(1)
    expect((await toolbar(page, 'Link').boundingBox())?.height).toBeLessThanOrEqual(56)
  })
})

test('the servers glide apart when a paused run is split', async ({ page }) => {
  await openPaused(page)
  const places = await page.locator('.ring-svg [data-server-id="1"]').evaluateHandle((server) => {
    const seen = new Set<number>()
    new MutationObserver(() => seen.add(server.getBoundingClientRect().x)).observe(server, {
      attributes: true,
      subtree: true,
    })
    return seen
  })
  await page.getByRole('button', { name: 'Split the network' }).click()
  await expect(page.locator('.partition-side[opacity="1"]')).toHaveCount(2)
  expect(await places.evaluate((seen) => seen.size)).toBeGreaterThan(3)
})
