import { copyFileSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { getStepText } from '#content/lessons/testing/lesson-text.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { leaderButton, press, scenarioLinkAt, scenarioWithServers, serverButton } from '../support/app.ts'
import { expectBuildRaftToRun } from '../support/build-raft-smoke.ts'
import { DIST_DIR, expect, test } from '../support/test.ts'

test('the single-file build runs the sandbox, lessons, log board, experiments and Build Raft from disk', async ({
  page,
}) => {
  test.slow()
  const folder = mkdtempSync(join(tmpdir(), 'one-file-'))
  copyFileSync(join(DIST_DIR, 'whitewater.html'), join(folder, 'index.html'))
  const url = pathToFileURL(join(folder, 'index.html')).href

  await page.goto(url + (await scenarioLinkAt(scenarioWithServers(5), 400)))
  await expect(leaderButton(page)).toBeVisible()
  await page.goto(`${url}#/learn/two-leaders/2`)
  await expect(page.getByText(getStepText('two-leaders', 2))).toBeVisible()
  await expect(serverButton(page, 1, 'leader')).toBeVisible()
  await press(page, 's')
  await expect(page.getByAltText('Export preview')).toBeVisible()
  await press(page, 'Escape')
  await page.getByRole('button', { name: 'Tools' }).click()
  await page.getByRole('menuitem', { name: 'Help' }).click()
  const opening = page.waitForEvent('popup')
  await page.getByRole('link', { name: 'Licenses' }).click()
  const licenses = await opening
  // The first is bundled only in a worker.
  for (const text of [/quickjs-emscripten-core \d/, /mediabunny [\d.]+\s+License: MPL-2.0/, 'SIL OPEN FONT'])
    await expect(licenses.locator('body')).toContainText(text)
  await licenses.close()
  await press(page, 'Escape')
  await page.goto(`${url}#/board`)
  await expect(page.getByText(sourceText('logsReachable'))).toBeVisible()
  await page.goto(`${url}#/experiments/back-off`)
  await expect(page.getByText(/^([\d,]+) of \1 runs$/)).toBeVisible()
  await expectBuildRaftToRun(page, url)
  rmSync(folder, { recursive: true })
})
