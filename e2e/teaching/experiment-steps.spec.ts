import type { Page } from '@playwright/test'
import { splitOffTitle } from '#content/narration/split-off-title.ts'
import { anyOf, sourceText } from '#dev/testing/source-text.ts'
import { DEFAULT_EXPERIMENT } from '#tools/experiments/model/built-in.ts'
import { encodeExperimentLink } from '#tools/experiments/model/experiment-file.ts'
import { openApp, press, stepPanel } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { playToNextStep, saveLesson } from '../support/lessons.ts'
import { openSpeakerWindow, slideCounter } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

test.use({ viewport: { width: 1280, height: 720 } })

const OWN = { ...DEFAULT_EXPERIMENT, title: 'My timeouts', runs: 20, vary: DEFAULT_EXPERIMENT.vary.slice(-2) }

const plot = (page: Page) => page.getByRole('slider', { name: /^Plot/ })

/** The first sentence of a step without a title heads its slide. */
const expectSlideToSay = (page: Page, text: string) =>
  expect(stepPanel(page)).toContainText(splitOffTitle(text).join(''))

test('a lesson shows experiments and their runs with a clicker, in the speaker window and in print', async ({
  page,
}) => {
  await page.clock.install()
  const source = await encodeExperimentLink(OWN)
  const id = await saveLesson(
    page,
    `---\ntitle: Week 3\n---\n\n## Timeouts\n> experiment: ${source}\n\nLook at the **tail**.\n\n## A leader\n> at: 400 ms\n\nS3 leads.\n`,
  )
  await page.goto(`/#/experiments/${source}`)
  await expect(plot(page)).toBeVisible()
  await page.getByRole('button', { name: 'Export' }).click()
  await page.getByRole('menuitem', { name: 'Week 3' }).click()
  await expect(page).toHaveURL(new RegExp(`#/write/${id}`))

  await openApp(page, `#/learn/${id}`)
  await expect(stepPanel(page)).toHaveText('Look at the tail.')
  await press(page, 'p')
  await expect(stepPanel(page)).toContainText('Look at the tail.')
  await expect(page.getByText('40 of 40 runs')).toBeVisible()
  await expectNoAxeViolations(page, 'an experiment in present mode')
  const median = (await page.locator('td[data-statistic=Median]').first().textContent()) ?? ''
  const speaker = await openSpeakerWindow(page)
  await expect(speaker.getByRole('table')).toContainText(median)
  await page.bringToFront()

  await test.step('watch a run, and step off its end or its start to return', async () => {
    const metric = 'Time without a leader'
    const typical = page.getByRole('button', { name: /^Typical run/ }).first()
    await typical.click()
    await expectSlideToSay(page, sourceText('measurementStarts', { metric }))
    await playToNextStep(page)
    await expectSlideToSay(page, sourceText('measurementEnds', { metric, value: median }))
    await press(page, 'PageDown')
    await typical.click()
    await expectSlideToSay(page, sourceText('measurementStarts', { metric }))
    await press(page, 'PageUp')
    await expect(slideCounter(page)).toContainText(' 1 / 3')
  })

  await plot(page).press('PageDown')
  await expect(slideCounter(page)).toContainText(' 2 / 3')
  await speaker.getByRole('button', { name: 'Back', exact: true }).click()
  await expect(plot(page)).toBeVisible()
  await speaker.close()

  await press(page, 'Escape')
  await page.goto(`/#/print/learn/${id}`)
  await expect(page.getByRole('button', { name: 'Print' })).toBeEnabled({ timeout: 60_000 })
  await expect(page.getByRole('img', { name: /^Plot/ })).toHaveCount(2)
  await expect(page.getByRole('table', { name: 'Time without a leader' }).first()).toContainText(median)

  await page.goto(`/embed.html#/learn/${id}`)
  await expect(page.getByRole('table', { name: 'Time without a leader' })).toContainText(median)
  await expect(page.locator('.server')).toHaveCount(0)
})

test('a lesson reports a damaged experiment, and goes on to the next', async ({ page }) => {
  const id = await saveLesson(
    page,
    `---\ntitle: Week 3\n---\n\n## Damaged\n> experiment: e1.damaged\n\nLook.\n\n## Intact {#intact}\n> experiment: ${await encodeExperimentLink(OWN)}\n\nLook again.\n`,
  )
  await openApp(page, `#/learn/${id}`)
  await expect(page.getByRole('main').getByRole('alert')).toContainText(
    anyOf(sourceText('experimentLinkIncomplete'), sourceText('noSuchExperiment')),
  )
  await page.getByRole('button', { name: 'Next' }).click()
  await page
    .getByRole('button', { name: /^Worst run/ })
    .first()
    .click()
  await page.getByRole('button', { name: 'Back to the experiment' }).click()
  await expect(plot(page)).toBeVisible()
  await expect(page).toHaveURL(/\/intact$/)
  await expectNoAxeViolations(page, 'an experiment in a lesson')
})
