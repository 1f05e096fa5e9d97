import type { Page } from '@playwright/test'
import { findQuestionStep } from '#content/lessons/testing/lesson-text.ts'
import { inOrder, sourceText } from '#dev/testing/source-text.ts'
import {
  actionBar,
  chooseAction,
  click,
  logGrid,
  openApp,
  openPaused,
  playheadSlider,
  press,
  readTimeMs,
  reloadApp,
  runCommand,
  scenarioWithServers,
  serverButton,
  stepPanel,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible, saveLesson } from '../support/lessons.ts'
import {
  choosePresentationTool,
  encodeLessonId,
  openSpeakerWindow,
  presentLesson,
  slideCounter,
} from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

// The speaker window, which controls the presentation in the audience window.

async function presentWithSpeakerWindow(page: Page): Promise<Page> {
  await press(page, 'p')
  const speaker = await openSpeakerWindow(page)
  await expect(speaker.locator('.speaker-slide .slide')).toBeVisible()
  return speaker
}

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name })

const LESSON = await encodeLessonId(`---
title: Week 3
---

\`\`\`scenario
servers: 3
initial:
  - {currentTerm: 1, log: [1]}
  - {currentTerm: 1, log: [1]}
  - {currentTerm: 1, log: []}
\`\`\`

## The best logs win
> at: 0 ms
> ask: winners

### Who can win?

## A tie
> goal: {terms: {S1: 2, S2: 2}}
> allow: [time-out]
> solution: [time-out S1, time-out S2]

### Start two elections.

Both are in the same term.

## Last
> focus: text
`)

test('the speaker sees who can win before the audience does', async ({ page }) => {
  await openApp(page, `#/learn/${LESSON}`)
  const speaker = await presentWithSpeakerWindow(page)
  const answer = speaker.getByRole('region', { name: 'Answer' })
  const winners = sourceText('canWin', { winners: 'S1 and S2' })
  await expect(answer).toContainText(inOrder(sourceText('answerNotShown'), winners))
  const correctOptions = stepPanel(page).locator('[data-correct]')
  await expect(correctOptions).toHaveCount(0)
  await expectNoAxeViolations(speaker, 'the speaker window')

  await speaker.getByRole('button', { name: 'Show answer', exact: true }).click()
  for (const window of [page, speaker])
    await expect(stepPanel(window).locator('[data-correct]')).toHaveText(['S1', 'S2'])
  await expect(answer).not.toContainText(sourceText('answerNotShown'))
})

test('the pointer brings the audience window’s buttons back once the speaker window is closed', async ({
  page,
}) => {
  await openApp(page, `#/learn/${LESSON}`)
  const speaker = await presentWithSpeakerWindow(page)
  const moveAndReadActivity = async () => {
    await page.mouse.move(300, 200)
    await page.mouse.move(310, 200)
    return page.locator('.presentation').getAttribute('data-activity')
  }
  expect(await moveAndReadActivity()).toBe('idle')
  await speaker.close()
  await expect.poll(moveAndReadActivity).toBe('pointer')
})

test('both windows show the answer about what is selected in either', async ({ page }) => {
  const lesson = await encodeLessonId(`---
title: A write
---

\`\`\`scenario
servers: 5
script:
  - 5 ms: time-out S1
  - 100 ms: put x 1 to S1
\`\`\`

## It is stored
> at: 200 ms
> focus: [ring, logs]
`)
  await presentLesson(page, lesson)
  const speaker = await openSpeakerWindow(page)
  const expectAnswer = async (text: RegExp | null) => {
    for (const window of [page, speaker]) {
      const answer = expect(window.locator('.why-subject'))
      await (text === null ? answer.toHaveCount(0) : answer.toContainText(text))
    }
  }
  await serverButton(speaker, 5).click()
  await press(speaker, 'y')
  await expectAnswer(/^S5/)
  await logGrid(speaker)
    .getByRole('gridcell', { name: /^S1, entry 1/ })
    .click()
  await expectAnswer(/committed/)
  await press(speaker, 'Escape')
  await expectAnswer(null)
  await press(speaker, 'Escape')
  await serverButton(page, 4).click()
  await press(speaker, 'y')
  await expectAnswer(/^S4/)
  await press(page, 'y')
  await expectAnswer(null)
})

