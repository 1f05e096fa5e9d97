import { expect, test } from 'vitest'
import type { Micros } from '../../../core/base/ids.ts'
import { exampleTrace } from './example-trace.ts'
import { FileLines } from './file-lines.ts'
import { judgeSlowly, readFile, tellFound } from './judge-file.ts'
import type { JudgedTrace } from './trace-messages.ts'

const NOWHERE = { events: 0, at: 0 as Micros }

async function judgeFile(file: Blob | ArrayBuffer, tell: (share: number) => void): Promise<JudgedTrace> {
  const lines = new FileLines(file)
  const recording = await readFile(lines, tell)
  return tellFound(recording, await judgeSlowly(recording), lines, () => NOWHERE)
}

test('the example has one mistake, and shows what it led to', async () => {
  const { problems, texts, unreadableLines } = await judgeFile(
    new TextEncoder().encode(exampleTrace()).buffer,
    () => undefined,
  )
  expect(problems).toHaveLength(1)
  const [first] = problems
  expect(first).toMatchObject({
    sentence: 'S1 voted for S3, though S1’s own log is newer.',
    section: '§5.4.1',
  })
  expect(first?.then.map(({ section }) => section)).toEqual(['Fig. 3'])
  expect(texts.get(first?.line ?? 0)).toContain('"VoteGranted":true')
  expect(unreadableLines).toBe(0)
})

test('a line is found, and its text is whole, wherever the pieces of a long file end', async () => {
  const example = exampleTrace()
  // Letters of three bytes: a piece ends within one of them.
  const note = `${JSON.stringify({ t: 0, node: 1, event: 'state', note: '←'.repeat(1000) })}\n`
  const before = 700
  const shares: number[] = []
  const { problems, texts, events } = await judgeFile(new Blob([note.repeat(before), example]), (share) =>
    shares.push(share),
  )
  const { problems: known, events: knownEvents } = await judgeFile(new Blob([example]), () => undefined)
  expect(problems[0]?.line).toBe((known[0]?.line ?? 0) + before)
  expect(texts.get(problems[0]?.line ?? 0)).toBe(example.split('\n')[(known[0]?.line ?? 0) - 1])
  expect(events).toBe(knownEvents + before)
  expect(shares.length).toBeGreaterThan(2)
  expect(shares.at(-1)).toBe(1)
})

test('of many unreadable lines only the first are kept, and all are counted', async () => {
  const { unreadable, unreadableLines, events } = await judgeFile(
    new Blob(['no trace\n'.repeat(5000)]),
    () => {},
  )
  expect(events).toBe(0)
  expect(unreadable[0]?.line).toBe(1)
  expect(unreadable.length).toBeLessThan(1000)
  expect(unreadableLines).toBe(5000)
})
