import { describe, expect, it } from 'vitest'
import type { Unbranded } from '../raft/testing/server-test-bench.ts'
import type { Settings } from '../simulation/model/settings.ts'
import {
  clientPutIntervention,
  createTestSimulationConfig,
  ELECT_S1_SCRIPT,
  scriptItemAt,
} from '../simulation/testing/observed-run.ts'
import { World } from '../simulation/world.ts'
import type { SafetyViolation } from './properties.ts'
import { SafetyChecker } from './safety-checker.ts'

/** Returns all violations within `until` ms, in order, up to and including the first fatal one. */
function allViolations(
  settings: Partial<Unbranded<Settings>>,
  script: readonly ReturnType<typeof scriptItemAt>[],
  until: number,
): SafetyViolation[] {
  const world = new World(createTestSimulationConfig({ settings, script }))
  const checker = new SafetyChecker(world)
  const found: SafetyViolation[] = []
  while (world.nextAt() <= until * 1000 && world.advance()) {
    const violation = checker.afterEvent(world)
    found.push(...checker.findings)
    if (violation !== null) return [...found, violation]
  }
  return found
}

/** Returns the first violation other than `CommittedStays` within `until` ms, or `null`. */
function firstViolation(
  settings: Partial<Unbranded<Settings>>,
  script: readonly ReturnType<typeof scriptItemAt>[],
  until = 1000,
): SafetyViolation | null {
  const world = new World(createTestSimulationConfig({ settings, script }))
  const checker = new SafetyChecker(world)
  while (world.nextAt() <= until * 1000 && world.advance()) {
    const violation = checker.afterEvent(world)
    const noted = checker.findings.find(({ kind }) => kind !== 'CommittedStays')
    if (violation !== null || noted !== undefined) return violation ?? noted ?? null
  }
  return null
}

const restart = (server: number) => [
  scriptItemAt(100, { kind: 'Crash', server }),
  scriptItemAt(110, { kind: 'Restart', server }),
]

describe('state that a server forgets on restart', () => {
  it('reports a forgotten vote (Figure 2)', () => {
    const script = [...ELECT_S1_SCRIPT, ...restart(2)]
    expect(firstViolation({ forgetVote: true }, script)).toMatchObject({
      kind: 'OneVote',
      servers: [2],
      votedFor: null,
    })
    expect(firstViolation({ forgetVote: false }, script)).toBeNull()
  })

  it('reports a forgotten term (§5.1)', () => {
    const script = [...ELECT_S1_SCRIPT, scriptItemAt(60, clientPutIntervention('a')), ...restart(3)]
    expect(firstViolation({ forgetTerm: true }, script)).toMatchObject({
      kind: 'TermsRise',
      oldTerm: 1,
      term: 0,
    })
    expect(firstViolation({ forgetTerm: false }, script)).toBeNull()
  })

  it('is not forgotten on the first start', () => {
    const settings = { forgetTerm: true, forgetVote: true }
    const world = new World(createTestSimulationConfig({ settings, logs: ['11', '11', '1'] }))
    expect(new SafetyChecker(world).initialViolation).toBeNull()
    expect(world.hosts.map(({ server }) => server.currentTerm)).toEqual([1, 1, 1])
  })
})

describe('a bug added mid-run causes violations only from then on', () => {
  it.each([
    [{ applyUncommitted: true }, 'IndexOrder'],
    [{ countMinority: true }, 'LeaderCompleteness'],
  ] as const)('%j', (broken, kind) => {
    const partition = scriptItemAt(150, { kind: 'Partition', groups: [[1], [2], [3]] })
    const stand = [
      scriptItemAt(400, { kind: 'TimeOut', server: 2 }),
      scriptItemAt(400, { kind: 'TimeOut', server: 3 }),
    ]
    const script = [
      ...ELECT_S1_SCRIPT,
      scriptItemAt(100, clientPutIntervention('a')),
      partition,
      scriptItemAt(300, { kind: 'Change', settings: broken }),
    ]
    script.push(scriptItemAt(310, clientPutIntervention('b')), ...stand)
    const found = firstViolation({}, script)
    expect(found?.kind).toBe(kind)
    expect(found?.at).toBeGreaterThanOrEqual(300_000)
    expect(firstViolation({}, script.slice(0, 3))).toBeNull()
  })
})

const timeOut = (ms: number, server: number) => scriptItemAt(ms, { kind: 'TimeOut', server })
const isolate = (ms: number, server: number) => scriptItemAt(ms, { kind: 'Isolate', server })
const restoreLink = (ms: number, a: number, b: number) => [
  scriptItemAt(ms, { kind: 'Mend', from: a, to: b }),
  scriptItemAt(ms, { kind: 'Mend', from: b, to: a }),
]
const loseDisk = (ms: number, server: number) => [
  scriptItemAt(ms, { kind: 'Crash', server }),
  scriptItemAt(ms + 5, { kind: 'RestartWithout', server, loses: 'disk' }),
]

