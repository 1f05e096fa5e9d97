import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { formatFactAsData } from '#core/simulation/testing/format-fact.ts'
import {
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import { RARE_RUNS } from '#core/simulation/testing/rare-runs.ts'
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

function traceOf(until: number, config = setup): string[] {
  const world = new World(config)
  const lines: string[] = []
  const writer = new TraceWriter(world, (line) => lines.push(JSON.stringify(line)))
  world.observer = writer
  advanceWorldTo(world, millis(until))
  writer.end()
  return lines
}

test('a replayed trace matches the original run’s state at all times', () => {
  const replay = replayOf(traceOf(1500))
  const world = new World(setup)
  for (let time = 5; time < 1500; time += 5) {
    advanceWorldTo(world, millis(time))
    const over = replay.countEventsUpTo(millis(time))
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
  const toS3 = messages.filter(
    ({ from, to, content }) => from === 0 && to === 2 && content.kind === 'RequestVote',
  )
  expect(toS3).toHaveLength(1)
  expect(toS3[0]).toMatchObject({ sentAt: 1000 })
  expect(toS3[0]?.arrivalEvent).toBeGreaterThan(toS3[0]?.sendEvent ?? 0)
  // S1 is cut off from 150 ms on.
  const lost = messages.filter(({ from, arrivalEvent }) => from === 0 && arrivalEvent < 0)
  expect(lost.length).toBeGreaterThan(3)
  expect(Math.min(...lost.map(({ sentAt }) => sentAt))).toBeGreaterThan(130_000)
})

test('keeps messages whose send line is missing', () => {
  const lines = traceOf(100).filter((line) => !line.includes('"event":"send"'))
  const { messages } = replayOf(lines)
  expect(messages.filter(({ sendEvent }) => sendEvent >= 0)).toEqual(
    messages.filter(({ content }) => content.kind.endsWith('Reply')),
  )
  expect(messages.every(({ sentAt, endsAt }) => sentAt <= endsAt)).toBe(true)
})

test('derives facts from trace events like simulated ones', () => {
  const replay = replayOf(traceOf(420))
  const facts = replay.timeline.events.flatMap((_, eventIndex) => deriveReplayFacts(replay, eventIndex))
  const notable = facts.filter(({ kind }) => !kind.startsWith('Heartbeat')).map(formatFactAsData)
  expect(notable).toMatchInlineSnapshot(`
    [
      "S1 BecameCandidate term=1 waited=null why=TimedOut §5.2",
      "S3 TermAdopted oldTerm=0 term=1 role=follower from=S1 message=RequestVote §5.1",
      "S3 VoteGranted candidate=S1 term=1 logs=(voterLast=(index=0 term=0) candidateLast=(index=0 term=0)) §5.2",
      "S2 TermAdopted oldTerm=0 term=1 role=follower from=S1 message=RequestVote §5.1",
      "S2 VoteGranted candidate=S1 term=1 logs=(voterLast=(index=0 term=0) candidateLast=(index=0 term=0)) §5.2",
      "S1 BecameLeader term=1 voters=[S1 S3] servers=3 §5.2",
      "S1 EntryAdded index=1 term=1 text=x←1 §5.3",
      "S3 EntriesAppended leader=S1 first=1 last=1 §5.3",
      "S2 EntriesAppended leader=S1 first=1 last=1 §5.3",
      "S1 Committed first=1 last=1 storedOn=[S1 S2 S3] oldTermEntryCount=0 §5.4.2",
      "S1 EntryAdded index=2 term=1 text=x←2 §5.3",
      "S2 BecameCandidate term=2 waited=null why=TimedOut §5.2",
      "S3 TermAdopted oldTerm=1 term=2 role=follower from=S2 message=RequestVote §5.1",
      "S3 VoteGranted candidate=S2 term=2 logs=(voterLast=(index=1 term=1) candidateLast=(index=1 term=1)) §5.2",
      "S2 BecameLeader term=2 voters=[S2 S3] servers=3 §5.2",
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

test('the gap between two runs without timestamps does not count as a clock', () => {
  const lines = traceOf(300)
  const twoRuns = [1, 2].flatMap((run) => lines.map((line) => line.replace(/"t":\d+/, `"run":${run}`)))
  const replay = replayOf(twoRuns)
  expect(replay.timeline).toMatchObject({ hasClock: false, starts: [0, lines.length] })
  expect(replay.timeOf(7)).toBe(7000)
})

test('an entry stays committed after the only server that knew it has restarted', () => {
  const twice = RARE_RUNS.committedTwice
  const script = [...twice.script, scriptItemAt(140, { kind: 'Restart', server: 1 })]
  const replay = replayOf(traceOf(600, { ...twice, script }))
  const facts = Array.from({ length: replay.length }, (_, eventIndex) =>
    deriveReplayFacts(replay, eventIndex),
  ).flat()
  expect(facts.findLast(({ kind }) => kind === 'Committed')).toMatchObject({ last: 3, committedBefore: 2 })
  expect(replay.committedBy(replay.countEventsUpTo(millis(150)))).toBe(2)
})
