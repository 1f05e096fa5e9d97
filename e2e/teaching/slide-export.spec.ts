import { readFile } from 'node:fs/promises'
import type { Download, Page } from '@playwright/test'
import { getStepFragment } from '#content/lessons/testing/lesson-text.ts'
import { readPowerPoint } from '#dev/testing/read-powerpoint.ts'
import { sourceText } from '#dev/testing/source-text.ts'
import { SAMPLE_LESSON_TEXT } from '#features/slide-export/testing/sample-lesson.ts'
import { CLASSROOM_URL } from '../support/addresses.ts'
import { click, dialogByTitle, openApp, openShareOption, press, settled } from '../support/app.ts'
import { expectNoAxeViolations } from '../support/axe.ts'
import { chooseLessonOption, saveLesson, stepPanel } from '../support/lessons.ts'
import { encodeLessonId } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

const TITLES = [
  'Week <3> & more',
  'Agenda',
  'Can the others elect a leader?',
  'Two of three are a majority',
  'What if S1 crashes?',
  'Another server takes over',
  'Who can win?',
  expect.stringContaining('S2'),
  'Do you vote for S2?',
  'S3 has not voted yet',
  'Elect two leaders.',
  'Both got a majority',
  'Named servers',
]
const ANSWER_COUNT = 5

const dialog = (page: Page) => dialogByTitle(page, 'Share this lesson')
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const printedSlides = (page: Page) => page.locator('.print-slide')

async function savePowerPoint(page: Page): Promise<Download> {
  const saving = page.waitForEvent('download', { timeout: 60_000 })
  await openShareOption(page, 'PowerPoint')
  await button(page, 'PowerPoint').click()
  return saving
}

async function countPdfPages(page: Page, format: string): Promise<number | undefined> {
  const pdf = await page.pdf({ format, preferCSSPageSize: true })
  expect(pdf.includes('+InterVariable'), 'the PDF has our font').toBe(true)
  return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length
}

/** Returns the fractions of a picture's pixels that are white and that are dark. */
const measureInk = (page: Page, png: Uint8Array | undefined) =>
  page.evaluate(
    async (base64) => {
      const image = await createImageBitmap(
        new Blob([Uint8Array.from(atob(base64), (it) => it.charCodeAt(0))]),
      )
      const context = new OffscreenCanvas(image.width, image.height).getContext('2d')
      context?.drawImage(image, 0, 0)
      const { data = [] } = context?.getImageData(0, 0, image.width, image.height) ?? {}
      const share = (matches: (red: number) => boolean) => {
        let count = 0
        for (let i = 0; i < data.length; i += 4) if (matches(data[i] ?? 0)) count++
        return count / (data.length / 4)
      }
      return { width: image.width, white: share((red) => red === 255), dark: share((red) => red < 100) }
    },
    Buffer.from(png ?? []).toString('base64'),
  )

test.use({ colorScheme: 'dark', baseURL: CLASSROOM_URL })

test('text in PowerPoint has the size and the paragraphs that it has in print', async ({ page }) => {
  const id = await encodeLessonId(
    SAMPLE_LESSON_TEXT.replace(
      'They have names.',
      'They have names.\n\nAda is first.\n\n4. Bob\n   0. Zero\n\nCy is last.',
    ),
  )
  await openApp(page, `#/learn/${id}`)
  await chooseLessonOption(page, 'Share…')
  const { slides } = readPowerPoint(await readFile(await (await savePowerPoint(page)).path()))
  // A viewer would shrink such a box by its own rules, whatever size the file gives.
  const shrinking = slides
    .flatMap(({ find }) => find('p:sp'))
    .filter((shape) => shape.getElementsByTagName('a:normAutofit').length > 0)
    .map((shape) => shape.getElementsByTagName('p:cNvPr')[0]?.getAttribute('name'))
  expect(new Set(shrinking)).toEqual(new Set(['title']))
  // Below a picture, paragraphs run on, and the box is only high enough for that.
  expect(slides.at(-1)?.paragraphs).toEqual(
    expect.arrayContaining(['They have names. Ada is first.', 'Bob', '0. Zero', 'Cy is last.']),
  )
  // PowerPoint cannot count from 0, so that number is text.
  expect(
    slides
      .at(-1)
      ?.find('a:buAutoNum')
      .map((it) => it.getAttribute('startAt')),
  ).toEqual(['4'])

  await openApp(page, `#/print/learn/${id}`)
  for (const [slide, selector, text] of [
    [slides.length - 1, '.slide-text', 'They have names.'],
    [TITLES.indexOf('Two of three are a majority'), '.slide-option[data-correct]', 'Yes'],
  ] as const) {
    const printed = printedSlides(page).nth(slide).locator(selector).first()
    const pixels = await printed.evaluate((it) => Number.parseFloat(getComputedStyle(it).fontSize))
    const run = slides[slide]?.find('a:r').find(({ textContent }) => textContent.includes(text))
    // Sizes are in hundredths of a point, and rounded to half a point.
    expect(Number(run?.firstElementChild?.getAttribute('sz')) / 100, text).toBeCloseTo(pixels * 0.75, 0)
  }
})

