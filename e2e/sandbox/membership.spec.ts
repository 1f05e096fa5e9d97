import type { Page } from '@playwright/test'
import { anyOf, sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  actionBar,
  chooseAction,
  clickPause,
  clickPlay,
  clusterStage,
  eventList,
  expectPaused,
  leaderButton,
  openApp,
  openPanelTab,
  readDisplayedState,
  readLeaderId,
  readShareLink,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  waitForCluster,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

const members = (page: Page) => actionBar(page).getByRole('group', { name: 'Members of the cluster' })

/** Opens the app, pauses after the first election, and returns the leader's ID. */
async function openWithLeader(page: Page, fragment = ''): Promise<number> {
  await openApp(page, fragment)
  await openPanelTab(page, 'Events')
  await expect(leaderButton(page)).toHaveCount(1)
  await expect(
    clusterStage(page).getByRole('button', { name: /^S\d, follower, term [1-9]/ }),
  ).not.toHaveCount(0)
  await clickPause(page)
  return readLeaderId(page)
}

async function clickMenuItem(page: Page, id: number, name: string | RegExp): Promise<void> {
  const item = page.getByRole('menuitem', { name })
  const more = actionBar(page).getByRole('button', { name: `More for S${id}` })
  if (!(await item.isVisible())) await more.click()
  await item.click()
}

test('a server is added, becomes a member, and is removed again', async ({ page, newIsolatedPage }) => {
  await openWithLeader(page)
  await chooseAction(page, 'Change the members')
  await members(page).getByRole('button', { name: 'Add S6' }).click()
  await expect(serverButton(page, 6)).toBeVisible()
  await expect(members(page).getByRole('checkbox', { name: 'S6' })).not.toBeChecked()

  await test.step('it becomes a voter after catching up', async () => {
    await clickPlay(page)
    await expect(members(page).getByRole('checkbox', { name: 'S6' })).toBeChecked()
    await expect(
      eventList(page)
        .getByText(sourcePattern('members', { voters: 'S1, S2, S3, S4, S5 and S6' }))
        .first(),
    ).toBeVisible()
    await clickPause(page)
  })
  await test.step('a reload and a link preserve it', async () => {
    const shown = await readDisplayedState(page)
    const link = await readShareLink(page)
    await page.reload()
    await waitForCluster(page)
    await expect(serverButton(page, 6)).toBeVisible()
    const other = await newIsolatedPage()
    await other.goto(link)
    await waitForCluster(other)
    await expectPaused(other)
    await openPanelTab(other, 'Events')
    await expect.poll(() => readDisplayedState(other)).toEqual(shown)
  })
  await test.step('its menu removes it, and undo restores it', async () => {
    await clickMenuItem(page, 6, 'Remove from the cluster')
    await clickPlay(page)
    // Check the stage, because the removed server's repeated elections flood the event list.
    await expect(serverButton(page, 6, 'not a member')).toBeVisible()
    await clickPause(page)
    await page.keyboard.press('m')
    await expect(members(page).getByRole('checkbox', { name: 'S6' })).not.toBeChecked()
    await page.keyboard.press('Control+z')
    await expect(members(page).getByRole('checkbox', { name: 'S6' })).toBeChecked()
  })
})

test('changing several members at once requires joint consensus', async ({ page }) => {
  const id = await openWithLeader(page, await scenarioLinkAt(scenarioWithServers(3), 0))
  await page.keyboard.press('m')
  const box = members(page)
  const [first, second] = [1, 2, 3].filter((one) => one !== id)
  await box.getByRole('checkbox', { name: `S${first}` }).uncheck()
  await box.getByRole('checkbox', { name: `S${second}` }).uncheck()
  await expect(box.getByRole('button', { name: 'Change' })).toBeDisabled()
  await expect(box.getByRole('status')).toContainText(sourceText('oneMemberAtATime'))
  await box.getByRole('button', { name: 'Settings' }).click()
  const rules = page.getByRole('dialog', { name: 'Settings' })
  await rules.getByRole('radio', { name: 'joint consensus' }).check()
  await expect(box.getByRole('button', { name: 'Change' })).toBeEnabled()
  await rules.getByRole('button', { name: 'Close' }).click()
  await box.getByRole('button', { name: 'Change' }).click()
  await clickPlay(page)
  await expect(
    eventList(page)
      .getByText(anyOf(sourcePattern('onlyMemberIsItself'), sourcePattern('onlyMember')))
      .first(),
  ).toBeVisible()
  await clickPause(page)
  await box.getByRole('checkbox', { name: `S${id}` }).uncheck()
  await expect(box.getByRole('status')).toContainText(sourceText('needsAMember'))
})

test('only the leader’s menu can transfer leadership, and it opens by keyboard', async ({ page }) => {
  const id = await openWithLeader(page)
  const successor = (id % 5) + 1
  await page.keyboard.press(`${successor}`)
  await actionBar(page)
    .getByRole('button', { name: `More for S${successor}` })
    .click()
  await expect(page.getByRole('menuitem', { name: 'Transfer leadership to' })).toContainText(
    sourceText('actionNeedsLeader', { server: `S${successor}` }),
  )
  await page.keyboard.press('Escape')
  await expect(page.getByRole('menu')).toBeHidden()
  await page.keyboard.press(`${id}`)
  await actionBar(page)
    .getByRole('button', { name: `More for S${id}` })
    .focus()
  await page.keyboard.press('Enter')
  await expect(page.getByRole('menuitem', { name: 'Transfer leadership to' })).toBeFocused()
  await page.keyboard.press('ArrowRight')
  await page.getByRole('menuitem', { name: `S${successor}`, exact: true }).click()
  await clickPlay(page)
  await expect(serverButton(page, successor, 'leader')).toBeVisible()
  await clickPause(page)
  await openPanelTab(page, 'Events')
  await expect(
    eventList(page).getByText(sourcePattern('sentTimeoutNowStatement', { target: `S${successor}` })),
  ).toBeVisible()
})

test('a server’s disk can be wiped and slowed down', async ({ page }) => {
  const id = await openWithLeader(page)
  const other = (id % 5) + 1
  await page.keyboard.press(`${other}`)
  await clickMenuItem(page, other, 'Restart with an empty disk')
  await openPanelTab(page, 'Events')
  await expect(eventList(page).getByText(sourcePattern('diskWiped'))).toBeVisible()
  await actionBar(page)
    .getByRole('button', { name: `More for S${other}` })
    .click()
  await page.getByRole('menuitem', { name: 'Disk latency' }).click()
  await page.getByRole('menuitemradio', { name: '20 ms' }).click()
  // Shortcuts are suspended until the menu has closed.
  await expect(page.getByRole('menu')).toHaveCount(0)
  await expect(eventList(page).getByText(sourcePattern('diskLatency', { duration: '20.0 ms' }))).toBeVisible()
  await page.keyboard.press('Control+z')
  await expect(eventList(page).getByText(sourcePattern('diskLatency', { duration: '20.0 ms' }))).toHaveCount(
    0,
  )
})
