import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  chooseClusterOption,
  clickPause,
  clickPlay,
  currentEventRows,
  dialogByTitle,
  eventList,
  leaderButton,
  openApp,
  openPanelTab,
  readShareLink,
  runCommand,
  serverButton,
  waitForCluster,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

test('enabling PreVote takes effect and survives a reload and a link', async ({ page, newIsolatedPage }) => {
  await openApp(page)
  await openPanelTab(page, 'Events')
  await expect(leaderButton(page)).toBeVisible()
  await clickPause(page)
  await chooseClusterOption(page, 'Settings')
  await page.getByRole('button', { name: 'Raft options' }).click()
  const preVote = dialogByTitle(page, 'Settings').getByRole('radiogroup', { name: 'PreVote' })
  await expect(preVote.getByRole('radio', { name: 'off' })).toBeChecked()
  await preVote.getByRole('radio', { name: 'on' }).check()
  await expect(currentEventRows(page)).toContainText('PreVote on')
  const link = await readShareLink(page)

  const other = await newIsolatedPage()
  await other.goto(link)
  await page.reload()
  for (const each of [page, other]) {
    await waitForCluster(each)
    await runCommand(each, 'PreVote')
    const group = dialogByTitle(each, 'Settings').getByRole('radiogroup', { name: 'PreVote' })
    await expect(group.getByRole('radio', { name: 'on' })).toBeChecked()
    await expect(group.getByRole('radio', { name: 'on' })).toBeFocused()
    await each.getByRole('button', { name: 'Close' }).click()
  }
  await page.keyboard.press('1')
  await page.keyboard.press('t')
  await openPanelTab(page, 'Events')
  await expect(currentEventRows(page)).toContainText(sourcePattern('startedPreVote', { term: 2 }))
  await clickPlay(page)
  await expect(
    eventList(page)
      .getByText(sourcePattern('refusedPreVoteStatement', { candidate: 'S1' }))
      .first(),
  ).toBeVisible()
  await clickPause(page)
  await expect(serverButton(page, 1, 'term 1')).toBeVisible()
})

test('an unsafe setting is flagged in the dialog and on the stage', async ({ page }) => {
  await openApp(page)
  await clickPause(page)
  await chooseClusterOption(page, 'Settings')
  await page
    .getByRole('navigation', { name: 'Settings' })
    .getByRole('button', { name: 'Raft options' })
    .click()
  const rules = dialogByTitle(page, 'Settings')
  await expect(rules.getByText('No warnings')).toBeVisible()
  await rules.getByRole('radio', { name: 'local (unsafe)' }).check()
  await expect(rules.getByText(sourceText('localReadsWarning'))).toBeVisible()
  await expect(rules.getByRole('button', { name: '1 warning' })).toBeVisible()
  const notice = page.getByRole('button', { name: /rules? broken/ })
  await expect(notice).toHaveAccessibleName('1 rule broken: Answer reads locally')
  await rules.getByRole('button', { name: 'Reset this page' }).click()
  await expect(notice).toBeHidden()
})

test('a link preserves unsafe rules, and the warning stays until they are reset', async ({
  page,
  newIsolatedPage,
}) => {
  await openApp(page)
  await clickPause(page)
  await chooseClusterOption(page, 'Break a rule…')
  const section = dialogByTitle(page, 'Break a rule')
  await expect(section.getByRole('radio', { name: 'Broken', checked: true })).toHaveCount(0)
  const rule = (name: string) => section.getByRole('radiogroup', { name })
  await section.locator('summary', { hasText: /^Leaders / }).click()
  await rule('Count replicas only for entries from the current term')
    .getByRole('radio', { name: 'Broken' })
    .check()
  await expect(page.getByRole('region', { name: 'Now' })).toContainText(
    sourceText('ruleBroken', { rule: 'Count replicas only for entries from the current term' }),
  )
  await section.getByRole('searchbox').fill('majorities overlapping')
  await rule('Keep old and new majorities overlapping').getByRole('radio', { name: 'Broken' }).check()
  await dialogByTitle(page, 'Break a rule').getByRole('button', { name: 'Close' }).click()
  const link = await readShareLink(page)

  const other = await newIsolatedPage()
  await other.goto(link)
  await waitForCluster(other)
  const notice = other.getByRole('button', { name: /rules? broken/ })
  const both = 'Commit old entries by counting and Jump between configurations'
  await expect(notice).toHaveAccessibleName(`2 rules broken: ${both}`)
  await notice.click()
  const label = dialogByTitle(other, 'Break a rule').getByText(
    'Count replicas only for entries from the current term',
    { exact: true },
  )
  await expect(label).toBeInViewport()
  await dialogByTitle(other, 'Break a rule').getByRole('button', { name: 'Enforce all' }).click()
  await expect(notice).toBeHidden()
})

test('a demonstration keeps the edited scenario, which can be reopened', async ({ page }) => {
  await openApp(page)
  await clickPause(page)
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  await chooseClusterOption(page, 'Break a rule…')
  const dialog = dialogByTitle(page, 'Break a rule')
  await dialog.getByRole('searchbox').fill('vote-twice')
  await dialog.getByRole('button', { name: 'Show the harm' }).click()
  await expect(page.getByRole('button', { name: /^1 rule broken/ })).toBeVisible()
  await expect(serverButton(page, 5)).toBeHidden()
  await page.getByRole('button', { name: 'Reopen' }).click()
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  await expect(page.getByRole('button', { name: /rules? broken/ })).toBeHidden()
})
