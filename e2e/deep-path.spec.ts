import { cp, mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import {
  DIALOGS,
  dialog,
  drawn,
  isPaused,
  leader,
  libraryScenario,
  linkTo,
  server,
  setSpeed,
  timeOf,
} from './screen.ts'
import { serve } from './serve.mjs'
import { DIST, expect, test } from './visit.ts'

const PATH = 'some/deep/path/'

test('the build works from a subdirectory and requests nothing outside it', async ({ page }) => {
  const folder = await mkdtemp(join(tmpdir(), 'whitewater-'))
  await cp(DIST, join(folder, PATH), { recursive: true })
  const site = await serve(folder)
  try {
    await page.goto(site.url + PATH + (await linkTo(libraryScenario('leader-crash'), 700)))
    await drawn(page)
    await isPaused(page)
    expect(await timeOf(page)).toBe(700)
    await expect(server(page, 3)).toBeVisible()
    for (const [name, title] of DIALOGS) {
      await page.getByRole('button', { name, exact: true }).click()
      await expect(dialog(page, title)).toBeVisible()
      await page.keyboard.press('Escape')
    }
    await setSpeed(page, 9)
    await page.keyboard.press('Space')
    await expect(leader(page)).toHaveCount(1)
    expect(site.requests.length).toBeGreaterThan(8)
    expect(site.requests.filter(({ file }) => !file.startsWith(PATH))).toEqual([])
  } finally {
    site.close()
    await rm(folder, { recursive: true })
  }
})
