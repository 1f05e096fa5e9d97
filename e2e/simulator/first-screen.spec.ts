import type { Page } from '@playwright/test'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { REPORTED_LINKS } from '#narrator/testing/reported-runs.ts'
import {
  chooseClusterOption,
  clickPause,
  debuggerPanel,
  debuggerToggle,
  dialogByTitle,
  finishAnimations,
  libraryScenarioWithoutSteps,
  openApp,
  openPaused,
  playbackControls,
  press,
  quickActions,
  readShareLink,
  reloadApp,
  ringPane,
  runCommand,
  runEndAlert,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  settled,
  speedUp,
  waitForCluster,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

test.use({ viewport: { width: 1366, height: 650 } })

const MAX_CONTROLS = 24
const SIZES = [
  { width: 1366, height: 650 },
  { width: 1920, height: 1080 },
  { width: 390, height: 844 },
  { width: 683, height: 325 },
]

const steady = await scenarioLinkAt(scenarioWithServers(5), 700)
const sidePanel = (page: Page) => page.getByRole('complementary', { name: 'Side panel' })
const logs = (page: Page) => page.getByRole('region', { name: 'Logs' })
const measurePicture = (page: Page) => Promise.all([ringPane(page).boundingBox(), logs(page).boundingBox()])

const CONTROLS = [
  'a[href], button, input, select, textarea, summary, [tabindex="0"], .logs-scrollbar',
  '[role=button], [role=slider], [role=separator], [role=tab]',
].join(', ')

/** Names every visible control, including clients and episode marks, apart from the servers and their entries. */
const listControls = (page: Page) =>
  page
    .locator(CONTROLS)
    .filter({ visible: true })
    .evaluateAll((controls) =>
      controls
        // The grid is the keyboard's way to the entries.
        .filter(({ role }) => role !== 'grid' && role !== 'gridcell')
        .map((control) => control.getAttribute('aria-label') ?? control.textContent ?? '')
        .filter((name) => !/^S\d\b/.test(name)),
    )
const episodeMarks = (page: Page) => page.getByRole('toolbar', { name: 'Episodes' }).getByRole('button')

async function resize(page: Page, size: { width: number; height: number }): Promise<void> {
  await page.setViewportSize(size)
  await settled(page)
}

test(`a newcomer sees an election, and at most ${MAX_CONTROLS} controls at any size`, async ({ page }) => {
  await page.clock.install()
  await openApp(page)
  await expect(ringPane(page).getByRole('button', { name: /^S\d,/ })).toHaveCount(5)
  await runClockUntilVisible(page, page.getByText('Term 1 · Leader S3', { exact: true }))
  await runClockUntilVisible(page, episodeMarks(page))
  await clickPause(page)
  await expect(page.getByRole('region', { name: 'New to Raft?' })).toBeInViewport()
  for (const size of SIZES) {
    await resize(page, size)
    const controls = await listControls(page)
    expect(controls).toContain('Debugger')
    expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(MAX_CONTROLS)
    const actions = page.locator('.workbench-actions')
    const caption = page.getByRole('region', { name: 'Now' })
    for (const part of [ringPane(page), logs(page), actions, caption, playbackControls(page)])
      await expect(part).toBeInViewport({ ratio: 0.98 })
    await expect(page.getByRole('tab').or(page.locator('.timeline'))).toHaveCount(0)
  }
})

test(`the three actions keep the focus and leave at most ${MAX_CONTROLS} controls, with the episodes as one`, async ({
  page,
}) => {
  await page.clock.install()
  await openApp(page, steady)
  await speedUp(page)
  const button = (name: string) => page.getByRole('button', { name }).first()
  const slot = page.locator('.action-slot').nth(1)
  const slotPlace = await slot.boundingBox()
  for (const [action, result] of [
    ['Send a command', 'Client C1, 0'],
    ['Crash the leader', 'Restart S3'],
    ['Restart S3', 'S3, follower'],
    ['Split the network', 'Heal the network'],
  ] as const) {
    await page.getByRole('button', { name: 'Play', exact: true }).press('Enter')
    await quickActions(page).getByRole('button', { name: action }).press('Enter')
    await runClockUntilVisible(page, button(result))
    await expect(quickActions(page).locator(':focus')).toHaveCount(1)
    expect(await slot.boundingBox()).toEqual(slotPlace)
    await button('Pause').press('Enter')
    await settled(page)
    // The link only skips the first election. The first screen itself has no shared run to go back to.
    const controls = (await listControls(page)).filter((name) => !name.includes('Back to the shared run'))
    const marks = await episodeMarks(page).count()
    expect(controls.length - marks + 1, controls.join(', ')).toBeLessThanOrEqual(MAX_CONTROLS)
  }
})

for (const viewport of SIZES)
  test(`selecting a server moves nothing, and the introduction stays until it is dismissed, at ${viewport.width}×${viewport.height}`, async ({
    page,
  }) => {
    await page.setViewportSize(viewport)
    // A link offers its walkthrough instead of the introduction, unless nothing has happened yet.
    await openApp(page, await scenarioLinkAt(scenarioWithServers(5), 10))
    const before = await measurePicture(page)
    await serverButton(page, 2).click()
    await expect(serverButton(page, 2)).toHaveAttribute('aria-pressed', 'true')
    await page.evaluate(() => scrollTo(0, 0))
    await settled(page)
    expect(await measurePicture(page)).toEqual(before)
    await expect(debuggerToggle(page)).toHaveAttribute('aria-pressed', 'false')
    await page.getByRole('button', { name: 'Not now' }).click()
    await expect(page.locator('.welcome-prompt')).toHaveCount(0)
  })

test('Why? keeps its place through the first command, and while it opens', async ({ page }) => {
  await openApp(page)
  const why = page.getByRole('button', { name: 'Why?', exact: true })
  const before = await why.boundingBox()
  await quickActions(page).getByRole('button', { name: 'Send a command' }).click()
  await expect(page.getByRole('button', { name: /^Scenarios: .* edited/ })).toBeVisible()
  expect(await why.boundingBox()).toEqual(before)
  await why.click()
  await expect(page.getByRole('region', { name: 'New to Raft?' })).toBeVisible()
  expect((await why.boundingBox())?.x).toBe(before?.x)
})

test("a toast leaves the navigation clear, and a link's note leaves the playback bar on a phone's screen", async ({
  page,
}) => {
  const options = { title: 'A title', note: 'A long note. '.repeat(20) }
  await openApp(page, await encodeScenarioLink(scenarioWithServers(5), null, options))
  await press(page, 'i')
  const toast = page.locator('.toast')
  await toast.hover()
  const navigation = await page.getByRole('navigation', { name: 'Site' }).boundingBox()
  await expect
    .poll(async () => (await toast.boundingBox())?.y)
    .toBeGreaterThanOrEqual((navigation?.y ?? Infinity) + (navigation?.height ?? 0))
  await page.setViewportSize({ width: 390, height: 844 })
  for (const part of [page.getByRole('region', { name: 'Note from the sender' }), playbackControls(page)])
    await expect(part).toBeInViewport({ ratio: 0.98 })
})

test('the debugger opens in one click, is remembered, and travels with a link', async ({
  page,
  newIsolatedPage,
}) => {
  await openApp(page, steady)
  const calmLink = await readShareLink(page)
  await debuggerToggle(page).click()
  await expect(sidePanel(page).getByRole('tab')).toHaveText(['Algorithm', 'Events', 'Inspect'])
  await expect(page.getByRole('table', { name: 'Variables' })).toBeInViewport()
  await reloadApp(page)
  await expect(debuggerPanel(page, 'Algorithm')).toBeVisible()
  const debuggerLink = await readShareLink(page)

  const recipient = await newIsolatedPage()
  await recipient.goto(calmLink)
  await waitForCluster(recipient)
  await expect(debuggerToggle(recipient)).toHaveAttribute('aria-pressed', 'false')
  await recipient.goto(debuggerLink)
  await expect(debuggerPanel(recipient, 'Algorithm')).toBeVisible()
  await recipient.keyboard.press('d')
  await expect(sidePanel(recipient)).toHaveCount(0)
})

test('a side dialog or Why? makes room for itself, and a panel opens the debugger', async ({ page }) => {
  await openApp(page, steady)
  const expectBesideThePicture = async (title: string) => {
    await settled(page)
    await finishAnimations(page)
    const [picture, dialog] = [await logs(page).boundingBox(), await dialogByTitle(page, title).boundingBox()]
    expect((picture?.x ?? 0) + (picture?.width ?? Infinity)).toBeLessThanOrEqual((dialog?.x ?? 0) + 1)
    expect(dialog?.y, 'below the header').toBeGreaterThanOrEqual(48)
  }
  await chooseClusterOption(page, 'Settings')
  await expectBesideThePicture('Settings')
  await press(page, 'Escape')
  await page.getByRole('button', { name: 'Why?' }).click()
  const why = page.getByRole('region', { name: 'Why?' })
  await expect(why).toBeFocused()
  const [picture, panel] = [await page.locator('.workbench-picture').boundingBox(), await why.boundingBox()]
  expect(panel?.y, 'below the picture').toBeGreaterThan((picture?.y ?? 0) + (picture?.height ?? Infinity))
  await expectNoAxeViolations(page, 'the reason', '.why-panel')
  await press(page, 'ArrowLeft')
  await settled(page)
  expect(await why.boundingBox()).toEqual(panel)
  await why.getByRole('button', { name: 'What led here' }).click()
  await expect(why.getByRole('list')).toBeVisible()
  await expectNoAxeViolations(page, 'the list of causes', '.why-panel')
  await press(page, 'Escape')
  await expect(page.getByRole('button', { name: 'Why?' })).toBeFocused()
  await expect(sidePanel(page)).toHaveCount(0)
  await runCommand(page, 'Safety')
  await expect(sidePanel(page).getByRole('heading', { name: /safety properties hold/ })).toBeInViewport()
})

test('an argument about nine servers fits the panel on a laptop and a phone, and does not resize it', async ({
  page,
}) => {
  await openApp(page, REPORTED_LINKS['two-leaders-of-nine'])
  await press(page, 'y')
  const why = page.getByRole('region', { name: 'Why?' })
  for (const size of [
    { width: 1366, height: 650 },
    { width: 390, height: 664 },
  ]) {
    await page.setViewportSize(size)
    await expect(why.getByRole('img')).toBeInViewport({ ratio: 1 })
    const overflow = await why
      .locator('.why-body')
      .evaluate((body) => [body.scrollWidth - body.clientWidth, body.scrollHeight - body.clientHeight])
    expect(overflow).toEqual([0, 0])
    await expectNoAxeViolations(page, 'the argument', '.why-panel')
    const { height } = (await why.boundingBox()) ?? {}
    await why.getByRole('button', { name: 'In general' }).click()
    expect((await why.boundingBox())?.height).toBe(height)
    await why.getByRole('button', { name: 'In this run' }).click()
  }
})

test('a bug and its violation stay visible later on, on a phone and when presenting', async ({ page }) => {
  await openPaused(page, libraryScenarioWithoutSteps('stale-read'), 800)
  const [rule, violation] = [ringPane(page).getByText('1 bug added'), ringPane(page).getByText('1 violated')]
  await expect(runEndAlert(page)).toBeHidden()
  for (const size of SIZES) {
    await resize(page, size)
    for (const chip of [rule, violation]) await expect(chip).toBeInViewport()
  }
  await press(page, 'p')
  await expect(page.getByRole('button', { name: 'Exit present mode' })).toBeAttached()
  for (const chip of [rule, violation]) await expect(chip).toBeInViewport()
})

test('in present mode, a violation fits its banner, and the majority chip gives way to the warnings', async ({
  page,
}) => {
  // A window cannot be resized in full screen.
  await page.addInitScript(() => {
    Element.prototype.requestFullscreen = () => Promise.resolve()
  })
  await openPaused(page, libraryScenarioWithoutSteps('disjoint-majorities'), 1500)
  await expect(runEndAlert(page)).toBeVisible()
  await press(page, 'p')
  const banner = page.locator('.presentation .run-end')
  for (const size of SIZES) {
    await resize(page, size)
    await expect(banner).toBeInViewport()
    await expect.poll(() => banner.evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0)
    await expect(ringPane(page).locator('.chip.majority')).toBeHidden()
  }
})
