import type { Page } from '@playwright/test'
import { inOrder, sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  chooseClusterOption,
  expectPaused,
  findTextSmallerThan,
  leaderButton,
  libraryScenarioWithoutTour,
  openApp,
  playbackControls,
  readLeaderId,
  scenarioLinkAt,
  scenarioWithServers,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { chooseLessonOption, getWhatIfQuestion } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

// The what-if view, which plays two runs side by side on one clock.

const side = (page: Page, name: 'Original' | 'What if') => page.getByRole('region', { name, exact: true })
const servers = (page: Page, name: 'Original' | 'What if') =>
  side(page, name)
    .getByRole('region', { name: /^Cluster/ })
    .getByRole('button', { name: /^S\d,/ })
const labels = (page: Page, name: 'Original' | 'What if') =>
  servers(page, name).evaluateAll((all) => all.map((one) => one.getAttribute('aria-label')))
const crashAt = (time: string | RegExp, id: number) =>
  sourcePattern('whatIfChange', { time, event: sourceText('crashIntervention', { server: `S${id}` }) })
const readClockMs = async (page: Page) =>
  Number((await playbackControls(page).locator('.transport-digits').textContent())?.replace(/[^\d.]/g, ''))

/** Opens a paused cluster that has a leader. */
const openWithLeader = async (page: Page) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('first-election'), 500))
  await expectPaused(page)
}

test('a what-if crash can be added, moved, applied and undone without affecting the original run @journey', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openWithLeader(page)
  const id = await readLeaderId(page)
  await chooseClusterOption(page, 'What if…')
  await expect(servers(page, 'What if')).toHaveCount(5)
  const before = await labels(page, 'Original')
  // The second run shows its servers while it is still seeking.
  await expect.poll(() => labels(page, 'What if')).toEqual(before)

  await servers(page, 'What if')
    .nth(id - 1)
    .click()
  await page.keyboard.press('x')
  await expect(side(page, 'What if')).toContainText(crashAt('500.0 ms', id))
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    sourceText('whatIfCrash', { server: `S${id}` }),
  )
  expect(await labels(page, 'Original')).toEqual(before)

  await page.getByRole('button', { name: /^Next difference/ }).click()
  await page.keyboard.press('Space')
  await expect(side(page, 'What if')).toContainText(
    inOrder(
      sourcePattern('becomesLeader', { term: 2 }),
      sourcePattern('hadNoLeader', { duration: /\d+ ms/ }),
    ),
    { timeout: 20_000 },
  )
  await expect(side(page, 'Original')).toContainText(sourceText('remainsLeader', { leader: `S${id}` }))
  await page.keyboard.press('Space')

  await page.getByRole('button', { name: 'Timeline' }).click()
  const handle = page.getByRole('slider', {
    name: `Intervention time: ${sourceText('crashIntervention', { server: `S${id}` })}`,
  })
  await handle.press('Shift+ArrowLeft')
  await expect(side(page, 'What if')).toContainText(crashAt('490.0 ms', id))

  // The handle can also be dragged in presentation mode.
  await page.keyboard.press('p')
  await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
  await handle.hover()
  await page.mouse.down()
  await page.mouse.move(0, 0)
  await page.mouse.up()
  await expect(side(page, 'What if')).toContainText(crashAt('0.0 ms', id))
  await page.keyboard.press('Control+z')
  await expect(side(page, 'What if')).toContainText(crashAt('490.0 ms', id))
  await page.keyboard.press('p')

  await page.getByRole('button', { name: 'Keep “What if”' }).click()
  await expect(leaderButton(page)).toHaveAccessibleName(/term 2/)
  await page.keyboard.press('Control+z')
  await expect(leaderButton(page)).toHaveAccessibleName(new RegExp(`^S${id}, leader, term 1`))
})

