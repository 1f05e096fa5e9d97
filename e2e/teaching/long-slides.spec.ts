import { readFile } from 'node:fs/promises'
import type { Locator } from '@playwright/test'
import { readPowerPoint } from '#dev/testing/read-powerpoint.ts'
import { click, openApp, openShareOption, press } from '../support/app.ts'
import { chooseLessonOption, saveLesson } from '../support/lessons.ts'
import { encodeLessonId, openSpeakerWindow, presentLesson } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

const listNames = (kind: string, length: number) => Array.from({ length }, (_, i) => `${kind}${i + 1}`)
const [ROWS, POINTS, LINES] = [listNames('row', 18), listNames('point', 20), listNames('line', 25)]
const NAMES = ['intro1', ...ROWS, 'end1', ...POINTS, ...LINES]
const NAME = /(?:intro|row|end|point|line)\d+/g

const LESSON = `---
title: Long texts
---

## Table
> focus: text

intro1

| Name | Term |
|---|---|
${ROWS.map((name) => `| ${name} | one |`).join('\n')}

end1

## List and code
> focus: text

${POINTS.map((name) => `1. ${name}`).join('\n')}

\`\`\`
${LINES.join('\n')}
\`\`\`

## Short
> focus: text

That is all.
`

/** Lists the names that a slide shows whole, uncovered and in at least `minFontSize` pixels. */
const readNames = (slide: Locator, minFontSize = 20): Promise<string[]> =>
  slide.locator('.text-slide').evaluate(
    (box, [source, minFontSize]) => {
      const view = box.getBoundingClientRect()
      const header = box.querySelector('.markup-columnheader')?.getBoundingClientRect()
      const walker = document.createTreeWalker(box, NodeFilter.SHOW_TEXT)
      const names: string[] = []
      for (let node = walker.nextNode(); node?.parentElement; node = walker.nextNode()) {
        if (Number.parseFloat(getComputedStyle(node.parentElement).fontSize) < minFontSize) continue
        for (const { 0: name, index } of `${node.textContent}`.matchAll(new RegExp(source, 'g'))) {
          const range = document.createRange()
          range.setStart(node, index)
          range.setEnd(node, index + name.length)
          const { top, bottom } = range.getBoundingClientRect()
          const isCovered = header !== undefined && top < header.bottom - 4 && bottom > header.top + 4
          if (top > view.top - 4 && bottom < view.bottom + 4 && !isCovered) names.push(name)
        }
      }
      return names
    },
    [NAME.source, minFontSize] as const,
  )

test('a clicker shows every line of a long slide, forward and backward, in both windows', async ({
  page,
}) => {
  await page.setViewportSize({ width: 1280, height: 720 })
  await presentLesson(page, await encodeLessonId(LESSON))
  const slide = page.locator('.presentation-view .slide')
  await expect(slide.getByRole('heading')).toHaveText('Table')
  const forward = new Set<string>()
  while ((await slide.getByRole('heading').textContent()) !== 'Short') {
    for (const name of await readNames(slide)) forward.add(name)
    await press(page, 'PageDown')
  }
  expect([...forward]).toEqual(NAMES)

  const speaker = await openSpeakerWindow(page)
  const backward = new Set<string>()
  let shown: string[] = []
  while (!backward.has('intro1')) {
    await speaker.keyboard.press('PageUp')
    await expect.poll(() => readNames(slide)).not.toEqual(shown)
    shown = await readNames(slide)
    for (const name of shown) backward.add(name)
    await expect
      .poll(() => readNames(speaker.locator('.speaker-slide'), 0))
      .toContain(shown[shown.length >> 1])
  }
  expect(backward).toEqual(new Set(NAMES))
})

test('the editor says which slides do not fit', async ({ page }) => {
  await saveLesson(page, LESSON)
  const warning = page.getByText('does not fit on one slide')
  await click(page.locator('.editor-steps .thumbnail-frame').nth(1).locator('..'))
  await expect(warning).toBeVisible()
  // These rows fit a projector's slide, but not the editor's smaller one.
  const rows = ROWS.slice(0, 14).map((name) => `| ${name} | one |`)
  await page.locator('textarea[data-table]').fill(['| Name | Term |', '|---|---|', ...rows].join('\n'))
  await expect(warning).toBeHidden()
})

test('the exports continue a long text on further slides', async ({ page }) => {
  await openApp(page, `#/learn/${await encodeLessonId(LESSON)}`)
  await chooseLessonOption(page, 'Share…')
  await openShareOption(page, 'PowerPoint')
  const saving = page.waitForEvent('download', { timeout: 60_000 })
  await page.getByRole('button', { name: 'PowerPoint', exact: true }).click()
  const { slides, problems } = readPowerPoint(await readFile(await (await saving).path()))
  expect(problems).toEqual([])
  const names = slides.map(({ paragraphs }) => paragraphs.join(' ').match(NAME) ?? [])
  expect(names.flat()).toEqual(NAMES)
  expect(slides[2]?.paragraphs).toContain('Name')
  const [number] = slides[4]?.find('a:buAutoNum') ?? []
  expect(`point${number?.getAttribute('startAt')}`).toBe(names[4]?.[0])

  await click(page.getByRole('button', { name: 'Print / PDF' }))
  const printed = page.locator('.print-slide .slide')
  await expect(printed).toHaveCount(slides.length - 1)
  const printedNames = await Promise.all((await printed.all()).map((slide) => readNames(slide)))
  expect(printedNames.flat()).toEqual(NAMES)
})
