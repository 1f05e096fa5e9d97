import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import type { Unbranded } from '#core/raft/testing/server-test-bench.ts'
import type { Fact } from '#core/simulation/facts.ts'
import type { FactRecord } from '#core/simulation/records.ts'
import { Run } from '#engine/client/run/run.ts'
import type { Frame } from '#engine/protocol/protocol.ts'
import { getCaptionStore } from './use-caption.ts'

const common = { server: 3, rule: '§5.2', term: 4 } as const
const voted = { ...common, kind: 'VoteGranted', candidate: 5, again: false } as const
const elected = { ...common, kind: 'BecameLeader', voters: [3], servers: 1 } as const
const erased = { ...common, kind: 'EntriesErased', leader: 5, first: 2, last: 3, mine: 1, theirs: 4 } as const

let run: Run

// All tests share one fake clock, because the throttle remembers the time of its last update.
beforeAll(() => {
  vi.useFakeTimers()
})
beforeEach(() => {
  run = new Run()
  // Longer than any throttle interval.
  vi.advanceTimersByTime(1000)
  getCaptionStore(run)
})
afterAll(() => {
  vi.useRealTimers()
})

/** Records an event and publishes its frame, as playback would. */
function playEvent(event: number, fact: Unbranded<Fact>): void {
  run.records.facts.push({ event, at: event, cause: -1, fact } as unknown as FactRecord)
  run.state.setState({ frame: { events: event + 1, epoch: 0, servers: [] } as unknown as Frame })
  vi.advanceTimersByTime(60)
}
const captionedEvent = () => getCaptionStore(run).getState().record?.event

test('during playback, a caption stays for the minimum time and then skips to the latest event', () => {
  for (const event of [0, 1, 2]) playEvent(event, voted)
  expect(captionedEvent()).toBe(0)
  vi.advanceTimersByTime(700)
  expect(captionedEvent()).toBe(2)
})

test('an election replaces the caption immediately, and late votes do not displace it', () => {
  playEvent(0, voted)
  playEvent(1, elected)
  expect(captionedEvent()).toBe(1)
  playEvent(2, voted)
  expect(captionedEvent()).toBe(1)
})

test('erased entries replace a less important caption immediately', () => {
  playEvent(0, voted)
  playEvent(1, erased)
  expect(captionedEvent()).toBe(1)
})

test('entries erased just after an election are narrated next, before the latest event', () => {
  for (const [event, fact] of [elected, erased, voted, voted].entries()) playEvent(event, fact)
  expect(captionedEvent()).toBe(0)
  vi.advanceTimersByTime(700)
  expect(captionedEvent()).toBe(1)
  playEvent(4, voted)
  vi.advanceTimersByTime(700)
  expect(captionedEvent()).toBe(4)
})

test('while paused, the caption updates on every event', () => {
  run.state.setState({ playing: false })
  for (const event of [0, 1]) {
    playEvent(event, voted)
    expect(captionedEvent()).toBe(event)
  }
})