test('both runs show their logs, and exactly the entries that differ are marked', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(5, { clientRate: 20 }), 900))
  const id = await readLeaderId(page)
  await chooseClusterOption(page, 'What if…')
  await servers(page, 'What if')
    .nth(id - 1)
    .click()
  await page.keyboard.press('x')
  await page.keyboard.press('Space')
  await expect(side(page, 'What if').getByRole('gridcell', { name: /term 2/ })).not.toHaveCount(0, {
    timeout: 30_000,
  })
  await page.keyboard.press('Space')

  const readCells = (name: 'Original' | 'What if') =>
    side(page, name)
      .locator('.logs-cell')
      .evaluateAll((cells) =>
        cells.map((cell) => ({
          entry: /^.*term \d+/.exec(cell.ariaLabel ?? '')?.[0],
          isMarked: cell.ariaLabel?.endsWith('differs from the other run'),
          index: Number(cell.ariaColIndex),
        })),
      )
  await expect(async () => {
    const [original, variant] = [await readCells('Original'), await readCells('What if')]
    // Each run renders a few more columns than are visible.
    const first = Math.max(
      ...[original, variant].map((cells) => Math.min(...cells.map(({ index }) => index))),
    )
    for (const [own, other] of [
      [original, variant],
      [variant, original],
    ] as const) {
      const visible = own.filter(({ index }) => index >= first)
      const missing = visible.filter(({ entry }) => !other.some((cell) => cell.entry === entry))
      expect(visible.filter(({ isMarked }) => isMarked)).toEqual(missing)
      expect(missing.length).toBeGreaterThan(0)
      expect(missing.length).toBeLessThan(visible.length)
    }
  }).toPass()

  const expectLogsInView = async () => {
    for (const name of ['Logs, original', 'Logs, what if'])
      await expect(page.getByRole('region', { name })).toBeInViewport({ ratio: 1 })
  }
  for (const viewport of [
    { width: 1366, height: 650 },
    { width: 1920, height: 1080 },
    { width: 1280, height: 720 },
  ]) {
    await page.setViewportSize(viewport)
    await expectLogsInView()
  }
  await page.keyboard.press('p')
  await expectLogsInView()
  await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
})

test('two runs of nine servers fit on a laptop without scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openApp(page, await scenarioLinkAt(scenarioWithServers(9), 500))
  await expectPaused(page)
  await chooseClusterOption(page, 'What if…')
  await expect(servers(page, 'What if')).toHaveCount(9)
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight)).toBe(650)
})

test('Escape returns to the time at which the comparison started', async ({ page }) => {
  await openWithLeader(page)
  await chooseClusterOption(page, 'What if…')
  await expect(servers(page, 'What if')).toHaveCount(5)
  await expectNoAxeViolations(page, 'two runs')
  await page.keyboard.press('Space')
  await expect.poll(() => readClockMs(page)).toBeGreaterThanOrEqual(510)
  await page.keyboard.press('Escape')
  await expectPaused(page)
  await expect(page.getByRole('slider', { name: 'Simulated time' })).toHaveAttribute('aria-valuenow', '500.0')
})

