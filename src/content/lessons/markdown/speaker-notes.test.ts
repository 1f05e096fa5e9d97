import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { MAX_LESSON_FILE_LENGTH } from '#core/scenario/lesson-text.ts'
import { formatNotes, type MarkdownDocument, parseMarkdownDocument } from './document.ts'
import { MarkdownError } from './error.ts'
import { removeAllComments, removeSpeakerNotes } from './speaker-notes.ts'

const toFile = (body: string) => `---\ntitle: A\n---\n\n## B\n> focus: text\n\n${body}\n`

test('a link keeps a comment in code, and no note', () =>
  expect(removeSpeakerNotes('<!-- a\n``` -->\n```html\n<!-- b -->\n```\n```c``` d\n<!-- e -->\n<!-- f')).toBe(
    '\n```html\n<!-- b -->\n```\n```c``` d\n\n',
  ))

test.for([
  ' ```go\nx\n```',
  '   ~~~\nx\n~~~',
  '~~~ `a`\nx\n~~~',
  ' ````\n```\n````',
  '```\n```js\n```',
  '  ```\n<!-- in code\n  ```',
  '- a\n  ```\n  x\n  ```',
  '> ```\n> x',
  '[a]: https://a.example\n[a]: https://b.example',
])('a note after %j is removed, and nothing else is', (block) => {
  const file = toFile(`${block}\n\n<!-- secret -->\n\nEnd`)
  for (const lineEnd of ['\n', '\r\n', '\r'])
    expect(removeSpeakerNotes(file.replaceAll('\n', lineEnd))).toBe(file.replace('<!-- secret -->', ''))
})

test('a fence in the front matter hides no note', () => {
  const file = '---\ntitle: |\n  ```\n---\n## B\n\n<!-- secret -->\n'
  expect(removeSpeakerNotes(file)).toBe(file.replace('<!-- secret -->', ''))
})

test('a text that is too large to be parsed loses its notes too', () => {
  const file = toFile(`<!-- secret -->\n\n${'a'.repeat(MAX_LESSON_FILE_LENGTH)}`)
  expect(removeSpeakerNotes(file).includes('secret')).toBe(false)
})

test('a text without notes is unchanged, whatever ends its lines', () => {
  const file = toFile('```html\n<!-- shown -->\n```').replaceAll('\n', '\r\n')
  expect(removeSpeakerNotes(file)).toBe(file)
})

test.for([
  '<!-- Draw S1 --> S2. SECRET -->',
  '<!-- Draw S1 --> S2.\n\nSECRET --> S3 -->',
  formatNotes('Draw S1 --> S2 ---> S3 -->\nSECRET --'),
  formatNotes('-->\n\n## SECRET'),
])('an arrow does not end the note %j', (note) => {
  const toSteps = (body: string) => toFile(`${body}\n\n## C\n> focus: text\n\nS1 --> S2`)
  for (const remove of [removeSpeakerNotes, removeAllComments])
    expect(remove(toSteps(note))).toBe(toSteps(''))
})

/** Returns `null` for a file with a mistake, which cannot be shared. */
function parse(file: string): MarkdownDocument | null {
  try {
    return parseMarkdownDocument(file)
  } catch (error) {
    if (error instanceof MarkdownError) return null
    throw error
  }
}

const indent = fc.constantFrom('', '', '', ' ', '   ', '    ', '\t', '- ', '> ')
const content = fc.constantFrom(
  '```',
  '```',
  '```go',
  '````',
  '~~~',
  '~~~ `a`',
  'x',
  '',
  '<!-- @ -->',
  '<!-- @\n```\n-->',
)
const lines = fc.array(fc.tuple(indent, content), { minLength: 3, maxLength: 8 })

test('exactly the comments that the parser takes for notes are removed', { tags: 'slow' }, () =>
  fc.assert(
    fc.property(lines, fc.constantFrom('\n', '\r\n'), (parts, lineEnd) => {
      const body = parts.map(([start, text], i) => start + text.replace('@', `mark${i}`)).join('\n')
      const file = toFile(`${body}\n\n<!-- mark9 -->`).replaceAll('\n', lineEnd)
      const notes = parse(file)
        ?.sections.map((section) => section.notes)
        .join()
      fc.pre(notes !== undefined)
      const listMarks = (text: string): string[] => text.match(/mark\d/g) ?? []
      expect(listMarks(removeSpeakerNotes(file))).toEqual(
        listMarks(file).filter((mark) => !notes.includes(mark)),
      )
    }),
    { seed: 1, numRuns: 1000 },
  ),
)
