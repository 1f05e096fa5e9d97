import { readFile } from 'node:fs/promises'
import type { Locator, Page } from '@playwright/test'
import { getLesson } from '#content/lessons/testing/lesson-text.ts'
import { millis, serverId } from '#core/base/ids.ts'
import { FRESH_SCENARIO, type Scenario } from '#core/scenario/scenario.ts'
import { sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { SAMPLE_LESSON } from '#features/lesson-editor/testing/sample-lesson.ts'
import { loadReportedRun } from '#narrator/testing/reported-runs.ts'
import {
  choosePresentOption,
  click,
  openApp,
  openPaused,
  press,
  reloadApp,
  serverButton,
  settled,
} from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { expect, test } from '../support/test.ts'

const put = (key: string) => ({ kind: 'Put', key, value: '1' }) as const

/** S3 leads, is cut off with S4, gets a command that is lost, and is repaired. */
const SPLIT_AND_HEAL: Scenario = {
  ...FRESH_SCENARIO,
  script: (
    [
      [300, { kind: 'Partition', groups: [[3, 4].map(serverId), [1, 2, 5].map(serverId)] }],
      [320, { kind: 'Command', server: serverId(3), command: put('x'), once: true }],
      [1200, { kind: 'Heal' }],
    ] as const
  ).map(([ms, act]) => ({ at: millis(ms), skip: 0, act })),
}

const button = (page: Page, name: string | RegExp): Locator => page.getByRole('button', { name, exact: true })
const field = (page: Page, name: string): Locator => page.getByRole('textbox', { name, exact: true })
const thumbnails = (page: Page): Locator =>
  page.getByRole('navigation', { name: 'Slides' }).getByRole('button', { name: /^\d+\. / })
const readTitles = (page: Page): Promise<string[]> =>
  thumbnails(page).evaluateAll((all) => all.map(({ ariaLabel }) => ariaLabel?.replace(/^\d+\. /, '') ?? ''))

async function chooseFile(page: Page, text: string): Promise<void> {
  await openApp(page, '#/teach')
  const chooser = page.waitForEvent('filechooser')
  await button(page, 'Open file…').click()
  await (await chooser).setFiles({ name: 'week-1.md', mimeType: 'text/markdown', buffer: Buffer.from(text) })
}

async function openFile(page: Page, text: string): Promise<void> {
  await chooseFile(page, text)
  await page.getByRole('banner').getByRole('button', { name: 'Edit', exact: true }).click()
  await expect(button(page, 'Markdown')).toBeVisible()
  await settled(page)
}

async function downloadLesson(page: Page): Promise<string> {
  await settled(page)
  const download = page.waitForEvent('download')
  await press(page, 'Control+s')
  return readFile(await (await download).path(), 'utf8')
}

test('a new teacher turns a run into a lesson, presents, shares and assigns it', async ({
  page,
  context,
  newIsolatedPage,
}) => {
  test.slow()
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const readClipboard = () => page.evaluate(() => navigator.clipboard.readText())
  let clicks = 0
  const use = async (target: Locator) => {
    clicks++
    await click(target)
  }
  await openPaused(page, SPLIT_AND_HEAL, 1600)
  await use(button(page, 'Present'))
  await use(page.getByRole('menuitem', { name: 'Make slides…' }))
  const countSlides = async () =>
    Number.parseInt(await page.getByRole('dialog').getByRole('status').innerText(), 10)
  const slideCount = await countSlides()
  expect(slideCount).toBeLessThanOrEqual(10)
  await expectNoAxeViolations(page, 'episodes of a run')
  const inFull = page.getByRole('checkbox', { name: /^Election of .* term [2-9]: in full/ })
  await inFull.check()
  expect(await countSlides()).toBeGreaterThan(slideCount + 3)
  await inFull.uncheck()
  await use(button(page, 'Create lesson'))
  await expect(thumbnails(page)).toHaveCount(slideCount)
  await use(thumbnails(page).nth(3))
  await expect(thumbnails(page).nth(3)).toHaveAccessibleName(/^4\. S\d raises its term to 2/)
  await expect(field(page, 'Text')).toHaveValue(/cut link blocked S3’s heartbeats/)
  const episodes = await readTitles(page)
  expect(episodes).toEqual(
    expect.arrayContaining(
      [
        /partitioned/,
        /is the leader of term 2/,
        /S3 (cannot commit x←1|appends x←1 but cannot commit it) without a majority/,
        /reach each other again/,
        /S3 learns of term/,
      ].map((title) => expect.stringMatching(title)),
    ),
  )
  expect(episodes.at(-1)).toContain('x←1')
  await use(field(page, 'Title of the lesson'))
  await expect(field(page, 'Title of the lesson')).toHaveValue('A leader cannot commit without a majority')
  await field(page, 'Title of the lesson').fill('Week 6')

  await use(page.getByRole('combobox', { name: 'Question' }))
  // Choosing from a list takes a second click.
  clicks++
  await page.getByRole('combobox', { name: 'Question' }).selectOption('Multiple choice')
  await use(field(page, 'What you ask'))
  await page.keyboard.type('How many votes did S3 need?')
  for (const [i, text] of ['Three', 'Five'].entries()) {
    await use(field(page, `Option ${i + 1}`))
    await page.keyboard.type(text)
  }

  await use(button(page, 'Text slide'))
  await expect(field(page, 'Title')).toBeFocused()
  await page.keyboard.type('Two rules')
  await page.keyboard.press('Tab')
  await page.keyboard.type('One vote\nRandom timeouts')
  const slide = page.getByRole('region', { name: 'Slide' })
  await expect(slide.getByRole('listitem')).toHaveText(['One vote', 'Random timeouts'])

  await use(thumbnails(page).last())
  await use(button(page, 'From the course…'))
  await page.keyboard.type('Figure 8')
  await expectNoAxeViolations(page, 'steps from the course')
  await use(button(page, /^Add \d+ slides$/))
  const figure8 = getLesson('is-a-majority-enough').steps.map(({ title }) => title)
  await use(thumbnails(page).nth(episodes.length + 2))
  await use(button(page, 'Move, duplicate or delete this slide'))
  await use(page.getByRole('menuitem', { name: 'Delete' }))
  expect(await readTitles(page)).toEqual([
    ...episodes.toSpliced(4, 0, 'Two rules'),
    ...figure8.toSpliced(1, 1),
  ])
  await expectNoAxeViolations(page, 'lesson editor')

  await use(thumbnails(page).nth(4))
  await use(button(page, 'Present'))
  await expect(page.getByRole('heading', { name: 'Two rules' })).toBeVisible()
  await expect(thumbnails(page)).toHaveCount(0)
  await use(button(page, 'Exit present mode'))

  await use(button(page, 'Share'))
  await use(button(page, 'Copy link'))
  await expect.poll(readClipboard).toMatch(/#\/learn\/m1\.[\w-]{0,1600}$/)
  const student = await newIsolatedPage()
  await student.goto(`${await readClipboard()}/5`)
  await expect(student.getByText('Random timeouts')).toBeVisible()
  await use(page.getByRole('dialog').getByTitle('Close (Esc)'))

  await use(button(page, 'Assign'))
  await use(button(page, 'Copy link'))
  await expect.poll(readClipboard).toContain('#/assignment/')
  expect(clicks).toBeLessThanOrEqual(30)

  await student.goto(await readClipboard())
  await student.getByLabel('Your full name').fill('Ada')
  await student.getByLabel('Your student ID').fill('s1')
  await student.keyboard.press('Enter')
  await student.getByRole('button', { name: /Week 6/ }).click()
  for (let i = 0; i < 3; i++) await click(button(student, 'Next'))
  await button(student, 'Three').click()
  await student.getByRole('button', { name: 'Check answer' }).click()
  await student.goBack()
  await expect(student.getByRole('main')).toContainText(/\b1 of \d+/)
})

test('a run goes into a lecture, and its steps can be taken to another lesson', async ({
  page,
  newIsolatedPage,
}) => {
  test.slow()
  await openPaused(page, SPLIT_AND_HEAL, 1600)
  await choosePresentOption(page, 'Make slides…')
  await click(button(page, 'Add to a lesson…'))
  await click(button(page, /^Raft in 45 minutes/))
  // A click on a thumbnail must reach its radio button, also once the slide in it has been drawn.
  const place = page.locator('label', { has: page.getByText(/^27\. /) })
  await place.scrollIntoViewIfNeeded()
  await expect(place.locator('.slide-picture')).toBeAttached()
  await settled(page)
  await click(place)
  await click(button(page, /^Add \d+ slides after slide 27$/))
  await expect(thumbnails(page).nth(27)).toHaveAttribute('aria-current', 'step')
  const added = (await readTitles(page)).slice(27, 29)
  expect(added[1]).toMatch(/partitioned/)

  await click(button(page, 'Share'))
  await page.getByLabel('Start at this step').check()
  const student = await newIsolatedPage()
  await student.goto(await page.getByRole('textbox', { name: 'Link', exact: true }).inputValue())
  await expect(student.getByRole('region', { name: 'Current step' })).toContainText(`${added[0]}`)
  await student.close()
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).click()

  await click(thumbnails(page).nth(27))
  await press(page, 'Shift+ArrowDown')
  await press(page, 'ControlOrMeta+c')
  await openApp(page, '#/write')
  await click(thumbnails(page).first())
  await press(page, 'ControlOrMeta+v')
  expect((await readTitles(page)).slice(1)).toEqual(added)
  await expect(thumbnails(page).nth(1)).toBeFocused()
  await press(page, 'ControlOrMeta+x')
  await expect(thumbnails(page)).toHaveCount(1)

  // In a text field, the same keys act on text.
  await field(page, 'Title').fill('Mine')
  for (const key of ['a', 'x', 'v', 'v']) await press(page, `ControlOrMeta+${key}`)
  expect(await readTitles(page)).toEqual(['MineMine'])

  await click(button(page, 'From the course…'))
  await expect(page.getByRole('list', { name: 'Lessons' }).getByRole('listitem').first()).toContainText(
    'Your lessonsRaft in 45 minutes',
  )
  await click(page.getByRole('checkbox', { name: 'All slides' }))
  await click(page.getByRole('checkbox', { name: `${added[1]}`, exact: true }))
  await click(button(page, 'Add 1 slide'))
  expect(await readTitles(page)).toEqual(['MineMine', added[1]])
})

test('the stage before a slide’s is added before that slide', async ({ page }) => {
  await openPaused(page, await loadReportedRun('partition'), 1600)
  await choosePresentOption(page, 'Make slides…')
  await click(button(page, 'Create lesson'))
  await click(thumbnails(page).and(page.getByRole('button', { name: /both have entry 1/ })))
  await click(button(page, 'Step back'))
  await click(button(page, 'Add this moment'))
  const titles = await readTitles(page)
  expect(titles[titles.findIndex((title) => title.includes('both have entry 1')) - 1]).toContain('sends x←3')
})

test('acting on the cluster marks the later steps, keeps their episodes, and can be undone', async ({
  page,
}) => {
  await openFile(page, SAMPLE_LESSON)
  await click(thumbnails(page).nth(1))
  await click(serverButton(page, 2))
  await expect(page.getByRole('group', { name: 'Subject' }).getByRole('button')).toHaveText(['S1', 'S2'])
  const command = page.getByRole('button', { name: 'Replay the command x←1' })
  await expect(command).toBeVisible()

  await click(button(page, 'Split the network'))
  await expect(page.getByRole('img', { name: 'Needs review' })).toHaveCount(3)
  await click(button(page, 'Add this moment'))
  await expect(thumbnails(page).nth(2)).toHaveAttribute('aria-current', 'step')
  await expect(field(page, 'Text')).toHaveValue(/network/)
  await expect(command).toBeVisible()
  await click(thumbnails(page).nth(4))
  await expect(page.getByText('This slide’s run or moment has changed. Check the answer')).toBeVisible()
  await click(button(page, 'It fits'))
  await expect(page.getByRole('img', { name: 'Needs review' })).toHaveCount(2)

  await reloadApp(page)
  await field(page, 'Title').focus()
  await press(page, 'ControlOrMeta+z', 'ControlOrMeta+z')
  for (const name of ['Undo', 'Redo', 'Undo', 'Undo']) await click(button(page, name))
  expect(await downloadLesson(page)).toBe(SAMPLE_LESSON)
})

test('the simulation supplies the answers to its questions, and a click still picks the subject', async ({
  page,
}) => {
  await openApp(page, '#/write')
  const form = page.getByRole('region', { name: 'Selected slide' })
  const kind = form.getByRole('combobox', { name: 'Question' })
  await kind.selectOption('Multiple choice')
  await field(page, 'Option 1').fill('Mine')
  await kind.selectOption('Who can win?')
  await expect(form).toContainText(/S1, S2, S3, S4,? and S5|All|Any/)
  await click(serverButton(page, 4))
  await expect(form.getByRole('button', { name: 'Remove “S4”' })).toBeVisible()
  await kind.selectOption('Be the server')
  await expect(form).toContainText('Correct answer: Grant')
  await kind.selectOption('Multiple choice')
  await expect(field(page, 'Option 1')).toHaveValue('Mine')
})

test('steps are reordered, duplicated and deleted by keyboard and by dragging', async ({ page }) => {
  await openFile(page, SAMPLE_LESSON)
  const [a, b, c, d] = await readTitles(page)
  await thumbnails(page).first().focus()
  await press(page, 'ArrowDown', 'Alt+ArrowDown', 'ControlOrMeta+d', 'Home', 'ArrowDown', 'Delete')
  expect((await readTitles(page)).slice(0, 4)).toEqual([c, b, b, d])
  await expect(thumbnails(page).first()).toBeFocused()
  await thumbnails(page).nth(0).dragTo(thumbnails(page).nth(2))
  expect((await readTitles(page)).slice(0, 4)).toEqual([b, b, c, d])
  expect(await readTitles(page)).not.toContain(a)
  await thumbnails(page).first().focus()
  await press(page, 'ControlOrMeta+a', 'Delete')
  await expect(page.getByText('A lesson needs at least one slide.').first()).toBeVisible()
})

test('several steps are selected, dragged and deleted together', async ({ page }) => {
  await openFile(page, SAMPLE_LESSON)
  const [a, b, c, d, e, f] = await readTitles(page)
  await thumbnails(page)
    .nth(1)
    .click({ modifiers: ['Shift'] })
  await expectNoAxeViolations(page, 'several steps')
  await thumbnails(page).nth(0).dragTo(thumbnails(page).nth(2))
  expect((await readTitles(page)).slice(0, 4)).toEqual([c, a, b, d])
  await thumbnails(page)
    .nth(1)
    .click({ modifiers: ['ControlOrMeta'] })
  await page.getByRole('checkbox', { name: 'Select slide 4' }).check()
  await press(page, 'Shift+ArrowDown', 'Shift+ArrowUp', 'Delete')
  expect((await readTitles(page)).slice(0, 4)).toEqual([c, a, e, f])
  await expect(thumbnails(page).nth(2)).toBeFocused()
})

test('a field refuses too much text, takes the user’s own bullets, and says what it supports', async ({
  page,
}) => {
  await openApp(page, '#/write')
  await click(button(page, 'Text slide'))
  await field(page, 'Text').focus()
  await page.keyboard.type('- one\n- n/2')
  await expect(field(page, 'Text')).toHaveValue('- one\n- n/2')
  const form = page.getByRole('region', { name: 'Selected slide' })
  await page.keyboard.insertText('a'.repeat(2500))
  await expect(form).toContainText('2,511 characters')
  await expect(field(page, 'Text')).toHaveValue('- one\n- n/2')
  await page.keyboard.type(' $n$')
  await expect(form).toContainText('are shown as typed')
})

/** Pastes or drops a file, as the browser would. */
const transferFile = (
  page: Page,
  type: 'paste' | 'drop',
  file: { name: string; type: string; text: string; isBase64?: boolean },
) =>
  page.evaluate(
    ([type, file]) => {
      const data = new DataTransfer()
      const content = file.isBase64
        ? Uint8Array.from(atob(file.text), (byte) => byte.charCodeAt(0))
        : file.text
      data.items.add(new File([content], file.name, file))
      const options = { bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data }
      document.body.dispatchEvent(
        type === 'paste' ? new ClipboardEvent(type, options) : new DragEvent(type, options),
      )
    },
    [type, file] as const,
  )

const createSvg = (width: number, height: number) => ({
  name: 'figure.svg',
  type: 'image/svg+xml',
  text: `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" onload="top.hacked = 1">
    <filter id="noise"><feTurbulence baseFrequency="0.2"/></filter><rect width="100%" height="100%" filter="url(#noise)"/>
    <image href="https://example.com/tracker.png" width="9" height="9"/></svg>`,
})

test('images are pasted and dropped, scaled down, and reach another browser in the file', async ({
  page,
  newIsolatedPage,
}) => {
  const foreign: string[] = []
  page.on('request', (request) => request.url().includes('example.com') && foreign.push(request.url()))
  await openApp(page, '#/write')
  await transferFile(page, 'drop', createSvg(8000, 1000))
  await field(page, 'Alternative text').fill('Noise')
  await click(button(page, 'Title slide'))
  await field(page, 'Author').fill('Ada')
  await transferFile(page, 'paste', createSvg(100, 2000))
  await field(page, 'Alternative text').fill('Logo')
  await expectNoAxeViolations(page, 'title slide')
  await transferFile(page, 'drop', { name: 'broken.png', type: 'image/png', text: 'no image' })
  await expect(page.getByText(sourceText('imageUnreadable', { name: 'broken.png' }))).toBeVisible()
  expect([foreign, await page.evaluate(() => 'hacked' in window)]).toEqual([[], false])

  await reloadApp(page)
  await click(button(page, 'Share'))
  await expect(page.getByRole('dialog')).toContainText(sourceText('imagesTooLargeForLink'))
  const link = await field(page, 'Link').inputValue()
  await press(page, 'Escape')
  const file = await downloadLesson(page)

  const other = await newIsolatedPage()
  await other.goto(`${link}/2`)
  await expect(other.getByRole('main')).toContainText(`Noise${sourceText('imageMissing')}`)
  await openFile(other, file)
  await click(button(other, 'Present'))
  await expect(other.locator('.title-slide')).toContainText('Ada')
  await expect(other.getByRole('img', { name: 'Logo' })).toHaveJSProperty('naturalHeight', 1920)
  await press(other, 'PageDown', 'PageDown')
  await expect(other.getByRole('img', { name: 'Noise' })).toHaveJSProperty('naturalWidth', 1920)
  await reloadApp(other)
  await click(button(other, 'Exit present mode'))
  await expect(thumbnails(other).nth(1)).toHaveAttribute('aria-current', 'step')
})

test('an SVG for both themes is stored in its light colors while the system is dark', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' })
  await openApp(page, '#/write')
  const text = `<svg xmlns="http://www.w3.org/2000/svg" width="2" height="1" style="color-scheme: light dark">
    <style>@media (prefers-color-scheme: dark) { .query { fill: white } }</style>
    <rect width="1" height="1" style="fill: light-dark(black, white)"/><rect class="query" x="1" width="1" height="1"/></svg>`
  await transferFile(page, 'drop', { name: 'both.svg', type: 'image/svg+xml', text })
  await field(page, 'Alternative text').fill('Squares')
  const pixels = await page
    .getByRole('img', { name: 'Squares' })
    .first()
    .evaluate(async (image: HTMLImageElement) => {
      await image.decode()
      const context = new OffscreenCanvas(4, 1).getContext('2d', { willReadFrequently: true })
      context?.drawImage(image, 0, 0, 4, 1)
      return [0, 3].map((x) => context?.getImageData(x, 0, 1, 1).data.join())
    })
  expect(pixels).toEqual(['0,0,0,255', '0,0,0,255'])
})

