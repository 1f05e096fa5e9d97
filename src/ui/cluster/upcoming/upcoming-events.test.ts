import { expect, test } from 'vitest'
import { type Micros, serverId, term } from '#core/base/ids.ts'
import type { UpcomingSimulationEvent } from '#engine/protocol/protocol.ts'
import { getUpcomingEventInfo, isSameUpcomingEvent, upcomingEventKey } from './upcoming-events.ts'

const arrival = (serial: number, at: number): UpcomingSimulationEvent => ({
  kind: 'Arrival',
  at: at as Micros,
  flight: {
    at: at as Micros,
    seq: serial,
    name: { from: 1, to: 2, n: serial, copy: 0 },
    message: {
      kind: 'RequestVote',
      from: serverId(1),
      to: serverId(2),
      leader: null,
      term: term(1),
      candidateId: serverId(1),
      lastLogIndex: 0 as never,
      lastLogTerm: term(0),
      transfer: false,
    },
    sentAt: 0 as Micros,
    cause: 1,
    serial,
    copies: 0,
    legAt: 0 as Micros,
    legFrom: 0,
    arrivesAt: at as Micros,
    lossPlace: 0,
    lost: null,
  },
})

test('a delayed message keeps its key but compares as changed', () => {
  const [before, after] = [arrival(3, 20), arrival(3, 70)]
  expect(upcomingEventKey(after)).toBe(upcomingEventKey(before))
  expect(isSameUpcomingEvent(before, after)).toBe(false)
  expect(isSameUpcomingEvent(before, structuredClone(before))).toBe(true)
})

test('two timers of one server have different keys', () => {
  const [at, server] = [5 as Micros, serverId(1)]
  const keys = [
    upcomingEventKey({ kind: 'Heartbeat', at, server, to: [serverId(2)] }),
    upcomingEventKey({ kind: 'Heartbeat', at, server, to: [serverId(3)] }),
    upcomingEventKey({ kind: 'Retry', at, server, peer: serverId(2) }),
    upcomingEventKey({ kind: 'Election', at, server }),
  ]
  expect(new Set(keys).size).toBe(4)
})

test('an intervention that was removed from the script resolves to null', () => {
  const act = { kind: 'Crash', server: serverId(4) } as const
  const next: UpcomingSimulationEvent = { kind: 'Act', at: 9 as Micros, index: 0 }
  expect(getUpcomingEventInfo(next, [{ at: 9 as Micros, skip: 0, act }])).toEqual({ kind: 'Act', act })
  expect(getUpcomingEventInfo(next, [])).toBeNull()
})
