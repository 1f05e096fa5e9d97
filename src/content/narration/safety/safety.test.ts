import { expect, test } from 'vitest'
import { clientId, logIndex, type Micros, serverId, term } from '#core/base/ids.ts'
import type { ObservedClientOperation } from '#core/check/linearizability/client-operation.ts'
import { FIGURE_3_PROPERTIES, type SafetyViolation } from '#core/check/properties.ts'
import type { KeyValueCommand } from '#core/raft/model/commands.ts'
import { describeClientOperation, describeSafetyViolation, SAFETY_PROPERTY_TEXT } from './safety.ts'
import { getSafetyPropertyStatus } from './status.ts'

const where = { at: 5 as Micros, event: 1, servers: [serverId(2), serverId(4)] }

test('the five properties of Figure 3 come first', () => {
  const sections = Object.entries(SAFETY_PROPERTY_TEXT).map(([id, { section }]) => ({ id, section }))
  expect(sections.slice(0, 5).map(({ id }) => id)).toEqual(FIGURE_3_PROPERTIES)
  expect(sections.findLastIndex(({ section }) => section === 'Fig. 3')).toBe(4)
})

const put = (value: string): KeyValueCommand => ({ kind: 'Put', key: 'x', value })
const moment = (place: number) => ({ place, event: place, at: (1000 * place) as Micros })
const later: ObservedClientOperation = {
  client: clientId(12),
  serial: 1,
  command: put('1'),
  invoked: moment(1),
  answered: { ...moment(2), result: { kind: 'Done' } },
}
const stale: ObservedClientOperation = {
  client: clientId(11),
  serial: 4,
  command: { kind: 'Get', key: 'x' },
  invoked: moment(5),
  answered: { ...moment(6), result: { kind: 'Found', value: '1' } },
}

const linearizability = (
  possible: readonly string[],
  source: ObservedClientOperation | null,
): SafetyViolation => ({
  ...where,
  kind: 'Linearizability',
  evidence: {
    key: 'x',
    operation: stale,
    found: '1',
    possible,
    source,
    operations: [later, stale],
    before: { place: 0, values: [null] },
  },
})

const sameEntry = { ...where, index: logIndex(5), commands: [put('9'), put('1')] } as const

const cases: readonly (readonly [SafetyViolation, string])[] = [
  [
    { ...sameEntry, kind: 'LogMatching', term: term(3), differs: 'Command' },
    'S2 and S4 both have an entry from term 3 at index 5, but S2 has x←9 and S4 has x←1.',
  ],
  [
    { ...sameEntry, kind: 'LogMatching', term: term(3), differs: 'Command', isPast: true },
    'S2 has x←9 from term 3 at index 5. Earlier, S4 had x←1 with the same index and term.',
  ],
  [
    {
      ...sameEntry,
      kind: 'StateMachineSafety',
      ownTerm: term(3),
      otherTerm: term(3),
      commands: [put('1'), put('1')],
    },
    'At index 5, S2 applied x←1, but S4 applied x←1 (from a different request).',
  ],
  [{ ...where, kind: 'ElectionSafety', term: term(3) }, 'S2 and S4 were both leaders in term 3.'],
  [
    { ...where, kind: 'StateMachineSafety', index: logIndex(5), ownTerm: term(3), otherTerm: term(4) },
    'At index 5, S2 applied an entry from term 3, but S4 applied one from term 4.',
  ],
  [
    {
      ...where,
      servers: [serverId(2), serverId(2)],
      kind: 'StateMachineSafety',
      index: logIndex(5),
      ownTerm: term(4),
      otherTerm: term(3),
    },
    'At index 5, S2 applied an entry from term 4, but had earlier applied one from term 3.',
  ],
  [
    { ...where, kind: 'OneVote', term: term(2), oldVote: serverId(1), votedFor: null },
    'S2 voted for S1 in term 2 and then forgot that vote.',
  ],
  [
    { ...where, kind: 'StoreFollowsLog', index: logIndex(3), key: 'x', expected: '1', found: null },
    'After applying entry 3, S2 has no value for x, but its log implies x = 1.',
  ],
  [
    {
      ...where,
      kind: 'CommittedStays',
      index: logIndex(3),
      term: term(2),
      voters: [1, 2, 3].map(serverId),
      holders: [serverId(1)],
      isDataLoss: true,
    },
    'Of S1, S2 and S3, only S1 stores committed entry 3 from term 2 on disk. That is not a majority.',
  ],
  [
    {
      ...where,
      kind: 'CommittedStays',
      index: logIndex(3),
      term: term(2),
      voters: [1, 2, 3, 4, 5].map(serverId),
      holders: [1, 2].map(serverId),
      isDataLoss: false,
    },
    'Of S1, S2, S3, S4 and S5, only S1 and S2 store committed entry 3 from term 2 on disk. That is not a majority.',
  ],
  [
    {
      ...where,
      kind: 'ExactlyOnce',
      isGuaranteed: false,
      client: clientId(11),
      command: put('1'),
      first: logIndex(2),
      index: logIndex(5),
    },
    'C1’s x←1 was applied at index 2 and again at index 5.',
  ],
  [
    {
      ...where,
      kind: 'CommittedStays',
      index: logIndex(3),
      term: term(2),
      voters: [serverId(1)],
      holders: [],
      isDataLoss: true,
    },
    'S1, the only member, no longer stores committed entry 3 from term 2 on disk.',
  ],
  [
    {
      ...where,
      kind: 'LeaderCompleteness',
      term: term(4),
      index: logIndex(3),
      entryTerm: term(2),
      committedIn: term(3),
      found: term(1),
    },
    'S2 became leader in term 4 without entry 3 from term 2 (its entry at that index was from term 1). S4 marked that entry as committed in term 3.',
  ],
  [
    linearizability(['2'], later),
    'S2 replied to C1’s get x with “x is 1”. But x can only have been 2 at that time.',
  ],
  [linearizability(['2'], null), 'S2 replied to C1’s get x with “x is 1”. But no client wrote that value.'],
  [
    linearizability([], later),
    'S2 replied to C1’s get x with “x is 1”. But no sequence of client commands could produce this value.',
  ],
]

