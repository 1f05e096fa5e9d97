import { millis, serverId } from '#core/base/ids.ts'
import { sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import {
  actionBar,
  findTextSmallerThan,
  libraryScenarioWithoutSteps,
  openApp,
  openPaused,
  press,
  ringPane,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

// Sandbox tools and legibility in presentation mode.

const message = { from: 3, to: 1, n: 1, copy: 0 }
const scenario = {
  ...scenarioWithServers(5),
  script: [{ at: millis(10), skip: 0, act: { kind: 'TimeOut', server: serverId(3) } as const }],
}
const link = await scenarioLinkAt(scenario, 11, { selection: { kind: 'message', message } })

test('the simulator’s tools work in present mode', async ({ page }) => {
  await openApp(page, link)
  await press(page, 'p')
  await expect(page.locator('.ring-message').filter({ hasText: 'Vote for S3?' }).first()).toBeVisible()

  await test.step('a selected message is dropped', async () => {
    await expect(actionBar(page).getByText('RequestVote S3 → S1')).toBeVisible()
    await actionBar(page).getByRole('button', { name: 'Drop', exact: true }).click()
    await expect(page.getByRole('region', { name: 'What happened' })).toContainText(
      sourcePattern('messageDroppedSummary'),
    )
  })

  await press(page, 'Escape')
  await test.step('a tool can be selected, used and dismissed', async () => {
    await press(page, 'x')
    await expect(actionBar(page).getByText(sourceText('crashToolHelp'))).toBeVisible()
    await serverButton(page, 5).click()
    await expect(serverButton(page, 5, 'crashed')).toBeVisible()
    await actionBar(page).getByRole('button', { name: 'Close the tool' }).click()
    await expect(actionBar(page).getByText(sourceText('crashToolHelp'))).toBeHidden()
  })

  await test.step('the network is partitioned, and single links are cut', async () => {
    await press(page, 'c')
    await serverButton(page, 1).click()
    await serverButton(page, 2).click()
    await expect(actionBar(page).getByText('S3 S4 S5 | S1 S2')).toBeVisible()
    await actionBar(page).getByRole('button', { name: 'Partition', exact: true }).click()
    await expect(ringPane(page).getByText('6 links cut')).toBeVisible()
    await press(page, 'h')
    await serverButton(page, 1).click()
    await actionBar(page).getByRole('button', { name: 'More for S1' }).click()
    await page.getByRole('menuitem', { name: 'Cut or restore links' }).click()
    await page.getByRole('menuitemcheckbox', { name: 'S1 → S4' }).click()
    await expect(ringPane(page).getByText('1 link cut one way')).toBeVisible()
    await press(page, 'Escape', 'Escape')
  })

  await test.step('a command is sent to a server', async () => {
    await serverButton(page, 3).click()
    await actionBar(page).getByRole('button', { name: 'Send a command to S3' }).click()
    await actionBar(page).getByRole('textbox', { name: 'Command' }).fill('put x 3')
    await press(page, 'Enter')
    await expect(ringPane(page).getByRole('button', { name: 'Client C1, 1 command pending' })).toBeVisible()
  })
})

test('all text about a partition or Figure 7 is at least 20 px', async ({ page }) => {
  for (const id of ['minority-leader', 'figure-7']) {
    await openPaused(page, libraryScenarioWithoutSteps(id), 900)
    await press(page, 'p')
    await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
    await press(page, 'p')
  }
})
