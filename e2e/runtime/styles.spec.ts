import { readdirSync, readFileSync } from 'node:fs'
import { basename } from 'node:path'
import type { Page } from '@playwright/test'
import { transform } from 'lightningcss'
import { encodeAssignmentLink } from '#features/homework/data/assignment.ts'
import type { Route } from '#services/routing/routes.ts'
import { click, openApp } from '../support/app.ts'
import { openSpeakerWindow } from '../support/presentation.ts'
import { expect, test } from '../support/test.ts'

const BASE_SHEETS = ['placeholder.css', 'tokens.css', 'controls.css']
const SHEETS = readdirSync('src', { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.css') && !BASE_SHEETS.includes(basename(path)))
  // As in the build, since minifying respells some values.
  .map((filename) => `${transform({ filename, code: readFileSync(`src/${filename}`), minify: true }).code}`)

const assignment = await encodeAssignmentLink({
  title: 'Quiz',
  lessons: ['two-leaders'],
  practice: [],
  challenges: [],
})

const ADDRESSES: Record<Route['kind'], string[]> = {
  cluster: ['#/scenario/figure-7', '#/scenario/figure-7~/scenario/figure-7', 'embed.html#/scenario/figure-7'],
  course: ['#/learn'],
  practice: ['#/learn/practice/vote/1'],
  lesson: ['#/learn/two-leaders/2'],
  lessonEditor: ['#/write'],
  teach: ['#/teach'],
  speaker: [], // The lesson opens it.
  board: ['#/board'],
  trace: ['#/trace'],
  build: ['#/build'],
  homework: ['#/homework'],
  assignment: [`#/assignment/${assignment}`],
  grading: [`#/grade/${assignment}`],
  experiments: ['#/experiments'],
  print: ['#/print/scenario/figure-7'],
  unknown: ['#/nowhere'],
}

// This turns off autoplay.
test.use({ contextOptions: { reducedMotion: 'reduce' } })

for (const [kind, addresses] of Object.entries(ADDRESSES))
  for (const [i, address] of addresses.entries())
    test(`${kind} page ${i + 1} looks the same with every style sheet, in either order`, async ({ page }) => {
      await openApp(page, address)
      await expectSameStyles(page)
      const present = page.getByRole('button', { name: /^Present\b/ }).first()
      if (!(await present.isVisible())) return
      await click(present)
      if (await page.getByRole('menu').isVisible()) await click(page.getByRole('menuitem').first())
      await expectSameStyles(page)
      if (kind === 'lesson') await expectSameStyles(await openSpeakerWindow(page))
    })

async function expectSameStyles(page: Page): Promise<void> {
  expect.soft(await page.evaluate(listStyleChanges, SHEETS)).toEqual([])
}

/** Runs in the page, without yielding to the app. Describes the first computed styles that adding the sheets changes. */
function listStyleChanges(sheets: string[]): string[] {
  const MAX_CHANGES = 10
  const declared = new Set(sheets.join('').match(/(?<=[{;])[a-z][a-z-]*(?=:)/g))
  const properties = [...declared].filter((name) => CSS.supports(name, 'initial'))
  const pathOf = (element: Element | null): string =>
    element === null
      ? ''
      : `${pathOf(element.parentElement)} ${[element.localName, ...element.classList].join('.')}`
  // Reading styles is slow, so one element stands for all with the same path.
  const elements = new Map(
    [...document.querySelectorAll('html, body, body *')].map((element) => [pathOf(element), element]),
  )
  const boxes = [...elements].flatMap(([path, element]) =>
    ['', '::before', '::after'].map((pseudo) => ({
      name: path + pseudo,
      style: getComputedStyle(element, pseudo),
      pseudo,
    })),
  )
  const readWith = (added: string[]) => {
    // The Content Security Policy forbids a `style` element.
    const sheet = new CSSStyleSheet()
    sheet.replaceSync(`${added.join('')} *, ::before, ::after { transition: none !important }`)
    document.adoptedStyleSheets = [sheet]
    return boxes.map(({ style, pseudo }) =>
      pseudo !== '' && style.content === 'none' ? [] : properties.map((name) => style.getPropertyValue(name)),
    )
  }
  const before = readWith([])
  const changes: string[] = []
  for (const after of [readWith(sheets), readWith(sheets.toReversed())])
    for (const [i, { name }] of boxes.entries())
      for (const [j, property] of properties.entries()) {
        const [from, to] = [before[i]?.[j], after[i]?.[j]]
        if (from !== to) changes.push(`${name} { ${property}: ${from} → ${to} }`)
      }
  document.adoptedStyleSheets = []
  return changes.slice(0, MAX_CHANGES)
}
