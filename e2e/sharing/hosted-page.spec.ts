import { randomBytes } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { sourceText } from '#dev/testing/source-text.ts'
import { CLASSROOM_URL } from '../support/addresses.ts'
import {
  click,
  leaderButton,
  openApp,
  openPaused,
  openShareOption,
  press,
  reloadApp,
  settled,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { chooseLessonOption, saveLesson, stepPanel } from '../support/lessons.ts'
import { scanQrCode } from '../support/qr-code.ts'
import { saveWebPage } from '../support/saved-page.ts'
import { expect, test } from '../support/test.ts'

const PIXEL =
  'data:image/png;base64,iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=='
const LECTURE = `---
title: Week 7
author: Ada Lovelace
course: CS 425
image: "![Our logo](${PIXEL})"
---

\`\`\`include
lesson: raft-in-45-minutes
steps: [one-server, followers-apply]
title: Why one server is not enough
\`\`\`

## Our own figure
> focus: text

![Our figure](${PIXEL})
`
/** The page is the `index.html` of this folder. */
const FOLDER = `${CLASSROOM_URL}~lovelace/cs425/week-7/`
const PHONE = { width: 390, height: 664 }
const CODE_WIDTH_PX = 150

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })
const image = (page: Page, name: string): Locator => page.getByRole('img', { name }).first()
const linkField = (page: Page): Locator => page.getByRole('textbox', { name: 'Link', exact: true })

/** Serves a saved page at `FOLDER`, with any query, and opens `url`. */
async function visit(page: Page, path: string, url: string): Promise<Page> {
  const body = await readFile(path)
  await page.route(`${FOLDER}*`, (route) => route.fulfill({ contentType: 'text/html', body }))
  await page.goto(url)
  await settled(page)
  return page
}

/** Presses Q, and reads the code from a screenshot in which it is as small as from the back row. */
async function scanFromBackRow(page: Page): Promise<string | null> {
  await press(page, 'q')
  const box = await image(page, 'QR code').boundingBox()
  return scanQrCode(page, (box?.width ?? 0) / CODE_WIDTH_PX)
}