test('the speaker sees the audience’s slide and can choose an option', async ({ page }) => {
  const lesson = await encodeLessonId(`---
title: Roles
---

\`\`\`scenario
servers: 3
\`\`\`

## Three roles
> at: 400 ms
> focus: roles

### How many lead?

- [x] One
- [ ] Two
- [ ] Three

## Terms are a clock
> at: 500 ms

They only grow.
`)
  await openApp(page, `#/learn/${lesson}`)
  const speaker = await presentWithSpeakerWindow(page)
  await expect(speaker.locator('.speaker-slide [data-close-up=roles]')).toBeVisible()
  await expect(stepPanel(speaker)).toHaveText((await stepPanel(page).textContent()) ?? '')
  await button(speaker, /^B\. Two$/).click()
  await expect(button(page, /^B\. Two$/)).toHaveAttribute('aria-pressed', 'true')
})

test('the speaker window shows the logs, and its commands act on the audience window', async ({ page }) => {
  await page.clock.install()
  await openPaused(page, scenarioWithServers(5, { clientRate: 20 }), 400)
  const speaker = await presentWithSpeakerWindow(page)
  const lastEntry = logGrid(page).getByRole('gridcell', { name: /^S1,/ }).last()
  const name = (await lastEntry.getAttribute('aria-label')) ?? ''
  await expect(logGrid(speaker).getByRole('gridcell', { name })).toBeVisible()

  await click(serverButton(speaker, 2))
  await click(button(speaker, /^Crash S2$/))
  await expect(serverButton(page, 2, 'crashed')).toBeVisible()
  await runCommand(speaker, 'Undo')
  await expect(serverButton(page, 2, 'follower')).toBeVisible()
  await expect(serverButton(speaker, 2, 'follower')).toBeVisible()

  await runCommand(speaker, 'Next event')
  await expect(playheadSlider(page)).not.toHaveAttribute('aria-valuenow', '400.0')

  await runCommand(speaker, 'Show or hide the variables')
  await expect(page.getByRole('table', { name: 'Variables' })).toBeVisible()

  await runCommand(speaker, 'Type a client command')
  await speaker.getByRole('textbox', { name: 'Command' }).fill('put q 1')
  await speaker.keyboard.press('Enter')
  await runCommand(speaker, 'Show or hide the variables')
  await runCommand(speaker, 'Play or pause')
  await runClockUntilVisible(page, logGrid(page).getByRole('gridcell', { name: /\bq\b/ }).first())
  await runCommand(speaker, 'Play or pause')

  await runCommand(speaker, 'Ask about this moment')
  await expect(page.getByRole('dialog')).toBeVisible()
  await speaker.getByRole('button', { name: 'Close the dialog on the projector' }).click()
  await expect(page.getByRole('dialog')).toBeHidden()
})

test('a goal can be played from the speaker window, and the clicker takes back anything else', async ({
  page,
}) => {
  await page.clock.install()
  await openApp(page, `#/learn/${LESSON}/2`)
  const speaker = await presentWithSpeakerWindow(page)
  const actOn = async (server: number, action: RegExp) => {
    await serverButton(speaker, server).click()
    await actionBar(speaker).getByRole('button', { name: action }).click()
  }
  await actOn(3, /^Crash/)
  await expect(serverButton(page, 3, 'crashed')).toBeVisible()
  await speaker.keyboard.press('PageDown')
  for (const window of [page, speaker]) await expect(serverButton(window, 3, 'follower')).toBeVisible()

  await actOn(1, /time.? ?out/i)
  await expect(serverButton(page, 1, 'candidate')).toBeVisible()
  await expect(stepPanel(page)).toContainText('Start two elections.')
  await actOn(2, /time.? ?out/i)
  await runClockUntilVisible(page, page.getByRole('heading', { name: 'Both are in the same term' }))
  await speaker.keyboard.press('PageDown')
  await expect(slideCounter(page)).toContainText('3 /')
})

test('the speaker enters the class’s decision, shows its harm and returns with the clicker', async ({
  page,
}) => {
  await openApp(page, `#/learn/raft-in-ten-minutes/${findQuestionStep('raft-in-ten-minutes', 'decide')}`)
  const speaker = await presentWithSpeakerWindow(page)
  await expect(speaker.getByRole('region', { name: 'Answer' })).toContainText('Reject')
  await button(speaker, /^Accept/).click()
  await expect(button(page, /^Accept/)).toHaveAttribute('aria-pressed', 'true')
  await expectNoAxeViolations(speaker, 'a decision in the speaker window')
  await button(speaker, 'Check answer').click()
  await button(speaker, 'See it fail').click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Your answer')
  await expect(button(page, 'Back to the lecture')).toBeVisible()
  await speaker.keyboard.press('PageUp')
  await expect(button(page, 'See it fail')).toBeVisible()
})

