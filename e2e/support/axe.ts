import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Frame, Page } from '@playwright/test'
import type Axe from 'axe-core'
import { finishAnimations } from './app.ts'
import { expect, test } from './test.ts'

/** The page's global, once `loadAxe` has run. */
declare const axe: typeof Axe

const AXE_SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')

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
    await Promise.all(page.frames().map(loadAxe))
    // The dark theme differs only in color.
    const options = theme === 'dark' ? { runOnly: ['color-contrast'] } : {}
    for (const violation of await page.evaluate(runAxe, { selector, options }))
      found.push(`${theme}, ${violation}`)
  }
  return found
}

/** Loads axe once for each document, because that takes longer than most checks. */
async function loadAxe(frame: Frame): Promise<void> {
  if (!(await frame.evaluate(() => 'axe' in window))) await frame.evaluate(AXE_SOURCE)
}

/** Runs in the page, and describes each violation. Throws if nothing matches `selector`. */
async function runAxe({
  selector,
  options,
}: {
  selector: string
  options: Axe.RunOptions
}): Promise<string[]> {
  const { violations } = await axe.run(selector, {
    ...options,
    elementRef: true,
    resultTypes: ['violations'],
  })
  return violations.flatMap(({ id, nodes }) =>
    nodes
      // A drawn server or entry is named by what it shows, such as its role, and not by the texts in it run together.
      .filter(({ element }) => !(id === 'label-content-name-mismatch' && element instanceof SVGElement))
      .map(({ target, failureSummary }) => `${id}: ${target} ${failureSummary?.split('\n')[1]}`),
  )
}