test('a GIF that is too large to stay animated says so', async ({ page }) => {
  const header = Buffer.from('47494638396101000100800000ff00000000ff', 'hex')
  const frame = Buffer.from('21f904000a0000002c0000000001000100000202440100', 'hex')
  const buffer = Buffer.concat([header, frame, frame, Buffer.from(';'), Buffer.alloc(1_100_000)])
  await openApp(page, '#/write')
  const text = buffer.toString('base64')
  await transferFile(page, 'drop', { name: 'a.gif', type: 'image/gif', text, isBase64: true })
  await expect(page.getByText(sourceText('animationLost', { name: 'a.gif' }))).toBeVisible()
})

test('a click on a part of the slide leads to its field', async ({ page }) => {
  const slide = page.getByRole('region', { name: 'Slide', exact: true })
  const focusedField = page.locator('[name^=step-]:focus')
  const expectField = async (part: Locator, name: string) => {
    // The editor lets clicks pass through the words, to the slide behind them.
    await part.click({ force: true })
    await expect(focusedField).toHaveAttribute('name', `step-${name}`)
  }
  await openApp(page, '#/write')
  await page.locator('[name=step-text]').fill('My words')
  await expectField(slide.locator('.slide-heading'), 'title')
  await expectField(slide.getByRole('region').getByText('My words'), 'text')
  await click(serverButton(page, 4))
  await expect(focusedField).toHaveCount(0)

  await click(button(page, 'Text slide'))
  await expectField(slide.getByText('Add your points'), 'text')
  await expectField(slide.getByText('Add a title'), 'title')
  await transferFile(page, 'drop', createSvg(100, 100))
  await field(page, 'Alternative text').fill('Noise')
  await expectField(slide.locator('.slide-heading'), 'title')
  await expectField(slide.getByRole('img', { name: 'Noise' }), 'alt')

  await click(button(page, 'Title slide'))
  await expectField(slide.getByText('Add your name'), 'author')
  await expectField(slide.getByText('Add your course'), 'course')
})

