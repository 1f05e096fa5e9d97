import { expect, test } from 'vitest'
import { logIndex, millis, serverId, term } from '#core/base/ids.ts'
import type { SafetyViolation } from '#core/check/properties.ts'
import { logIndexesToMark, serversInViolation } from './violations.ts'

const WHEN = { at: millis(1), event: 1 }

test('a lost entry is marked where it is missing, and not where it survives', () => {
  const violation: SafetyViolation = {
    ...WHEN,
    kind: 'CommittedStays',
    servers: [serverId(2)],
    index: logIndex(4),
    term: term(1),
    voters: [1, 2, 3].map(serverId),
    holders: [serverId(1)],
    isDataLoss: true,
  }
  expect(serversInViolation(violation)).toEqual([2])
  expect([1, 2, 3, 4].map((id) => logIndexesToMark(violation, id))).toEqual([[], [4], [4], []])
})

test('both leaders of one term are marked', () =>
  expect(
    serversInViolation({ ...WHEN, kind: 'ElectionSafety', servers: [3, 1].map(serverId), term: term(2) }),
  ).toEqual([3, 1]))
