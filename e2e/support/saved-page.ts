import { pathToFileURL } from 'node:url'
import { type Page, test } from '@playwright/test'
import { openShareOption } from './app.ts'

/** Presses *Save as a web page*, and returns the path of the downloaded file. */
export async function saveWebPage(page: Page): Promise<string> {
  await openShareOption(page, 'Web page')
  const downloading = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save as a web page' }).click()
  const download = await downloading
  const path = test.info().outputPath(`${Date.now()}`, download.suggestedFilename())
  await download.saveAs(path)
  return path
}

/** Like `saveWebPage`, but returns the file's URL. */
export const saveWebPageUrl = async (page: Page): Promise<string> =>
  pathToFileURL(await saveWebPage(page)).href
