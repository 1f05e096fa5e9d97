// Regenerates the animation at the top of the README with the app's own GIF export (`npm run animation`).
import { statSync } from 'node:fs'
import { chromium } from '@playwright/test'
import { encodeScenarioLink } from '#core/scenario/link.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  HEAL_NETWORK,
  partitionNetwork,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { chromiumLaunchOptions } from '../../../e2e/support/chromium.mjs'
import { startStaticServer } from '../../../e2e/support/serve.mjs'

const TARGET = 'docs/repair.gif'
const RANGE_MS = { from: 590, to: 770 }

const write = (server: number, key: string, value: string) => ({
  ...clientRequest(server, buildPutCommand(key, value)),
  once: true as const,
})

/**
 * S2 accepts two writes that it cannot commit. The majority moves on through two terms, so that after healing the
 * leader's first AppendEntries to S2 is refused (§5.3).
 */
const SCENARIO: Scenario = {
  ...FRESH_SCENARIO,
  seed: 1,
  servers: 3,
  script: [
    scriptItemAtMs(10, expireElectionTimer(2)),
    scriptItemAtMs(100, write(2, 'x', '1')),
    scriptItemAtMs(200, partitionNetwork([2])),
    scriptItemAtMs(220, write(2, 'x', '2')),
    scriptItemAtMs(240, write(2, 'x', '3')),
    scriptItemAtMs(260, expireElectionTimer(3)),
    scriptItemAtMs(340, write(3, 'x', '4')),
    scriptItemAtMs(420, expireElectionTimer(1)),
    scriptItemAtMs(500, write(1, 'x', '5')),
    scriptItemAtMs(663, HEAL_NETWORK),
  ],
}

const site = await startStaticServer('dist')
const browser = await chromium.launch(await chromiumLaunchOptions())
try {
  const page = await browser.newPage({ locale: 'en' })
  await page.goto(site.url + (await encodeScenarioLink(SCENARIO, null)))
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await page.getByRole('tab', { name: 'Image or video' }).click()
  await page.getByRole('radio', { name: 'GIF' }).check()
  await page.getByLabel('From (ms)').fill(String(RANGE_MS.from))
  await page.getByLabel('To (ms)').fill(String(RANGE_MS.to))
  const download = page.waitForEvent('download', { timeout: 600_000 })
  await page.getByRole('button', { name: 'Save', exact: true }).click()
  await (await download).saveAs(TARGET)
  console.log(`${TARGET}: ${statSync(TARGET).size} bytes`)
} finally {
  await browser.close()
  site.close()
}
