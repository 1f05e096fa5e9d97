import { readFile } from 'node:fs/promises'
import { millis, serverId } from '#core/base/ids.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import { describeMissingStep, UNKNOWN_ADDRESS_MESSAGE } from '#services/sharing/link-notices.ts'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  clickPause,
  clickPlay,
  dialogByTitle,
  expectPaused,
  expectStable,
  leaderButton,
  libraryScenarioWithoutTour,
  openApp,
  openPanelTab,
  readDisplayedState,
  readShareLink,
  readTimeMs,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  waitForCluster,
} from '../support/app.ts'
import { listLessonSteps } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const TRUNCATED_ERROR = sourceText('linkIncomplete')
const VERSION_ERROR = sourceText('linkNewerVersion')
const INVALID_ERROR = sourceText('linkInvalid')

const minority = libraryScenarioWithoutTour('minority-leader')
const validLink = await scenarioLinkAt(minority, 900)
const corruptLink = `${validLink.slice(0, 30)}${validLink.charAt(30) === 'A' ? 'B' : 'A'}${validLink.slice(31)}`

for (const [what, fragment, sentence] of [
  ['that is truncated', validLink.slice(0, validLink.length / 2), TRUNCATED_ERROR],
  ['with only a version tag', '#w1.', TRUNCATED_ERROR],
  ['with a corrupt character', corruptLink, INVALID_ERROR],
  ['from a newer version', '#w9.AAAA', VERSION_ERROR],
  ['with an unrelated fragment', '#hello', INVALID_ERROR],
  ['with markup in place of its data', '#w1.%20%3Cscript%3E!!', TRUNCATED_ERROR],
  ['with invalid characters', '#w1.AAAA=script%3E!!', INVALID_ERROR],
  ['of 100 kB', `#w1.${'QUJD'.repeat(25_000)}`, `${INVALID_ERROR} ${sourceText('linkTooLong')}`],
] as const) {
  test(`a link ${what} shows an error and falls back to a fresh cluster`, async ({ page }) => {
    await openApp(page, fragment)
    await expect(page.getByRole('alert').getByText(sentence, { exact: true })).toBeVisible()
    await expect(page.getByRole('button', { name: 'Fresh cluster' })).toBeVisible()
    await expect(leaderButton(page)).toBeVisible()
    await page.getByRole('status').getByRole('button', { name: 'Close' }).click()
    await expect(page.getByText(sentence)).toBeHidden()
  })
}

test('a link restores the time, name and selection', async ({ page }) => {
  await openApp(
    page,
    await scenarioLinkAt(minority, 900, { selection: { kind: 'server', server: serverId(2) } }),
  )
  await expectPaused(page)
  await expect.poll(() => readTimeMs(page)).toBe(900)
  await expect(page.getByRole('button', { name: minority.name })).toBeVisible()
  await expect(page).toHaveTitle(`${minority.name} — Whitewater`)
  await expect(serverButton(page, 2)).toHaveAttribute('aria-pressed', 'true')
})

