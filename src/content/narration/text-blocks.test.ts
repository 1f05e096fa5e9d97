import { expect, test } from 'vitest'
import { formatTextBlock, parseTextBlocks, type TextBlock } from './text-blocks.ts'

test.for<[string, TextBlock]>([
  ['One\n  two ', { kind: 'paragraph', text: 'One\ntwo' }],
  ['a | b', { kind: 'paragraph', text: 'a | b' }],
  ['**Bold** -1', { kind: 'paragraph', text: '**Bold** -1' }],
  [
    '1. One\n   - Two\n     - Three\n2. Four',
    {
      kind: 'list',
      isOrdered: true,
      items: [
        { text: 'One', children: ['Two', 'Three'] },
        { text: 'Four', children: [] },
      ],
    },
  ],
  ['  * Indented', { kind: 'list', isOrdered: false, items: [{ text: 'Indented', children: [] }] }],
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

test('blocks need no blank line between them', () =>
  expect(parseTextBlocks('a\n- b\n|c|\n|-|\n```\nd\n```\ne').map(({ kind }) => kind)).toEqual([
    'paragraph',
    'list',
    'table',
    'code',
    'paragraph',
  ]))
