import type { Page } from '@playwright/test'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import { createImageId, embedImages } from '#content/lessons/image-text.ts'
import { BLANK_LESSON, BLANK_STEP, type LessonStep } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'

const STEP_COUNT = 80
const IMAGE_COUNT = 10
const TYPED_STEP_NUMBER = 40
const TYPED_TEXT = 'A leader needs the votes of a majority.'
/** After each word, long enough for the Markdown view to start its check, which the next key must not wait for. */
const PAUSES_MS = [380, 410, 440, 470, 500, 550, 600]

/** Returns the longest lecture's first steps as a lesson's own, with all their scenes, claims and goals, and then the images. */
function formatLongLesson(imageUrls: readonly string[]): string {
  const steps = READY_LECTURES.at(-1)?.steps.slice(0, STEP_COUNT) ?? []
  if (steps.length < STEP_COUNT) throw new Error(`No lecture has ${STEP_COUNT} steps.`)
  const urls = new Map(imageUrls.map((url) => [createImageId(url), url]))
  const imageSteps = [...urls.keys()].map((id) => ({ ...BLANK_STEP, id, image: { id, alt: 'Noise' } }))
  const own = steps.map(({ origin: _, ...step }): LessonStep => step)
  // They follow the step that is typed in, so that some of their thumbnails are in view.
  const all = own.toSpliced(TYPED_STEP_NUMBER, 0, ...imageSteps)
  return embedImages(formatLesson({ ...BLANK_LESSON, title: 'Benchmark', steps: all }), (id) => urls.get(id))
}

/** Returns JPEG data URLs of noise, each near the largest size that a lesson accepts. */
const drawImages = (page: Page): Promise<string[]> =>
  page.evaluate((count) => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 1280, height: 720 })
    const noise = new ImageData(canvas.width, canvas.height)
    return Array.from({ length: count }, () => {
      noise.data.set(noise.data.map((_, i) => (i % 4 === 3 ? 255 : 256 * Math.random())))
      canvas.getContext('2d')?.putImageData(noise, 0, 0)
      return canvas.toDataURL('image/jpeg', 0.9)
    })
  }, IMAGE_COUNT)

/**
 * Opens a lesson of 80 steps and ten images in the editor and types a sentence in each view. Returns the longest time from a key press
 * to the next paint, in milliseconds, as the Event Timing API reports it. Anything below 16 ms counts as 16.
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

async function typeSentence(page: Page): Promise<number> {
  await page.waitForTimeout(1000)
  const durations = await page.evaluateHandle(() => {
    const durations = [16]
    new PerformanceObserver((list) => {
      for (const { name, duration } of list.getEntries()) if (name === 'keydown') durations.push(duration)
    }).observe({ type: 'event', durationThreshold: 16 } as PerformanceObserverInit)
    return durations
  })
  for (const [i, word] of TYPED_TEXT.split(' ').entries()) {
    await page.keyboard.type(` ${word}`, { delay: 80 })
    await page.waitForTimeout(PAUSES_MS[i] ?? 500)
  }
  return Math.max(...(await durations.jsonValue()))
}
