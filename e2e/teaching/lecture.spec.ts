import type { Page } from '@playwright/test'
import { getLesson, getStepText, listLessonSteps } from '#content/lessons/testing/lesson-text.ts'
import { encodeLectureLink } from '#services/compatibility/lecture-format.ts'
import { sourceText } from '#tooling/testing/source-text.ts'
import {
  click,
  clusterStage,
  dialogByTitle,
  libraryScenarioWithoutSteps,
  openApp,
  openPaused,
  press,
  reloadApp,
  runCommand,
  serverButton,
  stepPanel,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { playToNextStep, runClockUntilVisible } from '../support/lessons.ts'
import { openSpeakerWindow, readSlide } from '../support/presentation.ts'
import { scanQrCode } from '../support/qr-code.ts'
import { expect, test } from '../support/test.ts'

test.use({ viewport: { width: 1280, height: 720 } })

const heading = (page: Page) => page.getByRole('heading', { level: 1 })

test('a lecture of a lesson and a saved scenario is put together, presented and joined from a phone', async ({
  page,
  newIsolatedPage,
}) => {
  const lesson = getLesson('who-decides-who-leads')
  await openPaused(page, libraryScenarioWithoutSteps('leader-crash'), 245)
  await runCommand(page, 'Add a tour step here')
  await dialogByTitle(page, 'Your tour').getByLabel('Step text').fill('S3 leads.')
  await press(page, 'Escape')

  await openApp(page, '#/lectures')
  await click(page.getByRole('button', { name: 'New lecture' }))
  await page.getByLabel('Title', { exact: true }).fill('Raft, week 5')
  await page.getByLabel('Description').fill('How servers agree.')
  for (const name of [lesson.title, 'Your own', 'The leader crashes'])
    await click(page.getByRole('region', { name: 'Add a part' }).getByRole('button', { name }))
  await page.getByRole('button', { name: 'Move “The leader crashes” up' }).click()
  await page.getByRole('button', { name: 'Notes for “The leader crashes”' }).click()
  await page.getByRole('textbox', { name: 'Notes for “The leader crashes”' }).fill('Ask who was here.')

  await click(page.getByRole('button', { name: 'Present now' }))
  await expect(heading(page)).toHaveText('Raft, week 5')
  await expect(page.getByRole('main')).toContainText('How servers agree.')
  await press(page, 'PageDown')
  await expect(stepPanel(page)).toContainText('S3 leads.')
  const firstSlide = await readSlide(page)
  const speaker = await openSpeakerWindow(page)
  const notes = speaker.getByRole('complementary', { name: 'Notes' })
  await expect(notes).toContainText('Ask who was here.')
  await page.bringToFront()

  await test.step('experiment live and return to the step', async () => {
    await press(page, 'x')
    await serverButton(page, 1).click()
    await expect(stepPanel(page)).toContainText(sourceText('leftLesson'))
    await expect(notes).toContainText(sourceText('speakerLeftLesson'))
    await expect(serverButton(speaker, 1, 'crashed')).toBeVisible()
    await press(page, 'PageUp')
    expect(await readSlide(page)).toEqual(firstSlide)
  })

  await test.step('a reload keeps the step and the connection to the speaker window', async () => {
    await press(page, '3', 'Enter')
    await expect(heading(page)).toHaveText(`${lesson.title}3 / ${listLessonSteps(lesson.id).length + 1}`)
    const before = await readSlide(page)
    await reloadApp(page)
    await expect.poll(() => readSlide(page)).toEqual(before)
    await speaker.getByRole('button', { name: 'Back', exact: true }).click()
    await expect(heading(page)).toContainText('2 /')
    await expect(notes).toContainText(lesson.title)
  })

  await test.step('a phone joins at the same step, and gets the saved scenario too', async () => {
    await press(page, 'q')
    await expect(page.getByRole('img', { name: 'QR code' })).toBeVisible()
    const phone = await newIsolatedPage({ viewport: { width: 390, height: 844 }, isMobile: true })
    await phone.goto((await scanQrCode(page)) ?? '')
    await expect(stepPanel(phone)).toContainText(getStepText(lesson.id, 1))
    await stepPanel(phone).getByRole('button', { name: 'Back', exact: true }).click()
    await expect(stepPanel(phone)).toContainText('S3 leads.')
    await expect(clusterStage(phone)).toBeVisible()
  })
})

test('a lecture’s link opens with its title, and a clicker leads through its parts to the end @journey', async ({
  page,
}) => {
  const [first, last] = [getLesson('who-decides-who-leads'), getLesson('two-leaders')]
  const parts = [first, last].map(({ id }) => ({ kind: 'lesson', id, notes: '' }) as const)
  const firstCount = listLessonSteps(first.id).length
  const count = firstCount + listLessonSteps(last.id).length
  await page.clock.install()
  await openApp(page, `#/talk/${await encodeLectureLink({ name: 'Week 5', about: 'Read §5 first.', parts })}`)
  await expect(heading(page)).toHaveText('Week 5')
  await expect(page.getByRole('main')).toContainText('Read §5 first.')
  await expectNoAxeViolations(page, 'the title page')
  await press(page, 'PageDown')
  await expect(heading(page)).toHaveText(first.title)
  await press(page, 'p', ...`${firstCount}`, 'Enter')
  // The part ends with a goal, whose solution the clicker plays first.
  await press(page, 'PageDown')
  await runClockUntilVisible(page, page.locator('.goal-bar[data-phase=shown]'))
  await playToNextStep(page)
  await expect(heading(page)).toHaveText(`${last.title}${firstCount + 1} / ${count}`)
  await press(page, ...`${count}`, 'Enter', 'PageDown', 'PageDown', 'PageDown')
  await expect(stepPanel(page)).toContainText('The end')
  await expect(heading(page)).toContainText(`${count} / ${count}`)
})

test('a ready lecture starts with one click, and its outline, search and clicker stay in it', async ({
  page,
}) => {
  const figure8 = getLesson('is-a-majority-enough').title
  await openApp(page, '#/lectures')
  await page
    .getByRole('group', { name: 'Raft in 45 minutes' })
    .getByRole('button', { name: 'Present now' })
    .click()
  await expect(heading(page)).toHaveText('Raft in 45 minutes')
  const back = page.getByRole('button', { name: 'Back', exact: true })
  const place = await back.boundingBox()

  await press(page, 'Control+k')
  await page.getByRole('combobox').fill('Figure 8')
  await expect(page.getByRole('option').first()).toContainText('In this presentation')
  await press(page, 'Enter')
  await expect(heading(page)).toContainText(figure8)
  await expect(page).toHaveURL(/#\/talk\/raft-in-45-minutes\/\d+$/)
  expect(await back.boundingBox()).toEqual(place)

  const speaker = await openSpeakerWindow(page)
  await speaker.getByRole('button', { name: 'Outline', exact: true }).click()
  await dialogByTitle(speaker, 'Outline').locator('.lesson-outline-link').first().click()
  await expect(heading(page)).toHaveText(/\D1 \/ \d+$/)
  await speaker.close()

  await test.step('a scenario that the lecture lacks is a detour', async () => {
    const before = await readSlide(page)
    await runCommand(page, 'A lossy network')
    await expect(heading(page)).toContainText('A lossy network')
    await press(page, 'PageUp')
    await expect.poll(() => readSlide(page)).toEqual(before)
  })

  // A slider would otherwise take the clicker's keys.
  await page.getByRole('slider').focus()
  await press(page, 'PageUp')
  await expect(heading(page)).toHaveText('Raft in 45 minutes')
  await page.getByRole('button', { name: 'Outline' }).click()
  await page.getByRole('button', { name: figure8, exact: true }).click()
  await expect(heading(page)).toContainText(figure8)
})
