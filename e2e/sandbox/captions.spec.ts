import { serverButton } from '../support/app.ts'
import { expect, test } from '../support/test.ts'

test('a caption describes the displayed state, not the state at the time of its event', async ({ page }) => {
  await page.goto('/#/learn/when-is-a-command-safe/4')
  await expect(serverButton(page, 1, 'leader')).toBeVisible()
  await page.getByRole('button', { name: 'Try it yourself' }).click()
  const now = page.getByRole('region', { name: 'Now' })
  await expect(now).toContainText('C1 knows that put x 5 is done.')
  await now.getByRole('button', { name: 'Why?' }).click()
  await expect(now).toContainText('Entry 1 is committed.')
  await now.getByRole('button', { name: 'Why?' }).click()
  await expect(now).toContainText('A majority has stored it now.')
})
