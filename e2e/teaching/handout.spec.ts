import { dialogByTitle, waitForCluster } from '../support/app.ts'
import { expect, test } from '../support/test.ts'

test('lessons and scenarios can be printed as handouts', async ({ page }) => {
  await page.goto('/#/learn/two-leaders/2')
  await page.getByRole('button', { name: 'Print as a hand-out' }).click()
  const paper = page.getByRole('article')
  await expect(paper.getByRole('heading', { name: '3 · Can there be two leaders?' })).toBeVisible()
  // The lesson has seven steps and two solutions.
  await expect(paper.getByRole('listitem').filter({ has: page.locator('.stage') })).toHaveCount(7)
  await expect(
    paper.getByRole('listitem').filter({ hasText: 'S5’s. S5 reaches three of five' }),
  ).toBeVisible()
  const pdf = (await page.pdf({ format: 'A4' })).toString('latin1')
  expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(4)
  await page.getByRole('button', { name: 'Back' }).click()
  await expect(page.getByText('Does S1 stop leading?')).toBeVisible()

  await page.goto('/#/scenario/figure-8')
  await waitForCluster(page)
  await page.getByRole('button', { name: 'Share', exact: true }).click()
  await dialogByTitle(page, 'Share').getByRole('button', { name: 'Hand-out' }).click()
  await expect(paper.getByRole('heading', { name: 'Figure 8' })).toBeVisible()
  await expect(paper.getByRole('img', { name: 'QR code' })).toBeVisible()
})
