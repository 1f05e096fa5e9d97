import { anyOf, sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import { findTextSmallerThan, openApp, runCommand } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { getStepText, getWhatIfQuestion } from '../support/lessons.ts'
import { expect, test } from '../support/test.ts'

const REMEDY = getWhatIfQuestion('partial-connectivity', 8)
const POSTMORTEM_URL = 'https://blog.cloudflare.com/a-byzantine-failure-in-the-real-world/'

test('an outage cites its source, says what was simplified and compares the remedy', async ({ page }) => {
  test.slow()
  await page.goto('/#/learn')
  await page.getByRole('link', { name: 'Outages' }).click()
  const card = page.getByRole('link', { name: /^Partial connectivity/ })
  await expect(card).toContainText('Cloudflare')
  await expectNoAxeViolations(page, 'the list of outages')
  await card.click()
  await expect(page.getByRole('link', { name: /^A Byzantine failure/ })).toHaveAttribute(
    'href',
    POSTMORTEM_URL,
  )
  await expectNoAxeViolations(page, 'an outage')
  await page.keyboard.press('2')
  await expect(page.getByText(getStepText('partial-connectivity', 2))).toBeVisible()
  await page.keyboard.press('8')
  await expect(page.getByRole('heading', { name: REMEDY.text })).toBeVisible()
  await page.getByRole('button', { name: 'Compare runs', exact: true }).click()
  const pane = (name: string) => page.getByRole('region', { name, exact: true })
  await expect(pane('Original')).toContainText(
    anyOf(
      sourcePattern('stepsDownForTerm', { server: 'S3' }),
      sourceText('stepsDownSummary', { server: 'S3' }),
    ),
    {
      timeout: 20_000,
    },
  )
  await expect(pane('What if')).toContainText(sourceText('remainsLeader', { leader: 'S3' }))
})

test('the palette and the course search lead to an outage', async ({ page }) => {
  const title = page.getByRole('heading', { level: 1 })
  await openApp(page)
  await runCommand(page, 'without fsync')
  await expect(title).toHaveText('Writes lost without fsync')
  await expect(page.getByText(getStepText('writes-lost-without-fsync', 1))).toBeVisible()
  await page.keyboard.press('5')
  await expect(page.getByText('C1: get x → there is no x')).toBeVisible()
  await page.goto('/#/learn')
  await page.getByRole('searchbox').fill('cockroach')
  await page.getByRole('list', { name: 'Search results' }).getByRole('link').first().click()
  await expect(title).toHaveText('A stalled leader disk')
})

test('present mode and the handout cite an outage’s sources', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await page.goto('/#/learn/partial-connectivity')
  await page.getByRole('button', { name: 'Present' }).click()
  await expect(page.getByRole('link', { name: 'Cloudflare', exact: true })).toBeInViewport({ ratio: 1 })
  await expect.poll(() => findTextSmallerThan(page, 20)).toEqual([])
  await page.goto('/#/handout/learn/partial-connectivity')
  await expect(page.getByRole('link', { name: /^A Byzantine failure/ })).toHaveAttribute(
    'href',
    POSTMORTEM_URL,
  )
  await expect(page.locator('.handout-solutions')).toContainText(REMEDY.reply)
})
