import { readdirSync, readFileSync } from 'node:fs'
import { parseSync, Visitor } from 'rolldown/utils'
import { describe, expect, test } from 'vitest'
import { sourceMessage, sourcePattern, sourceText } from '../testing/source-text.ts'
import { listContentMessages } from './content-messages.ts'
import { extractAllMessages } from './extract.ts'
import { createQuoteFinder, findRepeatedQuotes, type Quote } from './quotes.ts'

const BROWSER_TEST = /^(e2e|src\/tooling\/bench)\/.*\.ts$/
const UNIT_TEST_OR_SNAPSHOT = /^src\/(.*\.test\.tsx?|.*\.snap|.*\/testing\/.*\.(tsx?|txt))$/
const ADVICE = 'Take the text from its source: see “Prose in tests” in CONTRIBUTING.md'

describe('the tests', () => {
  const read = (pattern: RegExp) =>
    ['e2e', 'src']
      .flatMap((root) => readdirSync(root, { recursive: true }).map((path) => `${root}/${path}`))
      .map((file) => file.replaceAll('\\', '/'))
      .filter((file) => pattern.test(file))
      .map((file) => ({ file, source: readFileSync(file, 'utf8') }))
  const [browserTests, unitTests] = [read(BROWSER_TEST), read(UNIT_TEST_OR_SNAPSHOT)]
  const uses = [...extractAllMessages(), ...listContentMessages('zh-CN')]
  const findQuotes = createQuoteFinder([
    ...new Map(uses.map(({ file, message }) => [`${file} ${message}`, message])).values(),
  ])
  const isCode = ({ file }: Quote) => /\.tsx?$/.test(file)
  const locate = ({ file, line }: Quote) => `${file}:${line}`

  test('quote no sentence if they run in a browser', () => {
    const quotes = browserTests.flatMap(({ file, source }) => findQuotes(file, source))
    expect(
      quotes.map((quote) => `${locate(quote)} quotes “${quote.sentences[0]?.text}”`),
      ADVICE,
    ).toEqual([])
  })

  test('quote each sentence in at most one file', () => {
    const repeated = findRepeatedQuotes(unitTests.flatMap(({ file, source }) => findQuotes(file, source)))
    // A snapshot is not the place to change, so it is only named as the other file.
    const messages = repeated
      .filter(({ quote, other }) => isCode(quote) || !isCode(other))
      .map(({ quote, other }) => `${locate(quote)} and ${locate(other)} quote “${quote.sentences[0]?.text}”`)
    expect([...new Set(messages)], ADVICE).toEqual([])
  })

  // Most browser tests are not part of the quick run, which would otherwise miss a broken reference.
  test('refer to existing IDs and placeholders if they run in a browser', () => {
    const references = browserTests.flatMap(({ file, source }) => listReferences(file, source))
    expect(references.length).toBeGreaterThan(0)
    for (const { file, resolve } of references) expect.soft(resolve, file).not.toThrow()
  })
})

/** Returns each call that refers to a message by its ID, as a function that repeats it with made-up values. */
function listReferences(file: string, source: string): { file: string; resolve: () => unknown }[] {
  const references: { file: string; resolve: () => unknown }[] = []
  const functions = new Map(Object.entries({ sourceText, sourcePattern, sourceMessage }))
  new Visitor({
    CallExpression({ callee, arguments: [id, values] }) {
      const lookUp = callee.type === 'Identifier' ? functions.get(callee.name) : undefined
      if (lookUp === undefined || id?.type !== 'Literal') return
      const names = (values?.type === 'ObjectExpression' ? values.properties : []).flatMap((property) =>
        property.type === 'Property' && property.key.type === 'Identifier' ? [property.key.name] : [],
      )
      const resolve = () => lookUp(`${id.value}`, Object.fromEntries(names.map((name) => [name, 1])))
      references.push({ file, resolve })
    },
  }).visit(parseSync(file, source).program)
  return references
}

describe('the finder', () => {
  const findQuotes = createQuoteFinder([
    '{server} has melted.',
    '{server} <b>swam across the river</b> in term {term}.',
    '{server} <b>swam across the river again</b>.',
    '{count, plural, one {# raft floats} other {# rafts float}} down the stream. Hold on to the rope.',
    'The paddle of {owner} has drifted out of reach for good.',
    'Swim across the lake',
    'Never swim across the lake alone.',
  ])

  test.each([
    [`const text = 'S1 has melted.'`, '0 has melted.'],
    [`const text = '9 problem: S1 has melted.'`, '0 has melted.'],
    [`expect(row).not.toContainText('across the river in term 2')`, '0 swam across the river in term 0.'],
    [`rows.filter({ hasText: 'on to the rope' })`, 'Hold on to the rope.'],
    [String.raw`const pattern = /^\d+ rafts float down.*/`, '0 raft floats down the stream.'],
    [
      `const text = 'The paddle of the old captain has drifted out of reach for good.'`,
      'The paddle of 0 has drifted out of reach for good.',
    ],
  ])('finds %s', (source, text) => {
    expect(findQuotes('a.ts', `\n${source}`)).toMatchObject([{ line: 2, sentences: [{ text }] }])
  })

  test.each([
    `test('S1 has melted.', () => {})`,
    `throw new Error('S1 has melted.')`,
    `page.getByText('across the lake')`,
    `page.getByText('the river')`,
    `const label = 'across the river'`,
  ])('ignores %s', (source) => {
    expect(findQuotes('a.ts', source)).toEqual([])
  })

  test('counts a fragment as repeated only if every sentence that it fits is quoted elsewhere', () => {
    const repeatedIn = (snapshot: string) =>
      findRepeatedQuotes([...findQuotes('a.txt', snapshot), ...findQuotes('b.ts', '/across the river/')])
    const [first, second] = ['S1 swam across the river in term 1.', 'S1 swam across the river again.']
    expect(repeatedIn(first)).toEqual([])
    expect(repeatedIn(`${first}\n${second}`)).toMatchObject([
      { quote: { file: 'b.ts' }, other: { file: 'a.txt' } },
    ])
  })

  test('allows one file for each message that has the sentence', () => {
    const find = createQuoteFinder(['{server} has melted.', 'Look. **S3 has melted.**'])
    const repeatedIn = (...files: string[]) =>
      findRepeatedQuotes(files.flatMap((file) => find(file, 'S1 has melted.\nS2 has melted.')))
    expect(repeatedIn('a.txt', 'b.txt')).toEqual([])
    expect(repeatedIn('a.txt', 'b.txt', 'c.txt')).toHaveLength(6)
  })
})
