import { expect, test } from 'vitest'
import { formatTextBlock, type List, parseTextBlocks, type TextBlock } from './text-blocks.ts'

const list = (...items: List['items']): List => ({ kind: 'list', items })
const item = (number: string | null, text: string, ...children: List[]) => ({ number, text, children })

test.for<[string, TextBlock]>([
  ['One\n  two ', { kind: 'paragraph', text: 'One\ntwo' }],
  ['a | b', { kind: 'paragraph', text: 'a | b' }],
  ['**Bold** -1', { kind: 'paragraph', text: '**Bold** -1' }],
  [
    '1. One\n   - Two\n     - Three\n2. Four',
    list(item('1', 'One', list(item(null, 'Two'), item(null, 'Three'))), item('2', 'Four')),
  ],
  ['  * Indented', list(item(null, 'Indented'))],
  ['1985. A year\n\n1990. Another', list(item('1985', 'A year'), item('1990', 'Another'))],
  ['- a\n  3. b\n  - c', list(item(null, 'a', list(item('3', 'b')), list(item(null, 'c'))))],
  [
    '| Term | |\n|:-|-:|\n1 | S1',
    {
      kind: 'table',
      rows: [
        ['Term', ''],
        ['1', 'S1'],
      ],
    },
  ],
  ['```go\n- a\n\n  b\n```', { kind: 'code', language: 'go', text: '- a\n\n  b' }],
  ['````\n```\n````', { kind: 'code', language: '', text: '```' }],
  ['```\nnever closed', { kind: 'code', language: '', text: 'never closed' }],
])('%j is one block, which survives formatting', ([text, block]) => {
  expect(parseTextBlocks(text)).toEqual([block])
  expect(parseTextBlocks(formatTextBlock(block))).toEqual([block])
})

test('a new list starts where bullets change to numbers, or back', () =>
  expect(parseTextBlocks('- a\n4. b\n* c')).toEqual([
    list(item(null, 'a')),
    list(item('4', 'b')),
    list(item(null, 'c')),
  ]))

test('blocks need no blank line between them', () =>
  expect(parseTextBlocks('a\n- b\n|c|\n|-|\n```\nd\n```\ne').map(({ kind }) => kind)).toEqual([
    'paragraph',
    'list',
    'table',
    'code',
    'paragraph',
  ]))
