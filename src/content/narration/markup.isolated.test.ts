import { expect, test } from 'vitest'
import { importInChinese } from '../locales/testing/chinese.ts'
import { parseMarkup } from './markup.ts'
import { parseTextBlocks } from './text-blocks.ts'

const chinese = await importInChinese(() => import('./markup.ts'))

const outline = (spans: ReturnType<typeof parseMarkup>) =>
  spans.map(({ kind, text }) => (kind === 'plain' ? text : `[${kind} ${text}]`)).join('')

test.for([
  ['The **leader**’s log is **empty**. Why?', 'The [bold leader’s] log is [bold empty.] Why?'],
  ['It is _not_ C_old or C_new.', 'It is [italic not] C_old or C_new.'],
  ['See §5.4.2. Thesis §9.6, D 4.1', 'See [citation §5.4.2]. [citation Thesis §9.6], [citation Thesis §4.1]'],
  ['Figure 13, not Figure 4.2 or Figure 10.1', '[citation Figure 13], not Figure 4.2 or Figure 10.1'],
  ['It is *not* 2 * 3 * 4 or a*b*c.', 'It is [italic not] 2 * 3 * 4 or a*b*c.'],
  ['Set `_next_ **§5**` to \\*one\\*.', 'Set [code _next_ **§5**] to *one*.'],
  ['[Raft](https://raft.github.io/), log[i](x)', '[link Raft], log[i](x)'],
  ['见博士论文 §9.6。', '见[citation Thesis §9.6]。'],
] as const)('in either language, %s', ([text, expected]) => {
  expect(outline(parseMarkup(text))).toBe(expected)
  expect(outline(chinese.parseMarkup(text))).toBe(expected)
})

test.for([
  ['它是**领导者**并且有**日志**。S2 没有。', '它是[bold 领导者]并且有[bold 日志。]S2 没有。'],
  ['称为**空条目**（§8）。', '称为[bold 空条目]（[citation §8]）。'],
  ['这_不是_图 2 或图13的规则', '这[italic 不是][citation Figure 2] 或[citation Figure 13]的规则'],
] as const)('in Chinese, %s', ([text, expected]) => {
  expect(outline(chinese.parseMarkup(text))).toBe(expected)
})

test('a word after bold text that ends in full-width punctuation is not bold', () => {
  expect(parseMarkup('**解决办法：**Raft 对此无能为力。')).toEqual([
    { kind: 'bold', text: '解决办法：' },
    { kind: 'plain', text: 'Raft 对此无能为力。' },
  ])
})

test('only an https address or a page of the app makes a link', () => {
  expect(parseMarkup('[Learn](#/learn)')).toEqual([{ kind: 'link', text: 'Learn', url: '#/learn' }])
  const url = 'https://en.wikipedia.org/wiki/Raft_(algorithm)'
  expect(parseMarkup(`[Raft](${url})`)).toEqual([{ kind: 'link', text: 'Raft', url }])
  for (const text of ['[a](javascript:alert(1))', '[a](http://a.example)', '[a](//a.example)', '<img src=a>'])
    expect(parseMarkup(text)).toEqual([{ kind: 'plain', text }])
})

test('blank lines separate paragraphs and lists, and a list can interrupt a paragraph', () => {
  const item = (number: string | null, text: string) => ({ number, text, children: [] })
  expect(parseTextBlocks('One\ntwo\n\nThree\n- a\n- b\n \n1. c\n2. d\n')).toEqual([
    { kind: 'paragraph', text: 'One\ntwo' },
    { kind: 'paragraph', text: 'Three' },
    { kind: 'list', items: [item(null, 'a'), item(null, 'b')] },
    { kind: 'list', items: [item('1', 'c'), item('2', 'd')] },
  ])
})
