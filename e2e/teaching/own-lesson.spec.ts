import { readFile } from 'node:fs/promises'
import { sourcePattern } from '#tooling/testing/source-text.ts'
import { openApp, reloadApp } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { chooseLessonOption } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

test('a teacher opens a Markdown lesson, corrects it, shares it and assigns it', async ({
  page,
  newIsolatedPage,
}) => {
  const text = LESSON_TEMPLATE.replace(/^title: .*/m, 'title: Week 1')
  await openApp(page, '#/lectures')
  await page.getByRole('button', { name: 'Write or open a lesson' }).click()
  const chooser = page.waitForEvent('filechooser')
  await page.getByRole('button', { name: 'Open file…' }).click()
  const buffer = Buffer.from(text.replace('at: 90 ms', 'at: soon'))
  await (await chooser).setFiles({ name: 'week-1.md', mimeType: 'text/markdown', buffer })
  const line = text.split('\n').indexOf('> at: 90 ms') + 1
  await page.getByRole('button', { name: sourcePattern('lessonMistake', { line }) }).click()
  await page.keyboard.insertText('> at: 90 ms')
  await expect(page.getByRole('list', { name: 'Steps' })).toBeVisible()
  await expectNoAxeViolations(page, 'lesson editor')
  await reloadApp(page)
  await expect(page.getByRole('textbox')).toHaveValue(text)

  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save to file' }).click()
  expect(await readFile(await (await download).path(), 'utf8')).toBe(text)

  await page.getByRole('button', { name: 'Preview “A question”' }).click()
  await expect(page).toHaveURL(/#\/learn\/m1\..*\/2$/)
  const student = await newIsolatedPage()
  await student.goto(page.url())
  await expect(student.getByRole('heading', { name: 'Week 1' })).toBeVisible()
  await expect(student.getByRole('button', { name: 'All three' })).toBeVisible()

  await page.getByRole('button', { name: 'Back to your lesson' }).click()
  await page.getByRole('button', { name: 'Assign', exact: true }).click()
  const link = page.getByRole('textbox', { name: 'Assignment link' })
  await expect(link).toHaveValue(/#\/assignment\//)
  await student.goto(await link.inputValue())
  await student.getByRole('textbox').fill('Ada')
  await student.keyboard.press('Enter')
  await student.getByRole('button', { name: /Week 1/ }).click()
  await expect(student).toHaveURL(/\/own-1$/)
})

test('a teacher adds their own lesson to a lecture, whose link plays it in another browser', async ({
  page,
  context,
  newIsolatedPage,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await openApp(page, '#/write/new')
  await page.getByRole('textbox').fill(LESSON_TEMPLATE.replace(/^title: .*/m, 'title: Week 1'))
  await openApp(page, '#/lectures')
  await page.getByRole('button', { name: 'New lecture' }).click()
  await page.getByLabel('Title', { exact: true }).fill('Consensus')
  await page.getByRole('button', { name: 'Your own' }).click()
  await page.getByRole('region', { name: 'Add a part' }).getByRole('button', { name: 'Week 1' }).click()
  await reloadApp(page)
  await expect(page.getByRole('list', { name: 'Parts' })).toContainText('Week 1')
  await page.getByRole('button', { name: 'Copy link' }).click()
  const readLink = () => page.evaluate(() => navigator.clipboard.readText())
  await expect.poll(readLink).toContain('#/talk/')

  const student = await newIsolatedPage()
  await student.goto(`${await readLink()}/2`)
  await expect(student.getByRole('button', { name: 'All three' })).toBeVisible()
  await chooseLessonOption(student, 'Print as a handout')
  await expect(student.getByRole('article').getByRole('heading').first()).toHaveText('Consensus')
  await student.goBack()
  await student.getByRole('button', { name: 'More' }).click()
  await student.getByRole('menuitem', { name: 'Edit a copy' }).click()
  await expect(student.getByRole('textbox')).toHaveValue(/title: Week 1/)
})
