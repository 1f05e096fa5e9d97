import type { Page } from '@playwright/test'
import { RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { BREAKABLE_RULE_TEXT } from '#core/scenario/settings/breakable-rules.ts'
import { anyOf, sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  clickPlay,
  expectPaused,
  expectStable,
  libraryScenarioWithoutTour,
  logGrid,
  openApp,
  openPanelTab,
  readTimeMs,
  runEndAlert,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  tourBar,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const panel = (page: Page) => page.getByRole('tabpanel', { name: 'Algorithm' })
const heading = (page: Page) => panel(page).getByRole('heading', { level: 2 })
const decidingRule = (page: Page) => panel(page).locator('[aria-current=step]')
const rule = (page: Page, text: string) => panel(page).getByRole('listitem').filter({ hasText: text })
const breakpoint = (page: Page, text: string) => rule(page, text).getByRole('button', { name: /^Breakpoint/ })

const FIGURE_7 = libraryScenarioWithoutTour('figure-7')
const TRUNCATE = RULE_TEXT['appendEntries.truncate'].text
const OWN_TERM = RULE_TEXT['leader.ownTerm'].text

test.use({ viewport: { width: 1366, height: 650 } })

test('the panel shows the deciding rule with its values, and highlights what it used', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(FIGURE_7, 54.4))
  await expect(heading(page)).toHaveText('S7 handles AppendEntries from S1')
  await expect(rule(page, RULE_TEXT['appendEntries.term'].text)).toContainText('term 8 = currentTerm 8')
  await expect(decidingRule(page)).toContainText('log[10].term 3 ≠ prevLogTerm 6 reply success = false')
  await expect(decidingRule(page)).toBeInViewport({ ratio: 1 })
  await expect(logGrid(page).locator('.highlighted')).toHaveCount(2)
  await expect(logGrid(page).getByRole('gridcell', { name: /^S1, entry 10:/ })).toHaveClass(/highlighted/)
  await expectNoAxeViolations(page, 'the Algorithm panel')

  await panel(page).getByRole('button', { name: 'Leaders', exact: true }).click()
  await rule(page, OWN_TERM)
    .getByRole('button', { name: new RegExp(`^${anyOf(OWN_TERM).source}`) })
    .click()
  await rule(page, OWN_TERM).getByRole('button', { name: 'Next time' }).click()
  await expect(decidingRule(page)).toContainText(
    `log[10].term 6 ≠ currentTerm 8 ${sourceText('doNotCommitYet', { index: 10 })}`,
  )
  await expect(decidingRule(page)).toBeInViewport({ ratio: 1 })
  const variables = page.getByRole('table', { name: 'Variables' })
  await expect(variables.getByRole('row', { name: /^S1/ }).locator('[data-highlighted]')).toHaveText([
    '8',
    '0',
  ])
  await expect(variables.locator('[data-highlighted]')).toHaveCount(2)
})

test('a breakpoint pauses at each truncation, and Previous time goes back @journey', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(FIGURE_7, 54.4))
  await breakpoint(page, TRUNCATE).click()
  await expect(panel(page)).toContainText('1 breakpoint')
  await clickPlay(page)
  await expect(decidingRule(page)).toContainText('delete entries 4–11')
  await expect(decidingRule(page)).toContainText('Paused at this breakpoint')
  await expect(logGrid(page).getByRole('gridcell', { name: /^S7, entry 4:/ })).toBeInViewport()
  await expectPaused(page)
  const first = await readTimeMs(page)
  await expectNoAxeViolations(page, 'at a breakpoint', '.algorithm')
  await clickPlay(page)
  await expect(heading(page)).toHaveText('S6 handles AppendEntries from S1')
  await expect(decidingRule(page)).toContainText('Paused at this breakpoint')
  await decidingRule(page).getByRole('button', { name: 'Previous time' }).click()
  await expect.poll(() => readTimeMs(page)).toBe(first)
  await decidingRule(page).getByRole('button', { name: 'Previous time' }).click()
  await expect(page.getByText(sourceText('ruleNotEarlier'))).toBeVisible()
  await panel(page).getByRole('button', { name: 'Clear all' }).click()
  await expect(breakpoint(page, TRUNCATE)).toHaveAttribute('aria-pressed', 'false')
})

test('during playback the rules stay in place under a moving pointer', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(5, { clientRate: 20 }), 1000))
  await clickPlay(page)
  const header = panel(page).getByRole('button', { name: 'Leaders', exact: true })
  await expect(decidingRule(page)).toBeVisible()
  await header.hover()
  // The page keeps the pointer moving, because on a busy machine it would come to rest between two test commands.
  const movement = await header.evaluate((element) =>
    window.setInterval(() => element.dispatchEvent(new PointerEvent('pointermove', { bubbles: true })), 100),
  )
  await expect(panel(page)).toContainText('Updates paused')
  const shown = await panel(page).innerText()
  await expectStable(page, 1500, async () => expect(await panel(page).innerText()).toBe(shown))
  await page.evaluate((id) => window.clearInterval(id), movement)
  // A resting pointer lets it follow playback again.
  await expect(panel(page)).not.toContainText(/at [\d.]+ ms/.exec(shown)?.[0] ?? '')
})

