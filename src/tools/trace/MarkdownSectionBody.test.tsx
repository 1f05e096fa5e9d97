import { renderToStaticMarkup } from 'react-dom/server'
import { afterEach, expect, test } from 'vitest'
import { activateCatalog, messageKey, SOURCE_CATALOG } from '#core/i18n/translate.ts'
import { MarkdownSectionBody } from './MarkdownSectionBody.tsx'
import { MARKDOWN_MESSAGE_CONTEXT } from './markdown-section.ts'

function renderParagraph(text: string, translation = text): string {
  activateCatalog({ locale: 'fr', messages: { [messageKey(text, MARKDOWN_MESSAGE_CONTEXT)]: translation } })
  const section = { title: '', blocks: [{ kind: 'paragraph', text }] } as const
  return renderToStaticMarkup(<MarkdownSectionBody section={section} />)
    .replace(/^.*<p>|<\/p>.*$/g, '')
    .replace(/<\/?plain-text[^>]*>/g, '')
}

afterEach(() => activateCatalog(SOURCE_CATALOG))

test('inline Markdown is rendered, except inside code', () => {
  expect(renderParagraph('**Use `a`,** *b*, `*c` and `*d[0](e)` with [f](https://f.example).')).toBe(
    '<strong>Use <code>a</code>,</strong> <em>b</em>, <code>*c</code> and <code>*d[0](e)</code> with <a href="https://f.example">f</a>.',
  )
})

test('a translation cannot add HTML or links', () => {
  const hostile =
    '<img src=x onerror=alert> [a](javascript:alert) [b](https://evil.example) [c](https://f.example)'
  expect(renderParagraph('See [f](https://f.example).', hostile)).toBe(
    '&lt;img src=x onerror=alert&gt; a b <a href="https://f.example">c</a>',
  )
})
