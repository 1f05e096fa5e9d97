import type { Page } from '@playwright/test'
import { drawImages, formatLongLesson } from './common/long-lesson.ts'

const STEP_COUNT = 80
const IMAGE_COUNT = 10
/** The images follow this step, so some of their thumbnails are in view. */
const TYPED_STEP_NUMBER = STEP_COUNT / 2
const TYPED_TEXT = 'A leader needs the votes of a majority.'
/**
 * The pause after each word. The Markdown view starts checking the lesson 400 ms after the last change, so these pauses
 * time the next key press to show whether that check blocks typing.
 */
const PAUSES_MS = [380, 410, 440, 470, 500, 550, 600]
/** The shortest duration that the Event Timing API reports. */
const MIN_REPORTED_MS = 16

/**
 * Opens a lesson of 80 steps and ten images in the editor and types a sentence in each view (slides and Markdown).
 * Returns, for each view, the longest time from a key press to the next paint, in milliseconds. Anything below 16 ms
 * counts as 16.
 */
export async function measureTyping(page: Page, url: string): Promise<{ slides: number; markdown: number }> {
  await page.goto(`${url}#/teach`)
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('button', { name: 'Open file…' }).click()
  await (await chooser).setFiles({
    name: 'long.md',
    mimeType: 'text/markdown',
    buffer: Buffer.from(formatLongLesson(STEP_COUNT, await drawImages(page, IMAGE_COUNT))),
  })
  await page.getByRole('banner').getByRole('button', { name: 'Edit', exact: true }).click()
  await page.getByRole('button', { name: new RegExp(`^${TYPED_STEP_NUMBER}\\. `) }).click()
  await page.getByRole('textbox', { name: 'Text', exact: true }).click()
  const slides = await typeSentence(page)
  await page.getByRole('button', { name: 'Markdown' }).click()
  await page.getByRole('textbox', { name: 'Lesson in Markdown' }).press('ControlOrMeta+End')
  await page.getByText('No mistakes found.').waitFor({ timeout: 120_000 })
  return { slides, markdown: await typeSentence(page) }
}

/** Types `TYPED_TEXT` into the focused field, and returns the milliseconds that the slowest key press took. */
async function typeSentence(page: Page): Promise<number> {
  await page.waitForTimeout(1000)
  const durations = await page.evaluateHandle((minMs) => {
    const durations = [minMs]
    new PerformanceObserver((list) => {
      for (const { name, duration } of list.getEntries()) if (name === 'keydown') durations.push(duration)
    }).observe({ type: 'event', durationThreshold: minMs } as PerformanceObserverInit)
    return durations
  }, MIN_REPORTED_MS)
  for (const [i, word] of TYPED_TEXT.split(' ').entries()) {
    await page.keyboard.type(` ${word}`, { delay: 80 })
    await page.waitForTimeout(PAUSES_MS[i] ?? 500)
  }
  return Math.max(...(await durations.jsonValue()))
}
