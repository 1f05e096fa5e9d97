import { millis, serverId } from '#core/base/ids.ts'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  actionBar,
  clusterStage,
  expectPaused,
  findTextSmallerThan,
  libraryScenarioWithoutTour,
  openApp,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
} from '../support/app.ts'
import { listLessonSteps } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

// Sandbox tools and legibility in presentation mode.

const message = { from: 3, to: 1, n: 1, copy: 0 }
const scenario = {
  ...scenarioWithServers(5),
  script: [{ at: millis(10), skip: 0, act: { kind: 'TimeOut', server: serverId(3) } as const }],
}
const link = await scenarioLinkAt(scenario, 11, { selection: { kind: 'message', message } })

test.beforeEach(async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await openApp(page, link)
  await expectPaused(page)
  await page.keyboard.press('p')
  await expect(page.getByRole('button', { name: 'Leave present mode' })).toBeVisible()
})

test('a selected message is dropped', async ({ page }) => {
  await expect(actionBar(page).getByText('S3 → S1 RequestVote')).toBeVisible()
  await actionBar(page).getByRole('button', { name: 'Drop' }).click()
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText(
    sourcePattern('messageDroppedSummary'),
  )
})

test('a tool can be selected, used and dismissed', async ({ page }) => {
  await page.keyboard.press('Escape')
  await page.keyboard.press('x')
  await expect(actionBar(page).getByText(sourceText('crashToolHelp'))).toBeVisible()
  await serverButton(page, 1).click()
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
  await actionBar(page).getByRole('button', { name: 'Close the tool' }).click()
  await expect(actionBar(page).getByText(sourceText('crashToolHelp'))).toBeHidden()
})

test('the network is partitioned, and single links are cut', async ({ page }) => {
  await page.keyboard.press('Escape')
  await page.keyboard.press('c')
  await serverButton(page, 1).click()
  await serverButton(page, 2).click()
  await expect(actionBar(page).getByText('S3 S4 S5 | S1 S2')).toBeVisible()
  await actionBar(page).getByRole('button', { name: 'Partition', exact: true }).click()
  await expect(clusterStage(page).getByText('6 links cut')).toBeVisible()
  await page.keyboard.press('h')
  await serverButton(page, 1).click()
  await actionBar(page).getByRole('button', { name: 'More for S1' }).click()
  await page.getByRole('menuitem', { name: 'Cut or restore links' }).click()
  await page.getByRole('menuitemcheckbox', { name: 'S1 → S4' }).click()
  await expect(clusterStage(page).getByText('1 link cut one way')).toBeVisible()
})

test('a command is sent to a server', async ({ page }) => {
  await page.keyboard.press('Escape')
  await serverButton(page, 3).click()
  await actionBar(page).getByRole('button', { name: 'Send a command to S3' }).click()
  await actionBar(page).getByRole('textbox', { name: 'Command' }).fill('put x 3')
  await page.keyboard.press('Enter')
  await expect(clusterStage(page).getByRole('button', { name: 'Client C1, 1 command pending' })).toBeVisible()
})

test('all text in the sandbox is at least 20 px', async ({ page }) => {
  for (const scenario of [
    scenarioWithServers(5, { clientRate: 20 }),
    scenarioWithServers(9, { clientRate: 20 }),
    libraryScenarioWithoutTour('minority-leader'),
    libraryScenarioWithoutTour('figure-7'),
  ]) {
    await page.keyboard.press('p')
    await openApp(page, await scenarioLinkAt(scenario, 900))
    await expectPaused(page)
    await page.keyboard.press('p')
    await expect(page.getByRole('button', { name: 'Leave present mode' })).toBeVisible()
    await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
  }
})

test('all text in a lesson, including answers, is at least 20 px', async ({ page }) => {
  for (const lesson of ['is-a-majority-enough', 'raft-in-ten-minutes', 'not-all-at-once'])
    for (let step = 1; step <= listLessonSteps(lesson).length; step++) {
      await page.goto(`/#/learn/${lesson}/${step}`)
      await expect(page.getByRole('heading', { level: 1 })).toContainText(`${step} / `)
      await expect.poll(() => findTextSmallerThan(page, 19.9), `${lesson}, step ${step}`).toEqual([])
      if ((await page.locator('.question').count()) === 0) continue
      await page.keyboard.press('PageDown')
      await expect
        .poll(() => findTextSmallerThan(page, 19.9), `${lesson}, step ${step}, answered`)
        .toEqual([])
    }
})

test('a vote request says what it asks, without a legend', async ({ page }) => {
  await page.keyboard.press('Escape')
  await expect(page.locator('.ring-message').filter({ hasText: 'Vote for S3?' }).first()).toBeVisible()
})
