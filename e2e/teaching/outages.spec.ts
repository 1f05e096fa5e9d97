import { getWhatIfQuestion } from '#content/lessons/testing/lesson-text.ts'
import { splitOffTitle } from '#content/narration/split-off-title.ts'
import { findTextSmallerThan, openApp, press } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { chooseLessonOption } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const REMEDY = getWhatIfQuestion('partial-connectivity', 8)
const POSTMORTEM_URL = 'https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/'

test('an outage cites its source on the page, in present mode and in print', async ({ page }) => {
  await openApp(page, '#/learn')
  await page.getByRole('link', { name: 'Outages' }).click()
  const card = page.getByRole('link', { name: /^Partial connectivity/ })
  await expect(card).toContainText('Cloudflare')
  await expectNoAxeViolations(page, 'the list of outages')
  await card.click()
  await expect(page.getByRole('link', { name: /^A Byzantine failure/ })).toHaveAttribute(
    'href',
    POSTMORTEM_URL,
  )
  await expectNoAxeViolations(page, 'an outage', '[aria-label="Current step"]')
  await press(page, 'p')
  await expect(page.getByRole('link', { name: 'Cloudflare', exact: true })).toBeInViewport({ ratio: 1 })
  await expect.poll(() => findTextSmallerThan(page, 20)).toEqual([])
  await press(page, 'Escape')
  await chooseLessonOption(page, 'Print / PDF')
  await expect(page).toHaveURL(/#\/print\/learn\/partial-connectivity$/)
  await expect(page.getByRole('link', { name: /^A Byzantine failure/ })).toHaveAttribute(
    'href',
    POSTMORTEM_URL,
  )
  await expect(page.locator('.print-sheets')).toContainText(
    splitOffTitle(REMEDY.reply)[0].replaceAll('**', ''),
  )
})
