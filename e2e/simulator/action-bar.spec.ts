import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { click, openApp, press, scenarioLinkAt, settled } from '../support/app.ts'
import { expect, test } from '../support/test.ts'

/** Between them, these presses bring up every label, also those of buttons that wait. */
const PRESSES = ['split', 'sendToMajority', 'sendToMajority', 'heal', 'crashLeader', 'crashLeader', 'send']

/** Runs in the page. Returns the labels that reach beyond their buttons. */
const listClippedLabels = (labels: Element[]) =>
  labels.flatMap((label) => {
    const [inner, outer] = [label, label.closest('button') as Element].map((part) =>
      part.getBoundingClientRect(),
    )
    return inner && outer && inner.width < outer.width && inner.height < outer.height ? [] : label.textContent
  })

for (const language of ['en', 'zh-CN'])
  test(`the slots keep their place and hold their labels, in ${language}`, async ({ page }) => {
    await openApp(page, `?lang=${language}${await scenarioLinkAt(FRESH_SCENARIO, 300)}`)
    const slots = page.locator('.quick-actions > *')
    const measureSlots = () => slots.evaluateAll((all) => all.map((slot) => slot.getBoundingClientRect().x))
    for (const [width, height] of [
      [1366, 650],
      [390, 664],
      [320, 568],
    ] as const) {
      await page.setViewportSize({ width, height })
      await expect(slots).toHaveCount(4)
      await settled(page)
      const places = await measureSlots()
      for (const action of PRESSES) {
        await click(page.locator(`[data-action=${action}]`))
        expect(await measureSlots(), `${action} at ${width} px`).toEqual(places)
        expect(await page.locator('.quick-actions .action-label').evaluateAll(listClippedLabels)).toEqual([])
        await expect(page.locator('.quick-actions [aria-disabled]')).toHaveCount(0)
      }
      await press(page, 'Escape', 'Control+z', 'Control+z')
    }
  })

for (const language of ['en', 'zh-CN'])
  test(`a server’s toolbar fits at every width, and offers Heal, in ${language}`, async ({ page }) => {
    await openApp(page, `?lang=${language}${await scenarioLinkAt(FRESH_SCENARIO, 300)}`)
    await click(page.locator('[data-action=split]'))
    await click(page.locator('.server').first())
    const toolbar = page.locator('.selection-toolbar')
    for (const width of [320, 390, 480, 600, 700, 800, 950, 1024, 1100, 1180, 1280, 1366]) {
      await page.setViewportSize({ width, height: 700 })
      await settled(page)
      await expect(toolbar.locator('[data-action=heal]'), `at ${width} px`).toBeVisible()
      expect(await toolbar.evaluate((row) => row.scrollWidth - row.clientWidth), `at ${width} px`).toBe(0)
    }
  })
