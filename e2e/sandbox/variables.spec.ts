import {
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  isolateServer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import { openApp, scenarioLinkAt, scenarioWithServers } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const scenario = {
  ...scenarioWithServers(5, { clientRate: 0 }),
  script: [
    scriptItemAtMs(1, expireElectionTimer(1)),
    scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
    scriptItemAtMs(300, isolateServer(5)),
    scriptItemAtMs(301, clientRequest(1, buildPutCommand('x', '2'))),
    scriptItemAtMs(420, crashServer(1)),
  ],
}

test('the tables mark what a crash changed, after opening a link and after stepping', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(scenario, 420))
  const variables = page.getByRole('table', { name: 'Variables' })
  const changed = variables.locator('[data-changed]')
  await expect(changed).toHaveText(['3→lost', '3→lost'])
  await expectNoAxeViolations(page, 'the variables', '.state-table')
  await page.keyboard.press('ArrowLeft')
  await expect(variables.getByRole('columnheader', { name: 'In S1’s memory' })).toBeVisible()
  await page.keyboard.press('ArrowRight')
  await expect(changed).toHaveText(['3→lost', '3→lost'])
})
