// Common tasks must stay a few clicks away from the first screen, without keyboard shortcuts or the palette.

import type { Locator, Page } from '@playwright/test'
import { RULE_TEXT } from '#content/algorithm/rule-text.ts'
import { inOrder, sourcePattern } from '#tooling/testing/source-text.ts'
import {
  actionBar,
  dialogByTitle,
  expectPaused,
  openApp,
  readLeaderId,
  serverButton,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

test.use({ viewport: { width: 1366, height: 650 } })

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true })
const menuItem = (page: Page, name: string) => page.getByRole('menuitem', { name })
const tab = (page: Page, name: string) => page.getByRole('tab', { name })

/** Each task's clicks in order, and what is on screen once it is done. */
const TASKS: Record<string, (page: Page) => { clicks: Locator[]; result: Locator }> = {
  'read a votedFor': (page) => ({
    clicks: [button(page, 'Debugger')],
    result: page.getByRole('table', { name: 'Variables' }).getByRole('row', { name: /^S1.*S3/ }),
  }),
  'change to seven servers': (page) => ({
    clicks: [button(page, 'Cluster options'), menuItem(page, '5 servers'), menuItem(page, '7 servers')],
    result: serverButton(page, 7),
  }),
  'break a rule': (page) => ({
    clicks: [
      button(page, 'Cluster options'),
      menuItem(page, 'Break a rule…'),
      page.getByRole('radio', { name: 'Broken' }).first(),
    ],
    result: button(page, /^1 rule broken/),
  }),
  'export a picture': (page) => ({
    clicks: [button(page, 'Share'), tab(page, 'Image or video')],
    result: dialogByTitle(page, 'Share').getByAltText('Export preview'),
  }),
  'check a trace': (page) => ({
    clicks: [button(page, 'Tools'), menuItem(page, 'Check your Raft'), button(page, 'Try an example')],
    result: page.getByText(sourcePattern('traceViolation')),
  }),
}

for (const [name, describeTask] of Object.entries(TASKS))
  test(`${name} within three clicks`, async ({ page }) => {
    await openApp(page)
    const { clicks, result } = describeTask(page)
    for (const target of clicks) await target.click()
    await expect(result).toBeInViewport()
  })

test('make a log diverge and pause at its truncation within twelve clicks', async ({ page }) => {
  await openApp(page)
  const old = await readLeaderId(page)
  const actions = actionBar(page)
  const algorithm = page.getByRole('tabpanel', { name: 'Algorithm' })
  await button(page, 'Debugger').click()
  await button(page, 'Pause').click()
  await algorithm.getByRole('button', { name: 'AppendEntries', exact: true }).click()
  await algorithm
    .getByRole('button', { name: inOrder(/^Breakpoint/, RULE_TEXT['appendEntries.truncate'].text) })
    .click()
  await actions.getByRole('button', { name: 'Split the network' }).click()
  await actions.getByRole('button', { name: `Send to S${old}` }).click()
  await actions
    .getByRole('button', { name: /^Send to/ })
    .last()
    .click()
  await actions.getByRole('button', { name: 'Heal the network' }).click()
  await expect(algorithm.locator('[aria-current=step]')).toContainText('Paused at this breakpoint', {
    timeout: 60_000,
  })
  await expect(algorithm.getByRole('heading', { level: 2 })).toContainText(/S\d handles AppendEntries/)
  await expectPaused(page)
})
