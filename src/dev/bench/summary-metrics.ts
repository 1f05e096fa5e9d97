import type { Browser } from '@playwright/test'
import { median } from 'd3'
import { measureUntilShownMs, withFreshBrowserPage } from './common/browser-metrics.ts'
import type { Checkout } from './common/checkouts.ts'
import { report } from './common/report.ts'
import { linkToFaults } from './waits/inputs.ts'
import { User } from './waits/user.ts'

const BUDGETS = [
  { interventionCount: 20, max: 300 },
  { interventionCount: 2000, max: 3000 },
]
const ROUNDS = 3
const PANEL_SELECTOR = '.summary-panel'

/** Measures the time from the command *Summary* to the panels, on its first use in a page. */
export async function measureSummary(browser: Browser, checkout: Checkout): Promise<void> {
  for (const { interventionCount, max } of BUDGETS) {
    const link = await linkToFaults(checkout, interventionCount)
    const times: number[] = []
    while (times.length < ROUNDS)
      await withFreshBrowserPage(browser, async (page) => {
        const user = new User(page, checkout)
        await user.open(link)
        await user.findCommand('Summary')
        times.push(await measureUntilShownMs(page, PANEL_SELECTOR, () => page.keyboard.press('Enter')))
      })
    report(`summary of ${interventionCount} interventions, ms`, [median(times) ?? Number.NaN], { max })
  }
}