test('a broken rule is marked, with what the server did instead', async ({ page }) => {
  const settings = { ...FIGURE_7.settings, voteWithoutComparing: true }
  await openApp(page, await scenarioLinkAt({ ...FIGURE_7, settings }, 21.81))
  await expect(decidingRule(page)).toContainText('Broken by your settings')
  await expect(decidingRule(page)).toContainText('lastLogTerm 6 < own last term 7 skip the check')
  await expect(rule(page, RULE_TEXT['requestVote.grant'].text)).toContainText('votedFor ← S1')
  await expectNoAxeViolations(page, 'a broken rule', '.algorithm')
})

test('extensions are listed when enabled, and a crash evaluates no rule', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(scenarioWithServers(3, { preVote: true }), 1))
  await expect(heading(page)).toHaveText('The rules of Raft')
  await expect(panel(page).getByRole('button', { name: 'PreVote', exact: true })).toBeVisible()
  await expect(panel(page).getByRole('button', { name: 'CheckQuorum' })).toHaveCount(0)
  await page.keyboard.press('x')
  await serverButton(page, 2).click()
  await expect(heading(page)).toHaveText('No rule was evaluated')
  await expect(panel(page)).toContainText(sourceText('crashed', { server: 'S2' }))
})

test('a rule is broken and restored from its row, which stays in place', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(FIGURE_7, 54.4))
  const row = rule(page, RULE_TEXT['appendEntries.prevLog'].text)
  const chip = page.getByRole('button', { name: /^1 rule broken/ })
  await expect(decidingRule(page)).toBeVisible()
  await expect(row.getByRole('radio')).toHaveCount(0)
  await row.getByRole('button', { name: 'Break this rule' }).click()
  const mistake = row.getByRole('radiogroup', { name: BREAKABLE_RULE_TEXT.skipConsistencyCheck.requirement })
  await mistake.getByRole('radio', { name: 'Broken' }).check()
  await expect(chip).toBeVisible()
  await expect(row).toContainText('Broken by your settings')
  await expect(mistake).toBeInViewport()
  await expect(mistake.getByRole('radio', { name: 'Broken' })).toBeFocused()
  await expectNoAxeViolations(page, 'the ways to break a rule', '.algorithm')
  await mistake.getByRole('radio', { name: 'Enforced' }).check()
  await expect(chip).toBeHidden()
})

test('a rule’s demonstration plays to its outcome, and there are two ways back', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(FIGURE_7, 54.4))
  for (const goBack of [() => page.getByRole('button', { name: 'Go back' }).click(), () => page.goBack()]) {
    await panel(page).getByRole('button', { name: 'RequestVote', expanded: false }).click()
    const row = rule(page, RULE_TEXT['requestVote.votedFor'].text)
    await row.getByRole('button', { name: RULE_TEXT['requestVote.votedFor'].text, exact: true }).click()
    await row.getByRole('button', { name: 'Break this rule' }).click()
    await row.getByRole('button', { name: 'Show the harm' }).first().click()
    // The toast would expire while the demonstration plays, but it stays under the pointer.
    await page.getByRole('button', { name: 'Go back' }).hover()
    await expect(tourBar(page)).toContainText(
      sourcePattern('demonstratedViolation', { property: 'Election Safety' }),
    )
    await expect(runEndAlert(page)).toBeVisible()
    await goBack()
    await expect(heading(page)).toHaveText('S7 handles AppendEntries from S1')
    await expect(panel(page)).not.toContainText('Broken by your settings')
    await page.reload()
  }
})

test('for a trace, the panel marks only the violated rule', async ({ page }) => {
  await page.goto('/#/trace')
  await page.getByRole('button', { name: 'Try an example' }).click()
  await expect(page.getByRole('region', { name: 'Now' })).toContainText(sourcePattern('traceViolation'))
  await openPanelTab(page, 'Algorithm')
  await expect(decidingRule(page)).toContainText(RULE_TEXT['requestVote.upToDate'].text)
  await expect(panel(page).locator('[data-evaluated]')).toHaveCount(1)
  await expect(panel(page).getByRole('button', { name: /^Breakpoint/ })).toHaveCount(0)
  await expectNoAxeViolations(page, 'the rule that a trace violates', '.algorithm')
  await page.getByRole('button', { name: 'Previous event' }).click()
  await expect(panel(page)).toContainText(sourceText('traceLacksRules'))
  await panel(page).getByRole('button', { name: 'Go to the first problem' }).click()
  await expect(decidingRule(page)).toBeVisible()
})
