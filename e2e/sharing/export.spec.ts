import type { Page } from '@playwright/test'
import {
  libraryScenarioWithoutSteps,
  logGrid,
  openApp,
  openExport,
  saveExport,
  scenarioLinkAt,
} from '../support/app.ts'
import { decodeAnimation } from '../support/decode-animation.ts'
import { expect, test } from '../support/test.ts'

/** Decodes an image and returns its size and its fraction of dark pixels, which reveals missing text. */
const measureImage = (page: Page, type: string, file: Buffer) =>
  page.evaluate(
    async ([type, data]) => {
      const image = new Image()
      image.src = `data:${type};base64,${data}`
      await image.decode()
      const canvas = document.createElement('canvas')
      const { naturalWidth: width, naturalHeight: height } = image
      Object.assign(canvas, { width, height })
      const context = canvas.getContext('2d')
      context?.drawImage(image, 0, 0)
      const pixels = context?.getImageData(0, 0, width, height).data ?? []
      let dark = 0
      for (let i = 0; i < pixels.length; i += 4) if ((pixels[i] ?? 255) < 60) dark++
      return { width, height, dark: dark / (width * height) }
    },
    [type, file.toString('base64')] as const,
  )

test('the current view exports as self-contained images', async ({ page }) => {
  // A candidate has asked for votes, and there is a partition.
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutSteps('minority-leader'), 372))
  const exportDialog = await openExport(page)

  const light = (await saveExport(page)).toString()
  // A portable SVG uses no fonts, style sheets or external resources.
  expect(light).not.toMatch(/<text|<style|<image|<foreignObject|var\(|color-mix|NaN|undefined/)
  expect([...light.matchAll(/https?:[^"]*/g)].map(String)).toEqual(['http://www.w3.org/2000/svg'])
  expect(light).toContain('<title>S5, candidate, term 2, log ends at 1, known to be committed to 1</title>')

  const captioned = await measureImage(page, 'image/svg+xml', Buffer.from(light))
  await exportDialog.getByLabel('Captions').uncheck()
  await exportDialog.getByRole('radio', { name: 'Black on white' }).check()
  const black = await saveExport(page)
  const colors = new Set([...black.toString().matchAll(/#([0-9a-f]{6})/g)].map(([, color = '']) => color))
  expect([...colors].filter((color) => !/^(..)\1\1$/.test(color))).toEqual([])

  await exportDialog.getByRole('radio', { name: 'PNG' }).check()
  const svg = await measureImage(page, 'image/svg+xml', black)
  const png = await measureImage(page, 'image/png', await saveExport(page))
  expect(svg.width).toBeGreaterThan(1000)
  expect(svg.height).toBeLessThan(captioned.height)
  expect([png.width, png.height]).toEqual([2 * svg.width, 2 * svg.height])
  expect(svg.dark).toBeGreaterThan(0.02)
  // At twice the size, less of each edge is lost to anti-aliasing.
  expect(Math.abs(png.dark / svg.dark - 1)).toBeLessThan(0.1)

  await test.step('a video can be canceled, and a GIF without captions has the shape of the image', async () => {
    await exportDialog.getByRole('radio', { name: 'Video' }).check()
    await exportDialog.getByLabel('Episode').selectOption('Whole run')
    await expect(exportDialog.getByRole('spinbutton', { name: 'From (ms)' })).toHaveValue('0')
    await exportDialog.getByLabel('Episode').selectOption({ index: 2 })
    await expect(exportDialog.getByRole('spinbutton', { name: 'To (ms)' })).not.toHaveValue('372')
    // Start a long video, which leaves time to cancel.
    await exportDialog.getByRole('spinbutton', { name: 'To (ms)' }).fill('940')
    await exportDialog.getByRole('button', { name: 'Save' }).click()
    await expect(exportDialog.getByRole('progressbar')).toBeVisible()
    await exportDialog.getByRole('button', { name: 'Cancel' }).click()
    await expect(exportDialog.getByRole('button', { name: 'Save' })).toBeFocused()
    await exportDialog.getByLabel('Speed').selectOption('4×')
    await exportDialog.getByRole('spinbutton', { name: 'From (ms)' }).fill('368')
    await exportDialog.getByRole('spinbutton', { name: 'To (ms)' }).fill('372')
    await exportDialog.getByRole('radio', { name: 'GIF' }).check()
    const gif = await saveExport(page)
    const uncaptioned = await measureImage(page, 'image/gif', gif)
    expect(uncaptioned.height / uncaptioned.width).toBeCloseTo(svg.height / svg.width, 2)
    // 0.4 s of playback, with the hold at the last vote, plus 1 s holding the last frame.
    expect((await decodeAnimation(page, gif, [])).seconds).toBeCloseTo(1.4)
  })
})

test('an image includes the answer to Why? while that is open, unless it is unchecked', async ({ page }) => {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutSteps('minority-leader'), 372))
  await logGrid(page)
    .getByRole('gridcell', { name: /^S2, entry 1:/ })
    .click()
  const exportDialog = await openExport(page)
  const measure = async () => measureImage(page, 'image/svg+xml', await saveExport(page))
  const withAnswer = await measure()
  await exportDialog.getByRole('checkbox', { name: 'Why?' }).uncheck()
  const without = await measure()
  expect(withAnswer.height).toBeGreaterThan(without.height)
  // The band has text.
  expect(withAnswer.dark * withAnswer.height).toBeGreaterThan(without.dark * without.height + 0.1)
})

test('the summary exports as a self-contained image, without the options of the cluster', async ({
  page,
}) => {
  const scenario = libraryScenarioWithoutSteps('minority-leader')
  await openApp(page, await scenarioLinkAt({ ...scenario, name: 'Two <leaders>' }, 700))
  const exportDialog = await openExport(page)
  await exportDialog.getByRole('radio', { name: 'GIF' }).check()
  await exportDialog.getByRole('radio', { name: 'Summary' }).check()
  await expect(exportDialog.getByRole('radio', { name: 'PNG' })).toBeChecked()
  await expect(exportDialog.getByRole('radio', { name: 'GIF' })).toBeHidden()
  await expect(exportDialog.getByLabel('Captions')).toBeHidden()
  await exportDialog.getByRole('radio', { name: 'SVG' }).check()
  await exportDialog.getByRole('radio', { name: 'Black on white' }).check()
  const file = await saveExport(page)
  const svg = file.toString()
  expect(svg).toContain('<title>Two &lt;leaders&gt;</title>')
  expect(svg).toContain('leader of an earlier term')
  expect(svg).not.toMatch(/<text|<style|var\(|NaN|undefined|#(?!(..)\1\1)[0-9a-f]{6}/)
  expect((await measureImage(page, 'image/svg+xml', file)).dark).toBeGreaterThan(0.02)
})
