import type { Locator } from '@playwright/test'
import { sourceText } from '#dev/testing/source-text.ts'
import {
  click,
  debuggerPanel,
  libraryScenarioWithoutSteps,
  logGrid,
  openPanelTab,
  openPaused,
  readShareLink,
  settled,
  speedUp,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

// The answers that simulate possible futures: Ask's about the cluster, and an entry's fate in "Why?".

test('Ask says who can win an election, and its link shows that answer on a phone', async ({ page }) => {
  await openPaused(page, libraryScenarioWithoutSteps('figure-8'), 350)
  await openPanelTab(page, 'Ask')
  const panel = debuggerPanel(page, 'Ask')
  await panel.getByRole('button', { name: 'Who can win an election now?' }).click()
  const answer = sourceText('canWin', { winners: 'S1, S2 and S3' })
  await expect(panel).toContainText(answer)
  await expectNoAxeViolations(page, 'the answers', '.panels')

  const link = await readShareLink(page)
  await page.goto('about:blank')
  await page.setViewportSize({ width: 390, height: 844 })
  await page.goto(link)
  await expect(page.getByText(answer)).toBeInViewport()
})

test('an entry on a majority can still be lost or committed, and the page shows how', async ({ page }) => {
  await page.clock.install()
  await openPaused(page, libraryScenarioWithoutSteps('figure-8'), 350)
  const why = page.getByRole('region', { name: 'Why?' })
  const future = page.getByRole('region', { name: 'What if', exact: true })
  const entryOnS1 = (scope: Locator, label: string) =>
    scope.getByRole('gridcell', { name: new RegExp(`^S1, entry ${label}`) })
  const watch = async (link: string, titleId: string, outcome: Locator) => {
    await click(entryOnS1(logGrid(page), '2:'))
    await expect(why).toContainText('y←2 is not committed, and can still be lost.')
    await expect(why).toContainText('S5 could become the leader without y←2')
    await why.getByRole('button', { name: link }).click()
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(
      sourceText(titleId, { index: 2, term: 2 }),
    )
    await settled(page)
    await speedUp(page)
    await runClockUntilVisible(page, outcome)
    await click(page.getByRole('button', { name: 'Leave comparison' }))
  }

  await watch(
    'Watch it get lost',
    'howEntryIsLost',
    future.getByRole('button', { name: /^S5, leader, term 5/ }),
  )
  await watch('Watch it survive', 'howEntryCommits', entryOnS1(future, '2:.*, committed'))

  // Every server stores the first entry, so no future loses it.
  await click(entryOnS1(logGrid(page), '1:'))
  await expect(why.getByRole('button', { name: 'Watch it survive' })).toBeVisible()
  await expect(why.getByRole('button', { name: 'Watch it get lost' })).toBeHidden()
  await expectNoAxeViolations(page, 'the entry’s fate', '.why')
})
