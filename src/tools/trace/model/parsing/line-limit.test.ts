import { expect, test } from 'vitest'
import { TraceParser } from './parser.ts'

const EVENT = '{"node":1,"event":"state","term":1}'
const WHY = 'The line is longer than 10,000,000 characters.'

function parseWithLongLine(before: string, after: string) {
  const parser = new TraceParser()
  const chunk = 'x'.repeat(1_000_000)
  parser.write(`${before}{"node":1,"event":"propose","command":"`)
  for (let i = 0; i < 200; i++) parser.write(chunk)
  parser.write(after)
  return parser.end()
}

test('a 200 MB line is skipped with a message, and the next line is read', () => {
  const { unreadable, events } = parseWithLongLine(`${EVENT}\n`, `"}\n${EVENT}\n`)
  expect(unreadable).toEqual([{ line: 2, why: WHY }])
  expect(events).toMatchObject([{ line: 1 }, { line: 3, followsGap: true }])
})

test('an overlong last line is reported even if it is unfinished', () => {
  expect(parseWithLongLine(`${EVENT}\n`, '').unreadable).toEqual([{ line: 2, why: WHY }])
})
