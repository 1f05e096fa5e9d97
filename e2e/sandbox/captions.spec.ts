import {
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  scriptItemAtMs,
  setDiskLatency,
} from '#core/scenario/script-builders.ts'
import { inOrder, sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  clickPlay,
  dialogByTitle,
  openApp,
  readTimeMs,
  scenarioLinkAt,
  scenarioWithServers,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

test('a caption describes the displayed state, not the state at the time of its event', async ({ page }) => {
  await page.goto('/#/learn/when-is-a-command-safe/5')
  await expect(page.locator('.close-up .logs-drawing')).toBeVisible()
  await page.getByRole('button', { name: 'Open in simulator' }).click()
  const now = page.getByRole('region', { name: 'Now' })
  await expect(now).toContainText(sourceText('commandSucceeded', { client: 'C1', command: 'x←5' }))
  await now.getByRole('button', { name: 'Why?', exact: true }).click()
  const causes = dialogByTitle(page, 'Why this happened').getByRole('listitem')
  await causes.nth(1).click()
  await expect(now).toContainText(sourceText('commandIsCommitted', { command: 'x←5' }))
  await causes.nth(2).click()
  await expect(now).toContainText(sourceText('entryNeedsMajority', { server: 'S1' }))
})

test('Why? traces an election to a slow disk, and moves the playhead only to visit a cause', async ({
  page,
}) => {
  const script = [
    scriptItemAtMs(1, expireElectionTimer(1)),
    scriptItemAtMs(200, setDiskLatency(1, 1000)),
    scriptItemAtMs(200, clientRequest(1, buildPutCommand('x', '1'))),
  ]
  await openApp(
    page,
    await scenarioLinkAt({ ...scenarioWithServers(3, { clientRate: 0 }), seed: 1, script }, 426),
  )
  const slowDisk = sourceText('diskLatency', { server: 'S1', duration: '1000.0 ms' })
  const why = page.getByRole('button', { name: 'Why?', exact: true })
  const list = dialogByTitle(page, 'Why this happened')
  await why.click()
  await expect(list.getByRole('listitem')).toHaveText([
    sourcePattern('becameCandidate', { server: 'S2', term: 2 }),
    sourcePattern('heldForDisk', { messages: 'Heartbeats from S1 to S2', count: 2, from: 'S1' }),
    inOrder(slowDisk, 'Intervention'),
  ])
  expect(await readTimeMs(page)).toBe(426)
  await expectNoAxeViolations(page, 'the list of causes')

  await list.getByRole('button', { name: slowDisk }).click()
  await expect.poll(() => readTimeMs(page)).toBe(200)
  await expect(list.locator('[aria-current=step]')).toContainText(slowDisk)
  await expect(list.getByRole('listitem')).toHaveCount(3)
  await list.getByRole('button', { name: 'Back to 426.0 ms' }).click()
  await expect.poll(() => readTimeMs(page)).toBe(426)

  await page.keyboard.press('Escape')
  await expect(list).toBeHidden()
  await expect(why).toBeFocused()
  await page.keyboard.press('y')
  await expect(list.getByRole('listitem')).toHaveCount(3)
  await clickPlay(page)
  await expect(list).toBeHidden()
})
