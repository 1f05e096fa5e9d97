import { crashServers, openPaused } from '../support/app.ts'
import { PagePool } from '../support/page-pool.ts'
import { BLANK_PAGE_PATH } from '../support/serve.mjs'
import { expect, test } from '../support/test.ts'

test('a page is reused without its data, and not at all after a lasting change', async ({
  browser,
  pageOptions,
}) => {
  const pool = new PagePool(browser)
  const first = await pool.borrow(pageOptions)
  await openPaused(first.page)
  await crashServers(first.page, 1)
  await first.page.emulateMedia({ colorScheme: 'dark' })
  await first.page.evaluate(() => {
    for (const storage of [localStorage, sessionStorage]) storage.setItem('left', 'behind')
  })
  await first.giveBack()

  const { page, giveBack } = await pool.borrow(pageOptions)
  expect(page === first.page).toBe(true)
  expect(await page.evaluate(() => history.length)).toBe(1)
  await page.goto(BLANK_PAGE_PATH)
  const state = await page.evaluate(async () => ({
    keys: [...Object.keys(localStorage), ...Object.keys(sessionStorage)],
    databases: await indexedDB.databases(),
    isDark: matchMedia('(prefers-color-scheme: dark)').matches,
  }))
  expect(state).toEqual({ keys: [], databases: [], isDark: false })

  await page.clock.install()
  await giveBack()
  expect(page.isClosed()).toBe(true)
})
