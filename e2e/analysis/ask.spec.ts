import { inOrder, sourceText } from '#dev/testing/source-text.ts'
import {
  debuggerPanel,
  libraryScenarioWithoutSteps,
  logGrid,
  openPanelTab,
  openPaused,
  press,
  settled,
  speedUp,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

// The Ask panel, which answers questions about the current state by simulating possible futures.

test('an entry on a majority can still be lost, and the page shows how', async ({ page }) => {
  await page.clock.install()
  await openPaused(page, libraryScenarioWithoutSteps('figure-8'), 350)
  await openPanelTab(page, 'Ask')
  const panel = debuggerPanel(page, 'Ask')

  await panel.getByRole('button', { name: 'Who can win an election now?' }).click()
  await expect(panel).toContainText(sourceText('canWin', { winners: 'S1, S2 and S3' }))
  await panel.getByRole('button', { name: 'What must happen before it is committed?' }).click()
  await expect(panel).toContainText(sourceText('oneWayToCommit', { steps: sourceText('sendNewCommand') }))
  await panel.getByRole('button', { name: 'Can this entry still be lost?' }).click()
  const overwrittenByS5 = inOrder(
    sourceText('canBeLost'),
    sourceText('couldLeadWithoutEntry', { server: 'S5' }),
  )
  await expect(panel).toContainText(overwrittenByS5)
  await expect(panel).toContainText('2 futures simulated')
  await expectNoAxeViolations(page, 'the answers', '.panels')

  await panel.getByRole('button', { name: 'Show example' }).click()
  await expect(page.getByRole('heading', { level: 1 })).toHaveText(
    sourceText('howEntryIsLost', { index: 2, term: 2 }),
  )
  await settled(page)
  await speedUp(page)
  const future = page.getByRole('region', { name: 'What if', exact: true })
  await runClockUntilVisible(page, future.getByRole('button', { name: /^S5, leader, term 5/ }))

  await press(page, 'Escape')
  await expect(panel).toContainText(overwrittenByS5)
  // Clicking another entry makes it the subject of the question.
  await logGrid(page)
    .getByRole('gridcell', { name: /^S1, entry 1:/ })
    .click()
  await expect(panel).toContainText(
    inOrder(sourceText('cannotBeLost'), sourceText('storedEverywhere', { servers: 5 })),
  )
})