test('a lesson is saved as PowerPoint, with links to its live steps', async ({ page, newIsolatedPage }) => {
  await saveLesson(page, SAMPLE_LESSON_TEXT)
  await click(button(page, 'Share'))
  await expectNoAxeViolations(page, 'the Share dialog of a lesson', '[role=dialog]')
  await page.getByLabel('Include speaker notes').check()
  const download = await savePowerPoint(page)
  expect(download.suggestedFilename()).toBe('week-3-more.pptx')
  const { slides, sections, problems } = readPowerPoint(await readFile(await download.path()))
  expect(problems).toEqual([])
  expect(slides.map(({ title }) => title)).toEqual(TITLES)
  expect(sections).toEqual([
    [TITLES[0], 1],
    ['Rules', 1],
    ['Runs', 11],
  ])

  const [, agenda, question, answer, whatIf, outcome] = slides
  expect(agenda?.paragraphs.slice(1, 8)).toEqual([
    'Today:',
    'Rule',
    'Why',
    'One vote',
    'One leader',
    'Elections',
    'Logs',
  ])
  expect(agenda?.find('a:tr')).toHaveLength(2)
  expect(agenda?.find('a:buAutoNum')).toHaveLength(2)
  expect(agenda).toMatchObject({ notes: ['Start on time.'], picture: undefined })
  expect(question?.paragraphs).toEqual(expect.arrayContaining(['S1 won a majority.', 'A. Yes', 'B. No']))
  expect(question?.paragraphs.join()).not.toMatch(/✓|survived|Two of three/)
  expect(answer?.paragraphs).toContain('✓ A. Yes')
  expect(whatIf?.altText).toContain('S1, leader')
  expect(outcome?.altText).toMatch(/S[23], leader/)
  expect(slides[8]?.altText).not.toMatch(/S3, follower, voted/)
  expect(slides[9]?.altText).toMatch(/S3, follower, voted/)
  expect(slides.at(-1)?.altText).toContain('Ada, follower')

  const { width, white, dark } = await measureInk(page, question?.picture)
  expect(width).toBeGreaterThan(2000)
  expect(white).toBeGreaterThan(0.8)
  expect(dark).toBeGreaterThan(0.005)

  const student = await newIsolatedPage()
  await student.goto(whatIf?.links[0] ?? '')
  await expect(stepPanel(student)).toContainText('What if S1 crashes?')
})

/** Draws a disk on a transparent background, and returns it as a data URL. */
const drawImage = (page: Page, type: string, width: number, height: number) =>
  page.evaluate(
    ({ type, width, height }) => {
      const canvas = Object.assign(document.createElement('canvas'), { width, height })
      const context = canvas.getContext('2d')
      context?.arc(width / 2, height / 2, 40, 0, 2 * Math.PI)
      context?.fill()
      return canvas.toDataURL(type)
    },
    { type, width, height },
  )

/** A single pixel. A canvas cannot encode this format. */
const GIF = 'data:image/gif;base64,R0lGODlhAQABAIAAAP8AAP///yH5BAAAAAAALAAAAAABAAEAAAICRAEAOw=='

