import { expect, test } from 'vitest'
import type { Micros } from '../../../core/base/ids.ts'
import { generateExampleTrace } from './example-trace.ts'
import type { TraceCheckResult } from './protocol.ts'
import { buildTraceCheckResult, checkTraceAsync, LineIndexedFile, parseTraceFile } from './trace-file.ts'

const START_POSITION = { events: 0, at: 0 as Micros }

async function checkFile(
  file: Blob | ArrayBuffer,
  onProgress: (fractionRead: number) => void,
): Promise<TraceCheckResult> {
  const lines = new LineIndexedFile(file)
  const recording = await parseTraceFile(lines, onProgress)
  return buildTraceCheckResult(recording, await checkTraceAsync(recording), lines, () => START_POSITION)
}

test('the example trace has one problem, reported with its consequence', async () => {
  const { problems, texts, unreadableLines } = await checkFile(
    new TextEncoder().encode(generateExampleTrace()).buffer,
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

test('line numbers and texts are correct across chunk boundaries', async () => {
  const example = generateExampleTrace()
  // Three-byte characters make a chunk end in the middle of one.
  const note = `${JSON.stringify({ t: 0, node: 1, event: 'state', note: '←'.repeat(1000) })}\n`
  const before = 700
  const fractions: number[] = []
  const { problems, texts, events } = await checkFile(
    new Blob([note.repeat(before), example]),
    (fractionRead) => fractions.push(fractionRead),
  )
  const { problems: known, events: knownEvents } = await checkFile(new Blob([example]), () => undefined)
  expect(problems[0]?.line).toBe((known[0]?.line ?? 0) + before)
  expect(texts.get(problems[0]?.line ?? 0)).toBe(example.split('\n')[(known[0]?.line ?? 0) - 1])
  expect(events).toBe(knownEvents + before)
  expect(fractions.length).toBeGreaterThan(2)
  expect(fractions.at(-1)).toBe(1)
})

test('the list of unreadable lines is capped, but all are counted', async () => {
  const { unreadable, unreadableLines, events } = await checkFile(
    new Blob(['no trace\n'.repeat(5000)]),
    () => {},
  )
  expect(events).toBe(0)
  expect(unreadable[0]?.line).toBe(1)
  expect(unreadable.length).toBeLessThan(1000)
  expect(unreadableLines).toBe(5000)
})
