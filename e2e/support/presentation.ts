import type { Page } from '@playwright/test'

/** Chooses an item from the Tools menu of present mode. */
export async function choosePresentationTool(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Tools', exact: true }).click()
  await page.getByRole('menuitem', { name }).click()
}

/** Opens the speaker window from present mode, and returns it. */
export async function openSpeakerWindow(page: Page): Promise<Page> {
  const [speaker] = await Promise.all([
    page.waitForEvent('popup'),
    choosePresentationTool(page, 'Open the speaker window'),
  ])
  return speaker
}