test('both exports have the title slide’s lines, and the images as they are', async ({ page }) => {
  const [logo, wide] = [
    await drawImage(page, 'image/png', 100, 300),
    await drawImage(page, 'image/jpeg', 900, 200),
  ]
  const images = [
    { url: logo, altText: 'Our logo', aspectRatio: 1 / 3 },
    { url: wide, altText: 'A <wide> & dark one', aspectRatio: 4.5 },
    { url: GIF, altText: '', aspectRatio: 1 },
  ]
  const id = await saveLesson(
    page,
    [
      `---\ntitle: Images\nauthor: Ada\ncourse: CS 244\nimage: "![Our logo](${logo})"\n---`,
      `## Above\n\n![A <wide> & dark one](${wide})\n\nA **short** caption.\n\n<!-- Private. -->`,
      `## Beside\n\n![](${GIF})\n\n- One\n- Two`,
      '## Missing\n\n![A lost one][image-lost]\n',
    ].join('\n\n'),
  )
  await click(button(page, 'Share'))
  const { slides, problems } = readPowerPoint(await readFile(await (await savePowerPoint(page)).path()))
  expect(problems).toEqual([])
  expect(slides.flatMap(({ notes }) => notes).join()).not.toContain('Private.')
  const [title, above, beside, missing] = slides
  expect(title?.paragraphs).toEqual(['Images', 'Ada', 'CS 244', 'See it run (no images)'])
  expect(above?.paragraphs).toContain('A short caption.')
  expect(above?.find('a:pPr').map((it) => it.getAttribute('algn'))).toContain('ctr')
  expect(beside?.paragraphs).toEqual(expect.arrayContaining(['One', 'Two']))
  expect(missing?.altText).toContain('A lost one')
  for (const [i, { url, altText, aspectRatio }] of images.entries()) {
    const file = new Uint8Array(Buffer.from(url.split(',')[1] ?? '', 'base64'))
    expect(slides[i]?.pictures).toEqual([{ file, altText, aspectRatio: expect.closeTo(aspectRatio) }])
  }

  await openApp(page, `#/print/learn/${id}`)
  await expect(printedSlides(page).first()).toContainText(/Ada.*CS 244/)
  await expect(printedSlides(page).first().getByRole('img', { name: 'QR code' })).toBeVisible()
  await expect(printedSlides(page).last().getByText(sourceText('imageMissing'))).toBeVisible()
  const printed = await page
    .locator('.print-slide img')
    .evaluateAll((all: HTMLImageElement[]) =>
      all.map(({ src, alt, width, height }) => ({ url: src, altText: alt, aspectRatio: width / height })),
    )
  expect(printed).toEqual(images.map((it) => ({ ...it, aspectRatio: expect.closeTo(it.aspectRatio, 1) })))
})

test('an export can be canceled, and ends with its dialog', async ({ page }) => {
  const downloads: unknown[] = []
  page.on('download', (download) => downloads.push(download))
  await openApp(page, '#/teach')
  for (const stop of [() => button(page, 'Cancel').click(), () => page.keyboard.press('Escape')]) {
    if (!(await dialog(page).isVisible())) await click(button(page, 'Share').last())
    await openShareOption(page, 'PowerPoint')
    await button(page, 'PowerPoint').click()
    await expect(dialog(page).getByRole('progressbar')).not.toHaveAttribute('value', '0')
    await stop()
    await expect(page.locator('.export-offscreen')).toHaveCount(0)
    await expect(page.getByRole('progressbar')).toHaveCount(0)
  }
  await expect(button(page, 'Share').last()).toBeFocused()
  expect(downloads).toEqual([])
})

test.describe(() => {
  test.use({ expectedErrors: /Failed to load resource/ })

  for (const file of ['export-powerpoint', 'powerpoint-worker'])
    test(`an export that fails without ${file} says so`, async ({ page }) => {
      await openApp(page, '#/learn/two-leaders')
      await press(page, 'Control+k')
      await page.keyboard.type('PowerPoint')
      await click(page.getByRole('option', { name: 'Share this lesson' }))
      await page.route(`**/${file}-*.js`, (route) => route.abort())
      await openShareOption(page, 'PowerPoint')
      await button(page, 'PowerPoint').click()
      await expect(dialog(page).getByRole('status').last()).toHaveText(sourceText('powerPointFailed'))
      await expect(button(page, 'Print / PDF')).toBeVisible()
    })
})

test('slides are printed one or several to a page, with or without answers', async ({ page }) => {
  const id = await saveLesson(page, SAMPLE_LESSON_TEXT)
  await openApp(page, `#/learn/${id}`)
  await chooseLessonOption(page, 'Share…')
  await openShareOption(page, 'PowerPoint')
  await button(page, 'Print / PDF').click()
  await expect(button(page, 'Print')).toBeEnabled({ timeout: 60_000 })
  expect(await printedSlides(page).locator('.slide-heading h2, .title-slide h2').allTextContents()).toEqual(
    TITLES,
  )
  await expect(printedSlides(page).last()).toContainText('Ada')
  await expect(printedSlides(page).nth(2)).not.toContainText('Ada')
  await expectNoAxeViolations(page, 'the options for printing', '.print-options')

  await test.step('a slide is laid out alike on screens of any size', async () => {
    const measure = () =>
      page
        .locator('.slide :not(svg *)')
        .evaluateAll((all) =>
          all.map((it) => `${it.getAttribute('class')} ${it.clientWidth} ${it.clientHeight}`),
        )
    const onDesktop = await measure()
    await page.setViewportSize({ width: 390, height: 844 })
    await settled(page)
    expect(await measure()).toEqual(onDesktop)
    await page.setViewportSize({ width: 1280, height: 720 })
  })

  const layout = page.getByLabel('Layout')
  for (const [name, perPage] of [
    ['one', 1],
    ['two', 2],
    ['six', 6],
    ['notes', 1],
  ] as const) {
    await layout.selectOption(name)
    for (const paper of ['A4', 'Letter'])
      expect(await countPdfPages(page, paper), `${name} on ${paper}`).toBe(Math.ceil(TITLES.length / perPage))
  }

  const sheets = page.locator('.print-sheets')
  await expect(sheets).toContainText('Most will say yes.')
  await page.getByLabel('Include answers').uncheck()
  expect(await countPdfPages(page, 'A4')).toBe(TITLES.length - ANSWER_COUNT)
  await expect(sheets).toContainText('Start on time.')
  // A slide keeps unseen room for its answer.
  expect(await sheets.innerText()).not.toMatch(/Most will say yes|Two of three|survived|takes over|Both got/)

  await page.emulateMedia({ media: 'print' })
  await expect(page.getByRole('banner')).toBeHidden()
  await expect(layout).toBeHidden()
})

