import type { Page } from '@playwright/test'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import { createImageId, embedImages } from '#content/lessons/image-text.ts'
import { BLANK_LESSON, BLANK_STEP, type LessonStep } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'

const STEP_COUNT = 80
const IMAGE_COUNT = 10
const TYPED_STEP_NUMBER = 40
const TYPED_TEXT = 'A leader needs the votes of a majority.'
/**
 * The pause after each word. The Markdown view starts checking the lesson 400 ms after the last change, so these pauses
 * time the next key press to show whether that check blocks typing.
 */
const PAUSES_MS = [380, 410, 440, 470, 500, 550, 600]
/** The shortest duration that the Event Timing API reports. */
const MIN_REPORTED_MS = 16

/** Returns the Markdown of a lesson that has the first steps of the longest lecture, and a step for each image. */
function formatLongLesson(imageUrls: readonly string[]): string {
  const steps = READY_LECTURES.at(-1)?.steps.slice(0, STEP_COUNT) ?? []
  if (steps.length < STEP_COUNT) throw new Error(`No lecture has ${STEP_COUNT} steps.`)
  const urls = new Map(imageUrls.map((url) => [createImageId(url), url]))
  const imageSteps = [...urls.keys()].map((id) => ({ ...BLANK_STEP, id, image: { id, alt: 'Noise' } }))
  // Without `origin`, a step is written out in full instead of as a reference to a built-in lesson.
  const copiedSteps = steps.map(({ origin: _, ...step }): LessonStep => step)
  // Put the images right after the step that is typed in, so that some of their thumbnails are in view.
  const allSteps = copiedSteps.toSpliced(TYPED_STEP_NUMBER, 0, ...imageSteps)
  const markdown = formatLesson({ ...BLANK_LESSON, title: 'Benchmark', steps: allSteps })
  return embedImages(markdown, (id) => urls.get(id))
}

/** Returns JPEG data URLs of noise, each near the largest size that a lesson accepts. */
const drawImages = (page: Page): Promise<string[]> =>
  page.evaluate((count) => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 1280, height: 720 })
    const noise = new ImageData(canvas.width, canvas.height)
    const isAlphaByte = (i: number) => i % 4 === 3
    return Array.from({ length: count }, () => {
      noise.data.set(noise.data.map((_, i) => (isAlphaByte(i) ? 255 : 256 * Math.random())))
      canvas.getContext('2d')?.putImageData(noise, 0, 0)
      return canvas.toDataURL('image/jpeg', 0.9)
    })
  }, IMAGE_COUNT)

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
    buffer: Buffer.from(formatLongLesson(await drawImages(page))),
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
