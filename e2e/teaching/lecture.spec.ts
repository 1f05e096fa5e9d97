import type { Page } from '@playwright/test'
import { sourceText } from '#tooling/testing/source-text.ts'
import {
  clusterStage,
  dialogByTitle,
  jumpTo,
  libraryScenarioWithoutTour,
  openApp,
  readTimeMs,
  runCommand,
  scenarioLinkAt,
  serverButton,
  tourBar,
} from '../support/app.ts'
import { findQuestionStep, getLesson, listLessonSteps, waitForTourStep } from '../support/lessons.ts'
import { openSpeakerWindow } from '../support/presentation.ts'
import { scanQrCode } from '../support/qr-code.ts'
import { expect, test } from '../support/test.ts'

test.use({ viewport: { width: 1280, height: 720 } })

const heading = (page: Page) => page.getByRole('heading', { level: 1 })
const stepText = (page: Page) => tourBar(page).locator('[aria-live=polite]')
async function waitForStepText(page: Page): Promise<void> {
  await waitForTourStep(page)
  await expect(stepText(page)).toHaveText(/\w/)
}
const readStepText = async (page: Page): Promise<string> =>
  `${await heading(page).textContent()} ${await tourBar(page).textContent()}`

/** Adds a two-step tour to a library scenario: one step at `ms` and one at the next intervention. */
async function writeTour(page: Page, scenario: string, ms: number, texts: readonly [string, string]) {
  await openApp(page, await scenarioLinkAt(libraryScenarioWithoutTour(scenario), ms))
  for (const [i, text] of texts.entries()) {
    if (i > 0) {
      await jumpTo(page, 'Next intervention')
      await expect.poll(() => readTimeMs(page)).toBeGreaterThan(ms)
    }
    await runCommand(page, 'Add a tour step here')
    const field = dialogByTitle(page, 'Your tour').getByLabel('Step text')
    await expect(field).toBeFocused()
    await field.fill(text)
    await page.keyboard.press('Escape')
  }
}

test('a lecture of three lessons and two saved scenarios can be created and presented with a clicker', async ({
  page,
  newIsolatedPage,
}) => {
  test.slow()
  await writeTour(page, 'leader-crash', 245, ['S3 leads.', 'Now S3 crashes.'])
  await writeTour(page, 'minority-leader', 200, ['All is well.', 'Now the network splits.'])

  await page.goto('/#/lectures')
  await page.getByRole('button', { name: 'New lecture' }).click()
  await page.getByLabel('Title', { exact: true }).fill('Raft, week 5')
  await page.getByLabel('Description').fill('How servers agree. And what goes wrong.')
  const add = page.getByRole('region', { name: 'Add a part' })
  const choose = (name: string) => add.getByRole('button', { name }).click()
  for (const id of ['who-decides-who-leads', 'two-ask-at-once', 'when-is-a-command-safe'])
    await choose(getLesson(id).title)
  await choose('Your own')
  await choose('A leader in the minority')
  await choose('The leader crashes')
  const parts = page.getByRole('list', { name: 'Parts' }).getByRole('listitem')
  await expect(parts).toHaveCount(5)
  await page.getByRole('button', { name: 'Move “The leader crashes” up' }).click()
  await page.getByRole('button', { name: 'Notes for “The leader crashes”' }).click()
  await page
    .getByRole('textbox', { name: 'Notes for “The leader crashes”' })
    .fill('Ask who was here last week.')

  await page.getByRole('button', { name: 'Present now' }).click()
  await expect(heading(page)).toHaveText('Raft, week 5')
  await page.keyboard.press('PageDown')
  await waitForStepText(page)
  const speaker = await openSpeakerWindow(page)
  const notes = speaker.getByRole('complementary', { name: 'Notes' })
  await expect(notes).toContainText(getLesson('who-decides-who-leads').title)
  await page.bringToFront()

  /** Presses a clicker key and waits for the screen to change. */
  const press = async (key = 'PageDown') => {
    // A press that skips ahead ends the animation but leaves the text as it is.
    const readScreen = () => Promise.all([readStepText(page), page.locator('[data-animating]').count()])
    const before = await readScreen()
    await page.keyboard.press(key)
    await expect.poll(readScreen).not.toEqual(before)
  }
  const stepCount = Number((await heading(page).textContent())?.split('/')[1])
  const expectStep = (step: number) => expect(heading(page)).toContainText(`${step} / ${stepCount}`)
  // The first press answers the opening question.
  await press()
  await press()
  await expectStep(2)
  await waitForStepText(page)

  await test.step('experiment live and return to the step', async () => {
    const before = await readStepText(page)
    await page.keyboard.press('x')
    await serverButton(page, 1).click()
    await expect(tourBar(page)).toContainText(sourceText('leftTour'))
    await expect(notes).toContainText(sourceText('speakerLeftTour'))
    await expect(serverButton(speaker, 1, 'crashed')).toBeVisible()
    await press('PageUp')
    await waitForStepText(page)
    expect(await readStepText(page)).toBe(before)
  })

  await test.step('a reload keeps the step and the connection to the speaker window', async () => {
    const before = await readStepText(page)
    await page.reload()
    await waitForStepText(page)
    expect(await readStepText(page)).toBe(before)
    await speaker.getByRole('button', { name: /^(Next|Show the answer)$/ }).click()
    await expect.poll(() => readStepText(page)).not.toBe(before)
  })

  await test.step('click through to the end', async () => {
    let presses = 0
    while (!(await tourBar(page).textContent())?.includes('The end')) {
      await press()
      expect(++presses).toBeLessThan(3 * stepCount)
    }
    const end = await readStepText(page)
    for (let i = 0; i < 3; i++) await page.keyboard.press('PageDown')
    expect(await readStepText(page)).toBe(end)
    await expectStep(stepCount)
  })

  await test.step('a phone joins at the same step', async () => {
    const customStep = stepCount - 2
    for (const digit of String(customStep)) await page.keyboard.press(digit)
    await page.keyboard.press('Enter')
    await expectStep(customStep)
    await expect(tourBar(page)).toContainText('Now S3 crashes.')
    await expect(notes).toContainText('Ask who was here last week.')
    await page.keyboard.press('q')
    await expect(page.getByRole('img', { name: 'QR code' })).toBeVisible()
    const phone = await newIsolatedPage({
      viewport: { width: 390, height: 844 },
      isMobile: true,
      hasTouch: true,
    })
    await phone.goto((await scanQrCode(page)) ?? '')
    await phone.getByRole('link', { name: /Join|Start/ }).click()
    await expect(tourBar(phone)).toContainText('Now S3 crashes.')
    await expect(clusterStage(phone)).toBeVisible()
  })
})

