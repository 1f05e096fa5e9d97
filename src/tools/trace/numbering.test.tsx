// @module-tag slow

// With a numbering that starts above 1000, any small index or term in a view is one that it forgot to convert.

import { renderToStaticMarkup } from 'react-dom/server'
import { expect, onTestFinished, test } from 'vitest'
import { describeFact } from '#content/narration/facts/describe-fact.ts'
import { describeMessageContents } from '#content/narration/message-contents.ts'
import { formatSentenceParts } from '#content/narration/sentence.ts'
import { activateDisplayFormat } from '#core/base/display-format.ts'
import { millis } from '#core/base/ids.ts'
import type { Scenario } from '#core/scenario/scenario.ts'
import { advanceWorldTo } from '#core/simulation/history/position.ts'
import { World } from '#core/simulation/world.ts'
import { createPlaybackMoment, type PlaybackMoment } from '#engine/client/playback/moment.ts'
import { RunRecordsCache } from '#engine/client/playback/record-cache.ts'
import { PlaybackSchedule } from '#engine/client/schedule/schedule.ts'
import { LogsDrawing } from '#ui/pictures/logs/LogsDrawing.tsx'
import { buildLogsScene } from '#ui/pictures/logs/scene/logs-scene.ts'
import { PAGE_LOG_WINDOW } from '#ui/pictures/logs/testing/logs-runs.ts'
import { RingDrawing } from '#ui/pictures/ring/drawing/RingDrawing.tsx'
import { buildRingScene } from '#ui/pictures/ring/scene/ring-scene.ts'
import { getLibraryScenario } from '#ui/pictures/ring/testing/ring-runs.ts'
import { TraceReplay } from './model/replay/replay.ts'
import { InMemoryTraceWriter, parseTraceLines } from './model/testing/helpers.ts'
import { TraceReplaySession } from './worker/replay-session.ts'
import { TraceLineStore } from './worker/trace-file.ts'

const UNCONVERTED = /(\b(terms?|entry|entries|commit|snapshot|up to|ends at) |index |[#–]|≠ )\d{1,3}\b/i
const SIZE = { width: 1200, height: 700 }

test.for(['figure-8-overwritten', 'long-absent-snapshot'])(
  'a trace of %s is shown in the program’s numbering',
  (id) => {
    const numbering = { firstIndex: 1001, firstCommitIndex: 1001, firstTerm: 2001 }
    onTestFinished(activateDisplayFormat({ numbering }))
    const texts = [...new Set(Array.from(replayAsTrace(getLibraryScenario(id)), listTexts).flat())]
    expect(texts).toEqual(expect.arrayContaining(['1002', '2001']))
    expect(texts.filter((text) => UNCONVERTED.test(text))).toEqual([])
  },
)

/** Records a scenario as a trace, and yields the moment after each line that is more than a heartbeat. */
function* replayAsTrace(scenario: Scenario): Generator<PlaybackMoment> {
  const world = new World(scenario)
  const writer = new InMemoryTraceWriter(world)
  world.observer = writer
  advanceWorldTo(world, millis((scenario.script.at(-1)?.at ?? 0) / 1000 + 300))
  writer.end()
  const replay = new TraceReplay(parseTraceLines(writer.lines))
  const session = new TraceReplaySession(replay, new TraceLineStore(), () => 0)
  const records = new RunRecordsCache()
  const schedule = new PlaybackSchedule(scenario.settings)
  for (let eventCount = 1; eventCount <= replay.length; eventCount++) {
    const frame = session.frame({
      position: { kind: 'events', eventCount },
      window: PAGE_LOG_WINDOW,
      lastDelta: records.lastDeltaNumber(),
    })
    records.applyDelta(frame.recordDelta)
    schedule.extend(records)
    if (!frame.lastEvent?.facts.some(({ kind }) => kind !== 'HeartbeatAccepted')) continue
    const viewingMs = schedule.viewingTimeOf({ at: frame.lastEventAt, eventCount })
    yield createPlaybackMoment({ frame, now: frame.lastEventAt, viewingMs, records, schedule })
  }
}

/** Returns the texts and accessible names of the ring, the logs, the caption and the messages. */
function listTexts(moment: PlaybackMoment): string[] {
  const { lastEvent, inFlightMessages } = moment.frame
  const markup = renderToStaticMarkup(
    <>
      <RingDrawing scene={buildRingScene(moment, SIZE)} />
      <LogsDrawing scene={buildLogsScene(moment, { ...SIZE, initialLength: 0, hasStateMachines: false })} />
    </>,
  )
  const sentences = lastEvent?.facts.map((fact) => describeFact(fact)) ?? []
  return [
    ...(markup.match(/(?<=>)[^<]+|(?<=aria-label=")[^"]+/g) ?? []),
    ...sentences.flatMap(({ summary, parts }) => [...summary, formatSentenceParts(parts)]),
    ...inFlightMessages.map(({ message }) => describeMessageContents(message)),
  ]
}
