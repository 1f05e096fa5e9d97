// The summary's layout, which needs a browser. `app/summary.test.tsx` has its behavior.
import { click, findTextSmallerThan, libraryScenarioWithoutSteps, openPaused, press } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { choosePresentationTool } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

test('Figure 8’s summary fits a laptop, and a clicker pages through it on a projector', async ({ page }) => {
  const panels = page.locator('.summary-panel')
  const outcome = page.locator('.summary-outcome')
  await page.setViewportSize({ width: 1366, height: 650 })
  const scenario = libraryScenarioWithoutSteps('figure-8')
  await openPaused(page, scenario, (scenario.script.at(-1)?.at ?? 0) / 1000 + 100)
  await click(page.getByRole('button', { name: 'Summary' }))
  await expect(panels).toHaveCount(5)
  await expect(outcome).toBeInViewport({ ratio: 0.99 })
  await expectNoAxeViolations(page, 'summary', '.dialog')

  await page.setViewportSize({ width: 1280, height: 720 })
  await press(page, 'Escape', 'p')
  await choosePresentationTool(page, 'Summary')
  expect(await findTextSmallerThan(page, 19.9)).toEqual([])
  await expect(panels.nth(2)).toBeInViewport({ ratio: 0.99 })
  await expect(outcome).not.toBeInViewport()
  await press(page, 'PageDown')
  await expect(panels.last()).toBeInViewport({ ratio: 0.99 })
  await press(page, 'PageUp')
  await expect(panels.first()).toBeInViewport({ ratio: 0.99 })
  await press(page, 'PageUp')
  await expect(panels).toHaveCount(0)
})
