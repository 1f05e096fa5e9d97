import { describe, expect, test } from 'vitest'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { formatEventSentenceAsText } from '#content/narration/sentence.ts'
import { millis } from '#core/base/ids.ts'
import type { SafetyCheckedSimulationHistory } from '#core/check/checked-history.ts'
import { RunChecker } from '#core/check/run-checker.ts'
import { SimulationHistory } from '#core/simulation/history/history.ts'
import type { FactRecord } from '#core/simulation/history/records.ts'
import type { ScriptItem } from '#core/simulation/model/script.ts'
import {
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  scriptItemAt,
} from '#core/simulation/testing/observed-run.ts'
import { anyOf, sourcePattern, sourceText } from '#dev/testing/source-text.ts'
import { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'
import type { Frame, RunRecordsDelta } from '#engine/protocol/protocol.ts'
import { buildFrame } from '#engine/worker/frame.ts'
import { buildCaptionText } from '../caption-text.ts'
import { findCaptionFact } from './caption-subject.ts'

/** Describes a record in a frame, as if it had only just happened. */
const buildEventCaptionText = (record: FactRecord, frame: Frame) =>
  buildCaptionText(
    { firstEvent: record.event, record, neighbors: [record], phase: 'new' },
    {
      frame,
      now: frame.time,
      transition: 1,
      facts: [],
      messages: [],
      statusChanges: [],
      wholeFrame: frame,
      position: { at: frame.lastEventAt, eventCount: frame.eventCount },
      rest: null,
      phase: 'past',
      stages: [],
      viewingMs: 0,
      schedule: new PlaybackSchedule(frame.settings),
      beat: null,
      beatsInView: [],
      request: null,
      findRepairOf: () => undefined,
      ageOf: () => 0,
    },
  )

/** Every message takes 10 ms. S1 leads from 21 ms, appends a command at 110 ms, and commits it at 130 ms. */
function play(untilMs: number, servers: number, ...faults: ScriptItem[]) {
  const script = [...ELECT_S1_SCRIPT, scriptItemAt(100, clientPutIntervention('1')), ...faults]
  const setup = createTestSimulationConfig({
    servers,
    script,
    settings: { latencyMin: 10_000, latencyMax: 10_000 },
  })
  const history: SafetyCheckedSimulationHistory = new SimulationHistory(
    setup,
    (world) => new RunChecker(world),
  )
  const lines: string[] = []
  while (history.nextEventTime() <= millis(untilMs)) {
    history.seek(history.world.eventCount + 1)
    for (const fact of history.lastEvent?.facts ?? [])
      lines.push(formatEventSentenceAsText(describeFact(fact)))
  }
  const { facts } = history.recording
  const frame = buildFrame(
    history,
    0,
    millis(untilMs),
    true,
    { first: 'head', columns: 4 },
    {} as RunRecordsDelta,
  )
  const record = findCaptionFact(facts, facts.length) as FactRecord
  const { headline, detail } = buildEventCaptionText(record, frame)
  return { frame, record, caption: `${headline} ${detail}`, events: lines.join('\n') }
}

/** Returns the caption of the command if its leader is isolated at `ms`. */
function describeCutOffCommand(ms: number, servers: number): string {
  const { frame } = play(ms, servers, scriptItemAt(ms, { kind: 'Isolate', server: 1 }))
  return buildEventCaptionText(play(ms, servers).record, frame).detail
}

test('a command that is on its way to a majority is being copied', () => {
  expect(play(115, 5).caption).toContain(sourceText('isCopyingCommand', { server: 'S1', command: 'x←1' }))
})

test('once its leader is cut off, a command can be lost unless a majority has stored it', () => {
  expect(describeCutOffCommand(115, 5)).toContain(sourceText('entryCanBeLost'))
  expect(describeCutOffCommand(125, 5)).toContain(sourceText('entryIsOnMajority'))
})

test('a command that half of the servers have stored cannot be lost', () => {
  expect(describeCutOffCommand(115, 2)).toContain(sourceText('entryIsUncommitted'))
})

test('a crash names the command that only the crashed server has', () => {
  const crash = scriptItemAt(115, { kind: 'Crash', server: 1 })
  const onlyCopy = sourceText('onlyCopyIsOnDisk', { command: 'x←1' })
  expect(play(115, 3, scriptItemAt(105, { kind: 'Isolate', server: 1 }), crash).caption).toContain(onlyCopy)
  // The entry is on its way to the followers, and then they have it.
  for (const ms of [115, 125]) expect(play(ms, 3, crash).caption).toContain(sourceText('stateStaysOnDisk'))
})

test('a caption that no longer holds is put in the past tense', () => {
  const { record, caption } = play(50, 3)
  expect(caption).toContain(sourceText('isNowLeader', { server: 'S1', term: 1 }))
  expect(
    buildEventCaptionText(record, play(105, 3, scriptItemAt(101, { kind: 'Crash', server: 1 })).frame),
  ).toMatchObject({
    headline: expect.stringMatching(sourcePattern('wasElectedSummary', { leader: 'S1' })),
    event: expect.stringMatching(/^At 21.0 ms: /),
  })
})

test('the headline of a past event leaves its reason to the technical line', () => {
  const { record } = play(5, 3)
  expect(buildEventCaptionText(record, play(50, 3).frame)).toMatchObject({
    headline: sourceText('becameCandidate', { server: 'S1', term: 1 }),
    event: `At 1.0 ms: ${sourceText('becameCandidate', { server: 'S1', term: 1 })} ${sourceText('wasForcedToTimeOut')}`,
  })
})

test('an entry stays committed when the only server that knew it crashes', () => {
  const { caption, events } = play(1000, 5, scriptItemAt(135, { kind: 'Crash', server: 1 }))
  expect(caption).toBe(`${sourceText('doesNotKnowCommit', { server: 'S4', index: 1 })} `)
  expect(events).not.toMatch(sourcePattern('cannotCommitYet'))
})

test('messages are reported as sent only once the disk has released them', () => {
  const slowDisk = scriptItemAt(100, { kind: 'SetDisk', server: 1, latency: 80_000 })
  const { caption, events } = play(185, 3, slowDisk)
  expect(caption).toContain(sourceText('entryAwaitsDisk'))
  const sinceAppend = events.slice(events.search(sourcePattern('appendedRequest', { server: 'S1' })))
  expect(sinceAppend).toContain(
    sourceText('queuedEntries', { server: 'S1', entries: 'entry 1', follower: 'S2' }),
  )
  expect(sinceAppend).not.toMatch(
    anyOf(
      sourcePattern('sentNewEntries'),
      sourcePattern('sentEntriesToLaggard'),
      sourcePattern('sentEntriesAfterRejection'),
      sourcePattern('sentEntriesAfterSnapshot'),
      sourcePattern('resentEntries'),
      sourcePattern('releasedMessages', { server: 'S1' }),
    ),
  )
  expect(play(190, 3, slowDisk).events).toContain(sourceText('releasedMessages', { server: 'S1', count: 4 }))
})

describe('a follower whose disk is wiped', () => {
  const wipe = scriptItemAt(400, { kind: 'RestartWithout', server: 3, loses: 'disk' })

  test('is not said to keep its log', () => {
    const { caption, events } = play(400, 3, wipe)
    expect(caption).toContain(sourceText('lostDisk', { server: 'S3' }))
    expect(events).not.toMatch(anyOf(sourceText('stateStaysOnDisk'), sourcePattern('logStaysOnDisk')))
  })

  test('stays empty because of matchIndex, until the election that the caption names', () => {
    const { caption, events, frame } = play(2000, 3, wipe)
    expect(caption).toBe(
      `${sourceText('countsLost', { leader: 'S1', server: 'S3' })} ${sourceText('electionWouldFix')}`,
    )
    expect(events).toContain(
      `${sourceText('ignoredRejection', { server: 'S1', follower: 'S3' })} ${sourceText('ownMatchCountsLostEntries', { follower: 'S3', index: 1 })}`,
    )
    expect(frame.servers[2]?.lastIndex).toBe(0)
    expect(
      play(2200, 3, wipe, scriptItemAt(2000, { kind: 'TimeOut', server: 2 })).frame.servers[2]?.lastIndex,
    ).toBe(1)
  })
})
