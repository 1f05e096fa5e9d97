import { inOrder, sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  debuggerPanel,
  dialogByTitle,
  expectPaused,
  libraryScenarioWithoutTour,
  logGrid,
  openApp,
  openPanelTab,
  scenarioLinkAt,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { choosePresentationTool } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

// The Ask panel, which answers questions about the current state by simulating possible futures.

test('an entry on a majority can still be lost, and the page shows how @journey', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('figure-8'), 350))
  await expectPaused(page)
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
  const future = page.getByRole('region', { name: 'What if', exact: true })
  await expect(future.getByRole('button', { name: /^S5, leader, term 5/ })).toBeVisible({ timeout: 40_000 })

  await page.keyboard.press('Escape')
  await expect(panel).toContainText(overwrittenByS5)
  // Clicking another entry makes it the subject of the question.
  await logGrid(page)
    .getByRole('gridcell', { name: /^S1, entry 1:/ })
    .click()
  await expect(panel).toContainText(
    inOrder(sourceText('cannotBeLost'), sourceText('storedEverywhere', { servers: 5 })),
  )
})

test('in presentation mode, the questions open beside the stage', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour('minority-leader'), 300))
  await expectPaused(page)
  await page.keyboard.press('p')
  await choosePresentationTool(page, 'Ask about this moment')
  const questions = dialogByTitle(page, 'Ask about this moment')
  await questions.getByRole('button', { name: 'What must happen before it is committed?' }).click()
  await expect(questions).toContainText(
    inOrder(
      sourceText('oneWayToCommit', { steps: sourceText('healNetwork') }),
      sourcePattern('shortOfQuorumOnDisk', { members: '2 of 5 servers', needed: 3 }),
    ),
  )
  await questions.getByRole('button', { name: 'Show example' }).click()
  await expect(page.getByRole('region', { name: 'What if', exact: true })).toBeVisible()
  await expect(questions).toBeHidden()
})
