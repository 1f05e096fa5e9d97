import { expect, type Locator, type Page } from '@playwright/test'
import { click, openApp, press, settled } from './app.ts'

/** The longest animation frame that playback does not treat as a stall. */
const FRAME_MS = 100

/** Locates the panel with a lesson's text, question and navigation. */
export const stepPanel = (page: Page): Locator => page.getByRole('region', { name: 'Current step' })

/** Opens a lesson at a 1-based step, and waits until it has settled. */
export const openLesson = (page: Page, id: string, stepNumber = 1): Promise<void> =>
  openApp(page, `#/learn/${id}/${stepNumber}`)

/** Chooses an item of a lesson's "More" menu. */
export async function chooseLessonOption(page: Page, name: string): Promise<void> {
  await page.getByRole('banner').getByRole('button', { name: 'More' }).click()
  await click(page.getByRole('menu').getByText(name, { exact: true }))
  await expect(page.getByRole('menu')).toBeHidden()
}

/** Advances playback frame by frame until an element appears. The page's clock must be installed. */
export async function runClockUntilVisible(page: Page, locator: Locator): Promise<void> {
  while (!(await locator.isVisible())) await page.clock.fastForward(FRAME_MS)
}

/** Presses a clicker's Next key, and advances playback until the step is shown. The page's clock must be installed. */
export async function playToNextStep(page: Page): Promise<void> {
  await press(page, 'PageDown')
  await runClockUntilVisible(page, page.locator('body:not(:has([data-animating]))'))
  await settled(page)
}

/** Saves a lesson's Markdown in the page's browser, and returns its ID there. The page is left in the editor. */
export async function saveLesson(page: Page, text: string): Promise<string> {
  await openApp(page, '#/teach')
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('button', { name: 'Open file…' }).click()
  await (await chooser).setFiles({ name: 'lesson.md', mimeType: 'text/markdown', buffer: Buffer.from(text) })
  await page.getByRole('banner').getByRole('button', { name: 'Edit', exact: true }).click()
  await expect(page).toHaveURL(/#\/write\/./)
  await settled(page)
  return page.url().split('/').at(-1) ?? ''
}
