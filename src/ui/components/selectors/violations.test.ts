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

test.for([
  ['falls below the one before it marks both entries', 1, [2, 3]],
  ['is ahead of its server’s marks only that entry', 5, [3]],
] as const)('a term that %s', ([, entryTerm, marked]) => {
  const violation: SafetyViolation = {
    ...WHEN,
    kind: 'LogTermsRise',
    servers: [serverId(1)],
    index: logIndex(3),
    term: term(entryTerm),
    before: term(2),
    currentTerm: term(4),
  }
  expect(logIndexesToMark(violation, 1)).toEqual(marked)
})
