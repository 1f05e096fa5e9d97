import type { Page } from '@playwright/test'
import { millis } from '../src/core/base/ids.ts'
import { isClean } from './is-clean.ts'
import { scan } from './scan.ts'
import { dialog, isPaused, libraryScenario, linkTo, open, server, storyBar, timeOf } from './screen.ts'
import { expect, test } from './visit.ts'

const HALL = { width: 1280, height: 720 }
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }

const code = (page: Page) => page.getByRole('img', { name: 'QR code' })

/** Waits for the QR code and returns its URL. */
async function scanned(page: Page): Promise<string> {
  await expect(code(page)).toBeVisible()
  const address = await scan(page)
  expect(address).not.toBeNull()
  return address ?? ''
}

test('a phone joins a lesson at the presented step', async ({ page, newVisitor }) => {
  await page.setViewportSize(HALL)
  await page.goto('/#/learn/is-a-majority-enough/5')
  await expect(page.getByText('5 / 7')).toBeVisible()
  await page.getByRole('button', { name: 'Show a QR code' }).click()
  await expect(dialog(page, 'Is a majority enough?')).toContainText('Step 5 of 7')
  const address = await scanned(page)
  await expect(dialog(page, 'Is a majority enough?')).toContainText(address.replace('http://', ''))

  const phone = await newVisitor(PHONE)
  await phone.goto(address)
  await expect(phone.getByRole('heading', { name: 'Is a majority enough?' })).toBeVisible()
  await expect(phone.getByText('Raft keeps the same list on several servers')).toBeVisible()
  await expect(phone).toHaveTitle('Is a majority enough? — Whitewater')
  await phone.getByRole('link', { name: 'Join at step 5 of 7' }).click()
  await expect(phone.getByText('5 / 7')).toBeVisible()
  await expect(phone.getByRole('region', { name: 'This stop' })).toContainText('S5 won and copied its log')

  // The first clicker press only closes the QR code.
  await page.keyboard.press('PageUp')
  await expect(code(page)).toBeHidden()
  await expect(page.getByText('5 / 7')).toBeVisible()
  await page.keyboard.press('PageUp')
  await expect(page.getByText('4 / 7')).toBeVisible()
})

test('a phone joins a presented library scenario', async ({ page, newVisitor }) => {
  await page.setViewportSize(HALL)
  await open(page, '#/scenario/leader-crash/3')
  await page.keyboard.press('p')
  await expect(page.getByRole('button', { name: 'Leave present mode' })).toBeVisible()
  await page.keyboard.press('q')
  const address = await scanned(page)
  expect(address).toMatch(/#\/join\/scenario\/leader-crash\/3$/)
  const { height = 0 } = (await code(page).boundingBox()) ?? {}
  expect(height / HALL.height).toBeGreaterThan(0.85)
  await isClean(page, 'the code', '.join')
  await page.keyboard.press('q')
  await expect(code(page)).toBeHidden()

  const phone = await newVisitor(PHONE)
  await phone.goto(address)
  await expect(phone.getByRole('heading', { name: 'The leader crashes' })).toBeVisible()
  await isClean(phone, 'what a phone joins', '.join-page')
  await phone.getByRole('link', { name: 'Join at step 3 of 6' }).click()
  await expect(storyBar(phone)).toContainText('S1 has waited in vain.')
  await expect.poll(() => timeOf(phone)).toBe(await timeOf(page))
})

test('a phone joins an edited scenario at the same simulated time', async ({ page, newVisitor }) => {
  await page.setViewportSize(HALL)
  await open(page, await linkTo(libraryScenario('leader-crash'), 300))
  await isPaused(page)
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(server(page, 1, 'crashed')).toBeVisible()
  await page.getByRole('button', { name: 'Share link' }).click()
  await dialog(page, 'Share').getByRole('button', { name: 'QR code' }).click()
  const phone = await newVisitor(PHONE)
  await phone.goto(await scanned(page))
  await expect(phone.getByRole('heading', { name: 'The leader crashes' })).toBeVisible()
  await phone.getByRole('link', { name: 'Start' }).click()
  await expect(server(phone, 1, 'crashed')).toBeVisible()
  await expect.poll(() => timeOf(phone)).toBe(300)
})

test('a link too long for a readable QR code shows a warning and offers the original scenario', async ({
  page,
}) => {
  const script = Array.from({ length: 150 }, (_, i) => ({
    at: millis(i * 13),
    skip: 0,
    act: {
      kind: 'Command' as const,
      server: null,
      command: { kind: 'Put' as const, key: `k${(i * 7919) % 1009}`, value: `${(i * 104729) % 99991}` },
    },
  }))
  await page.setViewportSize(HALL)
  await open(page, await linkTo({ ...libraryScenario('leader-crash'), script }, 100))
  await page.keyboard.press('q')
  const joining = dialog(page, 'The leader crashes')
  await expect(joining).toContainText('too long for a code that the whole room can read')
  await joining.getByRole('button', { name: 'Show the code of the original scenario' }).click()
  expect(await scanned(page)).toMatch(/#\/join\/scenario\/leader-crash$/)
})

test('opening a library route preserves the user’s edits', async ({ page }) => {
  await open(page)
  await page.keyboard.press('1')
  await page.keyboard.press('x')
  await expect(server(page, 1, 'crashed')).toBeVisible()
  await page.goto('/#/scenario/split-vote/2')
  await expect(page.getByRole('button', { name: 'A split vote' })).toBeVisible()
  await page.getByRole('status').getByRole('button', { name: 'Back to it' }).click()
  await expect(server(page, 1, 'crashed')).toBeVisible()
})

test('an invalid join URL shows an error and links to the first lesson', async ({ page }) => {
  for (const [address, words] of [
    ['w1.abc', 'This link was cut short'],
    ['learn/no-such-lesson/3', 'There is no lesson at this address.'],
    ['', 'The address is not complete.'],
  ] as const) {
    await page.goto(`/#/join/${address}`)
    await expect(page.getByText(words)).toBeVisible()
  }
  await page.getByRole('link', { name: 'Raft in three minutes' }).click()
  await expect(page.getByText('1 / 8')).toBeVisible()
})

test('a link opened while saved scenarios are still loading takes precedence', async ({ page }) => {
  // Delay opening IndexedDB until after the navigation.
  await page.addInitScript(() => {
    const gone = new Promise((resolve) => addEventListener('hashchange', resolve))
    const open = IDBFactory.prototype.open
    IDBFactory.prototype.open = function (...args) {
      const request = open.apply(this, args)
      const delay = (event: Event) => {
        event.stopImmediatePropagation()
        void gone.then(() => request.dispatchEvent(new Event('success')))
      }
      request.addEventListener('success', delay, { once: true })
      return request
    }
  })
  await open(page)
  await page.goto('/#/scenario/split-vote/2')
  await expect(page.getByRole('button', { name: 'A split vote' })).toBeVisible()
})
