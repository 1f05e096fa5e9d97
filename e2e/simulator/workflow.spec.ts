import type { Page } from '@playwright/test'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { sourcePattern } from '#dev/testing/source-text.ts'
import {
  actionBar,
  decodeStateHash,
  dialogByTitle,
  expectPaused,
  leaderButton,
  logGrid,
  openPaused,
  playbackControls,
  press,
  readDisplayedState,
  readShareLink,
  ringPane,
  runCommand,
  serverButton,
  speedUp,
  waitForCluster,
} from '../support/app.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

test.use({ viewport: { width: 1366, height: 650 } })

/** Returns the distinct logs on screen, each as a sequence of terms such as `1 1 2 3`. */
async function termsInLogs(page: Page): Promise<readonly string[]> {
  const cells = logGrid(page).getByRole('gridcell', { name: /^S\d, entry/ })
  const labels = await cells.evaluateAll((all) => all.map((cell) => cell.getAttribute('aria-label') ?? ''))
  const ofServer = (id: number) => labels.filter((label) => label.startsWith(`S${id},`))
  const termIn = (label: string) => /term (\d+)/.exec(label)?.[1]
  return [...new Set([1, 2, 3, 4, 5].map((id) => ofServer(id).map(termIn).join(' ')))]
}

test('a split network takes a write on each side, and healing it repairs the minority’s logs', async ({
  page,
}) => {
  const button = (name: string | RegExp) => actionBar(page).getByRole('button', { name })
  await page.clock.install()
  await openPaused(page, FRESH_SCENARIO, 300)
  await speedUp(page)
  const place = await button('Split the network').boundingBox()
  await button('Split the network').click()
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await button('Send to S3').click()
  await button(/^Send to (?!S3)/).click()
  await runClockUntilVisible(page, leaderButton(page).nth(1))
  await expect(serverButton(page, 3, 'log ends at 1')).not.toHaveAccessibleName(/committed to 1/)
  expect(await button('Heal the network').boundingBox()).toEqual(place)
  await button('Heal the network').click()

  const retry = ringPane(page).getByRole('button', { name: 'Retry x←1' })
  const replay = playbackControls(page).locator('[data-invites-replay]')
  await runClockUntilVisible(page, replay)
  await expect(leaderButton(page)).toHaveCount(1)
  await expect.poll(() => termsInLogs(page)).toEqual([expect.stringMatching(/^[2-9]$/)])
  expect(await button('Split the network').boundingBox()).toEqual(place)
  await replay.click()
  await expect(replay).toHaveCount(0)
  await runClockUntilVisible(page, replay)
  await retry.click()
  await runClockUntilVisible(page, serverButton(page, 3, 'committed to 2'))
  await expect(retry).toHaveCount(0)
})

test('a typed command is committed, and a copied link continues identically in another profile', async ({
  page,
  context,
  newIsolatedPage,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openPaused(page, FRESH_SCENARIO, 300)
  await serverButton(page, 3).click()
  await actionBar(page).getByRole('button', { name: 'Send a command to S3' }).click()
  const box = actionBar(page).getByRole('textbox', { name: 'Command' })
  await box.fill('put x 3')
  await press(page, 'Enter')
  await expect(box).toHaveValue('')
  await press(page, 'Escape')
  await runCommand(page, 'Next commit')
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await dialogByTitle(page, 'Share').getByRole('button', { name: 'Copy link' }).click()
  await expect(page.getByRole('status').getByText('Link copied')).toBeVisible()
  const link = await page.evaluate(() => navigator.clipboard.readText())
  await press(page, 'Escape')
  const state = await readDisplayedState(page)
  expect(state.join()).toContain('S3, entry 1: x←3')

  const other = await newIsolatedPage({ viewport: page.viewportSize() })
  await other.goto(link)
  await waitForCluster(other)
  await expectPaused(other)
  expect(await readDisplayedState(other)).toEqual(state)
  await expect(serverButton(other, 3)).toHaveAttribute('aria-pressed', 'true')
  await expect(other.getByRole('button', { name: 'From request to commit' })).toBeVisible()
  expect(await readShareLink(other)).toBe(link)
  // Creating the link waited for the state hash, so the replay check has finished too.
  expect(await other.getByText(sourcePattern('replayMismatch')).count()).toBe(0)
  expect(await decodeStateHash(link)).not.toBeNull()

  for (const visitor of [page, other]) {
    // Steps then jump, so that each press has a definite result.
    await visitor.emulateMedia({ reducedMotion: 'reduce' })
    await press(visitor, 'ArrowRight', 'ArrowRight', 'ArrowRight')
  }
  expect(await readDisplayedState(page)).not.toEqual(state)
  expect(await readDisplayedState(other)).toEqual(await readDisplayedState(page))
})
