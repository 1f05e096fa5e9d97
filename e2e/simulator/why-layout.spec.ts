// An open answer to "Why?" must leave the pictures and the controls in view.

import type { Locator, Page } from '@playwright/test'
import { logIndex, serverId } from '#core/base/ids.ts'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { loadReportedRun, REPORTED_LINKS } from '#narrator/testing/reported-runs.ts'
import {
  chooseAction,
  click,
  logGrid,
  openApp,
  openDebugger,
  press,
  ringPane,
  scenarioLinkAt,
  scenarioWithServers,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

const LAPTOP = { width: 1366, height: 650 }
const PHONE = { width: 390, height: 664 }

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const entryOfNine = () =>
  scenarioLinkAt(scenarioWithServers(9), 1000, {
    why: { kind: 'entry', server: serverId(1), index: logIndex(1) },
  })

/** Expects some elements, and all the links of the answers, to be wholly in view. */
async function expectInView(page: Page, ...others: Locator[]): Promise<void> {
  await expect(button(page, 'In general').last()).toBeVisible()
  const links = await page.locator('.why-panel :is(.why-links :is(a, button), .why-close)').all()
  for (const element of [...others, ...links]) await expect(element).toBeInViewport({ ratio: 0.99 })
}

test('a comparison keeps its header', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openApp(page, REPORTED_LINKS['two-terms'])
  await chooseAction(page, 'What if…')
  await click(page.getByRole('gridcell', { name: /^S3, entry 2/ }).last())
  await expectInView(page, button(page, 'Share'), button(page, 'Play'))
  expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(LAPTOP.height)
})

test('a laptop shows all of a long answer', async ({ page }) => {
  await page.setViewportSize({ ...LAPTOP, width: 1024 })
  // The answer about the new leader follows that of the caption.
  const scenario = await loadReportedRun('heartbeat-to-crashed')
  const view = { ...scenario.view, why: { kind: 'server', server: serverId(5) } } as const
  await openApp(page, await encodeScenarioLink({ ...scenario, view }, null))
  await expectInView(page, page.locator('.why-subject p').last(), button(page, 'Share'), button(page, 'Play'))
  expect(await page.locator('.why-body').evaluate((body) => body.scrollHeight - body.clientHeight)).toBe(0)
})

test('a phone keeps its playback bar, with a note or nine servers', async ({ page }) => {
  await page.setViewportSize(PHONE)
  await openApp(page, REPORTED_LINKS['note-and-answer'])
  await expectInView(page, button(page, 'Share'), button(page, 'Play'))
  await page.goto('about:blank')
  await openApp(page, await entryOfNine())
  await expectInView(page, button(page, 'Play'))
})

test('a narrow embed keeps its ring, caption and controls', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 600 })
  await page.goto(`embed.html${REPORTED_LINKS['note-and-answer']}`)
  await expectInView(page, ringPane(page), page.locator('.live-caption-text'), button(page, 'Play'))
  expect((await ringPane(page).boundingBox())?.height).toBeGreaterThanOrEqual(110)
})

test('a low embed keeps the links of an answer about nine servers', async ({ page }) => {
  await page.setViewportSize({ width: 640, height: 360 })
  await page.goto(`embed.html${await entryOfNine()}`)
  await expectInView(page, button(page, 'Go to its append'), button(page, 'Play'))
})

test('a lesson keeps the links of an answer that grows', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openApp(page, '#/learn/when-is-a-command-safe/append')
  await click(logGrid(page).getByRole('gridcell', { name: /^S1, entry 1:/ }))
  await expectInView(page, button(page, 'Watch it get lost'), button(page, 'Go to its append'))
})

test('between low rows, every point of a nextIndex marker stands for its leader', async ({ page }) => {
  await page.setViewportSize(LAPTOP)
  await openApp(page, REPORTED_LINKS['two-terms'])
  await openDebugger(page)
  await press(page, 'y')
  await expect(button(page, 'In general')).toBeVisible()
  const findTargets = () =>
    logGrid(page).evaluate((grid) =>
      [...grid.querySelectorAll('path[class*=next]')].flatMap((marker) => {
        const { x, y, width, height } = marker.getBoundingClientRect()
        return [0.1, 0.5, 0.9].map((share) => {
          const target = document.elementFromPoint(x + width / 2, y + share * height)
          return [target?.getAttribute('data-server'), target?.getAttribute('data-index')]
        })
      }),
    )
  await expect.poll(findTargets).toEqual(Array(12).fill(['3', null]))
})