test('a PDF has a link on every slide, and the links of its text', async ({ page, baseURL }) => {
  const text = 'Read [the paper](https://raft.github.io/raft.pdf) and [a lesson](#/learn/two-leaders).'
  const id = await encodeLessonId(
    `---\ntitle: Links\n---\n\n## Text\n> focus: text\n\n${text}\n\n## Run\n> at: 1 ms\n\nWait.\n`,
  )
  await openApp(page, `#/print/learn/${id}`)
  const address = page.url()
  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1')
  expect(new Set([...pdf.matchAll(/\/URI \((.*)\)/g)].map(([, url]) => url))).toEqual(
    new Set([
      `${baseURL}#/learn/${id}`,
      'https://raft.github.io/raft.pdf',
      `${baseURL}#/learn/two-leaders`,
      expect.stringContaining(`${baseURL}#/learn/${id}/`),
      expect.stringContaining(`${baseURL}#/learn/${id}/`),
    ]),
  )
  await expect(page).toHaveURL(address)
})

test('only text that would be cut off is shrunk', async ({ newIsolatedPage }) => {
  const page = await newIsolatedPage({ hasTouch: true, isMobile: true })
  const texts = ['Short.', '日志相同，状态就相同。（Figure 1）', `${'- An item\n'.repeat(30)}- The last`]
  const id = await encodeLessonId(
    `---\ntitle: Sizes\n---\n${texts.map((text) => `\n## Step\n> at: 1 ms\n\n${text}\n`).join('')}`,
  )
  await openApp(page, `#/print/learn/${id}`)
  const captions = page.locator('.slide-words .slide-text')
  await expect(captions).toHaveCount(3)
  const [short, chinese] = await captions.evaluateAll((all) => all.map((it) => getComputedStyle(it).fontSize))
  expect(chinese).toBe(short)
  await printedSlides(page).last().scrollIntoViewIfNeeded()
  await expect(captions.getByText('The last')).toBeInViewport({ ratio: 0.9 })
})

test('a scenario’s steps can be printed, and the address of a handout still opens', async ({ page }) => {
  await openApp(page, '#/scenario/figure-8')
  await click(button(page, 'Share'))
  await openShareOption(page, 'PowerPoint')
  await click(button(page, 'Print / PDF'))
  await expect(printedSlides(page).first()).toContainText('Figure 8')
  await expect(page.getByRole('img', { name: 'QR code' })).toBeVisible()

  await openApp(page, '#/handout/learn/two-leaders/2')
  await expect(button(page, 'Print')).toBeEnabled()
  await button(page, 'Back').click()
  await expect(page).toHaveURL(new RegExp(`${getStepFragment('two-leaders', 2)}$`))
})

test('Back leads from the print page to where it was opened, even after a reload', async ({ page }) => {
  const printAndReturn = async () => {
    await click(button(page, 'Share'))
    await openShareOption(page, 'PowerPoint')
    await click(button(page, 'Print / PDF'))
    await page.reload()
    await expect(button(page, 'Print')).toBeEnabled()
    await click(button(page, 'Back'))
  }
  await openApp(page, '#/write')
  await click(button(page, 'Text slide'))
  await page.locator('[name=step-text]').fill('- My words')
  await printAndReturn()
  await expect(page.locator('[name=step-text]')).toHaveValue('- My words')

  await openApp(page, '#/scenario/figure-8')
  await printAndReturn()
  await expect(page).toHaveTitle(/Figure 8/)
  await expect(button(page, 'Share')).toBeVisible()
})