test('two library scenarios play side by side, and a link opens both', async ({
  page,
  context,
  newIsolatedPage,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApp(page)
  await page.getByRole('button', { name: 'Scenarios' }).click()
  await page.getByRole('button', { name: /side by side: “A rejoining server disrupts the cluster”/ }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    sourceText('whatIfEnabled', { extension: 'PreVote' }),
  )
  await page.getByRole('button', { name: 'Pause' }).click()
  await page.keyboard.press('Home')
  await page.getByRole('button', { name: /^First difference/ }).click()
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await expect(page.getByRole('status')).toContainText(['Comparison link copied'])
  const link = await page.evaluate(() => navigator.clipboard.readText())
  expect(link.length).toBeLessThan(1900)

  const visitor = await newIsolatedPage({ viewport: { width: 390, height: 844 } })
  await visitor.goto(link.slice(link.indexOf('/#')))
  await expect(servers(visitor, 'What if')).toHaveCount(5, { timeout: 20_000 })
  await expect(visitor.getByRole('heading', { level: 1 })).toHaveText(
    sourceText('whatIfEnabled', { extension: 'PreVote' }),
  )
  await expect(side(visitor, 'What if')).toContainText('From the start: PreVote on')
  for (const name of ['Original', 'What if'] as const)
    await expect.poll(() => labels(visitor, name)).toEqual(await labels(page, name))
})

test('a reload preserves the comparison and its undo history', async ({ page }) => {
  await openWithLeader(page)
  const id = await readLeaderId(page)
  await chooseClusterOption(page, 'What if…')
  await servers(page, 'What if')
    .nth(id - 1)
    .click()
  await page.keyboard.press('x')
  await expect(side(page, 'What if')).toContainText(crashAt('500.0 ms', id))
  await expect(servers(page, 'What if').nth(id - 1)).toHaveAccessibleName(/crashed/)
  const before = await labels(page, 'What if')

  await page.reload()
  await expect(side(page, 'What if')).toContainText(crashAt('500.0 ms', id))
  await expect.poll(() => labels(page, 'What if')).toEqual(before)
  await page.keyboard.press('Control+z')
  await expect(side(page, 'What if')).not.toContainText(sourcePattern('crashIntervention'))
  await page.getByRole('button', { name: 'Leave comparison' }).click()
  await expect(page.getByRole('slider', { name: 'Simulated time' })).toHaveAttribute('aria-valuenow', '500.0')
  // A closed comparison is not restored.
  await page.reload()
  await expectPaused(page)
  await expect(side(page, 'What if')).toHaveCount(0)
})

test('a lesson resumes at the same step after a comparison or a question', async ({ page }) => {
  await page.goto('/#/learn/two-leaders/2')
  const stepPanel = page.getByRole('region', { name: 'Current step' })
  const text = await stepPanel.locator('.step-text').textContent()
  await chooseLessonOption(page, 'What if…')
  await servers(page, 'What if').first().click()
  await page.keyboard.press('x')
  await expect(side(page, 'What if')).toContainText(crashAt(/[\d.]+ ms/, 1))
  await page.getByRole('button', { name: 'Leave comparison' }).click()
  await expect(stepPanel.locator('.step-text')).toHaveText(text ?? '')

  await chooseLessonOption(page, 'Ask about this moment')
  const questions = page.getByRole('dialog', { name: 'Ask about this moment' })
  await questions.getByRole('button', { name: 'Can the cluster still make progress?' }).click()
  await questions.getByRole('button', { name: 'Show example' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(sourceText('howCommandCommits'))
  await page.getByRole('button', { name: 'Leave comparison' }).click()
  await expect(stepPanel.locator('.step-text')).toHaveText(text ?? '')
})

test('a lesson step shows a comparison and then explains the outcome', async ({ page }) => {
  const question = getWhatIfQuestion('is-my-request-lost', 3)
  await page.goto('/#/learn/is-my-request-lost/3')
  const stepPanel = page.getByRole('region', { name: 'Current step' })
  await stepPanel.getByRole('button', { name: 'Compare runs' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(question.text)
  await expect(side(page, 'What if').getByRole('button', { name: /^S4, leader, term/ })).toBeVisible({
    timeout: 30_000,
  })
  await expect(side(page, 'Original').getByRole('button', { name: /^S2, leader, term/ })).toBeVisible()
  await page.getByRole('button', { name: 'Leave comparison' }).click()
  await expect(stepPanel).toContainText(question.reply)
  await expect(stepPanel.getByRole('button', { name: 'Next' })).toBeVisible()
})

test.describe('at Auto speed', () => {
  test('a split of the what-if run is announced, and its links are not buried under signs', async ({
    page,
  }) => {
    await openWithLeader(page)
    await chooseClusterOption(page, 'What if…')
    await expect(servers(page, 'What if')).toHaveCount(5)
    await page.getByRole('button', { name: 'Split the network' }).click()
    await expect(page.locator('.what-if p[aria-live]')).toContainText(sourceText('networkIsPartitioned'))
    await expect(page.getByRole('button', { name: 'Heal the network' })).toBeVisible()
    await expect(page.locator('.diff-badge', { hasText: sourceText('linkCutInOneRun') })).toHaveCount(0)
  })
})
