import { expectNoAxeViolations } from './is-clean.ts'
import { expect, test } from './visit.ts'

test('the trace guide offers a logging snippet to copy and documents the format', async ({
  page,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.goto('/#/trace')
  await page.getByRole('button', { name: 'Python' }).click()
  await page.getByRole('button', { name: 'Copy' }).first().click()
  await expect(page.getByText('Copied')).toBeVisible()
  expect(await page.evaluate(() => navigator.clipboard.readText())).toContain('def trace(server, event')
  await page.getByText('All about the format').click()
  await expect(page.getByRole('cell', { name: 'logFrom' })).toBeVisible()
  await expectNoAxeViolations(page, 'the whole format')
})
