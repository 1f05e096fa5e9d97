import { millis, serverId } from '../src/core/base/ids.ts'
import {
  cluster,
  clusterOf,
  isPaused,
  libraryScenario,
  linkTo,
  open,
  server,
  smallPrint,
  toolbar,
} from './screen.ts'
import { expect, test } from './visit.ts'

// Sandbox tools and legibility in presentation mode.

const message = { from: 3, to: 1, n: 1, copy: 0 }
const scenario = {
  ...clusterOf(5),
  script: [{ at: millis(10), skip: 0, act: { kind: 'TimeOut', server: serverId(3) } as const }],
}
const link = await linkTo(scenario, 11, { selection: { kind: 'message', message } })

test.beforeEach(async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await open(page, link)
  await isPaused(page)
  await page.keyboard.press('p')
  await expect(page.getByRole('button', { name: 'Leave present mode' })).toBeVisible()
})

test('a selected message is dropped', async ({ page }) => {
  await expect(cluster(page).getByText('RequestVote, S3 → S1')).toBeVisible()
  await cluster(page).getByRole('button', { name: 'Drop' }).click()
  await expect(page.getByRole('region', { name: 'What happened' })).toContainText('Dropped')
})

test('a tool can be selected, used and dismissed', async ({ page }) => {
  await page.keyboard.press('Escape')
  await page.keyboard.press('x')
  await expect(toolbar(page).getByRole('button', { name: 'Crash' })).toHaveAttribute('aria-pressed', 'true')
  await expect(cluster(page).getByText('Click a server to crash or restart it.')).toBeVisible()
  await server(page, 1).click()
  await expect(server(page, 1, 'crashed')).toBeVisible()
  await cluster(page).getByRole('button', { name: 'Put the tool away' }).click()
  await expect(cluster(page).getByText('Click a server')).toBeHidden()
})

test('the network is partitioned, and single links are cut', async ({ page }) => {
  await page.keyboard.press('Escape')
  await page.keyboard.press('c')
  await server(page, 1).click()
  await server(page, 2).click()
  await expect(cluster(page).getByText('S3 S4 S5 | S1 S2')).toBeVisible()
  await cluster(page).getByRole('button', { name: 'Partition', exact: true }).first().click()
  await expect(cluster(page).getByText('6 links cut')).toBeVisible()
  await cluster(page).getByRole('button', { name: 'Heal all' }).click()
  await server(page, 1).click()
  await cluster(page).getByRole('button', { name: 'More for S1' }).click()
  await page.getByRole('menuitem', { name: 'Cut links' }).click()
  await page.getByRole('menuitemcheckbox', { name: 'S1 → S4' }).click()
  await expect(cluster(page).getByText('1 link cut one way')).toBeVisible()
})

test('a command is sent to a server', async ({ page }) => {
  await page.keyboard.press('Escape')
  await server(page, 3).click()
  await cluster(page).getByRole('button', { name: 'Send a command to S3' }).click()
  await cluster(page).getByRole('textbox', { name: 'Command' }).fill('put x 3')
  await page.keyboard.press('Enter')
  await expect(cluster(page).getByRole('button', { name: 'Client C1, 1 command open' })).toBeVisible()
})

test('all text in the sandbox is at least 20 px', async ({ page }) => {
  for (const scenario of [
    clusterOf(5, { clientRate: 20 }),
    clusterOf(9, { clientRate: 20 }),
    libraryScenario('minority-leader'),
    libraryScenario('figure-7'),
  ]) {
    await page.keyboard.press('p')
    await open(page, await linkTo(scenario, 900))
    await isPaused(page)
    await page.keyboard.press('p')
    await expect(page.getByRole('button', { name: 'Leave present mode' })).toBeVisible()
    await expect.poll(() => smallPrint(page, 19.9)).toEqual([])
  }
})

test('all text in a lesson, including answers, is at least 20 px', async ({ page }) => {
  for (const [lesson, stops] of [
    ['is-a-majority-enough', 7],
    ['raft-in-three-minutes', 8],
    ['not-all-at-once', 6],
  ] as const)
    for (let stop = 1; stop <= stops; stop++) {
      await page.goto(`/#/learn/${lesson}/${stop}`)
      await expect(page.getByRole('heading', { level: 1 })).toContainText(`${stop} / `)
      await expect.poll(() => smallPrint(page, 19.9), `${lesson}, stop ${stop}`).toEqual([])
      if ((await page.locator('.question').count()) === 0) continue
      await page.keyboard.press('PageDown')
      await expect.poll(() => smallPrint(page, 19.9), `${lesson}, stop ${stop}, answered`).toEqual([])
    }
})

test('the legend lists what is on the stage, and nothing else', async ({ page }) => {
  await page.keyboard.press('Escape')
  await expect(page.locator('.legend li')).toHaveText(['RequestVote'])
})