test('the code of a hosted, edited lecture scans from the back row, and opens its slide with the image', async ({
  page,
  newIsolatedPage,
}) => {
  await saveLesson(page, LECTURE)
  await click(button(page, 'Share'))
  const path = await saveWebPage(page)

  const projector = await visit(await newIsolatedPage(), path, `${FOLDER}?v=2`)
  await press(projector, 'p', '2', 'Enter')
  expect(await scanFromBackRow(projector)).toBe(`${FOLDER}?v=2#/page/raft-in-45-minutes_followers-apply`)
  await press(projector, 'Escape', '3', 'Enter')
  const scanned = await scanFromBackRow(projector)
  expect(scanned).toBe(`${FOLDER}?v=2#/page/our-own-figure`)
  await expect(projector.getByText('without its images')).toBeHidden()
  await expect(projector.locator('.qr-dialog-url')).toHaveText(/week-7\/\?v=2#\/page\/3$/)
  await projector.close()

  const student = await visit(await newIsolatedPage({ viewport: PHONE }), path, `${scanned}`)
  await expect(image(student, 'Our figure')).toHaveAttribute('src', PIXEL)
  await reloadApp(student)
  await expect(image(student, 'Our figure')).toHaveAttribute('src', PIXEL)
  await expect(student).toHaveURL(`${scanned}`)
  await chooseLessonOption(student, 'Share…')
  await expect(linkField(student)).toHaveValue(`${scanned}`)
  await student.getByLabel('Start at this step').uncheck()
  await expect(linkField(student)).toHaveValue(`${FOLDER}?v=2`)
  await press(student, 'Escape')

  await click(button(student, 'All lessons'))
  await click(student.getByRole('region', { name: 'Shared with you' }).getByRole('link', { name: /Week 7/ }))
  await expect(image(student, 'Our figure')).toHaveAttribute('src', PIXEL)
  await press(student, '1')
  await click(button(student, 'Back'))
  await expect(student.getByText('Ada Lovelace')).toBeVisible()
  await expect(image(student, 'Our logo')).toHaveAttribute('src', PIXEL)
  await expect(student).toHaveURL(`${FOLDER}?v=2#/page`)
  await student.goto('about:blank')
  await student.goto(`${FOLDER}#/page/1`)
  await expect(stepPanel(student)).toContainText('Why one server is not enough')
})

test('a teacher’s links, codes and slides lead to the address of the web page, and say when that is stale', async ({
  page,
}) => {
  const id = await saveLesson(page, LECTURE)
  await click(button(page, 'Share'))
  await saveWebPage(page)
  await page.getByText('Enter its address').click()
  const field = page.getByRole('textbox', { name: 'Address of the web page' })
  await field.fill('github.com/ada/cs425/blob/main/week-7.html')
  await field.press('Enter')
  await expect(page.getByRole('alert')).toContainText('https://ada.github.io/cs425/week-7.html')
  await expectNoAxeViolations(page, 'entering the address of a web page')
  await field.fill(FOLDER)
  await field.press('Enter')
  await expect(linkField(page)).toHaveValue(FOLDER)
  const changed = page.getByText(sourceText('hostedPageChanged'))
  await expect(changed).toBeHidden()
  await expect(page.getByRole('link', { name: 'Test link' })).toHaveAttribute('href', FOLDER)
  await page.getByText('Embed in slides or a web page').click()
  expect(await page.getByRole('dialog').getByLabel('Code').inputValue()).toContain(`src="${FOLDER}"`)

  await openShareOption(page, 'PowerPoint')
  await click(button(page, 'Print / PDF'))
  await expect(page.getByRole('link', { name: /See it run$/ }).first()).toHaveAttribute('href', FOLDER)
  await expect(page.getByRole('link', { name: /See it run$/ }).last()).toHaveAttribute(
    'href',
    `${FOLDER}#/page/our-own-figure`,
  )
  await openApp(page, `#/learn/${id}/our-own-figure`)
  await reloadApp(page)
  expect(await scanFromBackRow(page)).toBe(`${FOLDER}#/page/our-own-figure`)
  await expect(changed).toBeHidden()
  await press(page, 'Escape')

  await openApp(page, `#/write/${id}/3`)
  await click(button(page, 'Move, duplicate or delete this slide').last())
  await click(page.getByRole('menuitem', { name: /^Duplicate/ }))
  await click(button(page, 'Share'))
  await expect(changed).toBeVisible()
  await press(page, 'Escape')
  await openApp(page, `#/learn/${id}/4`)
  expect(await scanFromBackRow(page)).toBe(FOLDER)
  await expect(page.getByText(sourceText('hostedPageLacksStep'))).toBeVisible()
  await expect(changed).toBeHidden()
  await page.getByText('Note for the presenter').click()
  await expect(changed).toBeVisible()
  await press(page, 'Escape')
  await chooseLessonOption(page, 'Share…')
  await saveWebPage(page)
  await expect(changed).toBeHidden()
  await expect(page.getByText(sourceText('uploadNewPage'))).toBeVisible()
})

test('the embed of a lesson whose images do not fit in a link says so, until it can show the web page', async ({
  page,
}) => {
  const photo = Buffer.concat([Buffer.from(PIXEL.split(',')[1] ?? '', 'base64'), randomBytes(30_000)])
  await saveLesson(page, LECTURE.replaceAll(PIXEL, `data:image/png;base64,${photo.toString('base64')}`))
  await click(button(page, 'Share'))
  await page.getByText('Embed in slides or a web page').click()
  const notice = page.getByText(sourceText('embedLacksImages'))
  await expect(notice).toBeVisible()
  await page.getByText('Enter its address', { exact: true }).click()
  const field = page.getByRole('textbox', { name: 'Address of the web page' })
  await field.fill(FOLDER)
  await field.press('Enter')
  await expect(page.getByRole('textbox', { name: 'Code' })).toHaveValue(new RegExp(`src="${FOLDER}"`))
  await expect(notice).toBeHidden()
})

test('a lesson from a link starts at its title slide, and Learn leads back to it', async ({
  page,
  newIsolatedPage,
}) => {
  await saveLesson(page, LECTURE)
  await click(button(page, 'Share'))
  const { hash } = new URL(await linkField(page).inputValue())
  const student = await newIsolatedPage({ viewport: PHONE })
  await openApp(student, hash)
  await expect(image(student, 'Our logo')).toHaveAttribute('src', PIXEL)
  await expectNoAxeViolations(student, 'the title slide of a lesson')
  await click(button(student, /^Start/))
  await reloadApp(student)
  await expect(stepPanel(student)).toContainText('Why one server is not enough')
  await press(student, '3')
  await click(button(student, 'All lessons'))
  await reloadApp(student)
  await click(student.getByRole('link', { name: 'Week 7 Ada Lovelace · CS 425' }))
  await expect(image(student, 'Our figure')).toHaveAttribute('src', PIXEL)
})

test('a hosted scenario shares and embeds the page’s address until it is edited', async ({
  page,
  newIsolatedPage,
}) => {
  await openPaused(page)
  await click(button(page, 'Share'))
  const path = await saveWebPage(page)
  const recipient = await visit(await newIsolatedPage(), path, FOLDER)
  await expect(leaderButton(recipient)).toBeVisible()
  await expect(recipient).toHaveURL(`${FOLDER}#/page`)
  await click(button(recipient, 'Share'))
  await expect(linkField(recipient)).toHaveValue(FOLDER)
  await recipient.getByText('Embed in slides or a web page').click()
  const body = await recipient.getByRole('dialog').getByLabel('Code').inputValue()
  await press(recipient, 'Escape')
  expect(await scanFromBackRow(recipient)).toBe(FOLDER)
  await press(recipient, 'Escape')
  await click(button(recipient, 'Crash the leader'))
  await click(button(recipient, 'Share'))
  await expect(linkField(recipient)).toHaveValue(/#w\d\./)

  await test.step('its embed code works on another page', async () => {
    const reader = await newIsolatedPage()
    await reader.route(`${FOLDER}*`, (route) => route.fulfill({ path }))
    const courseSite = `${CLASSROOM_URL}course`
    await reader.route(courseSite, (route) => route.fulfill({ contentType: 'text/html', body }))
    await reader.goto(courseSite)
    await expect(
      reader.frameLocator('iframe').getByRole('button', { name: 'Send a command' }),
    ).toBeInViewport()
  })
})

test('a page with speaker notes is said to keep them until it is replaced', async ({ page }) => {
  await saveLesson(page, `${LECTURE}\n<!-- Slow down. -->\n`)
  await click(button(page, 'Share'))
  await openShareOption(page, 'Web page')
  await page.getByLabel('Include speaker notes').check()
  await saveWebPage(page)
  await page.getByText('Enter its address').click()
  await page.getByRole('textbox', { name: 'Address of the web page' }).fill(FOLDER)
  await press(page, 'Enter')
  await page.getByLabel('Include speaker notes').uncheck()
  await saveWebPage(page)
  await expect(page.getByText(sourceText('uploadOverNotes'))).toBeVisible()
})