test('a file with a mistake opens in Markdown at its line, and survives a reload', async ({ page }) => {
  await chooseFile(page, SAMPLE_LESSON.replace('at: 90 ms', 'at: soon'))
  const line = SAMPLE_LESSON.split('\n').indexOf('> at: 90 ms') + 1
  const mistake = sourcePattern('lessonMistake', { line })
  await expect(page.getByRole('button', { name: mistake })).toBeVisible()
  await expectNoAxeViolations(page, 'Markdown')
  await click(button(page, 'Markdown'))
  await expect(page.getByRole('alert')).toContainText(mistake)
  await reloadApp(page)
  await page.getByRole('button', { name: mistake }).click()
  await page.keyboard.press('Shift+End')
  // This is what a Chinese keyboard types for `> at: 90 ms`.
  await page.keyboard.insertText('》 at：９０ ms')
  await expect(page.getByText('No mistakes found.')).toBeVisible()
  await click(button(page, 'Markdown'))
  await expect(field(page, 'Title')).toHaveValue('A leader')
  expect(await downloadLesson(page)).toBe(SAMPLE_LESSON)
})

test('two tabs show each other’s edits', async ({ page, context }) => {
  await openFile(page, SAMPLE_LESSON)
  const other = await context.newPage()
  await other.goto(page.url())
  await field(other, 'Title').fill('From the other tab')
  await expect(field(page, 'Title')).toHaveValue('From the other tab')
  await field(page, 'Speaker notes').fill('From this tab')
  await expect(field(other, 'Speaker notes')).toHaveValue('From this tab')
})

