import { readFile } from 'node:fs/promises'
import { compileCatalog } from '#dev/i18n/catalog.ts'
import { CLASSROOM_URL } from '../support/addresses.ts'
import { click, findTextSmallerThan, press, settled } from '../support/app.ts'
import { findClippedOrLargeText } from '../support/in-view.ts'
import { expect, test } from '../support/test.ts'
import { ALSO_LONG, sampleCases } from '../support/test-size.ts'

// A QR code needs an address that phones can open.
test.use({ baseURL: CLASSROOM_URL, contextOptions: { reducedMotion: 'reduce' } })

const CHINESE = compileCatalog(await readFile('src/content/locales/zh-CN.po', 'utf8'))

/** A key to press, or what to click: a control by its English name, or an element by its selector. */
type Input = string | { readonly name: string } | { readonly selector: string }

const TOOLS = { name: 'Tools' }
const MORE = { name: 'More actions' }
const WHAT_IF = [TOOLS, { name: 'What if…' }]
const ASK = [TOOLS, { name: 'Ask about this moment' }]
const SERVER = { selector: '.ring-svg [data-server-id="2"]' }
const ENTRY = { selector: '[role=gridcell][data-server="1"][data-index="2"]' }
const NEXT = { selector: '.presentation-next' }
const WAY_BACK = '.presentation-slide-actions button'
const ANSWER = '.ask-panel-question:has(.ask-panel-footer)'

/**
 * What to open on which slide of the 45-minute lecture, the element that must then be in view, and the list that may
 * scroll, if any. Slide 9 offers both detours, 13 has a ring, 24 has an undecided entry that is doomed on 25, 37 has
 * the longest reason, and 42 has an open question.
 */
const VIEWS: readonly (readonly [slide: number, inputs: readonly Input[], shown: string, list?: string])[] = [
  [13, [TOOLS], '.menu'],
  [13, [TOOLS, { name: 'Show a QR code' }], '.qr-dialog-code'],
  [13, [MORE], '.menu'],
  [13, [MORE, { name: 'Settings…' }], '.dialog', '.dialog'],
  [13, [SERVER], '.selection-toolbar'],
  [13, [SERVER, { selector: '.selection-toolbar [aria-haspopup] >> nth=-1' }], '.menu', '.menu'],
  [13, ['Control+k'], '.palette', '.palette-results'],
  [13, ['?'], '.dialog', '.dialog'],
  [13, ['?', { name: 'Legend' }], '.dialog', '.dialog'],
  [13, ['r'], '.dialog', '.dialog'],
  [13, ['a'], '.debugger .algorithm', '.algorithm *'],
  [13, ['d'], '.state-table'],
  [13, WHAT_IF, '.what-if .chip.safety'],
  [13, [...WHAT_IF, 'y'], '.why'],
  [13, [...WHAT_IF, { name: 'Settings' }], '.dialog', '.dialog'],
  [9, ['y', { selector: '.why-links .lucide-play' }], WAY_BACK],
  [9, ['y', { selector: '.why-links .lucide-book-open' }], WAY_BACK],
  [24, [NEXT, ENTRY], '.why:has(.why-subject):has(.why-links .lucide-play)'],
  [25, [ENTRY], '.why:has(.why-subject)'],
  [37, ['o'], '.dialog', '.dialog'],
  [37, ['y'], '.why'],
  [37, ['y', { name: 'What led here' }], '.why[data-unfolded]', '.why-body'],
  [37, ['a', 'y'], '.debugger .why'],
  [42, ASK, '.ask-panel'],
  [42, [...ASK, { name: 'Who can win an election now?' }], ANSWER, '.dialog'],
  [42, [...ASK, { name: 'Can the cluster still make progress?' }], ANSWER, '.dialog'],
  [42, WHAT_IF, '.what-if:not(:has(.chip.safety))'],
  [42, [...WHAT_IF, 'y'], '.toast:visible'],
  [42, ['y'], '.toast:visible'],
  [42, [NEXT], '.presentation:not(:has(.toast)) .slide-words .slide-question'],
]

const ANYTHING_OPEN = '[role=dialog], .menu, .what-if, .why, .debugger, .selection-toolbar'

const SCREENS = [
  { width: 1280, height: 720, minPx: 20, titlePx: 42 },
  { width: 1920, height: 1080, minPx: 30, titlePx: 63 },
]

for (const language of ['en', 'zh-CN'])
  for (const { minPx, titlePx, ...viewport } of sampleCases(
    SCREENS,
    ({ width }) => width === 1280 || language === 'en',
  ))
    test(
      `all that present mode opens is whole and legible at ${viewport.width} px in ${language}`,
      ALSO_LONG,
      async ({ page }) => {
        const locate = (input: Exclude<Input, string>) => {
          if ('selector' in input) return page.locator(input.selector)
          const name = language === 'en' ? input.name : (CHINESE[input.name] ?? input.name)
          const named = (role: 'button' | 'menuitem' | 'tab') => page.getByRole(role, { name })
          return named('button').or(named('menuitem')).or(named('tab')).last()
        }
        await page.setViewportSize(viewport)
        await page.goto(`/?lang=${language}#/learn/raft-in-45-minutes/1`)
        await settled(page)
        await press(page, 'p')
        for (const [slide, inputs, shown, list] of VIEWS) {
          await press(page, ...`${slide}`, 'Enter')
          for (const input of inputs)
            await (typeof input === 'string' ? press(page, input) : click(locate(input)))
          const view = `${JSON.stringify(inputs)} on slide ${slide}`
          await expect.soft(page.locator(shown).first(), view).toBeInViewport({ ratio: 0.99 })
          const faults = [
            ...(await findTextSmallerThan(page, minPx - 0.1)),
            ...(await page.evaluate(findClippedOrLargeText, { titlePx, list })),
          ]
          expect.soft(faults, view).toEqual([])
          while ((await page.locator(ANYTHING_OPEN).count()) > 0) await press(page, 'Escape')
        }
      },
    )
