import type { Locator, Page } from '@playwright/test'
import { encodeUrlFragment } from '#core/scenario/encoding/url-fragment.ts'
import { click, openApp, press, settled } from './app.ts'

/** Opens a lesson in present mode at a 1-based step. */
export async function presentLesson(page: Page, id: string, stepNumber = 1): Promise<void> {
  await openApp(page, `#/learn/${id}/${stepNumber}`)
  await press(page, 'p')
}

/** Locates the presenter's step counter, whose text ends like “ 3 / 20”. */
export const slideCounter = (page: Page): Locator => page.locator('.presentation-position')

/** Locates the button that a slide has only while the presenter has left the lesson to try something. */
export const returnButton = (page: Page): Locator =>
  page.locator('.slide').getByRole('button', { name: 'Back to the lecture' })

/** Returns the ID at which a lesson with this Markdown opens. */
export const encodeLessonId = async (text: string): Promise<string> =>
  (await encodeUrlFragment('m', new TextEncoder().encode(text))).slice(1)

/** Returns the title, step number and caption of a presentation once it has settled, for comparison. */
export async function readSlide(page: Page): Promise<string[]> {
  await settled(page)
  return page.locator('.presentation h1, .presentation-position, .slide-words').allTextContents()
}

/** Chooses an item from the Tools menu of present mode. */
export async function choosePresentationTool(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Tools', exact: true }).click()
  await click(page.getByRole('menuitem', { name }))
}

/** Opens the speaker window from present mode, and returns it. */
export async function openSpeakerWindow(page: Page): Promise<Page> {
  const [speaker] = await Promise.all([
    page.waitForEvent('popup'),
    choosePresentationTool(page, 'Open the speaker window'),
  ])
  await settled(speaker)
  return speaker
}
