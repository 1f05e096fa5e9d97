import { clusterOf, isPaused, linkTo, open } from './screen.ts'
import { expect, test } from './visit.ts'

const link = await linkTo(clusterOf(5, { clientRate: 20 }), 900)

// Forced-colors mode overrides every background that is not a system color.
const MARKS = [
  ['the playhead', '.timeline-playhead', '::before'],
  ['a commit index', '.logs-mark.commit', undefined],
  ['a match index', '.logs-mark.match', undefined],
  ['the active tool', '.tools [aria-pressed=true]', undefined],
  ['the open tab', '[role=tab][aria-selected=true]', undefined],
] as const

test.use({ contextOptions: { forcedColors: 'active' } })

test('every marker is visible in forced-colors mode', async ({ page }) => {
  await open(page, link)
  await isPaused(page)
  for (const [what, selector, pseudo] of MARKS) {
    const [mark, ground] = await page
      .locator(selector)
      .first()
      .evaluate(
        (element, part) => [
          getComputedStyle(element, part).backgroundColor,
          getComputedStyle(document.body).backgroundColor,
        ],
        pseudo,
      )
    expect.soft(mark, what).not.toBe(ground)
    expect.soft(mark, what).not.toBe('rgba(0, 0, 0, 0)')
  }
})
