// @module-tag long/blame

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { DEMONSTRATION_RUNS } from '#content/algorithm/demonstrations/testing/demonstration-runs.ts'
import { SCENARIO_LIBRARY } from '#content/library/library.ts'
import { MANUAL_CLIENT_ID, type Micros, millis, serverId } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { BUG_IDS, NO_BUGS } from '#core/bugs/bugs.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import { violatesRaftGuarantee } from '#core/check/properties.ts'
import { bugFuzzPlans, unsafeFuzzPlans } from '#core/check/testing/fuzz-plans.ts'
import { runFuzzPlan } from '#core/check/testing/fuzz-run.ts'
import { DEFAULT_SCENARIO } from '#core/scenario/scenario.ts'
import type { RunPosition } from '#core/simulation/history/position.ts'
import type { Intervention, SimulationConfig } from '#core/simulation/model/script.ts'
import {
  buildGetCommand,
  buildPutCommand,
  clientRequest,
  expireElectionTimer,
  isolateServer,
  scriptItemAtMs,
} from '#core/simulation/model/script-builders.ts'
import { DEFAULT_SETTINGS, type Settings } from '#core/simulation/model/settings.ts'
import { restartWithDataLoss, restartWithoutTail } from '#core/simulation/testing/intervention-builders.ts'
import { listViolations, summarizeSafetyChecks } from '../queries/safety.ts'
import { findBlame } from './blame.ts'
import {
  COMMIT_BEFORE_LONGER_LOG_WINS,
  READ_AFTER_POWER_CUT,
  RETRIED_WRITE,
  UNSYNCED_COMMIT_AFTER_OLD_TERM_COMMIT,
} from './testing/cases.ts'

const atMs = (ms: number): RunPosition => ({ kind: 'time', at: millis(ms) })

/** Returns a run's violations up to a position, each with its cause. */
function listCauses(setup: SimulationConfig, position = atMs(2500)) {
  const history = createSafetyCheckedHistory(setup)
  history.goTo(position)
  const { findings } = summarizeSafetyChecks(history)
  return listViolations(findings).map((violation) => ({
    violation,
    cause: findBlame(history, { ...violation, violation }),
  }))
}

const fromLibrary = (id: string) =>
  SCENARIO_LIBRARY.find((entry) => entry.id === id)?.scenario as SimulationConfig

const withAct = (setup: SimulationConfig, ms: number, act: Intervention): SimulationConfig => ({
  ...setup,
  script: [...setup.script, scriptItemAtMs(ms, act)].sort((a, b) => a.at - b.at),
})

test.for([
  ['disjoint-majorities', 'ConfigurationJump', 'ConfigurationAppended'],
  ['bug-of-2015', 'EarlyConfigurationChange', 'ConfigurationAppended'],
  ['stale-read', 'UnconfirmedRead', 'ReadAnswered'],
  ['stale-read-slow-clock', 'OutlivedLease', 'ReadAnswered'],
  ['lost-vote', 'DataLoss', 'StorageLost'],
  ['lost-disk', 'DataLoss', 'StorageLost'],
] as const)('blames %s on %s', ([id, kind, fact]) => {
  expect(listCauses(fromLibrary(id)).at(-1)?.cause).toMatchObject({ kind, record: { fact: { kind: fact } } })
})

test('blames a read of a lost write on the power cut, and marks it as stale', () => {
  expect(listCauses(READ_AFTER_POWER_CUT).at(-1)).toMatchObject({
    violation: { kind: 'Linearizability', at: millis(2260) },
    cause: { kind: 'DataLoss', record: { at: millis(1461) } },
  })
  const history = createSafetyCheckedHistory(READ_AFTER_POWER_CUT)
  history.goTo(atMs(2260))
  expect(history.lastEvent?.facts).toMatchObject([
    { kind: 'ClientAnswered', result: { value: '1' }, stale: true },
  ])
})

test('blames an impossible reply on the write that was applied twice', () => {
  const write = { command: { key: 'z', value: '1' }, first: 2, index: 18 }
  expect(listCauses(RETRIED_WRITE, atMs(1000))).toMatchObject([
    { violation: { kind: 'ExactlyOnce' }, cause: null },
    { violation: { kind: 'Linearizability' }, cause: { kind: 'RepeatedWrite', write, wasRetried: true } },
  ])
})

test.for([
  ['lost-reply', 750, restartWithoutTail(3, 1), 'RepeatedWrite'],
  ['stale-read', 695, restartWithoutTail(3, 1), 'UnconfirmedRead'],
] as const)('does not blame %s on a data loss that did no harm', ([id, ms, act, kind]) => {
  const causes = listCauses(withAct(fromLibrary(id), ms, act))
  expect(causes.find(({ violation }) => violation.kind === 'Linearizability')?.cause?.kind).toBe(kind)
})

test('prefers the loss of the entry to a later loss of something else', () => {
  const setup = withAct(fromLibrary('lost-disk'), 280, restartWithDataLoss(1, 'vote'))
  expect(listCauses(setup).at(-1)).toMatchObject({
    violation: { kind: 'LeaderCompleteness' },
    cause: { record: { fact: { server: 3, what: 'disk' } } },
  })
})

