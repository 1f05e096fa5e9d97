import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { PLACEHOLDER_HTML } from '../ui-state/placeholder.ts'
import {
  buildWebPage,
  DOCUMENT_ELEMENT_ID,
  getWebPageFileName,
  parseWebPageDocument,
  readWebPageFile,
} from './web-page.ts'

const SINGLE_FILE = `<!doctype html><html><head><title data-single-file>App</title></head><body>${PLACEHOLDER_HTML}<noscript data-single-file><p>App <span>应用</span></p></noscript><script>"<title></title></noscript></body>"</script></body></html>\n`
const DOCUMENT = { title: 'Week 1', fragment: '#/learn/two-leaders', lessons: [] }

const read = (html: string) => readWebPageFile(new Blob([html]))

const hostileText = fc
  .array(
    fc.constantFrom(
      '</script>',
      '</title>',
      '<!--',
      '<script>',
      '<img>',
      '$&',
      "$'",
      '&lt;',
      '"',
      '\\',
      '课',
    ),
  )
  .map((parts) => parts.join(''))

test('any text comes back unchanged, and adds no element to the page', () =>
  fc.assert(
    fc.property(hostileText, hostileText, async (title, lesson) => {
      const saved = { ...DOCUMENT, title, lessons: [lesson] }
      const html = buildWebPage(SINGLE_FILE, saved)
      expect(await read(html)).toEqual(saved)
      const page = new DOMParser().parseFromString(html, 'text/html')
      const tags = Array.from(page.querySelectorAll('*'), ({ localName }) => localName)
      expect(tags.join(' ')).toBe('html head title body div svg path p p noscript p script script')
      expect(page.querySelector('.placeholder-title')?.textContent).toBe(title)
      expect(page.querySelector('noscript')?.textContent).toBe(sourceText('webPageNeedsScripts'))
      expect(page.title).toBe(title)
      expect(parseWebPageDocument(page.getElementById(DOCUMENT_ELEMENT_ID)?.textContent ?? '')).toEqual(saved)
    }),
    { seed: 1, numRuns: 30 },
  ))

test.each([
  { fragment: 'javascript:alert(1)' },
  { fragment: 'https://example.org/#/learn/two-leaders' },
  { fragment: '#/build/b1.AAAA' },
  { lessons: [1] },
  { title: null },
  { whitewaterPage: '1' },
])('a document with %o is damaged', (change) => {
  const json = JSON.stringify({ whitewaterPage: 1, ...DOCUMENT, ...change })
  expect(parseWebPageDocument(json)).toBe(sourceText('webPageDamaged'))
})

test('other pages are told apart', async () => {
  const html = buildWebPage(SINGLE_FILE, DOCUMENT)
  expect(await read(html.slice(0, html.indexOf('whitewaterPage')))).toBe(sourceText('fileIncomplete'))
  expect(await read(SINGLE_FILE)).toBe(sourceText('webPageHasNoDocument'))
  expect(await read(html.replace('"whitewaterPage":1', '"whitewaterPage":2'))).toBe(
    sourceText('webPageNewerVersion'),
  )
  expect(await read(html.replace('"lessons":', ''))).toBe(sourceText('webPageDamaged'))
})

test('a lesson and an assignment with one title are saved under different names', () => {
  const names = ['#/learn/m1.abc', '#/assignment/h1.abc'].map((fragment) =>
    getWebPageFileName({ title: 'Week 3', fragment, lessons: [] }),
  )
  expect(names).toEqual(['week-3.html', 'week-3.homework.html'])
})
