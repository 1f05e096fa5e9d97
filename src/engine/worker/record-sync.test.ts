import { expect, test } from 'vitest'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import { RunRecordsCache } from '../client/playback/record-cache.ts'
import type { Frame } from '../protocol/protocol.ts'
import { SimulationWorkerSession } from './session.ts'

/** Sets up a run that exceeds its record budget. */
function longRun() {
  const session = new SimulationWorkerSession(() => 0, { keyframes: 400_000, records: 300 })
  const records = new RunRecordsCache()
  session.load({
    scenario: { ...DEFAULT_SCENARIO, settings: { ...DEFAULT_SCENARIO.settings, clientRate: 20 } },
    epoch: 1,
  })
  const show = (eventCount: number, lastDelta = records.lastDeltaNumber()): Frame => {
    const position = { kind: 'events', eventCount } as const
    const frame = session.frame({
      position,
      window: { first: 'head', columns: 10 },
      lastDelta,
    })
    records.applyDelta(frame.recordDelta)
    return frame
  }
  for (let eventCount = 0; eventCount <= 6000; eventCount += 50) show(eventCount)
  return { records, show }
}

test('a jump returns the frame first, and the surrounding records on the next request', () => {
  const { show } = longRun()
  const jump = show(1000)
  expect([jump.eventCount, jump.isSeekDone, jump.recordDelta.unfinished]).toEqual([1000, true, true])
  expect([jump.recordDelta.messages, jump.recordDelta.facts]).toEqual([[], []])
  const { facts, unfinished } = show(1000).recordDelta
  expect(unfinished).toBe(false)
  expect(facts.filter(({ event }) => Math.abs(event - 1000) < 10).length).toBeGreaterThan(0)
})

test('resends all records after a missed response', () => {
  const { records, show } = longRun()
  const { facts } = records
  const before = facts.slice(-100)
  facts.length = 0
  show(6000, -1)
  expect(records.facts.slice(-100)).toEqual(before)
})
