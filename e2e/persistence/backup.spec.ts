import { readFile } from 'node:fs/promises'
import type { Page } from '@playwright/test'
import { sourceText } from '#dev/testing/source-text.ts'
import { CLASSROOM_HOST, PORT } from '../support/addresses.ts'
import { click, openApp, settled } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const LESSON = new URL('../../src/app/testing/version-1.7/lesson.md', import.meta.url)

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const titleField = (page: Page) => page.getByRole('textbox', { name: 'Title of the lesson' })

async function chooseFile(page: Page, label: string, name: string, buffer: Buffer): Promise<void> {
  const chooser = page.waitForEvent('filechooser')
  await button(page, label).click()
  await (await chooser).setFiles({ name, mimeType: 'text/plain', buffer })
}

test('leaving the editor offers a backup, which restores the lesson and its assignment at another address', async ({
  page,
  context,
  newIsolatedPage,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApp(page, '#/teach')
  await chooseFile(page, 'Open file…', 'lesson.md', await readFile(LESSON))
  await click(page.getByRole('banner').getByRole('button', { name: 'Edit', exact: true }))
  await click(button(page, 'Assign'))
  await expect(page.getByText(sourceText('backupOffer'))).toBeHidden()
  await click(button(page, 'Copy link without images'))
  await page.goBack()
  await titleField(page).fill('Week 9')
  await expect(page.getByText('Saved only in this browser', { exact: true })).toBeVisible()
  await click(page.getByRole('link', { name: 'Teach' }))
  await expect(page.getByText(/in any file yet/)).toBeVisible()
  await expectNoAxeViolations(page, 'the offer of a backup')
  const offer = page.locator('.toast', { hasText: sourceText('backupOffer') })
  const [backup] = await Promise.all([page.waitForEvent('download'), offer.getByText('Back up').click()])
  await expect(page.getByText(/in any file yet/)).toBeHidden()

  const other = await newIsolatedPage()
  await other.goto(`http://${CLASSROOM_HOST}:${PORT}/#/teach`)
  await settled(other)
  await chooseFile(other, 'Restore…', 'renamed.txt', await readFile(await backup.path()))
  await expect(other.getByRole('region', { name: 'Your assignments' })).toContainText('Week 8')
  await click(other.getByRole('link', { name: 'Week 9' }))
  await expect(
    other.getByRole('region', { name: 'Slide' }).getByRole('img', { name: 'A map' }),
  ).toHaveAttribute('src', /^data:/)
  await click(button(other, 'Undo'))
  await expect(titleField(other)).toHaveValue('Week 8')
})

test('a file that is no backup is refused in a toast, which is in view on the scrolled page', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 500 })
  await openApp(page, '#/teach')
  await chooseFile(page, 'Restore…', 'grades.csv', Buffer.from('Student,Score'))
  await expect(page.getByText(sourceText('notBackup'))).toBeInViewport({ ratio: 1 })
  expect(await page.locator('.page').evaluate(({ scrollTop }) => scrollTop)).toBeGreaterThan(100)
})

const offerToast = (page: Page) => page.locator('.toast', { hasText: sourceText('backupOffer') })

test('code in Build Raft is said to be only in this browser, until the offer of a backup is taken', async ({
  page,
}) => {
  const status = page.getByText('Saved only in this browser', { exact: true })
  await openApp(page, '#/build')
  await expect(status).toBeHidden()
  await page.locator('.cm-content').pressSequentially('// Mine\n')
  await expect(status).toBeVisible()
  await click(page.getByRole('link', { name: 'Teach' }))
  await expect(page.getByText(/in any file yet/)).toBeVisible()
  const [backup] = await Promise.all([
    page.waitForEvent('download'),
    offerToast(page).getByText('Back up').click(),
  ])
  expect(await readFile(await backup.path(), 'utf8')).toContain('// Mine')
  await page.goBack()
  await expect(page.locator('.cm-content')).toContainText('// Mine')
  await expect(status).toBeHidden()
})

test('an assignment’s link brings the offer of a backup, and a student’s answer that of the result file', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const draft = { title: 'Week 1', lessons: [], practice: [{ kind: 'vote', count: 1 }], challenges: [] }
  await page.addInitScript(
    (json) => localStorage.setItem('whitewater.homework.draft', json),
    JSON.stringify(draft),
  )
  await openApp(page, '#/homework')
  await click(button(page, 'Copy link'))
  const link = await page.evaluate(() => navigator.clipboard.readText())
  await click(page.getByRole('link', { name: 'Teach' }))
  await expect(offerToast(page).getByRole('button', { name: 'Back up' })).toBeVisible()

  await page.goto(link)
  await page.getByRole('textbox', { name: /name/i }).fill('Ada')
  await page.getByRole('textbox', { name: /ID/ }).fill('7')
  await page.keyboard.press('Enter')
  const warning = page.getByText(sourceText('answersAtRisk'))
  await expect(button(page, 'Save result file')).toBeVisible()
  await expect(warning).toBeHidden()
  await click(page.locator('.homework-items').getByRole('button'))
  await click(button(page, 'Grant the vote'))
  await click(button(page, 'Check answer'))
  await page.goBack()
  await expect(warning).toBeVisible()
  await click(page.getByRole('link', { name: 'Learn' }))
  const [result] = await Promise.all([
    page.waitForEvent('download'),
    offerToast(page).getByText('Save result file').click(),
  ])
  expect(result.suggestedFilename()).toMatch(/ada.*result\.json$/)
  await page.goBack()
  await expect(button(page, 'Remove my work from this browser')).toBeVisible()
  await expect(warning).toBeHidden()
})