describe('an entry applied before it is committed', () => {
  const deposed = [
    timeOut(10, 1),
    isolate(60, 1),
    scriptItemAt(62, clientPutIntervention('a')),
    timeOut(150, 2),
  ]

  it('is not subject to Leader Completeness (§5.4)', () => {
    const script = [...deposed, scriptItemAt(210, clientPutIntervention('b', 2))]
    const found = allViolations({ applyUncommitted: true }, script, 600)
    expect(found.map(({ kind }) => kind)).toEqual(['IndexOrder', 'StateMachineSafety'])
    expect(found.at(-1)).toMatchObject({ servers: [2, 1], index: 1, ownTerm: 2, otherTerm: 1 })
  })

  it('need not be on a majority of disks until it is committed', () => {
    expect(allViolations({ applyUncommitted: true }, deposed, 600).map(({ kind }) => kind)).toEqual([
      'IndexOrder',
    ])
    const lost = [
      timeOut(10, 1),
      scriptItemAt(60, clientPutIntervention('a')),
      ...loseDisk(300, 2),
      ...loseDisk(300, 3),
    ]
    lost.splice(2, 0, isolate(200, 2), isolate(200, 3))
    expect(allViolations({ applyUncommitted: true }, lost, 320)).toMatchObject([
      { kind: 'IndexOrder' },
      { kind: 'CommittedStays', index: 1, servers: [3] },
    ])
  })
})

describe('a server that reenters a term', () => {
  it('is checked against its earlier vote in that term (§5.2)', () => {
    const script = [
      scriptItemAt(1, { kind: 'Cut', from: 1, to: 3 }),
      timeOut(10, 1),
      isolate(40, 1),
      scriptItemAt(60, { kind: 'Crash', server: 2 }),
      scriptItemAt(65, { kind: 'Restart', server: 2 }),
      timeOut(80, 3),
    ]
    expect(allViolations({ forgetTerm: true }, script, 150)).toMatchObject([
      { kind: 'TermsRise', servers: [2], oldTerm: 1, term: 0 },
      { kind: 'OneVote', servers: [2], term: 1, oldVote: 1, votedFor: 3 },
      { kind: 'ElectionSafety', servers: [3, 1], term: 1 },
    ])
    // A vote lost to a disk failure is not reported against the server.
    const faulty = script.map((item) =>
      item.act.kind === 'Restart'
        ? scriptItemAt(65, { kind: 'RestartWithout', server: 2, loses: 'vote' })
        : item,
    )
    expect(allViolations({}, faulty, 150).map(({ kind }) => kind)).toEqual(['ElectionSafety'])
  })

  it('is checked for Leader Completeness when it is reelected with a different log (§5.4)', () => {
    const script = [
      isolate(1, 3),
      timeOut(10, 2),
      scriptItemAt(60, clientPutIntervention('a', 2)),
      timeOut(150, 1),
      scriptItemAt(195, { kind: 'Crash', server: 2 }),
      ...loseDisk(195, 1),
      ...restoreLink(201, 3, 1),
      scriptItemAt(202, { kind: 'Crash', server: 3 }),
      scriptItemAt(203, { kind: 'Restart', server: 3 }),
      timeOut(204, 1),
      timeOut(205, 1),
    ]
    expect(allViolations({}, script, 300).at(-1)).toMatchObject({
      kind: 'LeaderCompleteness',
      servers: [1, 2],
      term: 2,
      index: 1,
      committedIn: 1,
      found: null,
    })
  })
})

describe('a committed entry on too few disks', () => {
  const minority = scriptItemAt(400, { kind: 'Change', settings: { countMinority: true } })
  const few = (script: readonly ReturnType<typeof scriptItemAt>[]) =>
    allViolations({}, script, 700).filter(({ kind }) => kind === 'CommittedStays')

  it('is not blamed on an unrelated earlier disk failure', () => {
    const script = [timeOut(10, 1), ...loseDisk(60, 2), isolate(390, 2), isolate(390, 3)]
    expect(few([...script, minority, scriptItemAt(410, clientPutIntervention('a'))])).toMatchObject([
      { index: 1, isDataLoss: false },
    ])
  })

  it('is reported even after disk failures lost another entry', () => {
    const script = [
      timeOut(10, 1),
      scriptItemAt(60, clientPutIntervention('a')),
      isolate(190, 2),
      isolate(190, 3),
    ]
    script.push(...loseDisk(200, 2), ...loseDisk(210, 3))
    script.push(
      scriptItemAt(220, { kind: 'Crash', server: 2 }),
      scriptItemAt(220, { kind: 'Crash', server: 3 }),
    )
    expect(few([...script, minority, scriptItemAt(410, clientPutIntervention('b'))])).toMatchObject([
      { index: 1, isDataLoss: true },
      { index: 2, isDataLoss: false, servers: [1] },
    ])
  })
})
