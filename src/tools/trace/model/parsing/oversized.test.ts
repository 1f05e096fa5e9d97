import { expect, test } from 'vitest'
import { TraceParser } from './parser.ts'

function read(lines: readonly string[]) {
  const reading = new TraceParser()
  reading.write(`${lines.join('\n')}\n`)
  return reading.end()
}

// A pattern that backtracks would not finish on lines of this size.
test.each([
  ['one word', '1'.repeat(1_000_000)],
  ['a repeated prefix', 'newRaft 1 [peers: [], term: 1, commit: 1, '.repeat(25_000)],
  ['deep nesting', `{"node":1,"event":"propose","command":${'['.repeat(200_000)}${']'.repeat(200_000)}}`],
])('an oversized line does not stop the reader: %s', (_, line) => {
  expect(read([line, '{"node":1,"event":"state","term":1}']).events.at(-1)?.line).toBe(2)
})

test('lines that name more than 100 servers are reported as unreadable', () => {
  const { names, unreadable } = read(
    Array.from({ length: 101 }, (_, i) => JSON.stringify({ node: i + 1, event: 'state', term: 1 })),
  )
  expect(names).toHaveLength(100)
  expect(unreadable).toEqual([{ line: 101, why: 'A trace can include at most 100 servers.' }])
})
