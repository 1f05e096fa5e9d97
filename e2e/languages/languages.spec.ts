import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { compileCatalog } from '#dev/i18n/catalog.ts'
import { listContentMessages } from '#dev/i18n/content-messages.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import {
  libraryScenarioWithoutSteps,
  openApp,
  playheadSlider,
  scenarioLinkAt,
  serverButton,
  settled,
  waitForCluster,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const CHINESE = compileCatalog(await readFile('src/content/locales/zh-CN.po', 'utf8'))
const CATALOG_URL = '**/assets/zh-CN-*.js'
const partitioned = await scenarioLinkAt(libraryScenarioWithoutSteps('minority-leader'), 900)

const chinese = (message: string): string => CHINESE[message] ?? `no translation of ${message}`
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const chineseLeader = (page: Page) => page.getByRole('button', { name: /^S\d.*领导者/ }).first()

async function chooseLanguage(page: Page, menu: string, language: string): Promise<void> {
  await button(page, menu).click()
  await Promise.all([page.waitForEvent('load'), page.getByRole('menuitemradio', { name: language }).click()])
}

test('an English page downloads no catalog', async ({ page }) => {
  const urls: string[] = []
  page.on('request', (request) => urls.push(request.url()))
  await openApp(page)
  await expect(page.locator('html')).toHaveAttribute('lang', 'en')
  expect(urls.filter((url) => url.includes('zh-CN'))).toEqual([])
})

test('a lesson’s page downloads the text of no other lesson', async ({ page }) => {
  const scripts: Promise<string>[] = []
  page.on('response', (response) => {
    if (/(?<!worker-.*)\.js$/.test(response.url())) scripts.push(response.text())
  })
  await page.goto('/?lang=zh-CN#/learn/two-leaders')
  await settled(page)
  const downloaded = (await Promise.all(scripts)).join('\n')
  // Short texts, such as titles, recur in other places.
  const texts = listContentMessages('zh-CN').filter(
    ({ file, message }) => /^(lessons\/course|lectures|challenges)\//.test(file) && message.length > 120,
  )
  const own = texts.filter(({ key }) => key.startsWith('two-leaders/'))
  const found = texts.filter(({ message, translation }) =>
    [message, translation].some((text) => text !== '' && downloaded.includes(text)),
  )
  expect(found).toEqual(expect.arrayContaining(own))
  expect(
    found.filter(({ message }) => !own.some((text) => text.message === message)).map(({ file }) => file),
  ).toEqual([])
})

test('a link with a library scenario’s steps shows them in Chinese', async ({ page }) => {
  const library = SCENARIO_LIBRARY.find(({ id }) => id === 'figure-7')?.scenario ?? DEFAULT_SCENARIO
  await page.goto(`/?lang=zh-CN${await scenarioLinkAt({ ...library, seed: 99 }, 0)}`)
  const step = page.getByRole('region', { name: chinese('Current step'), exact: true })
  await expect(step).toContainText(/\p{Script=Han}/u)
  await expect(step).not.toContainText(/\bthe\b/i)
})

test.describe('in a Chinese browser', () => {
  test.use({ locale: 'zh-CN' })

  test('the page is in Chinese, unless the URL or the user asks for English', async ({ page }) => {
    await page.goto(`/${partitioned}`)
    await expect(chineseLeader(page)).toBeVisible()
    await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN')
    await expectNoAxeViolations(page, 'in Chinese')
    await openApp(page, '?lang=en')
    await page.goto('/#/learn')
    await chooseLanguage(page, chinese('Language and theme'), 'English')
    await page.goto('/')
    await waitForCluster(page)
  })

  test.describe('if the catalog cannot be downloaded', () => {
    test.use({ expectedErrors: /404/ })
    test('the page works in English and says why', async ({ page }) => {
      await page.route(CATALOG_URL, (route) => route.fulfill({ status: 404 }))
      await page.goto('/')
      // The toast can expire before the rest of the page has loaded.
      await expect(page.getByText(sourceText('translationNotLoaded'))).toBeVisible()
      await waitForCluster(page)
    })
  })
})

test('switching the language keeps an edit that was just made', async ({ page }) => {
  await openApp(page, partitioned)
  await serverButton(page, 2).click()
  await page.keyboard.press('x')
  await expect(serverButton(page, 2, 'crashed')).toBeVisible()
  await chooseLanguage(page, 'Language and theme', '简体中文')
  await expect(page.getByRole('button', { name: /^S2.*(宕机|崩溃)/ }).first()).toBeVisible()
  await chooseLanguage(page, chinese('Language and theme'), 'English')
  await expect(serverButton(page, 2, 'crashed')).toBeVisible()
  await expect(playheadSlider(page)).toHaveAttribute('aria-valuenow', '900.0')
})

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true })
  test('the language menu is among the site’s links', async ({ page }) => {
    await page.goto('/#/learn')
    await button(page, 'Menu').tap()
    await chooseLanguage(page, 'Language and theme', '简体中文')
    await expect(page.getByRole('heading', { level: 1 })).toContainText(/\p{Script=Han}/u)
  })
})

test('a link that is shared in Chinese opens in the recipient’s language', async ({
  page,
  newIsolatedPage,
}) => {
  await page.goto('/?lang=zh-CN#/scenario/figure-7/2')
  await button(page, chinese('Share')).click()
  const field = page.getByRole('dialog').getByRole('textbox', { name: chinese('Link') })
  await expect(field).toHaveValue(/#/)
  const recipient = await newIsolatedPage()
  await recipient.goto(await field.inputValue())
  await waitForCluster(recipient)
  await expect(recipient.getByRole('region', { name: 'Current step', exact: true })).toBeVisible()
  await expect(recipient.locator('body')).not.toContainText(/\p{Script=Han}/u)
})

test('an exported image keeps Chinese text', async ({ page }) => {
  await page.goto(`/?lang=zh-CN${partitioned}`)
  await expect(chineseLeader(page)).toBeVisible()
  await page.keyboard.press('s')
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page
      .getByRole('dialog')
      .getByRole('button', { name: chinese('Save') })
      .click(),
  ])
  expect(await readFile(await file.path(), 'utf8')).toMatch(/<text [^>]*xml:lang="zh-CN"[^>]*>[^<]*领导者/)
})
