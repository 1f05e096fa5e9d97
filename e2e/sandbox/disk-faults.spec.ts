import { millis } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  scriptItemAtMs,
} from '#core/scenario/script-builders.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { sourceText } from '#tooling/testing/source-text.ts'
import {
  chooseAction,
  clickPlay,
  logGrid,
  openApp,
  runCommand,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

/** Three servers, whose leader S1 has committed a no-op and a write by 300 ms. */
const afterOneWrite = (settings: Partial<Settings>): Scenario => ({
  ...scenarioWithServers(3, settings),
  script: [
    scriptItemAtMs(1, expireElectionTimer(1)),
    scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
  ],
})

test('a power cut loses unsynced entries, and the page blames the setting', async ({ page }) => {
  await openApp(
    page,
    await scenarioLinkAt(afterOneWrite({ replyBeforeFsync: true, flushDelay: millis(5000) }), 300),
  )
  await expect(logGrid(page).getByLabel(/entry 2: .*not on its disk yet/)).toHaveCount(3)
  await chooseAction(page, 'Crash or restart servers')
  await expectNoAxeViolations(page, 'the crash tool', '.action-bar')
  await page.getByRole('button', { name: 'Power cut' }).click()
  await expect(logGrid(page).getByLabel(/entry 2:/)).toHaveCount(0)
  await page.getByRole('button', { name: 'Restart all' }).click()
  await clickPlay(page)
  await expect(page.getByRole('alert').filter({ hasText: sourceText('playbackStops') })).toContainText(
    sourceText('causedByReplyBeforeFsync'),
  )
})

test('a disk can be stalled, recovered and made to lose its last entry', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(afterOneWrite({}), 300))
  await runCommand(page, 'S1: Stall the disk for 2 s')
  await expect(serverButton(page, 1, 'disk stalled')).toBeVisible()
  await runCommand(page, 'S1: End the disk stall')
  await expect(serverButton(page, 1, 'disk stalled')).toBeHidden()
  await runCommand(page, 'S3: Restart without its last entry')
  await expect(logGrid(page).getByLabel(/^S3, entry/)).toHaveCount(1)
})

test('entries retained behind a snapshot stay in the log matrix', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(afterOneWrite({ snapshotAt: 2, retainedEntries: 1 }), 300))
  await expect(logGrid(page).getByLabel(/entry 2: .*covered by the snapshot but retained/)).toHaveCount(3)
  await expect(logGrid(page).getByLabel(/snapshot of entries 1 to 2/)).toHaveCount(3)
  await expectNoAxeViolations(page, 'retained entries', '.logs')
})
