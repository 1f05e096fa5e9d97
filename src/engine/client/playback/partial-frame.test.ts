import { expect, test } from 'vitest'
import { millis } from '#core/base/ids.ts'
import { FRESH_SCENARIO } from '#core/scenario/scenario.ts'
import { type Act, ELECT_S1, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import type { Frame } from '../../protocol/protocol.ts'
import { HeadlessPlayback } from '../schedule/testing/play-moments.ts'
import { getFrameAfterStage } from './partial-frame.ts'

const write = (server: number, key: string, value: string): Act => ({
  kind: 'Command',
  server,
  command: { kind: 'Put', key, value },
  once: true,
})

/** Returns the frame after one request makes S1 delete x←2, and then append, commit and apply x←3 and y←4. */
function repairS1(): Frame {
  const setup = shortRun(
    {},
    ELECT_S1,
    [30, write(1, 'x', '1')],
    [100, { kind: 'Partition', groups: [[1], [2, 3]] }, write(1, 'x', '2'), timeOut(2)],
    [130, write(2, 'x', '3')],
    [140, write(2, 'y', '4')],
    [250, { kind: 'Heal' }],
  )
  const playback = new HeadlessPlayback({ ...FRESH_SCENARIO, ...setup })
  playback.frameAt({ kind: 'time', at: millis(500) })
  const { event } =
    playback.records.facts.find(({ fact }) => fact.kind === 'EntriesErased') ?? expect.unreachable()
  return playback.frameAt({ kind: 'events', eventCount: event + 1 })
}

test.for([
  ['match', [1, 1], 1, { x: '1' }],
  ['delete', [1], 1, { x: '1' }],
  ['copy', [1, 2, 2], 1, { x: '1' }],
  [undefined, [1, 2, 2], 3, { x: '3', y: '4' }],
] as const)(
  'after the stage %s, the log has the terms %j, and %i entries are applied',
  ([stage, terms, applied, store]) => {
    const [server = expect.unreachable()] = getFrameAfterStage(repairS1(), stage).servers
    expect(server.entries.map(({ term }) => term)).toEqual(terms)
    expect(server).toMatchObject({ tailTerms: terms, lastIndex: terms.length, lastTerm: terms.at(-1) })
    expect(server).toMatchObject({ commitIndex: applied, lastApplied: applied })
    expect(Object.fromEntries(server.store)).toEqual(store)
  },
)

test('the reply is not sent before the last stage', () => {
  const frame = repairS1()
  const { inFlightMessages, inFlightCount } = getFrameAfterStage(frame, 'copy')
  const unsent = frame.inFlightMessages.filter((flight) => !inFlightMessages.includes(flight))
  expect(unsent).toMatchObject([{ message: { kind: 'AppendEntriesReply', from: 1 } }])
  expect(inFlightCount).toBe(frame.inFlightCount - 1)
})

test('a command is not lost until its last copy is deleted', () => {
  const countLost = ({ clients }: Frame) =>
    clients.flatMap(({ pending, done }) => [...pending, ...done]).filter(({ lostIn }) => lostIn !== undefined)
      .length
  const frame = repairS1()
  expect(countLost(getFrameAfterStage(frame, 'match'))).toBe(0)
  expect(countLost(getFrameAfterStage(frame, 'delete'))).toBe(1)
})
