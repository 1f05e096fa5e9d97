import { millis } from '#core/base/ids.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { sourcePattern } from '#tooling/testing/source-text.ts'
import {
  clickPlay,
  dialogByTitle,
  expectPaused,
  leaderButton,
  libraryScenarioWithoutSteps,
  openApp,
  press,
  readShareLink,
  readTimeMs,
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
  expect((await download).suggestedFilename()).toBe('fresh-cluster.whitewater.json')
})

test('a link shows its title and note, and plays up to its moment', async ({ page, newIsolatedPage }) => {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(5), 200))
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const dialog = dialogByTitle(page, 'Share')
  const readLink = () => dialog.getByRole('textbox', { name: 'Link' }).inputValue()
  await dialog.getByRole('textbox', { name: 'Title' }).fill('An election')
  await dialog.getByRole('textbox', { name: 'Note' }).fill('Watch <b>S3</b>.')
  await dialog.getByRole('checkbox').check()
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