test('a lesson that is too long for a link is offered as a file, and can be presented', async ({ page }) => {
  const steps = Array.from(
    { length: 80 },
    (_, i) => `## Step ${i}\n> focus: text\n\n${'Raft is a consensus algorithm. '.repeat(30)}\n`,
  )
  const text = `---\ntitle: Long\n---\n\n${steps.join('\n')}`
  await openFile(page, text)
  await click(button(page, 'Share'))
  await expect(page.getByRole('dialog')).toContainText(sourceText('lessonTooLongForLink'))
  await expect(button(page, 'Copy link')).toHaveCount(0)
  await press(page, 'Escape')
  expect(await downloadLesson(page)).toBe(text)
  await click(button(page, 'Present'))
  await expect(page.getByRole('heading', { name: 'Long' })).toBeVisible()
})

test('other pages load none of the editor', async ({ page }) => {
  const scripts: Promise<string>[] = []
  page.on(
    'response',
    (response) => response.url().endsWith('.js') && scripts.push(response.text().catch(() => '')),
  )
  const hasEditor = async () =>
    (await Promise.all(scripts)).some((text) => /editor-slide|cm-scroller/.test(text))
  for (const fragment of ['#/', '#/teach', '#/learn/raft-in-15-minutes', '#/homework'])
    await openApp(page, fragment)
  expect(await hasEditor()).toBe(false)
  await openApp(page, '#/write')
  expect(await hasEditor()).toBe(true)
})
