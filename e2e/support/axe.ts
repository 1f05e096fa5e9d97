import AxeBuilder from '@axe-core/playwright'
import type { Page } from '@playwright/test'
import { finishAnimations } from './app.ts'
import { expect, test } from './test.ts'

/**
 * Soft-asserts that axe finds no accessibility violations within `selector`, in both themes. `label` names
 * the check in the test report. Leaves the page in the light theme.
 */
export const expectNoAxeViolations = (page: Page, label: string, selector = 'html'): Promise<void> =>
  test.step(`no axe violations: ${label}`, async () =>
    expect.soft(await findAxeViolations(page, selector), label).toEqual([]))

async function findAxeViolations(page: Page, selector: string): Promise<readonly string[]> {
  const found: string[] = []
  for (const theme of ['dark', 'light'] as const) {
    await page.emulateMedia({ colorScheme: theme })
    await expect(page.locator('html')).toHaveAttribute('data-theme', theme)
    // Text that is still fading in has too little contrast.
    await finishAnimations(page)
    // Legacy mode avoids opening a blank page on every run just to merge the results.
    const axe = new AxeBuilder({ page })
      .include(selector)
      .options({ resultTypes: ['violations'] })
      .setLegacyMode()
    // The dark theme differs only in color.
    const { violations } = await (theme === 'dark' ? axe.withRules(['color-contrast']) : axe).analyze()
    for (const { id, nodes } of violations)
      for (const { target, failureSummary } of nodes)
        found.push(`${theme}, ${id}: ${target} ${failureSummary?.split('\n')[1]}`)
  }
  return found
}