test('does not blame a stale read on an earlier duplicate of the write that it returns', () => {
  const request = { from: MANUAL_CLIENT_ID, to: serverId(1), n: 1, copy: 0 }
  const setup: SimulationConfig = {
    ...DEFAULT_SCENARIO,
    settings: { ...DEFAULT_SETTINGS, followerReads: 'stale' },
    script: [
      scriptItemAtMs(1, expireElectionTimer(1)),
      scriptItemAtMs(100, clientRequest(1, buildPutCommand('x', '1'))),
      scriptItemAtMs(101, { kind: 'Duplicate', message: request }),
      scriptItemAtMs(300, isolateServer(3)),
      scriptItemAtMs(310, clientRequest(1, buildPutCommand('x', '2'))),
      scriptItemAtMs(400, clientRequest(3, buildGetCommand('x'))),
    ],
  }
  const [duplicate, wrongReply] = listCauses(setup)
  expect([duplicate?.violation.kind, wrongReply?.cause?.kind]).toEqual(['ExactlyOnce', 'UnconfirmedRead'])
  expect(wrongReply?.violation).not.toHaveProperty('repeated')
})

test('blames the loss of an unsynced entry on the crash, not on an old-term commit that did no harm', () => {
  expect(listCauses(UNSYNCED_COMMIT_AFTER_OLD_TERM_COMMIT, atMs(647))).toMatchObject([
    { violation: { kind: 'CommittedStays' }, cause: { kind: 'DataLoss', record: { at: millis(647) } } },
  ])
})

/** Describes a run's first violation and its cause, without the event indexes, which a harmless bug may shift. */
function describeFirstViolation(setup: SimulationConfig, at: Micros) {
  const [first] = listCauses(setup, { kind: 'time', at }).filter(({ violation }) =>
    violatesRaftGuarantee(violation),
  )
  if (first === undefined) return null
  const { violation, cause } = first
  const fact = cause !== null && 'record' in cause ? cause.record.fact : null
  return {
    kind: violation.kind,
    violation: `${violation.kind} ${violation.servers} ${violation.at}`,
    blamed: fact?.kind === 'BugTriggered' ? fact.bug : cause?.kind === 'Setting' ? cause.key : cause?.kind,
  }
}

const UNSAFE_RUNS = [
  ...DEMONSTRATION_RUNS,
  ...['lost-vote', 'lost-disk', 'disjoint-majorities', 'bug-of-2015', 'stale-read-slow-clock'].map((id) => ({
    id,
    scenario: fromLibrary(id),
    until: millis(2500),
  })),
]
const ADDED_FAULTS = byTestSize<readonly (keyof Settings)[]>({
  full: ['commitOldTerms', 'truncateAlways', 'forgetVote', 'compareLengthOnly', 'replyBeforeFsync'],
  long: [...BUG_IDS, 'replyBeforeFsync'],
})

test.for(ADDED_FAULTS)(
  '%s is not blamed for a violation that it does not affect',
  { tags: 'slow' },
  (key) => {
    const add = (setup: SimulationConfig) => ({ ...setup, settings: { ...setup.settings, [key]: true } })
    const unaffected = UNSAFE_RUNS.flatMap(({ id, scenario, until }) => {
      const alone = describeFirstViolation(scenario, until)
      if (alone === null) return []
      const both = describeFirstViolation(add(scenario), until)
      // If the added fault violates the same property by itself, either may be blamed.
      const repaired = { ...scenario, settings: { ...scenario.settings, ...NO_BUGS } }
      const isRival =
        BUG_IDS.some((rule) => scenario.settings[rule]) &&
        describeFirstViolation(add(repaired), until)?.kind === alone.kind
      return both?.violation === alone.violation && !isRival ? [{ id, alone, both }] : []
    })
    // Committing on a minority changes almost every run, so few are left to compare.
    expect(unaffected.length).toBeGreaterThan(key === 'countMinority' ? 2 : 5)
    for (const { id, alone, both } of unaffected) expect.soft(both.blamed, id).toBe(alone.blamed)
  },
)

test('does not blame a harmless data loss or edit that follows the bug', () => {
  const setup = withAct(COMMIT_BEFORE_LONGER_LOG_WINS, 100, restartWithDataLoss(3, 'vote'))
  const edited = withAct(setup, 110, {
    kind: 'SetVariable',
    server: serverId(3),
    name: 'votedFor',
    value: null,
  })
  expect(describeFirstViolation(edited, millis(400))?.blamed).toBe('compareLengthOnly')
})

test('in random runs, every violation of a guarantee has a cause', { tags: 'slow' }, async () => {
  const numRuns = byTestSize({ full: 60, long: 150 })
  const found = (await fc.sample(fc.oneof(unsafeFuzzPlans, bugFuzzPlans), { seed: 1, numRuns })).flatMap(
    (plan) => {
      const { setup, world } = runFuzzPlan({ ...plan, before: 0 }, { mayBreak: true })
      return listCauses(setup, { kind: 'events', eventCount: world.eventCount })
    },
  )
  expect(found.length).toBeGreaterThan(numRuns / 10)
  expect(found.filter(({ violation, cause }) => cause === null && violatesRaftGuarantee(violation))).toEqual(
    [],
  )
})
