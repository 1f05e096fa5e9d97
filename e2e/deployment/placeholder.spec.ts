import { readFile } from 'node:fs/promises'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import type { Page } from '@playwright/test'
import { getStepText } from '#content/lessons/testing/lesson-text.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { buildWebPage } from '#services/sharing/web-page.ts'
import { serverButton } from '../support/app.ts'
import { DIST_DIR, expect, test } from '../support/test.ts'

const LIGHT = 'rgb(246, 247, 249)'
const DARK = 'rgb(15, 18, 24)'
/** What a host can send in its first round trip (RFC 6928). */
const FIRST_KILOBYTES = 14_000

const placeholder = (page: Page) => page.locator('#placeholder')

test('the app and an embed show a placeholder in their theme from their HTML alone', async ({ page }) => {
  await page.route('**/assets/*', () => {}) // Never respond.
  await page.addInitScript(() => localStorage.setItem('whitewater.theme', 'dark'))
  for (const [url, background] of [
    ['/', DARK],
    ['/embed.html?theme=light', LIGHT],
    ['/embed.html?theme=pink', DARK],
  ] as const) {
    await page.goto(url, { waitUntil: 'commit' })
    await expect(placeholder(page)).toContainText('Whitewater')
    await expect(placeholder(page)).toHaveCSS('background-color', background)
    await page.waitForFunction(() => performance.getEntriesByName('first-contentful-paint').length > 0)
  }
})

test('the placeholder stays until a lesson has loaded, on the background of the app', async ({ page }) => {
  const offlineChunkRequest = page.waitForRequest('**/assets/offline-*.js')
  let release = () => {}
  const released = new Promise<void>((resolve) => {
    release = resolve
  })
  await page.route('**/assets/two-leaders-*.js', (route) => released.then(() => route.continue()))
  await page.goto('/#/learn/two-leaders/2', { waitUntil: 'commit' })
  // The app asks for this chunk after its first render.
  await offlineChunkRequest
  await expect(page.locator('#root > [aria-busy=true]')).toBeAttached()
  await expect(placeholder(page)).toContainText('Loading…')
  await expect(page.locator('body')).toHaveCSS('background-color', LIGHT)
  release()
  await expect(page.getByText(getStepText('two-leaders', 2))).toBeVisible()
  await expect(placeholder(page)).toHaveCount(0)
})

test.describe('a hosted saved lesson that is still downloading', () => {
  // Part of a style sheet does not have the hash that the Content Security Policy lists.
  test.use({ expectedErrors: /Applying inline style/ })

  /** Opens the page from a host that has sent only its first kilobytes. The test sends the rest. */
  async function openPartOfPage(page: Page): Promise<{ rest: string; response: ServerResponse }> {
    const html = buildWebPage(await readFile(join(DIST_DIR, 'whitewater.html'), 'utf8'), {
      title: 'Week 5',
      fragment: '#/learn/two-leaders/2',
      lessons: [],
    })
    const server = createServer()
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    page.on('close', () => server.close().closeAllConnections())
    const responding = new Promise<ServerResponse>((resolve) =>
      server.once('request', (_, response) => {
        response.writeHead(200, { 'content-type': 'text/html' }).write(html.slice(0, FIRST_KILOBYTES))
        resolve(response)
      }),
    )
    await page.emulateMedia({ colorScheme: 'dark' })
    await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, { waitUntil: 'commit' })
    await expect(placeholder(page)).toContainText('Week 5')
    await expect(placeholder(page)).toHaveCSS('background-color', DARK)
    return { rest: html.slice(FIRST_KILOBYTES), response: await responding }
  }

  test('shows its title, then plays without the tools, which open once they arrive', async ({ page }) => {
    const { rest, response } = await openPartOfPage(page)
    const toolsStart = rest.indexOf('id="licenses">')
    response.write(rest.slice(0, toolsStart))
    await expect(serverButton(page, 1, 'leader')).toBeVisible()
    await expect(placeholder(page)).toHaveCount(0)
    await page.evaluate(() => {
      location.hash = '#/board'
    })
    await expect(serverButton(page, 1, 'leader')).toBeHidden()
    await expect(page.getByText(sourceText('logsReachable'))).toBeHidden()
    response.end(rest.slice(toolsStart))
    await expect(page.getByText(sourceText('logsReachable'))).toBeVisible()
  })

  test('suggests a reload if nothing more arrives', async ({ page }) => {
    await page.clock.install()
    await openPartOfPage(page)
    await page.clock.fastForward(20_000)
    await expect(placeholder(page).getByRole('status')).toContainText('reload the page')
  })

  for (const [where, length] of [
    ['in the style sheet', 20_000],
    ['in the main script', 1_000_000],
  ] as const)
    test(`reports an error if the file ends ${where}`, async ({ page }) => {
      const { rest, response } = await openPartOfPage(page)
      response.end(rest.slice(0, length))
      await expect(page.getByRole('alert')).toContainText(sourceText('pageNotLoaded'))
      await expect(placeholder(page)).toHaveCount(0)
    })
})
