import { expect, test } from 'vitest'
import { captionCausalEvents } from '#content/counterexample/captions.ts'
import { formatSentenceForSnapshot } from '#content/narration/facts/testing/format-sentence.ts'
import { logIndex, NEVER, serverId } from '#core/base/ids.ts'
import { checkTrace } from '../model/checks/checker.ts'
import { TraceParser } from '../model/parsing/parser.ts'
import { deriveReplayFacts } from '../model/replay/facts.ts'
import { TraceReplay } from '../model/replay/replay.ts'
import { generateExampleTrace } from './example-trace.ts'
import { TraceReplaySession } from './replay-session.ts'
import { TraceLineStore } from './trace-file.ts'

const parser = new TraceParser()
parser.write(generateExampleTrace())
const recording = parser.end()
const replay = new TraceReplay(recording)
const session = new TraceReplaySession(replay, new TraceLineStore(), () => 0)

test('the causes of a problem are derived from the trace', () => {
  const event = replay.countEventsThroughLine(checkTrace(recording).findings[0]?.line ?? 0) - 1
  const links = captionCausalEvents(session.causes({ event }).links)
  expect(
    links.map(({ event, isMilestone, sentences }) => [
      isMilestone,
      ...sentences.map((sentence) => formatSentenceForSnapshot(sentence, deriveReplayFacts(replay, event))),
    ]),
  ).toMatchInlineSnapshot(`
    [
      [
        true,
        "S1 EntryAdded index=2 term=1 text=x←4 §5.3",
      ],
      [
        true,
        "S3 BecameCandidate term=2 waited=null why=TimedOut §5.2",
      ],
      [
        true,
        "S1 TermAdopted oldTerm=1 term=2 role=leader from=S3 message=RequestVote §5.1",
        "S1 VoteGranted candidate=S3 term=2 bugs=[voteTwice voteWithoutComparing] §5.2",
      ],
    ]
  `)
})

const window = { first: logIndex(1), columns: 5 }
const frameAfter = (eventCount: number) =>
  session.frame({ position: { kind: 'events', eventCount }, window, lastDelta: 0 })

test('finds elections and commits in both directions', () => {
  const find = (target: 'election' | 'commit', from: number, direction: 1 | -1) =>
    session.find({ target, from, direction }).eventCount
  const first = Number(find('election', 0, 1))
  expect(frameAfter(first).servers.map(({ role }) => role)).toEqual(['leader', 'follower', 'follower'])
  const second = Number(find('election', first, 1))
  expect(frameAfter(second).servers.map(({ role }) => role)).toEqual(['follower', 'follower', 'leader'])
  expect(find('election', second, -1)).toBe(first)
  expect(find('election', second, 1)).toBeNull()
  expect(frameAfter(Number(find('commit', 0, 1))).highestCommitIndex).toBe(1)
})

test('a frame has the recorded state and no timer or disk state', () => {
  const frame = frameAfter(replay.length)
  expect(frame.isSeekDone).toBe(true)
  expect(frame.servers.map(({ lastIndex }) => lastIndex)).toEqual([2, 2, 1])
  for (const server of frame.servers)
    expect(server).toMatchObject({ electionDue: NEVER, writing: null, diskLatency: null, peers: [] })
})

test('a message without a receive line ends halfway and is not marked lost', () => {
  const { messages } = frameAfter(replay.length).recordDelta
  const unseen = messages.filter((message) => message.unseen === 'arrival')
  expect(unseen.length).toBeGreaterThan(0)
  expect(unseen.every(({ lossReason, place }) => !lossReason && Math.abs(place - 500_000) < 1000)).toBe(true)
})

test('finds the event that added a log entry', () => {
  const { event } = session.origin({
    eventCount: replay.length,
    server: serverId(1),
    index: logIndex(2),
  })
  expect(replay.timeline.events[event]).toMatchObject({ kind: 'propose', node: 0, index: 2 })
})

function lastFrameOf(...lines: readonly object[]) {
  const parser = new TraceParser()
  for (const line of lines) parser.take(line)
  const session = new TraceReplaySession(new TraceReplay(parser.end()), new TraceLineStore())
  return session.frame({ position: { kind: 'events', eventCount: lines.length }, window, lastDelta: 0 })
}

test('a trace with only messages has unknown states, and no reason is given for a refusal', () => {
  const msg = { term: 1, prevLogIndex: 4, prevLogTerm: 1, entries: [], leaderCommit: 0 }
  const reply = { term: 1, success: false }
  const frame = lastFrameOf({ t: 1, node: 2, event: 'recv', peer: 1, type: 'AppendEntries', msg, reply })
  expect(frame.servers[1]?.unrecorded).toEqual(['term', 'vote', 'role', 'commit', 'log'])
  expect(frame.lastEvent).toBeNull()
})

test('no state carries over into the next run', () => {
  const state = { t: 1, event: 'state', term: 3, role: 'leader', commit: 1, log: [3] }
  const frame = lastFrameOf({ ...state, run: 'a', node: 2 }, { ...state, run: 'b', node: 1, commit: 0 })
  expect(frame.highestCommitIndex).toBe(0)
  expect(frame.servers[1]).toMatchObject({
    unrecorded: expect.arrayContaining(['role']),
    members: { voters: [1] },
  })
})

test('a frame lists the known variables that differ from the previous frame', () => {
  const fields = { currentTerm: 'term', votedFor: 'vote', commitIndex: 'commit' } as const
  let count = 0
  for (let eventCount = 1; eventCount <= replay.length; eventCount++) {
    const [before, { servers, changes }] = [frameAfter(eventCount - 1), frameAfter(eventCount)]
    const expected = servers.flatMap((server, s) =>
      (['currentTerm', 'votedFor', 'commitIndex'] as const).flatMap((name) => {
        const old = before.servers[s]
        const isKnown = [old, server].every((state) => !state?.unrecorded?.includes(fields[name]))
        return isKnown && old?.[name] !== server[name] ? { server: server.id, name, before: old?.[name] } : []
      }),
    )
    expect(changes).toEqual(expected)
    count += changes.length
  }
  expect(count).toBeGreaterThan(5)
})

test('Why? follows a trace from an election win back to the timeout, newest first', () => {
  const elected = Number(session.find({ target: 'election', from: 0, direction: 1 }).eventCount)
  const links = captionCausalEvents(session.causes({ event: elected - 1, topic: 'event' }).links)
  const kinds = links.map(({ event }) => deriveReplayFacts(replay, event).at(-1)?.kind)
  expect(kinds).toEqual(['BecameLeader', 'VoteGranted', 'BecameCandidate'])
})