test('a link created during playback has the displayed time', async ({ page }) => {
  await openApp(page)
  for (let i = 0; i < 4; i++) {
    if (i > 0) await clickPlay(page)
    await expect.poll(() => readTimeMs(page)).toBeGreaterThan(100 * (i + 1))
    const decoded = await decodeScenarioLink((await readShareLink(page)).replace(/^.*#/, '#'))
    const at = decoded.ok ? decoded.scenario.view.at : -1
    await expect.poll(() => readTimeMs(page)).toBe(Math.floor(at / 100) / 10)
  }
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
  await page.keyboard.press('Home')
  await expect.poll(() => readTimeMs(page)).toBe(0)
  await expectStable(page, 1500, async () => expect(await readTimeMs(page)).toBe(0))
})

test('opening a link preserves the user’s edits', async ({ page }) => {
  await openApp(page)
  await expect(leaderButton(page)).toBeVisible()
  await clickPause(page)
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  await openPanelTab(page, 'Events')
  const state = await readDisplayedState(page)

  await page.evaluate((link) => {
    location.hash = link
  }, validLink)
  await expect(page.getByRole('button', { name: minority.name })).toBeVisible()
  await expect(serverButton(page, 1, 'crashed')).toBeHidden()
  await page.getByRole('status').getByRole('button', { name: 'Reopen' }).click()
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  await expect.poll(() => readDisplayedState(page)).toEqual(state)

  // Repeat with a library scenario, and return through the list of saved scenarios.
  await page.getByRole('button', { name: /^Scenarios/ }).click()
  await dialogByTitle(page, 'Scenarios')
    .getByRole('button', { name: /^A split vote/ })
    .click()
  await expect(page.getByRole('button', { name: 'A split vote' })).toBeVisible()
  await page.getByRole('button', { name: /^Scenarios/ }).click()
  const savedList = dialogByTitle(page, 'Scenarios').getByRole('region', { name: 'Your earlier work' })
  await savedList.getByRole('button', { name: /^Fresh cluster/ }).click()
  await expect(dialogByTitle(page, 'Scenarios')).toBeHidden()
  await expect.poll(() => readDisplayedState(page)).toEqual(state)
})

test('an invalid link leaves the current scenario unchanged', async ({ page }) => {
  await openApp(page)
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  await page.evaluate(() => {
    location.hash = '#w9.AAAA'
  })
  await expect(page.getByRole('alert').getByText(VERSION_ERROR)).toBeVisible()
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
})

test('a link with a different state hash reports a replay mismatch and its time', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(minority, 900, {}, 12345))
  const warning = page.getByRole('status').getByText(sourceText('replayMismatch', { time: 900 }))
  await expect(warning).toBeVisible()
  await page.getByRole('button', { name: 'Got it' }).click()
  await expect(warning).toBeHidden()
  expect(await readTimeMs(page)).toBe(900)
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

test('the event history exports as text and as a Mermaid diagram', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('figure-8'), 200))
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await dialogByTitle(page, 'Share').getByText('Export the event history').click()
  for (const [name, text] of [
    ['Text', sourcePattern('wasElectedByOthers', { server: 'S1', term: 2 })],
    ['Mermaid diagram', /S1->>S2: RequestVote/],
  ] as const) {
    const saved = page.waitForEvent('download')
    await page.getByRole('button', { name }).click()
    expect(await readFile(await (await saved).path(), 'utf8')).toMatch(text)
  }
})

test('a link opens despite appended text, and a wrong one says so', async ({ page }) => {
  const steps = page.locator('.lesson-count')
  const count = listLessonSteps('is-a-majority-enough').length
  await page.goto('/#/learn/is-a-majority-enough/2）。?utm_source=chat')
  await expect(steps).toHaveText(`2 / ${count}`)
  await page.goto('/#/learn/is-a-majority-enough/100')
  await expect(page.getByRole('status').getByText(describeMissingStep(100, count))).toBeVisible()
  await page.goto('/#/lern/two-leaders')
  await expect(page.getByText(UNKNOWN_ADDRESS_MESSAGE)).toBeVisible()
  await page.getByRole('button', { name: 'Open the simulator' }).click()
  await expect(serverButton(page, 1)).toBeVisible()
})

test('a link shows its title and note, and plays up to its moment', async ({ page, newIsolatedPage }) => {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(5), 200))
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  const dialog = dialogByTitle(page, 'Share')
  const readLink = () => dialog.getByRole('textbox', { name: 'Link' }).inputValue()
  await dialog.getByRole('textbox', { name: 'Title' }).fill('An election')
  await dialog.getByRole('textbox', { name: 'Note' }).fill('Watch <b>S3</b>.')
  await dialog.getByRole('checkbox').check()
  await expect
    .poll(async () => decodeScenarioLink((await readLink()).replace(/^[^#]*/, '')))
    .toHaveProperty('leadIn')

  const other = await newIsolatedPage()
  await other.emulateMedia({ reducedMotion: 'reduce' })
  await other.goto(await readLink())
  await waitForCluster(other)
  const note = other.getByRole('region', { name: 'Note from the sender' })
  await expect(note).toHaveText('An election Watch <b>S3</b>.')
  await expect.poll(() => readTimeMs(other)).toBeGreaterThan(0)
  await expect(leaderButton(other)).toHaveCount(0)
  await clickPlay(other)
  await expect.poll(() => readTimeMs(other), { timeout: 30_000 }).toBe(200)
  await expectPaused(other)
  await other.reload()
  await expect(note).toBeVisible()
})