test('majorities can be picked in the speaker window, completed with the clicker and picked again', async ({
  page,
}) => {
  await openApp(page, `#/learn/leader-completeness/${findQuestionStep('leader-completeness', 'majorities')}`)
  const speaker = await presentWithSpeakerWindow(page)
  const firstMajority = stepPanel(page).locator('.majority-legend li').first()
  await serverButton(speaker, 4).click()
  await expect(firstMajority).toContainText('S4')
  await speaker.keyboard.press('PageDown')
  await expect(button(page, /^Follow S/)).toBeVisible()
  await button(speaker, 'Pick again').click()
  await expect(firstMajority).not.toContainText('S4')
  await speaker.keyboard.press('PageDown')
  await button(speaker, /^Follow S/).click()
  await expect(button(page, 'Back to the lecture')).toBeVisible()
})

test('the command palette opens the speaker window, whose controls fit in one row', async ({ page }) => {
  await presentLesson(page, 'two-leaders')
  const [speaker] = await Promise.all([page.waitForEvent('popup'), runCommand(page, 'speaker window')])
  await speaker.setViewportSize({ width: 1000, height: 700 })
  await expect(speaker.locator('.speaker-slide .slide')).toBeVisible()
  expect((await speaker.locator('.speaker-controls').boundingBox())?.height).toBeLessThan(80)

  await press(speaker, 'Control+k')
  await speaker.getByRole('combobox').fill('Open the')
  await expect(speaker.getByRole('option', { name: 'Open the settings' })).toBeVisible()
  await expect(speaker.getByRole('option', { name: 'Open the speaker window' })).toBeHidden()
})

test('the speaker sees what each press will show, and has the keys of the audience window', async ({
  page,
}) => {
  await openApp(page, `#/learn/${LESSON}`)
  const speaker = await presentWithSpeakerWindow(page)
  await press(speaker, 'ArrowUp')
  const upcoming = speaker.locator('.speaker-upcoming-frame')
  for (const title of ['Who can win?', 'S1 and S2', 'Start two elections.', 'Both are in the same term']) {
    await expect(upcoming.locator('.slide-heading')).toContainText(title)
    await press(speaker, 'ArrowDown')
    await expect(page.locator('.slide-heading')).toContainText(title, { timeout: 20_000 })
  }
  await press(speaker, '3', 'Enter')
  await expect(slideCounter(page)).toContainText('3 /')
  await expect(upcoming).toContainText('The end')

  await speaker.dispatchEvent('body', 'keydown', { key: 'и', code: 'KeyB' })
  await expect(button(page, 'Show the screen again')).toBeVisible()
  await press(speaker, 'PageDown')
  await expect(button(page, 'Show the screen again')).toBeHidden()
  await expect(page.locator('.slide-heading')).toHaveText('Last')
})

test('both windows stop at each stage of an event', async ({ page }) => {
  await openApp(page, '#/learn/raft-in-90-minutes/repair')
  const speaker = await presentWithSpeakerWindow(page)
  const expectLastIndex = async (index: number) => {
    for (const window of [page, speaker])
      await expect(window.locator('.slide .logs-drawing').first()).toContainText(
        new RegExp(`S3[^:]*: entries 1 to ${index}`),
      )
  }
  await expectLastIndex(2)
  await press(speaker, 'PageDown')
  await expectLastIndex(5)
  await press(speaker, 'PageUp')
  await expectLastIndex(2)
})

test('a crash from the speaker window waits for the next leader', async ({ page }) => {
  await page.clock.install()
  await openApp(page, '#/learn/raft-in-90-minutes/win')
  const speaker = await presentWithSpeakerWindow(page)
  const crashed = (window: Page) => window.getByRole('button', { name: /^S\d,.*crashed/ })
  const count = await crashed(page).count()
  const crash = actionBar(speaker).getByRole('button', { name: 'Crash the leader' })
  await crash.click()
  // A click adds nothing while the one before it is still waiting.
  await expect(crashed(speaker)).toHaveCount(count + 1)
  await crash.click()
  await runClockUntilVisible(page, crashed(page).nth(count + 1))
  for (const window of [page, speaker]) await expect(crashed(window)).toHaveCount(count + 2)
  await press(speaker, 'PageDown')
  for (const window of [page, speaker]) await expect(crashed(window)).toHaveCount(count)
})

test('time stands still while the speaker chooses a server, and goes on if that window closes', async ({
  page,
}) => {
  await page.clock.install()
  await openApp(page, '#/learn/raft-in-15-minutes/5')
  const speaker = await presentWithSpeakerWindow(page)
  await chooseAction(speaker, 'Time out a server')
  const chosenAtMs = await readTimeMs(page)
  await page.clock.runFor(1000)
  expect(await readTimeMs(page)).toBe(chosenAtMs)
  await speaker.close({ runBeforeUnload: true })
  await expect.poll(() => readTimeMs(page)).toBeGreaterThan(chosenAtMs)
})

