import type { Locator, Page } from '@playwright/test'
import {
  chooseAction,
  dialogByTitle,
  findTextSmallerThan,
  logGrid,
  openPaused,
  press,
  scenarioWithServers,
  serverButton,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { choosePresentationTool, presentLesson } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

// The pane beside the ring in present mode.

test.use({ viewport: { width: 1280, height: 720 } })

async function presentCluster(page: Page, servers: number): Promise<void> {
  await openPaused(page, scenarioWithServers(servers, { clientRate: 20 }), 900)
  await press(page, 'p')
  await expect(page.locator('.presentation')).toBeVisible()
}

/** Expects that all `count` servers are on the screen and to the left of `pane`, and that its text is legible. */
async function expectServersBeside(page: Page, pane: Locator, count: number): Promise<void> {
  await expect(pane).toBeInViewport({ ratio: 0.99 })
  const countUncovered = async () => {
    const edge = (await pane.boundingBox())?.x ?? 0
    const servers = await page.locator('.ring-svg').getByRole('button', { name: /^S\d,/ }).all()
    const boxes = await Promise.all(servers.map((server) => server.boundingBox()))
    return boxes.filter((box) => box !== null && box.x >= 0 && box.x + box.width <= edge).length
  }
  await expect.poll(countUncovered).toBe(count)
  await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
}

for (const [servers, viewport] of [
  [3, { width: 1920, height: 1080 }],
  [9, { width: 1280, height: 720 }],
] as const)
  test(`no pane covers any of ${servers} servers at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await presentCluster(page, servers)
    await expect.poll(() => findTextSmallerThan(page, 19.9)).toEqual([])
    for (const openDialog of [
      () => chooseAction(page, 'Settings…'),
      () => choosePresentationTool(page, 'Ask about this moment'),
    ]) {
      await openDialog()
      await expectServersBeside(page, page.getByRole('dialog'), servers)
      await press(page, 'Escape')
      await expect(page.getByRole('dialog')).toBeHidden()
    }
    for (const [key, name] of Object.entries({
      a: 'Algorithm',
      d: 'Variables',
      y: 'Why?',
    })) {
      await press(page, key)
      await expectServersBeside(page, page.getByRole('tabpanel', { name }), servers)
    }
    await press(page, 'Escape')
    await expect(logGrid(page)).toBeVisible()
  })

test('a lesson step without logs makes room for a dialog, and the keys keep working', async ({ page }) => {
  await presentLesson(page, 'who-decides-who-leads', 2)
  await press(page, 'r')
  await expect(page.getByRole('heading', { name: 'Break a rule', exact: true })).toBeInViewport()
  await press(page, 'Escape')
  await choosePresentationTool(page, 'Ask about this moment')
  await expectServersBeside(page, dialogByTitle(page, 'Ask about this moment'), 5)
  await expectNoAxeViolations(page, 'questions beside the ring', '[role=dialog]')
  await press(page, 'x')
  await serverButton(page, 1).click()
  await expect(serverButton(page, 1, 'crashed')).toBeVisible()
})

test('an open drawer moves into the pane, and covers neither run of a comparison', async ({ page }) => {
  await openPaused(page)
  await press(page, 'r', 'p')
  await expectServersBeside(page, page.getByRole('dialog'), 5)
  await page.getByRole('dialog').press('Escape')
  await choosePresentationTool(page, 'What if…')
  await page
    .getByRole('toolbar', { name: 'Intervention tools' })
    .getByRole('button', { name: 'Settings' })
    .click()
  await expectServersBeside(page, page.getByRole('dialog'), 10)
})
