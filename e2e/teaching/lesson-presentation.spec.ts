import type { Page } from '@playwright/test'
import { listLessonSteps } from '#content/lessons/testing/lesson-text.ts'
import { sourcePattern } from '#dev/testing/source-text.ts'
import {
  actionBar,
  click,
  findTextSmallerThan,
  finishAnimations,
  openApp,
  press,
  reloadApp,
  serverButton,
  settled,
  stepPanel,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { runClockUntilVisible } from '../support/lessons.ts'
import {
  choosePresentationTool,
  encodeLessonId,
  presentLesson,
  readSlide,
  returnButton,
  slideCounter,
} from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

// Lessons in presentation mode, at projector size. A clicker sends PageDown and PageUp.

test.use({ viewport: { width: 1280, height: 720 } })

const LESSON = await encodeLessonId(`---
title: Week 3
---

\`\`\`scenario
servers: 5
script:
  - 5 ms: time-out S1
  - 100 ms: put x 1 to S1
\`\`\`

## S1 leads
> at: 90 ms

It has the votes of a majority.

## A title that is too long for one line of the slide wraps to a second line instead of being cut off
> at: 200 ms
> focus: [ring, logs]

The entry is committed.

## Who follows
> answer: [S2, S3, S4, S5]

### Which servers follow?

All but the leader are followers. They answer its requests, and wait for their election timers to run out.

## How many

### How many copies commit an entry?

- [ ] One, which is on the disk of the leader
- [x] Three, which are a majority of the five
  Any two majorities overlap. A later leader therefore has the entry.
- [ ] Five, so that no server can be without it

## Stop one
> goal: {down: [S2]}
> allow: [crash S2]
> solution: [crash S2]

### Stop a follower.

Four servers are enough.

## Last

That is all.
`)

/** Clicks the topmost vote request where it is drawn. The ring, and not the message, receives the click. */
async function clickVoteRequest(page: Page): Promise<void> {
  await finishAnimations(page)
  await settled(page)
  await page.locator('.ring-message').last().click({ force: true })
}

test('a typed number jumps to its step wherever the focus is, and a reload stays there', async ({ page }) => {
  await presentLesson(page, LESSON, 2)
  await press(page, 'x')
  await serverButton(page, 3).click()
  await expect(returnButton(page)).toBeVisible()
  // Any other key discards the digits before it.
  await press(page, '2', 'PageUp')
  // The clicker leaves no focus ring on the server that was clicked.
  await expect(serverButton(page, 3)).not.toBeFocused()
  await serverButton(page, 3).press('4')
  await expect(page.getByRole('status')).toContainText(['Go to slide 4'])
  await press(page, 'Enter')
  await expect(slideCounter(page)).toHaveText(/ 4 \/ \d+$/)
  await expect(returnButton(page)).toBeHidden()
  const before = await readSlide(page)
  await reloadApp(page)
  expect(await readSlide(page)).toEqual(before)
})

test('keys go on with the talk after a click on its controls, which then hide', async ({ page }) => {
  const tools = page.getByRole('button', { name: 'Tools', exact: true })
  const controls = page.locator('.presentation-controls')
  const expectSlide = async (number: number) => {
    await expect(slideCounter(page)).toHaveText(new RegExp(` ${number} / `))
    await expect(controls).toHaveCSS('opacity', '0')
  }
  // The title slide has no cluster, and so has keys of its own.
  await openApp(page, `#/present/${LESSON}`)
  await click(tools)
  await expect(page.getByRole('menu')).toBeFocused()
  await press(page, 'Escape', 'Space')
  await expectSlide(1)

  await choosePresentationTool(page, 'Show a QR code')
  await press(page, 'Escape')
  await expect(tools).toBeFocused()
  await press(page, 'Space')
  await expectSlide(2)

  await click(actionBar(page).getByRole('button', { name: 'Send a command' }))
  await press(page, '1', 'Enter')
  await expectSlide(1)

  // After Tab, the focus is the keyboard's again.
  await click(slideCounter(page))
  await press(page, 'Escape')
  await expect(slideCounter(page)).toBeFocused()
  await press(page, 'Tab', 'Tab', 'Space')
  await expect(page.getByRole('menu')).toBeVisible()
  await press(page, 'Escape')
  await expect(controls).toHaveCSS('opacity', '1')
  await press(page, 'Space')
  await expect(page.getByRole('menu')).toBeVisible()
})

test('two clicks drop a message or compare runs without it, and one key returns to the lesson', async ({
  page,
}) => {
  await page.clock.install()
  await presentLesson(page, 'who-decides-who-leads', 2)
  const before = await readSlide(page)
  await clickVoteRequest(page)
  await actionBar(page).getByRole('button', { name: 'Drop', exact: true }).click()
  await expect(returnButton(page)).toBeVisible()
  // Playback resumes to show the consequences.
  await runClockUntilVisible(page, serverButton(page, 4, 'leader'))
  await press(page, 'PageDown')
  await expect(serverButton(page, 4, 'candidate')).toBeVisible()
  expect(await readSlide(page)).toEqual(before)

  await clickVoteRequest(page)
  await actionBar(page).getByRole('button', { name: 'What if it is lost?' }).click()
  const whatIf = page.getByRole('region', { name: 'What if', exact: true })
  await expect(whatIf).toContainText(sourcePattern('dropIntervention'))
  await runClockUntilVisible(page, whatIf.getByRole('button', { name: /^S4, leader, term/ }))
  await press(page, 'PageDown')
  expect(await readSlide(page)).toEqual(before)
})

test('clicking a server answers a question about servers', async ({ page }) => {
  await presentLesson(page, LESSON, 3)
  await serverButton(page, 2).click()
  await expect(stepPanel(page).getByRole('button', { name: 'S2', exact: true })).toHaveAttribute(
    'aria-pressed',
    'true',
  )
  await expectNoAxeViolations(page, 'a question', '.slide-words')
  await press(page, 'PageDown')
  await expect(stepPanel(page).getByRole('img', { name: 'Correct answer:' })).toHaveCount(4)
  await expectNoAxeViolations(page, 'its answer')
  // Once the answer is revealed, a click selects the server as usual.
  await serverButton(page, 2).click()
  await actionBar(page).getByRole('button', { name: 'Crash S2' }).click()
  await expect(returnButton(page)).toBeVisible()
  await press(page, 'Space')
  await expectNoAxeViolations(page, 'a live experiment', '.slide-words')
})

test('the picture keeps its place and most of the height, and the controls cover nothing', async ({
  page,
}) => {
  await presentLesson(page, LESSON)
  const controls = page.locator('.presentation-controls')
  const locate = async (selector: string) =>
    (await page.locator(selector).boundingBox()) ?? Promise.reject(new Error(`${selector} is not shown`))
  const nextButton = await locate('.presentation-next')
  for (const [i, minHeight] of [500, 500, 500, 450, 500].entries()) {
    await press(page, `${i + 1}`, 'Enter')
    const picture = await locate('.slide-picture')
    expect(picture.height).toBeGreaterThanOrEqual(minHeight)
    const [title, text] = [await locate('.slide-heading h2'), await locate('.slide-words > .slide-caption')]
    expect(title.y + title.height).toBeLessThanOrEqual(picture.y)
    expect(text.y + text.height).toBeLessThanOrEqual((await locate('.presentation-controls')).y)
    await click(actionBar(page).getByRole('button', { name: 'Crash the leader' }))
    await expect(returnButton(page)).toBeVisible()
    await expect(controls).toHaveCSS('opacity', '1')
    expect(await locate('.slide-picture')).toEqual(picture)
    expect(await locate('.presentation-next')).toEqual(nextButton)
    // The pointer still rests on the button, which also has the focus.
    await press(page, 'PageUp')
    await expect(controls).toHaveCSS('opacity', '0')
    if (i < 2) continue
    await press(page, 'PageDown')
    expect(await locate('.slide-picture')).toEqual(picture)
  }
})

test('all text in a lesson, including answers, is at least 20 px', async ({ page }) => {
  const seenLayouts = new Set<string>()
  await presentLesson(page, 'two-leaders')
  for (const lesson of ['is-a-majority-enough', 'raft-in-ten-minutes', 'not-all-at-once']) {
    await openApp(page, `#/learn/${lesson}`)
    for (const [i, { shows, question }] of listLessonSteps(lesson).entries()) {
      const layout = [lesson, shows, question?.kind].join()
      if (seenLayouts.has(layout)) continue
      seenLayouts.add(layout)
      await press(page, ...`${i + 1}`, 'Enter')
      await expect(slideCounter(page)).toContainText(`${i + 1} / `)
      await expect.poll(() => findTextSmallerThan(page, 19.9), `${lesson}, step ${i + 1}`).toEqual([])
      if (question === null) continue
      await press(page, 'PageDown')
      await expect.poll(() => findTextSmallerThan(page, 19.9), `${lesson}, answer ${i + 1}`).toEqual([])
    }
  }
})

for (const [language, width] of [
  ['en', 1280],
  ['en', 1920],
  ['zh-CN', 1280],
] as const)
  test(`the presenter’s actions each fit on one line in ${language} at ${width} px`, async ({ page }) => {
    await page.setViewportSize({ width, height: (width * 9) / 16 })
    await openApp(page, `?lang=${language}#/learn/raft-in-45-minutes/18`)
    await press(page, 'p')
    // One server is down already, so splitting the network fills the bar.
    await page.locator('[data-action=split]').click()
    const buttons = page.locator('.action-slot .button')
    await expect(buttons).toHaveCount(5)
    await press(page, 'Space')
    await expect.poll(() => buttons.evaluateAll(listCrampedLabels)).toEqual([])
  })

/** Runs in the page. Returns the labels that wrap, or come within four pixels of their button's sides. */
function listCrampedLabels(buttons: Element[]): (string | null)[] {
  return buttons.flatMap((button) => {
    const { width, height } = button.querySelector('.action-label')?.getBoundingClientRect() ?? new DOMRect()
    const isOneLine = height < 1.5 * Number.parseFloat(getComputedStyle(button).fontSize)
    const fits = isOneLine && width > 0 && width <= button.clientWidth - 8
    return fits ? [] : [button.textContent]
  })
}

test('a resting pointer leaves no mark on an entry', async ({ page }) => {
  await presentLesson(page, 'raft-in-45-minutes', 30)
  const entry = page.locator('.slide .logs-cell').first()
  await entry.hover()
  await expect(entry.locator('.entry-face')).toHaveCSS('stroke-width', '3px')
  // Any key makes the pointer idle at once.
  await page.keyboard.press('Shift')
  await expect(entry.locator('.entry-face')).toHaveCSS('stroke-width', '1.5px')
})
