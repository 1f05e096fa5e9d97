import {
  clickPause,
  clickPlay,
  currentEventRows,
  dialogByTitle,
  eventList,
  leaderButton,
  openApp,
  readShareLink,
  serverButton,
  setSlowdown,
  waitForCluster,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

test('enabling PreVote takes effect and survives a reload and a link', async ({ page, newIsolatedPage }) => {
  await openApp(page)
  await setSlowdown(page, 1)
  await expect(leaderButton(page)).toBeVisible()
  await clickPause(page)
  await page.getByRole('button', { name: 'Rules', exact: true }).click()
  const preVote = dialogByTitle(page, 'Rules').getByRole('radiogroup', { name: 'PreVote' })
  await expect(preVote.getByRole('radio', { name: 'off' })).toBeChecked()
  await preVote.getByRole('radio', { name: 'on' }).check({ force: true })
  await expect(currentEventRows(page)).toContainText('PreVote on')
  const link = await readShareLink(page)

  const other = await newIsolatedPage()
  await other.goto(link)
  await page.reload()
  for (const each of [page, other]) {
    await waitForCluster(each)
    await each.keyboard.press('r')
    const group = dialogByTitle(each, 'Rules').getByRole('radiogroup', { name: 'PreVote' })
    await expect(group.getByRole('radio', { name: 'on' })).toBeChecked()
    await each.getByRole('button', { name: 'Close' }).click()
  }
  await page.keyboard.press('1')
  await page.keyboard.press('t')
  await page.getByRole('tab', { name: 'What happened' }).click()
  await expect(currentEventRows(page)).toContainText('started a pre-vote for term 2')
  await setSlowdown(page, 1)
  await clickPlay(page)
  await expect(eventList(page).getByText('refused S1’s pre-vote').first()).toBeVisible()
  await clickPause(page)
  await expect(serverButton(page, 1, 'term 1')).toBeVisible()
})

test('an unsafe setting is flagged in the dialog and in the header', async ({ page }) => {
  await openApp(page)
  await clickPause(page)
  await page.getByRole('button', { name: 'Settings', exact: true }).click()
  await page.getByRole('navigation', { name: 'Settings' }).getByRole('button', { name: 'Rules' }).click()
  const rules = dialogByTitle(page, 'Rules')
  await expect(rules.getByText('No setting here breaks Raft’s promises.')).toBeVisible()
  await rules.getByRole('radio', { name: 'local (unsafe)' }).check({ force: true })
  await expect(rules.getByText('returns values that are out of date')).toBeVisible()
  await expect(rules.getByRole('button', { name: 'One warning' })).toBeVisible()
  const notice = page.getByRole('banner').getByRole('button', { name: 'Unsafe' })
  await expect(notice).toHaveAccessibleName('Unsafe, 1 rule broken: Answer reads locally')
  await rules.getByRole('button', { name: 'Reset all' }).click()
  await expect(notice).toBeHidden()
})

test('a link preserves unsafe rules, and the warning stays until they are reset', async ({
  page,
  newIsolatedPage,
}) => {
  await openApp(page)
  await clickPause(page)
  await page.getByRole('button', { name: 'Rules', exact: true }).click()
  const section = dialogByTitle(page, 'Rules').getByRole('region', { name: 'Rules you can break' })
  const rule = (name: string) => section.getByRole('radiogroup', { name })
  await rule('Commit old entries by counting').getByRole('radio', { name: 'on' }).check({ force: true })
  await expect(currentEventRows(page)).toContainText('commit old terms on')
  await rule('Jump between configurations').getByRole('radio', { name: 'on' }).check({ force: true })
  await dialogByTitle(page, 'Rules').getByRole('button', { name: 'Close' }).click()
  const link = await readShareLink(page)

  const other = await newIsolatedPage()
  await other.goto(link)
  await waitForCluster(other)
  const notice = other.getByRole('banner').getByRole('button', { name: 'Unsafe' })
  const both = 'Commit old entries by counting, Jump between configurations'
  await expect(notice).toHaveAccessibleName(`Unsafe, 2 rules broken: ${both}`)
  await notice.click()
  const label = dialogByTitle(other, 'Rules').getByText('Commit old entries by counting', { exact: true })
  await expect(label).toBeInViewport()
  await dialogByTitle(other, 'Rules').getByRole('button', { name: 'Reset all' }).click()
  await expect(notice).toBeHidden()
})
