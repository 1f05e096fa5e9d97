import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { millis, serverId } from '#core/base/ids.ts'
import { partitionNetwork } from '#core/simulation/model/script-builders.ts'
import { compileCatalog } from '#dev/i18n/catalog.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { ScreenWalker, WALKS } from './languages/screens.ts'
import {
  dialogByTitle,
  failurePanel,
  HEADER_DIALOGS,
  libraryScenarioWithoutSteps,
  openApp,
  openHeaderDialog,
  openPanelTab,
  openPaused,
  press,
  scenarioLinkAt,
  scenarioWithServers,
} from './support/app.ts'
import { expect, test } from './support/test.ts'
import { breakSimulationWorker, injectSafetyViolation } from './support/worker-faults.ts'

const SIZES = [
  [1440, 900],
  [1280, 720],
  [390, 844],
] as const

const busy = scenarioWithServers(5, { clientRate: 200 })
const halves = {
  ...scenarioWithServers(5),
  script: [{ at: millis(250), skip: 0, act: partitionNetwork([1, 2], [3, 4, 5]) }],
}
const mid = { selection: { kind: 'server', server: serverId(3) } } as const

/** Each entry has a name and a URL fragment. */
const STATES = [
  ['empty', await scenarioLinkAt(scenarioWithServers(5), 1)],
  ['mid-flight', await scenarioLinkAt(libraryScenarioWithoutSteps('minority-leader'), 360, mid)],
  ['partition', await scenarioLinkAt(halves, 300)],
  ['one server', await scenarioLinkAt(scenarioWithServers(1, { clientRate: 20 }), 900)],
  ['nine servers', await scenarioLinkAt(scenarioWithServers(9, { clientRate: 20 }), 900)],
  ['figure 7', await scenarioLinkAt(libraryScenarioWithoutSteps('figure-7'), 180)],
  ['long logs', await scenarioLinkAt(busy, 5400)],
] as const

/** Saves a screenshot for manual review. Nothing compares it to a baseline. */
async function shot(page: Page, name: string): Promise<void> {
  const path = join(process.env['WHITEWATER_SHOTS'] ?? '', `${name}.png`)
  await page.screenshot({ path, animations: 'disabled', fullPage: true })
}

for (const theme of ['light', 'dark'] as const) {
  test.describe(theme, () => {
    test.use({ colorScheme: theme })
    for (const [width, height] of SIZES) {
      test(`the page at ${width}×${height}`, async ({ page }) => {
        await page.setViewportSize({ width, height })
        const save = (name: string) => shot(page, `${theme} ${width} ${name}`)
        for (const [name, link] of STATES) {
          await openApp(page, link)
          if (name === 'mid-flight') await openPanelTab(page, 'Details')
          else if (name !== 'empty') await openPanelTab(page, 'Events')
          await save(name)
        }
        for (const dialog of HEADER_DIALOGS) {
          const { title } = dialog
          await openHeaderDialog(page, dialog)
          await save(title)
          await press(page, 'Escape')
          await expect(dialogByTitle(page, title)).toBeHidden()
        }
      })
    }

    test('present mode', async ({ page }) => {
      await page.setViewportSize({ width: 1920, height: 1080 })
      await openApp(page, STATES[5][1])
      await press(page, 'p')
      await expect(page.getByRole('button', { name: 'Exit present mode' })).toBeVisible()
      await shot(page, `${theme} present figure 7`)
    })

    test('the end of a run', async ({ page }) => {
      await injectSafetyViolation(page, 360)
      await openApp(page, STATES[1][1])
      await openPanelTab(page, 'Safety')
      await expect(page.getByText(sourceText('runStops'))).toBeVisible()
      await shot(page, `${theme} end of a run`)
    })

    test.describe('with a worker that fails', () => {
      test.use({ expectedErrors: /injected fault/ })
      test('the failure panel', async ({ page }) => {
        await openPaused(page)
        await breakSimulationWorker(page, 'throw')
        await press(page, 'ArrowRight')
        await expect(failurePanel(page)).toBeVisible()
        await shot(page, `${theme} failure`)
      })
    })
  })
}

for (const [width, height] of [
  [1366, 650],
  [390, 844],
] as const)
  for (const [name, walk] of Object.entries(WALKS))
    test(`${name} in Chinese at ${width}×${height}`, async ({ page }) => {
      await page.setViewportSize({ width, height })
      const messages = compileCatalog(readFileSync('src/content/locales/zh-CN.po', 'utf8'))
      const save = (screen: string, shown: Page) =>
        shot(shown, `zh-CN ${width} ${name} ${screen.replaceAll('/', ' ')}`)
      await walk(new ScreenWalker(page, messages, save))
    })
