import { cp, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  clickPlay,
  expectPaused,
  HEADER_DIALOGS,
  leaderButton,
  libraryScenarioWithoutTour,
  openHeaderDialog,
  readTimeMs,
  scenarioLinkAt,
  serverButton,
  waitForCluster,
} from '../support/app.ts'
import { expectLabToRun } from '../support/lab-smoke.ts'
import { startStaticServer } from '../support/serve.mjs'
import { DIST_DIR, expect, test } from '../support/test.ts'

const PATH = 'some/deep/path/'

test('the build works from a subdirectory and requests nothing outside it', async ({ page }) => {
  const folder = await mkdtemp(join(tmpdir(), 'whitewater-'))
  await cp(DIST_DIR, join(folder, PATH), { recursive: true })
  const site = await startStaticServer(folder)
  try {
    await page.goto(site.url + PATH + (await scenarioLinkAt(libraryScenarioWithoutTour('leader-crash'), 700)))
    await waitForCluster(page)
    await expectPaused(page)
    await expect.poll(() => readTimeMs(page)).toBe(700)
    await expect(serverButton(page, 3)).toBeVisible()
    for (const dialog of HEADER_DIALOGS) {
      await openHeaderDialog(page, dialog)
      await page.keyboard.press('Escape')
    }
    await clickPlay(page)
    await expect(leaderButton(page)).toHaveCount(1)
    await expectLabToRun(page, site.url + PATH)
    expect(site.requests.length).toBeGreaterThan(8)
    expect(site.requests.filter(({ file }) => !file.startsWith(PATH))).toEqual([])
  } finally {
    site.close()
    await rm(folder, { recursive: true })
  }
})
