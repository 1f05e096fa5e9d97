import type { Locator, Page } from '@playwright/test'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import {
  chooseAction,
  chooseClusterOption,
  click,
  expectPaused,
  findTextSmallerThan,
  openApp,
  openPaused,
  press,
  readTimeMs,
  runCommand,
  serverButton,
  speedUp,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible, saveLesson } from '../support/lessons.ts'
import { encodeLessonId, openSpeakerWindow, presentLesson } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

// Elect, Split the vote and Crash during a write, in each view that offers them.

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
/** Locates a sentence on screen, and not in a live region. */
const sentence = (page: Page, text: string) =>
  page.getByText(text).and(page.locator(':not(.visually-hidden)')).first()

const LESSON = `---
title: Directed
---

\`\`\`scenario
servers: 3
script: [0 ms: time-out S1]
\`\`\`

## S1 leads
> at: 200 ms

## Your turn
> goal: {leaders: [S2]}
> allow: [time-out]
> solution: [time-out S2]

### Make S2 the leader.

It had to time out first.
`

test('Figure 8 takes 19 clicks from the home page, and none is lost if they come at once', async ({
  page,
}) => {
  await page.clock.install()
  await openApp(page)
  let clicks = 0
  const use = async (...targets: Locator[]) => {
    for (const target of targets) await target.click()
    clicks += targets.length
  }
  const elect = (id: number) => use(serverButton(page, id), button(page, `Elect S${id}`))
  const crash = (...ids: number[]) =>
    use(
      button(page, 'More actions'),
      page.getByRole('menuitem', { name: 'Crash during a write…' }),
      ...ids.map((id) => serverButton(page, id)),
      button(page, 'Send and crash'),
    )
  await use(page.locator('[data-action=send]'))
  await elect(1)
  await crash(2)
  await elect(5)
  await crash()
  await elect(1)
  await crash()
  await elect(5)
  await expect(button(page, 'More actions')).toContainText('queued')
  await speedUp(page)
  await runClockUntilVisible(page, serverButton(page, 5, 'leader.*term 5'))
  expect(clicks).toBe(19)
})

test('the keyboard and the search lead to a defeat, whose caption offers both ways on', async ({ page }) => {
  await page.clock.install()
  await openPaused(page, FRESH_SCENARIO, 300)
  await speedUp(page)
  await press(page, '3')
  await expect(button(page, 'Elect S3')).toHaveAttribute('aria-disabled', 'true')
  await press(page, 'Escape')
  await runCommand(page, 'Crash during a write')
  await press(page, '1', '2', '4', '4')
  await expect(page.locator('[aria-live]', { hasText: 'The entry will reach S1 and S2,' })).toBeAttached()
  await expect(page.locator('.server-tag')).toHaveCount(2)
  await expectNoAxeViolations(page, 'picking recipients')
  await press(page, 'Enter', '5', 'e')
  await runClockUntilVisible(
    page,
    page.locator('[aria-live]', { hasText: /S5 loses.*S1 and S2.*timers decide/ }),
  )
  await expectPaused(page)
  await click(button(page, 'Elect a server.'))
  await click(serverButton(page, 2))
  await runClockUntilVisible(page, serverButton(page, 2, 'leader'))
})

test('the speaker window splits the vote on a slide, and a goal offers no directed action', async ({
  page,
}) => {
  await presentLesson(page, await encodeLessonId(LESSON))
  const speaker = await openSpeakerWindow(page)
  await speedUp(speaker)
  await chooseAction(speaker, 'Crash the leader and split the vote')
  for (const window of [page, speaker])
    await expect(sentence(window, 'S2 and S3 split the vote')).toBeVisible()
  await expect(button(page, 'Play')).toBeAttached()
  expect(await findTextSmallerThan(page, 20)).toEqual([])
  await click(button(speaker, 'Elect a server.'))
  await click(serverButton(speaker, 3))
  await expect(serverButton(page, 3, 'leader')).toBeVisible()
  await speaker.close()

  await press(page, 'PageDown', 'PageDown')
  await expect(sentence(page, 'Make S2 the leader.')).toBeVisible()
  await click(serverButton(page, 2))
  await expect(button(page, 'Time out S2')).toBeVisible()
  await expect(button(page, 'Elect S2')).toHaveCount(0)
})

test('What if… and the lesson editor rest at an outcome', async ({ page }) => {
  await page.clock.install()
  await openPaused(page, FRESH_SCENARIO, 300)
  await speedUp(page)
  await chooseClusterOption(page, 'What if…')
  await chooseAction(page, 'Crash during a write…')
  // Either picture takes the pick.
  await click(page.getByRole('region', { name: 'Cluster, original' }).getByRole('button', { name: /^S2,/ }))
  await click(button(page, 'Send and crash'))
  await runClockUntilVisible(page, button(page, 'Play'))
  await expect(page.getByRole('region', { name: 'What if', exact: true })).toContainText('has reached S2.')
  await click(button(page, 'Keep this: What if'))

  await saveLesson(page, LESSON.split('## Your turn')[0] as string)
  await click(page.getByRole('button', { name: /S1 leads/ }))
  await chooseAction(page, 'Crash the leader and split the vote')
  await runClockUntilVisible(page, button(page, 'Play'))
  // The seek bar's value is throttled.
  await page.clock.runFor(1000)
  const restMs = await readTimeMs(page)
  await click(button(page, 'Add this moment'))
  await expect(page.getByRole('textbox').filter({ hasText: 'The votes stand at 1 to 1' })).toBeVisible()
  expect(await readTimeMs(page)).toBe(restMs)
})
