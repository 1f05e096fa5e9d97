// @module-tag long/blame

import { describe, expect, test } from 'vitest'
import { buildCounterexampleScenario } from '#content/counterexample/counterexample-scenario.ts'
import { describeViolationCause } from '#content/narration/safety/causes.ts'
import { millis } from '#core/base/ids.ts'
import { byTestSize } from '#core/base/testing/test-size.ts'
import { createSafetyCheckedHistory } from '#core/check/checked-history.ts'
import type { SafetyPropertyId } from '#core/check/properties.ts'
import { BUGS } from '#core/scenario/bugs/catalog.ts'
import { decodeScenarioLink } from '#core/scenario/link.ts'
import type { SimulationConfig } from '#core/simulation/model/script.ts'
import { cut, shortRun, timeOut } from '#core/simulation/testing/short-scripts.ts'
import { getSearchHints, settingsWithBugs } from '../search/bugs.ts'
import { createViolationKindFilter, reproduceViolation } from '../search/counterexample.ts'
import { CounterexampleSearch } from '../search/search.ts'
import { shrinkCounterexample } from '../search/shrink.ts'
import { findBlame } from './blame.ts'
import { findCheckedEventCauses } from './event-causes.ts'
import { listNeededBreaches } from './testing/blame-oracle.ts'

/** S2 and then S3 vote for an outdated log. S3's vote never arrives. */
const SURPLUS_VOTE_LINK =
  '#w1.9APxIuwvrZOxaxRBFMZnZqPGVGJhjI0floN3sHsqcpVCUliv2E9u390O2ZtZZuay-A_EQqxsBAtLK3vByr8ghaT3T7CxECxkZvdOBAOCaR9vvvd9v_eGXxY7jLEs23rwzAZCp0NtVwEzu2yV02aBxi78FI9jZalDoApkgnsO7dFYHy6Ja_w2v8K_vtnd3_50dktwztnO9unH6-KRlGUBH5QLHsqAGpoFbc1YSjwJqEm5CnNnlzAWDamKHLRB0Esa4z2_Py44F4y9O7khXvCkpT1CTeteO0cgt0Q-CAZrj1DE8gTHNpAfVJDeqrYlU3koGDuybZ8ivnxa01CqqWk9dIgDnEFXqxBHbpJHvYeCC5Fxxn4KMZWyzM8P2CmPuXUzqhBsigW7CptonLHTs91EaQJ1qExlTZzu_wbK96Bi-k4bQ-4uymKQEjyLnD58vykg5UHaTv6ncSlT671xkSX7Yosz9vbVnvjSg_VEvodZ9IPKHMpU8IFaj8p2ay86ApzbprEdOaiF0qZ3kaMscOhIHcUOt2poGklKmTYROUDBkzsml44MCg15j1U7CnZUqUDx0qQcD0bzfmu_X5dpzQdqVq9lauVhDaUetORSgA0TEQH_-LwnXvJycuHOJv_hLIvO4ldJV52fc9XFP1x1foFXzYXgjF39duf1_i8'

function blame(setup: SimulationConfig, kind: SafetyPropertyId = 'ElectionSafety') {
  const found = reproduceViolation(setup, createViolationKindFilter(kind), 1e6) ?? expect.unreachable()
  const history = createSafetyCheckedHistory(setup)
  history.seek(found.finding.event + 1)
  history.record(found.finding.event + 1)
  return { found, history, cause: findBlame(history, found.finding) }
}

test('blames the vote that elected the leader, and not a later one that never arrived', async () => {
  const link = await decodeScenarioLink(SURPLUS_VOTE_LINK)
  const { found, history, cause } = blame(
    link.ok ? link.scenario : expect.unreachable(),
    'LeaderCompleteness',
  )
  expect(cause).toMatchObject({ kind: 'Bug', record: { fact: { server: 2 } } })
  const { at, event } = cause && 'record' in cause ? cause.record : expect.unreachable()
  expect(at / 1000).toBeCloseTo(205.6, 1)
  expect(findCheckedEventCauses(history, found.finding.event).map((link) => link.event)).toContain(event)
  const stepTimes = buildCounterexampleScenario(found, '').scenario.steps.map((step) => step.at)
  expect(stepTimes.slice(-2)).toEqual([at, found.finding.at])
})

test('names only the bug if either of two breaches is enough', () => {
  // S3 and S4 both vote a second time, and both votes reach S2 at the same instant. It needs just one more than S5's.
  const setup = shortRun(
    { servers: 5, settings: { voteTwice: true } },
    [1, cut(1, 2), cut(2, 1), cut(1, 5), timeOut(1)],
    [2, timeOut(2)],
  )
  const { cause } = blame(setup)
  expect(cause).toEqual({ kind: 'Setting', key: 'voteTwice' })
  expect(cause && describeViolationCause(cause)).toContain(BUGS.find(({ key }) => key === 'voteTwice')?.label)
})

test('names only the bug in a run that is too long to replay', { tags: 'slow' }, () => {
  const blameAfter = (ms: number) =>
    blame(
      shortRun(
        { settings: { voteTwice: true, heartbeatInterval: millis(1) } },
        [1, timeOut(3)],
        [ms, cut(1, 2), cut(2, 1), timeOut(1), timeOut(2)],
      ),
    ).cause?.kind
  expect([blameAfter(1000), blameAfter(55_000)]).toEqual(['Bug', 'Setting'])
})

describe('a counterexample blames the latest breach that it needs, and has a step for it', {
  tags: 'slow',
}, () => {
  const seeds = byTestSize({ full: [1, 2], long: [1, 2, 3, 4, 5] })
  const tries = byTestSize({ full: 300, long: 5000 })
  // Without sessions, no breach is needed: a repeated write is allowed.
  const bugs = BUGS.filter(({ harm, key }) => ['safety', 'invariant'].includes(harm) && key !== 'sessions')
  test('for every bug that violates a property', { timeout: 3_600_000 }, () => {
    let count = 0
    for (const bug of bugs)
      for (const seed of seeds) {
        const { symptoms: wanted, extraFaults } = getSearchHints(bug)
        const settings = settingsWithBugs([bug])
        const { found } = new CounterexampleSearch({ settings, wanted, extraFaults, seed }).step(tries)
        if (found === null) continue
        const shrunk = shrinkCounterexample(found, { settings })
        for (const counterexample of [found, shrunk]) {
          const { setup, finding } = counterexample
          const history = createSafetyCheckedHistory(setup)
          history.seek(finding.event + 1)
          const cause = findBlame(history, finding) ?? expect.unreachable()
          const blamed = 'record' in cause ? cause.record : undefined
          const name = `${bug.name}, seed ${seed}`
          expect.soft(blamed?.event, name).toBe(listNeededBreaches(counterexample, bug).at(-1))
          const { steps } = buildCounterexampleScenario(counterexample, '').scenario
          if (blamed)
            expect
              .soft(
                steps.map(({ at }) => at),
                name,
              )
              .toContain(blamed.at)
          count++
        }
      }
    expect(count).toBeGreaterThan(bugs.length * seeds.length)
  })
})
