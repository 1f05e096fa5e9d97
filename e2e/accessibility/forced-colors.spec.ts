import { logGrid, openApp, openTimeline, scenarioLinkAt, scenarioWithServers } from '../support/app.ts'
import { expect, test } from '../support/test.ts'

const link = await scenarioLinkAt(scenarioWithServers(5, { clientRate: 20 }), 900)

// Forced-colors mode overrides every background that is not a system color.
const MARKS = [
  ['the playhead', '.timeline-playhead', '::before'],
  ['the open tab', '[role=tab][aria-selected=true]', undefined],
] as const

test.use({ contextOptions: { forcedColors: 'active' } })

test('every marker is visible in forced-colors mode', async ({ page }) => {
  await openApp(page, link)
  await openTimeline(page)
  for (const [what, selector, pseudo] of MARKS) {
    const [mark, background] = await page
      .locator(selector)
      .first()
      .evaluate(
        (element, part) => [
          getComputedStyle(element, part).backgroundColor,
          getComputedStyle(document.body).backgroundColor,
        ],
        pseudo,
      )
    expect.soft(mark, what).not.toBe(background)
    expect.soft(mark, what).not.toBe('rgba(0, 0, 0, 0)')
  }
  const logsBackground = await logGrid(page).evaluate((grid) => getComputedStyle(grid).backgroundColor)
  for (const selector of ['.scene-entry.committed .entry-face', '.logs-path.matched'])
    await expect(logGrid(page).locator(selector).first()).not.toHaveCSS('fill', logsBackground)
})

test('the marked words of a search result have an opaque background in a dark theme', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await openApp(page, '#/learn')
  await page.locator('.learn-search input').fill('split vote')
  const mark = page.locator('.learn-answers b mark').first()
  await expect(mark).toHaveCSS('color', 'rgb(0, 0, 0)')
  await expect(mark).toHaveCSS('background-color', 'rgb(255, 255, 0)')
})
