import type { Page } from '@playwright/test'
import { inOrder, sourcePattern, sourceText } from '#tooling/testing/source-text.ts'
import {
  expectPaused,
  logGrid,
  openApp,
  playheadSlider,
  scenarioLinkAt,
  scenarioWithServers,
  serverButton,
  tourBar,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { openSpeakerWindow } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

// The speaker window, which controls the presentation in the audience window.

async function presentWithSpeakerWindow(page: Page): Promise<Page> {
  await page.getByRole('button', { name: 'Present', exact: true }).click()
  const speaker = await openSpeakerWindow(page)
  await expect(serverButton(speaker, 1)).toBeVisible()
  return speaker
}

test('the speaker sees who can win before the audience does', async ({ page }) => {
  await page.goto('/#/learn/is-a-majority-enough/4')
  const speaker = await presentWithSpeakerWindow(page)
  const answer = speaker.getByRole('region', { name: 'Answer' })
  await expect(answer).toContainText(inOrder(sourceText('answerNotShown'), sourcePattern('canWin')))
  await expect(tourBar(page).getByRole('listitem')).toHaveCount(0)
  await expectNoAxeViolations(speaker, 'the speaker window')
  const predicted = await answer.getByRole('listitem').allTextContents()

  await speaker.getByRole('button', { name: 'Show the answer', exact: true }).click()
  await expect(tourBar(page).getByRole('listitem')).toHaveCount(4)
  for (const result of await tourBar(page).getByRole('listitem').allTextContents())
    expect(predicted).toContain(result.replace(/^S\d/, '$& '))
  await expect(answer).not.toContainText(sourceText('answerNotShown'))
})

test('the speaker window shows the logs, and its commands act on the audience window', async ({ page }) => {
  test.slow()
  await openApp(page, await scenarioLinkAt(scenarioWithServers(5, { clientRate: 20 }), 400))
  await expectPaused(page)
  const speaker = await presentWithSpeakerWindow(page)
  const lastEntry = logGrid(page).getByRole('gridcell', { name: /^S1,/ }).last()
  const name = (await lastEntry.getAttribute('aria-label')) ?? ''
  await expect(logGrid(speaker).getByRole('gridcell', { name })).toBeVisible()

  const commands = speaker.getByRole('region', { name: 'Commands' })
  const command = (name: string | RegExp) => commands.getByRole('button', { name, exact: true })
  await expect(command('Undo')).toBeDisabled()
  await command('S2').click()
  await command('Crash').click()
  await expect(serverButton(page, 2, 'crashed')).toBeVisible()
  await command('Undo').click()
  await expect(serverButton(page, 2, 'follower')).toBeVisible()
  await expect(serverButton(speaker, 2, 'follower')).toBeVisible()

  await command('Next event').click()
  await expect(playheadSlider(page)).not.toHaveAttribute('aria-valuenow', '400.0')

  await command('Show or hide the variables').click()
  await expect(page.getByRole('table', { name: 'Variables' })).toBeVisible()

  await command('Type a client command').click()
  await speaker.getByRole('textbox', { name: 'Command' }).fill('put q 1')
  await speaker.keyboard.press('Enter')
  await command('Play or pause').click()
  await command('Show or hide the state machines').click()
  await expect(page.getByRole('columnheader', { name: 'q', exact: true })).toBeVisible({ timeout: 20_000 })

  await commands.getByRole('searchbox').fill('ask about')
  await expect(command('Undo')).toBeHidden()
  await command('Ask about this moment').click()
  await expect(page.getByRole('dialog')).toBeVisible()
  await speaker.getByRole('button', { name: 'Close the dialog on the projector' }).click()
  await expect(page.getByRole('dialog')).toBeHidden()
})
