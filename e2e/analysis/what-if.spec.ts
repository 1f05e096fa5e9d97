import type { Page } from '@playwright/test'
import { inOrder, sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import {
  chooseClusterOption,
  click,
  expectPaused,
  findTextSmallerThan,
  leaderButton,
  libraryScenarioWithoutSteps,
  openPaused,
  press,
  readLeaderId,
  reloadApp,
  scenarioWithServers,
  speedUp,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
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

/** Opens a paused cluster that has a leader. */
const openWithLeader = async (page: Page) => {
  await openPaused(page, libraryScenarioWithoutSteps('first-election'), 500)
}

test('a what-if crash can be added, moved, applied and undone without affecting the original run', async ({
  page,
}) => {
  await page.clock.install()
  await openWithLeader(page)
  const id = await readLeaderId(page)
  await chooseClusterOption(page, 'What if…')
  await expect(servers(page, 'What if')).toHaveCount(5)
  const before = await labels(page, 'Original')
  // The second run shows its servers while it is still seeking.
  await expect.poll(() => labels(page, 'What if')).toEqual(before)
  await expectNoAxeViolations(page, 'two runs')

  await servers(page, 'What if')
    .nth(id - 1)
    .click()
  await press(page, 'x')
  await expect(side(page, 'What if')).toContainText(crashAt('500.0 ms', id))
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    sourceText('whatIfCrash', { server: `S${id}` }),
  )
  expect(await labels(page, 'Original')).toEqual(before)

  await page.getByRole('button', { name: /^Next difference/ }).click()
  await speedUp(page)
  await press(page, 'Space')
  await runClockUntilVisible(
    page,
    side(page, 'What if').getByRole('button', { name: /^S\d, leader, term 2/ }),
  )
  await expect(side(page, 'What if')).toContainText(
    inOrder(
      sourcePattern('becomesLeader', { term: 2 }),
      sourcePattern('hadNoLeader', { duration: /\d+ ms/ }),
    ),
  )
  await expect(side(page, 'Original')).toContainText(sourceText('remainsLeader', { leader: `S${id}` }))
  await press(page, 'Space')

  await page.getByRole('button', { name: 'Timeline' }).click()
  const handle = page.getByRole('slider', {
    name: `Intervention time: ${sourceText('crashIntervention', { server: `S${id}` })}`,
  })
  await handle.press('Shift+ArrowLeft')
  await expect(side(page, 'What if')).toContainText(crashAt('490.0 ms', id))

  // The handle can also be dragged in presentation mode.
  await press(page, 'p')
  await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
  await handle.hover()
  await page.mouse.down()
  await page.mouse.move(0, 0)
  await page.mouse.up()
  await expect(side(page, 'What if')).toContainText(crashAt('0.0 ms', id))
  await press(page, 'Control+z')
  await expect(side(page, 'What if')).toContainText(crashAt('490.0 ms', id))
  await press(page, 'p')

  await page.getByRole('button', { name: 'Keep this: What if' }).click()
  await expect(leaderButton(page)).toHaveAccessibleName(/term 2/)
  await press(page, 'Control+z')
  await expect(leaderButton(page)).toHaveAccessibleName(new RegExp(`^S${id}, leader, term 1`))
})

test('both runs show their logs, and exactly the entries that differ are marked', async ({ page }) => {
  await page.clock.install()
  await openPaused(page, scenarioWithServers(5, { clientRate: 20 }), 900)
  const id = await readLeaderId(page)
  await chooseClusterOption(page, 'What if…')
  await servers(page, 'What if')
    .nth(id - 1)
    .click()
  await press(page, 'x', 'Space')
  await speedUp(page)
  await runClockUntilVisible(page, side(page, 'What if').locator('.logs-cell[aria-label*="term 2"]').first())
  await press(page, 'Space')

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
  const [original, variant] = [await readCells('Original'), await readCells('What if')]
  // Each run renders a few more columns than are visible.
  const first = Math.max(...[original, variant].map((cells) => Math.min(...cells.map(({ index }) => index))))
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
  await press(page, 'p')
  await expectLogsInView()
  await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
})

test('two runs of nine servers fit on a laptop without scrolling', async ({ page }) => {
  await page.setViewportSize({ width: 1366, height: 650 })
  await openPaused(page, scenarioWithServers(9), 500)
  await chooseClusterOption(page, 'What if…')
  await expect(servers(page, 'What if')).toHaveCount(9)
  await expect.poll(() => page.evaluate(() => document.documentElement.scrollHeight)).toBe(650)
})

test('two library scenarios play side by side, and a link opens both', async ({
  page,
  context,
  newIsolatedPage,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openPaused(page)
  await page.getByRole('button', { name: 'Scenarios' }).click()
  await page.getByRole('button', { name: /side by side: “A rejoining server disrupts the cluster”/ }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    sourceText('whatIfEnabled', { extension: 'PreVote' }),
  )
  await page.getByRole('button', { name: 'Pause' }).click()
  await press(page, 'Home')
  await click(page.getByRole('button', { name: /^First difference/ }))
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await expect(page.getByRole('status')).toContainText(['Link copied'])
  const link = await page.evaluate(() => navigator.clipboard.readText())
  expect(link.length).toBeLessThan(1900)

  const visitor = await newIsolatedPage({ viewport: { width: 390, height: 844 } })
  await visitor.goto(link.slice(link.indexOf('/#')))
  await expect(servers(visitor, 'What if')).toHaveCount(5)
  await expect(visitor.getByRole('heading', { level: 1 })).toHaveText(
    sourceText('whatIfEnabled', { extension: 'PreVote' }),
  )
  await expect(side(visitor, 'What if')).toContainText('From the start: PreVote on')
  for (const name of ['Original', 'What if'] as const)
    await expect.poll(() => labels(visitor, name)).toEqual(await labels(page, name))
})

test('on a phone, the run whose violation stops a comparison comes into view', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 })
  await page.clock.install()
  await openPaused(page)
  await page.getByRole('button', { name: 'Scenarios' }).click()
  await page.getByRole('button', { name: /side by side: “A stale read” and “ReadIndex/ }).click()
  const violation = side(page, 'Original').getByText('Linearizability is violated')
  await runClockUntilVisible(page, violation)
  await expect(violation).toBeInViewport()
})

test('a crash is compared with the original run, and a reload keeps it with its undo history', async ({
  page,
}) => {
  await openWithLeader(page)
  const id = await readLeaderId(page)
  await chooseClusterOption(page, 'What if…')
  await servers(page, 'What if')
    .nth(id - 1)
    .click()
  await press(page, 'x')
  await expect(side(page, 'What if')).toContainText(crashAt('500.0 ms', id))
  await expect(servers(page, 'What if').nth(id - 1)).toHaveAccessibleName(/crashed/)
  const before = await labels(page, 'What if')

  await reloadApp(page)
  await expect(side(page, 'What if')).toContainText(crashAt('500.0 ms', id))
  await expect.poll(() => labels(page, 'What if')).toEqual(before)
  await press(page, 'Control+z')
  await expect(side(page, 'What if')).not.toContainText(sourcePattern('crashIntervention'))
  await page.getByRole('button', { name: 'Leave comparison' }).click()
  await expect(page.getByRole('slider', { name: 'Simulated time' })).toHaveAttribute('aria-valuenow', '500.0')
  // A closed comparison is not restored.
  await reloadApp(page)
  await expectPaused(page)
  await expect(side(page, 'What if')).toHaveCount(0)
})