test('a ready lecture starts with one click, and its outline, search and clicker stay in it', async ({
  page,
}) => {
  test.slow()
  const figure8 = getLesson('is-a-majority-enough').title
  await page.goto('/#/lectures')
  await page
    .getByRole('group', { name: 'Raft in 45 minutes' })
    .getByRole('button', { name: 'Present now' })
    .click()
  await expect(heading(page)).toHaveText('Raft in 45 minutes')
  const back = page.getByRole('button', { name: 'Back', exact: true })
  const place = await back.boundingBox()

  await page.keyboard.press('Control+k')
  await page.getByRole('combobox').fill('Figure 8')
  await expect(page.getByRole('option').first()).toContainText('In this presentation')
  await page.keyboard.press('Enter')
  await expect(heading(page)).toContainText(figure8)
  await expect(page).toHaveURL(/#\/talk\/raft-in-45-minutes\/\d+$/)
  expect(await back.boundingBox()).toEqual(place)

  const speaker = await openSpeakerWindow(page)
  await speaker.getByRole('button', { name: 'Outline', exact: true }).click()
  await dialogByTitle(speaker, 'Outline').locator('.tour-outline-link').first().click()
  await expect(heading(page)).toHaveText(/\D1 \/ \d+$/)
  await speaker.close()

  await test.step('a scenario that the lecture lacks is a detour', async () => {
    await waitForStepText(page)
    const before = await readStepText(page)
    await runCommand(page, 'A leader in the minority')
    await expect(heading(page)).toContainText('A leader in the minority')
    await waitForStepText(page)
    await page.keyboard.press('PageUp')
    await expect.poll(() => readStepText(page)).toBe(before)
  })

  // A slider would otherwise take the clicker's keys.
  await page.getByRole('slider').focus()
  await page.keyboard.press('PageUp')
  await expect(heading(page)).toHaveText('Raft in 45 minutes')
  await page.getByRole('button', { name: 'Outline' }).click()
  await page.getByRole('button', { name: figure8, exact: true }).click()
  await expect(heading(page)).toContainText(figure8)
})

test('after a live crash, the clicker returns to an ordinary step or to the start of a goal', async ({
  page,
}) => {
  const lesson = 'raft-in-ten-minutes'
  const leader = clusterStage(page).getByRole('button', { name: /^S\d, leader/ })
  const crashAt = async (step: number) => {
    await page.keyboard.type(`${step}\n`)
    await expect(heading(page)).toContainText(`${step} /`)
    await waitForStepText(page)
    const before = await readStepText(page)
    await page.keyboard.press('x')
    await leader.click()
    await expect(leader).toBeHidden()
    return before
  }
  await page.goto('/#/talk/raft-in-45-minutes/2')
  await page.getByRole('button', { name: 'Present' }).click()
  const ordinary = listLessonSteps(lesson).findIndex(({ question }) => question === null) + 1
  for (const [step, key] of [
    [ordinary, 'PageDown'],
    [ordinary, 'PageUp'],
    [findQuestionStep(lesson, 'goal'), 'PageUp'],
  ] as const) {
    const before = await crashAt(step)
    await page.keyboard.press(key)
    await expect(leader).toBeVisible()
    await expect.poll(() => readStepText(page)).toBe(before)
  }
})
