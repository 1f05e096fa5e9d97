import type { Browser } from '@playwright/test'
import { median, range } from 'd3'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import type { Intervention } from '#core/simulation/model/script.ts'
import {
  buildPutCommand,
  crashServer,
  HEAL_NETWORK,
  isolateServer,
  restartServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { measureUntilShownMs, withFreshBrowserPage } from './common/browser-metrics.ts'
import { type Checkout, encodeLinkFor } from './common/checkouts.ts'
import { report } from './common/report.ts'
import { User } from './waits/user.ts'

const BUDGETS = [
  { interventionCount: 20, max: 300 },
  { interventionCount: 2000, max: 3000 },
]
/** The simulated time between two interventions, which is enough for an election and a commit. */
const GAP_MS = 500
const ROUNDS = 3
const PANEL_SELECTOR = '.summary-panel'

/** Measures the time from the command *Summary* to the panels, on its first use in a page. */
export async function measureSummary(browser: Browser, checkout: Checkout): Promise<void> {
  for (const { interventionCount, max } of BUDGETS) {
    const end = millis((interventionCount + 1) * GAP_MS)
    const link = await encodeLinkFor(checkout, buildScenarioWithFaults(interventionCount), end)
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

/** Every other intervention is a write. In between, each server in turn crashes, restarts, is cut off and returns. */
function buildScenarioWithFaults(interventionCount: number): Scenario {
  const acts = range(interventionCount / 2).flatMap((i): Intervention[] => {
    const server = 1 + (Math.floor(i / 4) % FRESH_SCENARIO.servers)
    const faults = [crashServer(server), restartServer(server), isolateServer(server), HEAL_NETWORK]
    return [
      { kind: 'Command', server: null, command: buildPutCommand('x', String(i)) },
      faults[i % faults.length] as Intervention,
    ]
  })
  return { ...FRESH_SCENARIO, script: acts.map((act, i) => scriptItemAtMs((i + 1) * GAP_MS, act)) }
}
