import { expect, test } from 'vitest'
import { findTraceProblems } from '../../../analysis/trace/checks/checker.ts'
import { TraceParser } from '../../../analysis/trace/parsing/parser.ts'
import { TraceReplay } from '../../../analysis/trace/replay/replay.ts'
import { formatEventSentenceAsText } from '../../../content/narration/sentence.ts'
import { logIndex, NEVER, serverId } from '../../../core/base/ids.ts'
import { generateExampleTrace } from './example-trace.ts'
import { TraceReplaySession } from './replay-session.ts'
import { LineIndexedFile } from './trace-file.ts'

const parser = new TraceParser()
parser.write(generateExampleTrace())
const recording = parser.end()
const replay = new TraceReplay(recording)
const session = new TraceReplaySession(
  replay,
  new LineIndexedFile(new Blob([generateExampleTrace()])),
  () => 0,
)

test('the causes of a problem are derived from the trace', () => {
  const event = replay.stepsThroughLine(findTraceProblems(recording)[0]?.line ?? 0) - 1
  const { links } = session.causes({ event })
  expect(
    links.map(({ isStep, sentences }) => [isStep, ...sentences.map(formatEventSentenceAsText)]),
  ).toMatchInlineSnapshot(`
    [
      [
        true,
        "S1 appended x←4 as entry 2 of term 1. §5.3",
      ],
      [
        true,
        "S3 became a candidate in term 2: its election timer ran out. §5.2",
      ],
      [
        true,
        "S1 stepped down: S3’s vote request has a higher term (2, not 1). §5.1",
        "S1 voted for S3 in term 2. §5.2",
      ],
    ]
  `)
})

const window = { first: logIndex(1), columns: 5 }
const frameAfter = (events: number) =>
  session.frame({ position: { kind: 'events', events }, window, lastDelta: 0 })

test('finds elections and commits in both directions', () => {
  const find = (what: 'election' | 'commit', from: number, direction: 1 | -1) =>
    session.find({ what, from, direction }).events
  const first = find('election', 0, 1) ?? 0
  expect(frameAfter(first).servers.map(({ role }) => role)).toEqual(['leader', 'follower', 'follower'])
  const second = find('election', first, 1) ?? 0
  expect(frameAfter(second).servers.map(({ role }) => role)).toEqual(['follower', 'follower', 'leader'])
  expect(find('election', second, -1)).toBe(first)
  expect(find('election', second, 1)).toBeNull()
  expect(frameAfter(find('commit', 0, 1) ?? 0).committed).toBe(1)
})

test('a frame has the recorded state and no timer or disk state', () => {
  const frame = frameAfter(replay.length)
  expect(frame.reached).toBe(true)
  expect(frame.servers.map(({ lastIndex }) => lastIndex)).toEqual([2, 2, 1])
  for (const server of frame.servers)
    expect(server).toMatchObject({ electionDue: NEVER, writing: null, diskLatency: null, peers: [] })
})

test('a message without a receive line ends halfway and is not marked lost', () => {
  const { messages } = frameAfter(replay.length).recordDelta
  const unseen = messages.filter((message) => message.unseen === 'arrival')
  expect(unseen.length).toBeGreaterThan(0)
  expect(unseen.every(({ lost, place }) => !lost && Math.abs(place - 500_000) < 1000)).toBe(true)
})

test('finds the event that added a log entry', () => {
  const { event } = session.origin({
    events: replay.length,
    server: serverId(1),
    index: logIndex(2),
  })
  expect(replay.timeline.events[event]).toMatchObject({ kind: 'propose', node: 0, index: 2 })
})
