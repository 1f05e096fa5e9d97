import { gzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { sourceText } from '#dev/testing/source-text.ts'
import { generateExampleTrace } from './example-trace.ts'
import type { TraceCheckResult } from './protocol.ts'
import { buildTraceCheckResult, checkTraceAsync, parseTraceFiles } from './trace-file.ts'

async function checkFile(
  file: Blob | ArrayBuffer,
  onProgress: (fractionRead: number) => void,
): Promise<TraceCheckResult> {
  const { trace, lines } = await parseTraceFiles([{ name: 'a', data: file }], {}, onProgress)
  return buildTraceCheckResult(trace, await checkTraceAsync(trace), lines)
}

test('the example trace has one problem, reported with its consequence', async () => {
  const { problems, texts, unreadableLines } = await checkFile(
    new TextEncoder().encode(generateExampleTrace()).buffer,
    () => undefined,
  )
  expect(problems).toHaveLength(1)
  const [first] = problems
  expect(first).toMatchObject({
    sentence: sourceText('traceVotedForStaleLog', { server: 'S1', candidate: 'S3' }),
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
  const {
    problems,
    texts,
    events: eventCount,
  } = await checkFile(new Blob([note.repeat(before), example]), (fractionRead) =>
    fractions.push(fractionRead),
  )
  const { problems: known, events: knownEvents } = await checkFile(new Blob([example]), () => undefined)
  expect(problems[0]?.line).toBe((known[0]?.line ?? 0) + before)
  expect(texts.get(problems[0]?.line ?? 0)).toBe(example.split('\n')[(known[0]?.line ?? 0) - 1])
  expect(eventCount).toBe(knownEvents + before)
  expect(fractions.length).toBeGreaterThan(2)
  expect(fractions.at(-1)).toBe(1)
})

test('the list of unreadable lines is capped, but all are counted', async () => {
  const {
    unreadable,
    unreadableLines,
    events: eventCount,
  } = await checkFile(new Blob(['no trace\n'.repeat(5000)]), () => {})
  expect(eventCount).toBe(0)
  expect(unreadable[0]?.line).toBe(1)
  expect(unreadable.length).toBeLessThan(1000)
  expect(unreadableLines).toBe(5000)
})

test('each event of merged plain, empty and gzip files has the text of its own line', async () => {
  const line = (t: number) => JSON.stringify({ t, node: t, event: 'state', term: 1 })
  const parts = [`${line(1)}\r\n${line(2)}`, '', gzipSync(`\n${line(3)}\n`), line(4)]
  const files = parts.map((part) => ({ name: 'same', data: new Blob([part]) }))
  const { trace, lines } = await parseTraceFiles(files, {}, () => {})
  const texts = lines.readLines(
    trace,
    trace.events.map((event) => event.line),
  )
  expect([...texts.values()]).toEqual([1, 2, 3, 4].map(line))
})
