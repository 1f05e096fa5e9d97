// Serves a catalog in which no message has an ASCII letter. Any word that is still in ASCII is hard-coded, or its
// translation is in a part of the catalog that the page has not loaded.

import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import { isLiteralElement, type MessageFormatElement, parse } from '@formatjs/icu-messageformat-parser'
import type { Page, Route } from '@playwright/test'
import type { CatalogFile } from '#content/locales/languages.ts'
import { GLOSSARY } from '#content/narration/glossary.ts'
import { compileCatalog } from '#dev/i18n/catalog.ts'
import { listContentMessages } from '#dev/i18n/content-messages.ts'
import { extractAllMessages } from '#dev/i18n/extract.ts'
import { DIST_DIR, expect, test } from '../support/test.ts'
import { ScreenWalker, WALKS } from './screens.ts'

const ASCII = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ'
const ACCENTED = 'áƀçðéƒĝĥíĵķĺɱñóþʠŕšţúṽŵẋýžÁƁÇÐÉƑĜĤÍĴĶĹṀÑÓÞǪŔŠŢÚṼŴẊÝŽ'

/** Words that are the same in every language. */
const UNTRANSLATED = new RegExp(
  `^(${[
    // The paper's identifiers, such as commitIndex and AppendEntries.
    /[A-Za-z][a-z]*([A-Z][a-z]*)+/.source,
    'Whitewater|Raft|English',
    // Units, the notation of commands and log entries, and the fields and values of RPCs.
    'ms|put|get|delete|increment|cas|no-op|log|term|success|true|false|null|min',
    'Ctrl|Shift|Alt|Esc|Space|Home|End|Enter|Tab|Page|Delete|Backspace',
  ].join('|')})$`,
)

const accent = (text: string): string =>
  text.replace(/[A-Za-z]/g, (letter) => ACCENTED.charAt(ASCII.indexOf(letter)))

/** Replaces the letters of a message's text, and keeps its ICU syntax. */
function toPseudoMessage(message: string): string {
  const literals = (elements: readonly MessageFormatElement[]): MessageFormatElement[] =>
    elements.flatMap((element) => {
      if ('children' in element) return literals(element.children)
      if ('options' in element) return Object.values(element.options).flatMap(({ value }) => literals(value))
      return isLiteralElement(element) ? [element] : []
    })
  try {
    return literals(parse(message, { captureLocation: true })).reduce((text, { location }) => {
      const [start, end] = [location?.start.offset, location?.end.offset]
      return text.slice(0, start) + accent(text.slice(start, end)) + text.slice(end)
    }, message)
  } catch {
    return accent(message)
  }
}

let messages: Record<string, string>
let untranslatedKeys: readonly string[]

// One worker runs all the walks, so that the messages are extracted once.
test.describe.configure({ mode: 'default' })

// Not at the top level, because this parses every source file, and Playwright loads all specs to list their tests.
test.beforeAll(() => {
  const [uses, content] = [extractAllMessages(), listContentMessages('zh-CN')]
  messages = Object.fromEntries(
    [...uses, ...content].map(({ key, message }) => [key, toPseudoMessage(message)]),
  )
  const translated = new Set([
    ...Object.keys(compileCatalog(readFileSync('src/content/locales/zh-CN.po', 'utf8'))),
    ...content.flatMap(({ key, translation }) => (translation === '' ? [] : key)),
  ])
  untranslatedKeys = Object.keys(messages).filter((key) => !translated.has(key))
})

/** Serves a part of the Chinese catalog with pseudo messages in place of its own, and of those that it has yet to get. */
async function servePseudoMessages(route: Route): Promise<void> {
  const source = await readFile(`${DIST_DIR}${new URL(route.request().url()).pathname}`, 'base64')
  const file: CatalogFile = await import(`data:text/javascript;base64,${source}`)
  const keys = [...Object.keys(file.messages), ...untranslatedKeys]
  await route.fulfill({
    contentType: 'text/javascript',
    body: `export const messages = ${JSON.stringify(Object.fromEntries(keys.map((key) => [key, messages[key]])))}
export const filesByChunk = ${JSON.stringify(file.filesByChunk)}`,
  })
}

/** Returns the page's title, text and textual attributes, except code and text that is marked as not translatable. */
const readTexts = (page: Page): Promise<string[]> =>
  page.evaluate(() => {
    const attributes = ['aria-label', 'aria-valuetext', 'aria-description', 'title', 'placeholder', 'alt']
    const elements = document.querySelectorAll(
      'body *:not(script, noscript, style, textarea, pre, code, pre *, code *, [translate=no], [translate=no] *)',
    )
    return [...elements].flatMap((element) => [
      document.title,
      ...attributes.map((name) => element.getAttribute(name) ?? ''),
      ...[...element.childNodes].map((node) => (node instanceof Text ? node.data : '')),
    ])
  })

/** Returns the start of each element in which a browser's page translator could break React. See `jsx-runtime.ts`. */
const findUnsafeText = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    [...document.querySelectorAll('body *')]
      .filter(
        (element) =>
          element.matches(':is(svg, option) plain-text') ||
          (element.childNodes.length > 1 && [...element.childNodes].some((node) => node instanceof Text)),
      )
      .map((element) => element.outerHTML.slice(0, 100)),
  )

/** The glossary gives each term in English too, on purpose. */
const ENGLISH_TERMS = new Set(GLOSSARY.map(({ word }) => `(${word})`))

const hasHardCodedWord = (text: string): boolean =>
  !ENGLISH_TERMS.has(/\(.*\)$/.exec(text)?.[0] ?? '') &&
  (text.replace(/https?:\S+|\.result\.json/g, '').match(/no-op|[A-Za-z]{2,}/g) ?? []).some(
    (word) => !UNTRANSLATED.test(word),
  )

for (const [name, walk] of Object.entries(WALKS))
  test(`no text is hard-coded or unsafe to translate: ${name}`, async ({ page, context }) => {
    await context.route('**/assets/zh-CN-*.js', servePseudoMessages)
    const screenByText = new Map<string, string>()
    await walk(
      new ScreenWalker(page, messages, async (screen, shown) => {
        expect.soft(await findUnsafeText(shown), screen).toEqual([])
        for (const text of new Set(await readTexts(shown)))
          if (hasHardCodedWord(text) && !screenByText.has(text)) screenByText.set(text, screen)
      }),
    )
    expect([...screenByText].map(([text, screen]) => `${screen}: ${text}`)).toEqual([])
  })
