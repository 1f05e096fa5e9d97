import type { Page } from '@playwright/test'
import { DEFAULT_EXPERIMENT } from '#features/experiments/model/built-in.ts'
import { encodeExperimentLink } from '#features/experiments/model/experiment-file.ts'
import { encodeLectureLink } from '#services/compatibility/lecture-format.ts'
import { anyOf, sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import { openApp, press, stepPanel } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { playToNextStep } from '../support/lessons.ts'
import { openSpeakerWindow } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

test.use({ viewport: { width: 1280, height: 720 } })

const OWN = { ...DEFAULT_EXPERIMENT, title: 'My timeouts', runs: 20, vary: DEFAULT_EXPERIMENT.vary.slice(-2) }

const position = (page: Page) => page.locator('.presentation-position')
const plot = (page: Page) => page.getByRole('slider', { name: /^Plot/ })

test('a lecture shows experiments and their runs with a clicker, in the speaker window and in the handout', async ({
  page,
}) => {
  await page.clock.install()
  const link = `/#/experiments/${await encodeExperimentLink(OWN)}`
  await page.goto(link)
  await expect(plot(page)).toBeVisible()
  await page.getByRole('button', { name: 'Export' }).click()
  await page.getByRole('menuitem', { name: 'New lecture' }).click()
  const add = page.getByRole('region', { name: 'Add a part' })
  await add.getByRole('button', { name: 'Scenarios', exact: true }).click()
  await add.getByRole('button', { name: 'The leader crashes' }).click()
  await add.getByRole('button', { name: 'Experiments' }).click()
  await add.getByRole('button', { name: /PreVote/ }).click()
  await page.getByRole('button', { name: /^Remove.*PreVote/ }).click()
  const field = add.getByLabel('Link to your own experiment')
  await field.fill(link.slice(0, -9))
  await field.press('Enter')
  await expect(add.getByRole('alert')).toContainText(sourceText('experimentLinkIncomplete'))
  await field.fill(`https://example.org${link}`)
  await field.press('Enter')
  await expect(page.getByRole('list', { name: 'Parts' }).getByRole('listitem')).toHaveCount(3)
  await expectNoAxeViolations(page, 'the picker')
  const editor = page.url()

  await page.getByRole('button', { name: 'Present now' }).click()
  await expect(page.getByText('40 of 40 runs')).toBeVisible()
  await expectNoAxeViolations(page, 'an experiment in present mode')
  const median = (await page.locator('td[data-statistic=Median]').first().textContent()) ?? ''
  const speaker = await openSpeakerWindow(page)
  await expect(speaker.getByRole('table')).toContainText(median)
  await page.bringToFront()

  await test.step('watch a run, and step off its end or its start to return', async () => {
    const typical = page.getByRole('button', { name: /^Typical run/ }).first()
    await typical.click()
    await expect(stepPanel(page)).toContainText(sourcePattern('measurementStarts'))
    await playToNextStep(page)
    await expect(stepPanel(page)).toContainText(
      sourceText('measurementEnds', { metric: 'Time without a leader', value: median }),
    )
    await press(page, 'PageDown')
    await typical.click()
    await expect(stepPanel(page)).toContainText(sourcePattern('measurementStarts'))
    await press(page, 'PageUp')
    await expect(position(page)).toHaveText(/My timeouts1 \//)
  })

  await plot(page).press('PageDown')
  await expect(position(page)).toHaveText(/The leader crashes2 \//)
  await speaker.getByRole('button', { name: 'Back', exact: true }).click()
  await expect(plot(page)).toBeVisible()
  await speaker.close()

  await press(page, 'Escape')
  await page.goto(editor)
  await page.getByRole('button', { name: 'Handout' }).click()
  await expect(page.getByRole('button', { name: 'Print' })).toBeEnabled({ timeout: 60_000 })
  await expect(page.getByRole('img', { name: /^Plot/ })).toHaveCount(2)
  await expect(page.getByRole('table', { name: 'Time without a leader' }).first()).toContainText(median)
})

test('a shared lecture skips an unknown experiment and reports a damaged one', async ({ page }) => {
  const sources = ['no-such-experiment', 'e1.damaged', (await encodeExperimentLink(OWN)) ?? '']
  const parts = sources.map((source) => ({ kind: 'experiment', source, title: '', notes: '' }) as const)
  await openApp(page, `#/talk/${await encodeLectureLink({ name: '', about: '', parts })}`)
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
  await expect(page).toHaveURL(/\/2$/)
  await expectNoAxeViolations(page, 'an experiment in a lecture')
})
