import { describe, expect, it } from 'vitest'
import { micros } from '../../base/ids.ts'
import { buildRequestVote } from '../../raft/testing/server-test-bench.ts'
import {
  MESSAGE_PROGRESS_AT_ARRIVAL,
  MESSAGE_PROGRESS_AT_LINK_CUT,
  messageProgressAt,
} from './message-progress.ts'
import {
  type InFlightMessage,
  scheduleMessageArrivalOrLoss,
  timeWhenMessageReachesProgress,
} from './network.ts'

/** A message in flight from 1,000 to 21,000 µs. */
const flight = (lossPlace = 0): InFlightMessage => ({
  endsAt: micros(21_000),
  seq: 1,
  id: { from: 1, to: 2, n: 1, copy: 0 },
  message: buildRequestVote({}),
  sentAt: micros(1000),
  sentIn: 0,
  serial: 0,
  copies: 0,
  legStartsAt: micros(1000),
  legStartProgress: 0,
  arrivesAt: micros(21_000),
  lossPlace,
  lossReason: null,
})

describe('a message travels at constant speed', () => {
  it.each([
    [1000, 0],
    [6000, 250_000],
    [11_000, MESSAGE_PROGRESS_AT_LINK_CUT],
    [21_000, MESSAGE_PROGRESS_AT_ARRIVAL],
    [99_000, MESSAGE_PROGRESS_AT_ARRIVAL],
  ])('at %i µs its progress is %i', (now, place) => {
    expect(messageProgressAt(flight(), micros(now))).toBe(place)
    if (now <= 21_000) expect(timeWhenMessageReachesProgress(flight(), place)).toBe(now)
  })
})

describe('a message ends at the earliest of loss, cut and arrival', () => {
  it.each([
    { lossPlace: 0, cut: false, now: 1000, at: 21_000, lossReason: null },
    { lossPlace: 0, cut: true, now: 1000, at: 11_000, lossReason: 'Cut' },
    { lossPlace: 0, cut: true, now: 11_000, at: 21_000, lossReason: null },
    { lossPlace: 300_000, cut: false, now: 1000, at: 7000, lossReason: 'Loss' },
    { lossPlace: 300_000, cut: true, now: 1000, at: 7000, lossReason: 'Loss' },
    { lossPlace: 700_000, cut: true, now: 1000, at: 11_000, lossReason: 'Cut' },
    { lossPlace: 700_000, cut: true, now: 12_000, at: 15_000, lossReason: 'Loss' },
  ])('%j', ({ lossPlace, cut, now, at, lossReason }) => {
    expect(scheduleMessageArrivalOrLoss(flight(lossPlace), cut, micros(now))).toMatchObject({
      endsAt: at,
      lossReason,
    })
  })
})
