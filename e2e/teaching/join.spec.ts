import { createHash } from 'node:crypto'
import type { Page } from '@playwright/test'
import {
  getLesson,
  getScenarioStepText,
  getStepText,
  listLessonSteps,
} from '#content/lessons/testing/lesson-text.ts'
import { millis } from '#core/base/ids.ts'
import { sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { CLASSROOM_URL } from '../support/addresses.ts'
import {
  click,
  dialogByTitle,
  libraryScenarioWithoutSteps,
  openApp,
  openPaused,
  press,
  readTimeMs,
  serverButton,
  settled,
  stepPanel,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { chooseLessonOption, saveLesson } from '../support/lessons.ts'
import { choosePresentationTool, presentLesson } from '../support/presentation.ts'
import { scanQrCode } from '../support/qr-code.ts'
import { expect, test } from '../support/test.ts'

const PROJECTOR = { width: 1280, height: 720 }
const PHONE = { viewport: { width: 390, height: 844 }, isMobile: true, hasTouch: true }

test.use({ baseURL: CLASSROOM_URL })

const qrCode = (page: Page) => page.getByRole('img', { name: 'QR code' })

/** Waits for the QR code and returns its URL. */
async function readQrUrl(page: Page): Promise<string> {
  await expect(qrCode(page)).toBeVisible()
  const url = await scanQrCode(page)
  expect(url).not.toBeNull()
  return url ?? ''
}

test('a phone joins a lesson at the presented step', async ({ page, newIsolatedPage }) => {
  await page.setViewportSize(PROJECTOR)
  const { title } = getLesson('is-a-majority-enough')
  const count = listLessonSteps('is-a-majority-enough').length
  await openApp(page, '#/learn/is-a-majority-enough/5')
  await expect(page.getByText(`5 / ${count}`)).toBeVisible()
  await chooseLessonOption(page, 'Show a QR code')
  await expect(dialogByTitle(page, title)).toContainText(`Step 5 of ${count}`)
  const url = await readQrUrl(page)
  await expect(dialogByTitle(page, title)).toContainText(url.replace('http://', ''))

  const phone = await newIsolatedPage(PHONE)
  await phone.goto(url)
  await expect(phone.getByText(`5 / ${count}`)).toBeVisible()
  await expect(phone.getByRole('region', { name: 'Current step' })).toContainText(
    getStepText('is-a-majority-enough', 5),
  )

  // The first clicker press only closes the QR code.
  await press(page, 'PageUp')
  await expect(qrCode(page)).toBeHidden()
  await expect(page.getByText(`5 / ${count}`)).toBeVisible()
  await press(page, 'PageUp')
  await expect(page.getByText(`4 / ${count}`)).toBeVisible()
})

test('a phone joins a library scenario at its step, and an edited one at the same time', async ({
  page,
  newIsolatedPage,
}) => {
  await page.setViewportSize(PROJECTOR)
  await openApp(page, '#/scenario/figure-7/3')
  await press(page, 'p', 'q')
  const url = await readQrUrl(page)
  expect(url).toMatch(/#\/scenario\/figure-7\/four-rejections$/)
  const { height = 0 } = (await qrCode(page).boundingBox()) ?? {}
  expect(height / PROJECTOR.height).toBeGreaterThan(0.85)
  await expectNoAxeViolations(page, 'the code', '.qr-dialog')
  await press(page, 'q')
  await expect(qrCode(page)).toBeHidden()
  const phone = await newIsolatedPage(PHONE)
  await phone.goto(url)
  await expect(stepPanel(phone)).toContainText(getScenarioStepText('figure-7', 3))
  await expect.poll(() => readTimeMs(phone)).toBe(await readTimeMs(page))

  await press(page, 'p')
  await openPaused(page, libraryScenarioWithoutSteps('leader-crash'), 300)
  await press(page, '1', 'x')
  await click(page.getByRole('button', { name: 'Share', exact: true }))
  await click(dialogByTitle(page, 'Share').getByRole('button', { name: 'QR code' }))
  await phone.goto(await readQrUrl(page))
  await expect(serverButton(phone, 1, 'crashed')).toBeVisible()
  await expect.poll(() => readTimeMs(phone)).toBe(300)
})

test('a phone takes an improvised run home, and gets the summary that the room saw', async ({
  page,
  newIsolatedPage,
}) => {
  await page.setViewportSize(PROJECTOR)
  await presentLesson(page, 'figure-7', 4)
  await click(page.getByRole('button', { name: 'Send a command' }))
  await choosePresentationTool(page, 'Summary')
  await expect(page.locator('.summary-panel').first()).toContainText('(a)')
  const sentences = await page.locator('.summary :is(h3, p)').allTextContents()
  await click(page.getByRole('button', { name: 'Show a QR code' }))
  const url = await readQrUrl(page)
  await expect(page.getByRole('textbox', { name: 'Link' })).toHaveValue(url)
  const title = await page.locator('.qr-dialog-title').innerText()
  expect(title).toContain(' · ')

  const phone = await newIsolatedPage({ ...PHONE, viewport: { width: 390, height: 664 } })
  await phone.goto(url)
  await expect(dialogByTitle(phone, title).locator('.summary :is(h3, p)')).toHaveText(sentences)
  await expect(phone.locator('.summary-panel').first()).toContainText('(a)')
  await settled(phone)
  await expect(phone.locator('.summary-warning')).toHaveCount(0)
})

test('a link too long for a readable QR code shows a warning and offers the original scenario', async ({
  page,
}) => {
  const script = Array.from({ length: 320 }, (_, i) => ({
    at: millis(i * 13),
    skip: 0,
    act: {
      kind: 'Command' as const,
      server: null,
      command: { kind: 'Put' as const, key: `k${(i * 7919) % 1009}`, value: `${(i * 104729) % 99991}` },
    },
  }))
  await page.setViewportSize(PROJECTOR)
  await openPaused(page, { ...libraryScenarioWithoutSteps('leader-crash'), script }, 100)
  await press(page, 'q')
  const joinDialog = dialogByTitle(page, 'The leader crashes')
  await expect(joinDialog).toContainText(sourcePattern('qrCodeTooDense'))
  await joinDialog.getByRole('button', { name: 'Show the QR code for the original scenario' }).click()
  expect(await readQrUrl(page)).toMatch(/#\/scenario\/leader-crash$/)
})

/** Returns a lesson of one moment and `count` text steps, each of which adds over 600 characters to its link. */
function writeLesson(count: number): string {
  const noise = (seed: string) => createHash('shake256', { outputLength: 480 }).update(seed).digest('hex')
  const steps = Array.from({ length: count }, (_, i) => `## Text ${i}\n> focus: text\n\n${noise(`${i}`)}\n`)
  return ['---\ntitle: Week 3\n---\n\n## A leader\n> at: 400 ms\n\nThere is a leader.\n', ...steps].join('\n')
}

test('the QR codes of a saved lesson work in another browser', async ({ page, newIsolatedPage }) => {
  await page.setViewportSize(PROJECTOR)
  const id = await saveLesson(page, writeLesson(0))
  await openApp(page, `#/learn/${id}`)
  await press(page, 'p', 'q')
  const projected = await readQrUrl(page)
  await press(page, 'q', 'p')
  await openApp(page, `#/print/learn/${id}`)
  for (const url of [projected, (await scanQrCode(page, 1)) ?? '']) {
    const phone = await newIsolatedPage(PHONE)
    await phone.goto(url)
    await expect(stepPanel(phone)).toContainText('There is a leader.')
  }
})

test('a long lesson offers a QR code for its picture, and says so if it has no code', async ({
  page,
  newIsolatedPage,
}) => {
  await page.setViewportSize(PROJECTOR)
  const id = await saveLesson(page, writeLesson(6))
  await openApp(page, `#/learn/${id}`)
  await chooseLessonOption(page, 'Show a QR code')
  await expect(dialogByTitle(page, 'Week 3')).toContainText(sourcePattern('qrCodeTooDense'))
  await click(page.getByRole('button', { name: 'Show a QR code for this picture only' }))
  const phone = await newIsolatedPage(PHONE)
  await phone.goto(await readQrUrl(page))
  await expect.poll(() => readTimeMs(phone)).toBe(400)

  await openApp(page, `#/print/learn/${id}`)
  await expect(page.getByText(sourceText('printHasNoQrCode'))).toBeVisible()
  await expect(qrCode(page)).toHaveCount(0)
})

test('an edited copy of a lecture has its own QR code, and a simpler one says what it opens', async ({
  page,
  newIsolatedPage,
}) => {
  await page.setViewportSize(PROJECTOR)
  const included = '```include\nlesson: raft-in-90-minutes\nsteps: [majority]\n```\n\n## A leader'
  await openApp(page, `#/learn/${await saveLesson(page, writeLesson(1).replace('## A leader', included))}`)
  await press(page, 'p', 'PageUp', 'q')
  await expect(dialogByTitle(page, 'Week 3')).toContainText(sourceText('qrCodeNeedsZoom'))
  const phone = await newIsolatedPage(PHONE)
  await phone.goto((await scanQrCode(page, 1)) ?? '')
  await expect(phone.getByRole('heading', { level: 1 })).toHaveText('Week 3')

  await click(page.getByRole('button', { name: 'Show a simpler code for the original slide' }))
  await expect(page.getByRole('dialog')).toContainText(sourceText('qrCodeOpensOriginal'))
  expect(await readQrUrl(page)).toContain('#/learn/raft-in-90-minutes')
})

test('a link opened while saved scenarios are still loading takes precedence', async ({ page }) => {
  // Delay opening IndexedDB until after the navigation.
  await page.addInitScript(() => {
    const navigated = new Promise((resolve) => addEventListener('hashchange', resolve))
    const open = IDBFactory.prototype.open
    IDBFactory.prototype.open = function (...args) {
      const request = open.apply(this, args)
      const delay = (event: Event) => {
        event.stopImmediatePropagation()
        void navigated.then(() => request.dispatchEvent(new Event('success')))
      }
      request.addEventListener('success', delay, { once: true })
      return request
    }
  })
  await page.goto('/')
  await expect(serverButton(page, 1)).toBeVisible()
  await openApp(page, '#/scenario/split-vote')
  await expect(page.getByRole('button', { name: 'A split vote' })).toBeVisible()
})