test.for(cases)('%#: $1', ([violation, first]) => {
  const [what, why] = describeSafetyViolation(violation)
  expect(what).toBe(first)
  expect(why).toMatch(/^[A-Za-z].*\.$/)
})

test('describes a client operation on one line', () => {
  expect(describeClientOperation(later)).toBe('C2’s x←1: sent at 1.0 ms, returned “done” at 2.0 ms')
  expect(describeClientOperation({ ...later, answered: null })).toBe('C2’s x←1: sent at 1.0 ms, no reply')
})

test('derives each safety property’s status from the checker’s results', () => {
  const nothing = { findings: [], serversWithDataLoss: [] }
  expect(getSafetyPropertyStatus('Linearizability', nothing)).toEqual({ kind: 'holds', note: null })
  const findings = [linearizability(['2'], later)]
  expect(getSafetyPropertyStatus('Linearizability', { ...nothing, findings })).toMatchObject({
    kind: 'broken',
    event: 1,
  })
  expect(getSafetyPropertyStatus('ExactlyOnce', { ...nothing, findings })).toMatchObject({ kind: 'holds' })
  const untold = [{ kind: 'UndecidedKey' as const, at: where.at, event: 3, key: 'y' }]
  expect(getSafetyPropertyStatus('Linearizability', { ...nothing, findings: untold })).toMatchObject({
    kind: 'unknown',
  })
  const once = { ...where, kind: 'ExactlyOnce' as const, client: clientId(11), command: put('1') }
  const twice = (isGuaranteed: boolean) => ({ ...once, isGuaranteed, first: logIndex(2), index: logIndex(5) })
  expect(getSafetyPropertyStatus('ExactlyOnce', { ...nothing, findings: [twice(false)] })).toMatchObject({
    ...{ kind: 'broken', isGuaranteed: false },
    note: 'Client sessions are off, so a command that is sent again can be applied again.',
  })
  expect(
    getSafetyPropertyStatus('ExactlyOnce', { ...nothing, findings: [twice(false), twice(true)] }),
  ).toMatchObject({
    ...{ kind: 'broken', isGuaranteed: true, note: null },
  })
  const faulty = getSafetyPropertyStatus('OneVote', { ...nothing, serversWithDataLoss: [serverId(3)] })
  expect(faulty.note).toContain('The data loss on S3 does not itself count as a violation')
})
