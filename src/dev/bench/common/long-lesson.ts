import type { Page } from '@playwright/test'
import { READY_LECTURES } from '#content/lectures/ready-lectures.ts'
import { createImageId, embedImages } from '#content/lessons/image-text.ts'
import { BLANK_LESSON, BLANK_STEP, type LessonStep } from '#content/lessons/lesson.ts'
import { formatLesson } from '#content/lessons/markdown/format-lesson.ts'

/** Returns the Markdown of a lesson that has the first steps of the longest lecture, with a step for each image in its middle. */
export function formatLongLesson(stepCount: number, imageUrls: readonly string[] = []): string {
  const steps = READY_LECTURES.at(-1)?.steps.slice(0, stepCount) ?? []
  if (steps.length < stepCount) throw new Error(`No lecture has ${stepCount} steps.`)
  const urls = new Map(imageUrls.map((url) => [createImageId(url), url]))
  const imageSteps = [...urls.keys()].map((id) => ({ ...BLANK_STEP, id, image: { id, alt: 'Noise' } }))
  // Without `origin`, a step is written out in full instead of as a reference to a built-in lesson.
  const copiedSteps = steps.map(({ origin: _, ...step }): LessonStep => step)
  const allSteps = copiedSteps.toSpliced(stepCount / 2, 0, ...imageSteps)
  const markdown = formatLesson({ ...BLANK_LESSON, title: 'Benchmark', steps: allSteps })
  return embedImages(markdown, (id) => urls.get(id))
}

/** Returns JPEG data URLs of noise, each near the largest size that a lesson accepts. */
export const drawImages = (page: Page, count: number): Promise<string[]> =>
  page.evaluate((count) => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 1280, height: 720 })
    const noise = new ImageData(canvas.width, canvas.height)
    const isAlphaByte = (i: number) => i % 4 === 3
    return Array.from({ length: count }, () => {
      noise.data.set(noise.data.map((_, i) => (isAlphaByte(i) ? 255 : 256 * Math.random())))
      canvas.getContext('2d')?.putImageData(noise, 0, 0)
      return canvas.toDataURL('image/jpeg', 0.9)
    })
  }, count)
