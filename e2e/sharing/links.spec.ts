import type { Page } from '@playwright/test'
import { millis } from '#core/base/ids.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { sourcePattern } from '#dev/testing/source-text.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import {
  clickPlay,
  dialogByTitle,
  expectPaused,
  leaderButton,
  libraryScenarioWithoutSteps,
  openApp,
  openShareOption,
  press,
  readShareLink,
  readTimeMs,
  reloadApp,
  scenarioLinkAt,
  scenarioWithServers,
  settled,
  speedUp,
  waitForCluster,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

const minority = libraryScenarioWithoutSteps('minority-leader')
const validLink = await scenarioLinkAt(minority, 900)

test('a link created during playback has the displayed time', async ({ page }) => {
  await openApp(page, validLink)
  await speedUp(page)
  await clickPlay(page)
  await expect.poll(() => readTimeMs(page)).toBeGreaterThan(900)
  const decoded = await decodeScenarioLink(new URL(await readShareLink(page)).hash)
  expect(await readTimeMs(page)).toBe(decoded.ok && Math.floor(decoded.scenario.view.at / 100) / 10)
})

test('a long seek does not override a later one', async ({ page }) => {
  const busy = scenarioWithServers(5, {
    clientRate: 50,
    electionTimeoutMin: millis(1000),
    electionTimeoutMax: millis(2000),
  })
  // `openApp` would wait for the seek that this test interrupts.
  await page.goto(`/${await scenarioLinkAt(busy, 600_000)}`)
  await expect.poll(() => readTimeMs(page)).toBeGreaterThan(0)
  await press(page, 'Home')
  expect(await readTimeMs(page)).toBe(0)
})

test('an overlong link shows a warning and offers a file instead', async ({ page }) => {
  const script = Array.from({ length: 400 }, (_, i) => ({
    at: millis(i * 13),
    skip: 0,
    act: {
      kind: 'Command' as const,
      server: null,
      command: { kind: 'Put' as const, key: `k${(i * 7919) % 1009}`, value: `${(i * 104729) % 99991}` },
    },
  }))
  await openApp(page, await scenarioLinkAt({ ...scenarioWithServers(3), script }, 100))
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await expect(dialogByTitle(page, 'Share').getByText(sourcePattern('linkTooLongToSend'))).toBeVisible()
  const download = page.waitForEvent('download')
  await dialogByTitle(page, 'Share').getByRole('button', { name: 'Save to file' }).click()
  expect((await download).suggestedFilename()).toBe('a-command-is-on-its-way.whitewater.json')
})

test('a link shows its title and note, and plays up to its moment', async ({ page, newIsolatedPage }) => {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(5), 200))
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const dialog = dialogByTitle(page, 'Share')
  const readLink = () => dialog.getByRole('textbox', { name: 'Link' }).inputValue()
  await openShareOption(page, 'Add a title')
  await dialog.getByRole('textbox', { name: 'Title' }).fill('An election')
  await dialog.getByRole('textbox', { name: 'Note' }).fill('Watch <b>S3</b>.')
  await dialog.getByRole('radio', { name: 'Just before it' }).check()
  await settled(page)

  const other = await newIsolatedPage()
  await other.emulateMedia({ reducedMotion: 'reduce' })
  await other.goto(await readLink())
  await waitForCluster(other)
  const note = other.getByRole('region', { name: 'Note from the sender' })
  await expect(note).toHaveText('An election Watch <b>S3</b>.')
  expect(await readTimeMs(other)).toBeGreaterThan(0)
  await expect(leaderButton(other)).toHaveCount(0)
  await speedUp(other)
  await clickPlay(other)
  await expect.poll(() => readTimeMs(other)).toBe(200)
  await expectPaused(other)
  await other.reload()
  await expect(note).toBeVisible()
})

test('a stage arrives on a phone in Chinese, survives a reload, and plays from the start in an embed', async ({
  page,
  newIsolatedPage,
}) => {
  const caption = (shown: Page) => shown.locator('.live-caption-text')
  await page.emulateMedia({ reducedMotion: 'reduce' })
  await openApp(page, await scenarioLinkAt(await loadReportedRun('for-slides'), 1100))
  await expect(async () => {
    await press(page, 'ArrowRight')
    await expect(caption(page)).toContainText(/the leader of term \d, sends/, { timeout: 100 })
  }).toPass({ intervals: [0] })
  const sent = await caption(page).innerText()
  const { hash } = new URL(await readShareLink(page))

  const phone = await newIsolatedPage({
    locale: 'zh-CN',
    viewport: { width: 390, height: 664 },
    hasTouch: true,
  })
  await openApp(phone, hash)
  await expect(caption(phone)).toContainText(/的领导者/)
  await expect(phone).toHaveTitle(/分区两侧都有写入/)
  const listNames = (text: string) => new Set(text.match(/S\d|[xy]←\d/g))
  const received = await caption(phone).innerText()
  expect(listNames(received)).toEqual(listNames(sent))
  await reloadApp(phone)
  await expect(caption(phone)).toHaveText(received, { useInnerText: true })

  await page.goto(`/embed.html${hash}`)
  await expect(caption(page)).toHaveText(sent, { useInnerText: true })
  await page.getByRole('button', { name: 'Play from the start' }).click()
  await expect(caption(page)).toContainText('starts an election')
})

test('a shared run’s captions are whole in a zoomed window', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(await loadReportedRun('partition'), 1600))
  await expect(page.getByRole('button', { name: 'Play from the start' })).toBeVisible()
  const caption = page.locator('.live-caption-text')
  for (const [width, height] of [
    [640, 360],
    [320, 256],
  ] as const) {
    await page.setViewportSize({ width, height })
    for (let step = 0; step < 4; step++) {
      await press(page, 'ArrowLeft')
      const [shownWidth, hiddenHeight] = await caption.evaluate((box) => [
        box.clientWidth,
        (box.firstElementChild?.scrollHeight ?? 0) - box.clientHeight,
      ])
      expect(shownWidth).toBeGreaterThan(200)
      expect(hiddenHeight).toBeLessThanOrEqual(1)
    }
  }
})

test('present mode survives a reload, and Back then returns to the run', async ({ page }) => {
  await openApp(page, validLink)
  await press(page, 'p')
  await reloadApp(page)
  const exit = page.getByRole('button', { name: 'Exit present mode' })
  await expect(exit).toBeVisible()
  await page.goBack()
  await expect(exit).toBeHidden()
  expect(await readTimeMs(page)).toBe(900)
})
