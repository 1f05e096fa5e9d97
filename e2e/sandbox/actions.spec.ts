import { actionBar, leaderButton, openApp, serverButton } from '../support/app.ts'
import { expect, test } from '../support/test.ts'

test.use({ viewport: { width: 1366, height: 650 } })

test('five clicks split the network, write on both sides, heal it and replay the repair @journey', async ({
  page,
}) => {
  const button = (name: string | RegExp) => actionBar(page).getByRole('button', { name })
  await openApp(page)
  const place = await button('Split the network').boundingBox()
  await button('Split the network').click()
  await button('Send to S3').click()
  await button(/^Send to (?!S3)/).click()
  expect(await button('Heal the network').boundingBox()).toEqual(place)
  await button('Heal the network').click()

  await expect(button('Retry x←1')).toBeVisible()
  await expect(leaderButton(page)).toHaveCount(1)
  expect(await button('Replay the repair').boundingBox()).toEqual(place)
  await button('Replay the repair').click()
  await expect(button('Retry x←1')).toBeHidden()
  await expect(button('Retry x←1')).toBeVisible({ timeout: 30_000 })
  await page.mouse.move(0, 0)
  await expect(button('Split the network')).toBeVisible({ timeout: 30_000 })
})

test('a crashed leader is restarted from the same button, which keeps the focus', async ({ page }) => {
  await openApp(page)
  await actionBar(page).getByRole('button', { name: 'Crash the leader' }).press('Enter')
  await expect(serverButton(page, 3, 'crashed')).toBeVisible()
  await expect(actionBar(page).getByRole('button', { name: 'Restart S3' })).toBeFocused()
  await page.keyboard.press('Enter')
  await expect(serverButton(page, 3, 'follower')).toBeVisible()
})
