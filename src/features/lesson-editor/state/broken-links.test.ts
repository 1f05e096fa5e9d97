import { expect, test } from 'vitest'
import { listBrokenLinks } from './broken-links.ts'

const listLines = (address: string) =>
  listBrokenLinks(`Text.\nSee [this](${address}).`).map(({ line }) => line)

test.for([
  '#/nowhere',
  '#recap',
  '#/learn/no-such-lesson',
  '#/learn/append-entries/no-such-step',
  '#/learn/append-entries/99',
  '#/scenario/no-such-scenario',
  '#/scenario/figure-8/99',
  '#/handout/learn/no-such-lesson',
  '#/talk/no-such-lecture',
  '#/experiments/no-such-experiment',
])('%s is reported with its line', (address) => expect(listLines(address)).toEqual([2]))

test.for([
  '#/',
  '#/learn',
  '#/learn/outages',
  '#/learn/append-entries/next-and-match',
  '#/learn/append-entries/2',
  '#/scenario/figure-8/2',
  '#/experiments/figure-16',
  'https://example.org/#/nowhere',
])('%s is accepted', (address) => expect(listLines(address)).toEqual([]))

test('a link in code is only text', () => expect(listBrokenLinks('`[a](#/nowhere)`')).toEqual([]))
