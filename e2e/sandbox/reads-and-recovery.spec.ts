import type { Page } from '@playwright/test'
import type { Scenario } from '#core/scenario/scenario.ts'
import {
  scriptItemAtMs as at,
  buildPutCommand,
  clientRequest,
  crashServer,
  expireElectionTimer,
  isolateServer,
} from '#core/scenario/script-builders.ts'
import type { Settings } from '#core/simulation/model/settings.ts'
import { sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  actionBar,
  chooseAction,
  clickPause,
  clickPlay,
  clusterStage,
  dialogByTitle,
  openApp,
  runCommand,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const put = (value: string) => clientRequest(1, buildPutCommand('x', value))
const START = [at(1, expireElectionTimer(1)), at(100, put('1'))]
const S3_MISSES_A_WRITE = [...START, at(300, isolateServer(3)), at(300, put('2'))]

async function openAt(page: Page, ms: number, script: Scenario['script'], settings: Partial<Settings> = {}) {
  await openApp(page, await scenarioLinkAt({ ...scenarioWithServers(3, settings), script }, ms))
}

test('a stale read at an isolated follower is flagged and blamed on the option', async ({ page }) => {
  await openAt(page, 390, S3_MISSES_A_WRITE, { followerReads: 'stale' })
  await runCommand(page, 'S3: Read x from this server')
  await clickPlay(page)
  const banner = page.getByRole('alert').filter({ hasText: sourceText('playbackStops') })
  await expect(banner).toContainText(
    sourceText('repliedWith', { server: 'S3', operation: 'C1’s get x', result: 'x is 1' }),
  )
  await expect(banner).toContainText(sourceText('staleFollowerRead'))
})

test('a learner is added, labeled and promoted', async ({ page }) => {
  await openAt(page, 300, START)
  await runCommand(page, 'Add a learner')
  await clickPlay(page)
  await expect(serverButton(page, 4, 'learner.*committed to 3')).toBeVisible()
  await clickPause(page)
  await expect(clusterStage(page).locator('[data-status-of="4"]')).toContainText('Learner')
  await expectNoAxeViolations(page, 'a learner')
  await actionBar(page).getByRole('button', { name: 'More for S4' }).click()
  await page.getByRole('menuitem', { name: 'Promote to voter' }).click()
  await clickPlay(page)
  await expect(serverButton(page, 4, 'follower')).toBeVisible()
  await expect(clusterStage(page).getByText('3 of S1–S4')).toBeVisible()
})

test('the Members tool adds a learner and promotes it', async ({ page }) => {
  await openAt(page, 300, START)
  await chooseAction(page, 'Change the members')
  await page.getByRole('button', { name: 'Add learner' }).click()
  await clickPlay(page)
  await expect(serverButton(page, 4, 'learner.*committed to 3')).toBeVisible()
  await page.getByRole('button', { name: 'Promote S4' }).click()
  await expect(serverButton(page, 4, 'follower')).toBeVisible()
  await expect(page.getByRole('button', { name: 'Promote S4' })).toHaveCount(0)
})

test('forcing a configuration shows the loss first, and is blamed for it afterward', async ({ page }) => {
  await openAt(page, 900, [...S3_MISSES_A_WRITE, at(400, crashServer(1)), at(400, crashServer(2))])
  await page.getByRole('button', { name: 'Force recovery…' }).click()
  const dialog = dialogByTitle(page, 'Force a new configuration')
  await expect(dialog.getByRole('checkbox', { name: 'S1' })).toBeDisabled()
  await expect(dialog.getByRole('status')).toContainText(sourcePattern('forcedLoss', { entries: 'entry 3' }))
  await expect(dialog.getByRole('listitem')).toHaveText(['x←2 (entry 3)'])
  await expectNoAxeViolations(page, 'the dialog')
  const confirm = dialog.getByRole('button', { name: 'Force configuration' })
  await dialog.getByRole('checkbox', { name: 'S3' }).uncheck()
  await expect(confirm).toBeDisabled()
  await dialog.getByRole('checkbox', { name: 'S3' }).check()
  await confirm.click()
  const banner = page.getByRole('alert').filter({ hasText: sourceText('runStops') })
  await expect(banner).toContainText(sourceText('configurationForced', { server: 'S3', voters: 'S3' }))
  await expect(banner).toContainText(sourceText('forcingLostWrites', { writes: 'x←2 (entry 3)' }))
})