test('a saved lesson has its own notes, through an edit in another tab and a reload', async ({ page }) => {
  const write = (notes: string) =>
    `---\ntitle: Week 3\n---\n\n## First\n> focus: text\n\n## Second\n> focus: text\n\n<!-- ${notes} -->\n`
  const id = await saveLesson(page, write('For Monday.'))
  await saveLesson(page, write('For Friday.'))
  await presentLesson(page, id, 2)
  const speaker = await openSpeakerWindow(page)
  const notes = speaker.getByRole('complementary', { name: 'Notes' })
  await expect(notes).toContainText('For Monday.')

  const editor = await page.context().newPage()
  await openApp(editor, `#/write/${id}/2`)
  await editor.getByRole('textbox', { name: /notes/i }).fill('For Tuesday.')
  await expect(notes).toContainText('For Tuesday.')

  await reloadApp(page)
  await expect(slideCounter(page)).toContainText('2 / 2')
  await press(speaker, 'PageUp')
  await expect(slideCounter(page)).toContainText('1 / 2')
  await press(speaker, 'PageDown')
  await expect(notes).toContainText('For Tuesday.')
})

for (const side of ['audience', 'speaker'] as const)
  test(`an improvised run is paused, stepped and scrubbed in the ${side} window`, async ({ page }) => {
    await page.clock.install()
    await openApp(page, '#/learn/raft-in-90-minutes/win')
    const speaker = await presentWithSpeakerWindow(page)
    const window = side === 'speaker' ? speaker : page
    const heading = (each: Page) => each.locator('main .slide-heading h2:visible').last()
    const expectPausedAt = async (text: string | RegExp) => {
      for (const each of [page, speaker]) {
        await expect(heading(each)).toHaveText(text, { timeout: 20_000 })
        await expect(button(each, /^Play$/)).toBeVisible({ timeout: 20_000 })
      }
    }
    const title = await heading(page).innerText()

    await button(window, 'Crash the leader').click()
    await expect(button(window, /^Pause$/)).toBeVisible()
    await window.keyboard.press('Space')
    await expect(button(window, /^Play$/)).toBeVisible()
    await expect(button(window, 'Crash the leader')).toBeVisible()

    // How many steps are left depends on when the pause came.
    await expect(async () => {
      await button(window, 'Step forward').click()
      await expect(button(page, /^Pause$/)).toBeVisible()
      await runClockUntilVisible(page, button(page, /^Play$/))
      await expect(heading(page)).toHaveText(/is the leader of term/, { timeout: 500 })
    }).toPass()
    await expectPausedAt(/is the leader of term/)
    await button(window, 'Step back').click()
    await expectPausedAt(/votes? for/)

    await playheadSlider(window).click({ position: { x: 1, y: 12 } })
    await expect
      .poll(async () => Number(await playheadSlider(page).getAttribute('aria-valuenow')))
      .toBeLessThan(50)
    await window.getByRole('toolbar', { name: 'Episodes' }).getByRole('button').last().click()
    await expect(button(page, /^Pause$/)).toBeVisible()

    await window.keyboard.press('PageDown')
    await expectPausedAt(title)
  })

test('the speaker’s arrows move by single events while the projector shows the debugger', async ({
  page,
}) => {
  await openPaused(page, scenarioWithServers(5), 400)
  const speaker = await presentWithSpeakerWindow(page)
  await expect(button(speaker, 'Step forward')).toBeVisible()
  await choosePresentationTool(page, 'algorithm')
  await expect(button(speaker, 'Next event')).toBeVisible()
  const readTime = () => playheadSlider(page).getAttribute('aria-valuetext')
  const start = await readTime()
  await press(page, 'ArrowLeft')
  const oneEventEarlier = await readTime()
  expect(oneEventEarlier).not.toBe(start)
  await press(page, 'ArrowRight')
  await speaker.keyboard.press('ArrowLeft')
  await expect.poll(readTime).toBe(oneEventEarlier)
})

test('the speaker’s search and “See it fail” play their detours on the projector', async ({ page }) => {
  await openApp(page, `#/learn/${LESSON}/1`)
  const speaker = await presentWithSpeakerWindow(page)
  await button(speaker, 'Search').click()
  await speaker.getByRole('combobox').fill('could there ever be two leaders at once')
  await speaker.getByRole('option', { name: /Two leaders have different terms/ }).click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Can there be two leaders?')
  await speaker.keyboard.press('r')
  await button(speaker, 'See it fail').first().click()
  await expect(page.locator('.slide-heading')).toContainText('The bug')
  await button(speaker, 'Back to the lecture').click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Week 3')
})
