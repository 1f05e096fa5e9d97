import { afterAll, beforeAll, beforeEach, expect, test, vi } from 'vitest'
import type { Loose } from '../../../core/raft/testing/test-kit.ts'
import type { FactRecord } from '../../../core/simulation/columns.ts'
import type { Fact } from '../../../core/simulation/facts.ts'
import { Run } from '../../../engine/client/run/run.ts'
import type { Frame } from '../../../engine/protocol/protocol.ts'
import { captionOf } from './use-caption.ts'

const of = { server: 3, rule: '§5.2', term: 4 } as const
const voted = { ...of, kind: 'VoteGranted', candidate: 5, again: false } as const
const elected = { ...of, kind: 'BecameLeader', voters: [3], servers: 1 } as const

let run: Run

// One clock for all tests: the page remembers when it last let a frame through.
beforeAll(() => {
  vi.useFakeTimers()
})
beforeEach(() => {
  run = new Run()
  // Longer than any part of the page waits for another.
  vi.advanceTimersByTime(1000)
  captionOf(run)
})
afterAll(() => {
  vi.useRealTimers()
})

/** The next event of a run that plays. */
function happens(event: number, fact: Loose<Fact>): void {
  run.records.facts.push({ event, at: event, cause: -1, fact } as unknown as FactRecord)
  run.state.setState({ frame: { events: event + 1, epoch: 0, servers: [] } as unknown as Frame })
  vi.advanceTimersByTime(60)
}
const told = () => captionOf(run).getState().record?.event

test('while time runs, a sentence stands until it can be read, and then the latest is told', () => {
  for (const event of [0, 1, 2]) happens(event, voted)
  expect(told()).toBe(0)
  vi.advanceTimersByTime(700)
  expect(told()).toBe(2)
})

test('a new leader is told at once, and the votes that still arrive do not displace it', () => {
  happens(0, voted)
  happens(1, elected)
  expect(told()).toBe(1)
  happens(2, voted)
  expect(told()).toBe(1)
})

test('at rest every moment has its own sentence', () => {
  run.state.setState({ playing: false })
  for (const event of [0, 1]) {
    happens(event, voted)
    expect(told()).toBe(event)
  }
})
