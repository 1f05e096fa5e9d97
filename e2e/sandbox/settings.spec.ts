import { sourceText } from '#tooling/testing/source-text.ts'
import {
  chooseClusterOption,
  clickPause,
  clickPlay,
  currentEventRows,
  dialogByTitle,
  leaderButton,
  openApp,
  openPanelTab,
} from '../support/app.ts'
import { expect, test } from '../support/test.ts'

test('a heartbeat slower than the election timeout shows a warning, takes effect, and can be undone', async ({
  page,
}) => {
  await openApp(page)
  await openPanelTab(page, 'Events')
  await expect(leaderButton(page)).toBeVisible()
  await clickPause(page)
  await chooseClusterOption(page, 'Settings')
  const settings = dialogByTitle(page, 'Settings')
  const heartbeat = settings.getByRole('textbox', { name: 'Heartbeat interval' })
  const defaultValue = await heartbeat.inputValue()
  await heartbeat.fill('400')
  const sentence = sourceText('slowHeartbeatWarning', { interval: '400 ms', timeout: '150 ms' })
  await expect(settings.getByText(sentence)).toBeVisible()
  await heartbeat.press('Enter')
  await expect(settings.getByRole('button', { name: /warning/ })).toBeVisible()
  await expect(currentEventRows(page)).toContainText('heartbeat interval 400.0 ms')

  await test.step('playback works with the dialog open, and followers depose the leader', async () => {
    await clickPlay(page)
    await expect(page.getByText(/^Term ([3-9]|\d\d)/)).toBeVisible({ timeout: 20_000 })
    await clickPause(page)
  })
  await page.keyboard.press('Control+z')
  await expect(heartbeat).toHaveValue(defaultValue)
  await expect(settings.getByText(sentence)).toBeHidden()
  await page.keyboard.press('Control+Shift+z')
  await expect(heartbeat).toHaveValue('400')
  await settings.getByRole('button', { name: 'Reset this page' }).click()
  await expect(heartbeat).toHaveValue(defaultValue)
  await expect(settings.getByText('No warnings')).toBeVisible()
})

test('a slider commits its value on release, and out-of-range input is rejected', async ({ page }) => {
  await openApp(page)
  await openPanelTab(page, 'Events')
  await clickPause(page)
  await chooseClusterOption(page, 'Settings')
  const settings = dialogByTitle(page, 'Settings')
  const loss = settings.getByRole('slider', { name: 'Loss' })
  await loss.focus()
  await page.keyboard.press('End')
  await expect(settings.getByText(sourceText('totalLossWarning'))).toBeVisible()
  await page.keyboard.press('Enter')
  await expect(settings.getByRole('textbox', { name: 'Loss' })).toHaveValue('100')
  await expect(currentEventRows(page)).toContainText('loss 100%')
  const timeout = settings.getByRole('textbox', { name: 'RPC timeout' })
  await timeout.fill('0')
  await expect(settings.getByRole('alert')).toHaveText(
    sourceText('settingOutOfRange', { min: '1 ms', max: '60,000 ms' }),
  )
  await expect(timeout).toHaveAttribute('aria-invalid', 'true')
})
