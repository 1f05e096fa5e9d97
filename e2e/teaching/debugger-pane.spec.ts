import type { Page } from '@playwright/test'
import { RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { getStepText } from '#content/lessons/testing/lesson-text.ts'
import { inOrder, sourceText } from '#dev/testing/source-text.ts'
import {
  findTextSmallerThan,
  logGrid,
  openApp,
  openPaused,
  press,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { chooseLessonOption, runClockUntilVisible } from '../support/lessons.ts'
import { choosePresentationTool } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

// The pane that brings the algorithm, variables and causes to present mode, lessons and embeds.

test.use({ viewport: { width: 1280, height: 720 } })

const APPEND_RULE = RULE_TEXT['appendEntries.append'].text
const name = 'Algorithm and variables'
const pane = (page: Page) => page.getByRole('region', { name })
const paneButton = (page: Page) => page.getByRole('button', { name })

test('a breakpoint that is set in present mode pauses the presentation', async ({ page }) => {
  await page.clock.install()
  await openPaused(page, scenarioWithServers(5, { clientRate: 20 }), 400)
  await press(page, 'p')
  await choosePresentationTool(page, 'Show or hide the algorithm')
  const section = pane(page).getByRole('button', { name: 'AppendEntries', exact: true })
  if ((await section.getAttribute('aria-expanded')) === 'false') await section.click()
  await pane(page)
    .getByRole('button', { name: inOrder(/^Breakpoint on/, APPEND_RULE) })
    .click()
  await page.getByRole('button', { name: 'Play', exact: true }).click()
  await runClockUntilVisible(page, pane(page).getByText('Paused at this breakpoint'))
  const deciding = pane(page).locator('[aria-current=step]')
  await expect(deciding).toContainText(inOrder(APPEND_RULE, 'Paused at this breakpoint'))
  await expect(deciding).toBeInViewport({ ratio: 0.99 })
  await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
  await expectNoAxeViolations(page, 'the algorithm in present mode', '.debugger')
})

test('in a lesson, the pane closes for a question and returns with the answer', async ({ page }) => {
  await openApp(page, '#/learn/whose-log-is-right/all-agree')
  const panel = page.getByRole('region', { name: 'Current step' })
  await expect(panel.locator('.step-text')).toBeVisible()
  await chooseLessonOption(page, name)
  await expect(pane(page).locator('.algorithm')).toBeVisible()
  // The ring moves above the logs, which leaves them enough width.
  await expect.poll(async () => (await logGrid(page).boundingBox())?.width).toBeGreaterThan(440)
  await expectNoAxeViolations(page, 'the algorithm beside a lesson', '.debugger')

  await pane(page).getByRole('button', { name: 'Previous event' }).click()
  await panel.getByRole('button', { name: 'Return to this step' }).click()
  await expect(panel).not.toContainText(sourceText('movedFromStep'))

  await panel.getByRole('button', { name: 'Step 2' }).click()
  await expect(panel).toContainText(getStepText('whose-log-is-right', 2))
  await press(page, 'd')
  await expect(page.getByText(sourceText('panelHidesAnswer'))).toBeVisible()
  await expect(pane(page)).toBeHidden()
  await panel.getByRole('button', { name: 'Show answer' }).click()
  await expect(pane(page)).toBeVisible()
  await press(page, 'y')
  await pane(page).getByRole('button', { name: 'What led here' }).click()
  await expect(pane(page).getByRole('listitem').first()).toContainText('S1')
})

test('an embed starts with the requested panel, which the reader can switch and close', async ({ page }) => {
  await page.setViewportSize({ width: 800, height: 450 })
  await page.goto(`/embed.html?panel=variables${await scenarioLinkAt(scenarioWithServers(5), 400)}`)
  await expect(serverButton(page, 3, 'leader, term 1')).toBeVisible()
  await expect(pane(page).getByRole('row', { name: /^S1/ }).getByRole('cell').nth(1)).toHaveText('S3')
  await expectNoAxeViolations(page, 'the variables in an embed', '.debugger')
  await paneButton(page).click()
  await expect(logGrid(page)).toBeVisible()
  await page.getByRole('button', { name: 'Why?' }).click()
  await expect(page.getByRole('region', { name: 'Why?' })).toBeVisible()
  await expect(logGrid(page)).toBeVisible()
  await paneButton(page).click()
  await pane(page).getByRole('tab', { name: 'Why?' }).click()
  await pane(page).getByRole('button', { name: 'What led here' }).click()
  const headline = await page.locator('.live-caption-text b').innerText()
  await expect(pane(page).getByRole('listitem').first()).toContainText(headline)
  await expect(pane(page).getByRole('list')).toContainText('S3')
  await pane(page).getByRole('tab', { name: 'Algorithm' }).click()
  await expect(pane(page).locator('.algorithm')).toBeVisible()
})
