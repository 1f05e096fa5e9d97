import { expect, test } from 'vitest'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { millis } from '#core/base/ids.ts'
import { advanceWorldTo } from '#core/simulation/position.ts'
import {
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import { World } from '#core/simulation/world.ts'
import { TraceParser } from '../parsing/parser.ts'
import { TraceWriter } from '../writing/trace-writer.ts'
import { deriveReplayFacts } from './facts.ts'
import { TraceReplay } from './replay.ts'

const setup = createTestSimulationConfig({
  servers: 3,
  script: [
    ...ELECT_S1_SCRIPT,
    scriptItemAt(100, clientPutIntervention('1')),
    scriptItemAt(150, { kind: 'Isolate', server: 1 }),
    scriptItemAt(160, clientPutIntervention('2')),
    scriptItemAt(500, { kind: 'Crash', server: 2 }),
    scriptItemAt(700, { kind: 'Restart', server: 2 }),
    scriptItemAt(800, { kind: 'Heal' }),
  ],
})

function replayOf(lines: readonly string[]): TraceReplay {
  const parser = new TraceParser()
  parser.write(lines.join('\n'))
  return new TraceReplay(parser.end())
}

function traceOf(until: number): string[] {
  const world = new World(setup)
  const lines: string[] = []
  const writer = new TraceWriter(world, (line) => lines.push(JSON.stringify(line)))
  world.observer = writer
  advanceWorldTo(world, millis(until), null)
  writer.end()
  return lines
}

test('a replayed trace matches the original run’s state at all times', () => {
  const replay = replayOf(traceOf(1500))
  const world = new World(setup)
  for (let time = 5; time < 1500; time += 5) {
    advanceWorldTo(world, millis(time), null)
    const over = replay.stepsBy(millis(time))
    for (const [node, { server, up }] of world.hosts.entries()) {
      const { currentTerm, role, commitIndex, log, votedFor } = server
      const shown = replay.serverAt(node, over)
      expect(shown.isUp).toBe(up)
      if (!up) continue
      const { state } = shown
      expect([state.term, state.role, state.commit, state.log?.length]).toEqual([
        currentTerm,
        role,
        commitIndex,
        log.length,
      ])
      expect(replay.votedFor(state)).toBe(votedFor)
    }
  }
})

test('reconstructs message timing and marks undelivered messages', () => {
  const { messages } = replayOf(traceOf(400))
  const toS3 = messages.filter(({ from, to, said }) => from === 0 && to === 2 && said.kind === 'RequestVote')
  expect(toS3).toHaveLength(1)
  expect(toS3[0]).toMatchObject({ sentAt: 1000 })
  expect(toS3[0]?.arrived).toBeGreaterThan(toS3[0]?.sent ?? 0)
  // S1 is cut off from 150 ms on.
  const lost = messages.filter(({ from, arrived }) => from === 0 && arrived < 0)
  expect(lost.length).toBeGreaterThan(3)
  expect(Math.min(...lost.map(({ sentAt }) => sentAt))).toBeGreaterThan(130_000)
})

test('keeps messages whose send line is missing', () => {
  const lines = traceOf(100).filter((line) => !line.includes('"event":"send"'))
  const { messages } = replayOf(lines)
  expect(messages.filter(({ sent }) => sent >= 0)).toEqual(
    messages.filter(({ said }) => said.kind.endsWith('Reply')),
  )
  expect(messages.every(({ sentAt, endsAt }) => sentAt <= endsAt)).toBe(true)
})

test('describes trace events like simulated ones', () => {
  const replay = replayOf(traceOf(420))
  const sentences = replay.timeline.events.flatMap((_, step) =>
    deriveReplayFacts(replay, step).map((fact) => formatEventSentenceAsText(describeFact(fact))),
  )
  const notable = sentences.filter((text) => !/heartbeat/.test(text))
  expect(notable).toMatchInlineSnapshot(`
    [
      "S1 became a candidate in term 1. Its election timer expired. §5.2",
      "S3 moved to term 1. S1’s vote request has a higher term (1 > 0). §5.1",
      "S3 voted for S1 in term 1. It had not voted yet, and S1’s log is at least as up-to-date. §5.2",
      "S2 moved to term 1. S1’s vote request has a higher term (1 > 0). §5.1",
      "S2 voted for S1 in term 1. It had not voted yet, and S1’s log is at least as up-to-date. §5.2",
      "S1 was elected leader of term 1 with votes from S3 (2 of 3). §5.2",
      "S1 appended x←1 as entry 1 in term 1. §5.3",
      "S3 appended entry 1 from leader S1. §5.3",
      "S2 appended entry 1 from leader S1. §5.3",
      "S1 committed entry 1. S1, S2 and S3 have entry 1, which is from the current term. §5.4.2",
      "S1 appended x←2 as entry 2 in term 1. §5.3",
      "S2 became a candidate in term 2. Its election timer expired. §5.2",
      "S3 moved to term 2. S2’s vote request has a higher term (2 > 1). §5.1",
      "S3 voted for S2 in term 2. It had not voted yet, and S2’s log is at least as up-to-date. §5.2",
      "S2 was elected leader of term 2 with votes from S3 (2 of 3). §5.2",
    ]
  `)
})

test('spaces events 1 ms apart without a clock, and keeps sends before receives under clock skew', () => {
  const lines = traceOf(300)
  const counted = lines.map((line, i) => line.replace(/"t":\d+/, `"t":${i}`))
  expect(replayOf(counted).timeline).toMatchObject({ hasClock: false })
  expect(replayOf(counted).timeOf(7)).toBe(7000)
  const behind = lines.map((line) =>
    line.includes('"node":2') ? line.replace(/"t":(\d+)/, (_, t) => `"t":${Number(t) + 5_000_000}`) : line,
  )
  const { timeline, messages } = replayOf(behind)
  expect(timeline.hasClock).toBe(true)
  expect(timeline.times).toEqual([...timeline.times].sort((a, b) => a - b))
  expect(messages.every(({ sentAt, endsAt }) => sentAt <= endsAt)).toBe(true)
})
