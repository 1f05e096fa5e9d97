import type { Locator, Page } from '@playwright/test'
import { click, openApp, openShareOption, press, readTimeMs, serverButton } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { chooseLessonOption, playToNextStep, saveLesson, stepPanel } from '../support/lessons.ts'
import { encodeLessonId, openSpeakerWindow } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

const AGENDA = `## Agenda
> focus: text

- Elections
  - Random timeouts
- The log

| RPC | Sent by |
|---|---|
| RequestVote | a candidate |

\`\`\`
stepDown()
\`\`\`
`
const MOMENT = '```scenario\nservers: 5\n```\n\n## A leader\n> at: 400 ms\n\nThere is a leader.\n'
const QUESTION = `## Check yourself
> focus: text

There are five servers.

### How many make a majority?

- [x] Three
  That is more than half.
- [ ] Two
  Two pairs need not overlap.
`
const EARLIER = '## Before that\n> at: 100 ms\n\nNobody leads yet.\n'
const LONG = `## Summary\n> focus: text\n\n${Array.from({ length: 14 }, (_, i) => `- Point ${i + 1}`).join('\n')}\n`

const writeLesson = (...steps: string[]) => `---\ntitle: Week 3\n---\n\n${steps.join('\n')}`
const LESSON = writeLesson(AGENDA, MOMENT, QUESTION, EARLIER, LONG)
const linkTo = async (text: string) => `#/learn/${await encodeLessonId(text)}`

const slide = (page: Page) => page.locator('.text-slide')

async function expectAgenda(within: Locator): Promise<void> {
  await expect(within.getByRole('heading', { name: 'Agenda' })).toBeVisible()
  await expect(within.locator('[role=listitem] [role=listitem]')).toHaveText('Random timeouts')
  await expect(within.getByRole('cell', { name: 'a candidate' })).toBeVisible()
  await expect(within.locator('code')).toHaveText('stepDown()')
}

for (const [screen, viewport] of [
  ['laptop', { width: 1366, height: 650 }],
  ['phone', { width: 390, height: 844 }],
] as const)
  test(`a lesson of only text can be read and scored on a ${screen}`, async ({ page }) => {
    await page.setViewportSize(viewport)
    await openApp(page, await linkTo(writeLesson(AGENDA, QUESTION)))
    await expectAgenda(slide(page))
    await expect(slide(page).locator('code')).toBeInViewport({ ratio: 1 })
    await expectNoAxeViolations(page, 'a text step')
    await press(page, 'd', 'PageDown')
    await expect(page.locator('.server, .debugger')).toHaveCount(0)
    await click(stepPanel(page).getByRole('button', { name: 'Three' }))
    await press(page, 'PageDown')
    await expect(stepPanel(page)).toContainText('That is more than half.')
    await press(page, 'PageDown')
    await expect(page.locator('.lesson-summary')).toContainText(/1 of 1/)
  })

test('a lesson is presented from its title, and the speaker window shows no cluster beside text', async ({
  page,
}) => {
  await page.clock.install()
  await page.setViewportSize({ width: 1280, height: 720 })
  await saveLesson(page, LESSON)
  await openApp(page, '#/teach')
  await click(page.getByRole('region', { name: 'Your lessons' }).getByRole('button', { name: 'Present' }))
  await expect(page.locator('.title-slide')).toContainText('Week 3')
  const speaker = await openSpeakerWindow(page)
  const advance = async () => {
    await page.bringToFront()
    await playToNextStep(page)
  }
  await expect(speaker.locator('.title-slide')).toContainText('Week 3')

  await advance()
  await expectNoAxeViolations(page, 'a text step in present mode')
  await expectAgenda(page.locator('.slide'))
  await expectAgenda(speaker.locator('.speaker-slide .slide'))
  await advance()
  await expect(page.getByRole('heading', { name: 'A leader' })).toBeVisible()
  await expect(speaker.locator('.speaker-slide .server')).toHaveCount(5)
  await advance()
  await expect(speaker.getByRole('region', { name: 'Answer' })).toContainText('Three')
  for (const window of [page, speaker]) await expect(window.locator('main .server')).toHaveCount(0)
  await advance()
  await advance()
  await expect(stepPanel(page)).toContainText('Nobody leads yet.')
  await expect(serverButton(page, 1)).toBeVisible()
  expect(await readTimeMs(page)).toBe(100)

  await advance()
  const last = slide(page).getByRole('listitem').last()
  expect(await slide(page).evaluate((box) => box.scrollHeight - box.clientHeight)).toBe(0)
  expect(
    await last.evaluate((item) => Number.parseFloat(getComputedStyle(item).fontSize)),
  ).toBeGreaterThanOrEqual(20)
})

test('an embed and printed slides show text in place of a cluster', async ({ page }) => {
  const link = await linkTo(LESSON)
  await page.setViewportSize({ width: 800, height: 450 })
  await page.goto(`/embed.html${link}`)
  await expectAgenda(slide(page))
  await expectNoAxeViolations(page, 'a text step in an embed', '.embed')
  await click(page.getByRole('button', { name: 'Next' }))
  await expect(page.locator('.server')).toHaveCount(5)
  await click(page.getByRole('button', { name: 'Next' }))
  await expect(page.locator('.server')).toHaveCount(0)
  await expect(page.getByRole('button', { name: 'Three' })).toBeInViewport({ ratio: 1 })

  await openApp(page, link)
  await chooseLessonOption(page, 'Share…')
  await openShareOption(page, 'PowerPoint')
  await click(page.getByRole('button', { name: 'Print / PDF' }))
  const slides = page.locator('.print-slide .slide')
  await expectAgenda(slides.first())
  await expect(slides.locator('.ring-pane')).toHaveCount(2)
  await expect(slides.getByRole('heading', { name: 'How many make a majority' })).toBeVisible()
  await expect(slides.getByRole('heading', { name: 'That is more than half' })).toBeVisible()
})
